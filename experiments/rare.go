package experiments

import (
	"errors"
	"slices"

	"nines/experiments/internal/scenarios/traits"
)

// Rare are the options of a system that can compute how often an event happens which is
// too rare for runs to show.
type Rare interface {
	// Rarity returns how. If it cannot in this scenario, the error says why. Both are nil
	// if the event is only to be counted.
	Rarity(s *Scenario, p *Placed, event string) (*Rarity, error)
}

// Rarity computes how often an event happens in the measured time, in a system of equal
// and independent parts.
type Rarity struct {
	Parts  int64
	Always bool   // the result is wanted even if the runs show enough
	Counts bool   // Odds.Count is known
	Caveat string // what a reader of the result must know, if anything

	// One of these two is set. The mean of a sampler's results is the odds. Its work is in
	// steps of some ten nanoseconds, and is the same on all machines.
	Exact  func() Odds
	Sample func(seed, number uint64) (odds Odds, work int64)
}

// Odds say how often an event happens in one part of a system.
type Odds struct {
	Chance float64 // that it happens at least once
	Count  float64 // expected

	// LongRun is Count at the rate of the long run, in which it does not matter that the part began
	// as new. Exact may set it, and the time between events is then taken from it.
	LongRun float64
}

// Computed tells whether a system of the scenario computes its measures without a run, as an hdfs with
// fidelity: stripes does. Run then refuses it, Build and Start make empty worlds, and only package run has its values.
func (s *Scenario) Computed() bool {
	return slices.ContainsFunc(s.Systems, func(p Placed) bool { return traits.Of(p.Options).Computed })
}

var errComputed = errors.New("the scenario is computed, not simulated, so a run would observe nothing: get its measures from Execute in package nines/experiments/run")

// simulated returns what a world has of the scenario.
func (s *Scenario) simulated() *Scenario {
	if !s.Computed() {
		return s
	}
	return &Scenario{Name: s.Name, Sites: s.Sites, Zones: s.Zones, Topology: s.Topology, Window: s.Window, Resolved: s.Resolved, isStandIn: true}
}
