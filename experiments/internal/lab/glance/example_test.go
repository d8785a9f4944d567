package glance_test

import (
	"fmt"
	"time"

	"nines/experiments/decode"
	"nines/experiments/internal/lab/glance"
	"nines/experiments/systems"
	"nines/sim"
)

func ExampleAt() {
	f, err := decode.File("example.yaml", []byte(`
sites: {A: 3}
systems: {store: {kind: raft}}
load: {user: {calls: store, script: [{at: 1s, site: A, write: 7}]}}
measure: {run: terminating, to: 3s}
`), nil, systems.Builtin())
	if err != nil {
		panic(err)
	}
	w := f.Variants[0].Start(sim.Options{Seed: 1})
	defer w.Engine.Close()
	if err := w.Engine.Run(sim.Time(2 * time.Second)); err != nil {
		panic(err)
	}
	for _, id := range w.System("store").Members() {
		m := glance.At(w, id, 7)
		fmt.Printf("%s: %s in %s holds %s\n", w.MachineName(id), m.Role, m.Note, m.Value)
	}
	// Output:
	// A1: leader in term 1 holds 1
	// A2: follower in term 1 holds 1
	// A3: follower in term 1 holds 1
}
