package coordinator_test

import (
	"fmt"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/run"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/experiments/systems/coordinator"
)

func ExampleKind() {
	fmt.Println(scenariotest.Registry(coordinator.Kind()).Shipped(experiments.Lessons))
	// Output: [lock]
}

const scenario = `
sites: {A: 3}
links: {default: 10ms, local: 10ms}
systems:
  zk: {kind: coordinator, heartbeat: 200ms, election: "uniform(500ms, 1s)"}
  app: {%s}
load: {users: {calls: app, open: 2/s, users: 1, keys: uniform(1)}}
faults: {%s}
measure: {to: 40s}
expect: [%s]
`

// unmet returns the expectations that fail, or that are not met if all must be.
func unmet(t *testing.T, all bool, text string, settings ...string) (claims []string) {
	r, err := run.Execute(scenariotest.Decode(t, systems.Builtin(), text, settings...), run.Options{Seed: 1, Replications: 1})
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range r.Claims() {
		if c.Status == run.Failed || all && c.Status == run.Undecided {
			claims = append(claims, c.Text)
		}
	}
	return claims
}

// Each mutation breaks a rule that the right protocol keeps in the same world.
func TestMutations(t *testing.T) {
	const inOrder = "second: {crash: app.A2, at: 0s, for: 2s}, third: {crash: app.A3, at: 0s, for: 4s}, "
	const freeze = "f: {pause: app.leader, at: 3s, for: 15s}"
	alone, reader := []string{"systems.zk.replicas=1"}, []string{"load.users.calls=zk", "load.users.open=20/s", "load.users.users=10", "load.users.reads=80%", "measure.to=20s"}
	for _, c := range []struct {
		mutation, workers, faults, rule string
		settings                        []string
	}{
		{"app.defect=until-expired", "election", "f: {partition: [app.leader, zk], at: 5s, for: 15s}", "count(two-holders) = 0", nil},
		{"app.defect=trusted-watch", "election", inOrder + "f: {crash: app.A2, at: 6s}", "count(two-holders) = 0", nil},
		{"app.defect=unmarked-node", "election, replicas: 1", "f: {one-way: [zk, app], at: 45ms, for: 20ms}", "count(holding) = 1", alone},
		{"app.defect=owner-by-name", "election", "f: {crash: app.leader, at: 5s, for: 1s}", "count(two-holders) = 0", nil},
		{"app.defect=herd", "election, replicas: 9", "f: {crash: app.leader, at: 5s}", "amount(watch-fired) = 1", nil},
		{"app.defect=late-watch", "membership", "f: {crash: app.A2, at: 0s, for: 30ms}", "count(missed-change) = 0", alone},
		{"app.defect=blind-release", "lock, job: 10s", freeze, "count(two-holders) = 1", nil},
		{"app.fencing=false", "lock, job: 4s", "f: {pause: app.leader, at: 3s, for: 25s}", "count(lost-update) = 0", nil},
		{"zk.defect=kept-clocks", "election", "f: {crash: app.leader, at: 5s}, g: {crash: zk.leader, at: 11s}", `"expiry(zk, f) >= 16s", "expiry(zk, f) <= 20s"`, nil},
		{"zk.defect=late-notices", "membership", "f: {crash: app.A2, at: 0s, for: 500ms}, g: {one-way: [zk, app.A1], at: 400ms, for: 300ms}", "count(missed-change) = 0", alone},
		{"zk.defect=any-server", "lock", "f: {degrade: [zk.A1, zk.A3], delay: 150ms, at: 1s}, g: {degrade: [users, zk], loss: 20%, at: 1s}", "monotonic-reads(zk)", append(reader, "load.users.users=3", "load.users.patience=50ms")},
		{"zk.reads=local", "lock", "f: {degrade: [zk.A1, zk.A3], delay: 150ms, at: 1s}", "linearizable(zk)", append(reader, "systems.zk.reads=sync", "measure.to=5s", "load.users.open=100/s", "load.users.users=50")},
	} {
		t.Run(c.mutation, func(t *testing.T) {
			text := fmt.Sprintf(scenario, "kind: workers, coordinator: zk, recipe: "+c.workers, c.faults, c.rule)
			if claims := unmet(t, true, text, c.settings...); claims != nil {
				t.Errorf("the right protocol breaks %v", claims)
			}
			if unmet(t, false, text, append(c.settings, "systems."+c.mutation)...) == nil {
				t.Errorf("the mutation keeps %s", c.rule)
			}
		})
	}
}

func TestFaultsOfGroupsRefuseOtherKinds(t *testing.T) {
	for fault, refused := range map[string]bool{
		"join: app": true, "leave: app.leader": true, "transfer: zk.A1+app.A1": true, "leave: A4": true, "leave: minority(app)": true,
		"join: zk": false, "leave: zk.leader": false, "transfer: A2": false, "join: A": false, "leave: random(1)": false,
	} {
		text := fmt.Sprintf(scenario, "kind: workers, coordinator: zk, replicas: 4", "f: {at: 1s, "+fault+"}", "invariants(zk)")
		_, err := decode.File("test", []byte(text), nil, systems.Builtin())
		if refused != (err != nil) || refused && !strings.Contains(err.Error(), "no machine of a consensus group") {
			t.Errorf("%s: got %v", fault, err)
		}
	}
}

func TestWrongWorkers(t *testing.T) {
	for options, want := range map[string]string{
		"recipe: lock":                                      "need the key coordinator",
		"coordinator: zk, defect: late-watch":               "no effect",
		"coordinator: zk, defect: herd, recipe: membership": "no effect",
	} {
		_, err := decode.File("test", fmt.Appendf(nil, scenario, "kind: workers, "+options, "", "invariants(zk)"), nil, systems.Builtin())
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", options, err, want)
		}
	}
}
