package dist_test

import (
	"fmt"

	"nines/sim/dist"
)

// Each of three machines is down with the probability 0.1.
func ExampleBinomialChances() {
	fmt.Printf("%.3f\n", dist.BinomialChances(3, 0.1))
	// Output: [0.729 0.243 0.027 0.001]
}
