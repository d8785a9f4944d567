package find

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/report"
	"nines/experiments/run"
	"nines/experiments/stats"
	"nines/experiments/year"
	"nines/sim"
)

// This file evaluates goals over a year with rare faults. A year.Study simulates each failure mode in
// short trials (Episodes), and weights them by failure rate. In its result, BadMinutes is downtime,
// Risks and Modes break that down by fault and by failed machines, Omitted bounds the downtime from
// failures that were not sampled, and Hopeless means that no number of trials can decide the goal.
// Rules are the goals other than availability. A year.Shortfall says that the simulation limit is too
// small.
//
// A look is one batch of work, counted in simulated events. The limit is divided among the candidate
// designs, into at most `few` shares. A finding is a long-term verdict, and is final if more work
// cannot change it. A refusal is an error that ends one candidate, but not the search.

// rareFaultsOf names the faults with a failure rate that an ordinary run is likely to miss: they start
// after it ends, or their mean time between occurrences is longer than the run.
func rareFaultsOf(s *experiments.Scenario) (names []string) {
	for i, f := range s.Faults {
		isRisk := len(s.Loads) > 0 && year.HasRisks(&experiments.Scenario{Faults: s.Faults[i : i+1]})
		if !isRisk {
			continue
		}
		if f.At >= s.Window.To || cmp.Or(f.Life, f.Every).Mean() > float64(s.Window.Length()) { // time to failure, or else period
			names = append(names, f.Name)
		}
	}
	return names
}

// sharedYear is one year.Study of a candidate. Several goals share it, so that its trials are
// simulated only once.
type sharedYear struct {
	search   *Search
	scenario *experiments.Scenario
	options  year.Options
	study    *year.Study // nil before the first look
	work     int64       // simulated events of the completed looks
}

// byYear evaluates one goal over a year. For an availability goal it supplies the estimate (see
// look). For any other goal it is the long-term check of an estimate from ordinary runs (see
// check).
type byYear struct {
	*sharedYear
	rule     int   // index of the goal among the study's Rules; unused for an availability goal
	seen     int64 // the study's work when this goal last looked at it
	borrowed int64 // the part of seen that other goals paid for
	caveat   bool  // no goal is on fulfilled (the share of requests whose work completes), so a low value needs a caveat

	quota        *bySteadyLoad // nil unless the design has a quota that may run out
	quotaFinding finding       // the result of that check
}

// quotaRunsOut reports whether an exhausted quota makes the design miss the goal even without rare
// faults. The study's trials may all be too short to show that. The check runs once, with a quarter
// of the design's share of the work.
func (t *byYear) quotaRunsOut() (_ bool, err error) {
	if t.quota != nil && t.quota.probe == nil {
		t.quotaFinding, err = t.quota.advance(t.quota.climb.options.Work / quotaDivisor)
		t.search.done, t.quotaFinding.spent = t.search.done+t.quotaFinding.spent, 0
	}
	return t.quotaFinding.status == Missed, err
}

// years returns a byYear for each goal, or nil for a goal that needs no year. A study has one
// availability target and any number of rules. So all goals share the first study, except that each
// further availability target gets its own.
func (s *Search) years(scenario *experiments.Scenario) []*byYear {
	all, caveat := make([]*byYear, len(s.goals)), !slices.ContainsFunc(s.goals, Goal.isFulfilled)
	first := &sharedYear{search: s, scenario: scenario}
	for i, g := range s.goals {
		all[i] = &byYear{sharedYear: first, rule: len(first.options.Rules), caveat: caveat}
		repeatsTarget := i > 0 && sameTarget(s.goals[i-1], g)
		switch t := all[i]; {
		case g.Yearly && repeatsTarget: // Yearly: an availability goal that the study estimates
			t.sharedYear = all[i-1].sharedYear
			t.options.Of = year.Both // yield and fulfilled
		case g.Yearly:
			if first.options.Goal > 0 {
				t.sharedYear = &sharedYear{search: s, scenario: scenario}
			}
			t.options.Goal = g.Value
			t.options.Loads = g.Expression.Args.Loads()
			t.options.Of = year.Yield
			if g.isFulfilled() {
				t.options.Of = year.Fulfilled
			}
		case g.mustHoldIndefinitely() && rareFaultsOf(scenario) != nil:
			first.options.Rules = append(first.options.Rules, scenario.Expectations[i])
		default:
			all[i] = nil
		}
	}
	return all
}

// stale reports whether another goal has added trials to the study since this goal last looked.
func (t *byYear) stale() bool { return t.seen < t.work }

