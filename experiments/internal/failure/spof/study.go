package spof

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"nines/experiments"
	"nines/experiments/internal/failure/trial"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/platform/parallel"
	"nines/experiments/internal/scenarios/faultkind"
	"nines/experiments/internal/verdicts/caveat"
	"nines/sim"
	"nines/sim/words"
)

// This file schedules the runs of a study. A Loss is the permanent failure of one machine, system,
// site or region. It is Single if it is that of a machine or site, and Fragile if a stress test after
// it caused an overload collapse. Its Cost is the share of requests that the worst-affected workload
// loses. A sample is the result of one run, and a baseline is the fault-free run with the same random
// numbers. The outcome Stops is a lasting outage; Unjudged means that all clients fail with the site.
// The stage is the scenario without its faults, under a constant load.

// Options say how a study is run.
type Options struct {
	Registry     *experiments.Registry
	Seed         uint64
	Replications int64         // runs per failure; 0: one to six, depending on uncertainty and cost
	Watch        time.Duration // how long to observe each failure; 0: until a steady state
	Each         bool          // crash every machine, even those that are equivalent

	Workers     int64                   // runs at a time; 0: one a core; changes no result
	Progress    func(done, total int64) // called after each run, from any goroutine; may be nil
	Interrupted func() bool             // ends the study with sim.ErrInterrupted; may be nil

	// Interim, if not nil, receives a partial result after each run. Setting it makes the runs
	// sequential, and does not change the final result.
	Interim func(*Result)
}

// Simulation limits of one run. They are heuristics that bound its time and memory.
const (
	eventsUsual = 1_500_000 // a run of this size counts as affordable
	eventsMax   = 20_000_000
	requestsMax = 500_000

	// deadlinesPerRun keeps maxLength long enough for requests to time out several times in a row.
	deadlinesPerRun = 12
)

// Simulation limits, in events, that the first runs of all failures share (see eventsPerRun). A run
// continues for a safety margin after its outcome looks clear; the first two bound that margin.
const (
	studyEventsCheap   = 2_000_000   // if the run looks healthy
	studyEventsCareful = 25_000_000  // if requests fail or slow down
	studyEventsMax     = 400_000_000 // a run that is still unclear is Undecided
)

// Runs per failure, unless Options.Replications is set.
const (
	runsForInterval = 3 // the fewest that give a useful confidence interval
	runsMax         = 6
)

// Study is the search for single points of failure in one variant. Call Run only once.
type Study struct {
	Options
	variant        *experiments.Scenario
	file           *experiments.File     // the stage as a scenario file
	stage          *experiments.Scenario // see setStage; its workloads never end
	hasAsyncWork   bool                  // the scenario has asynchronous work
	remarks        caveat.List
	bench          *trial.Bench
	baselineStress func() (trial.Stalls, error) // the cached result of stressHealthy

	// These are fixed before the first failure is simulated, so parallel runs may read them.
	deadline        time.Duration // the longest deadline of any workload
	autoscalingTime time.Duration // initial phase at a reduced load, in which autoscalers converge
	crashAt         time.Duration // time of the crash
	horizon         time.Duration // window after the crash in which lost requests are counted
	jobTime         time.Duration // mean completion time of the slowest request class in the baseline
	usualLength     time.Duration // length of an affordable run
	maxLength       time.Duration // longest run at the full load
	gracePeriod     time.Duration // how long errors must persist to count as lasting, if affordable

	baselines      []*trackedWorld // indexed by run number
	classes        []requestClass  // the request classes that are healthy in the baseline
	eventRate      float64         // events per simulated second in the baseline
	baselineEnd    sim.Time        // baselines are not simulated beyond this
	usuallyWaiting int64           // queued requests in the baseline
	losses         []*Loss
	baseResult     Result       // the fields of the result that come from the baseline
	done           atomic.Int64 // finished runs, for Progress
}

// New prepares the study of a variant. Any error is a usage error, fit to be shown to the user.
func New(file *experiments.File, variant *experiments.Scenario, o Options) (*Study, error) {
	s := &Study{Options: o, variant: variant}
	s.baselineStress = sync.OnceValues(s.stressHealthy)
	if o.Registry.Fault(faultkind.Crash) == nil {
		return nil, errors.New("spof needs the fault kind `crash`, which this program has not registered")
	}
	if err := s.setStage(file, variant); err != nil {
		return nil, err
	}
	return s, nil
}

