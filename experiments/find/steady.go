package find

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/scenarios/traits"
	"nines/experiments/internal/vocabulary/contract"
	"nines/experiments/internal/vocabulary/fates"
	"nines/sim"
	"nines/workloads"
)

// This file checks whether a design can sustain its load indefinitely. A probe holds the runs at one
// load, and a look adds a batch of runs. A shortcut is a setting that starts a run in its long-term
// state; one that Harms, such as an exhausted quota, can only make results worse. A finding is the
// verdict of the check, and is final if more work (simulated events) cannot change it. The simulation
// limit is divided among the designs, into at most `few` shares.
//
// Goal.own marks an invariant of the scenario that the user did not name as a goal. Goal.never reports
// whether a single run can refute a goal, and Goal.excess by how much a value misses it. Judgement is
// the unit of a pass/fail check.

// endsEarly reports whether a workload is a script or stops before the run does. It then has no steady
// state.
func endsEarly(l experiments.Load, v *experiments.Scenario) bool {
	return l.Script != nil || l.To < v.Window.To
}

// finite reports whether all workloads end.
func finite(v *experiments.Scenario) bool {
	return !slices.ContainsFunc(v.Loads, func(l experiments.Load) bool { return !endsEarly(l, v) })
}

// variesOverTime reports whether the load of some workload is not constant during a run.
func variesOverTime(v *experiments.Scenario) bool {
	return slices.ContainsFunc(v.Loads, func(l experiments.Load) bool {
		partOfRun := endsEarly(l, v) || l.From > 0
		rateVaries := l.Open != nil && (l.Open.Surges != nil || l.Open.Curve != nil)
		return partOfRun || rateVaries
	})
}

