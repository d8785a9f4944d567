package remedy

import (
	"testing"

	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/experiments/year"
)

func shocked(t *testing.T, system, target string) design {
	t.Helper()
	registry := systems.Builtin()
	file := scenariotest.Decode(t, registry, `
sites: {a: 1, b: 1}
systems: {app: `+system+`}
load: {users: {calls: app, open: 10/s}}
faults:
  zone: {crash: a, mtbf: 2y, mttr: 1h}
  shock: {crash: `+target+`, hits: 50%, life: exponential(90d), repair: 1h}
measure: {to: 1m}`)
	d, err := designOf(file, file.Variants[0], registry)
	if err != nil {
		t.Fatal(err)
	}
	return d
}

func TestNewMachinesDoNotEscapeAShock(t *testing.T) {
	const (
		oneReplica, replicas = "{kind: raft, replicas: {a: 1}}", "{kind: raft, replicas: {a: 2, b: 1}}"
		oneServer, servers   = "{kind: service, machines: {a: 1}}", "{kind: service, machines: {a: 2}}"
	)
	for _, c := range []struct{ before, after, target, want string }{
		{oneReplica, replicas, "app", "app"},
		{oneReplica, replicas, "app.a1", "app.a1+app"},
		{oneReplica, replicas, "app.a", "app.a+app"},
		{oneReplica, replicas, "a", "a"},
		{oneServer, servers, "app", "app+app.balancer"},
	} {
		changed, err := shocked(t, c.before, c.target).withRatesFor(shocked(t, c.after, c.target))
		if err != nil {
			t.Fatalf("%s: %v", c.target, err)
		}
		if got := changed.Fault("shock").Target.Text; got != c.want {
			t.Errorf("%s became %s, want %s", c.target, got, c.want)
		}
	}
}

func TestNewSitesDoNotEscapeAShock(t *testing.T) {
	for target, want := range map[string]string{"a+b": "a+b+c", "each-site(a+b)": "each-site(a+b+c)", "each-site()": "each-site(all)", "a": "c"} {
		d := shocked(t, "{kind: raft, replicas: {a: 2, b: 1}}", target)
		options := d.moreSites(&cause{origin: origin{symptom: ofZone}, faults: []string{"zone"}})
		if len(options) != 1 {
			t.Fatalf("%s: %d ways to add a site", target, len(options))
		}
		changed, err := options[0].apply()
		if err != nil {
			t.Fatalf("%s: %v", target, err)
		}
		shock := changed.Fault("shock-c")
		if shock == nil {
			shock = changed.Fault("shock")
		}
		if shock.Target.Text != want || shock.Hits == nil {
			t.Errorf("%s became %s, want %s", target, shock, want)
		}
	}
}

func TestAShockDoesNotTakeAWholeSystem(t *testing.T) {
	d := shocked(t, "{kind: raft, replicas: 3}", "app")
	mode := year.Mode{System: "app", AtOnce: 2}
	mode.Cause.Fault = "shock"
	c := &cause{origin: d.originOf(mode)}
	c.add(mode)
	if reason := d.limitOf(c, true).Reason; d.takesAll(c) || reason != NoneHelps {
		t.Errorf("more replicas are ruled out untried, for the reason %s", reason)
	}
}

func TestNewMachinesFailLikeTheRecords(t *testing.T) {
	registry := systems.Builtin()
	withMachines := func(count string) design {
		file := scenariotest.Decode(t, registry, `
systems: {web: {kind: service, machines: `+count+`}}
load: {users: {calls: web, open: 10/s}}
faults: {wear: {crash: each(web), records: google-2011}}
measure: {to: 1m}`)
		d, err := designOf(file, file.Variants[0], registry)
		if err != nil {
			t.Fatal(err)
		}
		return d
	}
	changed, err := withMachines("1").withRatesFor(withMachines("2"))
	if err != nil {
		t.Fatal(err)
	}
	for fault, want := range map[string]string{"wear": "each(web+web.balancer)", "wear-shock": "web+web.balancer"} {
		if got := changed.Fault(fault).Target.Text; got != want {
			t.Errorf("%s is aimed at %s, want %s", fault, got, want)
		}
	}
}