// advance starts the study or doubles its work, and returns the work spent. It simulates nothing if
// the study has trials that this goal has not seen yet.
func (t *byYear) advance() (spent int64, err error) {
	switch o, with := t.search.options, t.options; {
	case t.study == nil:
		// Rescue is how long an operator takes to end an overload collapse or restart a stuck service.
		with.Seed, with.Rescue, with.Soak = o.Seed, o.Rescue, o.Soak
		with.Workers, with.Interrupted = int(o.Workers), o.Interrupted
		with.Progress = func(done int64) { t.search.progress(done - t.work) }
		with.Work = max(1, o.Work/int64(min(len(t.search.valid), few)))
		t.study, err = year.New(t.scenario, with)
		if short, ok := errors.AsType[*year.Shortfall](err); ok && short.Needs <= t.search.room() { // room: the work left for first looks
			with.Work = short.Needs
			t.study, err = year.New(t.scenario, with)
		}
	case !t.stale():
		err = t.study.Refine(2 * t.work)
	}
	if t.study != nil {
		spent = t.study.Work() - t.work
		t.work += spent
		t.seen = t.work
	}
	return spent, refusing(err)
}

// soak makes the soak test if the design would then pass a goal, perhaps only thanks to its zone of indifference.
// That takes nothing from the work of the search.
func (t *byYear) soak(g Goal) error {
	goal := t.study.Goal
	defer func() { t.study.Goal = goal }()
	if g.Yearly {
		t.study.Goal = g.Value - g.Slack()
		if err := t.study.Refine(0); err != nil {
			return refusing(err)
		}
		t.study.Goal = g.Value
	}
	return refusing(t.study.Refine(0))
}

// result returns the study's result for the measure of g: fulfilled or yield.
func (t *byYear) result(g Goal, confidence float64) *year.Result {
	r := t.study.Result(confidence)
	if g.isFulfilled() {
		return cmp.Or(r.Fulfilled, r)
	}
	return r
}

// look advances the study and estimates an availability goal. The lower bound used for the verdict includes the
// downtime that failures too rare to be sampled could add. After an interruption it returns the
// estimate so far together with the error.
func (t *byYear) look(g Goal, confidence float64) (Estimate, error) {
	if t.study != nil && !t.stale() {
		t.study.Goal = g.Value // the study allocates its trials to decide this goal
	}
	t.borrowed += t.work - t.seen
	_, err := t.advance()
	if err == nil {
		err = t.soak(g)
	}
	failed := err != nil && !errors.Is(err, sim.ErrInterrupted)
	if t.study == nil || failed {
		return Estimate{}, err
	}
	whole := t.study.Result(stats.Confidence)
	r := t.result(g, stats.Confidence)             // for display
	strict := t.result(g, confidence).Availability // for the verdict
	e := Estimate{Unseen: r.Omitted.BadMinutes / year.Minutes, work: t.work, borrowed: t.borrowed, unsoaked: whole.Soak == nil}
	e.Interval = stats.Interval{Value: r.Availability.Value, Low: r.Availability.Low, High: r.Availability.High, N: whole.Episodes, Method: whole.Method}
	e.bounds = stats.Interval{Low: strict.Low - e.Unseen, High: strict.High}
	if worst := r.Risks[0]; worst.BadMinutes.Value > 0 {
		e.Risk = worst.Name
	}
	if worst := r.Modes[0]; worst.BadMinutes.Value > 0 {
		e.Mode = &worst
	}
	e.remark(whole.Caveats.WithoutPremises().Without(caveat.CanCollapse, caveat.Difference)...) // uncounted reports these two
	if e.status(g) == Met {
		e.remark(t.premises(g, whole)...)
	}
	if r.Unknown.What != "" { // describes time that the trials did not cover
		e.remark(caveat.New(caveat.NotSimulated, nil, r.Unknown.What))
	}
	if e.final = r.Hopeless() && e.status(g) == Undecided; e.final {
		e.Why = r.Advice
	}
	exhausted, stopped := t.quotaRunsOut()
	if err = cmp.Or(err, stopped); exhausted {
		e.LongRun, e.Why = Missed, t.quotaFinding.why
		e.forgetRemarks()
	}
	e.caveat = t.uncounted(whole)
	return e, err
}

// premises returns those of a design that passes g, perhaps only thanks to its zone of indifference.
func (t *byYear) premises(g Goal, r *year.Result) caveat.List {
	if !r.Met {
		goal := t.study.Goal
		t.study.Goal = g.Value - g.Slack()
		r, t.study.Goal = t.study.Result(stats.Confidence), goal
	}
	return r.Caveats.Premises()
}

// uncounted returns caveats on what the year showed beyond the goals: incomplete work, data loss,
// overload collapse, differences from real products, and outages too rare for the soak.
func (t *byYear) uncounted(r *year.Result) (harm caveat.List) {
	f := r.Fulfilled
	incomplete := f != nil && fulfilledIsWorse(f.Availability.Value, r.Availability.Value)
	if t.caveat && incomplete {
		harm = lowFulfilledCaveat("the share of requests completed over a year (fulfilled)", f.Availability.Value)
	}
	if r.Losses > 0 {
		rate := fmt.Sprintf("about %.3g [%.3g, %.3g]", r.Losses, r.LossInterval.Low, r.LossInterval.High)
		harm = harm.With(caveat.New(caveat.DataLoss, nil, "The design", rate))
	}
	harm = harm.With(r.Caveats.Only(caveat.CanCollapse, caveat.Difference)...)
	if r.Soak == nil { // a later look, or the study of another goal, may have one
		return harm
	}
	return harm.With(r.Soak.Caveat()...)
}

