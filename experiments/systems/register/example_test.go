package register_test

import (
	"fmt"

	"nines/experiments"
	"nines/experiments/scenariotest"
	"nines/experiments/systems/register"
)

// A kind brings its lessons and the tables that it is held against.
func ExampleKind() {
	registry := scenariotest.Registry(register.Kind())
	fmt.Println(registry.Shipped(experiments.Lessons))
	fmt.Println(registry.Shipped(experiments.References))
	// Output:
	// [cap correlated sessions]
	// [majority messages partition repairers rowa shocks skew unit]
}
