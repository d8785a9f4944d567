package plan

import (
	"cmp"
	"slices"

	"nines/experiments/internal/failure/estimate"
	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/failure/steady"
	"nines/sim/dist"
)

// deepening is how many times the patience of a sample grows at least, so that all earlier
// attempts cost less than the last.
const deepening = 4

// deeper returns the effort with which a sample would see more, if the budget has one.
func (p *Planner) deeper(l *estimate.Line, i int) (_ steady.Effort, ok bool) {
	s := &l.Samples[i]
	e, wants := s.Effort, l.Doubts[i].Wants
	switch {
	case s.Final:
		return e, false
	case s.Load < l.LeastLoad():
		last := s.Incidents[len(s.Incidents)-1]
		e = p.against(l, e, last.To-s.Incidents[0].From)
		e.Patience = min(e.Patience, p.Costs.Patience) // even a part of the fault may show the collapse
		return e, true
	case s.Load == steady.Thin:
		e.Load = steady.Windows
		return e, true
	case l.Doubts[i].Why == ledger.WhyErratic && s.Load < steady.Always:
		e.Load, e.Patience = steady.Always, max(s.Patience, min(2*wants+s.Events, p.Costs.Patience))
		return e, wants < p.Costs.Patience
	case l.Doubts[i].Why == ledger.WhyThin && s.Load < steady.Transients:
		e.Load = steady.Transients
	case l.Doubts[i].Why == ledger.WhyBacklog && s.Backlog.Share > 0: // it must grow in full, and be worked off
		wants = max(wants, min(dist.Saturate(2*p.Costs.PerSecond*(s.Backlog.Filled+s.Backlog.Unfilled)), p.Costs.Patience))
	case l.Doubts[i].Why == ledger.WhyBacklog && wants == 0: // half of the patience lets it grow
		larger := dist.Saturate(2 * deepening * deepening * p.Costs.PerSecond * s.Backlog.Filled / float64(phases(s)))
		e.Patience = min(max(deepening*s.Patience, larger, p.Costs.Trial), 2*p.Costs.Growth, p.Costs.Patience)
		return e, e.Patience > s.Patience
	}
	e.Patience = min(max(deepening*s.Patience, 2*p.Costs.Allowance, wants+wants/deepening), p.Costs.Patience)
	return e, e.Patience > s.Patience && wants < deepening*p.Costs.Patience
}

// repeats offers to simulate those samples again of which most is unknown.
func (p *Planner) repeats(l *estimate.Line) (o offer) {
	const atOnce = 4 // so that the first ones can tell the effort for the others
	var offers []offer
	var deepest int64
	var ofBacklogs float64
	var piloted bool
	for i, d := range l.Doubts {
		deepest = max(deepest, l.Samples[i].Patience)
		if d.Why == ledger.WhyBacklog {
			ofBacklogs += d.More
		}
	}
	for i, d := range l.Doubts {
		s := &l.Samples[i]
		effort, ok := p.deeper(l, i)
		if !ok || d.More+d.Less == 0 {
			continue
		}
		one := offer{Round: Round{Steps: []Step{{Action: Repeat, Row: l.Row, Model: i, Effort: effort}}}, cost: float64(s.Events + phases(s)*int64(max(1, len(s.Incidents)))*effort.Patience/2)}
		one.gain = float64(p.weights.above*d.More) + float64(p.weights.below*d.Less)
		if shallow := s.Patience < l.Patience || s.Load < l.LeastLoad(); shallow {
			// The harm that deeper samples have shown would raise the lower bound, too.
			one.gain += float64(p.weights.below * min(d.More, max(0, l.Minutes)/float64(len(l.Samples))))
		}
		if s.Load == steady.Thin {
			one.cost = p.cost(l, effort)
		}
		// One large backlog that does no harm speaks for all smaller ones, and a second adds nothing.
		if pilot := d.Why == ledger.WhyBacklog && d.Less == 0 && d.Wants == 0 && effort.Load == s.Load; pilot {
			one.gain *= min(1, float64(effort.Patience)/2/p.Costs.PerSecond/max(1, s.Backlog.Unfilled))
			if effort.Patience > deepest && s.Length >= l.Often.Length/2 {
				if piloted {
					continue
				}
				one.gain, piloted = max(one.gain, p.weights.above*ofBacklogs/2), true
			}
		}
		offers = append(offers, one)
	}
	slices.SortStableFunc(offers, func(a, b offer) int { return cmp.Compare(b.worth(), a.worth()) })
	for _, one := range offers[:min(len(offers), max(atOnce, len(offers)/atOnce))] {
		if 2*one.worth() >= offers[0].worth() {
			o.Steps, o.gain, o.cost = append(o.Steps, one.Steps...), o.gain+one.gain, o.cost+one.cost
		}
	}
	return o
}

// phases returns about how many of a sample have a fault in force.
func phases(s *estimate.Sample) int64 { return int64(max(1, 2*len(s.Incidents)-1)) }
