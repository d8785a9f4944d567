package find

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"nines/experiments/year"
)

// This file chooses the next step of a Climb, the search for the highest value that meets the goals. A
// probe is one value of the searched setting, such as a request rate. A look is one batch of runs of a
// probe. To confirm a probe is to recheck its verdict with longer runs; Climb.overturned records that
// this has reversed a verdict. Climb.steady is nil if the scenario runs as written, instead of under a
// constant load.
//
// Work is counted in simulated events: Climb.done is spent, and Options.Work is the limit. steadyFirst
// is the number of runs in a first look.

// Widths of the bracket, as the ratio of its upper end to its lower end. They are heuristics that
// trade precision for time: the closer a value is to the limit, the more runs its verdict needs.
const (
	ratioWanted     = 1.04 // the bisection stops here
	ratioMax        = 1.05 // still accepted as an answer
	ratioRough      = 1.15 // narrow enough to measure the warm-up early
	ratioMin        = 1.01 // a smaller gap between two probes is not split
	ratioUnrunnable = 4    // enough if the upper end is a request rate that cannot be simulated
)

// How the search moves until it has both ends of a bracket. All values are heuristics.
const (
	stepDown                 = 4      // divisor of the lowest value
	stepUp                   = 2      // factor for a setting that is not part of a workload
	loadStepMin, loadStepMax = 1.3, 8 // range of the factor for a workload
	targetUtilisation        = 1.05   // that factor aims just beyond saturation
	idleUtilisation          = 0.02   // below this, less load cannot help
	idleProbesMin            = 3      // probes before idleness ends the descent
	descentProbesMax         = 10     // probes after which the descent ends in any case
	undecidableProbesMax     = 4      // undecidable probes after which the search gives up
)

// How a search divides its simulation limit, Options.Work. Each value divides that limit, and is a
// heuristic.
const (
	expensiveDivisor = 4 // a search that has spent more than this counts as expensive
	quotaDivisor     = 4 // the most that checking an exhausted quota may spend
	yearMinDivisor   = 4 // the least that the year of one probe is offered
	yearMaxDivisor   = 3 // a year that has spent more than this is not refined further
	overrunDivisor   = 2 // how far the limit may be exceeded to confirm an answer
)

// nextStep returns the probe to work on and what to do with it. The probe is nil when the search is
// over. Narrowing the bracket normally comes before confirming its ends.
func (c *Climb) nextStep() (*Probe, func(*Probe) error) {
	end := c.unconfirmed()
	if end != nil && c.confirmsEarly(end) {
		return end, c.confirm
	}
	switch open := c.choose(); {
	case open == nil:
		return end, c.confirm
	case c.steady == nil:
		return open, c.lookAsWritten
	default:
		return open, c.look
	}
}

// confirmsEarly reports whether to confirm an end of the bracket before narrowing it further. An
// expensive search must not spend all its work near a limit that holds only during the warm-up.
func (c *Climb) confirmsEarly(end *Probe) bool {
	if c.overturned {
		return true
	}
	best, next, _ := c.bracket()
	nearLimit := end == best && c.isNarrow(best, next, ratioRough)
	lacksWarmUp := c.steady != nil && (!end.warmUpKnown || end.samplesOutdated) // outdated: run with earlier settings
	expensive := c.done > c.options.Work/expensiveDivisor
	return nearLimit && lacksWarmUp && expensive
}

// bracket returns the lowest probe that misses the goals (next), the highest probe below it that
// meets them (best), and the probes between the two. Either end may be nil. A value above the start
// that cannot be run also serves as next.
func (c *Climb) bracket() (best, next *Probe, between []*Probe) {
	for _, p := range c.limit.Probes {
		switch {
		case p.Status == Missed, p.Err != nil && p.Value > c.start:
			return best, p, between
		case p.Status == Met:
			best, between = p, nil
		default:
			between = append(between, p)
		}
	}
	return best, nil, between
}

// isNarrow reports whether both ends exist, and are within the given ratio or are consecutive
// integers.
func (c *Climb) isNarrow(best, next *Probe, ratio float64) bool {
	if best == nil || next == nil {
		return false
	}
	if next.Err != nil && strings.HasSuffix(c.limit.Path, ".open") { // the searched setting is a request rate
		ratio = ratioUnrunnable // the simulator's own limit is not worth locating exactly
	}
	consecutive := c.integer && next.Value == best.Value+1
	return next.Value <= ratio*best.Value || consecutive
}

