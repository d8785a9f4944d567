package paxos_test

import (
	"fmt"
	"strings"
	"sync/atomic"
	"testing"

	"nines/experiments/decode"
	"nines/experiments/hunt"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/sim"
	"nines/sim/tier"
)

const (
	threeSites = `
sites: {A: 1, B: 1, C: 1}
links: {default: 1ms}
systems: {store: {kind: paxos}}
load: {users: {calls: store, open: 100/s, keys: uniform(3), from: 100ms}}
measure: {to: 4s}
`
	safe      = "invariants(store); linearizable(store); lost(store) = 0; "
	cutLeader = "faults.f={partition: [A], at: 1s, for: 2s}; load.near={calls: store, at: A, pinned: true, open: 50/s, reads: 100%, keys: uniform(3)}; load.users.at=B; .check-quorum=false; "
	cutOther  = "faults.f={partition: [C], at: 1s, for: 2s}; "
	blackout  = "faults.f={crash: store, at: 2s, for: 100ms}; "
	blackouts = "faults.f={crash: store, every: 1500ms, for: 100ms, until: 8s}; measure.to=10s; "
	allVerbs  = "load.users.asks={read: 30%, write: 10%, delete: 10%, compare-and-set: 20%, append: 30%}; "
	farC      = "links.A/C=20ms; links.B/C=20ms; load.users={at: A, reads: 0%, open: 20/s}; "
)

// Settings and expectations are separated by semicolons. ".x" is a parameter of the store.
var behaviours = []struct{ name, settings, want string }{
	{"calm", "", safe + "terms(store) = 1; yield(users) = 100%; leaderless(store) < 10ms; count(preemption) = 0"},
	{"alone", ".replicas={A: 1}", safe + "yield(users) = 100%"},
	{"fail-over", "faults.f={crash: store.leader, at: 1s}", safe + "count(elected) = 2; leaderless(store, during f) > 100ms; leaderless(store, during f) < 310ms"},
	{"a write takes two round trips and one sync", "load.users={open: 20/s, at: A, pinned: true}", "latency(users, p50, writes) > 4ms; latency(users, p50, writes) < 4.3ms; latency(users, p50, reads) < 4.05ms"},
	{"a lease saves a round trip", ".reads=lease; load.users.at=A", safe + "latency(users, p50, reads) < 2.05ms"},
	{"all verbs from a snapshot", allVerbs + cutOther + ".snapshots=10; .deduplicate=50; .prefer=C; .first=A", safe + "count(snapshot-installed) >= 1; count(handover) = 2"},
	{"a snapshot of several records", blackout + "load.users={asks: {write-many: 50%, read: 50%}, touches: 500, keys: uniform(30000), open: 60/s}; .snapshots=45", "invariants(store); lost(store) = 0; yield(users, after f) = 100%"},
	{"retries are recognized", "links.default={latency: 1ms, loss: 10%}; load.users={timeout: 50ms, retry: 5}; .deduplicate=1000; .snapshots=10; " + blackout, safe + "linearizable(users)"},
	{"transfer", "faults.f={transfer: B, at: 1s, for: 1s}", safe + "terms(store) = 2; leaderless(store, during f) < 5ms; yield(users) = 100%"},
	{"a deposed leader's values are replaced", cutLeader + "load.near.reads=0%", safe + "amount(overwrite) > 50; count(preemption) = 1"},
	{"equal time-outs split no votes", ".election=200ms; .first=none", safe + "count(elected) >= 1; leaderless(store) < 210ms"},

	{"read index", cutLeader, safe},
	{"reads through the log", cutLeader + ".reads=log", safe},
	{"lease", cutLeader + ".reads=lease", safe},
	{"lease too long", cutLeader + ".reads=lease; .lease=2s", "not linearizable(store); invariants(store)"},
	{"local reads", cutLeader + ".reads=local", "not linearizable(store); invariants(store)"},
	{"blackouts", blackouts + ".disk=50ms", safe},
	{"blackouts after early answers", blackouts + ".disk=50ms; .defect=early-ack", "lost(store) > 0; not invariants(store)"},
	{"all disks lost", "faults.f={amnesia: store, at: 2s, for: 100ms}; .snapshots=10", "lost(store) > 50; not invariants(store)"},
	{"return with pre-vote", cutOther, safe + "terms(store) = 1; leaderless(store, after f) = 0s"},
	{"return without pre-vote", cutOther + ".pre-vote=false", safe + "leaderless(store, after f) > 100ms"},

	{"a quorum of one waits for nobody", farC + ".accept-quorum=1", safe + "latency(users, p50) < 2.2ms"},
	{"a quorum of all waits for the farthest", farC + ".prepare-quorum=1", safe + "latency(users, p50) > 42ms"},
	{"thrifty asks the fastest that answers", farC + ".thrifty=true; faults.f={crash: store.B, at: 1s, for: 2s}",
		safe + "yield(users) = 100%; latency(users, p50, during f) < 42.5ms; latency(users, p50, after f) < 4.3ms"},
	{"any member serves its own users", ".proposers=any; load.users={at: C, pinned: true}", safe + "yield(users) = 100%; count(elected) = 2"},
}