// minus returns the paired difference between two candidates, converted from minutes to a share of the year.
func (t *byYear) minus(other trial) stats.Interval {
	d := year.Difference(t.study, other.(*byYear).study, stats.Confidence)
	return stats.Interval{Value: d.Value / year.Minutes, Low: d.Low / year.Minutes, High: d.High / year.Minutes}
}

// check evaluates over a year a goal whose estimate comes from ordinary
// runs. If the year cannot be simulated, the finding is undecided and final. more asks for further
// trials, if this goal has seen all that the study has.
func (t *byYear) check(g Goal, confidence float64, more bool) (f finding, err error) {
	if exhausted, err := t.quotaRunsOut(); exhausted || err != nil {
		return t.quotaFinding, err
	}
	f.status = Undecided
	upToDate := t.study != nil && !t.stale()
	if more || !upToDate {
		f.spent, err = t.advance()
	}
	if err == nil {
		err = t.soak(g)
	}
	_, short := errors.AsType[*year.Shortfall](err)
	if _, refused := errors.AsType[refusal](err); refused || short {
		f.why, f.final = fmt.Sprintf("%s cannot be evaluated over a year: %s.", g.Text, err), true
		return f, nil
	} else if err != nil {
		return f, err
	}
	r := t.result(g, confidence)
	f.work, f.caveat = t.work, t.uncounted(t.study.Result(confidence))
	if g.Yearly {
		a := r.Availability
		f.final = r.Hopeless()
		f.status = g.judge(stats.Interval{Low: a.Low - r.Omitted.BadMinutes/year.Minutes, High: a.High})
		f.why = strings.TrimSpace(fmt.Sprintf("Over a year, %s is between %s and %s. %s", g.Expression.Text, percent(a.Low, g.Limits()...), percent(a.High, g.Limits()...), r.Advice))
		if f.status == Met {
			f.caveat = f.caveat.With(t.premises(g, t.study.Result(stats.Confidence))...)
		}
		return f, nil
	}
	rule := t.study.Result(confidence).Rules[t.rule]
	if rule.Met {
		f.status = Met
	} else if rule.Missed {
		f.status = Missed
	}
	f.why, f.final = ruleText(g, rule, f.status), rule.Final
	return f, nil
}

// ruleText returns the sentence that states the yearly verdict on g and its evidence.
func ruleText(g Goal, r year.Rule, status Status) string {
	text := fmt.Sprintf("Over a year, %s is %s", r.Text, status)
	switch {
	case r.Mean != nil:
		m := run.Metric{Expression: g.Expression, Runs: r.Episodes, Interval: stats.Interval{Value: r.Mean.Value, Low: r.Mean.Low, High: r.Mean.High}}
		m.Limits = []float64{r.Limit}
		text += ": the mean is " + report.ScaleFor(m).Metric(m)
	case r.Share != nil:
		text += fmt.Sprintf(": the share is %s [%s, %s]", percent(r.Share.Value, r.Limit), percent(r.Share.Low, r.Limit), percent(r.Share.High, r.Limit))
	case r.Why == "":
		text += fmt.Sprintf(": it was violated in %d of %d trials", r.Broken, r.Episodes)
	}
	return strings.TrimSpace(text + ". " + r.Why)
}

// overYear re-evaluates p, a value of the searched setting that meets the goals without the rare faults,
// over a year with them. A miss changes its Status; an undecided goal sets p.whyUnconfirmed.
func (c *Climb) overYear(p *Probe) error {
	design := c.candidate(p.Value, nil)
	if design.Err != nil {
		return refusal{design.Err}
	}
	s := &Search{options: c.options, goals: slices.Clone(c.limit.Goals), valid: []*Candidate{design}}
	s.options.Progress, s.options.Work = nil, max(c.options.Work-c.done, c.options.Work/yearMinDivisor)
	for i, g := range s.goals {
		s.goals[i].Yearly = g.available() && g.Value > 0 && g.Value < 1 // available: it is an availability goal
	}
	for i, t := range s.years(design.File.Variants[0]) {
		e := &p.Estimates[i]
		for looks := 0; t != nil && looks < looksMax; looks++ {
			f, err := t.check(s.goals[i], probeConfidence, looks > 0)
			if err != nil {
				return err
			}
			c.done += f.spent
			e.LongRun, e.Why = f.status, f.why
			p.uncounted = joinCaveats(p.uncounted, f.caveat)
			// The next look would cost f.work again.
			withOverrun := c.options.Work + c.options.Work/overrunDivisor + year.WorkMin
			spent := f.work > c.options.Work/yearMaxDivisor || c.done+f.work > withOverrun
			concluded := f.status != Undecided || f.final
			if concluded || spent {
				break
			}
		}
		if e.LongRun == Missed {
			p.Status, p.whyUnconfirmed = Missed, ""
			break
		} else if e.LongRun == Undecided {
			p.whyUnconfirmed = cmp.Or(p.whyUnconfirmed, e.Why+" To exclude one rare fault, add --set faults."+c.rareFaults[0]+"=~. To exclude all rare faults, add --without-risks.")
		}
	}
	p.yearChecked = true
	return nil
}
