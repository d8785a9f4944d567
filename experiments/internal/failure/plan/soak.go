package plan

import (
	"cmp"
	"math"
	"slices"
	"time"

	"nines/experiments/internal/failure/estimate"
	"nines/experiments/internal/failure/steady"
	"nines/experiments/internal/failure/trial"
	"nines/experiments/internal/platform/grouping"
	"nines/sim/dist"
)

// A soak precedes "met". It goes to the time without faults, and to each state whose time in force
// could exhaust the error budget if all its requests failed.

// Soaking says how much of that is wanted.
type Soaking struct {
	Work  int64         // events for all holds together, unless they need fewer
	Least time.Duration // for which the user wants each state held, whatever that costs; 0: none
}

// The work of soaks.
const (
	SoakWork   = 12_000_000 // of a study with the default budget: about five seconds
	soakRunMax = 4_000_000  // of one hold, which keeps all its requests in memory
)

// state is a part of the year in which the same faults are in force, and the same timers run.
type state struct {
	*estimate.Line
	transient bool          // it is the time in which the systems react, and not the lasting state after that
	minutes   float64       // of a year
	wanted    time.Duration // at the real load
}

// Soaks returns the trials that the estimate lacks before it may be called met, and the minutes a year of
// the states that they watch.
func (p Planner) Soaks() (steps []Step, minutes float64) {
	for _, s := range p.states() {
		var own []Step
		if s.transient {
			own = p.watchTransient(s)
		} else {
			own = p.firstHolds(s)
		}
		if own != nil {
			steps, minutes = append(steps, own...), minutes+s.minutes
		}
	}
	return steps, minutes
}

// spare returns the minutes that the goal leaves, if the estimate is right.
func (p *Planner) spare() float64 {
	const leastOfAllowed = 0.1 // for a soak that the user wants although the goal is missed
	return max(p.Goal.Allowed-p.Minutes, leastOfAllowed*p.Goal.Allowed)
}

// states returns those that need a soak. All others together could not exhaust the error budget.
func (p *Planner) states() (all []state) {
	for _, l := range p.Lines {
		if len(l.Holdable) > 0 {
			all = append(all, state{Line: l, minutes: l.HeldMinutes()})
		}
		if !l.Calm() {
			all = append(all, state{Line: l, transient: true, minutes: l.Often.PerYear * l.Mean(reacting) / 60})
		}
	}
	slices.SortStableFunc(all, func(a, b state) int { return cmp.Compare(b.minutes, a.minutes) })
	for left := 0.0; len(all) > 0 && left+all[len(all)-1].minutes <= p.spare(); all = all[:len(all)-1] {
		left += all[len(all)-1].minutes
	}
	p.allot(all)
	return all
}

// reacting returns the seconds of a sample's fault that were simulated, at any load.
func reacting(s *estimate.Sample) float64 { return min(s.Transient, max(0, s.Length-s.Steady)) }

// allot sets for how long each state is watched. Were outages of a minute to exhaust the error budget in it,
// that time would have three of them. Where the work does not buy so much, the time without faults
// gets at least half, and the other states the same part of what they want.
func (p *Planner) allot(all []state) {
	const outage, expected = time.Minute, 3 // an open breaker's usual wait; chance withholds all three once in 20
	// A lenient goal may be missed by longer outages, and its estimate should be no worse than that of a usual one.
	const threeNines = 0.001 * estimate.Minutes
	spare := min(p.spare(), threeNines)
	var ofFaults float64 // seconds
	for i := range all {
		s := &all[i]
		s.wanted = steady.Span(expected * outage.Seconds() * s.minutes / spare)
		if !s.Calm() {
			ofFaults += s.wanted.Seconds()
		}
	}
	affordable := float64(p.Soaking.Work) / p.Costs.PerSecond
	part := min(1, affordable/2/max(ofFaults, minutesMin))
	for i := range all {
		s := &all[i]
		if s.Calm() {
			s.wanted = min(s.wanted, steady.Span(affordable-float64(part*ofFaults)))
		} else {
			s.wanted = steady.Span(part * s.wanted.Seconds())
		}
		s.wanted = max(s.wanted, min(p.Soaking.Least, steady.Span(60*s.minutes)))
	}
}

// lacking returns how much longer a state must be watched. The time that it wants moves with the estimate,
// so half of that will do once it has had a soak. But the user's time is the least.
func (p *Planner) lacking(s state, watched time.Duration) time.Duration {
	if watched > 0 && watched >= max(s.wanted/2, min(s.wanted, p.Soaking.Least)) {
		return 0
	}
	return s.wanted - watched
}

// firstHolds returns the soaks of a lasting state. Where one cannot stand for all of it, they have its worst case.
func (p *Planner) firstHolds(s state) []Step {
	// A soak that a retry storm has cut short would fare no better again, so its planned time counts. One of a
	// very short fault counts by its work, or else there would be no end of them.
	var planned time.Duration
	for i := range s.Soaks {
		planned += max(s.Soaks[i].Soak.Length, p.setUp())
	}
	length := p.lacking(s, planned)
	if length <= 0 {
		return nil
	}
	models := slices.Clone(s.Holdable)
	strain := func(i int) float64 { return strainOf(&s.Samples[i]) }
	slices.SortStableFunc(models, func(a, b int) int { return cmp.Compare(strain(b), strain(a)) })
	var long, short []int // the short ones come last, because they would allow only a short hold
	for _, i := range models {
		if p.longestHold(s.Line, i) < min(length, steady.Span(s.Often.Length/2)) {
			short = append(short, i)
		} else {
			long = append(long, i)
		}
	}
	return p.holds(s, oneOfEachGroup(s.Line, slices.Concat(long, short)), length, s.SoaksNeeded > 1, 1)
}

