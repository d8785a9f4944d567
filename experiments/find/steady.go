package find

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/verdicts/judge"
	"nines/sim"
	"nines/workloads"
)

// ends tells whether a load has only so much work, and so no long run.
func ends(l experiments.Load, v *experiments.Scenario) bool {
	return l.Script != nil || l.To < v.Window.To
}

// finite tells whether all loads end.
func finite(v *experiments.Scenario) bool {
	return !slices.ContainsFunc(v.Loads, func(l experiments.Load) bool { return !ends(l, v) })
}

// uneven tells whether some load changes with time.
func uneven(v *experiments.Scenario) bool {
	return slices.ContainsFunc(v.Loads, func(l experiments.Load) bool {
		return ends(l, v) || l.From > 0 || l.Open != nil && (l.Open.Surges != nil || l.Open.Curve != nil)
	})
}

// level gives the loads of s their rates of the long run. Those that end in the original are
// silenced and not removed, because a goal may name them among others.
func level(s, original *experiments.Scenario, atPeak bool) {
	for i := range s.Loads {
		l := &s.Loads[i]
		if ends(*original.Load(l.Name), original) {
			l.To = l.From + 1
		}
		if l.Open != nil {
			if atPeak && l.Open.Curve != nil {
				l.Open.PerSecond, l.Open.Curve = l.Open.PerSecond*peak(l.Open.Curve), nil
			}
			l.Open.PerSecond, l.Open.Curve, l.Open.Surges = meanRate(l.Open), nil, nil
		}
	}
}

func peak(c *workloads.Curve) float64 {
	return slices.MaxFunc(c.Levels, func(a, b workloads.Level) int { return cmp.Compare(a.Share, b.Share) }).Share
}

// unseenPeriod returns the longest period of a curve that the scenario's runs do not cover, or 0.
func unseenPeriod(v *experiments.Scenario) (period time.Duration) {
	for _, l := range v.Loads {
		if l.Open != nil && l.Open.Curve != nil && !ends(l, v) && l.Open.Curve.Period > v.Window.Length() {
			period = max(period, l.Open.Curve.Period)
		}
	}
	return period
}

// meanRate takes the curve and the surges that repeat to be independent of each other.
func meanRate(o *workloads.Open) float64 {
	rate := o.PerSecond
	if c := o.Curve; c != nil {
		sum, end := 0.0, c.Period
		for _, l := range slices.Backward(c.Levels) {
			sum, end = sum+float64(l.Share*(end-l.At).Seconds()), l.At
		}
		rate *= sum / c.Period.Seconds()
	}
	for _, s := range o.Surges {
		if s.Every > 0 {
			rate *= 1 + (s.Times-1)*s.For.Seconds()/s.Every.Seconds()
		}
	}
	return rate
}

// bySteadyLoad asks whether a design that meets goals in the scenario's runs keeps that up.
type bySteadyLoad struct {
	climb *Climb
	value float64 // of the path, if the climb has one
	probe *Probe  // nil before the first check
}

// newSteadyLoad takes those of the goals that a steady load can judge. Without any, the question
// is only whether work piles up behind the answers. It returns nil if there is no question.
func newSteadyLoad(o Options, file *experiments.File, v *experiments.Scenario, goals []Goal, written []*document.Node) *bySteadyLoad {
	o.Cost, o.Progress = "", nil
	c, defers := &Climb{options: o, file: file, variant: v, goals: []*document.Node{}}, judge.Defers(v)
	for i, g := range goals {
		goesOn := g.Expression.Args["load"] == "" || slices.ContainsFunc(v.Loads, func(l experiments.Load) bool {
			return !ends(l, v) && slices.Contains(g.Expression.Args.Loads(), l.Name)
		})
		// A count of 0 means the same in runs of any length. Load alone loses only work that waits.
		none := g.lasts() && g.never() && g.Expression.Unit() == experiments.Count && (defers || !judge.IsLoss(g.Expression))
		steady := !g.own && !g.episodic(v) && g.Expression.Unit() != experiments.Judgement
		if goesOn && (none || steady) {
			c.goals, c.limit.Goals = append(c.goals, written[i]), append(c.limit.Goals, g)
		}
	}
	presses := func(l experiments.Load) bool { return !ends(l, v) && (l.Open != nil || defers) }
	if !slices.ContainsFunc(v.Loads, presses) || c.limit.Goals == nil && !defers {
		return nil
	}
	return &bySteadyLoad{climb: c}
}

