package fates_test

import (
	"fmt"

	"nines/experiments/decode"
	"nines/experiments/internal/vocabulary/fates"
	"nines/experiments/systems"
	"nines/sim"
)

func ExampleWork_Of() {
	file, err := decode.File("jobs.yaml", []byte(`
systems: {jobs: {kind: queue, calls: {worker: {}}}, worker: {kind: service}}
load: {users: {calls: jobs, open: 10/s}}
faults: {death: {kill: worker, at: 0s}}
measure: {to: 5s}`), nil, systems.Builtin())
	if err != nil {
		panic(err)
	}
	s := file.Variants[0]
	fates.Follow(s)
	world := s.Build(sim.Options{Seed: 1})
	defer world.Engine.Close()
	if err := world.Engine.Run(s.Window.End()); err != nil {
		panic(err)
	}
	first := fates.WorkOf(world).Of(0, 0)
	fmt.Println("answered:", world.Groups[0].Journal().Entries[0].Outcome)
	fmt.Println(first.Fate, "in", first.System)
	// Output:
	// answered: ok
	// waiting in jobs
}
