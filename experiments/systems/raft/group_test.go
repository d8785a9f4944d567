package raft_test

import (
	"fmt"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/scenariotest"
	"nines/experiments/systems/raft"
	"nines/sim"
)

func vocabulary() *experiments.Registry {
	r := scenariotest.Registry(raft.Kind())
	r.Faults = append(r.Faults, raft.Faults()...)
	return r
}

func ExampleMeasures() {
	fmt.Println(raft.Measures()[0].Example)
	// Output: invariants(store)
}

const (
	threeSites = `
sites: {A: 1, B: 1, C: 1}
links: {default: 1ms}
systems: {store: {kind: raft}}
load: {users: {calls: store, open: 100/s, keys: uniform(3), from: 100ms}}
measure: {to: 4s}
`
	safe      = "invariants(store); linearizable(store); lost(store) = 0; "
	cutLeader = "faults.f={partition: [A], at: 1s, for: 2s}; load.near={calls: store, at: A, pinned: true, open: 50/s, reads: 100%, keys: uniform(3)}; load.users.at=B; .check-quorum=false; "
	cutOther  = "faults.f={partition: [C], at: 1s, for: 2s}; "
	blackout  = "faults.f={crash: store, at: 2s, for: 100ms}; "
	allVerbs  = "load.users.asks={read: 30%, write: 10%, delete: 10%, compare-and-set: 20%, append: 30%}; "
)

// Settings and expectations are separated by semicolons. ".x" is a parameter of the store.
var behaviours = []struct{ name, settings, want string }{
	{"calm", "", safe + "terms(store) = 1; yield(users) = 100%; leaderless(store) < 10ms"},
	{"alone", ".voters=A", safe + "yield(users) = 100%"},
	{"fail-over", "faults.f={crash: store.leader, at: 1s}", safe + "count(elected) = 2; leaderless(store, during f) > 100ms; leaderless(store, during f) < 310ms"},
	{"a write takes two round trips and one sync", "load.users.open=20/s; load.users.at=A; load.users.pinned=true", "latency(users, p50, writes) > 4ms; latency(users, p50, writes) < 4.3ms; latency(users, p50, reads) < 4.05ms"},
	{"a lease saves a round trip", ".reads=lease; load.users.at=A", safe + "latency(users, p50, reads) < 2.05ms"},
	{"all verbs from a snapshot", allVerbs + cutOther + ".snapshots=10; .deduplicate=50; .prefer=C; .first=A", safe + "count(snapshot-installed) >= 1; count(handover) = 2"},
	{"several keys", blackout + "load.users.asks={read-many: 50%, write-many: 50%}; .snapshots=10", safe},
	{"a snapshot of several records", blackout + "load.users={asks: {write-many: 50%, read: 50%}, touches: 500, keys: uniform(30000), open: 60/s}; .snapshots=45", "invariants(store); lost(store) = 0; yield(users, after f) = 100%"},
	{"retries write twice", "links.default={latency: 1ms, loss: 10%}; load.users={timeout: 50ms, retry: 5}", "not linearizable(users)"},
	{"retries are recognized", "links.default={latency: 1ms, loss: 10%}; load.users={timeout: 50ms, retry: 5}; .deduplicate=1000; .snapshots=10; " + blackout, safe + "linearizable(users)"},
	{"all members replaced", ".voters=A; faults={j: {join: B+C, at: 1s}, l: {leave: A, at: 1s}, k: {kill: A, at: 3s}}", safe + "count(reconfiguration) = 5; yield(users, during k) = 100%"},
	{"a dead machine gets no vote", ".voters=A; faults={k: {kill: B, at: 500ms}, j: {join: B, at: 1s}}", "count(reconfiguration) = 1; yield(users) = 100%"},
	{"transfer", "faults.f={transfer: B, at: 1s, for: 1s}", safe + "terms(store) = 2; leaderless(store, during f) < 5ms; yield(users) = 100%"},

	{"read index", cutLeader, safe},
	{"reads through the log", cutLeader + ".reads=log", safe},
	{"lease", cutLeader + ".reads=lease", safe},
	{"lease too long", cutLeader + ".reads=lease; .lease=2s", "not linearizable(store); invariants(store)"},
	{"local reads", cutLeader + ".reads=local", "not linearizable(store); invariants(store)"},
	{"unconfirmed reads", cutLeader + ".defect=unconfirmed-reads", "not linearizable(store); invariants(store)"},
	{"blackout", blackout + ".disk=50ms", safe},
	{"blackout after early answers", blackout + ".disk=50ms; .defect=early-ack", "lost(store) > 0; not invariants(store)"},
	{"return with pre-vote", cutOther, safe + "terms(store) = 1; leaderless(store, after f) = 0s"},
	{"return without pre-vote", cutOther + ".pre-vote=false", safe + "leaderless(store, after f) > 100ms"},
	{"equal time-outs", ".election=200ms; .first=none", "invariants(store); count(elected) = 0; count(split-vote) > 15"},
}

