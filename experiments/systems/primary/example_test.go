package primary_test

import (
	"fmt"

	"nines/experiments"
	"nines/experiments/scenariotest"
	"nines/experiments/systems/primary"
)

// A kind brings its lessons and the tables that it is held against.
func ExampleKind() {
	registry := scenariotest.Registry(primary.Kind())
	fmt.Println(registry.Shipped(experiments.Lessons))
	// Output:
	// [failover github-2018 heartbeat regions restore split-brain]
}
