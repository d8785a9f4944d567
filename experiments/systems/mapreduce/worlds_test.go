package mapreduce_test

import (
	"fmt"
	"maps"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/internal/testsupport/mutation"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/sim"
	"nines/sim/tier"
)

// randomText has empty lines, lines longer than a block, and may end without a line end.
func randomText(n uint64) string {
	draws := sim.NewKey(n, 0, "text", 0).At(0, 0)
	vocabulary := []string{"a", "a", "the", "The", "the,", "map", "reduce", "数据", "é", "shuffle-and-sort", "\t", "", "\n", "\n", "\n", "\n\n"}
	var text strings.Builder
	for range 150 + draws.Below(150) {
		if word := vocabulary[draws.Below(uint64(len(vocabulary)))]; strings.HasPrefix(word, "\n") {
			text.WriteString(word)
		} else {
			text.WriteString(word + strings.Repeat(strconv.FormatUint(draws.Below(7), 10), int(draws.Below(40)/39*90+draws.Below(2))) + " ")
		}
	}
	return text.String() + "end"
}

// The sequential programs share no code with the protocol.
func countWords(text string) (out string) {
	counts := make(map[string]int)
	for _, word := range strings.Fields(text) {
		counts[word]++
	}
	for _, word := range slices.Sorted(maps.Keys(counts)) {
		out += fmt.Sprintf("%s\t%d\n", word, counts[word])
	}
	return out
}

func sortLines(text string) string {
	lines := strings.Split(strings.TrimSuffix(text, "\n"), "\n")
	slices.Sort(lines)
	return strings.Join(lines, "\n") + "\n"
}

// dying loses two machines for good, which three copies survive, and restarts others.
const dying = `
sites: {rack: {racks: <2|3>, machines: <3|4>}}
links: {default: "lognormal(1ms, 0.8)"}
systems:
  fs: {kind: hdfs, text: t, block: <37B|64B|200B>, timeout: 2s}
  jobs: {kind: mapreduce, reads: fs, on: fs.datanode, reduces: <1|3|7>, slots: <1|2>, slow-start: <5%|100%>, map-time: exponential(2s), reduce-time: exponential(3s),
    expiry: <5s|20s>, timeout: 2s, backups: <none|estimate|age>}
faults:
  first: {amnesia: "random(1, fs.datanode)", at: <1s|3s|6s>}
  second: {crash: "random(1, fs.datanode)", at: <2s|5s|9s>}
  restart: {kill: "random(2, jobs.worker)", at: <4s|8s|12s>, for: <100ms|7s>}
measure: {to: 4m, report: [finished(jobs), correct(jobs), amount(map-lost)]}
`

func runOn(t *testing.T, scenario, text string, seed uint64) (*experiments.Scenario, *experiments.Observation) {
	t.Helper()
	scenario += "files: {t: " + strconv.Quote(text) + "}\n"
	if os.Getenv("NINES_WORLD") != "" {
		t.Log(scenario)
	}
	s := scenariotest.Decode(t, systems.Builtin(), scenario).Variants[0]
	o, err := s.Run(sim.Options{Seed: seed})
	if err != nil {
		t.Fatalf("seed %d: %v\n%s", seed, err, scenario)
	}
	return s, o
}

func TestWordCountWithDyingMachines(t *testing.T) {
	first, seeds := mutation.Worlds(60, 1000)
	var recomputed uint64
	for n := first; n < first+seeds; n++ {
		text := randomText(n)
		s, o := runOn(t, mutation.Choose(dying, n), text, n)
		if got, err := o.Account("jobs").(experiments.Producing).Output(); err != nil || got != countWords(text) {
			t.Errorf("seed %d: %v; got\n%s\nwant\n%s", n, err, got, countWords(text))
		}
		if s.Asked[0].Evaluate(o).Verdict != experiments.Holds || s.Asked[1].Evaluate(o).Verdict != experiments.Holds {
			t.Errorf("seed %d: finished is %v, and correct %v", n, s.Asked[0].Evaluate(o), s.Asked[1].Evaluate(o))
		}
		if s.Asked[2].Evaluate(o).Num > 0 {
			recomputed++
		}
	}
	if t.Logf("%d of %d runs computed the output of a finished map again", recomputed, seeds); recomputed < seeds/10 {
		t.Error("that is less than a tenth")
	}
}

// stormy has faults of all sorts that end, also of the master and the NameNode.
const stormy = `
sites: {rack: {racks: <1|2|3>, machines: <4|5>}}
links: {default: {latency: "lognormal(1ms, 1.5)", loss: <0%|3%>}}
systems:
  fs: {kind: hdfs, text: t, block: <23B|64B|200B>, timeout: 2s, recheck: 5s, safe-mode: {extension: 1s}<||, erasure: {data: 2, parity: 2}>}
  jobs: {kind: mapreduce, reads: fs, <on: fs.datanode|on: fs.datanode|machines: 3>, job: <sort|deal>, reduces: <1|2|9>, slots: <1|3>, delay: <0|5>, map-time: exponential(1s),
    reduce-time: exponential(2s), expiry: <3s|20s>, timeout: 2s, attempts: 30, backups: <none|estimate|{rule: age, after: 0s, copies: 2}>}
load:
  users: {calls: jobs, script: [{at: 0s, submit: 0, user: 1}, {at: 9s, submit: 0, user: 2}, {at: 30s, submit: 0, user: 3}], deadline: 5m}
faults:
  trouble: {monkey: all, until: 45s}
  disks: {monkey: jobs.worker, kinds: [dead-disk, stuck-disk, kill], until: 45s}
measure: {to: 1m, report: [finished(jobs), correct(jobs), lost(fs)]}
`

// Whatever fails, a finished job has the right bytes. After healing all are finished, unless their input is lost.
func TestRandomWorlds(t *testing.T) {
	tier.Middle(t)
	c := mutation.Explore(t, 30, 5000, func(w *mutation.World) string {
		text := randomText(w.Number)
		s, o := runOn(t, mutation.Choose(stormy, w.Number), text, w.Number)
		finished, correct, lost := s.Asked[0].Evaluate(o), s.Asked[1].Evaluate(o), s.Asked[2].Evaluate(o)
		if correct.Verdict == experiments.Violated || finished.Verdict != experiments.Holds && lost.Num == 0 {
			return fmt.Sprintf("correct is %v and finished is %v: %s%s", correct, finished, correct.Reason, finished.Reason)
		}
		if got, err := o.Account("jobs").(experiments.Producing).Output(); err == nil && got != sortLines(text) {
			return "the output is not the sorted lines"
		}
		if finished.Verdict == experiments.Holds {
			w.Seen["all jobs finished"]++
		}
		return ""
	})
	c.Require(c.Worlds*3/4, "all jobs finished") // the others have lost their input
}
