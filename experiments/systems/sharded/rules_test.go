package sharded_test

import (
	"testing"

	"nines/experiments/internal/testsupport/mutation"
	"nines/experiments/systems"
)

// One transaction writes x at shard 1 and y at shard 2. Its prepare leaves at 1,050 ms and arrives at
// 1,060. With disks of 5 ms, the votes arrive at 1,075, and the commit leaves at 1,080.
const oneCommit = `
links: {default: 10ms}
systems:
  db: {kind: sharded, shards: 2, coordinators: 1, by: range, disk: 5ms}
load:
  users: {calls: db, script: [{at: 1s, transaction: w(x=1) w(y=1)}, {at: 9s, transaction: r(x) r(y)}]}
measure: {to: 10s}
`

// Transactions of three coordinators meet on few keys.
const crowd = `
sites: {A: 1, B: 1, C: 1}
links: {default: "lognormal(3ms, 0.8)"}
systems:
  db: {kind: sharded, by: range, deadlock-timeout: 20ms}
load:
  users: {calls: db, open: 100/s, keys: uniform(6), asks: {list-append: 70%, transfer: 15%, audit: 15%}}
measure: {to: 5s}
`

const (
	bothOld = "atomic-commit(db); resolves(db); number(db, x) = 100; number(db, y) = 100; "
	bothNew = "atomic-commit(db); resolves(db); number(db, x) = 1; number(db, y) = 1; "
	yes     = "		r.Reply(s.env, vote{clock: b.at})\n		if b.abortPending {"
)

func change(file, old, new string) []mutation.Change {
	return []mutation.Change{{File: file, Old: old, New: new}}
}

