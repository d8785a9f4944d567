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

// rareRisks names the faults with a rate that a run of the scenario may well miss.
func rareRisks(s *experiments.Scenario) (names []string) {
	for i, f := range s.Faults {
		isRisk := len(s.Loads) > 0 && year.HasRisks(&experiments.Scenario{Faults: s.Faults[i : i+1]})
		if isRisk && (f.At >= s.Window.To || cmp.Or(f.Life, f.Every).Mean() > float64(s.Window.Length())) {
			names = append(names, f.Name)
		}
	}
	return names
}

// sharedYear is a study of a candidate that serves several goals.
type sharedYear struct {
	search   *Search
	scenario *experiments.Scenario
	options  year.Options
	study    *year.Study
	work     int64 // of the looks that are over
}

// byYear judges one goal over a year.
type byYear struct {
	*sharedYear
	rule     int   // its place among the rules of the study, unless the goal is available
	seen     int64 // the work of the study at its last look
	borrowed int64 // the part of it that was done for other goals
	caveat   bool  // no goal is about the fulfilled share

	quota *bySteadyLoad // nil unless one may run out
	dry   finding       // by it
}

// runsDry tells whether a quota fails the goal even without the rare risks. No episode may be long
// enough to see that.
func (t *byYear) runsDry() (_ bool, err error) {
	if t.quota != nil && t.quota.probe == nil {
		t.dry, err = t.quota.advance(t.quota.climb.options.Work / 4)
		t.search.done, t.dry.spent = t.search.done+t.dry.spent, 0
	}
	return t.dry.status == Missed, err
}

// years returns a trial for each goal that lasts. A study has one availability, and any number of rules.
func (s *Search) years(scenario *experiments.Scenario) []*byYear {
	all, caveat := make([]*byYear, len(s.goals)), !slices.ContainsFunc(s.goals, Goal.follows)
	first := &sharedYear{search: s, scenario: scenario}
	for i, g := range s.goals {
		all[i] = &byYear{sharedYear: first, rule: len(first.options.Rules), caveat: caveat}
		switch t := all[i]; {
		case g.Yearly && i > 0 && sameTarget(s.goals[i-1], g):
			t.sharedYear = all[i-1].sharedYear
			t.options.Of = year.Both
		case g.Yearly:
			if first.options.Goal > 0 {
				t.sharedYear = &sharedYear{search: s, scenario: scenario}
			}
			if t.options.Goal, t.options.Loads, t.options.Of = g.Value, g.Expression.Args.Loads(), year.Yield; g.follows() {
				t.options.Of = year.Fulfilled
			}
		case g.lasts() && rareRisks(scenario) != nil:
			first.options.Rules = append(first.options.Rules, scenario.Expectations[i])
		default:
			all[i] = nil
		}
	}
	return all
}

// stale tells whether a look for another goal has added episodes.
func (t *byYear) stale() bool { return t.seen < t.work }

// advance begins the study or doubles its work, unless it has episodes that this goal has not seen.
func (t *byYear) advance() (spent int64, err error) {
	switch o, with := t.search.options, t.options; {
	case t.study == nil:
		with.Seed, with.Rescue, with.Workers, with.Interrupted = o.Seed, o.Rescue, int(o.Workers), o.Interrupted
		with.Progress = func(done int64) { t.search.progress(done - t.work) }
		with.Work = max(1, o.Work/int64(min(len(t.search.valid), few)))
		t.study, err = year.New(t.scenario, with)
		if short, ok := errors.AsType[*year.Shortfall](err); ok && short.Needs <= t.search.room() {
			with.Work = short.Needs
			t.study, err = year.New(t.scenario, with)
		}
	case !t.stale():
		err = t.study.Refine(2 * t.work)
	}
	if t.study != nil {
		spent, t.work, t.seen = t.study.Work()-t.work, t.study.Work(), t.study.Work()
	}
	return spent, refusing(err)
}

// result returns the part of the study's result that a goal is about.
func (t *byYear) result(g Goal, confidence float64) *year.Result {
	r := t.study.Result(confidence)
	if g.follows() {
		return cmp.Or(r.Fulfilled, r)
	}
	return r
}

