package find

import (
	"cmp"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/platform/parallel"
	"nines/experiments/internal/scenarios/traits"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/internal/vocabulary/fates"
	"nines/experiments/run"
	"nines/sim"
	"nines/sim/dist"
)

// This file runs and evaluates one value of a Climb, the search for the highest value that meets the
// goals. A look is one batch of runs; the first has steadyFirst runs. Work is counted in simulated
// events. A refusal is an error that ends one probe, but not the search. Climb.steady is nil if the
// scenario runs as written, instead of under a constant load.
//
// A shortcut is a setting that starts a run in its long-term state. It Harms (an exhausted quota),
// Helps (a fully scaled-up service) or Reveals (an endless stock, without which requests would stop
// reaching the systems behind it).

// Probe is one value that a Climb has tried.
type Probe struct {
	*Candidate
	Value      float64
	Busy       []Resource // the busiest resource of each system that can limit a goal, by falling utilisation
	Yield      float64    // availability over all workloads
	Overloaded bool       // a queue grows without bound, so the value is missed whatever the estimates say
	Runs       int64
	Length     time.Duration // of the measured window of each run

	// The runs so far, which all have the same settings.
	samples      []sample
	requests     float64 // mean number per run
	work         int64   // simulated events
	undecidable  bool    // more runs cannot produce a verdict
	backlogGrows bool    // the backlog may be growing
	backlogIn    string  // the system that holds that backlog; empty if it is requests awaiting a response

	allBusy          []Resource  // Busy, and the systems that do only optional background work
	optionalOverload caveat.List // about these systems

	// The settings of the next runs.
	wantedLength    time.Duration // their minimum length
	shortcuts       []shortcut
	warmUp, drain   time.Duration // minimum times before and after the measured window
	samplesOutdated bool          // the samples predate these settings, and must be replaced

	// If the scenario is run as written, a constant load is checked separately; see lookAsWritten.
	steadyCheck   *bySteadyLoad // nil if there is no such check
	steadyFinding finding       // its latest result
	ownStatus     Status        // the verdict of the scenario's own runs alone

	// The progress of Climb.confirm.
	warmUpKnown, yearChecked bool
	whyUnconfirmed           string // set if a step was inconclusive
}

// BacklogIn returns the system in which a backlog of asynchronous work grows, or "" if there is
// none.
func (p *Probe) BacklogIn() string { return p.backlogIn }

// hasUnfinishedWork reports whether some verdict depends on work that outlasted the runs.
func (p *Probe) hasUnfinishedWork() bool {
	return slices.ContainsFunc(p.Estimates, func(e Estimate) bool { return e.waits })
}

// topUtilisation returns the highest utilisation of any resource.
func (p *Probe) topUtilisation() float64 { return firstUtilisation(p.allBusy) }

func firstUtilisation(busy []Resource) float64 {
	if len(busy) == 0 {
		return 0
	}
	return busy[0].Utilisation
}

// lengthForRequests returns the run length that gives the number of requests, at the rate observed so far.
func (p *Probe) lengthForRequests(requests float64) time.Duration {
	return roundedSeconds(p.Length.Seconds() * requests / max(1, p.requests))
}

// secondsMax caps a run at about three years, so that small multiples of a length cannot overflow.
const secondsMax = 1e8

// roundedSeconds converts s to a duration, rounded up to three significant digits so that a saved scenario
// is easy to read.
func roundedSeconds(s float64) time.Duration {
	d, unit := time.Duration(dist.Saturate(min(s, secondsMax)*1e9)), time.Microsecond
	for d > 1000*unit {
		unit *= 10
	}
	return max(unit, (d + unit - 1).Truncate(unit))
}

// Sizes of one steady-state run, in requests. They are heuristics that trade accuracy for time.
const (
	requestsFirst = 1_000   // at the first look
	requestsFull  = 30_000  // to confirm an end of the bracket
	requestsMax   = 400_000 // the most that any run measures
)

// warmUpDivisor makes the warm-up at least a quarter as long as the measured window (heuristic).
const warmUpDivisor = 4

// probeConfidence is the confidence level of each verdict on a probe. It is not corrected for the
// number of probes: a wrong verdict is likely only near the limit, where it barely moves the
// answer.
const probeConfidence = 0.995

// lengthen switches p to runs of the given length, and discards its samples.
func (c *Climb) lengthen(p *Probe, length time.Duration) error {
	longer := c.steadyCandidate(p, c.steady.loadStart+max(p.warmUp, length/warmUpDivisor), length)
	if longer.Err != nil {
		return refusal{longer.Err}
	}
	p.File, p.Err = longer.File, nil
	p.samples, p.work, p.samplesOutdated = nil, 0, false
	return nil
}

