package lent_test

import (
	"reflect"
	"strings"
	"testing"
	"time"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/experiments/systems/lent"
	protocol "nines/nodes/storage/lent"
	"nines/sim"
)

const reader = "load.users={calls: pool, open: 10/h, reads: 100%, keys: uniform(20)}"

func TestWhatHappens(t *testing.T) {
	for name, c := range map[string]struct {
		expected string
		settings []string
	}{
		// 1,000 bytes are 3 pieces of 334, and 6 of these cost 1.5 × 2.004 × 1.2.
		"a quiet system pays only for storage": {"price(pool) > 3.6071; price(pool) < 3.6073; earnings(pool) = 1.5; pieces(pool) = 6; readable(pool) = 100%; repair-traffic(pool) = 0", nil},
		// Each of 20 files has 3 pieces read and 1 written in a month, of a third of its size each.
		"a repair reads what is needed and writes what is missing": {"amount(repair) = 20; repair-traffic(pool) > 1.3333; repair-traffic(pool) < 1.3334; price(pool) > 2.399; price(pool) < 2.401",
			[]string{"systems.pool={machines: 6, size: 300B, prices: {storage: 0}}", "faults.f={amnesia: pool.device1, at: 1h, for: 1s}", "measure.to=30d"}},
		"a newcomer does not betray that its predecessor has left": {"count(repair) = 0; pieces(pool) = 6; earnings(pool) > 1.5",
			[]string{"systems.pool.grace=3d", "faults.f={amnesia: pool.device1, at: 1h, for: 1s}"}},
		"one time zone sleeps together": {"readable(pool) > 65%; readable(pool) < 69%", []string{"systems.pool={night: {length: 8h, zones: 1}, grace: 1d}"}},
		"two time zones take turns":     {"readable(pool) = 100%; count(repair) = 0", []string{"systems.pool={machines: 6, night: {length: 8h, zones: 2}, grace: 1d}"}},
		"nobody is paid for a night after the grace period": {"earnings(pool) > 0.99; earnings(pool) < 1.01",
			[]string{"systems.pool={night: 8h, goodbye: true, grace: 0s, threshold: 0}", "measure.to=10d"}},
		"a crash nests with the nights": {"readable(pool, during f) = 0%; readable(pool, after f) > 50%; lost(pool) = 0",
			[]string{"systems.pool={night: 8h, grace: 1d}", "faults.f={crash: pool.device, at: 1h, for: 30h}"}},
		"an owner leaves with all devices": {"amount(departure) >= 12; lost(pool) = 20; readable(pool) = 50%", []string{"systems.pool={household: 2, life: 1d}"}},
		"nothing works without the broker": {"readable(pool, during f) = 0%; yield(users, during f) = 0%; yield(users, after f) = 100%; count(write-off) = 0",
			[]string{reader, "faults.f={crash: pool.broker, at: 1h, for: 1d}"}},
		"a broker that was paused writes nobody off": {"count(repair) = 0; readable(pool, during f) = 0%", []string{"faults.f={pause: pool.leader, at: 1h, for: 1d}"}},
		"a repair outlives a crash of the broker": {"amount(repair) = 20; count(repair, after g) = 20",
			[]string{"systems.pool={machines: 6, size: 3GB, line: 1MB/s}", "faults.f={amnesia: pool.device1, at: 1s, for: 1s}", "faults.g={crash: pool.broker, at: 4h5m, for: 1m}"}},
		"a broker without its database has lost all, and takes new files": {"lost(pool) = 20; readable(pool, after f) < 1%; yield(users) = 100%; intact(pool)",
			[]string{"load.users={calls: pool, script: [{at: 47h, write: 0}, {at: 47h1m, read: 0}]}", "faults.f={amnesia: pool.broker, at: 1h, for: 1s}"}},
		"an audit finds rot, and the piece is made again": {"count(bad-piece) = 3; amount(repair) = 3; count(disqualification) = 0",
			[]string{"systems.pool={machines: 6, files: 24, size: 1536B, audit: {every: 10m}}", "faults.f={rot: pool.device1, sectors: 3, at: 1h}"}},
		"rot counts before anybody knows": {"lost(pool) = 20; count(bad-piece) = 0; readable(pool) = 50%; pieces(pool) = 6", []string{"systems.pool.size=1536B", "faults.f={rot: pool.device, sectors: 100, at: 1d}"}},
		"a full disk gets no pieces": {"yield(users) = 0%",
			[]string{"systems.pool.machines=6", reader, "load.users.reads=0%", "faults.f={full-disk: pool.device1, at: 0s}"}},
		"a few owners are spread around the world": {"readable(pool) = 100%", []string{"systems.pool={machines: 6, night: 8h, grace: 1d}"}},
		"a cheat that has lost a few pieces stays, because they are struck": {"count(bad-piece) > 0; count(disqualification) = 0",
			[]string{"systems.pool={files: 100, threshold: 0, fidelity: counters, cheats: {share: 100%, loses: 20%}, audit: {every: 1h}}", "measure.to=20d"}},
		"a repair reads nothing until a full disk has room": {"repair-traffic(pool, during g) = 0; amount(repair, after g) = 20",
			[]string{"systems.pool.machines=6", "faults.f={amnesia: pool.device1, at: 1h, for: 1s}", "faults.g={full-disk: pool.device1, at: 2h, for: 1d}"}},
		"a repair waits for a newcomer": {"count(repair, during f) = 0; amount(repair, after f) = 20", []string{"systems.pool.machines=6", "faults.f={amnesia: pool.device1, at: 1h, for: 1d}"}},
		"no repair begins while the database is down": {"count(repair, during g) = 0; amount(repair, after g) = 20",
			[]string{"systems.pool.machines=6", "faults.f={amnesia: pool.device1, at: 2h, for: 1s}", "faults.g={dead-disk: pool.broker, at: 1h, for: 1d}"}},
		"a stuck disk serves no pieces": {"readable(pool, during f) = 0%; yield(users, during f) = 0%; readable(pool, after f) = 100%; lost(pool) = 0",
			[]string{reader, "faults.f={stuck-disk: pool.device, at: 1h, for: 1d}"}},
		"a dismissed cheat makes room for a newcomer": {"count(disqualification) > 0; cheated(pool) < 2%; lost(pool) = 0; intact(pool)",
			[]string{reader, "systems.pool={needed: 2, cheats: {share: 25%, trick: garble}, audit: {every: 10m, memory: 10}}"}},
	} {
		t.Run(name, func(t *testing.T) { scenariotest.Expect(t, systems.Builtin(), small, c.expected, c.settings...) })
	}
}

