package spof

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"nines/experiments"
	"nines/experiments/internal/failure/hazard"
	"nines/experiments/internal/failure/trial"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/verdicts/caveat"
	"nines/sim"
	"nines/workloads"
)

// This file measures the fault-free baseline, and derives from it when to crash and how long to run.
// The stage is the scenario without its faults, under a constant load. The horizon is the window after
// the crash in which lost requests are counted. Watch is the observation time that the user has set,
// or 0. A request class is the requests of one workload with the same operation or endpoint, and flows
// holds the finished work and backlog of each. The bench creates the drivers that advance a simulation
// and can reduce its load.
//
// An Outlook is a system's forecast of what can still change, and a Prospect combines those of all
// systems. Counting: further requests can change it. InStep: how long the timers that the first
// requests started, such as TTLs, stay synchronised.

// Simulation limits of the warm-up. They are heuristics, and small because every run repeats the warm-up.
const (
	timerEventsMax = 5000 // events spent waiting for initial timers and cold caches

	warmUpMin      = 3 * time.Second
	timerWarmUpMax = 30 * time.Second // initial timers are not awaited beyond this
	warmUpMax      = 24 * time.Hour
)

// warmUp runs the stage without a failure, to choose the time of the crash and to measure what a simulated
// second costs. Systems that adapt to their load must have finished doing so: an autoscaler may leave one
// machine of three. If whyUndecided is not empty, it says why the study cannot rule out a single point of
// failure.
func (s *Study) warmUp() (whyUndecided string, err error) {
	w := s.newWorld(*s.stage, firstRun)
	defer w.close()
	e := w.world.Engine
	autoscalingEvents := e.Processed()
	requested := ceilSeconds(min(time.Duration(s.variant.Window.From), time.Minute))
	if err := w.advanceTo(w.began.Add(max(warmUpMin, requested))); err != nil {
		return "", err
	}
	// For selects the change to wait for. eventsUsual is the size of an affordable run.
	wait := judge.Wait{Latest: sim.Time(cmp.Or(s.Watch, warmUpMax)), Events: s.limitUnlessWatching(eventsUsual), For: func(p judge.Prospect) judge.Pending {
		s.usuallyWaiting = p.Waiting // queued requests
		// The age of cached values cannot change an outcome, because each run waits until all values that
		// mask the crash have expired.
		limits := judge.WarmUp{Ageing: judge.CacheEventsMax}
		if e.Now() < sim.Time(timerWarmUpMax) {
			limits.Timers, limits.Cold = timerEventsMax, timerEventsMax
		}
		return limits.Await(p, e.Processed()-autoscalingEvents)
	}}
	_, pending, err := judge.Settle(w.world, wait)
	if err != nil {
		return "", err
	}
	s.crashAt = ceilSeconds(time.Duration(e.Now()))
	if pending.Cause == judge.Counting && s.Watch == 0 {
		whyUndecided = "even with no failure, a warm-up of " + sim.FormatDuration(s.crashAt) + " was too short to observe " + pending.String() + "; set the observation time with --watch"
	}
	early, err := w.tally(w.began, e.Now(), e.Now())
	if err == nil {
		err = s.delayLoads(w)
	}
	sent, _ := early.requests()
	loaded := (s.crashAt - s.autoscalingTime).Seconds()
	eventRate, requestRate := max(1, float64(e.Processed()-autoscalingEvents))/loaded, max(1, sent)/loaded
	return cmp.Or(s.setTimes(eventRate, requestRate), whyUndecided), err
}

// delayLoads saves events by starting the workloads shortly before the crash instead of at time zero. That
// is safe only for nearly idle stateless services, whose only state is their in-flight requests. Their
// timers still get the whole warm-up.
func (s *Study) delayLoads(warm *trackedWorld) error {
	const (
		worthwhile = 2 * timerEventsMax // events; a cheaper warm-up is not worth shortening
		margin     = 2                  // the workloads start this many times the slowest response time before the crash
		grain      = 100 * time.Millisecond
	)
	closed := slices.ContainsFunc(s.stage.Loads, func(l experiments.Load) bool { return l.Open == nil })
	chosenByUser := s.Watch > 0 || s.variant.Window.From > 0
	// pooledSystems are those called over pooled connections. Idle: all are stateless services far below capacity.
	stateless := !closed && s.autoscalingTime == 0 && !s.hasAsyncWork && warm.pooledSystems() == nil && warm.driver.Idle()
	keepWarmUp := chosenByUser || !stateless || warm.world.Engine.Processed() < worthwhile
	if keepWarmUp {
		return nil
	}
	var slowest time.Duration
	now := warm.world.Engine.Now()
	err := warm.eachOperation(sim.Start, now, func(o *operation) { slowest = max(slowest, min(o.At, now).Sub(o.sent)) })
	lead := (margin * slowest).Truncate(grain) + grain
	if err != nil || lead >= s.crashAt {
		return err
	}
	if remembers, err := s.remembersBeyond(lead); remembers || err != nil {
		return err
	}
	for i := range s.stage.Loads {
		s.stage.Loads[i].From = sim.Time(s.crashAt - lead)
	}
	return nil
}

