package find

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/compare"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/platform/parallel"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/run"
	"nines/experiments/stats"
	"nines/experiments/year"
	"nines/sim"
	"nines/sim/dist"
	"nines/sim/words"
)

// refusal is an error that ends a candidate, but not the search.
type refusal struct{ error }

// noValue tells that a measure applies to none of some runs.
type noValue struct {
	runs    int64
	measure string
}

func (e noValue) Error() string {
	return fmt.Sprintf("none of %d runs has a value of %s", e.runs, e.measure)
}

func refusing(err error) error {
	if _, short := errors.AsType[*year.Shortfall](err); short { // a larger budget may show that it is the best
		return err
	}
	_, refused := errors.AsType[year.Refusal](err)
	if _, large := errors.AsType[*sim.LimitError](err); refused || large {
		return refusal{err}
	}
	return err
}

// progress reports the work of a look that is under way.
func (s *Search) progress(work int64) {
	if s.options.Progress != nil {
		s.options.Progress(s.done+work, s.options.Work)
	}
}

// finding is what the long run shows of a goal.
type finding struct {
	status      Status // empty: no more than the scenario's runs
	why         string
	remedy      Remedy // of an undecided one
	caveat      caveat.List
	final       bool  // more work tells no more
	work, spent int64 // in all, and by this check
}

// longRun sees what the runs of a scenario are too short for.
type longRun interface {
	// check about doubles its work if more is wanted.
	check(g Goal, confidence float64, more bool) (finding, error)
}

// checked takes its numbers from runs. A goal that they miss is missed; any other must also hold
// in the long run.
type checked struct {
	*byRuns
	longRun longRun
	last    Estimate // of the runs
	found   finding
	spent   int64 // by all checks
}

func (t *checked) stale() bool {
	y, ok := t.longRun.(*byYear)
	return ok && t.found.status != "" && !t.found.final && y.stale()
}

func (t *checked) look(g Goal, confidence float64) (_ Estimate, err error) {
	open := t.found.status == Undecided && !t.found.final
	more := open && (t.last.status(g) == Met || t.found.work < t.last.work)
	if !more && !t.stale() {
		if t.last, err = t.byRuns.look(g, confidence); err != nil {
			return Estimate{}, err
		}
	}
	if t.last.status(g) != Missed && !t.last.Computed && !t.found.final {
		if t.found, err = t.longRun.check(g, confidence, more); err != nil {
			return Estimate{}, err
		}
		t.spent += t.found.spent
	}
	e, f := t.last, t.found
	if e.LongRun, e.caveat = f.status, joinCaveats(e.caveat, f.caveat); f.status != Met || e.status(g) == Met {
		e.Why = cmp.Or(f.why, e.Why)
	}
	if f.remedy == LargerBudget {
		e.Why += " A larger --budget may decide it."
	}
	if f.status == Missed {
		e.forgetRemarks() // they are about the number of the runs
	}
	e.final = e.final || f.final && f.status == Undecided
	e.work, e.borrowed = e.work+f.work, f.work-t.spent
	return e, nil
}

const (
	runsFirst   = 20
	steadyFirst = 6   // steady runs are long, and each is a mean already
	runWork     = 200 // what building a world costs, in events
)

// byRuns measures by ordinary replications.
type byRuns struct {
	search *Search
	file   *experiments.File
	kept   *[]run.Run // shared by the goals of a candidate
	values []experiments.Quantity
	metric run.Metric

	drains bool // the loads end, or the long run shows whether work piles up, so the runs may wait for its end
	waits  bool // as in the last Estimate
}

func (t *byRuns) look(g Goal, confidence float64) (e Estimate, err error) {
	n := max(t.least(), 2*int64(len(t.values)))
	if s := t.file.Variants[0]; t.drains && t.waits && s.Window.Drain < drainMax {
		s.Window.Drain, *t.kept = longerDrain(s), nil
	}
	r, o, err := t.execute(n)
	if err != nil {
		return e, err
	}
	e, err = t.estimate(g, r, o, n < 4*t.least(), confidence)
	t.waits, e.caveat = e.waits, unfulfilled(t.search.goals, t.file.Variants[0], r.Runs, 1).With(run.Caveats(r.Runs...)...)
	e.collapse = r.Variants[0].Collapse
	return e, err
}

// least returns how many runs a first look takes.
func (t *byRuns) least() int64 {
	if t.file.Variants[0].Window.Steady {
		return steadyFirst
	}
	return runsFirst
}

// execute sums up the first n runs, and makes those that are not kept.
func (t *byRuns) execute(n int64) (*run.Result, run.Options, error) {
	with := t.search.options
	o := run.Options{Seed: with.Seed, Replications: n, Workers: with.Workers, Kept: *t.kept, Interrupted: with.Interrupted}
	if len(o.Kept) == 0 {
		if needs := n * t.probe(); needs > t.search.room()+with.Work/4 {
			return nil, o, &year.Shortfall{Needs: needs}
		}
	} else {
		o.Progress = func(done, _ int64) { t.search.progress(done * (int64(o.Kept[0].Events) + runWork)) }
	}
	r, err := parallel.Unless(o.Interrupted, func() (*run.Result, error) { return run.Execute(t.file, o) })
	if err != nil {
		return nil, o, refusing(err)
	}
	if len(r.Runs) > len(*t.kept) {
		*t.kept = r.Runs
	}
	return r, o, nil
}