// A piece of 1 GB takes 100 s at 10 MB/s. A repair reads three at the same time, and then writes one.
func TestARepairTakesTheTimeOfItsBytes(t *testing.T) {
	o := scenariotest.Observe(t, systems.Builtin(), small, "systems.pool={files: 1, machines: 6, size: 3GB, line: 10MB/s}", "faults.f={amnesia: pool.device1, at: 1s, for: 1s}")
	if len(o.Occurrences) != 2 || o.Occurrences[1].Event != "repair" {
		t.Fatalf("want a write-off and a repair, got %v", o.Occurrences)
	}
	if took := o.Occurrences[1].From.Sub(o.Occurrences[0].From); took.Round(time.Second) != 200*time.Second {
		t.Errorf("the repair took %v", took)
	}
}

// Real bytes take a little time on the disks, and change nothing else.
func TestCountersFindTheSameCheats(t *testing.T) {
	var found [2][2]int64
	for i, fidelity := range []string{"bytes", "counters"} {
		o := scenariotest.Observe(t, systems.Builtin(), small, "systems.pool={threshold: 0, cheats: {share: 50%, trick: garble, loses: 70%}, audit: {every: 1h}, fidelity: "+fidelity+"}")
		h, _ := lent.TruthOf(o, "pool")
		found[i] = [2]int64{h.Lost.Last(), int64(len(o.Occurrences))}
	}
	if found[0] != found[1] || found[0][0] == 0 {
		t.Errorf("lost files and events: %v with bytes, %v with counters", found[0], found[1])
	}
}

func TestIntactJudgesNothingWithoutReads(t *testing.T) {
	o := scenariotest.Observe(t, systems.Builtin(), small, "measure.report=[intact(pool)]")
	if q := o.Scenario.Asked[0].Evaluate(o); q.Defined() {
		t.Errorf("intact is %v", q)
	}
}

func TestOutlook(t *testing.T) {
	const crash = "faults.f={crash: pool.device1, at: 1m}"
	for setting, want := range map[string][2]time.Duration{
		"measure.to=1d": {0, 2 * time.Minute},
		"faults.f={crash: pool.device1, at: 1m, for: 1s}": {0, 2 * time.Minute},
		crash:                               {4 * time.Hour, 5 * time.Hour},
		"systems.pool.life=exponential(1y)": {time.Duration(sim.Never), time.Duration(sim.Never)},
	} {
		w := scenariotest.Decode(t, systems.Builtin(), small, setting).Variants[0].Build(sim.Options{Seed: 1})
		if err := w.Engine.Run(sim.Time(2 * time.Minute)); err != nil {
			t.Fatal(err)
		}
		if until := time.Duration(w.System("pool").(experiments.Settling).Outlook(sim.Time(time.Minute)).Until); until < want[0] || until > want[1] {
			t.Errorf("%s: it settles at %v, want %v", setting, until, want)
		}
		w.Engine.Close()
	}
}

