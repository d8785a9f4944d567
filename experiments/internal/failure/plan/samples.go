package plan

import (
	"cmp"
	"math"
	"slices"

	"nines/experiments/internal/failure/estimate"
	"nines/experiments/internal/failure/steady"
	"nines/experiments/internal/failure/trial"
	"nines/experiments/stats"
	"nines/sim/dist"
)

// effort returns that of a new sample: the least with which earlier ones have seen all.
func (p *Planner) effort(l *estimate.Line) (e steady.Effort) {
	if l.Calm() {
		e.Sample = p.Costs.Trial / 2 // so that less goes into the warm-up
	} else if p.lacksRequests(l) {
		e.Sample = max(longSample*(p.Costs.Trial+p.Costs.Timers), min(spentOn(l)/longSamplePart, trial.WorkMin))
	}
	if p.isCostly(l) && !l.Any(func(s *estimate.Sample) bool { return s.Load > steady.Thin }) {
		e.Load = steady.Thin
	}
	e.Patience = l.Patience
	if whole := p.against(l, e, l.Often.Exposure); whole.Patience <= p.Costs.Patience {
		return whole
	}
	return e
}

// A long sample costs so many times the rest of its trial, or a part of what its line has had so far.
const longSample, longSamplePart = 4, 8

func spentOn(l *estimate.Line) (events int64) {
	for i := range l.Samples {
		events += l.Samples[i].Events
	}
	return events
}

// lacksRequests tells whether a line's doubt is mostly the share that its samples were too short to
// see, and whether that matters.
func (p *Planner) lacksRequests(l *estimate.Line) bool {
	const matters = 0.25 // of the whole margin
	return p.unsampled(l) > max(l.Above, math.Sqrt(l.Variance), l.Untried, matters*p.above)
}

// against returns the effort that shows a collapse during a fault of some seconds, if the line can have one.
func (p *Planner) against(l *estimate.Line, e steady.Effort, seconds float64) steady.Effort {
	const storm = 1.5 // retries multiply the events before all requests fail
	provocation, _ := l.Provocation()
	switch least := l.LeastLoad(); least {
	case steady.Transients:
		seconds = l.Mean(func(s *estimate.Sample) float64 { return s.Transient })
		fallthrough
	case steady.Throughout, steady.Always:
		e.Load, e.Fragile = least, cmp.Or(provocation.System, "the system")
		e.Patience = max(e.Patience, dist.Saturate(storm*p.Costs.PerSecond*seconds))
	}
	return e
}

// isCostly tells whether the samples of a line begin at a thin load. A meeting has several runs, and
// what matters of it is mostly its lasting state.
func (p *Planner) isCostly(l *estimate.Line) bool {
	const (
		meetingFrom = 50_000 // events of a short trial
		trialsMin   = 3      // in the largest patience, which leaves the budget about 24
	)
	if l.Calm() || p.Goal.EachTrial {
		return false
	}
	return l.Meeting() && p.Costs.Trial > meetingFrom || p.Costs.Trial > max(trial.WorkMin, p.Costs.Patience/trialsMin)
}

// cost returns about how many events a sample of a line takes.
func (p *Planner) cost(l *estimate.Line, e steady.Effort) float64 {
	var events, count float64
	for i := range l.Samples {
		if s := &l.Samples[i]; s.Load >= e.Load && s.Patience <= e.Patience && s.Patience >= e.Patience/2 {
			events, count = events+float64(max(s.Events/2, s.Events-s.Sample)), count+1
		}
	}
	if count > 0 {
		return events/count + float64(e.Sample)
	}
	const runsOfMeeting = 4 // as long as that of one incident
	events = float64(p.Costs.Trial + p.Costs.Timers + e.Sample + e.Patience)
	if l.Meeting() && e.Load > steady.Thin {
		return runsOfMeeting * events
	}
	return events
}

// samples offers up to so many new ones. They go to the groups that lack most, and then to all in proportion.
func (p *Planner) samples(l *estimate.Line, count int) (o offer) {
	const tieBreak = 1e-6
	if !l.Calm() {
		count = min(count, len(l.Waiting()))
	}
	shares, counts := l.Groups()
	lacking, effort := slices.Clone(l.Lacking), p.effort(l)
	for range count {
		need := func(g int) float64 {
			return (lacking[g] + float64(tieBreak*shares[g])) / (float64(counts[g]) + tieBreak)
		}
		best := 0
		for g := range shares {
			if need(g) > need(best) {
				best = g
			}
		}
		counts[best], lacking[best] = counts[best]+1, 0
		o.Steps = append(o.Steps, Step{Action: Sample, Row: l.Row, Group: best, Effort: effort})
	}
	o.cost = float64(float64(count) * p.cost(l, effort))
	return o
}