func TestBehaviours(t *testing.T) {
	for _, c := range behaviours {
		t.Run(c.name, func(t *testing.T) {
			settings := strings.ReplaceAll(strings.ReplaceAll("; "+c.settings, "; .", "; systems.store."), "; ", ";")
			scenariotest.Expect(t, systems.Builtin(), threeSites, c.want, strings.FieldsFunc(settings, func(r rune) bool { return r == ';' })...)
		})
	}
}

func TestWrongOptions(t *testing.T) {
	for setting, want := range map[string]string{
		"systems.store.heartbeat=1s":                   "the minimum election timeout (150ms)",
		"systems.store.voters=A+B":                     "cannot change its members",
		"systems.store.defect=any-log":                 "early-ack",
		"systems.store.accept-quorum=4":                "a quorum of 4 exceeds the number of replicas (3)",
		"systems.store.prepare-quorum=4":               "a quorum of 4 exceeds the number of replicas (3)",
		"systems.store={proposers: any, reads: lease}": "needs proposers: leader",
		"faults.f={leave: A1, at: 1s}":                 `the members of system "store" cannot change`,
		"faults.f={join: store, at: 1s}":               `the members of system "store" cannot change`,
	} {
		_, err := decode.File("test", []byte(threeSites), []string{setting}, systems.Builtin())
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", setting, err, want)
		}
	}
}

func TestOneQuorumAloneIsSafe(t *testing.T) {
	for _, setting := range []string{"prepare-quorum=1", "accept-quorum=1", "prepare-quorum=3", "accept-quorum=3"} {
		if remarks := scenariotest.Decode(t, systems.Builtin(), threeSites, "systems.store."+setting).Remarks; len(remarks) > 0 {
			t.Errorf("%s: %q", setting, remarks)
		}
	}
}

// The scenario has no faults and no expectations. Quorums that need not intersect get a
// warning, and the hunt breaks them. With one more promise it finds nothing.
func TestHuntFindsQuorumsThatNeedNotIntersect(t *testing.T) {
	tier.Middle(t)
	const text = `
systems: {store: {kind: paxos, replicas: %d, prepare-quorum: %d, accept-quorum: %d}}
load: {users: {calls: store, open: 20/s, keys: uniform(3)}}
measure: {to: 5s}`
	sizes, clean := [][2]int{{1, 2}, {2, 2}}, int64(20)
	if scenariotest.Long() {
		sizes, clean = append(sizes, [2]int{2, 1}, [2]int{2, 3}, [2]int{3, 2}), 1000
	}
	for _, q := range sizes {
		for more, worlds := range []int64{1000, clean} {
			f := scenariotest.Decode(t, systems.Builtin(), fmt.Sprintf(text, q[0]+q[1], q[0]+more, q[1]))
			var found atomic.Bool // the test does not wait until the world is small
			result, err := hunt.Hunt(f, hunt.Options{Registry: systems.Builtin(), Seed: 1, Worlds: worlds, Shrinking: func(uint64) { found.Store(true) }, Interrupted: found.Load})
			if err != nil {
				t.Fatal(err)
			}
			warned := strings.Contains(strings.Join(f.Remarks, ""), "need not share a member")
			if unsafe := more == 0; warned != unsafe || (result.Found != nil) != unsafe || unsafe && result.Found.Rule == "" {
				t.Errorf("%d and %d of %d: warned: %v, found: %+v", q[0]+more, q[1], q[0]+q[1], warned, result.Found)
			}
		}
	}
}

// BenchmarkWrites has 1,000 clients write to three members with default settings, through
// network, disks and observer. paxos should commit at least half as fast as raft.
func BenchmarkWrites(b *testing.B) {
	for _, kind := range []string{"raft", "paxos"} {
		b.Run(kind, func(b *testing.B) {
			s := scenariotest.Decode(b, systems.Builtin(), `
systems: {store: {kind: `+kind+`, replicas: 3}}
load: {users: {calls: store, closed: {clients: 1000}, reads: 0%, keys: uniform(1000)}}
measure: {to: 2s, report: [yield(users)]}`).Variants[0]
			b.ReportAllocs()
			writes := int64(0)
			for b.Loop() {
				o, err := s.Run(sim.Options{Seed: 1})
				if err != nil {
					b.Fatal(err)
				}
				writes += s.Measures[0].Evaluate(o).Num
			}
			b.ReportMetric(float64(writes)/float64(b.N), "writes/op")
			b.ReportMetric(float64(writes)/b.Elapsed().Seconds(), "writes/s")
		})
	}
}
