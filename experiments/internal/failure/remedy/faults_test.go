package remedy

import (
	"testing"

	"nines/experiments/internal/scenarios/rates"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
)

func TestNewLoadBalancersCrashToo(t *testing.T) {
	registry := systems.Builtin()
	designWith := func(keys string) design {
		file := scenariotest.Decode(t, registry, `
sites: {a: 1, b: 1}
systems: {web: {kind: service, `+keys+`}}
load: {users: {at: a, calls: web, open: 10/s, deadline: 1s}}
faults: {wear: {crash: each(web), mtbf: 90d, mttr: 1h}}
measure: {to: 1m}`)
		d, err := designOf(file, file.Variants[0], registry)
		if err != nil {
			t.Fatal(err)
		}
		return d
	}
	for _, keys := range []string{"machines: {a: 2}", "machines: {a: 2}, balancers: 2", "machines: {a: 1, b: 1}"} {
		changed, err := designWith("machines: {a: 1}").withRatesFor(designWith(keys))
		if err != nil {
			t.Fatal(err)
		}
		if spared := rates.Missing(changed.Scenario).Machines; changed.size("web.balancer") == 0 || spared != nil {
			t.Errorf("%s: %d load balancers; no crash rate for %v", keys, changed.size("web.balancer"), spared)
		}
	}
}
