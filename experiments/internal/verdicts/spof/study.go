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
	"nines/experiments/internal/platform/parallel"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/internal/verdicts/judge"
	"nines/sim"
	"nines/sim/words"
)

// Options say how a study is run.
type Options struct {
	Registry     *experiments.Registry
	Seed         uint64
	Replications int64         // of each loss; 0: one to six, by doubt and cost
	Watch        time.Duration // after how long a state is taken to last; 0: the systems say
	Each         bool          // take out every machine, also those that their kind says are equal

	Workers     int64                   // runs at a time; 0: one a core; changes no result
	Progress    func(done, total int64) // hears of each run, from any goroutine; may be nil
	Interrupted func() bool             // ends the study with sim.ErrInterrupted; may be nil

	// Interim hears what is known after each run, as if the study had been interrupted. It may be
	// nil. Runs are then made one after another, and the result stays the same.
	Interim func(*Result)
}

// What a run may cost, in events.
const (
	eventsUsual = 1_500_000
	eventsMax   = 20_000_000
	requestsMax = 500_000
)

// What the first runs of all losses may cost together, in events.
const (
	studyCheap   = 2_000_000  // for a margin where nothing is in doubt
	studyCareful = 25_000_000 // for a margin where work fails or slows down
	studyMax     = 400_000_000
)

// Study is the search in one variant.
type Study struct {
	Options
	variant *experiments.Scenario
	file    *experiments.File     // of the stage
	stage   *experiments.Scenario // without an end
	defers  bool                  // work can go on after its answer
	remarks caveat.List
	bench   *trial.Bench
	healthy func() (trial.Stalls, error) // provokeHealthy, once

	lag      time.Duration // until the outcome of a request is known
	scaling  time.Duration // at a thin load, in which autoscalers find their size
	at       time.Duration // of the loss; the other times are since then
	horizon  time.Duration
	job      time.Duration // that the work of the slowest part takes in the baseline
	usual    time.Duration // that a run can easily take
	patience time.Duration // for which harm is watched, where that can be afforded
	most     time.Duration // that a run may take

	baselines      []*watch // by replication
	parts          []part   // that the baseline serves
	eventRate      float64  // of the baseline, in a second
	baselineEnd    sim.Time // up to which a baseline is run
	usuallyWaiting int64    // requests, for their turn in the baseline
	losses         []*Loss
	begun          Result // what the baseline has told
	done           atomic.Int64
}

// New prepares the study of a variant. All its errors are the user's.
func New(file *experiments.File, variant *experiments.Scenario, o Options) (*Study, error) {
	s := &Study{Options: o, variant: variant}
	s.healthy = sync.OnceValues(s.provokeHealthy)
	if o.Registry.Fault("crash") == nil {
		return nil, errors.New("spof needs the fault kind `crash`, which this program has not registered")
	}
	if err := s.setStage(file, variant); err != nil {
		return nil, err
	}
	return s, nil
}

// Run takes out everything in turn. After an error the result has what is known by then.
func (s *Study) Run() (*Result, error) {
	defer func() {
		for _, w := range s.baselines {
			w.close()
		}
	}()
	s.begun = Result{Variant: s.variant.Name, Points: []string{}, Losses: []*Loss{}, Skipped: judge.Skipped(s.variant)}
	if s.begun.Why = judge.NotJudged(s.variant); s.begun.Why != "" {
		s.remarks = judge.Unmodelled(s.variant)
		return s.result(nil, true), nil
	}
	err := s.watchBaseline(&s.begun)
	if limit, ok := errors.AsType[*sim.LimitError](err); ok {
		s.begun.Why, err = fmt.Sprintf("even with no failure, the run exceeds the simulation limit of %d %s; reduce the load", limit.Max, limit.Limit), nil
	} else if err == nil {
		s.remark(caveat.RandomConnections, s.baselines[0].bound())
		if err = s.tryAll(); err == nil {
			err = s.watchFlapping()
		}
	}
	return s.result(s.losses, err == nil), err
}

