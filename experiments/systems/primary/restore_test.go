package primary_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/run"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/nodes/ask"
	"nines/sim"
)

// archived is a store whose data is deleted after 20 s. A restore takes 2 s to begin and 1 s to download.
const archived = `
sites: {A: 2, B: 1, C: 1}
links: {default: 1ms}
systems:
  db:
    kind: primary
    replicas: {A: 2, B: 1}
    lease: 1s
    heartbeat: 250ms
    archive: {every: 5s, takes: 1s, size: 100MB}
    restore: {after: 2s, replay: 0%}
load: {users: {calls: db, open: 10/s, keys: uniform(20), deadline: 500ms}}
faults: {oops: {delete: db, at: 20s}}
measure: {to: 45s}
`

func TestRestores(t *testing.T) {
	const (
		log     = "systems.db.archive.log=200ms"
		part    = "faults.oops.share=50%"
		silent  = "faults.oops.silent=true"
		merge   = "systems.db.restore.keys=deleted"
		burn    = "faults.oops={delete: ~, amnesia: db.replica, for: 1s}"
		delayed = "systems.db.delayed.by=3s"
		failed  = "not restored(db); count(restore-failed, db) = 1; lost(db) > 50; yield(users, after oops) < 1%"
	)
	for name, c := range map[string]struct {
		settings []string
		expect   string
	}{
		"snapshots":         {nil, "restored(db); lost(db) > 0; rpo(db, oops) = 3.5s ± 2.6s; restore-time(db, oops) = 3s ± 50ms; rto(users, oops) > 3s; not linearizable(db)"},
		"log":               {[]string{log}, "lost(db) = 0; rpo(db, oops) = 0s; linearizable(db)"},
		"later writes":      {[]string{log, part}, "lost(db) > 0; rpo(db, oops) = 2.5s ± 600ms; yield(users, after oops) < 99%"},
		"only deleted keys": {[]string{log, part, merge}, "lost(db) = 0; linearizable(db)"},
		"silent":            {[]string{log, silent}, "lost(db) > 5; yield(users) > 98%; restore-time(db, oops) = 3s ± 50ms"},
		"silent, merged":    {[]string{log, silent, merge}, "lost(db) = 0; not linearizable(db)"},
		"twice":             {[]string{log, "faults.oops.every=12s", "faults.oops.until=40s"}, "count(damage, db) = 2; lost(db) = 0; linearizable(db)"},
		"delayed":           {[]string{delayed}, "lost(db) = 0; restore-time(db, oops) = 2s ± 50ms"},
		"delayed too short": {[]string{delayed, "systems.db.restore.after=4s"}, "lost(db) > 0; restore-time(db, oops) = 5s ± 50ms"},
		"unreadable":        {[]string{"systems.db.archive={unreadable: 100%, keep: 10s}"}, failed + "; count(unreadable, db) >= 1"},
		"noticed too late":  {[]string{"systems.db.archive.keep=6s", "systems.db.restore.after=7s"}, failed},
		"no copy":           {[]string{"systems.db.archive=~", "systems.db.restore=~"}, "not restored(db); lost(db) > 50"},
		"fire without copy": {[]string{burn, "faults.oops.amnesia=db", "systems.db.archive=~", "systems.db.restore=~"}, "not restored(db); lost(db) > 50"},
		"fire":              {[]string{log, burn}, "restored(db); rpo(db, oops) <= 210ms; rto(users, oops) > 6s"},
		"two fires":         {[]string{log, burn, "systems.db.archive.every=1h", "faults.oops.every=12s", "faults.oops.until=40s"}, "count(damage, db) = 2; lost(db) < 5"},
		"archive burns too": {[]string{burn, "faults.oops.amnesia=all"}, failed},
		"one replica left":  {[]string{burn, "faults.oops.amnesia=A", "systems.db.ack=all"}, "count(damage, db) = 0; lost(db) = 0; linearizable(db)"},
		"archive is down":   {[]string{log, "faults.down={crash: db.archive, at: 22500ms, for: 7500ms}"}, "lost(db) = 0; restore-time(db, oops) > 11s"},
		"cut off for good":  {[]string{"faults.cut={partition: [A+B, C], at: 19s}"}, "not restored(db); yield(users, after oops) < 1%"},
		"delayed cut off":   {[]string{"systems.db={archive: ~, delayed: {by: 1m}}", "faults.cut={one-way: [C, A+B], at: 19s}"}, "not restored(db)"},
		"down for good":     {[]string{"faults.down={crash: db.archive, at: 19s}"}, "not restored(db)"},
		"cut off at first":  {[]string{"faults.cut={partition: [A+B, C], at: 19s, for: 11s}"}, "restored(db); restore-time(db, oops) = 11s ± 300ms"},
		"cut in between":    {[]string{"systems.db.archive.size=1GB", "faults.cut={partition: [A+B, C], at: 24s, for: 5s}"}, "restore-time(db, oops) = 17s ± 300ms"},
		"cut until the end": {[]string{"faults.cut={partition: [A+B, C], at: 22500ms}"}, "not restored(db)"},
		"the nearer copy":   {[]string{"systems.db={archive: {at: A}, delayed: {by: 1m}}", "faults.cut={partition: [A+B, C], at: 21s}"}, "restore-time(db, oops) = 3s ± 50ms"},
		"another cut":       {[]string{"faults.cut={partition: [B, C], at: 19s}"}, "restore-time(db, oops) = 3s ± 50ms"},
		"primary dies":      {[]string{log, "faults.down={crash: db.leader, at: 23s, for: 5s}"}, "restored(db); lost(db) = 0; linearizable(db)"},
		"behind a balancer": {[]string{log, "systems.db.route={kind: balancer, interval: 1s}"}, "count(damage, db) = 1; lost(db) = 0"},
	} {
		t.Run(name, func(t *testing.T) { scenariotest.Expect(t, systems.Builtin(), archived, c.expect, c.settings...) })
	}
}

