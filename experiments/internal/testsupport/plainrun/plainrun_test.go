package plainrun

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/sim/tier"
)

const lateCrash = `
systems: {db: {kind: primary, replicas: 2}}
load: {users: {calls: db, open: 2/s, arrivals: constant}}
faults: {late: {crash: db.1, at: 40s}}
measure: {to: 50s}
`

func countOperations(o *experiments.Observation) int { return len(o.Load("users").Operations) }

func ExampleRun() {
	file, _ := decode.File("late.yaml", []byte(lateCrash), nil, systems.Builtin())
	run := Run[int]{Scenario: file.Variants[0], Seed: 1, Evaluate: countOperations}
	fmt.Println(run.Result(new(testing.T)))
	// Output: 99
}

func runOf(t *testing.T, registry *experiments.Registry, settings ...string) Run[int] {
	return Run[int]{Scenario: scenariotest.Decode(t, registry, lateCrash, settings...).Variants[0], Seed: 1}
}

// isMade asks for the result of a run, and tells whether that took a simulation.
func isMade(t *testing.T, r Run[int]) (made bool) {
	r.Evaluate = func(o *experiments.Observation) int {
		made = true
		return countOperations(o)
	}
	if got := r.Result(t); got != 99 {
		t.Errorf("the result is %d, want 99", got)
	}
	return made
}

func TestEachRunIsMadeOnce(t *testing.T) {
	tier.Middle(t)
	folder := t.TempDir()
	t.Setenv("NINES_PLAIN_RUNS", folder)
	first := runOf(t, systems.Builtin())
	for name, r := range map[string]Run[int]{
		"the first":        first,
		"another seed":     {Scenario: first.Scenario, Seed: 2},
		"another question": {Scenario: first.Scenario, Seed: 1, Question: "other"},
		"a later fault":    runOf(t, systems.Builtin(), "faults.late.at=45s"),
		// These two have the same text and sources, and differ only in what they do.
		"one behaviour":     runOf(t, scenariotest.With(systems.Builtin(), "primary", "heartbeat", "70ms")),
		"another behaviour": runOf(t, scenariotest.With(systems.Builtin(), "primary", "heartbeat", "80ms")),
	} {
		if !isMade(t, r) {
			t.Errorf("%s gets the result of another run", name)
		}
		if isMade(t, r) {
			t.Errorf("%s is made twice", name)
		}
	}
	files, _ := filepath.Glob(filepath.Join(folder, "*"))
	for _, file := range files {
		if err := os.Truncate(file, 3); err != nil {
			t.Fatal(err)
		}
	}
	if !isMade(t, first) {
		t.Error("a file that was cut short is used")
	}
}

// edited returns the sources with a line added to a copy of one package.
func edited(t *testing.T, all sources, path string) sources {
	p, known := all[path]
	if !known {
		return all
	}
	original := p.Dir
	p.Dir = t.TempDir()
	for _, name := range slices.Concat(p.GoFiles, p.EmbedFiles) {
		text, err := os.ReadFile(filepath.Join(original, name))
		if name == p.GoFiles[0] {
			text = append(text, "var edited bool\n"...)
		}
		copied := filepath.Join(p.Dir, name)
		if err := errors.Join(err, os.MkdirAll(filepath.Dir(copied), 0o777), os.WriteFile(copied, text, 0o666)); err != nil {
			t.Fatal(err)
		}
	}
	var err error
	if p.version, err = p.readVersion(); err != nil {
		t.Fatal(err)
	}
	all = maps.Clone(all)
	all[path] = p
	return all
}

// The beginning of the run stays the same here, as it does after a change to the failover.
func TestAnEditInvalidatesTheRunsThatItCanChange(t *testing.T) {
	tier.Middle(t)
	t.Setenv("NINES_PLAIN_RUNS", t.TempDir())
	original := listed
	t.Cleanup(func() { listed = original })
	all, err := listed()
	if err != nil {
		t.Fatal(err)
	}
	r := runOf(t, systems.Builtin())
	isMade(t, r)
	for path, want := range map[string]bool{
		"sim":                               true,
		"network":                           true,
		"nodes/replication/primary":         true,
		"experiments/systems/primary":       true,
		"experiments/decode":                true,
		"experiments/faults":                true,
		"experiments/stats":                 true,
		"experiments/internal/judge":        true,
		"experiments/internal/failure/spof": false,
		"experiments/year":                  false,
		"experiments/systems/lent":          false,
		"nodes/storage/lent":                false,
	} {
		listed = func() (sources, error) { return edited(t, all, "nines/"+path), nil }
		if got := isMade(t, r); got != want {
			t.Errorf("after an edit of %s, the run is made again: %t, want %t", path, got, want)
		}
	}
}
