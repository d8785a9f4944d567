package raid_test

import (
	"fmt"

	"nines/experiments"
	"nines/experiments/scenariotest"
	"nines/experiments/systems/raid"
)

// A kind brings its lessons and the tables that it is held against.
func ExampleKind() {
	registry := scenariotest.Registry(raid.Kind())
	fmt.Println(registry.Shipped(experiments.Lessons))
	fmt.Println(registry.Shipped(experiments.References))
	// Output:
	// [disk-seek durability parity-disk raid]
	// [disk disk-shocks mlec-sim mttdl raid-io rare-loss]
}
