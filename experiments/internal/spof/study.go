package spof

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	"nines/experiments"
	"nines/experiments/internal/parallel"
	"nines/sim"
	"nines/sim/words"
	"nines/workloads"
)

// Options say how a study is run.
type Options struct {
	Registry     *experiments.Registry
	Seed         uint64
	Replications int64         // of each loss; 0: six, but fewer of those that are not shown if runs are costly
	Watch        time.Duration // after how long a state is taken to last; 0: the timers of the scenario say
	Each         bool          // take out every machine, also those that their kind says are equal

	Workers     int64                   // runs at a time; 0: one a core; changes no result
	Progress    func(done, total int64) // hears of each run, from any goroutine; may be nil
	Interrupted func() bool             // ends the study with sim.ErrInterrupted; may be nil
}

// What a run may cost, in events.
const (
	eventsUsual = 1_500_000
	eventsMax   = 20_000_000
	requestsMax = 500_000
)

// Study is the search in one variant.
type Study struct {
	Options
	variant *experiments.Scenario
	file    *experiments.File     // of the stage
	stage   *experiments.Scenario // without an end
	timers  []timer
	callers map[string][]string // of each system
	remarks []string

	lag      time.Duration // until the outcome of a request is known
	at       time.Duration // of the loss; the other times are since then
	horizon  time.Duration
	lasting  time.Duration // the least after which a failure is for good
	patience time.Duration // the same with a margin, where that can be afforded
	most     time.Duration // that a run may take

	baselines []*watch // by replication
	parts     []part   // that the baseline serves
	losses    []*Loss
	done      atomic.Int64
}

// New prepares the study of a variant. All its errors are the user's.
func New(file *experiments.File, variant *experiments.Scenario, o Options) (*Study, error) {
	s := &Study{Options: o, variant: variant}
	if o.Registry.Fault("crash") == nil {
		return nil, errors.New("spof needs the fault crash, and this program has none")
	}
	if err := s.setStage(file, variant); err != nil {
		return nil, err
	}
	s.timers, s.callers = timersOf(s.stage), make(map[string][]string)
	for _, p := range s.stage.Systems {
		for _, used := range p.Uses() {
			s.callers[used] = append(s.callers[used], p.Name)
		}
	}
	return s, nil
}

// Run takes out everything in turn. After an error the result has the losses that were tried,
// or is nil if there are none.
func (s *Study) Run() (*Result, error) {
	s.baselines = []*watch{s.newWatch(0)}
	defer func() {
		for _, w := range s.baselines {
			w.close()
		}
	}()
	r := &Result{Variant: s.variant.Name, Points: []string{}, Losses: []*Loss{}}
	if err := s.watchBaseline(r); err != nil {
		return nil, err
	}
	err := s.tryAll()
	for _, l := range s.losses {
		if l.trials != nil {
			r.Losses = append(r.Losses, l)
		}
	}
	if err != nil && len(r.Losses) == 0 {
		return nil, err
	} else if err != nil {
		r.Why = "not all runs were made"
	}
	r.conclude()
	r.Remarks = s.remarks
	return r, err
}

func (r *Result) conclude() {
	for _, l := range r.Singles(Stops) {
		r.Points = append(r.Points, l.Target)
	}
	if open := r.Singles(Undecided); open != nil && r.Why == "" {
		r.Why = "without " + open[0].Target + ", " + open[0].Why
	}
	switch {
	case len(r.Points) > 0:
		r.Status = Found
	case r.Why != "":
		r.Status = Unknown
	default:
		r.Status = None
	}
}

// setTimes chooses how long runs are, by the timers and by what a second of the baseline costs.
func (s *Study) setTimes() (unseen string, err error) {
	s.at = max(3*time.Second, whole(min(time.Duration(s.variant.Window.From), time.Minute)))
	w := s.baselines[0]
	early, err := w.tally(0, s.at, nil)
	if err != nil {
		return "", err
	}
	events := max(1, float64(w.world.Engine.Processed())) / time.Duration(w.world.Engine.Now()).Seconds()
	requests := max(1, early.sum("").offered()) / s.at.Seconds()
	usual := whole(span(min(eventsUsual/events, requestsMax/10/requests)))
	s.most = max(4*s.outlast(), whole(span(min(eventsMax/events, requestsMax/requests))), s.Watch)

	rarest, turns := s.rarest()
	s.horizon = max(min(s.outlast(s.timers[0]), usual, 100*time.Second), min(10*time.Second, usual), min(s.outlast(), usual))
	// A part that the baseline does not ask for up to the horizon could stop unseen.
	if enough := whole(span(15 / rarest.perSecond)); enough <= s.most {
		s.horizon = max(s.horizon, enough)
	} else {
		unseen = "some requests of " + rarest.load + " are too rare to be seen in a run"
	}
	s.lasting = s.outlast(s.timers[:min(3, len(s.timers))]...)
	s.patience = max(s.lasting, 2*s.horizon, min(max(time.Minute, whole(4*s.timers[0].length), turns), 4*usual))
	if s.Watch > 0 {
		s.patience = s.Watch
	}
	return unseen, nil
}

