package hdfs_test

import (
	"strings"
	"testing"

	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/internal/vocabulary/product"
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

func TestFilesSmallerThanAStripe(t *testing.T) {
	const code = "systems.fs={machines: 9, files: 200, size: 1MiB, erasure: {local: 0, parity: 3}}"
	const users = "load.users={calls: fs, open: 1/s, reads: 50%, keys: uniform(200), from: 60s, to: 100s, deadline: 10s}"
	const write = "load.users={calls: fs, script: [{at: 60s, write: 0}]}"
	const three, four = "faults.f={kill: fs.datanode1+fs.datanode2+fs.datanode3, at: 1s}", "faults.g={kill: fs.datanode4, at: 1s}"
	for _, c := range []struct {
		name, expect string
		settings     []string
	}{
		{"one cell is written four times", "transferred(cards) = 4", []string{write, "systems.fs.size=1MB"}},
		{"three cells get three parities", "transferred(cards) = 6", []string{write, "systems.fs.size=3MB"}},
		{"only the last block is short", "transferred(cards) = 13", []string{write, "systems.fs={size: 7MB, block: 1MB}"}},
		// One of the 126 sets of four DataNodes has all fragments of a block.
		{"few blocks are missing beyond the parity", "missing(fs) < 8", []string{three, four}},
		{"but all full stripes are", "missing(fs) = 200", []string{three, four, "systems.fs.size=6MiB"}},
		{"six DataNodes take writes", "yield(users) = 100%; intact(fs); replicated(fs)", []string{users, three, "systems.fs={files: 20, size: 2500kB}", "measure.to=15m"}},
		{"five do not, although four would hold the file", "yield(users) = 0%", []string{write, three, four}},
		{"empty fragments count as read", "missing(fs) = 0", []string{"systems.fs.erasure.read=8", "faults.f={kill: fs.datanode1, at: 199s}"}},
		{"and the others do not", "missing(fs) > 0", []string{"systems.fs.erasure.read=9", "faults.f={kill: fs.datanode1, at: 199s}"}},
		{"a local code has no empty group", "transferred(cards) = 4", []string{write, "systems.fs={machines: 10, size: 1MB, erasure: {local: 2, parity: 2}}"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			scenariotest.Expect(t, systems.Builtin(), oneStripe, c.expect, append([]string{code}, c.settings...)...)
		})
	}
}

func TestShortStripesAreWarnedOf(t *testing.T) {
	for size, want := range map[string]bool{"5MiB": true, "6MB": false, "769MiB": false} {
		warnings := strings.Join(scenariotest.Decode(t, systems.Builtin(), oneStripe, "systems.fs.size="+size).Warnings, " ")
		if strings.Contains(warnings, "only 9 of the code's 10 fragments") != want {
			t.Errorf("%s: got the warnings %q", size, warnings)
		}
	}
}

func TestARunSaysWhenStripesHaveDrifted(t *testing.T) {
	const scenario = `
sites: {rack: {racks: 3, machines: 5}}
systems: {fs: {kind: hdfs, files: 30, size: 6MB, recheck: 5s, erasure: {data: 6, parity: 3}, fidelity: counters}}
faults: {outage: {crash: fs.datanode.rack2, at: 10s, for: 15m}}
measure: {to: 30m}
`
	const cutOff, wiped = "faults.outage={crash: ~, partition: rack2}", "faults.outage={crash: ~, amnesia: fs.datanode.rack2}"
	for _, c := range []struct {
		name     string
		want     bool
		settings []string
	}{
		{"a rack returns empty", true, []string{wiped}},
		{"also if a later failure hides it", true, []string{wiped, "faults.next={crash: fs.datanode.rack3, at: 20m}"}},
		{"it returns at once with its disks, which are the emptiest", false, nil},
		{"its machines report one by one, and the last are no longer the emptiest", true, []string{cutOff}},
		{"a rack returns before the repair", false, []string{"faults.outage.for=20s"}},
		{"there is no room for a repair", false, []string{"sites.rack.machines=3"}},
		{"one machine is replaced within its rack", false, []string{"faults.outage.crash=fs.datanode7"}},
		{"two racks are all that is left", false, []string{"faults.outage.for=1h"}},
		{"the code never survived a rack", false, []string{"systems.fs.erasure.parity=2"}},
		{"the placement never promised it", false, []string{"systems.fs.placement=random"}},
		{"each fragment has a rack", false, []string{"sites.rack={racks: 9, machines: 2}"}},
	} {
		met := product.Met(scenariotest.Observe(t, systems.Builtin(), scenario, c.settings...))
		if got := met.Only(caveat.DriftedStripes) != nil; got != c.want {
			t.Errorf("%s: the caveat is there: %v, want %v", c.name, got, c.want)
		}
	}
	const next = "faults.next={crash: fs.datanode.rack3, at: 1799s}"
	scenariotest.Expect(t, systems.Builtin(), scenario, "missing(fs) = 30", wiped, next)
	scenariotest.Expect(t, systems.Builtin(), scenario, "missing(fs) > 0", cutOff, next)
	scenariotest.Expect(t, systems.Builtin(), scenario, "missing(fs) = 0", next)
	// The rack had 90 fragments. Only if it has lost them does each stripe move one more.
	scenariotest.Expect(t, systems.Builtin(), scenario, "amount(replica-made) = 90; replicated(fs)", cutOff)
	scenariotest.Expect(t, systems.Builtin(), scenario, "amount(replica-made) = 120; replicated(fs)", wiped)
}