// oneOfEachGroup keeps the first sample of each.
func oneOfEachGroup(l *estimate.Line, samples []int) (first []int) {
	for _, same := range grouping.By(samples, func(i int) int { return l.Samples[i].Group }) {
		first = append(first, same[0])
	}
	return first
}

// longestHold returns how long the state of a sample may be held. A state may wear out, so that holding it
// for longer than its fault lasts would show harm that never comes.
func (p *Planner) longestHold(l *estimate.Line, sample int) time.Duration {
	fits := steady.Span(soakRunMax / p.Costs.PerSecond)
	if l.Calm() {
		return fits
	}
	return min(fits, l.Samples[sample].Main.Longest)
}

// setUp returns the time at the real load that costs as much as to bring a state about.
func (p *Planner) setUp() time.Duration {
	return max(1, steady.Span(float64(p.Costs.Trial+p.Costs.Timers)/p.Costs.PerSecond))
}

// holds divides some time among at least so many soaks, whose states are those of some samples in turn.
func (p *Planner) holds(s state, models []int, length time.Duration, worst bool, least int) (steps []Step) {
	const negligible = 0.002 // of the spare minutes, for each rare draw that is not tried
	toFit := int((length-1)/max(1, p.longestHold(s.Line, models[0])) + 1)
	affordable := int(length/p.setUp() + 1) // so that most of the work goes into the holds
	count := max(least, min(max(len(models), toFit), affordable))
	for i := range count {
		model := models[i%len(models)]
		main := s.Samples[model].Main
		soak := trial.Soak{Change: main.Change, Worst: worst, Negligible: negligible * p.spare() / s.minutes}
		soak.Length = min(length/time.Duration(count)+1, p.longestHold(s.Line, model))
		soak.Whole = soak.Length == main.Longest
		effort := steady.Effort{Load: steady.Thin, Patience: s.Patience}
		steps = append(steps, Step{Action: Soak, Row: s.Row, Model: model, Group: s.Samples[model].Group, Effort: effort, Soak: soak})
	}
	return steps
}

// watchTransient returns samples that have the real load for as long as the systems react. A transient
// cannot be held, so it is repeated.
func (p *Planner) watchTransient(s state) []Step {
	each, watched := s.Mean(reacting), 0.0
	for i := range s.Samples {
		if one := &s.Samples[i]; one.Load >= steady.Transients { // it has shown all that a further one would
			watched += each
		} else {
			watched += max(0, reacting(one)-one.Thinned)
		}
	}
	lacking := p.lacking(s, steady.Span(watched)).Seconds()
	// What is less than one transient has had its windows in each sample.
	count := min(int(lacking/each), int(lacking*p.Costs.PerSecond/float64(p.Costs.Trial)))
	steps := p.samples(s.Line, count).Steps
	for i := range steps {
		e := &steps[i].Effort
		e.Load, e.Patience = max(e.Load, steady.Transients), max(e.Patience, min(dist.Saturate(2*p.Costs.PerSecond*each), p.Costs.Patience))
	}
	return steps
}

// furtherSoaks offers as much again as a line has had, in fair soaks, if those have left a doubt.
func (p *Planner) furtherSoaks(l *estimate.Line) (o offer) {
	models := l.Holdable
	if l.SoakAbove+l.SoakDoubt.More == 0 || len(models) == 0 {
		return o
	}
	fair := 0
	for i := range l.Soaks {
		if !l.Soaks[i].Soak.Worst {
			fair++
		}
	}
	turn := fair % len(models)
	models = slices.Concat(models[turn:], models[:turn])
	length := min(l.Held(), steady.Span(float64(p.Costs.Patience)/p.Costs.PerSecond))
	groups, _ := l.Groups()
	least := max(1, max(l.SoaksNeeded, len(groups))-fair)
	if length <= 0 {
		return o
	}
	// Soaks count by their length, and each has one hour. A long one would outweigh the rest of the day.
	if p.Table.Facts.Daily {
		least = max(least, int(float64(fair)*length.Seconds()/l.Held().Seconds()))
	}
	o.Steps = p.holds(state{Line: l, minutes: l.HeldMinutes()}, models[:min(len(models), least)], length, false, least)
	o.cost = float64(p.Costs.PerSecond*length.Seconds()) + float64(float64(len(o.Steps))*float64(p.Costs.Trial))
	left := math.Sqrt(l.Held().Seconds() / (l.Held() + length).Seconds())
	// What is in doubt may turn out to be real, and then raises the lower bound.
	o.gain = p.narrowing(l.SoakBelow, l.SoakAbove, left) + float64(max(p.weights.above, p.weights.below)*l.SoakDoubt.More*(1-left))
	return o
}
