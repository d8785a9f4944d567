package glance_test

import (
	_ "embed"
	"fmt"
	"go/scanner"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"nines/experiments"
	"nines/experiments/internal/lab/glance"
	"nines/experiments/internal/testsupport/focus"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/sim"
)

// wordList has the roles, the states of parts and the notes of the shipped kinds, one a line. In a
// note, {} stands for a number. The tests of package language demand a translation of each.
//
//go:embed testdata/words.txt
var wordList string

var words = strings.FieldsFunc(wordList, func(r rune) bool { return r == '\r' || r == '\n' })

var number = regexp.MustCompile(`\d+`)

// lookAtAll looks at every machine, and checks what holds for each of them.
func lookAtAll(t *testing.T, w *experiments.World, key uint64) {
	for _, n := range w.Cluster.All() {
		m := glance.At(w, n.ID(), key)
		said := []string{m.Role}
		if m.Note != "" {
			said = append(said, number.ReplaceAllString(m.Note, "{}"))
		}
		for _, p := range m.Parts {
			said = append(said, p.State)
		}
		if slices.ContainsFunc(said, func(word string) bool { return !slices.Contains(words, word) }) {
			t.Fatalf("%s at %v: testdata/words.txt lacks one of %q", n.Name(), w.Engine.Now(), said)
		}
		if !n.Up() && (m.Leads || m.Value != "") || !m.Copy && m.Value != "" {
			t.Fatalf("%s at %v, up: %v: %+v", n.Name(), w.Engine.Now(), n.Up(), m)
		}
	}
}

// outcome runs a scenario from instant to instant, and prints its digest and, if it got to the
// end, its measures. It stops at the first instant with more than so many events.
func outcome(t *testing.T, s *experiments.Scenario, instants []sim.Time, events uint64, looks bool) string {
	w := s.Start(sim.Options{Seed: 1})
	defer w.Engine.Close()
	for i, at := range instants {
		if looks {
			lookAtAll(t, w, []uint64{0, 1, 2, 7, 1<<64 - 1}[i%5])
		}
		if w.Engine.Processed() > events {
			return fmt.Sprint(w.Engine.Digest())
		}
		runTo(t, w, time.Duration(at))
	}
	text, o := fmt.Sprint(w.Engine.Digest()), w.Observe()
	for _, m := range s.Measures {
		q := m.Evaluate(o)
		text += fmt.Sprint("\n", m.Text, " ", q.Num, "/", q.Den, " ", q.Verdict)
	}
	return text
}

func checkUnchanged(t *testing.T, s *experiments.Scenario, instants []sim.Time, events uint64) {
	if alone, watched := outcome(t, s, instants, events, false), outcome(t, s, instants, events, true); alone != watched {
		t.Errorf("variant %q: alone:\n%s\nwatched:\n%s", s.Name, alone, watched)
	}
}

func evenly(end sim.Time, count sim.Time) (instants []sim.Time) {
	for i := range count {
		instants = append(instants, end/count*i)
	}
	return append(instants, end)
}

// The first variant of a lesson runs to its end, and the others for a while.
func TestLookingChangesNothing(t *testing.T) {
	names := []string{"raft", "lock", "hunt"}
	if scenariotest.Long() {
		names = systems.Builtin().Shipped("lessons")
	}
	for _, name := range names {
		t.Run(name, func(t *testing.T) {
			focus.Scenarios(t, lesson(t, name).Variants...)
			events := uint64(1 << 62)
			for _, s := range lesson(t, name).Variants {
				checkUnchanged(t, s, evenly(s.Window.End(), 200), events)
				if events = 50_000; !scenariotest.Long() {
					break
				}
			}
		})
	}
}

// struck returns the simulated variants of a lesson, with more faults. A computed one would refuse them.
func struck(t *testing.T, name string, faults ...string) []*experiments.Scenario {
	variants, places := lesson(t, name).Variants, []string{"faults."}
	isComputed := (*experiments.Scenario).Computed
	if slices.ContainsFunc(variants, isComputed) {
		places = nil
		for _, s := range slices.DeleteFunc(variants, isComputed) {
			places = append(places, "study.variants."+s.Name+".faults.")
		}
	}
	var settings []string
	for _, place := range places {
		for _, fault := range faults {
			settings = append(settings, place+fault)
		}
	}
	return slices.DeleteFunc(lesson(t, name, settings...).Variants, isComputed)
}

// All machines crash and return, some of them paused before their start. The instants are
// dense where they read their disks.
func TestLookingAtTheBroken(t *testing.T) {
	names := []string{"paxos", "two-phase"}
	if scenariotest.Long() {
		names = systems.Builtin().Shipped("lessons")
	}
	var instants []sim.Time
	for _, from := range []time.Duration{0, 200, 300, 400, 500} {
		for after := time.Duration(1); after < 100*time.Millisecond; after *= 3 {
			instants = append(instants, sim.Time(from*time.Millisecond+after-1))
		}
	}
	for _, name := range names {
		t.Run(name, func(t *testing.T) {
			focus.Scenarios(t, lesson(t, name).Variants...)
			for _, s := range struck(t, name, "all-down={crash: all, at: 200ms, for: 100ms}", "some-stand={pause: minority, at: 300ms, for: 100ms}") {
				w := s.Start(sim.Options{Seed: 1})
				for _, at := range instants {
					runTo(t, w, time.Duration(at))
					lookAtAll(t, w, 1)
				}
				if w.Engine.Close(); !scenariotest.Long() {
					break
				}
			}
		})
	}
}

// A run does not reach every state, so the words are also looked up in the sources.
func TestWordsHaveAllThatKindsSay(t *testing.T) {
	files := []string{"../../../../nodes/view/view.go"}
	for _, pattern := range []string{"../../../systems/*/show.go", "../../../../nodes/*/show.go", "../../../../nodes/*/*/show.go"} {
		found, _ := filepath.Glob(pattern)
		if len(found) == 0 {
			t.Fatalf("no files are like %s", pattern)
		}
		files = append(files, found...)
	}
	isWord, others := regexp.MustCompile(`^[A-Za-z{].*[A-Za-z]`), []string{"disk", "cmp", "math", "slices", "strconv", "strings"}
	for _, name := range files {
		text, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		var s scanner.Scanner
		s.Init(token.NewFileSet().AddFile(name, -1, len(text)), text, nil, 0)
		for _, kind, literal := s.Scan(); kind != token.EOF; _, kind, literal = s.Scan() {
			word, _ := strconv.Unquote(literal)
			if isWord.MatchString(word) && !strings.HasPrefix(word, "nines/") && !slices.Contains(others, word) && !slices.Contains(words, word) {
				t.Errorf("%s says %q, which testdata/words.txt lacks", name, word)
			}
		}
	}
}