// nextLength returns the run length for the next look at p. Before the first look it also prepares
// p; see firstLength.
func (c *Climb) nextLength(p *Probe) time.Duration {
	const growth = 4 // per look, up to the full length; heuristic
	if p.samplesOutdated {
		return max(p.wantedLength, p.Length)
	} else if p.samples != nil {
		return max(p.wantedLength, min(growth*p.Length, c.steady.fullLength(p)))
	}
	return c.firstLength(p)
}

// firstLength gives a new probe its steady-state scenario, and returns a run length for about
// requestsFirst requests, or for more if faults recur.
func (c *Climb) firstLength(p *Probe) time.Duration {
	const closedLoopLength = 100 * time.Millisecond // a first guess, since only a run shows the rate
	// Decode a very short run to read the rate. At the scenario's own length, a high rate may be rejected.
	if c.lengthen(p, time.Microsecond) != nil {
		return time.Microsecond
	}
	if c.limit.Path != "" {
		c.addShortcuts(p, traits.Reveals)
	}
	rate := 0.0
	for _, l := range p.File.Variants[0].Loads {
		if l.Open != nil && !endsEarly(*c.variant.Load(l.Name), c.variant) { // open-loop, and lasts for the whole run
			rate += l.Open.PerSecond
		}
	}
	if rate == 0 {
		return closedLoopLength
	} else if c.steady.recurring {
		return roundedSeconds(max(requestsFirst/rate, min(c.steady.scenarioLength.Seconds(), requestsFull/rate)))
	}
	return roundedSeconds(requestsFirst / rate)
}

// nextLookWork estimates how many events the next look at p will simulate.
func (c *Climb) nextLookWork(p *Probe) int64 {
	if c.steady == nil || p.samples == nil {
		return p.work
	}
	length := c.nextLength(p)
	if length <= p.Length && !p.samplesOutdated {
		return p.work
	}
	before := time.Duration(p.File.Variants[0].Window.To) - c.steady.loadStart
	return dist.Saturate(float64(p.work/p.Runs*steadyFirst) * float64(max(p.warmUp, length/warmUpDivisor)+length) / float64(before))
}

// look gathers more evidence on p and updates its verdict. It either replaces the runs with longer
// ones or doubles their number. It repeats if the result invalidates p.
func (c *Climb) look(p *Probe) error {
	if c.steady != nil {
		if length := c.nextLength(p); length > p.Length || p.samplesOutdated {
			if err := c.lengthen(p, length); err != nil {
				return err
			}
		}
	} else if p.Err != nil {
		return refusal{p.Err}
	}
	s, had := p.File.Variants[0], len(p.samples)
	s.Series, s.Window.Steady = nil, false // no data for figures; confidence intervals are over runs, not batch means
	fates.Follow(s)                        // track asynchronous work, to measure the backlog
	more := make([]sample, max(steadyFirst, had))
	err := parallel.Each(len(more), c.options.Workers, func(i int) (err error) {
		if c.options.Interrupted != nil && c.options.Interrupted() { // a short run ends before its engine polls this
			return sim.ErrInterrupted
		}
		o := sim.Options{Seed: c.options.Seed, Replication: uint64(had + i), Interrupted: c.options.Interrupted}
		more[i], err = parallel.Unless(o.Interrupted, func() (sample, error) { return takeSample(s, o) })
		return err
	})
	if err != nil {
		return refusing(err)
	}
	for _, one := range more {
		work := int64(one.Events) + runWork
		p.work += work
		c.done += work
	}
	p.samples = append(p.samples, more...)
	if c.options.Progress != nil {
		c.options.Progress(c.done, c.options.Work)
	}
	p.Runs, p.Length, p.allBusy = int64(len(p.samples)), s.Window.Length(), busiestOf(p.samples)
	p.Busy, p.optionalOverload = withoutBackground(p.allBusy, s, c.limit.Goals)
	if err := c.judge(p); err != nil || !p.samplesOutdated {
		return err
	}
	return c.look(p)
}

