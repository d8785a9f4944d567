package trial

import (
	"time"

	"nines/experiments"
	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/failure/steady"
)

// leakyLevels returns the scarcest level of each system that requests can hold beyond their deadline.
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
		p.seen.Levels = append(p.seen.Levels, steady.LevelReading{Sent: p.sent, Levels: p.leakyLevels()})
	}
}

// usualLength returns how long most incidents of the faults in force last at most. A short one must
// rule a leak out for these, too.
func (w *watch) usualLength() (longest time.Duration) {
	const means = 2 // exceed 86% of exponential repairs
	for _, c := range w.inForce {
		if m := c.Fault.Mend; m != nil {
			longest = max(longest, steady.Span(means*m.Mean()/1e9))
		}
	}
	return longest
}

// leaked returns the doubt about what has been stuck for some time although no fault is in force.
// It would add up until it runs out.
func (w *watch) leaked(since time.Duration) ledger.Doubt {
	if !w.stage.leaks || w.err != nil || len(w.inForce) > 0 {
		return ledger.Doubt{}
	}
	for _, built := range w.world.Systems {
		for _, l := range w.world.Levels(built.Name, w.now(), max(w.stage.lag, since)) {
			if l.Holds == experiments.Endless && l.Stuck > 0 && !w.stage.hazards.HalfOpen.Foresees(w.world, built.Name, l.Stuck) {
				return ledger.Doubt{More: seconds, Why: ledger.LeakIn(built.Name), Wants: ledger.Never}
			}
		}
	}
	return ledger.Doubt{}
}