func (t *byYear) look(g Goal, confidence float64) (Estimate, error) {
	if t.study != nil && !t.stale() {
		t.study.Goal = g.Value // it decides where episodes are needed
	}
	t.borrowed += t.work - t.seen
	_, err := t.advance()
	if t.study == nil || err != nil && !errors.Is(err, sim.ErrInterrupted) {
		return Estimate{}, err
	}
	whole, r, strict := t.study.Result(stats.Confidence), t.result(g, stats.Confidence), t.result(g, confidence).Availability
	e := Estimate{Unseen: r.Omitted.BadMinutes / year.Minutes, work: t.work, borrowed: t.borrowed}
	e.Interval = stats.Interval{Value: r.Availability.Value, Low: r.Availability.Low, High: r.Availability.High, N: whole.Episodes, Method: whole.Method}
	e.bounds = stats.Interval{Low: strict.Low - e.Unseen, High: strict.High}
	if worst := r.Risks[0]; worst.BadMinutes.Value > 0 {
		e.Risk = worst.Name
	}
	if worst := r.Modes[0]; worst.BadMinutes.Value > 0 {
		e.Mode = &worst
	}
	e.remark(whole.Caveats.Without(caveat.CanCollapse, caveat.Difference)...)
	if r.Unknown.What != "" {
		e.remark(caveat.New(caveat.NotSimulated, nil, r.Unknown.What))
	}
	if e.final = r.Hopeless() && e.status(g) == Undecided; e.final {
		e.Why = r.Advice
	}
	dry, stopped := t.runsDry()
	if err = cmp.Or(err, stopped); dry {
		e.LongRun, e.Why = Missed, t.dry.why
		e.forgetRemarks()
	}
	e.caveat = t.uncounted(whole)
	return e, err
}

// uncounted returns a Caveat on the harm of a year that the goals do not count.
func (t *byYear) uncounted(r *year.Result) (harm caveat.List) {
	if f := r.Fulfilled; t.caveat && f != nil && worse(f.Availability.Value, r.Availability.Value) {
		harm = onlyFulfilled("the share of requests completed over a year (fulfilled)", f.Availability.Value)
	}
	if r.Losses > 0 {
		harm = harm.With(caveat.New(caveat.DataLoss, nil, "The design", fmt.Sprintf("about %.3g", r.Losses)))
	}
	return harm.With(r.Caveats.Only(caveat.CanCollapse, caveat.Difference)...)
}

func (t *byYear) minus(other trial) stats.Interval {
	d := year.Difference(t.study, other.(*byYear).study, stats.Confidence)
	return stats.Interval{Value: d.Value / year.Minutes, Low: d.Low / year.Minutes, High: d.High / year.Minutes}
}

// check judges a goal whose number comes from runs. Without a year, it stays undecided.
func (t *byYear) check(g Goal, confidence float64, more bool) (f finding, err error) {
	if dry, err := t.runsDry(); dry || err != nil {
		return t.dry, err
	}
	if f.status = Undecided; more || t.study == nil || t.stale() {
		f.spent, err = t.advance()
	}
	_, short := errors.AsType[*year.Shortfall](err)
	if _, refused := errors.AsType[refusal](err); refused || short {
		f.why, f.final = fmt.Sprintf("%s cannot be evaluated over a year: %s.", g.Text, err), true
		return f, nil
	} else if err != nil {
		return f, err
	}
	r := t.result(g, confidence)
	if f.work, f.caveat = t.work, t.uncounted(t.study.Result(confidence)); g.Yearly {
		a := r.Availability
		f.final = r.Hopeless()
		f.status = g.judge(stats.Interval{Low: a.Low - r.Omitted.BadMinutes/year.Minutes, High: a.High})
		f.why = strings.TrimSpace(fmt.Sprintf("Over a year, %s is between %s and %s. %s", g.Expression.Text, percent(a.Low, g.Limits()...), percent(a.High, g.Limits()...), r.Advice))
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

// ruleText gives the evidence for the verdict on a rule.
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

// overYear judges a probe that meets the goals without the rare risks once more, with them.
func (c *Climb) overYear(p *Probe) error {
	design := c.candidate(p.Value, nil)
	if design.Err != nil {
		return refusal{design.Err}
	}
	s := &Search{options: c.options, goals: slices.Clone(c.limit.Goals), valid: []*Candidate{design}}
	s.options.Progress, s.options.Work = nil, max(c.options.Work-c.done, c.options.Work/4)
	for i, g := range s.goals {
		s.goals[i].Yearly = g.available() && g.Value > 0 && g.Value < 1
	}
	for i, t := range s.years(design.File.Variants[0]) {
		e := &p.Estimates[i]
		for looks := 0; t != nil && looks < looksMax; looks++ {
			f, err := t.check(s.goals[i], probeConfidence, looks > 0)
			if err != nil {
				return err
			}
			c.done, e.LongRun, e.Why, p.uncounted = c.done+f.spent, f.status, f.why, joinCaveats(p.uncounted, f.caveat)
			spent := f.work > c.options.Work/3 || c.done+f.work > c.options.Work*3/2+year.WorkMin
			if f.status != Undecided || f.final || spent {
				break
			}
		}
		if e.LongRun == Missed {
			p.Status, p.doubt = Missed, ""
			break
		} else if e.LongRun == Undecided {
			p.doubt = cmp.Or(p.doubt, e.Why+" To exclude one rare fault, add --set faults."+c.risks[0]+"=~. To exclude all rare faults, add --without-risks.")
		}
	}
	p.yearly = true
	return nil
}