// judge computes the estimates and the status of p from its samples. It returns a refusal if a
// goal's measure has no value, or if the runs would have to be too long.
func (c *Climb) judge(p *Probe) error {
	var runs []run.Run
	var all requests
	for _, one := range p.samples {
		runs = append(runs, one.Run)
		all = all.plus(one.all)
	}
	p.requests = all.offered / float64(p.Runs)
	p.Yield = 1 - all.errorRate()
	o := run.Options{Seed: c.options.Seed, Replications: p.Runs}
	r := run.NewPlan(p.File, o).SumUp(runs)
	// Caveats on impact that no goal measures, such as requests whose work was never completed.
	p.uncounted = unfulfilled(c.limit.Goals, p.File.Variants[0], runs, p.Yield).With(run.Caveats(runs...)...).With(p.optionalOverload...)
	collapse := r.Variants[0].Collapse
	metastable := collapse != nil && collapse.Tipping // some runs collapsed, and others did not
	p.setCollapse(collapse, p.Settings[0].Text)
	c.metastable = c.metastable || metastable

	switch lacking := c.estimateGoals(p, r, o); {
	case len(c.limit.Goals) == 0: // the Climb only checks that no backlog grows
		p.Status = Met
	case lacking == nil:
		p.Status = p.Candidate.judge(c.limit.Goals)
	case all.offered > 0 && p.Yield == 0: // there is no latency, because every request failed
		p.Status, p.Estimates = Missed, nil
	case c.steady != nil && p.requests < requestsFirst/2: // longer runs may produce a value
		p.Status, p.Estimates = Undecided, nil
	default:
		p.Estimates = nil
		return lacking
	}
	if c.steady == nil {
		return nil
	}
	err := c.checkRunLength(p, all)
	// If some runs collapse with no fault to trigger it, every run would sooner or later.
	collapsesUnprovoked := metastable && !c.steady.recurring
	if collapsesUnprovoked && p.Status == Undecided {
		p.Status, p.wantedLength = Missed, 0
	}
	c.reviseSettings(p)
	return err
}

// estimateGoals sets p.Estimates, one per goal, and p.undecidable. It returns the error of the first goal
// whose measure has no value in r.
func (c *Climb) estimateGoals(p *Probe, r *run.Result, o run.Options) (lacking error) {
	p.Estimates = nil
	p.undecidable = p.Runs >= steadyFirst<<looksMax // the runs have been doubled as often as allowed
	for _, g := range c.limit.Goals {
		// drains: later runs may wait longer for asynchronous work to finish.
		t := &byRuns{file: p.File, drains: c.steady != nil || p.steadyCheck != nil}
		// A few identical runs prove little, unless the bound comes from the number of requests.
		boundByRequests := c.steady != nil && g.Expression.Unit() == experiments.Share
		// g.own marks an invariant of the scenario that the user did not name as a goal.
		tooFewRuns := !g.own && p.Runs < 2*steadyFirst && !boundByRequests
		e, err := t.estimate(g, r, o, tooFewRuns, probeConfidence)
		if c.steady != nil && e.Unseen > 0 { // the bound allows for unobserved failures; a caveat on the number of runs would mislead
			e.forgetRemarks()
		}
		if err == nil && refutes(g, t.values) {
			e.bounds.High = min(e.bounds.High, e.Value) // bounds is the confidence interval that decides the verdict
		}
		p.Estimates = append(p.Estimates, e)
		lacking = cmp.Or(lacking, err)
		// Computed: calculated, not sampled. final: no further look can decide the goal.
		if cannotImprove := e.Computed || e.final; cannotImprove && e.status(g) == Undecided {
			p.undecidable = true
		}
	}
	return lacking
}

// reviseSettings invalidates p if other run settings could change its verdict: a shortcut that works
// against the verdict, or more time for asynchronous work to finish.
func (c *Climb) reviseSettings(p *Probe) {
	switch p.Status {
	case Met:
		if c.addShortcuts(p, traits.Harms) {
			p.invalidate()
		}
	case Missed:
		if c.addShortcuts(p, traits.Helps) {
			p.invalidate()
		}
	case Undecided:
		s := p.File.Variants[0]
		lacksOnlyDrain := !p.backlogGrows && p.hasUnfinishedWork() && p.wantedLength <= p.Length
		canDrainLonger := s.Window.Drain < drainMax && c.done+p.work < c.options.Work
		if lacksOnlyDrain && canDrainLonger {
			p.drain = longerDrain(s)
			p.invalidate()
		}
	}
}

// refutes reports whether the runs exceed the error budget of g by so much that g must be missed.
// It is needed when runs collapse at random times: they then vary too much for a confidence
// interval to exclude the goal.
//
// Each run contributes the factor (1 + failed share / error budget) / 2. If the goal holds, each
// factor has a mean of at most 1. By Markov's inequality, the product then exceeds 1/α with a
// probability of at most α.
func refutes(g Goal, runs []experiments.Quantity) bool {
	hasErrorBudget := g.Expression.Unit() == experiments.Share && g.AtLeast() && g.Value < 1
	if !hasErrorBudget {
		return false
	}
	product := 1.0
	for _, q := range runs {
		failed := q.Den - q.Num - q.Open // all requests, minus the successful and the unfinished ones
		product *= (1 + float64(failed)/float64(max(1, q.Den))/(1-g.Value)) / 2
	}
	return product > 2/(1-probeConfidence)
}