func TestScenariosAndTheLibraryHaveTheSameDefaults(t *testing.T) {
	s := scenariotest.Decode(t, systems.Builtin(), "systems: {pool: {kind: lent, machines: 3}}\nmeasure: {to: 1s}").Variants[0]
	got := lent.SettingsOf(s.System("pool"))
	if got.Repair.Delay.Mean() != 0 {
		t.Errorf("a repair is delayed by %v", got.Repair.Delay)
	}
	if got.Repair.Delay = nil; !reflect.DeepEqual(got, protocol.Default()) {
		t.Errorf("a scenario has %+v, the library %+v", got, protocol.Default())
	}
}

func TestErrorsAndWarnings(t *testing.T) {
	for _, c := range [][]string{
		{"cannot require 7 of 6 fragments", "systems.pool.needed=7"},
		{"13 fragments per file need 13 devices, not 12", "systems.pool.pieces=13"},
		{"need 6 owners, but 12 devices in households of 3 have only 4", "systems.pool.household=3"},
		{"would always be below a threshold of 7", "systems.pool.threshold=7"},
		{"a write must require from 3 to 6 fragments, not 2", "systems.pool.write=2"},
		{"2 brokers: there must be exactly one", "systems.pool.broker=2"},
		{"from 1 B to 1 TiB", "systems.pool.size=0B"},
		{"above 0 B/s", "systems.pool.line=0B/s"},
		{"6,000,000 fragments are too many", "systems.pool.files=1000000"},
		{"too many to simulate with real data", "systems.pool={files: 100000, fidelity: bytes}"},
		{"shorter than a day", "systems.pool.night=24h"},
		{"omit `life`", "systems.pool.life=0s"},
		{"all owners leave at the same instant, after 1s", "systems.pool.life=1s"},
		{"about 22 of the initial files are lost", "systems.pool={files: 64, cheats: 50%}"}, // 1 + 6 + 15 of 2^6
		{`of the keys of workload "u" have no file`, "load.u={calls: pool, open: 1/h, keys: uniform(10000)}"},
		{"check-in of 1ms needs about", "systems.pool.check-in=1ms"},
		{"no file is ever repaired", "systems.pool.threshold=3"},
		{"may rebuild them every night", "systems.pool.night=8h"},
		{"may rebuild them every night", "systems.pool={night: 8h, grace: 8h}"},
		{"may rebuild them every night", "systems.pool={night: 8h, goodbye: true, check-in: 1d}"},
		{"but its deadline is 1s", reader, "systems.pool.size=1GB"},
		{"Set fidelity: bytes", "systems.pool.fidelity=counters", "faults.f={rot: pool.device1, at: 1s}"},
		{"has no effect on the broker", "faults.f={rot: pool.broker, at: 1s}"},
		{"after their first audit", "systems.pool.cheats={share: 10%, trick: guess}"},
		{"no audit can fail", "systems.pool.audit={every: 1h, memory: 5}"},
	} {
		var said string
		if f, err := decode.File("test.yaml", []byte(small), c[1:], systems.Builtin()); err != nil {
			said = err.Error()
		} else {
			said = strings.Join(f.Warnings, "\n")
		}
		if !strings.Contains(said, c[0]) {
			t.Errorf("%v: want %q, got %q", c[1:], c[0], said)
		}
	}
}

// A repair takes 200 s, so the files of the first device still wait when the second one leaves. Those
// that have lost both pieces go first, and are whole when a third device leaves two hours later.
func TestFilesMoveUpInTheQueue(t *testing.T) {
	scenariotest.Expect(t, systems.Builtin(), small, "lost(pool) = 0",
		"systems.pool={machines: 10, files: 400, needed: 1, pieces: 3, size: 1GB, line: 10MB/s, check-in: 10s, grace: 0s, repair: {parallel: 1}}", "measure.to=3h",
		"faults.f={amnesia: pool.device1, at: 1m}", "faults.g={amnesia: pool.device2, at: 2m}", "faults.h={amnesia: pool.device3, at: 2h}")
}

func TestRepairsWithoutADeviceCostNoEvents(t *testing.T) {
	o := scenariotest.Observe(t, systems.Builtin(), small, "systems.pool={machines: 6, files: 500, fidelity: counters}", "faults.f={crash: pool.device1, at: 1h}")
	if o.Events > 2000 {
		t.Errorf("%d events for 500 files and 240 check-ins", o.Events)
	}
}
