package find_test

import (
	"testing"

	"nines/experiments/decode"
	"nines/experiments/find"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/systems"
	"nines/sim/tier"
)

// One request in a million takes a core for ten minutes. With a single core, that costs 1,600 minutes a year,
// of which the short trials show none.
func TestNoDesignPassesWithoutASoak(t *testing.T) {
	tier.Middle(t)
	registry := systems.Builtin()
	file, err := decode.File("long", []byte(`
systems: {web: {kind: service, service: "mixture(0.999999: 1ms, 0.000001: 10m)", queue: 5}}
load: {users: {calls: web, open: 5/s, deadline: 2s}}
faults: {wear: {crash: web, mtbf: 365.25d, repair: 10m}}
measure: {to: 1m}`), nil, registry)
	if err != nil {
		t.Fatal(err)
	}
	search, err := find.New(file, find.Options{
		Registry: registry, Goals: []string{"99.9%"}, Zone: 0.1, Seed: 1, Work: 2e6,
		Vary: []string{"systems.web.cores=1,16"}, Cost: "systems.web.cores",
	})
	if err != nil {
		t.Fatal(err)
	}
	r, err := search.Run()
	if err != nil {
		t.Fatal(err)
	}
	if r.Status != find.Met || r.Best.String() != "cores=16" || r.Candidates[0].Status != find.Missed {
		t.Fatalf("%s with %v; one core has %s", r.Status, r.Best, r.Candidates[0].Status)
	}
	if len(r.Best.Caveats.Only(caveat.Soaked, caveat.SoakedWithFaults)) != 1 {
		t.Errorf("it does not say how long the soak was: %v", r.Best.Caveats)
	}
}
