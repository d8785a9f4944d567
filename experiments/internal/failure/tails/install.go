package tails

import (
	"fmt"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/param"
	"nines/sim/dist"
)

// Tapped is a scenario with taps. If there are any, it serves one world only.
type Tapped struct {
	Scenario *experiments.Scenario // the original, if there are no taps
	Taps     []*Tap                // in the same order for each copy of a scenario
}

// Install taps each distribution of time that has a rare tail above a length. It looks at the options of
// the systems, the links, the query and send times of the loads, and the delays that faults add to
// messages. It leaves alone when requests arrive, and when faults begin and end.
//
// Nothing says whether a kind draws a time for each operation or once in its life: Draws shows that.
// The original is only read.
func Install(s *experiments.Scenario, longerThan time.Duration) Tapped {
	c := &copier{longerThan: longerThan, copies: make(map[address]*copied)}
	own := *s
	own.Systems, own.Loads, own.Faults = slices.Clone(s.Systems), slices.Clone(s.Loads), slices.Clone(s.Faults)
	for i := range own.Systems {
		p := &own.Systems[i]
		path := "systems." + p.Name
		p.Options = tapIn(c, p.Options, path)
		nameByKeys(c.taps, p.Options, path) // its taps may have been made through an earlier system that calls it
	}
	for i := range own.Loads {
		l := &own.Loads[i]
		l.Policies = tapIn(c, l.Policies, "load."+l.Name)
		l.Slow = tapIn(c, l.Slow, "load."+l.Name+".slow")
	}
	for i := range own.Faults {
		f := &own.Faults[i]
		if delaysMessages(f.Harm) {
			f.Harm = tapIn(c, f.Harm, "faults."+f.Name)
		}
	}
	// One link of a scenario stands in the topology for both directions, and often for many pairs of sites.
	c.shared = make(map[dist.Distribution]*Tap)
	own.Topology = tapIn(c, s.Topology, "links")

	if len(c.taps) == 0 {
		return Tapped{Scenario: s}
	}
	own.Freeze() // what the original has kept is about other options
	return Tapped{Scenario: &own, Taps: c.taps}
}

// nameByKeys replaces paths that were made of the names of fields by those of the scenario's keys. It
// prints the options while each tap has an alias, and sees where that turns up.
func nameByKeys(taps []*Tap, options param.Grouped, path string) {
	if len(taps) == 0 {
		return
	}
	byAlias := make(map[string]*Tap)
	for i, t := range taps {
		t.alias = fmt.Sprintf("\x00tap %d", i)
		byAlias[t.alias] = t
	}
	nameIn(param.Print(options.Params()), path, byAlias)
	for _, t := range taps {
		t.alias = ""
	}
}

func nameIn(entries []document.Entry, path string, byAlias map[string]*Tap) {
	for _, e := range entries {
		if e.Value == nil { // its kind reads it, and cannot print it
			continue
		}
		below := path + "." + e.Key.Text
		if t := byAlias[e.Value.Text]; t != nil {
			t.Path = below
		}
		nameIn(e.Value.Entries, below, byAlias)
	}
}