// steadyLoad returns nil if the goal or the loads are about the scenario's own episode.
func (s *Search) steadyLoad(design *experiments.File, g Goal, written *document.Node) *bySteadyLoad {
	v := design.Variants[0]
	t := newSteadyLoad(s.options, design, v, []Goal{g}, []*document.Node{written})
	if t == nil || g.own || !g.lasts() || g.Expression.Unit() == experiments.Judgement {
		return nil
	}
	c := t.climb
	c.options.AssumeRates = false // the design has them, and a steady run puts them off
	c.options.Work /= int64(min(len(s.valid), few))
	c.answersOnly = g.Expression.Args["load"] != "" && !g.follows()
	c.risks = rareRisks(v)
	c.planSteady()
	return t
}

func (t *bySteadyLoad) check(Goal, float64, bool) (finding, error) {
	f, err := t.advance(t.climb.options.Work)
	f.final = true
	return f, err
}

// differs tells whether the systems change after the beginning of a run.
func (t *bySteadyLoad) differs() bool { return t.probe.warmUp > 0 || t.probe.shortcuts != nil }

// suspect tells whether the steady runs show something that those of the scenario may not.
func (t *bySteadyLoad) suspect() bool {
	p, v := t.probe, t.climb.variant
	for i, e := range p.Estimates {
		g := t.climb.limit.Goals[i]
		tells := p.File.Variants[0].Window.To > v.Window.To
		if unit := g.Expression.Unit(); uneven(v) { // a goal for a rate may count on the peak
			tells = unit == experiments.Share || unit.Time() || !g.AtLeast()
		}
		if tells && e.Method != judge.NoValue && g.excess(e.Value) > 0 {
			return true
		}
	}
	return p.growing || t.differs()
}

// advance looks until there is a verdict, or so much work is done in all. The mean rate of a curve
// must be carried. If the scenario's runs show only a part of it, to carry its peak is enough.
func (t *bySteadyLoad) advance(work int64) (finding, error) {
	c, before, period := t.climb, t.climb.done, unseenPeriod(t.climb.variant)
	f, err := t.atOneRate(work)
	if err == nil && period > 0 && !c.steady.atPeak && f.status != Missed && f.status != Undecided {
		c.steady.atPeak, t.probe = true, nil
		f, err = t.atOneRate(work)
	}
	if c.steady.atPeak && f.status == Missed {
		f.status, f.why = Undecided, "The design cannot sustain its peak load indefinitely, and the runs cover only part of the load curve. Add --set measure.to="+
			sim.FormatDuration(time.Duration(c.variant.Window.From)+period)+" to cover all of it."
		f.remedy = LongerRuns
	}
	f.spent = c.done - before
	return f, err
}

// atOneRate has a verdict only where the long run differs from the beginning.
func (t *bySteadyLoad) atOneRate(work int64) (f finding, err error) {
	c := t.climb
	if t.probe == nil {
		t.probe = &Probe{Candidate: c.candidate(t.value, nil), Value: t.value}
	}
	p := t.probe
	for err = c.look(p); err == nil; {
		if p.Status == Undecided && !p.stuck && t.suspect() && (c.done < work || p.outdated) {
			err = c.look(p)
		} else if p.Status != Missed && c.take(p, judge.Harms) {
			p.again()
		} else if !p.awaited {
			err = c.await(p)
		} else if p.Status == Missed && !p.Overloaded && !t.differs() && t.suspect() && p.Length < c.steady.thorough(p) {
			p.wanted = c.steady.thorough(p) // a cache may have been cold
			err = c.look(p)
		} else {
			break
		}
	}
	f.final = true
	r, refused := err.(refusal)
	switch lacking, lacks := r.error.(noValue); {
	case lacks: // that goal measures what a single fault does
		i := slices.IndexFunc(c.limit.Goals, func(g Goal) bool { return g.Expression.Text == lacking.measure })
		c.goals, c.limit.Goals, t.probe = slices.Delete(c.goals, i, i+1), slices.Delete(c.limit.Goals, i, i+1), nil
		return t.atOneRate(work)
	case refused:
		if all, ok := errors.AsType[*document.Errors](r.error); ok {
			err = errors.New(all.List[0].Message)
		}
		f.status, f.why = Undecided, "The design cannot be run under a constant load: "+err.Error()+". To see whether it keeps up, use nines run with a larger measure.to."
	case err != nil:
		return f, err
	case p.doubt != "":
		f.status, f.why = Undecided, p.doubt
	case p.Overloaded:
		f.status, f.why = Missed, p.overload()
	case p.Status == Missed && (t.suspect() || p.Estimates == nil):
		f.status, f.why = Missed, t.whyMissed()
	case p.Status == Undecided && t.suspect():
		f.status, f.why, f.final = Undecided, "The runs do not show whether the design can sustain the load.", p.stuck
		f.remedy = LargerBudget
	case t.differs():
		f.status = Met
	}
	return f, nil
}