// untried offers samples of the targets and lengths that a line has not had.
func (p *Planner) untried(l *estimate.Line) offer {
	untried := stats.Sum(l.Lacking)
	if untried == 0 {
		return offer{}
	}
	n, open := len(l.Samples), 0
	for _, minutes := range l.Lacking {
		if minutes > 0 {
			open++
		}
	}
	count, removed := min(open, max(estimate.Enough, n)), 1.0
	switch _, counts := l.Groups(); {
	case n == 0 && l.Class == nil: // one tells little of the others
		count = estimate.Enough
		removed = 1 - estimate.UnseenIn(estimate.Enough)
	case slices.Min(counts) > 0 && open == len(counts): // a further incident is seldom the longest
		count = max(count, n/2)
		removed = float64(count) / float64(n+count)
	default:
		removed = float64(count) / float64(open)
	}
	o := p.samples(l, count)
	o.gain = removed * (float64(p.weights.above*untried) + float64(p.weights.below*l.Guessed)) * float64(len(o.Steps)) / float64(count)
	if n == 0 {
		o.gain += float64(p.weights.omitted * l.Unprovoked / 2)
	}
	return o
}

// further offers the samples that a line needs, or else half as many again.
func (p *Planner) further(l *estimate.Line) offer {
	const leftOfBounds = 0.2 // by the variance that takes their place, about
	n := len(l.Samples)
	if n == 0 {
		return offer{}
	}
	count, spent := (n+1)/2, float64(spentOn(l))
	if p.lacksRequests(l) {
		const partOfSpent = 3 // long samples are costly, so the work grows in smaller steps
		count = 1 + int(spent/partOfSpent/p.cost(l, p.effort(l)))
	}
	if n < l.Needed {
		count = min(l.Needed-n, max(estimate.Enough, 2*n+1))
	}
	o := p.samples(l, count)
	o.divisible = n >= l.Needed
	then := n + len(o.Steps)
	unseenLeft := estimate.UnseenIn(float64(then)) / estimate.UnseenIn(float64(n))
	left := math.Sqrt(float64(n) / float64(then))
	if n < l.Needed && then >= l.Needed {
		left = leftOfBounds
	} else if l.Calm() || p.lacksRequests(l) { // these go by the requests
		unseenLeft = spent / (spent + o.cost)
	}
	below, above := p.margins(l)
	mostlyBounds := 2*max(l.Above, p.unsampled(l)) > above || 2*l.Below > below && n >= l.Needed
	if mostlyBounds { // these fall with n, and sampling error only with its root
		left = min(left, unseenLeft)
	}
	unseen := float64(p.weights.omitted*l.Unseen) + float64(p.weights.above*(l.Unwitnessed+l.Guessed))
	o.gain = p.narrowing(below, estimate.Hypot(above, p.Table.Unexplored(l)), left) + float64((1-unseenLeft)*unseen)
	return o
}

// forRules offers the samples without which a rule that is judged in each trial stays undecided.
func (p *Planner) forRules(l *estimate.Line) (o offer) {
	if !p.Goal.EachTrial {
		return o
	}
	o = p.samples(l, max(0, p.Table.NeededForRules(l)-len(l.Samples)))
	for i := 0; i < len(l.Samples) && o.Steps == nil; i++ {
		if effort, ok := p.deeper(l, i); ok && l.Samples[i].Unawaited {
			o.Steps, o.cost = []Step{{Action: Repeat, Row: l.Row, Model: i, Effort: effort}}, float64(l.Samples[i].Events+effort.Patience)
		}
	}
	o.gain = max(p.Goal.Allowed, p.Minutes, p.Goal.Width) // as much as a verdict is worth
	return o
}

// overlooked offers samples of the overlooked line that could cost most.
func (p *Planner) overlooked() (o offer, insisted bool) {
	var most float64
	for _, l := range p.Lines {
		insists := p.Goal.insistsOn(p.Estimate, l)
		if could := l.Often.PerYear * l.Often.Length; could > most && (insists || !l.Calm()) && overlooked(p.Estimate, l) {
			o, most, insisted = p.samples(l, estimate.Enough-1), could, insists
		}
	}
	return o, insisted
}