// probe returns about how much work a run takes, from its beginning.
func (t *byRuns) probe() int64 {
	const enough = 50_000 // events
	s := t.file.Variants[0]
	w := s.Build(sim.Options{Seed: t.search.options.Seed, Limits: sim.Limits{Events: enough}})
	defer w.Engine.Close()
	work := float64(enough)
	if _, cut := errors.AsType[*sim.LimitError](w.Engine.Run(s.Window.End())); cut {
		work *= float64(s.Window.End()) / float64(max(w.Engine.Now(), sim.Time(time.Millisecond)))
	} else { // the runs themselves report any other error
		work = float64(w.Engine.Processed())
	}
	return min(dist.Saturate(work), experiments.EventsMax) + runWork
}

// estimate sums up the runs that the options have led to. early tells that they are too few to
// trust a value in which all agree.
func (t *byRuns) estimate(g Goal, r *run.Result, o run.Options, early bool, confidence float64) (e Estimate, err error) {
	s, n, plan := t.file.Variants[0], o.Replications, run.NewPlan(t.file, o)
	i := slices.IndexFunc(s.Measures, func(m experiments.Expression) bool { return m.Text == g.Expression.Text })
	t.values = t.values[:0]
	var seen judge.Evidence
	for _, one := range r.Runs {
		t.values = append(t.values, one.Quantities[i])
		seen.Add(judge.Examine(g.Expectation, one.Quantities[i]))
	}
	plan.Confidence = confidence
	m := r.Variants[0].Metrics[i]
	reason := m.Withheld()
	if reason != "" { // the candidate may be the best, so it stays undecided
		t.metric = m
		e = Estimate{Interval: stats.Interval{High: g.highest(), Method: judge.NoValue}, Computed: true, final: true, work: runWork}
		e.bounds, e.Why = stats.Interval{Low: math.Inf(-1), High: math.Inf(1)}, caveat.About(caveat.NoEstimate, g.Expression.Text, reason, "").String()
		return e, nil
	}
	none := m.Runs == 0 || math.IsNaN(m.Interval.Value)
	if none && m.Unknown == 0 {
		return e, refusal{noValue{n, g.Expression.Text}}
	}
	e = Estimate{Interval: m.Interval, bounds: plan.SumUp(r.Runs).Variants[0].Metrics[i].Interval, work: int64(r.Events) + n*runWork}
	if t.metric, e.Computed = m, m.Computed; m.Computed {
		e.remarkBeside(&r.Variants[0])
		return e, nil
	}
	e.N = n
	if none {
		e.Interval = stats.Interval{High: g.highest(), N: n, Method: judge.NoValue}
	} else {
		t.doubt(&e, g, m, early, confidence)
	}
	if m.Doubt() != "" && (!g.never() || seen.Never() != judge.Missed) {
		t.widen(&e, g, m)
	}
	if m.Expression.DemandBiased(s) {
		e.remark(caveat.About(caveat.DemandBiased, g.Expression.Text))
	}
	return e, nil
}

// doubt corrects the bounds where the spread of the runs does not tell the error: of a rule,
// and of a measure in which all runs agree.
func (t *byRuns) doubt(e *Estimate, g Goal, m run.Metric, early bool, confidence float64) {
	unit := g.Expression.Unit()
	rule := g.never()
	if rule { // one run refutes it
		e.bounds = stats.Interval{Low: e.Value, High: e.Value}
	}
	if !rule && (!m.Exact || unit == experiments.Chance) || g.judge(e.bounds) == Missed {
		return
	}
	e.Low, e.High = e.Value, e.Value
	e.remark(caveat.About(caveat.NoVariation, g.Expression.Text, words.Grouped(m.Runs), fmt.Sprintf("%.2g%%", 100*judge.Unseen(m.Runs, stats.Confidence))))
	if unit == experiments.Share && g.Value > 0 && g.Value < 1 {
		var requests int64
		for _, q := range t.values {
			requests += q.Den
		}
		most := judge.Unseen(requests, confidence)
		e.bounds = stats.Interval{Low: e.Value - most, High: e.Value + most}
		e.Unseen = judge.Unseen(requests, stats.Confidence)
	}
	if early {
		e.bounds = stats.Interval{Low: math.Inf(-1), High: math.Inf(1)}
	}
}

// widen allows for the work that still waits, and for the runs whose value is unknown.
func (t *byRuns) widen(e *Estimate, g Goal, m run.Metric) {
	before, noise := e.status(g), e.High-e.Low
	m.Interval, m.Exact = e.bounds, false
	if e.bounds.Low, e.bounds.High = m.Bounds(); g.never() {
		e.bounds = stats.Interval{Low: math.Inf(-1), High: math.Inf(1)}
	}
	if e.status(g) != Undecided {
		return
	}
	e.waits = m.Open > 0 && (before != Undecided || m.Waiting() > noise/4)
	onlyDoubt := before != Undecided || m.Runs == 0
	if onlyDoubt || g.never() { // more runs can refute such a rule, but not meet it
		e.Why = g.Text + " is undecided. " + m.Doubt()
	}
	if onlyDoubt {
		e.final = !e.waits || !t.drains || t.file.Variants[0].Window.Drain >= drainMax
	}
}

func (t *byRuns) minus(other trial) stats.Interval {
	if c, ok := other.(*checked); ok {
		other = c.byRuns
	}
	theirs := other.(*byRuns)
	n := min(len(t.values), len(theirs.values))
	return compare.Metrics(theirs.metric, t.metric, theirs.values[:n], t.values[:n], true).Difference
}
