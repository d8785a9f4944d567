package computed_test

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"nines/experiments"
	"nines/experiments/cli"
	"nines/experiments/decode"
	"nines/experiments/internal/scenarios/traits"
	"nines/experiments/internal/verdicts/computed"
	"nines/experiments/measures"
	"nines/experiments/param"
	"nines/experiments/run"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/sim"
)

// toy is a system whose share away is 10^-depth, within a factor of two. Beyond a depth of 50 it is withheld.
type toy struct {
	experiments.Placement
	depth int64
	calls *atomic.Int64
}

func (o *toy) Params() []param.Param {
	return []param.Param{{Name: "depth", Value: param.Int(&o.depth, 0, 99), Default: "9", Doc: "the power of ten"}}
}

func (*toy) Build(*experiments.World, string) experiments.Instance {
	panic("a computed system was built")
}

func (*toy) Traits() traits.Traits { return traits.Traits{Computed: true} }

func (*toy) Method() computed.Method {
	return computed.Method{Key: "mode", Value: "toy", Measures: []string{"away", "rate", "hurt"}, Beside: "hurt", Window: time.Hour}
}

func (o *toy) Model(s *experiments.Scenario, _ string) (computed.Model, *computed.Refusal) {
	switch {
	case len(s.Faults) > 0:
		return nil, &computed.Refusal{Fault: s.Faults[0].Name, Err: errors.New("toys do not fail")}
	case o.depth == 0:
		return nil, &computed.Refusal{Key: "depth", Err: errors.New("toys are deeper")}
	}
	return func(_ uint64, _ float64, interrupted func() bool) (computed.Result, error) {
		if interrupted != nil && interrupted() {
			return computed.Result{}, sim.ErrInterrupted
		}
		o.calls.Add(1)
		x := 1.0
		for range o.depth {
			x /= 10
		}
		away := computed.Value{Value: x, Low: x / 2, High: 2 * x, Method: "guessed", Samples: 20}
		if o.depth > 50 {
			away.Withheld = "It is too deep."
		}
		exact := func(x float64) computed.Value {
			return computed.Value{Value: x, Low: x, High: x, Method: "exact", Exact: true}
		}
		return computed.Result{Values: map[string]computed.Value{"away": away, "rate": exact(x), "hurt": exact(0.25)}}, nil
	}, nil
}

// shop is a program with toys, in a folder of its own.
type shop struct {
	*testing.T
	registry *experiments.Registry
	calls    atomic.Int64
}

const toys = `
sites: {a: 1}
systems: {box: {kind: toy}}
measure: {to: 1y}
study: {axes: {systems.box.depth: [7, 40, 60, 61]}}
`