type rate struct {
	load      string
	perSecond float64
}

// rarest returns the rate of the rarest part of an open load, and how long it takes until
// all users have asked a few times. Each may have to fail before it turns elsewhere.
func (s *Study) rarest() (least rate, turns time.Duration) {
	least.perSecond = workloads.RateMax
	for _, l := range s.stage.Loads {
		if l.Open == nil {
			continue
		}
		shares := []float64{l.Reads, 1 - l.Reads}
		if l.Asks != nil {
			shares = nil
		}
		for _, a := range l.Asks {
			shares = append(shares, a.Of)
		}
		for _, of := range shares {
			if perSecond := of * l.Open.PerSecond; perSecond > 0 && perSecond < least.perSecond {
				least = rate{l.Name, perSecond}
			}
		}
		turns = max(turns, whole(span(10*float64(cmp.Or(l.Users, workloads.UsersDefault))/l.Open.PerSecond)))
	}
	return least, turns
}

// watchBaseline finds the warm-up, what is served without a loss, and what there is to lose.
func (s *Study) watchBaseline(r *Result) (err error) {
	if r.Why, err = s.setTimes(); err != nil {
		return err
	}
	var early, late tally
	for w := s.baselines[0]; ; s.at *= 2 {
		early, _ = w.tally(s.at/2, s.at, nil)
		if late, err = w.tally(s.at, s.at+s.horizon, nil); err != nil {
			return err
		}
		settled, _ := w.tally(s.at+s.horizon/2, s.at+s.horizon, nil)
		if early.sum("").excess(settled.sum("")) == 0 && late.sum("").excess(settled.sum("")) == 0 || s.at > 2*s.horizon {
			break
		}
	}
	r.At, r.Horizon, r.Baseline = seconds(s.at), seconds(s.horizon), share(late.sum("").yield(), 0)
	var unserved []part
	for _, p := range late.parts {
		if late.of[p].yield() >= servedLeast {
			s.parts = append(s.parts, p)
		} else {
			unserved = append(unserved, p)
		}
	}
	if unserved != nil {
		r.Why = fmt.Sprintf("even without a loss, most requests of %s fail", words.Some(nameParts(late.parts, unserved), 3))
	}
	for _, l := range s.stage.Loads {
		if late.sum(l.Name).offered() == 0 {
			r.Why = cmp.Or(r.Why, l.Name+" sent no request in "+sim.FormatDuration(s.horizon))
		}
	}
	if s.parts == nil {
		return nil
	}
	w := s.newWatch(0)
	defer w.close()
	if err := w.world.Engine.Run(sim.Time(s.at)); err != nil {
		return err
	}
	r.Why = cmp.Or(r.Why, s.listLosses(w.world))
	return nil
}

// tryAll gives each loss its runs.
func (s *Study) tryAll() error {
	const usual, affordable = 6, 6_000_000 // runs, and events
	if err := s.tryEach(s.losses, 1); err != nil {
		return err
	}
	if s.Replications > 0 {
		return s.tryEach(s.losses, int(s.Replications))
	}
	var events uint64
	for _, l := range s.losses {
		events += l.trials[0].events
	}
	err := s.tryEach(s.losses, int(min(usual, affordable/max(1, events))))
	for err == nil && slices.ContainsFunc(Shown(s.losses), func(l *Loss) bool { return l.Runs < usual }) {
		err = s.tryEach(Shown(s.losses), usual)
	}
	return err
}

// tryEach brings some losses up to so many runs, and ranks all anew.
func (s *Study) tryEach(losses []*Loss, runs int) error {
	for len(s.baselines) < runs && len(losses) > 0 {
		s.baselines = append(s.baselines, s.newWatch(len(s.baselines)))
	}
	type job struct {
		loss        *Loss
		replication int
		trial       *trial
	}
	var jobs []job
	for _, l := range losses {
		for i := len(l.trials); i < runs; i++ {
			jobs = append(jobs, job{loss: l, replication: i})
		}
	}
	total := s.done.Load() + int64(len(jobs))
	err := parallel.Each(len(jobs), s.Workers, func(i int) error {
		j := &jobs[i]
		if s.Interrupted != nil && s.Interrupted() { // a short run ends before its engine asks
			return sim.ErrInterrupted
		}
		var first *trial
		if j.replication > 0 {
			first = &j.loss.trials[0]
		}
		t, err := s.try(j.loss, j.replication, first)
		if err != nil {
			return fmt.Errorf("without %s, seed %d, replication %d: %w", j.loss.Target, s.Seed, j.replication, err)
		}
		if j.trial = &t; s.Progress != nil {
			s.Progress(s.done.Add(1), max(total, int64(len(s.losses))*cmp.Or(s.Replications, 1)+min(50, 5*int64(len(s.losses)))))
		}
		return nil
	})
	for _, j := range jobs {
		if j.trial != nil {
			j.loss.trials = append(j.loss.trials, *j.trial)
			j.loss.sumUp()
		}
	}
	rank(s.losses)
	return err
}
