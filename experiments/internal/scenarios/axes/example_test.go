package axes_test

import (
	"fmt"

	"nines/experiments"
	"nines/experiments/internal/scenarios/axes"
)

func ExampleRead() {
	for _, values := range [][]string{
		{"500ms", "1m"},
		{"5%", "0.5"},
		{"random(0, api)", "random(3, api)"},
		{"random(1, api)", "random(3, db)"},
		{"one", "quorum"},
	} {
		r := axes.Read(experiments.Axis{Values: values})
		fmt.Println(r.InBaseUnit(values[0]), r.InBaseUnit(values[1]))
	}
	// Output:
	// 0.5 60
	// 0.05 0.5
	// 0 3
	// NaN NaN
	// NaN NaN
}