// remembersBeyond reports whether requests still change the state of a system after the given initial part
// of the warm-up, for example by filling the window of a circuit breaker.
func (s *Study) remembersBeyond(first time.Duration) (bool, error) {
	w := s.newWorld(*s.stage, firstRun)
	defer w.close()
	// Timers are left out, because they run without any request.
	limits := judge.WarmUp{Silent: judge.Unlimited, Ageing: judge.Unlimited, Cold: judge.Unlimited}
	for at := first; at < s.crashAt; at *= 2 {
		if err := w.advanceTo(sim.Time(at)); err != nil {
			return false, err
		}
		ahead := judge.Look(w.world, sim.Start)
		if ahead.InStep > 0 || limits.Await(ahead, w.world.Engine.Processed()).Cause != judge.Settled {
			return true, nil
		}
	}
	return false, nil
}

// setTimes derives the run lengths from the baseline's events and requests per simulated second. If some
// request type is too rare to appear even in the longest run, whyUndecided says so.
func (s *Study) setTimes(events, requests float64) (whyUndecided string) {
	// All of these are heuristics.
	const (
		requestsUsual          = requestsMax / 10
		horizonMin, horizonMax = 10 * time.Second, time.Minute
		horizonsPerRun         = 100 // the horizon exceeds horizonMin only if it is a small part of an affordable run
		rareRequestsMin        = 15  // expected within the horizon, so that seeing none is very unlikely
		graceDeadlines         = 6   // lets a client time out several times before it finds a live machine
	)
	s.eventRate = events
	s.usualLength = ceilSeconds(fromSeconds(min(eventsUsual/events, requestsUsual/requests)))
	affordable := ceilSeconds(fromSeconds(min(eventsMax/events, requestsMax/requests)))
	s.maxLength = max(deadlinesPerRun*s.deadline, affordable, s.Watch+s.Watch/2)
	s.horizon = min(s.usualLength, max(horizonMin, min(ceilSeconds(s.usualLength/horizonsPerRun), horizonMax)))
	rarest, everyClientTime := s.rarest()
	// The outage of a request class would go unnoticed if the baseline sent no such request within the horizon.
	if enough := ceilSeconds(fromSeconds(rareRequestsMin / rarest.perSecond)); enough <= s.maxLength {
		s.horizon = max(s.horizon, enough)
	} else {
		whyUndecided = "some request types of workload " + strconv.Quote(rarest.load) + " are too rare to appear in a run"
		s.addCaveat(caveat.RareRequests, []string{rarest.load})
	}
	s.gracePeriod = max(time.Minute, 2*s.horizon, graceDeadlines*s.deadline, everyClientTime) // how long errors must persist to count as lasting
	return whyUndecided
}

// awaitSteadyBaseline postpones the crash, doubling the warm-up, until the baseline is in a steady state: its error
// rate no longer falls and no backlog grows. Long jobs need this, because they look like a growing backlog
// until the first ones finish. It returns the baseline's work after that time.
//
// The warm-up asks the systems. This asks whether each request class is fit to be compared with a run.
func (s *Study) awaitSteadyBaseline() (flows, error) {
	w := s.baselines[0]
	for at := s.crashAt - s.autoscalingTime; ; at *= 2 {
		early, _ := w.flows(w.began.Add(at/2), w.began.Add(at))
		late, err := w.flows(w.began.Add(at), w.began.Add(at+max(at, s.horizon)))
		warmsUp := func(l experiments.Load) bool { return early.sum(l.Name).excessErrors(late.sum(l.Name)) > 0 }
		improves := slices.ContainsFunc(s.stage.Loads, warmsUp) && at <= 2*s.horizon
		grows := false
		for _, f := range late.all { // in any order
			nothingFinished := f.offered() == 0 && !f.Untested()         // Untested: nearly all were declined, as when sold out
			grows = grows || f.trend >= judge.Unclear || nothingFinished // from Unclear on, the backlog may be growing
		}
		neverSteady := grows && at > s.usualLength
		if err != nil || neverSteady {
			return late, err
		}
		if !improves && !grows {
			s.crashAt = s.autoscalingTime + at
			return late, nil
		}
	}
}