func TestACutThatWillHealLeavesTheRestoreUndecided(t *testing.T) {
	o := scenariotest.Observe(t, systems.Builtin(), archived, "faults.cut={partition: [A+B, C], at: 19s, for: 1h}", "measure.report=[restored(db)]")
	if q := o.Scenario.Measures[0].Evaluate(o); q.Verdict != experiments.Undecided {
		t.Errorf("the verdict is %+v", q)
	}
}

// TestNoRecoveryPointWithoutData: a run that ends without its data has no RPO, least of all one of 0.
func TestNoRecoveryPointWithoutData(t *testing.T) {
	for _, setting := range []string{"systems.db.archive.unreadable=100%", "faults.down={crash: C, at: 19s}", "systems.db.restore.after=1h"} {
		s := scenariotest.Decode(t, systems.Builtin(), archived, setting, "load.users.reads=100%", `measure.report=["rpo(db, oops)", lost(db), restored(db)]`).Variants[0]
		o, err := s.Run(sim.Options{Seed: 1})
		if err != nil {
			t.Fatal(err)
		}
		if s.Measures[0].Evaluate(o).Defined() || s.Measures[1].Evaluate(o).Defined() || s.Measures[2].Evaluate(o).Verdict == experiments.Holds {
			t.Errorf("with %s, a measure says that all is well", setting)
		}
	}
}

