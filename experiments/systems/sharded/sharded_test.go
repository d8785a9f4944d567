package sharded_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/report"
	"nines/experiments/run"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/experiments/systems/sharded"
	"nines/sim"
	"nines/sim/tier"
	"nines/workloads/check"
)

func ExampleKind() {
	fmt.Println(sharded.Kind().Kind, sharded.Kind().Verbs)
	// Output: sharded [read write cas read-many write-many transfer audit list-append txn]
}

const bank = `
sites: {A: 1, B: 1, C: 1}
links: {default: 1ms}
systems:
  db: {kind: sharded}
load:
  users: {calls: db, open: 100/s, keys: uniform(30), asks: {transfer: 90%, audit: 10%}, from: 100ms}
measure: {to: 3s}
`

const sound = "strict-serializable(db); bank(db); atomic-commit(db); resolves(db); "

// Settings and expectations are separated by semicolons. ".x" is a parameter of the store.
var behaviours = []struct{ name, settings, want string }{
	{"calm", "", sound + "abort-rate(db) < 15%; aborts(db, write-conflict) > 0; aborts(db, timeout) = 0"},
	{"retries hide conflicts", "load.users.retry=5", sound + "yield(users) = 100%"},
	{"read committed loses money", ".isolation=read-committed", "not bank(db); read-committed(db); aborts(db, write-conflict) = 0; lock-waits(db) > 0"},
	{"no overdraft", ".balance=10", sound + "aborts(db, rollback) > 50; yield(users) > 85%"},
	{"deadlocks end", "load.users.keys=uniform(3); load.users.open=40/s; .deadlock-timeout=10ms", sound + "aborts(db, deadlock) > 0; aborts(db, timeout) = 0; lock-wait(db, p100) < 40ms"},
	{"nobody waits", "load.users.keys=uniform(3); .lock-timeout=0s", sound + "aborts(db, lock-timeout) > 0; lock-waits(db) = 0"},
	{"a range has the hot keys", `.by=range; load.users.asks={read: 100%}; load.users.keys=zipf(300, 1.2)`, "shard-load(db, 1) > 85%; shard-load(db, 3) < 6%"},
	{"a hash spreads them", `load.users.asks={read: 100%}; load.users.keys=uniform(3000)`, "shard-load(db) < 40%"},
	{"one shard needs one phase", ".shards=1; load.users.asks={write-many: 100%}", "linearizable(db); yield(users) = 100%; forced-writes(db) = 1; messages(db, commit) = 0"},
	{"single operations meet no conflict", "load.users.keys=uniform(2); load.users.asks={read: 20%, write: 20%, compare-and-set: 20%, read-many: 20%, write-many: 20%}", "linearizable(db); strict-serializable(db); yield(users) = 100%"},
	{"a replicated shard fails over", ".replicas=3; faults.f={crash: db.shard1.leader, at: 1s}", "strict-serializable(db); bank(db); yield(users, during f) > 50%"},
	{"a single one does not", "faults.f={kill: db.shard1, at: 1s}; .by=range", "strict-serializable(db); yield(users, during f) < 50%; aborts(db, unavailable, during f) > 80; aborts(db, during f) > 80"},
	{"all restart", ".replicas=3; .coordinator-replicas=3; faults.f={crash: db, at: 1s, for: 100ms}", sound + "count(coordinator-down) = 3"},
	{"two transfers lose money unseen", ".isolation=read-committed; load.users={open: ~, keys: ~, asks: ~, from: ~, script: [{at: 1s, user: 1, transfer: [0, 1]}, {at: 1s, user: 2, transfer: [0, 2]}]}", "not bank(db)"},
	{"a late commit is waited for", ".isolation=snapshot; load.users={open: ~, keys: ~, asks: ~, from: ~, script: [{at: 1s, user: 1, transaction: r(x) w(y)@1s}, {at: 1s, user: 2, transaction: r(y) w(x)@1s c@9s}]}", "not serializable(db)"},
	{"single writes win against transactions", "load.users.keys=uniform(4); load.plain={calls: db, open: 100/s, reads: 0%, keys: uniform(4)}; load.users.asks={list-append: 100%}", "yield(plain) = 100%; aborts(db, read-conflict) > 0"},
	{"a lost disk loses money", "faults.f={amnesia: db.shard1, at: 1s, for: 100ms}", "not bank(db); not serializable(db); resolves(db)"},
	{"through a service", "systems.web={kind: service, calls: {db: {retry: 3}}}; load.users.calls=web", sound + "yield(users) > 99%"},
	{"for a service", "systems.web={kind: service, calls: {db: {do: transfer, retry: 3}}}; load.users={calls: web, asks: ~}", sound + "yield(users) > 99%; messages(db, commit) > 0.5"},
	{"from snapshots", ".shards=2; .replicas=3; .coordinators=1; .coordinator-replicas=3; load.users={open: 9000/s, keys: uniform(100000), asks: {transfer: 100%, audit: 0%}, to: 2.5s}; links.default=50us; " +
		"faults={lag: {crash: C, at: 200ms, for: 2.3s}, all: {crash: db, at: 2.7s, for: 100ms}}; load.late={calls: db, script: [{at: 2.9s, audit: 0, repeat: 9}]}; measure.drain=3s", sound + "count(snapshot) > 0; count(snapshot-installed) > 0; yield(late) > 0%"},
}