// Run simulates each failure in turn. After an error it still returns the partial result.
func (s *Study) Run() (*Result, error) {
	defer func() {
		for _, w := range s.baselines {
			w.close()
		}
	}()
	s.baseResult = Result{Variant: s.variant.Name, Points: []string{}, Losses: []*Loss{}, Skipped: judge.Skipped(s.variant)}
	if s.baseResult.Why = judge.NotJudged(s.variant); s.baseResult.Why != "" { // a setting selects an architecture that is not modelled
		s.remarks = judge.Unmodelled(s.variant)
		return s.result(nil, true), nil
	}
	err := s.measureBaseline(&s.baseResult)
	if limit, ok := errors.AsType[*sim.LimitError](err); ok {
		s.baseResult.Why, err = fmt.Sprintf("even with no failure, the run exceeds the simulation limit of %d %s; reduce the load", limit.Max, limit.Limit), nil
	} else if err == nil {
		s.addCaveat(caveat.RandomConnections, s.baselines[0].pooledSystems()) // those called over pooled connections
		if err = s.tryAll(); err == nil {
			err = s.soakFlapping() // long runs, where chance may trip a health check or circuit breaker
		}
	}
	return s.result(s.losses, err == nil), err
}

// result assembles a Result from failures that are already ranked. whole is false if runs are outstanding,
// in which case the status cannot be None.
func (s *Study) result(losses []*Loss, whole bool) *Result {
	r := new(s.baseResult)
	var differences caveat.List // between the models and the real products
	for _, l := range losses {
		for _, t := range l.samples {
			differences = differences.With(t.differences...)
		}
		if l.Outcome != "" {
			r.Losses = append(r.Losses, l)
		} else {
			r.Untried = append(r.Untried, l.Target)
		}
	}
	if r.Untried != nil {
		r.Why = fmt.Sprintf("only %d of %d failures were simulated", len(r.Losses), len(s.losses))
	} else if !whole {
		r.Why = "not all runs have finished"
	}
	r.conclude(judge.NoAllClear(s.variant))
	r.Differences = differences.Strings()
	r.Remarks, r.Caveats = s.remarks.Strings(), s.remarks.With(differences...).Ranked()
	return r
}

// conclude derives the status and the summary lists from r.Losses. If noAllClear is not empty, it says why
// the scenario is too incomplete for the status None.
func (r *Result) conclude(noAllClear string) {
	for _, l := range r.Singles(Stops) {
		r.Points = words.Once(r.Points, l.Target)
	}
	for _, l := range r.Regions(Stops) {
		r.FatalRegions = append(r.FatalRegions, l.Region)
	}
	for _, l := range r.PodLosses() { // they take down all pods of a deployment, without a lasting outage
		r.HoldAllPods = words.Once(r.HoldAllPods, l.Target)
	}
	for _, l := range r.Fragile() {
		r.CanCollapse = words.Once(r.CanCollapse, l.Target)
	}
	if open := r.Singles(Undecided); open != nil && r.Why == "" {
		target := open[0].Target
		if open[0].Sort == Site {
			target = "site " + strconv.Quote(target)
		}
		r.Why = "after " + target + " failed, " + open[0].Why
	}
	switch {
	case len(r.Points) > 0:
		r.Status = Found
	case r.Why != "":
		r.Status = Unknown
	case noAllClear != "":
		r.Status, r.Why, r.Withheld = Unknown, noAllClear, true
	default:
		r.Status = None
	}
}

// eventsPerRun returns one run's share of a study-wide event limit. The divisor has a minimum, so that no run
// gets more than eventsMax.
func (s *Study) eventsPerRun(events uint64) uint64 {
	return events / max(studyEventsMax/eventsMax, uint64(len(s.losses)))
}

// limitUnlessWatching returns the given event limit, or 0 (unlimited) if the user has set the observation time.
func (s *Study) limitUnlessWatching(events uint64) uint64 {
	if s.Watch > 0 {
		return 0
	}
	return events
}

// tryAll runs each failure once. Further runs go first to failures with an uncertain outcome, then to all
// relevant ones if that is cheap, and then to table rows that need a confidence interval.
func (s *Study) tryAll() error {
	if err := s.tryEach(s.losses, 1); err != nil {
		return err
	}
	if err := s.noteCollapses(); err != nil {
		return err
	}
	if s.Replications > 0 {
		return s.tryEach(s.losses, int(s.Replications))
	}
	err := s.repeat(s.losses, runsMax, studyEventsCareful, func(l *Loss) bool { return l.Sort != System && l.samples[0].uncertain })
	if err == nil {
		err = s.repeat(s.worthRepeating(), runsMax, 2*studyEventsCheap, func(*Loss) bool { return true })
	}
	if err == nil {
		err = s.repeat(Shown(s.losses), runsForInterval, studyEventsCareful, func(l *Loss) bool { return l.Cost().Value < 1 })
	}
	return err
}

