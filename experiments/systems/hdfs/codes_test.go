package hdfs_test

import (
	"testing"

	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/sim"
)

// oneStripe is LRC(6,2,2) with fragments of 1 MB, one on each DataNode.
const oneStripe = `
links: {default: 1ms}
systems: {fs: {kind: hdfs, machines: 10, files: 1, size: 6MB, recheck: 1s, timeout: 1s, erasure: {data: 6, local: 2, parity: 2}}}
measure: {to: 200s}
`

// Each DataNode in turn loses its fragment. Eight fragments are made of the three others of their
// group, and the two global parities of six. All this goes through the decoder with real bytes.
func TestALocalRepairReadsOnlyItsGroup(t *testing.T) {
	const wipes = "faults.wipe={amnesia: rolling(fs.datanode), at: 1s, for: 1s, every: 20s}"
	scenariotest.Expect(t, systems.Builtin(), oneStripe, "amount(replica-made) = 10; transferred(cards) = 36; replicated(fs)", wipes)
	scenariotest.Expect(t, systems.Builtin(), oneStripe, "amount(replica-made) = 10; transferred(cards) = 60", wipes, "systems.fs.erasure={local: 0, parity: 4}")
	scenariotest.Expect(t, systems.Builtin(), oneStripe, "yield(users) = 100%; intact(fs)", wipes, "load.users={calls: fs, open: 1/s, reads: 100%, keys: uniform(1), deadline: 5s}")
}

// Of the sets of four fragments, one in seven is fatal. Readers and the audit must agree on which.
func TestDegradedReadsOfALocalCode(t *testing.T) {
	s := scenariotest.Decode(t, systems.Builtin(), oneStripe, `faults.four={kill: "random(4, fs.datanode)", at: 1s}`,
		"load.users={calls: fs, deadline: 10s, script: [{at: 2s, read: 0}]}", "measure={to: 20s, report: [missing(fs), yield(users), intact(fs)]}").Variants[0]
	const runs = 60
	var fatal int64
	for seed := range uint64(runs) {
		o, err := s.Run(sim.Options{Seed: seed})
		if err != nil {
			t.Fatal(err)
		}
		missing, served, intact := s.Asked[0].Evaluate(o), s.Asked[1].Evaluate(o), s.Asked[2].Evaluate(o)
		if missing.Num+served.Num != 1 || intact.Reason != "" {
			t.Errorf("seed %d: missing %v, served %v, intact %v", seed, missing, served, intact)
		}
		fatal += missing.Num
	}
	if fatal == 0 || fatal > runs/3 {
		t.Errorf("%d of %d sets were fatal, want about one in seven", fatal, runs)
	}
}

func TestAReadMinimum(t *testing.T) {
	const code = "systems.fs={machines: 4, size: 2MB, erasure: {data: 2, local: 0, parity: 2, read: 3}}"
	const readers = "load.users={calls: fs, open: 1/s, reads: 100%, keys: uniform(1), from: 5s, to: 25s, deadline: 5s}"
	const two = "faults.f={kill: fs.datanode1+fs.datanode2, at: 1s}"
	scenariotest.Expect(t, systems.Builtin(), oneStripe, "yield(users) = 100%; intact(fs); missing(fs) = 0", code, readers, "faults.f={kill: fs.datanode1, at: 1s}")
	scenariotest.Expect(t, systems.Builtin(), oneStripe, "yield(users) = 0%; missing(fs) = 1; lost(fs) = 0", code, readers, two)
	scenariotest.Expect(t, systems.Builtin(), oneStripe, "replicated(fs); missing(fs) = 0", code, "faults.f={amnesia: fs.datanode1+fs.datanode2, at: 1s, for: 1s}")
}
