package spof

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"nines/experiments"
	"nines/experiments/internal/failure/trial"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/internal/verdicts/judge"
	"nines/sim"
	"nines/workloads"
)

// What a warm-up may spend, in events.
const (
	forTimers = 5000    // and for cold caches
	forAgeing = 250_000 // of the values in caches
)

// warmUp chooses the time of the loss, and how long runs are by what a second costs. A system that
// adapts to its load must have done so: an autoscaler may leave one machine of three. Timers and
// cold caches get time only if that is cheap, because every run pays for it again.
func (s *Study) warmUp() (unseen string, err error) {
	w := s.newWatch(*s.stage, 0)
	defer w.close()
	e := w.world.Engine
	scaled := e.Processed()
	if err := w.reach(w.began.Add(max(3*time.Second, whole(min(time.Duration(s.variant.Window.From), time.Minute))))); err != nil {
		return "", err
	}
	wait := judge.Wait{Latest: sim.Time(cmp.Or(s.Watch, 24*time.Hour)), Events: s.ceiling(eventsUsual), For: func(p judge.Prospect) judge.Pending {
		if s.usuallyWaiting = p.Waiting; e.Now() < sim.Time(30*time.Second) && e.Processed() < forTimers {
			return p.Pending(judge.Counting, judge.Reacting, judge.Warming)
		}
		if e.Processed()-scaled >= forAgeing && !slices.ContainsFunc(p.Outlooks, adapts) {
			return judge.Pending{}
		}
		return p.Pending(judge.Counting)
	}}
	_, pending, err := judge.Settle(w.world, wait)
	if err != nil {
		return "", err
	}
	if s.at = whole(time.Duration(e.Now())); pending.Cause == judge.Counting && s.Watch == 0 {
		unseen = "even with no failure, a warm-up of " + sim.FormatDuration(s.at) + " was too short to observe " + pending.String() + "; set the observation time with --watch"
	}
	early, err := w.tally(w.began, e.Now(), e.Now())
	if err == nil {
		err = s.delayLoads(w)
	}
	sent, _ := early.requests()
	loaded := (s.at - s.scaling).Seconds()
	return cmp.Or(s.setTimes(max(1, float64(e.Processed()-scaled))/loaded, max(1, sent)/loaded), unseen), err
}

// adapts tells whether further requests change more of a system than the age of its cached values.
// That age changes no outcome, because a run waits until all values that hide its loss have expired.
func adapts(o experiments.Outlook) bool { return o.Counting && (o.InStep == 0 || o.Metered) }

// delayLoads lets the loads begin only as long before the loss as the systems remember them. Idle
// stateless services remember just the requests under way. Their timers still get the whole warm-up.
func (s *Study) delayLoads(warm *watch) error {
	const (
		worthwhile = 2 * forTimers // events of a warm-up
		margin     = 2             // times the slowest request
		grain      = 100 * time.Millisecond
	)
	closed := slices.ContainsFunc(s.stage.Loads, func(l experiments.Load) bool { return l.Open == nil })
	chosenByUser := s.Watch > 0 || s.variant.Window.From > 0
	stateless := !closed && s.scaling == 0 && !s.defers && warm.bound() == nil && warm.driver.Idle()
	if chosenByUser || !stateless || warm.world.Engine.Processed() < worthwhile {
		return nil
	}
	var slowest time.Duration
	now := warm.world.Engine.Now()
	err := warm.each(0, now, func(o *operation) { slowest = max(slowest, min(o.At, now).Sub(o.sent)) })
	lead := (margin * slowest).Truncate(grain) + grain
	if err != nil || lead >= s.at {
		return err
	}
	if remembers, err := s.remembersBeyond(lead); remembers || err != nil {
		return err
	}
	for i := range s.stage.Loads {
		s.stage.Loads[i].From = sim.Time(s.at - lead)
	}
	return nil
}

// remembersBeyond tells whether requests may still change a system after the first part of the
// warm-up, as they fill the window of a circuit breaker.
func (s *Study) remembersBeyond(first time.Duration) (bool, error) {
	w := s.newWatch(*s.stage, 0)
	defer w.close()
	for at := first; at < s.at; at *= 2 {
		if err := w.reach(sim.Time(at)); err != nil {
			return false, err
		}
		if o := judge.Look(w.world, 0); o.InStep > 0 || o.Pending(judge.Silent, judge.Counting, judge.Warming).Cause != judge.Settled {
			return true, nil
		}
	}
	return false, nil
}

// setTimes takes the events and the requests of a second.
func (s *Study) setTimes(events, requests float64) (unseen string) {
	s.eventRate, s.usual = events, whole(span(min(eventsUsual/events, requestsMax/10/requests)))
	s.most = max(12*s.lag, whole(span(min(eventsMax/events, requestsMax/requests))), s.Watch+s.Watch/2)
	s.horizon = min(s.usual, max(10*time.Second, min(whole(s.usual/100), time.Minute)))
	rarest, turns := s.rarest()
	// A part that the baseline does not ask for up to the horizon could stop unseen.
	if enough := whole(span(15 / rarest.perSecond)); enough <= s.most {
		s.horizon = max(s.horizon, enough)
	} else {
		unseen = "some request types of workload " + strconv.Quote(rarest.load) + " are too rare to appear in a run"
		s.remark(caveat.RareRequests, []string{rarest.load})
	}
	s.patience = max(time.Minute, 2*s.horizon, 6*s.lag, turns)
	return unseen
}

