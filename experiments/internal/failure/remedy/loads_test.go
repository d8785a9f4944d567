package remedy

import (
	"testing"

	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/experiments/year"
	"nines/sim/tier"
)

func TestAPoolOfALoadGetsALifetime(t *testing.T) {
	tier.Middle(t)
	registry := systems.Builtin()
	file := scenariotest.Decode(t, registry, `
sites: {east: 1, west: 1}
systems: {web: {kind: service, machines: 2, prefer: east, route: {kind: dns, interval: 10s, ttl: 30s}, proxy: nginx}}
load: {users: {calls: web, pool: 2, open: 2/s}}
faults: {f: {kill: web.east, mtbf: 90d, repair: 2h}}
measure: {to: 1m}`)
	study, err := year.New(file.Variants[0], year.Options{Goal: 0.9999, Seed: 1, Work: 3 * year.WorkPerSecond})
	if err != nil {
		t.Fatal(err)
	}
	advice, err := Search(file, file.Variants[0], study, Options{Registry: registry, Work: 10 * year.WorkPerSecond})
	if err != nil || advice.Status != ReachesGoal || advice.Remedies[0].Changes[0].ID != "connection-lifetime" {
		t.Errorf("%s with the remedies %+v, and the error %v", advice.Status, advice.Remedies, err)
	}
}
