package find

import (
	"fmt"
	"math"
	"slices"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/run"
	"nines/experiments/stats"
	"nines/experiments/year"
	"nines/sim"
)

// This file estimates and compares costs that must be measured by simulation. A candidate is one
// design under test, and a look is one batch of its runs. Work is counted in simulated events, of
// which runWork is the fixed overhead of a run. A refusal is an error that ends one candidate, but not
// the search. A year.Shortfall is an error that says how large the simulation limit would have to be.

// Price is the estimate of a cost whose formula contains measures, such as utilisation(web).
type Price struct {
	stats.Interval          // at 95%; N counts runs, and is 0 while the cost is unknown
	Remarks        []string // caveats of the estimate, as sentences

	remarks     caveat.List    // Remarks as values
	bounds      stats.Interval // the wider confidence interval that comparisons use
	byRun       []float64      // one value per run, for paired comparisons; may be nil (see byMeasures.costPerRun)
	work, looks int64          // simulated events and calls of meter.read so far
}

// Unpriced tells whether the cost is measured, and the candidate has not been run for it.
func (c *Candidate) Unpriced() bool { return c.Price != nil && c.Price.N == 0 }

// meter measures the cost of one candidate.
type meter interface {
	// read doubles the number of runs and returns the new estimate, with bounds at the given
	// confidence. fresh is the work of the runs that had not already been made for a goal.
	read(confidence float64) (p Price, fresh int64, err error)
}

// byMeasures is the meter that computes a cost from ordinary runs, which it shares with the goals.
type byMeasures struct {
	byRuns
	measures []experiments.Expression       // those in the cost formula
	compute  func(values []float64) float64 // evaluates the formula, given one value per measure
	runs     int64                          // used by the last read
}

// metered returns the meter of a design, or nil if the cost formula has no measures. plain is the
// decoded design. The meter gets its own copy, which also reports the formula's measures.
func (o Options) metered(file, plain *experiments.File, d design, goals []*document.Node) (*byMeasures, error) {
	if o.Cost == "" {
		return nil, nil
	}
	text, err := document.Parse("--cost", []byte(o.Cost))
	if err != nil {
		return nil, err
	}
	m := new(byMeasures)
	if m.measures, m.compute, err = decode.Measured(plain, text.Root, o.Registry); m.measures == nil || err != nil {
		return nil, err
	}
	var texts []*document.Node
	for _, e := range m.measures {
		texts = append(texts, document.NewText(e.Text))
	}
	changes := append(slices.Clip(d.changes), document.NewEntry("measure.report", document.NewList(texts...)))
	m.file, err = o.decoded(file, design{d.variant, changes}, goals)
	return m, err
}

// read implements meter. It returns a refusal if the formula has no finite value.
func (m *byMeasures) read(confidence float64) (p Price, fresh int64, err error) {
	s, had := m.file.Variants[0], len(*m.kept)       // kept: the runs made so far
	r, o, err := m.execute(max(m.least(), 2*m.runs)) // least: the runs of a first look
	if err != nil {
		return p, 0, err
	}
	for _, one := range r.Runs[min(had, len(r.Runs)):] {
		fresh += int64(one.Events) + runWork
	}
	m.runs = o.Replications
	plan := run.NewPlan(m.file, o)
	plan.Confidence = confidence
	p = Price{Interval: m.costInterval(r), bounds: m.costInterval(plan.SumUp(r.Runs)), work: int64(r.Events) + m.runs*runWork}
	if math.IsNaN(p.Value) || math.IsInf(p.Value, 0) {
		return p, fresh, refusal{fmt.Errorf("the cost has no value in %d runs", m.runs)}
	}
	p.byRun = m.costPerRun(r)
	if year.HasRisks(s) { // some fault has a failure rate
		p.remarks = caveat.List{caveat.New(caveat.ShortCostRuns, nil, sim.FormatDuration(s.Window.Length()))}
		p.Remarks = p.remarks.Strings()
	}
	return p, fresh, nil
}

