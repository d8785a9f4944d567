package find_test

import (
	"slices"
	"testing"

	"nines/experiments/find"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/sim/tier"
)

const evenLoad = `
load: {users: {calls: app, open: 10/s, arrivals: constant, deadline: 1s}}
measure: {to: 30s}
`

// The app serves 100 requests a second, and the worker 25. The small budget suffices only to bracket the capacity.
func TestOptionalBackgroundWorkIsNoBottleneck(t *testing.T) {
	tier.Middle(t)
	const text = evenLoad + `
systems:
  app: {kind: service, service: 10ms, calls: {worker: {wait: false, optional: true}}}
  worker: {kind: service, service: 40ms}
`
	for _, c := range []struct {
		goal, bottleneck string
		capacity         float64
		fallsBehind      []string
	}{
		{"99%", "app", 100, []string{"worker"}},
		{"utilisation(worker) <= 60%", "worker", 15, nil},
	} {
		o := find.Options{Registry: systems.Builtin(), Goals: []string{c.goal}, Seed: 1, Work: 3_000_000}
		file := scenariotest.Decode(t, o.Registry, text)
		search, err := find.Most(file, file.Variants[0], "load.users.open", o)
		if err != nil {
			t.Fatal(err)
		}
		l, err := search.Run()
		if err != nil {
			t.Fatal(err)
		}
		if l.Best == nil || l.Next == nil || l.Best.Value > 1.05*c.capacity || l.Next.Value < c.capacity {
			t.Fatalf("%s: %s between %v and %v, want %g", c.goal, l.Status, l.Best, l.Next, c.capacity)
		}
		warned := l.Best.Caveats.Only(caveat.OptionalOverload).Parts()
		if l.Best.Busy[0].System != c.bottleneck || !slices.Equal(warned, c.fallsBehind) {
			t.Errorf("%s: busy are %v, and %v may fall behind", c.goal, l.Best.Busy, warned)
		}
	}
}

// The app uses more of the host, although each of its four cores is less busy than the worker's only one.
func TestTheTenantWithTheMostCPUTimeIsNamed(t *testing.T) {
	tier.Middle(t)
	l := climbIn(t, evenLoad+`
systems:
  host: {kind: node-pool, machines: 1}
  app: {kind: service, on: host, machines: 2, cores: 2, service: 30ms, calls: {worker: {}}}
  worker: {kind: service, on: host, service: 20ms}
`, "load.users.open", "utilisation(worker) <= 50%", 1)
	if l.Best == nil || l.Best.Busy[0].System != "host" || l.Best.Busy[0].Tenant != "app" {
		t.Errorf("%s at %v, want the host's cores, used mostly by app", l.Status, l.Best)
	}
}
