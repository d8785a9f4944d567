package primary_test

import (
	"fmt"
	"math"
	"strings"
	"testing"

	"nines/experiments/decode"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/nodes/ask"
	"nines/sim"
	"nines/sim/tier"
)

// holds runs a scenario once, and checks expectations that are separated by semicolons.
func holds(t *testing.T, scenario, expected string) {
	t.Helper()
	s := scenariotest.Decode(t, systems.Builtin(), scenario+"\nexpect: ['"+strings.ReplaceAll(expected, "; ", "', '")+"']").Variants[0]
	o, err := s.Run(sim.Options{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	for _, x := range s.Expectations {
		if q := x.Expression.Evaluate(o); !q.Defined() || !x.MetBy(q) {
			t.Errorf("%s\nwant %s, got %d/%d %v", scenario, x.Text, q.Num, q.Den, q.Spells)
		}
	}
}

// story is a store, what happens to it, and what must follow. The load u writes, and the
// load late begins at 110s.
type story struct{ db, faults, expected string }

func tell(t *testing.T, stories []story) {
	t.Helper()
	for _, s := range stories {
		holds(t, fmt.Sprintf(`
systems: {db: {kind: %s}}
load:
  u: {calls: db, open: 5/s, arrivals: constant, reads: 0%%, users: 1, keys: uniform(1000000), from: 2s}
  late: {like: u, from: 110s}
faults: {%s}
measure: {to: 130s}`, s.db, s.faults), s.expected)
	}
}

const (
	serves, stands = "yield(late) > 80%", "yield(late) = 0%"
	stays, moves   = "count(takeover, db) = 0; ", "count(takeover, db) = 1; "
	synchronous    = "postgres, replicas: 2, settings: {synchronous_mode: on"
	named          = "postgres, replicas: 3, settings: {synchronous_mode: on"
)

func TestAPrimaryReturns(t *testing.T) {
	const bounce, reboot, reborn = "f: {kill: db.leader, at: 30s, for: 2s}", "f: {crash: db.leader, at: 30s, for: 2s}", "f: {amnesia: db.leader, at: 30s, for: 14s}"
	const quick = stays + "downtime(u) < 3s; "
	tell(t, []story{
		{"redis, replicas: 2, hear: all-reachable, detector: {timeout: 20s}", reborn, stays + "lost(db) >= 139"},
		{"redis, replicas: 2, hear: all-reachable, detector: {timeout: 20s}", "f: {amnesia: db.leader, at: 30s, for: 40s}", moves + "lost(db) = 0"},
		{"redis, replicas: 3, detector: {timeout: 20s}", bounce, quick + "lost(db) >= 139"},
		{"redis, replicas: 3, settings: {appendonly: yes}", bounce, quick + "lost(db) = 0"},
		{"redis, settings: {appendonly: yes}", reboot, "lost(db) > 0; lost(db) <= 5"},
		{"redis, settings: {appendonly: yes, appendfsync: always}", reboot, "lost(db) = 0"},
		{"redis, persist: {every: 10s}", bounce, "lost(db) > 0; lost(db) <= 50"},
		{"redis, settings: {save: 10 1}", bounce, "lost(db) > 0; lost(db) <= 50"},
		{`redis, settings: {save: ""}`, bounce, "lost(db) >= 139; " + serves},
		{"postgres, replicas: 2", bounce, quick + "lost(db) = 0"},
		{"postgres, replicas: 2", reborn, moves + "lost(db) = 0"},
		{"postgres, replicas: 2", reborn + ", g: {crash: db.2, at: 30s, for: 40s}", moves + "lost(db) = 0"},
		{"mysql, replicas: 3", bounce, quick + "lost(db) = 0"},
		{"mongodb, replicas: 3", bounce, "downtime(u) > 8s; downtime(u) < 13s; lost(db) = 0"},
	})
}

func TestWhoTakesOver(t *testing.T) {
	const crash, cut, two = "f: {crash: db.1, at: 20s}", "f: {partition: [db.1], at: 20s}", "f: {crash: db.1+db.2, at: 20s}"
	const alone, minority = "f: {crash: db.2, at: 20s}", "f: {partition: [db.4+db.5], at: 20s, for: 70s}"
	const yields = moves + "count(stepped-down, db) = 1; count(split-brain, db) = 0; " + serves
	tell(t, []story{
		{"postgres, replicas: 2", crash, serves},
		{"postgres, replicas: 3", two, serves},
		{"postgres, replicas: 2", alone, "downtime(u) = 0s"},
		{"postgres, replicas: 2", cut, yields},
		{"postgres, replicas: 3", cut, yields},
		{"postgres, replicas: 2", "f: {partition: [db.2], at: 20s}", stays + "yield(u) = 100%"},
		{"postgres, replicas: 2", "f: {partition: [db.1, db.2], at: 20s}", stays + "yield(u) = 100%"},
		{"postgres, replicas: 5", minority, stays + "yield(u) = 100%"},
		{synchronous + "}", crash, "downtime(u) < 35s; lost(db) = 0"},
		{synchronous + "}", cut, "lost(db) = 0; " + serves},
		{synchronous + "}", alone, serves},
		{synchronous + "}", "f: {crash: db.2, at: 10s, for: 50s}, g: {crash: db.1, at: 55s}", stands},
		{synchronous + ", synchronous_mode_strict: on}", alone, stands},
		{named + "}", alone, "downtime(u) > 20s; downtime(u) < 40s; count(fell-back, db) = 0"},
		{named + "}", "f: {kill: db.2, at: 20s}", "yield(u) < 100%; downtime(u) < 10s"},
		{named + "}", "f: {crash: db.3, at: 20s}", "yield(u) = 100%"},
		{named + "}, prefer: db.3", alone, "yield(u) = 100%"},
		{named + "}, promote: db.1+db.3", crash, serves},
		{named + "}", two, stands},
		{named + "}", alone + ", g: {crash: db.1, at: 60s}", "lost(db) = 0; " + serves},
		{named + "}", "f: {crash: db.2, at: 20s, for: 10s}, g: {crash: db.1, at: 25s}", "lost(db) = 0; " + serves}, // db.3 is ahead
		{named + ", synchronous_node_count: 2}", two, "lost(db) = 0; " + serves},
		{named + ", synchronous_node_count: 2, synchronous_mode_strict: on}", alone, serves},
		{"postgres, replicas: 2, settings: {synchronous_standby_names: '*'}", alone, stands},
		{"postgres, replicas: 3, settings: {synchronous_standby_names: 'ANY 1 (*)'}", alone, "yield(u) = 100%"},
		{"postgres, replicas: 3, settings: {synchronous_standby_names: 'FIRST 2 (a, b)'}", alone, stands},
		{"postgres, replicas: 3, settings: {synchronous_standby_names: '2(a, b)'}", alone, stands},
		{"mysql, replicas: 2", "f: {kill: db.1, at: 20s}", "downtime(u) > 5s; downtime(u) < 13s"},
		{"mysql, replicas: 2", crash, "downtime(u) > 60s; " + serves},
		{"mysql, replicas: 3", cut, "count(split-brain, db) = 1"},
		{"mysql, replicas: 2, settings: {rpl_semi_sync_master_enabled: 1}", alone, "downtime(u) > 8s; downtime(u) < 11s"},
		{"redis, replicas: 2", crash, serves},
		{"redis, replicas: 3", two, stands},
		{"redis, replicas: 3, settings: {quorum: 3}", crash, stands},
		{"redis, replicas: 3, settings: {min-replicas-to-write: 1}", cut, "lost(db) > 40; lost(db) <= 55"},
		{"redis, replicas: 5", minority, stays + "downtime(u) < 2s"},
		{"mongodb, replicas: 3", cut, yields + "; lost(db) = 0"},
		{"mongodb, replicas: 5", minority, stays + "downtime(u) < 3s"},
		{"mongodb, replicas: 2, settings: {w: 1}", alone, stands},
		{"mongodb, replicas: 2, arbiters: 1", alone, "count(stepped-down, db) = 0; " + serves},
		{"mongodb, replicas: 2, arbiters: 1", crash, serves},
		{"mongodb, replicas: 2, arbiters: 1, settings: {w: majority}", crash, moves + stands},
		{"mongodb, replicas: 2, arbiters: 1, settings: {w: majority}", "f: {crash: db.arbiter, at: 20s}", "yield(u) = 100%"},
		{"mongodb, replicas: 3, arbiters: 0", cut, "lost(db) = 0"},
		{"mongodb, replicas: 5, settings: {w: 2}", two, serves},
	})
}

// The time-out is 2s, and writes come every 200ms. Waits for the old primary count only if it is silent.
func TestEachStageAddsItsWait(t *testing.T) {
	for keys, seconds := range map[string][2]int{
		"delay: 3s": {5, 5}, "takes: 3s": {5, 5}, "probe: 3s": {2, 5}, "catch-up: 7s": {2, 7}, "linger: 9s": {2, 9}, "probe: 3s, takes: 1s, linger: 4s": {3, 6},
	} {
		for i, fault := range []string{"kill", "pause"} {
			tell(t, []story{{"primary, replicas: 3, heartbeat: 400ms, detector: {timeout: 2s, since: message}, takeover: {" + keys + "}", "f: {" + fault + ": db.leader, at: 120s}",
				fmt.Sprintf("failover(db, f, promotion) > %d.7s; failover(db, f, promotion) < %d.5s", seconds[i]-1, seconds[i])}})
		}
	}
}

// A majority write times out while the only secondary is down, as in quartz-mongodb#185.
func TestAFailedWriteIsVisible(t *testing.T) {
	for _, c := range []struct {
		settings, load string
		visible        bool
	}{{"", "", true}, {", readConcern: majority", "", false}, {"", "read-level: majority,", false}, {", readConcern: majority", "read-level: primary+local,", true}} {
		s := scenariotest.Decode(t, systems.Builtin(), `
systems: {db: {kind: mongodb, replicas: 2, arbiters: 1, settings: {w: majority`+c.settings+`}}}
load: {u: {calls: db, `+c.load+` script: [{at: 25s, machine: db.1, write: 7}, {at: 30s, machine: db.1, read: 7}]}}
faults: {f: {crash: db.2, at: 20s, for: 60s}}
measure: {to: 90s}`).Variants[0]
		o, err := s.Run(sim.Options{Seed: 1})
		if err != nil {
			t.Fatal(err)
		}
		ops := o.Loads[0].Ops
		if write, read := ops[0], ops[1]; write.Outcome != ask.Unknown || read.Outcome != ask.OK || (read.Result == write.Arg) != c.visible {
			t.Errorf("%+v: %v, then %v", c, write, read)
		}
	}
}

// A write that waits for a replica is hidden until the source restarts, as in MySQL's bug 99370.
func TestARestartShowsAWaitingWrite(t *testing.T) {
	ops := scenariotest.Observe(t, systems.Builtin(), `
systems: {db: {kind: mysql, replicas: 2, failover: false, settings: {rpl_semi_sync_master_enabled: 1, rpl_semi_sync_master_timeout: 604800000}}}
load: {u: {calls: db, script: [{at: 25s, machine: db.1, write: 7}, {at: 49s, machine: db.1, read: 7}, {at: 60s, machine: db.1, read: 7}]}}
faults: {cut: {partition: [db.2], at: 20s}, out: {kill: db.1, at: 50s, for: 5s}}
measure: {to: 70s}`).Loads[0].Ops
	if write, before, after := ops[0], ops[1], ops[2]; write.Outcome != ask.Unknown || before.Outcome != ask.OK || before.Result == write.Arg || after.Result != write.Arg {
		t.Errorf("%v, then %v and %v", write, before, after)
	}
}

func TestWhereAReadGoes(t *testing.T) {
	const fresh, old = "stale(u, before f) = 0%; ", "stale(u, before f) > 80%; "
	for _, c := range [][3]string{
		{"", "", fresh + "yield(u, during f) = 100%"},
		{"reads: backup", "", old + "yield(u, during f) = 0%"},
		{"reads: backup", "read-level: primary", fresh + "yield(u, during f) = 100%"},
		{"reads: primary-first", "", fresh + "yield(u) = 100%"},
		{"route: dns", "read-level: replica", old + "yield(u, during f) = 0%"},
		{"", "read-level: backup-first", old + "yield(u, during f) > 95%; stale(u, after f) > 80%"},
	} {
		holds(t, `
systems: {db: {kind: primary, replicas: 2, ack: none, lag: 1s, `+c[0]+`}}
load:
  w: {calls: db, open: 5/s, reads: 0%, keys: uniform(1)}
  u: {calls: db, open: 10/s, reads: 100%, keys: uniform(1), from: 2s, `+c[1]+`}
faults: {f: {kill: db.2, at: 10s, for: 10s}}
measure: {to: 30s}`, c[2])
	}
}

// A write empties its key in the cache, and the next read fetches the old value from a replica that lags, as in
// chobbledotcom/tickets#1859. A key is stale if it was written within the ttl: 1 - exp(-0.0075/s * 60s) = 36 %.
func TestACacheRefillsFromALaggingReplica(t *testing.T) {
	tier.Middle(t)
	for level, expected := range map[string]string{"replica": "stale(u) > 30%; stale(u) < 42%", "primary": "stale(u) < 0.1%"} {
		holds(t, `
systems:
  cache: {kind: cache, ttl: 60s, calls: {db: {read-level: `+level+`}}}
  db: {kind: postgres, replicas: 2, lag: 1s}
load: {u: {calls: cache, open: 50/s, reads: 99.7%, read-back: 100ms, keys: uniform(20)}}
measure: {from: 60s, to: 30m}`, expected)
	}
}

func TestWrongLevelsAndVotes(t *testing.T) {
	for _, c := range [][3]string{
		{"", "read-level: quorum", "is not a read level"}, {"", "read-level: primary+backup", "is not a read level"}, {"", "write-level: majority", "set the store's key ack"},
		{"", "read-level: majority", "ack: majority"}, {"replicas: 1", "read-level: backup", "no standby"}, {"hear: majority, votes: 5", "", "voters is 4"},
		{"arbiters: 1, prefer: db.arbiter", "", "is neither a machine"},
	} {
		_, err := decode.File("a.yaml", []byte(farBackup), []string{"systems.db={" + c[0] + "}", "load.app={" + c[1] + "}"}, systems.Builtin())
		if err == nil || !strings.Contains(err.Error(), c[2]) {
			t.Errorf("%q: %v", c, err)
		}
	}
}

// The winner of an election has a write only in memory, and is killed. It must not resume without it.
func TestAWinnerWithAStuckDiskDoesNotResume(t *testing.T) {
	holds(t, `
links: {default: 1ms}
systems: {db: {kind: primary, replicas: 3, resume: with-data, prefer: db.3}}
load: {u: {calls: db, script: [{at: 600ms, user: 1, write: 0}]}}
faults:
  stuck: {stuck-disk: db.3, at: 500ms, for: 2s}
  first: {kill: db.1, at: 900ms}
  second: {kill: db.3, at: 1500ms, for: 7ms}
measure: {to: 6s}`, "lost(db) = 0; count(resumed, db) = 0")
}

// Redis saves when both numbers of one pair are reached. A kill at any time loses half of the
// writes of that period on average.
func TestSavePointsGoByTimeAndWrites(t *testing.T) {
	tier.Middle(t)
	for _, c := range []struct {
		rate, save, at string
		period         float64 // writes
	}{
		{"1/s", "30 100", "250s", 100}, {"10/s", "30 100", "75s", 300}, {"10/s", "30 100 5 100", "25s", 100}, {"1/s", "20 1 5 100", "50s", 20},
	} {
		f := scenariotest.Decode(t, systems.Builtin(), fmt.Sprintf(`
systems: {db: {kind: redis, heartbeat: 1s, settings: {save: %s}}}
load: {u: {calls: db, open: %s, arrivals: constant, reads: 0%%, keys: uniform(1000000), to: %[3]s}}
faults: {f: {kill: db, at: %[3]s, for: 1s}}
measure: {to: 260s, report: [lost(db)]}`, c.save, c.rate, c.at))
		const runs = 30
		s, sum, most := f.Variants[0], 0.0, 0.0
		for replication := range uint64(runs) {
			o, err := s.Run(sim.Options{Seed: 1, Replication: replication})
			if err != nil {
				t.Fatal(err)
			}
			share := float64(s.Asked[0].Evaluate(o).Num) / c.period
			sum, most = sum+share, max(most, share)
		}
		// The mean of 30 uniform shares has a standard error of 0.053, and the rules are checked once a second.
		if math.Abs(sum/runs-0.5) > 0.16 || most > 1.1 {
			t.Errorf("save %s at %s: a kill loses %.2f of %v writes on average, and %.2f at most", c.save, c.rate, sum/runs, c.period, most)
		}
	}
}

func TestAFullDiskCausesNoFailover(t *testing.T) {
	const full, freed = "f: {full-disk: db.leader, at: 10s}", "f: {full-disk: db.leader, at: 10s, for: 90s}"
	tell(t, []story{
		{"postgres, replicas: 3", full, stays + stands},
		{"postgres, replicas: 3", freed, "downtime(u) > 85s; lost(db) = 0; " + serves},
		{"postgres, replicas: 3", full + ", g: {crash: db.1, at: 60s}", moves + serves},
		{"postgres, replicas: 3", full + ", g: {partition: [db.1], at: 60s}", moves + serves},
		{"postgres, replicas: 3", "f: {full-disk: db.1, after: 10GiB, at: 5s}, g: {dead-disk: db.1, at: 10s}", moves + serves},
		{"postgres, replicas: 3, when-full: fail-over", full, moves + serves},
		{"mysql, replicas: 3", full, stays + stands},
		{"redis, replicas: 3, settings: {appendonly: yes}", full, stays + stands},
		{"mongodb, replicas: 3", full, moves + serves},
	})
}

// The warning that when-full has no effect must be true, also while a primary restarts again and again.
func TestWhenFullIsIdleWithoutFailover(t *testing.T) {
	digest := func(whenFull string) uint64 {
		o, err := scenariotest.Decode(t, systems.Builtin(), `
systems: {db: {kind: primary, replicas: 3, failover: false, when-full: `+whenFull+`}}
load: {u: {calls: db, open: 20/s}}
links: {default: {latency: "lognormal(10ms, 1)", loss: 3%}}
faults: {f: {kill: each(db), life: exponential(2s), repair: exponential(700ms)}}
measure: {to: 60s}`).Variants[0].Run(sim.Options{Seed: 1})
		if err != nil {
			t.Fatal(err)
		}
		return o.Digest
	}
	if stay, usual := digest("stay"), digest("fail-over"); stay != usual {
		t.Errorf("the run has the digest %v with stay, and %v without", stay, usual)
	}
}

func TestClientsFindThePrimary(t *testing.T) {
	for _, kind := range []string{"postgres", "mongodb", "primary", "raft"} {
		holds(t, "sites: {A: 3}\nsystems: {db: {kind: "+kind+"}}\nload: {u: {at: A, calls: db, pinned: true, open: 20/s, from: 2s}}\nmeasure: {to: 10s}", "yield(u) = 100%")
	}
	holds(t, `
systems: {web: {kind: service, machines: 20, calls: db}, db: {kind: postgres, replicas: 3}}
load: {u: {calls: web, open: 2/s, reads: 0%}}
faults: {f: {crash: db.2+db.3, at: 2s}}
measure: {to: 60s}`, "yield(u) = 100%")
}

func TestZooKeeperLimitsTheSessionOfAPrimary(t *testing.T) {
	const db = "postgres, replicas: 3, elect: zk, settings: {ttl: 60}}, zk: {replicas: 3, kind: "
	tell(t, []story{
		{db + "zookeeper", "f: {crash: db.leader, at: 20s}", "downtime(u) > 26s; downtime(u) < 46s"},
		{db + "zookeeper, settings: {maxSessionTimeout: 10000}", "f: {crash: db.leader, at: 20s}", "downtime(u) > 6s; downtime(u) < 16s"},
		{db + "zookeeper, settings: {minSessionTimeout: 90000, maxSessionTimeout: 90000}", "f: {crash: db.leader, at: 20s}", "downtime(u) > 63s; downtime(u) < 96s"},
		{db + "coordinator", "f: {crash: db.leader, at: 20s}", "downtime(u) > 40s; downtime(u) < 66s"},
	})
}
