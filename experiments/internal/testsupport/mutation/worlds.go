package mutation

import (
	"os"
	"strconv"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/scenariotest"
	"nines/sim"
)

// Choose returns the world of a number: in a text, it replaces each <a|b|c> by one of its choices.
func Choose(text string, world uint64) string {
	draws := sim.NewKey(world, 0, "world", 0).At(0, 0)
	for {
		before, rest, found := strings.Cut(text, "<")
		if !found {
			return text
		}
		choices, after, _ := strings.Cut(rest, ">")
		all := strings.Split(choices, "|")
		text = before + all[draws.Below(uint64(len(all)))] + after
	}
}

// Worlds returns the number of the first world to try, and how many. The variable NINES_WORLD
// picks one, to look at a failure.
func Worlds(short, long uint64) (first, count uint64) {
	if one, err := strconv.ParseUint(os.Getenv("NINES_WORLD"), 10, 64); err == nil {
		return one, 1
	}
	if scenariotest.Long() {
		return 1, long
	}
	return 1, short
}

// World is one of the random worlds of a test.
type World struct {
	Number uint64 // chooses its settings, and is its seed
	Coverage

	text string // of what it has run last
}

// Coverage counts what the worlds of a test have had, because worlds in which nothing happens
// would prove little.
type Coverage struct {
	Worlds uint64
	Seen   map[string]uint64

	t *testing.T
}

// Explore tries as many worlds as Worlds says. judge runs one, and returns what is wrong with
// it, or "". A world that is tried alone also shows its scenario.
func Explore(t *testing.T, short, long uint64, judge func(*World) (problem string)) Coverage {
	t.Helper()
	first, count := Worlds(short, long)
	c := Coverage{Worlds: count, Seen: make(map[string]uint64), t: t}
	for n := first; n < first+count; n++ {
		w := &World{Number: n, Coverage: c}
		if problem := judge(w); problem != "" {
			t.Errorf("NINES_WORLD=%d: %s", n, problem)
			if count == 1 {
				t.Log(w.text)
			}
		}
	}
	t.Logf("of %d worlds, so many had each: %v", count, c.Seen)
	return c
}

// Decode returns the variants of the world's scenario.
func (w *World) Decode(registry *experiments.Registry, text string, settings ...string) []*experiments.Scenario {
	w.text = text + strings.Join(settings, "\n")
	return scenariotest.Decode(w.t, registry, text, settings...).Variants
}

// Run runs one of them with the world's seed.
func (w *World) Run(s *experiments.Scenario) *experiments.Observation {
	o, err := s.Run(sim.Options{Seed: w.Number})
	if err != nil {
		w.t.Fatalf("NINES_WORLD=%d: %v\n%s", w.Number, err, w.text)
	}
	return o
}

// CountEvents counts each event of a run once, under its name after a prefix.
func (c Coverage) CountEvents(o *experiments.Observation, prefix string) {
	had := make(map[string]bool)
	for _, occurrence := range o.Occurrences {
		if !had[occurrence.Event] {
			had[occurrence.Event] = true
			c.Seen[prefix+occurrence.Event]++
		}
	}
}

// Require fails the test unless so many worlds have had each of some things.
func (c Coverage) Require(least uint64, things ...string) {
	c.t.Helper()
	for _, what := range things {
		if c.Seen[what] < least {
			c.t.Errorf("only %d of %d worlds had %s", c.Seen[what], c.Worlds, what)
		}
	}
}
