package autoscaler_test

import (
	"fmt"

	"nines/nodes/operations/autoscaler"
	"nines/sim"
)

func Example() {
	a := autoscaler.New(autoscaler.Options{Min: 1, Max: 100, Target: 75, Tolerance: 0.1}, 2)
	fmt.Println(a.Decide(sim.Start, 2, autoscaler.Pods{Usage: []int64{900, 900}}))
	// Output: 3
}
