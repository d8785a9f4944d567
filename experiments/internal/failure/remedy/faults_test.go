package remedy

import (
	"testing"

	"nines/experiments/internal/failure/rates"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/experiments/year"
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

func TestEachSiteTakesOneZoneAtATime(t *testing.T) {
	registry := systems.Builtin()
	file := scenariotest.Decode(t, registry, `
sites: {a: 1, b: 1}
systems: {db: {kind: raft, replicas: {a: 2, b: 1}}}
load: {users: {calls: db, open: 10/s}}
faults: {zone: {crash: each-site(), mtbf: 90d, mttr: 1h}}
measure: {to: 1m}`)
	d, err := designOf(file, file.Variants[0], registry)
	if err != nil {
		t.Fatal(err)
	}
	mode := year.Mode{Site: "a"}
	mode.Cause.Fault = "zone"
	c := &cause{origin: d.originOf(mode)}
	c.add(mode)
	if lost := d.lostAtOnce(c, d.Hosts("db")); c.symptom != ofZone || lost != 2 {
		t.Errorf("symptom %v takes %d machines, want a zone with 2", c.symptom, lost)
	}
	options := d.moreSites(c)
	if len(options) != 1 {
		t.Fatalf("%d ways to add a site", len(options))
	}
	changed, err := options[0].apply()
	if err != nil {
		t.Fatal(err)
	}
	if zones := changed.zonesOf(changed.Fault("zone")); len(changed.Faults) != 1 || len(zones) != 3 {
		t.Errorf("%d faults, of which the first takes %v", len(changed.Faults), zones)
	}
}
