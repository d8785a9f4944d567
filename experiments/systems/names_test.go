package systems_test

import (
	"testing"

	"nines/experiments/scenariotest"
	"nines/experiments/systems"
)

// A program may have had a fault or a measure before nines gained one of that name.
func TestAProgramKeepsItsOwnWords(t *testing.T) {
	registry := systems.Builtin()
	fault, measure := *registry.Fault("crash"), *registry.Measure("yield", nil)
	fault.Name, measure.Name = "release", "harvest"
	registry.Faults, registry.Measures = append(registry.Faults, &fault), append(registry.Measures, &measure)
	scenariotest.Expect(t, registry, `
systems: {web: {kind: service}}
load: {users: {calls: web, open: 20/s}}
faults: {out: {release: web, at: 0s}}
measure: {to: 2s}`, "harvest(users) = 0%")
}
