package year_test

import (
	"maps"
	"math"
	"testing"

	"nines/experiments/year"
	"nines/sim/tier"
)

func TestTheNodeOfAnUnreplicatedStoreIsASinglePoint(t *testing.T) {
	tier.Middle(t)
	const design = `
systems:
  nodes: {kind: node-pool, machines: 3}
  db: {kind: postgres, on: nodes, replicas: 1}
  web: {kind: service, machines: 1, service: 1ms, calls: {db: {do: write}}}
load: {users: {calls: web, open: 10/s}}
faults: {wear: {crash: each(nodes), mtbf: 90d, repair: exponential(1h)}}
measure: {to: 1m}`
	const deployed = "systems.web.on=nodes;systems.web.deploy={};systems.web.balancer=caller"
	const unchecked = "systems.web.on=nodes;systems.web.machines=3;systems.web.balancer=caller;systems.web.calls.db.chance=0.1%"
	near := func(a, b float64) bool { return math.Abs(a-b) < 0.05 }
	outage := map[string]float64{"nodes.1": 1}
	for _, c := range []struct {
		settings string
		want     map[string]float64
		failing  float64 // the mean over the nodes; 0: not checked
	}{
		{"", outage, 1.0 / 3},
		{"faults.wear.repair=2m", outage, 1.0 / 3},
		{"faults.wear.repair=20s", outage, 0},
		{"faults.wear.crash=nodes.1", outage, 1},
		{"faults.wear.crash=nodes.2", nil, 0},
		{deployed, outage, 0},
		{deployed + ";faults.wear.repair=2m", outage, 0},
		{"systems.web.calls.db.chance=30%", map[string]float64{"nodes.1": 0.3}, 0.1},
		{"systems.db.replicas=3", nil, 0},
		{deployed + ";systems.db.replicas=3", nil, 0}, // the only pod is replaced
		{unchecked, nil, 1.0 / 3},                     // every node costs the same
	} {
		r, got := judged(t, year.Options{Work: year.WorkMin / 2}, design, c.settings), map[string]float64{}
		for _, m := range r.Modes {
			maps.Copy(got, m.SinglePoints)
		}
		if !maps.EqualFunc(got, c.want, near) {
			t.Errorf("with %q, the single points are %v, want %v", c.settings, got, c.want)
		}
		if largest := r.Modes[0]; c.failing > 0 && !near(largest.Failing, c.failing) {
			t.Errorf("with %q, the error rate of %q is %v, want %v", c.settings, largest.Name, largest.Failing, c.failing)
		}
	}
}