// flattenLoads gives each workload of s a constant rate: its long-term mean, or with atPeak the
// peak of its curve. Workloads that end in the original are silenced instead of removed, because a
// goal may name them.
func flattenLoads(s, original *experiments.Scenario, atPeak bool) {
	for i := range s.Loads {
		l := &s.Loads[i]
		if endsEarly(*original.Load(l.Name), original) {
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

// unseenPeriod returns the longest period of a load curve that is longer than the scenario's runs,
// or 0.
func unseenPeriod(v *experiments.Scenario) (period time.Duration) {
	for _, l := range v.Loads {
		followsCurve := l.Open != nil && l.Open.Curve != nil && !endsEarly(l, v)
		if followsCurve && l.Open.Curve.Period > v.Window.Length() {
			period = max(period, l.Open.Curve.Period)
		}
	}
	return period
}

// meanRate returns the long-term mean request rate. It ignores one-off surges, and assumes that
// recurring surges are independent of the load curve.
func meanRate(o *workloads.Open) float64 {
	rate := o.PerSecond
	if c := o.Curve; c != nil {
		sum, end := 0.0, c.Period
		for _, l := range slices.Backward(c.Levels) {
			sum, end = sum+float64(l.Share*(end-l.At).Seconds()), l.At // from At on, the rate is this Share of PerSecond
		}
		rate *= sum / c.Period.Seconds()
	}
	for _, s := range o.Surges {
		if s.Every > 0 {
			// In each period Every, the rate is multiplied by Times for the duration For.
			rate *= 1 + (s.Times-1)*s.For.Seconds()/s.Every.Seconds()
		}
	}
	return rate
}

// bySteadyLoad checks that a design which meets its goals in the scenario's own runs also meets
// them indefinitely under a constant load. It reuses the steady-state runs of a Climb (the search for
// the highest value of a setting), with a single probe and no bisection.
type bySteadyLoad struct {
	climb *Climb
	value float64 // of the searched setting (the climb's Path), if there is one
	probe *Probe  // nil before the first check
}

// newSteadyLoad returns a check of those goals that have a meaning under a constant load. written
// holds the same goals as text. If no goal qualifies, the check only looks for a growing backlog of
// asynchronous work. It returns nil if there is nothing to check.
func newSteadyLoad(o Options, file *experiments.File, v *experiments.Scenario, goals []Goal, written []*document.Node) *bySteadyLoad {
	o.Cost, o.Progress = "", nil
	c := &Climb{options: o, file: file, variant: v, goals: []*document.Node{}}
	hasAsyncWork := fates.Defers(v)
	for i, g := range goals {
		goesOn := g.Expression.Args["load"] == "" || slices.ContainsFunc(v.Loads, func(l experiments.Load) bool {
			return !endsEarly(l, v) && slices.Contains(g.Expression.Args.Loads(), l.Name)
		})
		// A count of 0 means the same in runs of any length. Load alone can lose only queued work.
		zeroCount := g.mustHoldIndefinitely() && g.never() && g.Expression.Unit() == experiments.Count
		loadCanViolate := zeroCount && (hasAsyncWork || !contract.IsLoss(g.Expression))
		// dependsOnRun: the goal's meaning depends on the run length or on a one-off fault.
		steady := !g.own && !g.dependsOnRun(v) && g.Expression.Unit() != experiments.Judgement
		applies := loadCanViolate || steady
		if goesOn && applies {
			c.goals = append(c.goals, written[i])
			c.limit.Goals = append(c.limit.Goals, g)
		}
	}
	canOverload := func(l experiments.Load) bool { return !endsEarly(l, v) && (l.Open != nil || hasAsyncWork) }
	nothingToCheck := c.limit.Goals == nil && !hasAsyncWork
	if !slices.ContainsFunc(v.Loads, canOverload) || nothingToCheck {
		return nil
	}
	return &bySteadyLoad{climb: c}
}

// steadyLoad returns the constant-load check of one goal for a design, or nil if the goal or the
// workloads apply only to the scenario's own runs.
func (s *Search) steadyLoad(design *experiments.File, g Goal, written *document.Node) *bySteadyLoad {
	v := design.Variants[0]
	t := newSteadyLoad(s.options, design, v, []Goal{g}, []*document.Node{written})
	ownRunsSuffice := g.own || !g.mustHoldIndefinitely() || g.Expression.Unit() == experiments.Judgement
	if t == nil || ownRunsSuffice {
		return nil
	}
	c := t.climb
	c.options.AssumeRates = false // the design already has the faults with assumed rates, and steady-state runs disable them
	c.options.Work /= int64(min(len(s.valid), few))
	// Of a workload's measures, only fulfilled (the share of requests whose work completes) makes a
	// backlog of asynchronous work count as overload.
	c.ignoreAsync = g.Expression.Args["load"] != "" && !g.isFulfilled()
	c.rareFaults = rareFaultsOf(v)
	c.planSteadyState()
	return t
}

// check implements longRun. The first call may use the design's whole share of the work, so its
// finding is final.
func (t *bySteadyLoad) check(Goal, float64, bool) (finding, error) {
	f, err := t.advance(t.climb.options.Work)
	f.final = true
	return f, err
}

// changesOverTime reports whether the steady state differs from the start of a run: reaching it
// took a warm-up or a shortcut.
func (t *bySteadyLoad) changesOverTime() bool { return t.probe.warmUp > 0 || t.probe.shortcuts != nil }

// showsNewProblem reports whether the steady-state runs hint at a problem that the scenario's own
// runs could have missed. Only then are they worth refining, or allowed to change a verdict.
func (t *bySteadyLoad) showsNewProblem() bool {
	p, v := t.probe, t.climb.variant
	for i, e := range p.Estimates {
		g := t.climb.limit.Goals[i]
		informative := p.File.Variants[0].Window.To > v.Window.To
		if unit := g.Expression.Unit(); variesOverTime(v) { // a minimum throughput may be reachable only at peak load
			informative = unit == experiments.Share || unit.Time() || !g.AtLeast()
		}
		looksMissed := e.Method != judge.NoValue && g.excess(e.Value) > 0
		if informative && looksMissed {
			return true
		}
	}
	return p.backlogGrows || t.changesOverTime()
}

// advance continues the check until it has a verdict or its total work reaches the given amount.
//
// The design must sustain the mean rate. If the scenario's runs cover only part of a load curve,
// the peak rate is tried too. Failing there leaves the design undecided, not missed, because a real
// peak ends and a queue may absorb it.
func (t *bySteadyLoad) advance(work int64) (finding, error) {
	c, before, period := t.climb, t.climb.done, unseenPeriod(t.climb.variant)
	f, err := t.atOneRate(work)
	passed := err == nil && f.status != Missed && f.status != Undecided
	peakUntested := period > 0 && !c.steady.atPeak
	if passed && peakUntested {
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

// refine takes one look at the probe, and continues while another step could change the finding.
func (t *bySteadyLoad) refine(work int64) error {
	c, p := t.climb, t.probe
	err := c.look(p)
	for err == nil {
		worthDeciding := p.Status == Undecided && !p.undecidable && t.showsNewProblem()
		mayContinue := c.done < work || p.samplesOutdated
		switch {
		case worthDeciding && mayContinue:
			err = c.look(p)
		case p.Status != Missed && c.addShortcuts(p, traits.Harms):
			p.invalidate()
		case !p.warmUpKnown:
			err = c.measureWarmUp(p)
		case t.mayBeColdStart():
			p.wantedLength = c.steady.fullLength(p)
			err = c.look(p)
		default:
			return nil
		}
	}
	return err
}

// mayBeColdStart reports whether the probe may have missed a goal only because its runs were too
// short to warm up a cache.
func (t *bySteadyLoad) mayBeColdStart() bool {
	p := t.probe
	unexplainedMiss := p.Status == Missed && !p.Overloaded && !t.changesOverTime()
	return unexplainedMiss && t.showsNewProblem() && p.Length < t.climb.steady.fullLength(p)
}

// atOneRate runs the check at the current rate, mean or peak. The status of the finding is empty if
// the steady state adds nothing to the scenario's own runs.
func (t *bySteadyLoad) atOneRate(work int64) (f finding, err error) {
	c := t.climb
	if t.probe == nil {
		t.probe = &Probe{Candidate: c.candidate(t.value, nil), Value: t.value}
	}
	p := t.probe
	err = t.refine(work)
	f.final = true
	r, refused := err.(refusal)
	switch lacking, lacks := r.error.(noValue); {
	case lacks: // the goal has no value without the one-off faults, so retry without that goal
		i := slices.IndexFunc(c.limit.Goals, func(g Goal) bool { return g.Expression.Text == lacking.measure })
		c.goals = slices.Delete(c.goals, i, i+1)
		c.limit.Goals = slices.Delete(c.limit.Goals, i, i+1)
		t.probe = nil
		return t.atOneRate(work)
	case refused:
		if all, ok := errors.AsType[*document.Errors](r.error); ok {
			err = errors.New(all.List[0].Message)
		}
		f.status, f.why = Undecided, "The design cannot be run under a constant load: "+err.Error()+". To see whether it keeps up, use nines run with a larger measure.to."
	case err != nil:
		return f, err
	case p.whyUnconfirmed != "":
		f.status, f.why = Undecided, p.whyUnconfirmed
	case p.Overloaded:
		f.status, f.why = Missed, p.whyOverloaded()
	case p.Status == Missed && (t.showsNewProblem() || p.Estimates == nil):
		f.status, f.why = Missed, t.whyMissed()
	case p.Status == Undecided && t.showsNewProblem():
		f.status, f.why, f.final = Undecided, "The runs do not show whether the design can sustain the load.", p.undecidable
		f.remedy = LargerBudget
	case t.changesOverTime():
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

// whyMissed returns the sentence that explains a miss, followed by the shortcuts that were used.
func (t *bySteadyLoad) whyMissed() string {
	goal := cmp.Or(t.missed(), "The goal")
	if !t.changesOverTime() {
		return goal + " is missed if the load continues at its mean rate."
	}
	return t.probe.shortcutCaveat().After(goal + " is missed once the systems reach a steady state.")
}

// steadyLoad returns the constant-load check for a probe whose scenario is run as written, or nil
// if there is nothing to check.
func (c *Climb) steadyLoad(p *Probe) *bySteadyLoad {
	t := newSteadyLoad(c.options, p.File, p.File.Variants[0], c.limit.Goals, c.goals)
	if t == nil {
		return nil
	}
	// p.File already has the value. Other paths are not set again, because they may point into a
	// fault or script that steady-state runs remove.
	if path := c.limit.Path; strings.HasPrefix(path, "systems.") || strings.Contains(path, ".open") {
		t.climb.limit.Path, t.climb.limit.Unit, t.value = path, c.limit.Unit, p.Value
	}
	t.climb.rareFaults = c.rareFaults
	t.climb.planSteadyState()
	return t
}

// lookAsWritten is look for a search that runs the scenario as written. A probe must pass both
// these runs and its constant-load check. While that check is undecided, it gets all the work:
// under overload, no number of runs would see the queued work finish.
func (c *Climb) lookAsWritten(p *Probe) (err error) {
	if p.Status == Untried && p.Err == nil {
		p.steadyCheck = c.steadyLoad(p)
	}
	if p.steadyCheck == nil {
		return c.look(p)
	}
	if p.steadyFinding.status != Undecided {
		if s := p.File.Variants[0]; p.hasUnfinishedWork() && s.Window.Drain < drainMax {
			s.Window.Drain, p.samples, p.work = longerDrain(s), nil, 0 // start again, with more time for that work to finish
		}
		if err := c.look(p); err != nil {
			return err
		}
		if p.Status == Missed || p.steadyFinding.final {
			return nil
		}
		p.ownStatus = p.Status
	}
	p.Status = Undecided
	const noExtraWork = 0 // the check takes only the steps that it cannot skip
	if p.steadyFinding, err = p.steadyCheck.advance(noExtraWork); err != nil {
		return err
	}
	f, steady := p.steadyFinding, p.steadyCheck.probe
	c.done, p.work = c.done+f.spent, p.work+f.spent
	p.Status = p.ownStatus
	p.Overloaded = f.status == Missed && steady.Overloaded
	p.backlogIn = steady.backlogIn
	if f.status == Missed || f.status == Undecided {
		p.Status, p.undecidable = f.status, f.final
	}
	// Attach the finding to one goal: the one missed, or else the one on fulfilled, or else the first.
	about := slices.IndexFunc(c.limit.Goals, func(g Goal) bool { return g.Text == p.steadyCheck.missed() })
	if about < 0 {
		about = max(0, slices.IndexFunc(c.limit.Goals, Goal.isFulfilled))
	}
	for i := range p.Estimates {
		if e := &p.Estimates[i]; e.LongRun != "" { // the long-term verdict from an earlier look
			e.LongRun, e.Why = "", ""
		}
	}
	e := &p.Estimates[about]
	e.LongRun, e.Why = f.status, f.why
	return nil
}