func TestBehaviours(t *testing.T) {
	for _, c := range behaviours {
		t.Run(c.name, func(t *testing.T) {
			if c.name == "from snapshots" {
				tier.Middle(t)
			}
			settings := strings.ReplaceAll("; "+c.settings, "; .", "; systems.db.")
			parts := slices.DeleteFunc(strings.Split(settings, "; "), func(s string) bool { return s == "" })
			if strings.Contains(c.settings, "users.asks={") { // a map is merged with the one before
				parts = append([]string{"load.users.asks={transfer: 0%, audit: 0%}"}, parts...)
			}
			scenariotest.Expect(t, systems.Builtin(), bank, c.want, parts...)
		})
	}
}

// The measures must tell the truth about what no client hears of.
func TestLedger(t *testing.T) {
	for _, c := range []struct{ name, settings, want string }{
		{"a paused leader hears the commit, and its successor does not",
			"systems.db.replicas=3; faults={p: {pause: db.shard1.1, at: 1105ms, for: 1s}, c: {crash: db.coordinator, at: 1105ms, for: 6s}}", "in-doubt(db, p100) > 6s; blocked(db, during c) > 95%; atomic-commit(db)"},
		{"a slow commit on one shard is no abort", "systems.db={shards: 1, recovery: 200ms}; faults.f={stuck-disk: db.shard, at: 900ms, for: 3s}", "aborts(db) = 0; number(db, x) = 1"},
	} {
		t.Run(c.name, func(t *testing.T) {
			scenariotest.Expect(t, systems.Builtin(), oneCommit, c.want, strings.Split(c.settings, "; ")...)
		})
	}
	o := scenariotest.Observe(t, systems.Builtin(), oneCommit, "load.users.script=[{at: 1s, transaction: r(x) w(x=5)}]", `measure.report=["number(db, x)"]`)
	if q := o.Scenario.Asked[0].Evaluate(o); q.Defined() {
		t.Errorf("nobody has read the last write, but the number is %v", q)
	}
}

func TestSelectors(t *testing.T) {
	for selector, want := range map[string]string{
		"db.shard2":        "shard2.1@B shard2.2@C shard2.3@A",
		"db.shard2.3":      "shard2.3@A",
		"db.shard2.C":      "shard2.2@C",
		"db.shard2.leader": "shard2.1@B",
		"db.shard.leader":  "shard1.1@A shard2.1@B",
		"db.A":             "shard1.1@A shard2.3@A coordinator1@A",
		"db.A2":            "shard2.3@A",
		"db.coordinator2":  "coordinator2@B",
		"db.coordinator.B": "coordinator2@B",
	} {
		o := scenariotest.Observe(t, systems.Builtin(), bank, "systems.db={shards: 2, replicas: 3}", "measure.to=200ms", "faults.f={pause: "+selector+", at: 150ms}")
		var got []string
		for _, id := range o.Episodes[0].Targets[0] {
			got = append(got, o.Machines[id]+"@"+o.Homes[id].Site)
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%s: got %v, want %s", selector, got, want)
		}
	}
}

func TestReplicasAreInOtherZones(t *testing.T) {
	o := scenariotest.Observe(t, systems.Builtin(), bank, "sites={A: ~, B: ~, C: ~, east: {A: 1, B: 1}, west: {C: 1, D: 1}}", "systems.db={shards: {A: 1}, replicas: 2}", "measure.to=200ms")
	if site := o.Homes[1].Site; site != "C" {
		t.Errorf("the second replica is at %s", site)
	}
}