// missed returns the text of the first goal that the probe misses; empty if its numbers show none.
func (t *bySteadyLoad) missed() string {
	for i, e := range t.probe.Estimates {
		if g := t.climb.limit.Goals[i]; e.status(g) == Missed {
			return g.Text
		}
	}
	return ""
}

func (t *bySteadyLoad) whyMissed() string {
	goal := cmp.Or(t.missed(), "The goal")
	if !t.differs() {
		return goal + " is missed if the load continues at its mean rate."
	}
	return t.probe.assumed().After(goal + " is missed once the systems reach a steady state.")
}

// steadyLoad returns the check of a probe whose runs are the scenario's own, or nil.
func (c *Climb) steadyLoad(p *Probe) *bySteadyLoad {
	t := newSteadyLoad(c.options, p.File, p.File.Variants[0], c.limit.Goals, c.goals)
	if t == nil {
		return nil
	}
	// The file has the value already. Other paths may lead into what a steady load leaves out.
	if path := c.limit.Path; strings.HasPrefix(path, "systems.") || strings.Contains(path, ".open") {
		t.climb.limit.Path, t.climb.limit.Unit, t.value = path, c.limit.Unit, p.Value
	}
	t.climb.risks = c.risks
	t.climb.planSteady()
	return t
}

// lookAtEpisode looks at the scenario's own runs, or at the steady load besides them. A probe must
// pass both, and the steady load is decided first, because no run of an overload sees its work end.
func (c *Climb) lookAtEpisode(p *Probe) (err error) {
	if p.Status == Untried && p.Err == nil {
		p.besides = c.steadyLoad(p)
	}
	if p.besides == nil {
		return c.look(p)
	}
	if p.found.status != Undecided {
		waits := slices.ContainsFunc(p.Estimates, func(e Estimate) bool { return e.waits })
		if s := p.File.Variants[0]; waits && s.Window.Drain < drainMax {
			s.Window.Drain, p.samples, p.work = longerDrain(s), nil, 0
		}
		if err := c.look(p); err != nil || p.Status == Missed || p.found.final {
			return err
		}
		p.inRuns = p.Status
	}
	p.Status = Undecided
	if p.found, err = p.besides.advance(0); err != nil {
		return err
	}
	f, steady := p.found, p.besides.probe
	c.done, p.work = c.done+f.spent, p.work+f.spent
	p.Status, p.Overloaded, p.piles = p.inRuns, f.status == Missed && steady.Overloaded, steady.piles
	if f.status == Missed || f.status == Undecided {
		p.Status, p.stuck = f.status, f.final
	}
	about := slices.IndexFunc(c.limit.Goals, func(g Goal) bool { return g.Text == p.besides.missed() })
	if about < 0 {
		about = max(0, slices.IndexFunc(c.limit.Goals, Goal.follows))
	}
	for i := range p.Estimates {
		if e := &p.Estimates[i]; e.LongRun != "" {
			e.LongRun, e.Why = "", ""
		}
	}
	e := &p.Estimates[about]
	e.LongRun, e.Why = f.status, f.why
	return nil
}