// TestFailedRestoresAreNotLeftOut: a limit that only the lucky runs keep is not met.
func TestFailedRestoresAreNotLeftOut(t *testing.T) {
	f := scenariotest.Decode(t, systems.Builtin(), archived, "systems.db.archive={every: 5s, keep: 9s, unreadable: 50%, size: 1MB}",
		"measure.to=24s", "study.replications=10", `expect=["rpo(db, oops) <= 1h"]`)
	result, err := run.Execute(f, run.Options{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	v := result.Variants[0]
	if x := v.Expectations[0]; x.Status != run.Undecided || v.Metrics[x.Metric].Runs == 0 {
		t.Errorf("the expectation is %v with %d values, want it undecided with some", x.Status, v.Metrics[x.Metric].Runs)
	}
}

func TestContradictoryCopies(t *testing.T) {
	for setting, want := range map[string]string{
		"systems.db.archive.keep=1s":     "erased before the next",
		"systems.db.archive.takes=1h":    "in progress at once",
		"systems.db.archive.log=5s":      "more often than snapshots",
		"systems.db.archive.size=9000TB": "more than a year",
		"systems.db.archive.at=D":        "apart",
		"systems.db.ack={C: 1}":          `neither a machine of system "db"`,
		"faults.oops.delete=A":           "not a system of kind primary",
		"faults.oops.share=0%":           "deletes nothing",
	} {
		if _, err := decode.File("a.yaml", []byte(archived), []string{setting}, systems.Builtin()); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", setting, err, want)
		}
	}
}

// appended is a store of lists that is damaged while a monkey is at work. At the end each list is read.
const appended = `
sites: {A: 2, B: 1, C: 1}
links: {default: {latency: "lognormal(5ms, 0.7)", loss: 1%, duplicate: 1%}}
systems:
  db: {kind: primary, replicas: {B: 1, A: 2}, archive: {every: 2s, takes: 300ms, size: 30MB}, restore: "uniform(0s, 2s)"}
load:
  users: {calls: db, open: 20/s, keys: uniform(4), asks: {append: 100%}, deadline: 500ms, to: 12s}
  audit: {calls: db, deadline: 5s, script: [{at: 50s, read: 0}, {at: 50s, read: 1}, {at: 50s, read: 2}, {at: 50s, read: 3}]}
faults:
  oops: {delete: db, share: 50%, life: exponential(4s), until: 12s}
  trouble: {monkey: all, kinds: [crash, kill, pause, partition], until: 12s}
measure: {to: 55s, report: [lost(db), restored(db)]}
`

// TestLostIsWhatReadersMiss holds the measure against the data that clients can really read.
func TestLostIsWhatReadersMiss(t *testing.T) {
	choices := []string{
		"systems.db.archive.log=200ms", "systems.db.restore={after: 1s, keys: deleted}", "faults.oops.silent=true", "systems.db.delayed=1s",
		"faults.fire={amnesia: db.replica, life: exponential(6s), repair: 1s, until: 12s}", "systems.db={ack: none, lag: 50ms}",
		"systems.db.deduplicate=1000", "load.users={timeout: 100ms, retry: 2}", "systems.db.in-sync=1s",
	}
	worlds := uint64(6)
	if scenariotest.Long() {
		worlds = 2000
	}
	for seed := range worlds {
		draws := sim.Key(seed).At(0, 0)
		settings := slices.DeleteFunc(slices.Clone(choices), func(string) bool { return draws.Below(2) == 0 })
		s := scenariotest.Decode(t, systems.Builtin(), appended, settings...).Variants[0]
		o, err := s.Run(sim.Options{Seed: seed})
		if err != nil {
			t.Fatal(err)
		}
		world := fmt.Sprintf("seed %d with %s", seed, strings.Join(settings, "; "))
		if v := s.Measures[1].Evaluate(o); v.Verdict != experiments.Holds {
			t.Errorf("%s: the data is not back: %s", world, v.Reason)
		} else if missed, known := missedByAudit(o); known && s.Measures[0].Evaluate(o).Num != missed {
			t.Errorf("%s: lost is %d, but readers miss %d writes", world, s.Measures[0].Evaluate(o).Num, missed)
		}
	}
}

// missedByAudit counts the acknowledged appends that the last reads have not found.
func missedByAudit(o *experiments.Observation) (missed int64, known bool) {
	found := make(map[ask.Value]bool)
	for _, op := range o.Load("audit").Ops {
		if op.Outcome != ask.OK {
			return 0, false
		}
		for _, value := range op.List {
			found[value] = true
		}
	}
	for _, op := range o.Asked("db") {
		if op.Mutates() && op.Outcome == ask.OK && !found[op.Arg] {
			missed++
		}
	}
	return missed, true
}

func TestEachLossBelongsToItsFault(t *testing.T) {
	expect := func(expectations string, settings ...string) {
		t.Helper()
		scenariotest.Expect(t, systems.Builtin(), archived, expectations, append(settings, "systems.db.archive.log=500ms")...)
	}
	expect("rpo(db, oops) = 0s; rpo(db, early) >= 500ms", "systems.db={ack: none, lag: 1s}", "faults.early={crash: db.leader, at: 5s, for: 3s}")
	expect("rpo(db, early) = 0s; restored(db)", "faults={early: {amnesia: db.leader, at: 5s, for: 1s}, oops: {delete: ~, amnesia: db.replica, for: 1s}}")
	// What a full archive could not keep is not restored from it.
	expect("lost(db) >= 5", "faults.full={full-disk: db.archive, at: 16s}")
}
