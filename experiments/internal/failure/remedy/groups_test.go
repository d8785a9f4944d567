package remedy

import (
	"slices"
	"testing"

	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/experiments/year"
	"nines/sim/tier"
)

// firstRemedy returns that of some systems whose machines are each down for 243 minutes a year.
func firstRemedy(t *testing.T, target, design string) Remedy {
	t.Helper()
	tier.Middle(t)
	registry := systems.Builtin()
	file := scenariotest.Decode(t, registry, design+`
load: {users: {calls: web, open: 10/s, deadline: 1s}}
faults: {wear: {crash: `+target+`, mtbf: 90d, mttr: 1h}}
measure: {to: 1m}`)
	study, err := year.New(file.Variants[0], year.Options{Seed: 1, Work: 10 * year.WorkPerSecond})
	if err == nil {
		err = study.Conclude(nil)
	}
	if err != nil {
		t.Fatal(err)
	}
	advice, err := Search(file, file.Variants[0], study, Options{Registry: registry, Work: 30 * year.WorkPerSecond})
	if err != nil || len(advice.Remedies) == 0 {
		t.Fatalf("%+v, with the error %v", advice, err)
	}
	return advice.Remedies[0]
}

func TestASingleHostIsReplicatedWithAllItsGuests(t *testing.T) {
	const design = `
systems:
  host: {kind: node-pool, machines: 1}
  web: {kind: service, on: host, machines: 1, calls: {api: {}, cache: {do: write}}}
  api: {kind: service, on: host, machines: 1, calls: {db: {do: write}}}
  db: {kind: postgres, on: host, replicas: 1}
  cache: {kind: redis, on: host, replicas: 1}`
	// One balancer would seem to be enough if each(host) spared it.
	for _, target := range []string{"each(all)", "each(host)"} {
		// Twelve host failures a year are left, each with a failover of less than a minute.
		if r := firstRemedy(t, target, design); r.Leaves.Value > 12 || r.Machines != 4 || r.Balancers != 2 {
			t.Errorf("%s: %+v; want two more hosts, and two balancers for web", target, r)
		}
	}
}

func TestLonePodsGetASecondInOneStep(t *testing.T) {
	r := firstRemedy(t, "each(all)", `
systems:
  a: {kind: service, deploy: {}, balancer: caller}
  b: {like: a}
  unused: {like: a}
  web: {like: a, calls: {a: {}, b: {}}}`)
	var changed []string
	for _, c := range r.Changes {
		changed = append(changed, c.System)
	}
	if !slices.Equal(changed, []string{"a", "b", "web"}) {
		t.Errorf("the first remedy changes %v", changed)
	}
}
