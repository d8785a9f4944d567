package hunt

import (
	"slices"
	"testing"

	"nines/experiments/decode"
	"nines/experiments/systems"
	"nines/sim/tier"
)

// Shrinking begins with the faults and the operations of a world written out. That must be the
// same world, or a rare failure would be lost.
func TestAWorldWrittenOutIsTheSame(t *testing.T) {
	tier.Middle(t)
	for _, text := range []string{`
systems: {store: {kind: primary, replicas: 3, lease: 300ms}}
load: {users: {calls: store, open: 50/s, keys: uniform(3), reads: 50%}}
measure: {to: 10s}`, `
sites: {A: 2, B: 1}
systems: {store: {kind: register}, web: {kind: service, machines: 2, calls: {store: {timeout: 100ms, retry: 2}}}}
load: {near: {at: A, pinned: true, calls: store, open: 20/s}, far: {calls: web, open: 20/s, patience: 50ms}}
measure: {to: 5s}`} {
		registry := systems.Builtin()
		file, err := decode.File("test.yaml", []byte(text), nil, registry)
		if err != nil {
			t.Fatal(err)
		}
		q, err := prepare(file, file.Variants[0], registry)
		if err != nil {
			t.Fatal(err)
		}
		for seed := uint64(630); seed < 650; seed++ {
			s := shrinker{world: run(q.wild, seed, nil)}
			p := plan{rest: with(written(q.wild.Resolved), "expect", nil), end: q.wild.Window.To}.changed(s.writeOut)
			p.script(s.world.seen)
			out, err := p.scenario(registry)
			if err != nil {
				t.Fatal(err)
			}
			if again := run(out, seed, nil).seen; !alike(s.world.seen, again) {
				t.Errorf("seed %d: another run (same messages: %v) with %v", seed, slices.Equal(again.Messages, s.world.seen.Messages), p.tree(1))
			}
		}
	}
}