// worthRepeating returns the losses whose further runs could change the status or the table.
func (s *Study) worthRepeating() []*Loss {
	if slices.ContainsFunc(s.losses, func(l *Loss) bool { return l.Single() && l.Outcome == Stops }) {
		return Shown(s.losses)
	}
	return s.losses
}

// repeat gives the selected failures as many runs as the event limit allows, up to runsWanted. It
// does nothing if that is too few for a confidence interval.
func (s *Study) repeat(losses []*Loss, runsWanted, events uint64, selected func(*Loss) bool) error {
	losses = slices.DeleteFunc(slices.Clone(losses), func(l *Loss) bool {
		// An outage because a whole system is down does not depend on the seed.
		certainOutage := l.Outcome == Stops && (l.isSoleMachine() || l.Sort == System)
		noOutcome := l.Runs == 0 || l.Outcome == Undecided
		return noOutcome || !selected(l) || certainOutage
	})
	round := uint64(1)
	for _, l := range losses {
		round += l.samples[0].events
	}
	if runs := min(runsWanted, 1+events/round); runs >= runsForInterval {
		return s.tryEach(losses, int(runs))
	}
	return nil
}

// tryEach adds runs until each given failure has the given number, and then ranks all failures again.
func (s *Study) tryEach(losses []*Loss, runs int) error {
	for len(s.baselines) < runs && len(losses) > 0 {
		s.addBaseline()
	}
	var jobs []job
	for _, l := range losses {
		for i := len(l.samples); i < runs && l.Outcome != Unjudged; i++ {
			jobs = append(jobs, job{loss: l, replication: i})
		}
	}
	// The likeliest single points come first, in case the study is interrupted.
	slices.SortStableFunc(jobs, func(a, b job) int { return a.loss.systemSize - b.loss.systemSize })
	total, together := s.done.Load()+int64(len(jobs)), max(1, len(jobs))
	if s.Interim != nil {
		together = 1
	}
	var err error
	for some := range slices.Chunk(jobs, together) {
		if err = s.work(some, total); err != nil {
			break
		} else if s.Interim != nil {
			ranked := slices.Clone(s.losses) // sorting in place would change how later ties are broken
			rank(ranked)
			s.Interim(s.result(ranked, false))
		}
	}
	rank(s.losses)
	return err
}

// expectedRuns estimates the final number of runs, so that progress does not reach 100% before the
// repeated runs are planned.
func (s *Study) expectedRuns() int64 {
	const repeatedMax = 10 // usually only the rows of the table are repeated
	failures := int64(len(s.losses))
	return failures*cmp.Or(s.Replications, 1) + (runsMax-1)*min(repeatedMax, failures)
}

// job is one run of a loss.
type job struct {
	loss        *Loss
	replication int
	result      *sample
}

// work executes jobs in parallel. It adds their results in job order, so that scheduling cannot affect the
// outcome. total is the number of runs planned so far.
func (s *Study) work(jobs []job, total int64) error {
	err := parallel.Each(len(jobs), s.Workers, func(i int) error {
		j := &jobs[i]
		if s.Interrupted != nil && s.Interrupted() { // a short run ends before its engine asks
			return sim.ErrInterrupted
		}
		var first *sample
		if j.replication > 0 {
			first = &j.loss.samples[0]
		}
		e := j.loss.effort // how thorough the run is, such as how long it keeps the full load
		e.stressTest = first == nil
		t, err := s.runFailure(j.loss, j.replication, first, e)
		if err != nil {
			return fmt.Errorf("simulating the failure of %s, seed %d, run %d: %w", j.loss.Target, s.Seed, j.replication, err)
		}
		j.result = &t
		if s.Progress != nil {
			s.Progress(s.done.Add(1), max(total, s.expectedRuns()))
		}
		return nil
	})
	for _, j := range jobs {
		if j.result != nil {
			j.loss.samples = append(j.loss.samples, *j.result)
			s.sumUp(j.loss)
		}
	}
	return err
}
