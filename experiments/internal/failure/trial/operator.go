package trial

import (
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/failure/steady"
	"nines/experiments/internal/scenarios/faultrate"
	"nines/experiments/internal/verdicts/caveat"
	"nines/sim"
)

// An operator ends faults before the calendar does. Each act begins a new phase. Alerts and
// operator go through skipped time too, and the skip ends when the operator acts.

// findOperator learns which faults somebody ends.
func (s *Stage) findOperator(w *experiments.World) {
	operator := w.Operator()
	if operator == nil {
		return
	}
	for i := range s.Scenario.Faults {
		f := &s.Scenario.Faults[i]
		if can, chance := operator.Ends(f); can && (faultrate.Has(*f) || f.Follows != "") {
			if s.Mistakes == nil {
				s.Mistakes = make(map[*experiments.Fault]float64)
			}
			s.Mistakes[f] = chance
			s.scrapes, s.Paging = operator.Times()
		} else if can && f.IsAlways(s.Scenario.Window) {
			s.remark(caveat.About(caveat.NotRescued, f.Name))
		}
	}
}

func (s *Stage) canEnd(f *experiments.Fault) bool {
	_, can := s.Mistakes[f]
	return can
}

// shift follows the operator through one run.
type shift struct {
	operator     experiments.Operator            // nil: nobody ends a risk
	assigned     map[uint64]*experiments.Episode // by the number of the blow
	mistakeDrawn bool                            // a mistake was drawn for one of them
	acts         int64                           // that phases have followed
	relieved     bool                            // the operator has ended all that matters
}

// beginShift keeps the operator away from all faults but those of the trial.
func (w *watch) beginShift() {
	if operator := w.world.Operator(); operator != nil {
		operator.Direct()
		if w.stage.Mistakes != nil {
			w.operator, w.assigned = operator, make(map[uint64]*experiments.Episode)
		}
	}
}

// assign tells the operator of a blow that has just fallen.
func (w *watch) assign(c change) {
	if w.stage.canEnd(c.Fault) && w.stress == nil { // under stress, the fault must last
		p := w.world.Episodes[len(w.world.Episodes)-1]
		w.assigned[c.number], w.mistakeDrawn = p, w.mistakeDrawn || c.errs
		w.operator.Assign(p, c.errs)
	}
}

// cutShort tells whether the operator has ended the blow of a change.
func (w *watch) cutShort(c change) bool {
	p := w.assigned[c.number]
	return p != nil && !w.world.InForce(p)
}

func (w *watch) duty() (d experiments.Duty) {
	if w.operator != nil {
		return w.operator.Duty()
	}
	return d
}

// acted tells whether the operator has changed something since the phase began.
func (w *watch) acted() bool { return w.duty().Acts != w.acts }

// passActs lets a phase go by, and begins it anew after each act of the operator. No phase is the
// last one while a mistake is in force.
func (p phase) passActs() (quiet bool) {
	for p.err == nil {
		one := p
		if d := p.duty(); p.last() && d.Mistaken {
			one.left = max(1, d.Next)
		}
		quiet = one.pass()
		if !p.acted() && one.last() == p.last() {
			return quiet && !p.duty().Mistaken
		}
		p.acts, p.inForce = p.duty().Acts, slices.DeleteFunc(p.inForce, p.cutShort)
		p.noteChange()
		if !p.last() {
			p.left, p.relieved = one.left, !p.pending()
			if p.left <= 0 || p.relieved {
				break
			}
		}
	}
	return false
}

// needsAlerts tells whether it matters when alerts fire and clear.
func (p *phase) needsAlerts() bool { return p.awaited || p.duty().Waiting > 0 }

// extrapolate lets the monitor learn how its series go on through skipped time, and tells whether it is sure.
func (p *phase) extrapolate(v *steady.View) (sure bool) {
	var steadyFor time.Duration
	if v.SteadyFrom > 0 {
		steadyFor = v.Now.Sub(v.SteadyFrom)
	}
	return p.operator.Extrapolate(steadyFor, v.Mixed())
}

// skip skips the rest of the phase, or the time until the operator acts. A share of the requests
// fails meanwhile. It returns how much time that was.
func (p *phase) skip(share float64) (skipped time.Duration) {
	skipped = p.left
	at := p.place()
	if p.needsAlerts() || p.duty().Busy {
		p.extrapolate(p.view())
		p.during(func() { skipped = p.operator.Skip(p.left) })
	}
	p.assume(at, ledger.Skipped, share, skipped)
	p.noteSkipped(skipped, share)
	p.out.Steady, p.skipped = p.out.Steady+p.worth(skipped), time.Duration(sim.Time(p.skipped).Add(skipped))
	p.spend(skipped)
	p.assumeTraffic(skipped, 0)
	p.ageConnections(skipped)
	return skipped
}

// during does something in an event.
func (w *watch) during(do func()) {
	if e := w.world.Engine; w.err == nil {
		e.ScheduleAs(sim.NewCause(e.Source("operator", sim.NoEntity), e.Processed()), e.Now(), experiments.Calling(do), sim.Event{Kind: e.Kind("time is skipped")})
		w.advance(0)
	}
}

// endShift notes the doubt of alerts that may have been firing before the trial. The operator
// would then have come sooner.
func (w *watch) endShift() {
	if len(w.assigned) > 0 && w.out.flawed && w.duty().Restless {
		w.doubt(ledger.Doubt{Less: max(0, w.harm().Seconds), Why: ledger.WhyFalseAlerts, Wants: ledger.Never})
	}
}