// column returns the index of the formula's j-th measure among the measures of a run, and the
// factor that converts its unit: runs use nanoseconds, formulas seconds.
func (m *byMeasures) column(j int) (i int, factor float64) {
	e := m.measures[j]
	i = slices.IndexFunc(m.file.Variants[0].Measures, func(x experiments.Expression) bool { return x.Text == e.Text })
	if e.Unit().Time() {
		return i, 1e-9
	}
	return i, 1
}

// intervals returns the confidence interval and the point estimate of each measure, in the
// formula's units.
func (m *byMeasures) intervals(r *run.Result) (all []stats.Interval, values []float64) {
	for j := range m.measures {
		i, factor := m.column(j)
		x := r.Variants[0].Metrics[i].Interval
		all = append(all, stats.Interval{Value: x.Value * factor, Low: x.Low * factor, High: x.High * factor})
		values = append(values, x.Value*factor)
	}
	return all, values
}

// costInterval returns the cost, and its range over all combinations of the measures' confidence bounds.
// This assumes that the formula is monotonic in each measure.
func (m *byMeasures) costInterval(r *run.Result) stats.Interval {
	all, values := m.intervals(r)
	cost := m.compute(values)
	low, high := cost, cost
	for corner := range 1 << len(all) {
		for j, x := range all {
			values[j] = [2]float64{x.Low, x.High}[corner>>j&1]
		}
		at := m.compute(values)
		low, high = min(low, at), max(high, at)
	}
	if math.IsNaN(low) {
		low, high = math.Inf(-1), math.Inf(1)
	}
	return stats.Interval{Value: stats.Round(cost), Low: stats.Round(low), High: stats.Round(high), N: m.runs}
}

// costPerRun linearises the cost formula (the delta method). It returns one value per run, such that
// their mean is the cost and their variance approximates that of the cost. It returns nil if some
// measure is not a mean or ratio over all runs.
func (m *byMeasures) costPerRun(r *run.Result) []float64 {
	all, values := m.intervals(r)
	cost := m.compute(values)
	costs := slices.Repeat([]float64{cost}, len(r.Runs))
	for j, x := range all {
		i, factor := m.column(j)
		metric, unit := r.Variants[0].Metrics[i], m.measures[j].Unit()
		// Computed: the value does not come from sampling. Repeats: equal runs imply an exact value, which
		// is not so for the frequency or duration of an event.
		fromEveryRun := !metric.Computed && unit.Repeats() && metric.Runs >= m.runs
		if !fromEveryRun || m.file.Variants[0].Window.FindWarmup { // each measure then detects its own warm-up
			return nil
		}
		if x.High == x.Low {
			continue
		}
		const stepsPerInterval = 100 // makes the finite difference small relative to the uncertainty
		step := (x.High - x.Low) / stepsPerInterval
		values[j] += step
		slope := (m.compute(values) - cost) / step
		values[j] = x.Value
		for k, deviation := range deviations(r.Runs, i, unit) {
			costs[k] += float64(slope * factor * deviation)
		}
	}
	if math.IsNaN(stats.Sum(costs)) {
		return nil
	}
	return costs
}

// deviations returns by how much each run pulls the i-th measure away from its pooled value.
func deviations(runs []run.Run, i int, unit experiments.Unit) []float64 {
	nums, dens := make([]float64, len(runs)), make([]float64, len(runs))
	for k, one := range runs {
		if nums[k], dens[k] = one.Quantities[i].Parts(); !unit.Weighted() { // runs count equally, not by their denominators
			dens[k] = 1
		}
	}
	pooled, weight := stats.Sum(nums)/stats.Sum(dens), stats.Sum(dens)/float64(len(runs))
	for k := range nums {
		nums[k] = (nums[k] - float64(pooled*dens[k])) / weight
	}
	return nums
}

// Limits on the effort to rank measured costs. Both are heuristics.
const (
	priceLooksMax  = 7    // the first look and six doublings
	priceTolerance = 0.01 // costs that are known to differ by less than this share get no more runs
)

