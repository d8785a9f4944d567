package sharded_test

import (
	"encoding/csv"
	"fmt"
	"os"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/nodes/ask"
)

// measured has what PostgreSQL did with some schedules, starting from x=10 and y=20.
const measured = "testdata/postgres-anomalies.csv"

var levels = map[string]string{"read uncommitted": "read-committed", "read committed": "read-committed", "repeatable read": "snapshot", "serializable": "serializable"}

// Not only the anomaly is the same. So is what each read gives, whether a step waits, which one
// fails, and what is left, on one shard and on two, replicated or not.
func TestSchedulesOfPostgreSQL(t *testing.T) {
	file, err := os.Open(measured)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	table := csv.NewReader(file)
	table.Comment = '#'
	rows, err := table.ReadAll()
	if err != nil || len(rows) < 25 {
		t.Fatalf("%d rows: %v", len(rows), err)
	}
	for _, row := range rows[1:] {
		anomaly, level, occurs, steps, reads, blocked, failed, commits, final := row[0], row[1], row[2], row[3], row[4], row[5], row[6], row[8], row[9]
		if strings.HasPrefix(steps, "n") {
			continue // it has a predicate
		}
		for _, size := range []string{"shards: 1", "shards: 2", "shards: 2, replicas: 3, coordinators: 2, coordinator-replicas: 3"} {
			want := fmt.Sprintf("anomaly %s; reads %s; waits %t; fails %s; commits %s; %s", occurs, reads, blocked != "", failed, commits, final)
			if got := play(t, size, levels[level], steps); got != want {
				t.Errorf("%s, %s, %s:\n got %s\nwant %s", anomaly, level, size, got, want)
			}
		}
	}
}

// play runs a schedule, and tells what happened.
func play(t *testing.T, size, level, steps string) string {
	o := scenariotest.Observe(t, systems.Builtin(), fmt.Sprintf(`
systems: {db: {kind: sharded, %s, by: range, keys: 2, isolation: %s, initial: {x: 10, y: 20}}}
load: {users: {calls: db, schedule: "%s"}}
measure: {to: 10s, report: [serializable(db), lock-waits(db), "number(db, x)"]}`, size, level, steps))
	ops, done := o.Load("users").Ops, make(map[byte]int64)
	var reads []string
	failed, commits := "", 0
	for _, step := range strings.Fields(steps) {
		op, n := ops[step[1]-'1'], done[step[1]]
		switch done[step[1]]++; {
		case n == op.Transaction.Answered && op.Outcome != ask.OK:
			failed = step
		case step[0] == 'r' && n < op.Transaction.Answered:
			reads = append(reads, fmt.Sprint(op.Transaction.Statements[n].Number))
		case step[0] == 'c' && op.Outcome == ask.OK:
			commits++
		}
	}
	final := [2]int64{10, 20}
	for _, s := range ops[len(ops)-1].Transaction.Statements {
		final[s.Key] = s.Number
	}
	occurs := map[experiments.Verdict]string{experiments.Holds: "no", experiments.Violated: "yes"}[o.Scenario.Asked[0].Evaluate(o).Verdict]
	return fmt.Sprintf("anomaly %s; reads %s; waits %t; fails %s; commits %d; x=%d y=%d",
		occurs, strings.Join(reads, " "), o.Scenario.Asked[1].Evaluate(o).Num > 0, failed, commits, final[0], final[1])
}

// These follow the tests of Kleppmann's Hermitage and the chapter on locks in PostgreSQL's manual.
func TestFurtherSchedules(t *testing.T) {
	for _, c := range []struct{ name, level, steps, want string }{
		{"write cycle", "read-committed", "w1(x=11) w2(x=12) w1(y=21) c1 w2(y=22) c2", "anomaly no; reads ; waits true; fails ; commits 2; x=12 y=22"},
		{"intermediate read", "read-committed", "w1(x=101) r2(x) w1(x=11) c1 r2(x) c2", "anomaly yes; reads 10 11; waits false; fails ; commits 2; x=11 y=20"},
		{"circular flow", "read-committed", "w1(x=11) w2(y=22) r1(y) r2(x) c1 c2", "anomaly yes; reads 20 10; waits false; fails ; commits 2; x=11 y=22"},
		{"own writes", "serializable", "w1(x=11) r1(x) w1(x=x+1) r1(x) w1(x=read+5) c1", "anomaly no; reads 11 12; waits false; fails ; commits 1; x=17 y=20"},
		{"the blocker rolls back", "snapshot", "w1(x=11) w2(x=12) a1 c2", "anomaly no; reads ; waits true; fails ; commits 1; x=12 y=20"},
		{"for update saves the update", "read-committed", "l1(x) l2(x) w1(x=read+1) c1 w2(x=read+1) c2", "anomaly no; reads ; waits true; fails ; commits 2; x=12 y=20"},
		{"for update prevents write skew", "snapshot", "l1(x) l1(y) l2(x) w1(x=0) c1 l2(y) w2(y=0) c2", "anomaly no; reads ; waits true; fails l2(x); commits 1; x=0 y=20"},
		{"deadlock", "read-committed", "w1(x=11) w2(y=22) w1(y=21) w2(x=12) c1 c2", "anomaly no; reads ; waits true; fails w2(x=12); commits 1; x=11 y=21"},
		{"a reader makes the anomaly", "snapshot", "r1(x) r1(y) w2(y=25) c2 r3(x) r3(y) c3 w1(x=0) c1", "anomaly yes; reads 10 20 10 25; waits false; fails ; commits 3; x=0 y=25"},
		{"and serializable prevents it", "serializable", "r1(x) r1(y) w2(y=25) c2 r3(x) r3(y) c3 w1(x=0) c1", "anomaly no; reads 10 20 10 25; waits false; fails c1; commits 2; x=10 y=25"},
	} {
		for _, size := range []string{"shards: 1", "shards: 2, coordinators: 3"} {
			if got := play(t, size, c.level, c.steps); got != c.want {
				t.Errorf("%s, %s:\n got %s\nwant %s", c.name, size, got, c.want)
			}
		}
	}
}