var rules = []mutation.Rule{
	{Name: "a prepared shard does not commit alone", Scenario: oneCommit, Clean: bothOld + "aborts(db, unavailable) = 1", Seen: "not atomic-commit(db); number(db, x) = 1; number(db, y) = 100",
		Settings: []string{"faults.no={kill: db.shard2, at: 1045ms, for: 1ms}", "faults.cut={partition: [db.shard1, db.coordinator], at: 1076ms, for: 3s}", "systems.db.disk=20ms"},
		Changes:  change("participant.go", yes, "if MUTANT {\ns.env.After(1e9, func() { s.commit(r, commit{b.id, b.at}) })\n}\n"+yes)},
	{Name: "a prepared shard does not abort alone", Scenario: oneCommit, Clean: bothNew + "in-doubt(db, p100) > 3s", Seen: "not atomic-commit(db); not snapshot-isolation(db); number(db, y) = 1",
		Settings: []string{"faults.cut={partition: [db.shard1, db.coordinator], at: 1076ms, for: 3s}"},
		Changes:  change("participant.go", "			s.abort(b.id)\n		}\n", "s.abort(b.id)\n}\nif MUTANT {\ns.env.After(1e9, func() { s.abort(b.id) })\n}\n")},
	{Name: "the coordinator logs before it sends", Scenario: oneCommit, Clean: bothOld + "aborts(db, presumed) = 1", Seen: "not atomic-commit(db); number(db, x) = 1; number(db, y) = 100",
		Settings: []string{"faults.stuck={stuck-disk: db.coordinator, at: 1070ms, for: 1s}", "faults.cut={partition: [db.shard2, db.coordinator], at: 1076ms, for: 1s}", "faults.crash={crash: db.coordinator, at: 1100ms, for: 2s}"},
		Changes:  change("commit.go", "	t.deciding = true\n", "t.deciding = true\nfor _, shard := range d.shards {\nif MUTANT {\nc.send(shard, commit{t.id, d.at})\n}\n}\n")},
	{Name: "a shard logs before its yes", Scenario: oneCommit, Clean: bothOld, Seen: "not atomic-commit(db); not snapshot-isolation(db); number(db, y) = 1",
		Settings: []string{"faults.stuck={stuck-disk: db.shard1, at: 1055ms, for: 100ms}", "faults.crash={crash: db.shard1, at: 1072ms, for: 100ms}"},
		Changes:  change("participant.go", "	s.force(b.record(b.id), func", "if MUTANT {\nr.Reply(s.env, vote{clock: b.at})\n}\ns.force(b.record(b.id), func")},
	{Name: "a shard logs before its ack", Scenario: oneCommit, Clean: bothNew, Seen: "not atomic-commit(db); not snapshot-isolation(db); number(db, y) = 1",
		Settings: []string{"faults.stuck={stuck-disk: db.shard1, at: 1085ms, for: 100ms}", "faults.crash={crash: db.shard1, at: 1110ms, for: 100ms}"},
		Changes:  change("participant.go", "	s.force(m.record(), func", "if MUTANT {\nr.Reply(s.env, ack{})\n}\ns.force(m.record(), func")},
	{Name: "a dead coordinator blocks, and breaks nothing", Scenario: oneCommit, Clean: bothOld + "in-doubt(db) > 5s; yield(readers, during crash) = 0%", Seen: "in-doubt(db) < 100ms; yield(readers, during crash) = 100%",
		Settings: []string{"sites={A: 1, B: 1}", "systems.db.coordinators={A: 1, B: 1}", "load.users.script=[{at: 1s, machine: db.coordinator1, transaction: w(x=1) w(y=1)}, {at: 9s, transaction: r(x) r(y)}]",
			"load.readers={calls: db, at: B, open: 10/s, reads: 100%, from: 1.1s}", "links.local=10ms", "faults.crash={crash: db.coordinator1, at: 1070ms, for: 5s}"},
		Broken: []string{"faults.crash.at=1090ms"}},
	// citusdata/citus, issue 1030.
	{Name: "recovery spares what is under way", Scenario: crowd, Settings: []string{"systems.db.recovery=20ms"}, Clean: "atomic-commit(db); aborts(db, presumed) = 0", Seen: "not atomic-commit(db)",
		Changes: change("recovery.go", "hasID(r.running, t) ||", "hasID(r.running, t) && !MUTANT ||")},
	{Name: "the first updater wins", Scenario: crowd, Settings: []string{"systems.db.isolation=snapshot"}, Clean: "snapshot-isolation(db); bank(db)", Seen: "not snapshot-isolation(db); not bank(db)",
		Changes: change("shard.go", "&& s.changed(key, t.id.begun)", "&& s.changed(key, t.id.begun) && !MUTANT")},
	{Name: "a read waits for what may have committed", Scenario: crowd, Clean: "strict-serializable(db); bank(db)", Seen: "not snapshot-isolation(db); not bank(db)",
		Changes: change("locks.go", "return l.promised(nil) &&", "return !MUTANT && l.promised(nil) &&")},
	// The prepare of the first is slow on its way to x. Meanwhile the second reads x, and wants y.
	{Name: "a lock lasts until the decision", Scenario: oneCommit, Clean: "serializable(db); aborts(db) = 1", Seen: "not serializable(db)",
		Settings: []string{"sites={A: 1, B: 1, C: 1, D: 1}", "links={default: 1ms, A/C: 200ms}", "systems.db={shards: {A: 1, B: 1}, coordinators: {C: 1, D: 1}}", "load.users.deadline=3s",
			"load.users.script=[{at: 1s, user: 1, machine: db.coordinator1, transaction: l(y) w(x=0)}, {at: 1450ms, user: 2, machine: db.coordinator2, transaction: r(x) w(y=0)}]"},
		Changes: change("participant.go", "len(b.held) == 0 &&", "(len(b.held) == 0 || MUTANT && len(b.keys) == 0) &&")},
	{Name: "a vote certifies the reads", Scenario: crowd, Clean: "serializable(db)", Seen: "not serializable(db); snapshot-isolation(db)", Broken: []string{"systems.db.isolation=snapshot"}},
	{Name: "only real time depends on clocks", Scenario: crowd, Settings: []string{"load.users.open=20/s"}, Clean: "strict-serializable(db)", Seen: "not strict-serializable(db); serializable(db); bank(db)",
		Broken: []string{"faults.ahead={clock-jump: db.coordinator1, by: 1h, at: 1s}", "load.users.keys=uniform(3)", "measure.to=20s"}},
	// The reader's clock is ahead. It reads x, shard 1 restarts, another transaction writes both keys, and it reads y.
	{Name: "a snapshot outlasts a restart", Scenario: oneCommit, Clean: "snapshot-isolation(db); aborts(db) = 0", Seen: "not snapshot-isolation(db)",
		Settings: []string{"systems.db={coordinators: 2, recovery: 1d}", "faults.ahead={clock-jump: db.coordinator1, by: 1h, at: 500ms}", "faults.crash={crash: db.shard1, at: 2s, for: 100ms}",
			"load.users.script=[{at: 1s, user: 1, machine: db.coordinator1, transaction: r(x) r(y)@3s}, {at: 3s, user: 2, machine: db.coordinator2, transaction: w(x=1) w(y=1)}]"},
		Changes: change("shard.go", "	s.witness(max(s.newest, s.horizon))\n", "if !MUTANT {\ns.witness(max(s.newest, s.horizon))\n}\n")},
}

func TestRules(t *testing.T) { mutation.Check(t, systems.Builtin(), rules) }

func TestMutants(t *testing.T) { mutation.Compile(t, "../../../nodes/transactions/sharded", rules) }
