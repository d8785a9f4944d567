package spread_test

import (
	"fmt"

	"nines/experiments/internal/platform/spread"
)

func ExampleAreWide() {
	fmt.Println(spread.AreWide([]float64{1, 10}), spread.AreWide([]float64{1, 100}), spread.AreWide([]float64{0, 1, 100}))
	// Output: false true false
}