func TestWrongScenarios(t *testing.T) {
	const schedule = "load.users={open: ~, keys: ~, asks: ~, schedule: "
	for setting, want := range map[string]string{
		"systems.db.coordinators=0":                       "need at least one coordinator",
		"systems.db.shards=0":                             "has no machine",
		"systems.db.initial=5":                            "expected a map",
		"systems.db.initial={xy: 5}":                      `"xy" is not a key`,
		"load.users.keys=uniform(1000000)":                "an audit would read 1000000 accounts",
		"load.users.keys=exponential(5)":                  "unbounded range of keys",
		"faults.f={crash: db.shard4, at: 1s}":             "db.shard4",
		"faults.f={crash: db.shard1.2, at: 1s}":           "db.shard1.2",
		"measure.report=[linearizable(db)]":               "use strict-serializable(db)",
		`measure.report=["aborts(db, boredom)"]`:          "not a cause of aborts",
		`measure.report=["shard-load(db, 4)"]`:            "its last is 3",
		schedule + "r1(x) q1(x) c1}":                      "--set:1:56: step 2, q1(x)",
		schedule + "r1(x) w1(x=1)}":                       "transaction 1 never ends",
		schedule + "r1(x) c1 r2(x) c2 r3(x) c3 r4(x) c4}": "the schedule and its deadline last until",
	} {
		_, err := decode.File("test", []byte(bank), []string{setting}, systems.Builtin())
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", setting, err, want)
		}
	}
}

func TestAWrongStepHasItsLine(t *testing.T) {
	for _, style := range []string{"|", ">-"} {
		text := "systems: {db: {kind: sharded}}\nmeasure: {to: 9s}\nload:\n  users:\n    calls: db\n    schedule: " + style + "\n      r1(x)\n      r2(x) q1(x)\n      c1 c2\n"
		if _, err := decode.File("a", []byte(text), nil, systems.Builtin()); err == nil || !strings.Contains(err.Error(), "a:8:13: step 3") {
			t.Errorf("%s: %v", style, err)
		}
	}
}

// The coordinator is down for 30 s and recovers every 60 s, so locks stay for 30 to 90 s.
func TestLocksStayUntilRecovery(t *testing.T) {
	registry := systems.Builtin()
	text, _ := registry.Open(experiments.References, "commit-recovery")
	for _, s := range scenariotest.Decode(t, registry, string(text)).Variants {
		least, most := time.Hour, time.Duration(0)
		for replication := range uint64(100) {
			o, err := s.Run(sim.Options{Seed: 1, Replication: replication})
			if err != nil {
				t.Fatal(err)
			}
			doubt := s.Measures[0].Evaluate(o).Duration()
			least, most = min(least, doubt), max(most, doubt)
		}
		if least < 30*time.Second || least > 35*time.Second || most < 85*time.Second || most > 91*time.Second {
			t.Errorf("%s: in doubt for %v to %v", s.Name, least, most)
		}
	}
}

// BenchmarkListAppend simulates transactions, and checks them. Checking should take less time than
// simulating, and ten times as many at most 15 times as long.
func BenchmarkListAppend(b *testing.B) {
	for _, n := range []int{10_000, 100_000} {
		s := scenariotest.Decode(b, systems.Builtin(), bank, "load.users={open: 1000/s, keys: uniform(1000), touches: 3, asks: {transfer: 0%, audit: 0%, list-append: 100%}}",
			fmt.Sprintf("measure={to: %dms, report: [strict-serializable(db)]}", n+100)).Variants[0]
		s.Traced = false
		var o *experiments.Observation
		simulate := func(b *testing.B) {
			var err error
			if o, err = s.Run(sim.Options{Seed: 1}); err != nil {
				b.Fatal(err)
			}
		}
		b.Run(fmt.Sprint("simulate-", n), func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				simulate(b)
			}
		})
		b.Run(fmt.Sprint("check-", n), func(b *testing.B) {
			simulate(b)
			h := o.Asked("db")
			b.ReportAllocs()
			for b.Loop() {
				if v := check.Isolations()[0].Judge(h, 0); v.Status != check.NoViolation {
					b.Fatal(v)
				}
			}
		})
	}
}

func TestAScheduleIsAnsweredByItsVerdict(t *testing.T) {
	f := scenariotest.Decode(t, systems.Builtin(), bank, "systems.db.isolation=snapshot", "measure.to=9s", "load.users={open: ~, keys: ~, asks: ~, schedule: r1(x) r2(y) w1(y) w2(x) c1 c2}")
	r, err := run.Execute(f, run.Options{Seed: 1, Replications: 1})
	if err != nil {
		t.Fatal(err)
	}
	if got := report.Conclusion(r); !strings.HasPrefix(got, "serializable(db) was violated") {
		t.Error(got)
	}
}