// steady puts off the loss until the baseline does as well as it ever will, and returns its work
// from then on. Long jobs look like a backlog that grows, until the first of them end.
func (s *Study) steady() (flows, error) {
	for w, at := s.baselines[0], s.at-s.scaling; ; at *= 2 {
		early, _ := w.flows(w.began.Add(at/2), w.began.Add(at))
		late, err := w.flows(w.began.Add(at), w.began.Add(at+max(at, s.horizon)))
		warmsUp := func(l experiments.Load) bool { return early.sum(l.Name).excess(late.sum(l.Name)) > 0 }
		improves, grows := slices.ContainsFunc(s.stage.Loads, warmsUp) && at <= 2*s.horizon, false
		for _, f := range late.all { // in any order
			grows = grows || f.trend >= judge.Unclear || f.offered() == 0 && !f.Untested()
		}
		if err != nil || grows && at > s.usual {
			return late, err
		}
		if !improves && !grows {
			s.at = s.scaling + at
			return late, nil
		}
	}
}

// awaitWorstInstant puts off the loss until the calls under way would leave the most connections
// half-open, so that the first run of a loss does not survive by luck.
func (s *Study) awaitWorstInstant() error {
	const (
		looks     = 1000 // most likely find a state that one crash in 100 meets
		grain     = 100 * time.Millisecond
		harmful   = 0.1 // of a level: a smaller leak is not worth a longer warm-up
		partOfRun = 10  // at most, because each run pays for the delay again
	)
	if _, possible := trial.HalfOpenStake(s.baselines[0].world, s.lag); !possible {
		return nil
	}
	w := s.newWatch(*s.stage, 0)
	defer w.close()
	worst, end := harmful, s.at+min(looks*grain, s.usual/partOfRun)
	for at := s.at; at < end && worst < 1; at += grain {
		if err := w.reach(sim.Time(at)); err != nil {
			return err
		}
		if stake, _ := trial.HalfOpenStake(w.world, s.lag); stake > worst {
			worst, s.at = stake, at
		}
	}
	return nil
}

// watchBaseline finds the warm-up, what is served without a loss, and what there is to lose.
func (s *Study) watchBaseline(r *Result) (err error) {
	if s.bench, err = trial.NewBench(s.stage, trial.Options{Seed: s.Seed, Watch: s.Watch, Interrupted: s.Interrupted}); err != nil {
		return err
	}
	if s.scaling, err = s.bench.Scaling(); err != nil {
		return err
	}
	if r.Why, err = s.warmUp(); err != nil {
		return err
	}
	s.addBaseline()
	work, err := s.steady()
	if err == nil {
		err = s.awaitWorstInstant()
	}
	// Where a few deadlines cost more than a whole run should, or closed clients each wait for theirs,
	// runs are long only because failures are slow. A baseline that has settled need not go along.
	closed := s.lag > time.Second && !slices.ContainsFunc(s.stage.Loads, func(l experiments.Load) bool { return l.Open != nil })
	slowToFail := 12*s.lag > s.usual || closed && work.sum("").served() >= 10*failedLeast
	if s.baselineEnd = sim.Never; slowToFail && s.Watch == 0 {
		s.baselineEnd = sim.Time(s.at + s.horizon + min(s.lag, s.horizon))
	}
	answers, other := s.baselines[0].tally(sim.Time(s.at), sim.Time(s.at+s.horizon), min(s.baselineEnd, sim.Time(s.at+s.horizon+s.lag)))
	if err = cmp.Or(err, other); err != nil {
		return err
	}
	sent, answered := answers.requests()
	r.At, r.Horizon, r.Baseline = seconds(s.at), seconds(s.horizon), share(answered/sent, 0)
	for _, p := range work.parts {
		if why := unfit(QuoteAffected(nameParts(work.parts, []part{p})[0]), work.of(p)); why != "" {
			r.Why = why
		} else {
			s.parts, s.job = append(s.parts, p), max(s.job, span(work.of(p).latency()))
		}
	}
	for _, l := range s.stage.Loads {
		if t := answers[l.Name]; len(answers) > 1 && t.sent > 0 {
			r.Baselines = append(r.Baselines, LoadYield{l.Name, share(t.answered/t.sent, 0)})
		}
		if work.sum(l.Name).offered() == 0 {
			r.Why = cmp.Or(r.Why, "workload "+strconv.Quote(l.Name)+" sent no request in "+sim.FormatDuration(s.horizon))
		}
	}
	if s.parts == nil {
		return nil
	}
	w := s.newWatch(*s.stage, 0)
	defer w.close()
	if err := w.reach(sim.Time(s.at)); err != nil {
		return err
	}
	r.Why = cmp.Or(r.Why, s.listLosses(w.world))
	return nil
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