func newShop(t *testing.T) *shop {
	s := &shop{T: t, registry: systems.Builtin()}
	kind := &experiments.System{Kind: "toy", Doc: "A toy.", New: func() experiments.Options { return &toy{calls: &s.calls} }}
	for name, unit := range map[string]experiments.Unit{"away": experiments.Share, "hurt": experiments.Share, "rate": experiments.PerOperation} {
		kind.Measures = append(kind.Measures, &experiments.Measure{
			Name: name, Doc: "A number.", Example: name + "(box)", Unit: unit, Whole: true, Args: []experiments.Arg{measures.System},
			Evaluate: func(*experiments.Observation, experiments.Arguments) experiments.Quantity {
				panic("a computed measure was evaluated")
			},
		})
	}
	s.registry.Systems = append(s.registry.Systems, kind)
	t.Chdir(t.TempDir())
	err := os.WriteFile("toys.yaml", []byte(toys), 0o600)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// do runs a command, demands its exit code and how often it computes, and returns its output without line breaks.
func (s *shop) do(code int, calls int64, args ...string) string {
	s.Helper()
	var out bytes.Buffer
	s.calls.Store(0)
	got := cli.Run(s.registry, args, nil, &out, &out)
	if got != code || s.calls.Load() != calls {
		s.Fatalf("%q exits with %d after %d computations, want %d after %d:\n%s", args, got, s.calls.Load(), code, calls, &out)
	}
	return strings.Join(strings.Fields(out.String()), " ")
}

func (s *shop) read(name string) string {
	s.Helper()
	text, err := os.ReadFile(filepath.FromSlash(name))
	if err != nil {
		s.Fatal(err)
	}
	return string(text)
}

func (s *shop) has(text string, patterns ...string) {
	s.Helper()
	for _, pattern := range patterns {
		if !regexp.MustCompile(pattern).MatchString(text) {
			s.Errorf("%s is not in:\n%s", pattern, text)
		}
	}
}

func TestEachPointIsComputedOnceAndAFolderNeverAgain(t *testing.T) {
	s := newShop(t)
	s.do(0, 4, "sweep", "toys.yaml", "--replications", "9", "-j", "1", "-o", "one")
	figure := s.read("one/plots/1-curve-away.svg")
	s.do(0, 0, "plot", "one")
	s.do(0, 0, "explain", "one")
	s.do(0, 0, "compare", "one", "one")
	if s.read("one/plots/1-curve-away.svg") != figure {
		t.Error("the stored figure is drawn differently")
	}
	if rows := strings.Count(s.read("one/runs.csv"), "\n") - 1; rows != 4 {
		t.Errorf("4 points have %d runs", rows)
	}
	s.do(0, 8, "replay", "one") // for the digests, and for the summary
}

func TestWorkersAndShardsGiveTheSameBytes(t *testing.T) {
	s := newShop(t)
	s.do(0, 4, "sweep", "toys.yaml", "-j", "1", "-o", "one")
	s.do(0, 4, "sweep", "toys.yaml", "-j", "3", "-o", "three")
	for i := range 2 {
		s.do(0, 2, "sweep", "toys.yaml", "--shard", fmt.Sprint(i+1, "/2"), "-o", fmt.Sprint("part", i))
	}
	s.do(0, 4, "merge", "part0", "part1", "-o", "merged")
	for _, name := range []string{"runs.csv", "points.csv", "summary.json", "report.html", "plots/1-curve-away.svg"} {
		if one := s.read("one/" + name); one != s.read("three/"+name) || one != s.read("merged/"+name) {
			t.Errorf("%s differs", name)
		}
	}
}

func TestAComputationCanBeInterrupted(t *testing.T) {
	s := newShop(t)
	file, err := decode.File("toys", []byte(toys), nil, s.registry)
	if err != nil {
		t.Fatal(err)
	}
	_, err = run.Execute(file, run.Options{Study: true, Workers: 1, Interrupted: func() bool { return s.calls.Load() == 2 }})
	if !errors.Is(err, sim.ErrInterrupted) || s.calls.Load() != 2 {
		t.Errorf("the error is %v after %d computations", err, s.calls.Load())
	}
}

func TestTinyValuesKeepTheirDigitsAndWithheldOnesHaveNone(t *testing.T) {
	s := newShop(t)
	out := s.do(0, 4, "sweep", "toys.yaml", "-o", "out")
	s.has(out, `40 1\.0e-40 \[5e-41, 2\.0e-40\] 25\.0%`, `60 (–|n/a) 25\.0%`, `depth=60" and "box.depth=61": There is no estimate of away\(box\)\. It is too deep\.`)
	if strings.Count(out, "too deep") != 1 {
		t.Errorf("the reason is not given once: %s", out)
	}
	s.has(s.read("out/points.csv"), `away\(box\),1e-40,5e-41,2e-40,`, `away\(box\),,,,fraction,0,,no estimate: It is too deep\.`)
	s.has(s.read("out/summary.json"), `"value": null,\s+"low": null,\s+"high": null,\s+"n": 0,\s+"method": "It is too deep\."`)
	s.has(s.do(0, 0, "explain", "out", "-v"), `rate\(box\) 1e-60 exact`, "too deep")
	if table := s.read("out/plots/1-curve-away.csv"); strings.Contains(table, "e-6") {
		t.Errorf("the figure has a withheld value:\n%s", table)
	}
	s.do(3, 4, "sweep", "toys.yaml", "--strict")
}

func TestExpectationsGoByTheInterval(t *testing.T) {
	s := newShop(t)
	for _, c := range []struct {
		depth, expect string
		code          int
	}{
		{"9", "away(box) < 0.0001%", 0}, {"40", "away(box) < 3e-40", 0}, {"40", "away(box) < 1.5e-40", 3}, {"40", "away(box) < 4e-41", 1},
		{"40", "away(box) = 0", 1}, {"40", "rate(box) < 1e-41", 1}, {"60", "away(box) < 50%", 3},
	} {
		s.do(c.code, 1, "run", "toys.yaml", "--set", "systems.box.depth="+c.depth, "--set", "expect=['"+c.expect+"']")
	}
	// A point without an estimate is not passed over, although the others meet the expectation.
	s.do(3, 4, "sweep", "toys.yaml", "--set", "expect=['away(box) < 1%']")
}

func TestFindKeepsACandidateWithoutAnEstimateOpen(t *testing.T) {
	s := newShop(t)
	find := []string{"find", "toys.yaml", "--goal", "away(box) < 1e-20", "--cost", "systems.box.depth"}
	s.has(s.do(0, 2, append(find, "--vary", "systems.box.depth=7,40")...), `is depth=40`, `[Hh]urt\(box\) was 25%`)
	s.has(s.do(3, 2, append(find, "--vary", "systems.box.depth=7,60")...), "It is too deep")
}

func TestOtherSystemsAndWorkloadsAreLeftOut(t *testing.T) {
	s := newShop(t)
	out := s.do(3, 1, "run", "toys.yaml", "--set", "systems.db={kind: register}", "--set", "load.users={calls: db, open: 1000/s}",
		"--set", "measure.report=[yield(users), rate(box)]", "--set", "study.primary=yield(users)", "--set", "expect=[linearizable(db)]",
		"--set", "figures=[{kind: timeline, y: yield}]")
	s.has(out, `^rate\(box\) was 1e-9`, `hurt\(box\)`, `workload "users" is left out`, `system "db" is left out`, `measure yield\(users\) is left out`,
		`figure 1 is left out`, `linearizable\(db\): no estimate With mode: toy, no requests`)
}

// stripes returns a computed scenario with all measures of its method, and two that it leaves out.
func stripes(t *testing.T) *experiments.Scenario {
	t.Helper()
	s := scenariotest.Decode(t, systems.Builtin(), `
sites: {rack: {racks: 3, machines: 2}}
systems: {fs: {kind: hdfs, fidelity: stripes}, db: {kind: register}}
load: {users: {calls: db, open: 10/s}}
measure: {to: 1y}
expect: [linearizable(db), yield(users) > 99%]`).Variants[0]
	if want := len(computed.Systems(s)[0].Method().Measures) + 2; len(s.Measures) != want {
		t.Fatalf("got %d measures, want %d", len(s.Measures), want)
	}
	return s
}

func TestRunRefusesAComputedScenario(t *testing.T) {
	o, err := stripes(t).Run(sim.Options{Seed: 1})
	if o != nil || err == nil || !strings.Contains(err.Error(), "package nines/experiments/run") {
		t.Errorf("got %v and the error %v", o, err)
	}
}

// The lab shows such a world.
func TestTheWorldOfAComputedScenarioHasNoValues(t *testing.T) {
	s := stripes(t)
	all := slices.Concat(s.Measures, []experiments.Expression{s.Expectations[0].Expression, s.Expectations[1].Expression})
	for _, w := range []*experiments.World{s.Build(sim.Options{Seed: 1}), s.Start(sim.Options{Seed: 1})} {
		err := w.Engine.Run(s.Window.End())
		if err != nil {
			t.Fatal(err)
		}
		o := w.Observe()
		for _, m := range all {
			for _, q := range []experiments.Quantity{m.Measure.Evaluate(o, m.Args), m.Evaluate(o), m.Evaluate(o.During(0, 1)), s.Evaluate(m, o)} {
				if !q.Missing {
					t.Errorf("%s is %+v", m.Text, q)
				}
			}
		}
		w.Engine.Close()
	}
}

func TestARefusalPointsAtItsKeyOrFault(t *testing.T) {
	s := newShop(t)
	s.has(s.do(2, 0, "run", "toys.yaml", "--set", "systems.box.depth=0"), "toys are deeper.*depth=0")
	s.has(s.do(2, 0, "run", "toys.yaml", "--set", "faults.oops={crash: box, at: 1s}"), "toys do not fail.*oops")
}