// awaitWorstInstant postpones the crash to the instant at which in-flight calls would leave the most
// connections half-open, so that the first run does not survive by luck.
func (s *Study) awaitWorstInstant() error {
	const (
		looks     = 1000 // enough samples to find a state that 1% of crashes would hit
		grain     = 100 * time.Millisecond
		harmful   = 0.1 // share of the threads or connections; a smaller leak is not worth a longer warm-up
		partOfRun = 10  // the delay is at most a tenth of an affordable run, because every run repeats it
	)
	// HalfOpenStake is the largest share of a system's threads or connections that a crash now would leave hanging.
	if _, possible := hazard.HalfOpenStake(s.baselines[0].world, s.deadline); !possible {
		return nil
	}
	w := s.newWorld(*s.stage, firstRun)
	defer w.close()
	worst, end := harmful, s.crashAt+min(looks*grain, s.usualLength/partOfRun)
	for at := s.crashAt; at < end && worst < 1; at += grain {
		if err := w.advanceTo(sim.Time(at)); err != nil {
			return err
		}
		if hangingShare, _ := hazard.HalfOpenStake(w.world, s.deadline); hangingShare > worst {
			worst, s.crashAt = hangingShare, at
		}
	}
	return nil
}

// measureBaseline prepares the study from a fault-free run: it chooses the time of the crash, records the
// baseline availability in r, selects the request classes that are healthy enough to evaluate, and lists
// the failures to simulate.
func (s *Study) measureBaseline(r *Result) (err error) {
	if s.bench, err = trial.NewBench(s.stage, trial.Options{Seed: s.Seed, Watch: s.Watch, Interrupted: s.Interrupted}); err != nil {
		return err
	}
	if s.autoscalingTime, err = s.bench.Scaling(); err != nil { // how long autoscalers take to converge
		return err
	}
	if r.Why, err = s.warmUp(); err != nil {
		return err
	}
	s.addBaseline()
	work, err := s.awaitSteadyBaseline()
	if err == nil {
		err = s.awaitWorstInstant()
	}
	// If deadlines are long, or closed-loop clients each wait for theirs, runs are long only because
	// requests are slow to fail. A baseline in steady state need not be simulated for as long.
	closed := s.deadline > time.Second && !slices.ContainsFunc(s.stage.Loads, func(l experiments.Load) bool { return l.Open != nil })
	slowToFail := deadlinesPerRun*s.deadline > s.usualLength || closed && work.sum(allWorkloads).served() >= largeSample
	s.baselineEnd = sim.Never
	if slowToFail && s.Watch == 0 {
		s.baselineEnd = sim.Time(s.crashAt + s.horizon + min(s.deadline, s.horizon))
	}
	answers, other := s.baselines[0].tally(sim.Time(s.crashAt), sim.Time(s.crashAt+s.horizon), min(s.baselineEnd, sim.Time(s.crashAt+s.horizon+s.deadline)))
	if err = cmp.Or(err, other); err != nil {
		return err
	}
	sent, answered := answers.requests()
	r.At, r.Horizon, r.Baseline = seconds(s.crashAt), seconds(s.horizon), roundShare(answered/sent)
	for _, p := range work.classes {
		if why := whyUnusable(QuoteAffected(nameClasses(work.classes, []requestClass{p})[0]), work.of(p)); why != "" {
			r.Why = why
		} else {
			s.classes = append(s.classes, p)
			s.jobTime = max(s.jobTime, fromSeconds(work.of(p).latency()))
		}
	}
	for _, l := range s.stage.Loads {
		if t := answers[l.Name]; len(answers) > 1 && t.sent > 0 {
			r.Baselines = append(r.Baselines, LoadYield{l.Name, roundShare(t.answered / t.sent)})
		}
		if work.sum(l.Name).offered() == 0 {
			r.Why = cmp.Or(r.Why, "workload "+strconv.Quote(l.Name)+" sent no request in "+sim.FormatDuration(s.horizon))
		}
	}
	if s.classes == nil {
		return nil
	}
	w := s.newWorld(*s.stage, firstRun)
	defer w.close()
	if err := w.advanceTo(sim.Time(s.crashAt)); err != nil {
		return err
	}
	r.Why = cmp.Or(r.Why, s.listLosses(w.world))
	return nil
}

// rate is the arrival rate of one request class of a workload.
type rate struct {
	load      string
	perSecond float64
}

// rarest returns the rate of the rarest request class among the open-loop workloads. everyClientTime is how long it
// takes until every client has sent several requests, which matters because each client may have to fail
// once before it switches to another machine.
func (s *Study) rarest() (least rate, everyClientTime time.Duration) {
	const requestsPerClient = 10 // on average, so that hardly any client has sent none
	least.perSecond = workloads.RateMax
	for _, l := range s.stage.Loads {
		if l.Open == nil {
			continue
		}
		shares := []float64{l.Reads, 1 - l.Reads}
		if l.Asks != nil { // an explicit request mix, in which Of is each type's share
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
		everyClientTime = max(everyClientTime, ceilSeconds(fromSeconds(requestsPerClient*float64(cmp.Or(l.Users, workloads.UsersDefault))/l.Open.PerSecond)))
	}
	return least, everyClientTime
}
