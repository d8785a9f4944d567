package trial

import (
	"slices"
	"time"

	"nines/experiments"
	"nines/sim"
)

// stuckReading is the scarcest level of each system that requests can hold beyond their deadline.
type stuckReading struct {
	sent   float64 // counted requests until then
	levels []experiments.Level
}

func (w *watch) leakyLevels() []experiments.Level {
	all := make([]experiments.Level, len(w.world.Systems))
	for i, built := range w.world.Systems {
		for _, l := range w.world.Levels(built.Name, w.now(), w.stage.lag) {
			// A level that is used up shows in the requests. The next one may still fill.
			if known := &all[i]; l.Holds > 0 && (known.Limit <= known.Stuck || l.Stuck < l.Limit && l.Limit < known.Limit) {
				*known = l
			}
		}
	}
	return all
}

func (p *phase) readLevels() {
	if p.stage.leaks {
		p.stuck = append(p.stuck, stuckReading{p.sent, p.leakyLevels()})
	}
}

// levelTrend is how the leaky level of a system has moved in a phase.
type levelTrend struct {
	system  string
	level   experiments.Level
	safe    time.Duration // for which it surely stays below its limit
	mayFill bool          // before the faults are over
	rises   bool          // it is higher than at half the requests
	newHigh bool          // and than at any reading before that, so it does not only waver
}

// levelTrends returns one for each system, or none if no leak could add harm.
func (p *phase) levelTrends() (all []levelTrend) {
	faultless := len(p.inForce) == 0 || p.last()
	nothingToLose := p.latest.share() >= nearlyAll || p.offering == 0
	if len(p.stuck) == 0 || faultless || nothingToLose {
		return nil
	}
	first, now := p.stuck[0], p.stuck[len(p.stuck)-1]
	firstHalf := p.stuck[:max(1, slices.IndexFunc(p.stuck, func(r stuckReading) bool { return 2*r.sent > first.sent+now.sent }))]
	for i, l := range now.levels {
		from := firstHalf[len(firstHalf)-1]
		if l.Stuck == first.levels[i].Stuck {
			from = first
		}
		watched := (now.sent-from.sent)/p.offering - p.stage.lag.Seconds()
		ahead := min(max(p.left+p.later, p.usualLength()), l.Holds-span((now.sent-first.sent)/p.offering))
		safe := timeToLimit(l, from.levels[i].Stuck, span(watched))
		all = append(all, levelTrend{
			system: p.world.Systems[i].Name, level: l, safe: safe, mayFill: safe < ahead,
			rises:   l.Stuck > from.levels[i].Stuck,
			newHigh: !slices.ContainsFunc(firstHalf, func(r stuckReading) bool { return r.levels[i].Stuck >= l.Stuck }),
		})
	}
	return all
}

// fills returns a system in which a level may reach its limit before the faults are over, and for
// how long it surely does not. It notes when one that rises may be full after that.
func (p *phase) fills() (system string, safe time.Duration) {
	p.full = sim.Never
	for _, t := range p.levelTrends() {
		if t.mayFill {
			p.full = p.now().Add(t.safe)
			return t.system, t.safe
		}
		if t.rises && t.safe < t.level.Holds {
			p.full = min(p.full, p.now().Add(t.safe))
		}
	}
	return "", 0
}

// usualLength returns how long most incidents of the faults in force last at most. A short one must
// rule a leak out for these, too.
func (w *watch) usualLength() (longest time.Duration) {
	const means = 2 // exceed 86% of exponential repairs
	for _, c := range w.inForce {
		if m := c.Fault.Mend; m != nil {
			longest = max(longest, span(means*m.Mean()/1e9))
		}
	}
	return longest
}

// timeToLimit returns for how long a level surely stays below its limit, if so many were stuck
// some time ago at the real load. It is Endless for one that has come to rest at its limit.
func timeToLimit(l experiments.Level, before int64, ago time.Duration) time.Duration {
	const (
		unseen = 3 // more could have been expected, although they did not come
		margin = 2 // for chance, and for machines that fill sooner than others
	)
	rise := max(0, l.Stuck-before)
	if l.Stuck >= l.Limit && rise*rise <= l.Stuck {
		return experiments.Endless
	}
	return span(max(0, ago.Seconds()) * float64(max(0, l.Limit-l.Stuck)) / float64(margin*rise+unseen))
}

// leaked returns the doubt about what has been stuck for some time although no fault is in force.
// It would add up until it runs out.
func (w *watch) leaked(since time.Duration) Doubt {
	if !w.stage.leaks || w.err != nil || len(w.inForce) > 0 {
		return Doubt{}
	}
	for _, built := range w.world.Systems {
		for _, l := range w.world.Levels(built.Name, w.now(), max(w.stage.lag, since)) {
			if l.Holds == experiments.Endless && l.Stuck > 0 && !w.isForeseenLeak(built.Name, l.Stuck) {
				return Doubt{More: seconds, Why: leakIn(built.Name), Wants: Never}
			}
		}
	}
	return Doubt{}
}
