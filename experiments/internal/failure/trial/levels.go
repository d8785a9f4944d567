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

// fills returns a system in which a level may reach its limit before the faults are over, and for
// how long it surely does not. It notes when one that rises may be full after that.
func (p *phase) fills() (system string, safe time.Duration) {
	p.full = sim.Never
	faultless := len(p.inForce) == 0 || p.last()
	nothingToLose := p.latest.share() >= nearlyAll || p.offering == 0
	if len(p.stuck) == 0 || faultless || nothingToLose {
		return "", 0
	}
	first, now := p.stuck[0], p.stuck[len(p.stuck)-1]
	half := p.stuck[max(0, slices.IndexFunc(p.stuck, func(r stuckReading) bool { return 2*r.sent > first.sent+now.sent })-1)]
	for i, l := range now.levels {
		from := half
		if l.Stuck == first.levels[i].Stuck {
			from = first
		}
		watched := (now.sent-from.sent)/p.offering - p.stage.lag.Seconds()
		ahead := min(max(p.left+p.later, p.usualLength()), l.Holds-span((now.sent-first.sent)/p.offering))
		if safe = timeToLimit(l, from.levels[i].Stuck, span(watched)); safe < ahead {
			p.full = p.now().Add(safe)
			return p.world.Systems[i].Name, safe
		}
		if rises := l.Stuck > from.levels[i].Stuck; rises && safe < l.Holds {
			p.full = min(p.full, p.now().Add(safe))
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
			if l.Holds == experiments.Endless && l.Stuck > 0 {
				return Doubt{More: seconds, Why: leakIn(built.Name), Wants: Never}
			}
		}
	}
	return Doubt{}
}
