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
	fmt.Println(registry.Shipped(experiments.References))
	// Output:
	// [failover heartbeat regions split-brain]
	// [any-loss behind dns-failover in-flight nfd-s one-primary unnoticed]
}
