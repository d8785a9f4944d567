// Package random tests that no valid scenario ends in a panic or another internal error. Its
// scenarios are small graphs of calls between systems of every kind and product, with random
// keys, loads, faults and measures.
//
// A scenario depends on its seed, which is the name of its subtest, and on the registry. So a new
// key changes the sample, and may uncover an older bug. To search further:
//
//	go test ./experiments/internal/testsupport/random -from 5000 -scenarios 500
package random

import (
	"bytes"
	"errors"
	"flag"
	"os"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/cli"
	"nines/experiments/document"
	"nines/experiments/internal/testsupport/focus"
	"nines/experiments/systems"
	"nines/nodes/ask"
	"nines/sim"
	"nines/sim/tier"
)

var (
	firstSeed = flag.Int("from", 0, "the seed of the first random scenario")
	scenarios = flag.Int("scenarios", 0, "how many random scenarios to run; 0: as the tier says")
)

const (
	// eventsMax ends a run that a random key has made expensive, such as a timer of 2ms.
	eventsMax = 150_000

	// Of all scenarios, at least these percentages must run to their end, and must have a system
	// that sends requests to another. Otherwise the test has become too weak to find anything.
	finishedLeast = 85
	callingLeast  = 70
)

// sampleSize returns how many scenarios the tier runs.
func sampleSize(t *testing.T, v *vocabulary) int {
	switch {
	case *scenarios > 0:
		return *scenarios
	case os.Getenv("NINES_LONG") != "":
		return 2000
	}
	return tier.Size(t, 3, len(v.types))
}

// census counts what a sample was like.
type census struct {
	valid, finished, calling int
	types                    []string
}

func TestValidScenariosRun(t *testing.T) {
	v := newVocabulary(systems.Builtin())
	size := sampleSize(t, v)
	var seen census
	for seed := *firstSeed; seed < *firstSeed+size; seed++ {
		t.Run(strconv.Itoa(seed), func(t *testing.T) {
			focus.Kind(t, v.featured(seed).kind)
			d := v.newDraft(seed)
			defer func() {
				thrown := recover()
				if thrown != nil {
					t.Errorf("panic: %v\n%s\n%s", thrown, debug.Stack(), document.Print(d.tried))
				}
			}()
			d.grow(v.featured(seed))
			d.tried = d.tree
			seen.add(d, run(t, d))
		})
	}
	t.Logf("%d valid scenarios: %d ran to their end, %d with requests between systems", seen.valid, seen.finished, seen.calling)
	isWhole := seen.valid == size && size >= len(v.types) // not so after a failure, or with -run or NINES_KINDS
	if !isWhole {
		return
	}
	if 100*seen.finished < finishedLeast*size || 100*seen.calling < callingLeast*size {
		t.Errorf("want at least %d%% that run to their end, and %d%% with requests between systems", finishedLeast, callingLeast)
	}
	for _, s := range v.types {
		if !slices.Contains(seen.types, s.name) {
			t.Errorf("no scenario has a system of kind %s: teach addSystem what it needs", s.name)
		}
	}
}

// run returns what a run of the draft observed, or nil if it reached a limit or has no run.
func run(t *testing.T, d *draft) *experiments.Observation {
	text := document.Print(d.tree)
	if d.scenario.Computed() {
		runCommand(t, d, text)
		return nil
	}
	// The command has no flag that limits events, so a plain run first finds out whether it is cheap.
	observed, err := d.scenario.Run(sim.Options{Seed: 1, Limits: sim.Limits{Events: eventsMax}})
	_, isLimit := errors.AsType[*sim.LimitError](err)
	if isLimit {
		t.Log(err)
		return nil
	}
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	for _, asking := range observed.Askings {
		verb := foreignVerb(d.scenario, asking)
		if verb != nil {
			t.Fatalf("%s asked %s for %s, which it does not have\n%s", asking.From, asking.To, verb.Name, text)
		}
	}
	runCommand(t, d, text)
	return observed
}

// runCommand runs the draft with nines run, which also computes the measures, and words and draws the answer.
func runCommand(t *testing.T, d *draft, text []byte) {
	folder := t.TempDir()
	file := filepath.Join(folder, "random.yaml")
	err := os.WriteFile(file, text, 0o666)
	if err != nil {
		t.Fatal(err)
	}
	var out bytes.Buffer
	args := []string{"run", file, "--replications", "1", "-j", "1", "-o", filepath.Join(folder, "results")}
	code := cli.Run(d.registry, args, strings.NewReader(""), &out, &out)
	if !slices.Contains([]int{cli.Met, cli.Failed, cli.Undecided}, code) {
		t.Fatalf("exit code %d\n%s\n%s", code, &out, text)
	}
}

// foreignVerb returns one that a service or a cache sent to a store that does not have it, or nil. Only some
// stores panic then. Others would silently do something else.
func foreignVerb(s *experiments.Scenario, asking experiments.Asking) *ask.Verb {
	from, to := s.System(asking.From), s.System(asking.To)
	if from == nil || from.Kind.Verbs != nil || to.Kind.Verbs == nil {
		return nil
	}
	lenient, isLenient := to.Options.(interface{ DoesAs(*ask.Verb) *ask.Verb })
	for _, entry := range asking.Journal.Entries {
		isDoneAnyway := isLenient && lenient.DoesAs(entry.Verb) != nil
		if !slices.Contains(to.Kind.Verbs, entry.Verb) && !isDoneAnyway {
			return entry.Verb
		}
	}
	return nil
}

func (c *census) add(d *draft, observed *experiments.Observation) {
	c.valid++
	for _, p := range d.scenario.Systems {
		c.types = append(c.types, d.typeOf(p.Name).name)
	}
	if observed == nil {
		return
	}
	c.finished++
	isBetweenSystems := func(a experiments.Asking) bool { return d.scenario.System(a.From) != nil && a.Journal.Len() > 0 }
	if slices.ContainsFunc(observed.Askings, isBetweenSystems) {
		c.calling++
	}
}