// result returns what is known of some ranked losses.
func (s *Study) result(losses []*Loss, whole bool) *Result {
	r := new(s.begun)
	var differences caveat.List
	for _, l := range losses {
		for _, t := range l.trials {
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

func (r *Result) conclude(noAllClear string) {
	for _, l := range r.Singles(Stops) {
		r.Points = words.Once(r.Points, l.Target)
	}
	for _, l := range r.Regions(Stops) {
		r.FatalRegions = append(r.FatalRegions, l.Region)
	}
	for _, l := range r.PodLosses() {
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

// shareOf returns what a run gets of so many events of the whole study.
func (s *Study) shareOf(events uint64) uint64 {
	return events / max(studyMax/eventsMax, uint64(len(s.losses)))
}

// ceiling returns a limit on events. There is none if the user has said how long to watch.
func (s *Study) ceiling(events uint64) uint64 {
	if s.Watch > 0 {
		return 0
	}
	return events
}

// tryAll gives each loss a run. Further runs go to the losses in doubt, then to all if that is
// cheap, and then to those whose harm is shown and varies.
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
	err := s.repeat(s.losses, 6, studyCareful, func(l *Loss) bool { return l.Sort != System && l.trials[0].doubtful })
	if err == nil {
		err = s.repeat(s.telling(), 6, 2*studyCheap, func(*Loss) bool { return true })
	}
	if err == nil {
		err = s.repeat(Shown(s.losses), 3, studyCareful, func(l *Loss) bool { return l.Cost().Value < 1 })
	}
	return err
}

// telling returns the losses whose further runs could change the status or the table.
func (s *Study) telling() []*Loss {
	if slices.ContainsFunc(s.losses, func(l *Loss) bool { return l.Single() && l.Outcome == Stops }) {
		return Shown(s.losses)
	}
	return s.losses
}

// repeat gives such losses as many runs as some events pay for. Two would give no
// useful interval. Where a load stops because nothing of a system is left, the weather plays no part.
func (s *Study) repeat(losses []*Loss, most, events uint64, such func(*Loss) bool) error {
	losses = slices.DeleteFunc(slices.Clone(losses), func(l *Loss) bool {
		return l.Runs == 0 || l.Outcome == Undecided || !such(l) ||
			l.Outcome == Stops && (l.alone() || l.Sort == System)
	})
	round := uint64(1)
	for _, l := range losses {
		round += l.trials[0].events
	}
	if runs := min(most, 1+events/round); runs > 2 {
		return s.tryEach(losses, int(runs))
	}
	return nil
}

// tryEach brings some losses up to so many runs, and ranks all anew.
func (s *Study) tryEach(losses []*Loss, runs int) error {
	for len(s.baselines) < runs && len(losses) > 0 {
		s.addBaseline()
	}
	var jobs []job
	for _, l := range losses {
		for i := len(l.trials); i < runs && l.Outcome != Unjudged; i++ {
			jobs = append(jobs, job{loss: l, replication: i})
		}
	}
	// The likeliest single points come first, in case the study is interrupted.
	slices.SortStableFunc(jobs, func(a, b job) int { return a.loss.peers - b.loss.peers })
	total, together := s.done.Load()+int64(len(jobs)), max(1, len(jobs))
	if s.Interim != nil {
		together = 1
	}
	var err error
	for some := range slices.Chunk(jobs, together) {
		if err = s.work(some, total); err != nil {
			break
		} else if s.Interim != nil {
			ranked := slices.Clone(s.losses) // their order decides between equal ranks later
			rank(ranked)
			s.Interim(s.result(ranked, false))
		}
	}
	rank(s.losses)
	return err
}

// job is one run of a loss.
type job struct {
	loss        *Loss
	replication int
	trial       *sample
}

// work makes some runs side by side, and adds them to their losses.
func (s *Study) work(jobs []job, total int64) error {
	err := parallel.Each(len(jobs), s.Workers, func(i int) error {
		j := &jobs[i]
		if s.Interrupted != nil && s.Interrupted() { // a short run ends before its engine asks
			return sim.ErrInterrupted
		}
		var first *sample
		if j.replication > 0 {
			first = &j.loss.trials[0]
		}
		e := j.loss.effort
		e.provokes = first == nil
		t, err := s.try(j.loss, j.replication, first, e)
		if err != nil {
			return fmt.Errorf("simulating the failure of %s, seed %d, run %d: %w", j.loss.Target, s.Seed, j.replication, err)
		}
		if j.trial = &t; s.Progress != nil {
			s.Progress(s.done.Add(1), max(total, int64(len(s.losses))*cmp.Or(s.Replications, 1)+min(50, 5*int64(len(s.losses)))))
		}
		return nil
	})
	for _, j := range jobs {
		if j.trial != nil {
			j.loss.trials = append(j.loss.trials, *j.trial)
			s.sumUp(j.loss)
		}
	}
	return err
}
