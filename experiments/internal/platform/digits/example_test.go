package digits_test

import (
	"fmt"

	"nines/experiments/internal/platform/digits"
)

func Example() {
	goal := []float64{0.999}
	for _, share := range []float64{0.9971, 0.99897, 0.999, 0.9990002} {
		fmt.Println(digits.Percent(share, digits.ForPercent(2, goal, share)))
	}
	// Output:
	// 99.71
	// 99.897
	// 99.90
	// 99.90002
}
