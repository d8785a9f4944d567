package answer

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/find"
	"nines/experiments/internal/scenarios/faultrate"
	"nines/experiments/internal/scenarios/yamledit"
	"nines/experiments/stats"
	"nines/sim/dist"
)

// mostGoal is the share of the work that a design must do in time to carry a load.
const mostGoal = "99%"

// Growing returns what find --most needs for the capacity of a load, or else of the first that can grow.
func Growing(s *experiments.Scenario, name string) (path, goal string) {
	loads := slices.DeleteFunc(slices.Clone(s.Loads), func(l experiments.Load) bool { return !CanGrow(l) })
	load := loads[max(0, slices.IndexFunc(loads, func(l experiments.Load) bool { return l.Name == name }))]
	path, goal = "load."+load.Name+".open", mostGoal
	if load.Open == nil { // a percentage alone is about open loads
		path, goal = "load."+load.Name+".closed.clients", "yield("+load.Name+") >= "+mostGoal
	} else if load.Open.Curve != nil {
		path += ".peak"
	}
	return path, goal
}

// capacityShare returns the part of a year's budget that goes to the capacity, on top. What it cannot decide
// stays a range. That is enough where the capacity follows from guesses.
func capacityShare(s *experiments.Scenario) float64 {
	const usual, ofGuesses = 0.2, 0.04
	if slices.ContainsFunc(s.Guesses, func(path string) bool { return strings.HasPrefix(path, "systems.") }) {
		return ofGuesses
	}
	return usual
}

// capacity adds that of the design as it is to a review.
func (r Reviewer) capacity(s *experiments.Scenario, review *Review) error {
	file, s := r.atLastingPeak(s)
	path, goal := Growing(s, cmp.Or(review.Study.Loads...))
	climb, err := find.Most(file, s, path, find.Options{
		Registry: r.Registry, Goals: []string{goal}, Seed: r.Seed, WithoutRisks: true, Workers: int64(r.Workers),
		Work: max(1, dist.Saturate(capacityShare(s)*float64(r.Share()))), Interrupted: r.Interrupted,
		Progress: func(done, most int64) { r.advanced(CapacityStep, done, most) },
	})
	if err != nil {
		review.NoCapacity = err.Error()
		return nil
	}
	limit, err := climb.Run()
	if HasMeasured(limit) {
		review.Load, review.Capacity = climb.Start(), &Capacity{Scenario: r.File.Name, Seed: review.Seed, Interrupted: err != nil}
		review.Capacity.Take([]*find.Limit{limit}, r.Label)
		review.Capacity.Qualify(file)
	} else if refusal := limit.Probes[0].Err; refusal != nil {
		review.NoCapacity = refusal.Error()
	}
	return err
}

// atLastingPeak returns a variant whose loads stay at the peaks of their curves, without surges and faults.
// Short runs can judge that, whereas a curve needs whole days.
func (r Reviewer) atLastingPeak(s *experiments.Scenario) (*experiments.File, *experiments.Scenario) {
	removed := &document.Node{Kind: document.Null}
	loads := s.Resolved.Get("load")
	for _, l := range s.Loads {
		if l.Open != nil && l.Open.Curve != nil {
			loads = yamledit.With(loads, []string{l.Name, "open"}, document.NewText(fmt.Sprint(stats.Round(l.Open.PerSecond), "/s")))
		}
		loads = yamledit.With(loads, []string{l.Name, "surge"}, nil)
	}
	changes := []document.Entry{document.NewEntry("load", removed), document.NewEntry("load", loads), document.NewEntry("measure.report", document.NewList())}
	withoutFaults := slices.Clone(changes)
	for _, f := range s.Faults {
		if !f.IsAlways(s.Window) && !faultrate.IsFittedShock(s, f.Name) {
			withoutFaults = append(withoutFaults, document.NewEntry("faults."+f.Name, removed))
		}
	}
	for _, attempt := range [][]document.Entry{withoutFaults, changes} { // a system may name a fault or a surge
		if steady, err := decode.Design(r.File, s.Name, attempt, nil, r.Registry); err == nil {
			return steady, steady.Variants[0]
		}
	}
	return r.File, s
}

// CanGrow reports whether the capacity for a workload can be searched.
func CanGrow(l experiments.Load) bool { return !l.Flood && (l.Open != nil || l.Closed != nil) }
