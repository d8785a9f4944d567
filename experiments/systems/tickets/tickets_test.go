package tickets_test

import (
	"fmt"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/hunt"
	"nines/experiments/scenariotest"
	"nines/experiments/systems/tickets"
)

// The first command of the lesson.
func ExampleKind() {
	registry := scenariotest.Registry(tickets.Kind())
	lesson, _ := registry.Open(experiments.Lessons, "hunt")
	file, err := decode.File("hunt", lesson, nil, registry)
	if err != nil {
		panic(err)
	}
	r, err := hunt.Hunt(file, hunt.Options{Registry: registry, Seed: 1, Worlds: 100})
	if err != nil {
		panic(err)
	}
	fmt.Printf("%s, with %d fault and %d operations\n", r.Why, r.Faults, r.Operations)
	// Output: two clients got the same ticket, with 1 fault and 2 operations
}

// No crash shows the bug, whenever it comes.
func TestCrashesDoNoHarm(t *testing.T) {
	scenariotest.Hunt(t, scenariotest.Registry(tickets.Kind()), `
systems: {office: {kind: tickets}}
load: {users: {calls: office, open: 20/s}}
faults: {trouble: {monkey: office, kinds: [crash, kill]}}
measure: {to: 5s}`, 50)
}