func parts(text string) []string {
	return strings.FieldsFunc(strings.ReplaceAll(text, "; ", ";"), func(r rune) bool { return r == ';' })
}

func TestBehaviours(t *testing.T) {
	for _, c := range behaviours {
		t.Run(c.name, func(t *testing.T) {
			settings := parts(strings.ReplaceAll("; "+c.settings, "; .", "; systems.store."))
			scenariotest.Expect(t, vocabulary(), threeSites, c.want, settings...)
		})
	}
}

func TestWrongOptions(t *testing.T) {
	for options, want := range map[string]string{
		"heartbeat: 1s":       "the minimum election timeout (150ms)",
		"lease: 1s":           "without reads: lease",
		"prefer: A2":          `"A2" is neither a machine of system "store"`,
		"voters: A, first: B": "not among the voters",
		"replicas: {A: 64}":   "between 1 and 63",
	} {
		_, err := decode.File("test", []byte(strings.Replace(threeSites, "raft", "raft, "+options, 1)), nil, vocabulary())
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", options, err, want)
		}
	}
}

func TestAdviceOnShortTimeouts(t *testing.T) {
	for latency, want := range map[string]bool{"70ms": false, "80ms": true, "pareto(1ms, 0.9)": false} {
		remarks := scenariotest.Decode(t, vocabulary(), threeSites, "links.default="+latency).Remarks
		if (len(remarks) > 0) != want {
			t.Errorf("latency %s: got %q", latency, remarks)
		}
	}
}

func TestAdviceCountsJitterAndDisks(t *testing.T) {
	for setting, want := range map[string]string{
		"links.default={latency: 40ms, jitter: 40ms}": "takes 160ms",
		"systems.store.disk=140ms":                    "take 282ms",
		"systems.store.disk=60ms":                     "",
		"systems.store={replicas: 1, disk: 1s}":       "",
	} {
		remarks := strings.Join(scenariotest.Decode(t, vocabulary(), threeSites, setting).Remarks, "")
		if !strings.Contains(remarks, want) || want == "" && remarks != "" {
			t.Errorf("%s: got %q, want %q", setting, remarks, want)
		}
	}
}

func TestEventsInSentences(t *testing.T) {
	for measure, want := range map[string]string{
		"count(elected)":          "the number of successful elections was X",
		"count(no-leader, store)": "the number of periods without a leader in \"store\" was X",
		"count(snapshot)":         "the number of bursts of snapshots was X",
		"amount(overwrite)":       "the number of overwritten entries was X",
		"P(election)":             "the probability of an election in a run was X",
		"recovery(no-leader)":     "the median period without a leader lasted X",
	} {
		f := scenariotest.Decode(t, vocabulary(), threeSites, fmt.Sprintf("measure.report=[%q]", measure))
		if got := f.Variants[0].Measures[0].Clause("X"); got != want {
			t.Errorf("%s: got %q, want %q", measure, got, want)
		}
	}
}

// BenchmarkWrites has 1,000 clients write to three members with default settings, through
// network, disks and observer. The goal is 200,000 writes a second on one core.
func BenchmarkWrites(b *testing.B) {
	f, err := decode.File("bench", []byte(`
systems: {store: {kind: raft, replicas: 3}}
load: {users: {calls: store, closed: {clients: 1000}, reads: 0%, keys: uniform(1000)}}
measure: {to: 2s, report: [yield(users)]}`), nil, vocabulary())
	if err != nil {
		b.Fatal(err)
	}
	b.ReportAllocs()
	s, writes := f.Variants[0], int64(0)
	for b.Loop() {
		o, err := s.Run(sim.Options{Seed: 1})
		if err != nil {
			b.Fatal(err)
		}
		writes += s.Measures[0].Evaluate(o).Num
	}
	b.ReportMetric(float64(writes)/float64(b.N), "writes/op")
	b.ReportMetric(float64(writes)/b.Elapsed().Seconds(), "writes/s")
}
