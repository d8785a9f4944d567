package run_test

import (
	"strings"
	"testing"

	"nines/experiments/run"
	"nines/sim/tier"
)

// TestAThinLoadSaysSo: while one replica in three is away, each client fails about once,
// and then stays with another one. The share of requests that are answered depends on how
// many more there are. It does not where messages get lost, where nobody is served for a
// while, and where clients cannot turn elsewhere, however few requests there are.
func TestAThinLoadSaysSo(t *testing.T) {
	tier.Middle(t)
	const scenario = `
sites:   {C: 1, A: 3}
links:   {default: 1ms}
systems: {store: {kind: KIND, replicas: {A: 3}}}
load:    {users: {at: C, calls: store, open: 1/min, users: 100, deadline: 200ms}}
faults:  {out: {FAULT, at: 30m, for: 1h}}
measure: {to: 2h, report: [yield(users)]}
study:   {replications: 10}
`
	for _, row := range []struct {
		kind, fault, load string
		thin              bool
	}{
		{"register", "crash: random(1)", "1/min", true},
		{"register", "crash: random(1)", "20/min", true},
		{"register", "degrade: [C, A], loss: 20%", "1/min", false},
		{"register", "partition: [C, A]", "1/min", false},
		{"register", "crash: A", "20/min", false},
		{"primary", "kill: store.leader", "1/s", false},
	} {
		text := strings.NewReplacer("KIND", row.kind, "FAULT", row.fault, "1/min", row.load).Replace(scenario)
		m := metrics(t, text, run.Options{})[0]
		if got := strings.Contains(m.Interval.Method, "; most failures of users are a client's first request after a fault"); got != row.thin {
			t.Errorf("%s, %s, %s: %v: a thin load: %v, want %v", row.kind, row.fault, row.load, m.Interval, got, row.thin)
		}
	}
}