// choose returns the probe for the next look, adding one if needed, or nil if the bisection is
// over. A value right at the limit can never be decided. So two probes are kept open at a time, of
// which at least one is some way from the limit.
func (c *Climb) choose() *Probe {
	best, next, between := c.bracket()
	switch {
	case c.limit.Probes == nil:
		return c.add(c.start)
	case c.isNarrow(best, next, ratioWanted), c.done >= c.options.Work:
		return nil
	}
	open := slices.DeleteFunc(slices.Clone(between), func(p *Probe) bool {
		undecidable := p.Err != nil || p.undecidable
		return undecidable || c.done+c.nextLookWork(p) > c.options.Work
	})
	allUndecidable := len(between) >= undecidableProbesMax && !slices.ContainsFunc(between, func(p *Probe) bool { return !p.undecidable })
	stuckAtLowValues := allUndecidable && between[0].Value < c.start/stepDown
	if best == nil && stuckAtLowValues {
		return nil // the goal cannot be evaluated at any value
	}
	if len(open) < 2 {
		if p := c.add(c.nextValue(best, next, between)); p != nil {
			return p
		}
	}
	if len(open) == 0 {
		return nil
	}
	return slices.MinFunc(open, func(a, b *Probe) int { return cmp.Compare(c.workToDecide(a), c.workToDecide(b)) })
}

// workToDecide estimates how much more work p needs for a verdict.
func (c *Climb) workToDecide(p *Probe) int64 {
	const closeCallFactor = 8 // about three more doublings of the runs; heuristic
	for i, e := range p.Estimates {
		// excess is by how much a value misses the goal, and is negative if it meets it.
		goalInMiddleHalf := math.Abs(c.limit.Goals[i].excess(e.Value)) < (e.High-e.Low)/4
		if goalInMiddleHalf && p.Runs > steadyFirst {
			return closeCallFactor * c.nextLookWork(p)
		}
	}
	return c.nextLookWork(p)
}

// nextValue returns a new value to try, or 0 if none would help. It steps outward while an end of
// the bracket is missing, and bisects after that.
func (c *Climb) nextValue(best, next *Probe, between []*Probe) float64 {
	all := c.limit.Probes
	lowest, highest := all[0], all[len(all)-1]
	idle := len(all) >= idleProbesMin && lowest.topUtilisation() < idleUtilisation
	smallestInteger := c.integer && lowest.Value == 1
	atBottom := idle || len(all) >= descentProbesMax || smallestInteger
	undecidable := best == nil && lowest.undecidable && lowest.Status == Undecided
	canRise := next == nil && highest.Err == nil
	canFall := best == nil && lowest.Err == nil && !atBottom
	switch {
	case undecidable && len(all) < undecidableProbesMax: // more load would not help to decide
		return lowest.Value / stepDown
	case canRise && !strings.HasPrefix(c.limit.Path, "load."):
		return stepUp * highest.Value
	case canRise: // utilisation is roughly proportional to load
		return highest.Value * max(loadStepMin, min(targetUtilisation/firstUtilisation(highest.Busy), loadStepMax))
	case canFall:
		return lowest.Value / stepDown
	}
	return bisect(best, next, between)
}

// bisect returns the geometric middle of the bracket. If there are undecided probes inside it, it
// splits the wider of the two gaps between them and the ends. It returns 0 if that gap is too small.
func bisect(best, next *Probe, between []*Probe) float64 {
	from, to := best, next
	if between != nil {
		first, last := between[0], between[len(between)-1]
		useUpperGap := best == nil || next != nil && next.Value/last.Value > first.Value/best.Value
		if useUpperGap {
			from = last
		} else {
			to = first
		}
	}
	splittable := from != nil && to != nil && to.Value >= ratioMin*from.Value
	if !splittable {
		return 0
	}
	return math.Sqrt(from.Value * to.Value)
}

// add inserts a probe, keeping Probes sorted. Every value but the first is rounded to three
// significant digits, for readability. It returns nil if the value is 0 or has already been tried.
func (c *Climb) add(value float64) *Probe {
	if value == 0 {
		return nil
	}
	if c.limit.Probes != nil {
		value, _ = strconv.ParseFloat(strconv.FormatFloat(value, 'g', 3, 64), 64)
	}
	find := func(p *Probe, value float64) int { return cmp.Compare(p.Value, value) }
	if c.integer {
		value = max(1, math.Round(value))
		if _, tried := slices.BinarySearchFunc(c.limit.Probes, value, find); tried {
			value++
		}
	}
	i, tried := slices.BinarySearchFunc(c.limit.Probes, value, find)
	if tried {
		return nil
	}
	p := &Probe{Candidate: c.candidate(value, nil), Value: value}
	p.Status = Untried
	c.limit.Probes = slices.Insert(c.limit.Probes, i, p)
	return p
}

// unconfirmed returns an end of the bracket that still needs confirming and whose next step fits
// the simulation limit, or nil. If only confirmation is missing for an answer, the limit may be
// exceeded by half.
func (c *Climb) unconfirmed() *Probe {
	best, next, between := c.bracket()
	room := c.options.Work + year.WorkMin - c.done // WorkMin: what a first yearly estimate may always spend
	allMissed := best == nil && between == nil
	if c.isNarrow(best, next, ratioMax) || allMissed {
		room += c.options.Work / overrunDivisor
	}
	for _, p := range []*Probe{best, next} {
		if p == nil || c.confirmed(p) {
			continue
		}
		affordable := room > 0 && (!c.needsLongerRuns(p) || c.nextLookWork(p) <= room)
		if affordable {
			return p
		}
	}
	return nil
}