// priceConfidence returns the confidence level of one cost comparison. The allowed probability of a
// wrong ranking is divided among all candidates and looks (Bonferroni).
func (s *Search) priceConfidence() float64 {
	return 1 - 2*wrongMax/float64(len(s.valid)*priceLooksMax)
}

// price refines the cost estimate of c. Unless a goal needs a year, the first runs are also used
// for a first look at the goals.
func (s *Search) price(c *Candidate) error {
	p, fresh, err := c.meter.read(s.priceConfidence())
	if err != nil {
		return err
	}
	p.looks = c.Price.looks + 1
	c.Cost, c.Price = p.Value, &p
	if p.looks == 1 && !slices.ContainsFunc(s.goals, func(g Goal) bool { return g.Yearly }) {
		return s.look(c, s.goals) // which counts the work
	}
	s.done += fresh
	return nil
}

// onlyPriced returns a *year.Shortfall if measuring costs used up the simulation limit before any
// goal was evaluated, and otherwise nil.
func (s *Search) onlyPriced() error {
	untried := func(c *Candidate) bool { return c.Price != nil && c.judge(s.goals) == Untried }
	if !slices.ContainsFunc(s.valid, untried) || slices.ContainsFunc(s.valid, func(c *Candidate) bool { return c.Estimates != nil }) {
		return nil
	}
	priced := slices.DeleteFunc(slices.Clone(s.valid), (*Candidate).Unpriced)
	return &year.Shortfall{Needs: 2*s.done/int64(max(len(priced), 1))*int64(len(s.valid)) + s.options.Work}
}

// toPrice returns the candidate whose cost should be refined next, or nil. Every candidate needs a
// first estimate, because any may be the cheapest. After that only the best design and its rivals
// are refined, starting with the one that has had the fewest looks.
func (s *Search) toPrice() (least *Candidate) {
	if s.valid[0].meter == nil {
		return nil
	}
	if i := slices.IndexFunc(s.valid, func(c *Candidate) bool { return c.Err == nil && c.Unpriced() }); i >= 0 {
		return s.valid[i]
	}
	best := answer(s.ranked(), s.goals).Best // the cheapest candidate that meets the goals
	for _, rival := range s.rivals(best) {
		d, tolerance := s.costDifference(rival, best), priceTolerance*math.Abs(best.Cost)
		if -tolerance < d.Low && d.High < tolerance {
			continue
		}
		behind := rival
		if best.Price.looks < rival.Price.looks {
			behind = best
		}
		p := behind.Price
		affordable := p.looks < priceLooksMax && p.work <= s.left()/4 // leave most of the work to the goals
		fewestLooks := least == nil || p.looks < least.Price.looks
		if affordable && fewestLooks {
			least = behind
		}
	}
	return least
}

// rivals returns the candidates ranked after best that may meet the goals and, within the
// uncertainty of the estimates, may be cheaper.
func (s *Search) rivals(best *Candidate) (all []*Candidate) {
	if best == nil || best.Price == nil {
		return nil
	}
	ranked := s.ranked()
	for _, c := range ranked[slices.Index(ranked, best)+1:] {
		if status := c.judge(s.goals); status == Missed || status == Refused {
			continue
		}
		if surelyNoCheaper := s.costDifference(c, best).Low >= 0; !surelyNoCheaper {
			all = append(all, c)
		}
	}
	return all
}

// costDifference returns a confidence interval for the cost of a minus the cost of b. If both have
// the same number of runs, it pairs them: runs with the same index see the same faults and requests
// (common random numbers), which narrows the interval.
func (s *Search) costDifference(a, b *Candidate) stats.Interval {
	p, q := a.Price, b.Price
	if p.byRun == nil || len(p.byRun) != len(q.byRun) {
		return stats.Interval{Low: p.bounds.Low - q.bounds.High, High: p.bounds.High - q.bounds.Low}
	}
	differences := make([]float64, len(p.byRun))
	for k := range differences {
		differences[k] = stats.Round(p.byRun[k]) - stats.Round(q.byRun[k])
	}
	return stats.Mean(differences, s.priceConfidence())
}
