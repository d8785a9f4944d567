package plan

import (
	"cmp"
	"math"
	"slices"

	"nines/experiments/internal/failure/estimate"
	"nines/experiments/internal/failure/trial"
	"nines/experiments/stats"
)

// Round is work that can be done side by side, the most useful first.
type Round struct {
	Steps     []Step
	Incidents int64 // by which to extend the table of the modes
}

// offer is some work, and the minutes of doubt that it is expected to take away.
type offer struct {
	Round
	gain, cost float64
	divisible  bool // each step brings its part of the gain
}

// upTo returns as much of an offer as takes away some minutes.
func (o offer) upTo(minutes float64) offer {
	const (
		stepsMin = 2 // so that workers can share a round
		surplus  = 4 // gains are guesses, so an offer with room to spare is more likely to be the last
	)
	if all := float64(len(o.Steps)); o.divisible && o.gain > minutes && all > stepsMin {
		kept := max(stepsMin, math.Ceil(all*minutes/o.gain))
		o.Steps, o.cost, o.gain = o.Steps[:int(kept)], o.cost*kept/all, o.gain*kept/all
	}
	o.gain = min(o.gain, surplus*minutes)
	return o
}

func (o offer) worth() float64 { return o.gain / max(1, o.cost) }

// Planner chooses work. Its choice depends on nothing but its fields.
type Planner struct {
	*estimate.Estimate
	Goal    Goal
	Costs   trial.Costs
	Soaking Soaking
	Drawn   int64 // incidents that the table has been extended by

	weights      weights
	below, above float64 // the margins of the estimate
}

// First returns the trials that give each mode of a single incident its first sample. Those come
// first that are most likely to decide the year: the only machine of a system, and then long faults.
func (p Planner) First() (steps []Step) {
	lines := slices.DeleteFunc(slices.Clone(p.Lines), func(l *estimate.Line) bool { return !awaitsFirst(l) })
	redundancy := func(l *estimate.Line) int {
		switch {
		case l.Calm():
			return 0
		case l.Class != nil && l.Class.Size == 1:
			return 1
		}
		return 2
	}
	slices.SortStableFunc(lines, func(a, b *estimate.Line) int {
		return cmp.Or(redundancy(a)-redundancy(b), cmp.Compare(b.Untried, a.Untried))
	})
	for _, l := range lines {
		steps = append(steps, p.samples(l, 1).Steps...)
	}
	return steps
}

// Next returns about so many events of the work that takes away most doubt for its cost. It is never empty.
func (p Planner) Next(work int64) (round Round) {
	// What is worth far less than the best offer can wait, because that may end the work.
	const farLess = 4
	round.Steps = p.First()
	if round.Steps != nil {
		return round
	}
	p.weights = p.Goal.weights(p.Estimate)
	p.below, p.above = p.Margins(stats.Confidence)
	lacking := p.Goal.lacking(p.Estimate)
	offers := []offer{p.calendar().upTo(lacking)}
	for _, l := range p.Lines {
		// One offer of each line, because it changes what the others would gain.
		own := []offer{p.untried(l), p.further(l), p.stresses(l), p.repeats(l), p.forRules(l), p.furtherSoaks(l)}
		own = slices.DeleteFunc(own, func(o offer) bool { return o.Steps == nil })
		if len(own) > 0 {
			offers = append(offers, slices.MaxFunc(own, func(a, b offer) int { return cmp.Compare(a.worth(), b.worth()) }).upTo(lacking))
		}
	}
	slices.SortStableFunc(offers, func(a, b offer) int { return cmp.Compare(b.worth(), a.worth()) })
	// The upper bound may be so far off that no work would go to what makes up the estimate.
	var cost float64
	if o, insisted := p.overlooked(); o.Steps != nil && (insisted || o.cost < trial.WorkMin/2) {
		offers = slices.DeleteFunc(offers, func(other offer) bool { return other.Steps != nil && other.Steps[0].Row == o.Steps[0].Row })
		round.Steps, cost = o.Steps, o.cost
		if p.Goal.Excess(p.Estimate) <= 1 {
			return round
		}
	}
	for i, o := range offers {
		o = o.upTo(max(0, lacking))
		roundIsFull := cost >= float64(work) || lacking <= 0
		if i > 0 && (roundIsFull || farLess*o.worth() < offers[0].worth()) {
			break
		}
		round.Steps, round.Incidents, cost = append(round.Steps, o.Steps...), round.Incidents+o.Incidents, cost+o.cost
		lacking -= o.gain
	}
	round.Incidents = min(round.Incidents, max(IncidentsMin, work/EventsPerIncident))
	return round
}

// The extension of a table.
const (
	IncidentsMin      = 10_000 // tell the rate of the usual meetings to a few per cent
	EventsPerIncident = 1      // take as long to simulate as it takes to draw
)

// calendar offers to double the incidents that were drawn. That also gives new ones to lines that have none left.
func (p *Planner) calendar() offer {
	const incidentsMax = 10_000_000
	var undrawn, starved float64
	for _, l := range p.Lines {
		starved += p.weights.above * l.Unlisted / 2
		undrawn = estimate.Hypot(undrawn, l.Undrawn)
		if !l.Calm() && len(l.Waiting()) == 0 {
			below, above := p.margins(l)
			starved += float64((p.narrowing(below, above, 0.5) + float64(p.weights.above*l.Untried) + float64(p.weights.omitted*l.Unseen)) / 2)
		}
	}
	incidents := max(IncidentsMin, min(p.Drawn, incidentsMax))
	gain := p.narrowing(estimate.StandardErrors*undrawn, estimate.StandardErrors*undrawn, 1/math.Sqrt2)
	return offer{Round: Round{Incidents: incidents}, gain: gain + starved, cost: float64(incidents * EventsPerIncident)}
}

// margins returns those of a line that more samples make smaller.
func (p *Planner) margins(l *estimate.Line) (below, above float64) {
	few := 1 + 2/float64(max(1, len(l.Samples))) // Student's t is so much larger
	sampling := estimate.StandardErrors * few * math.Sqrt(max(0, l.Variance-float64(l.Undrawn*l.Undrawn)))
	return estimate.Hypot(sampling, l.Below), estimate.Hypot(sampling, estimate.Hypot(l.Above, p.unsampled(l)))
}

// unsampled is that of a line, or 0 if another has clearly more. Only the largest is in the interval.
func (p *Planner) unsampled(l *estimate.Line) float64 {
	const nearLargest = 0.75 // one step of samples takes the largest down to that
	if l.Unsampled < nearLargest*p.Unsampled {
		return 0
	}
	return l.Unsampled
}

// narrowing returns the gain if a share is left of two margins that add up with the others in squares.
func (p *Planner) narrowing(below, above, left float64) float64 {
	less := func(part, all float64) float64 {
		all = max(all, part)
		return all - math.Sqrt(max(0, float64(all*all)-float64(part*part*(1-float64(left*left)))))
	}
	return float64(p.weights.below*less(below, p.below)) + float64(p.weights.above*less(above, p.above))
}
