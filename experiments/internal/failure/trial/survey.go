package trial

import (
	"fmt"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/failure/hazard"
	"nines/experiments/internal/failure/steady"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/verdicts/caveat"
	"nines/sim"
	"nines/sim/dist"
	"nines/sim/words"
)

// faultFree is what a study knows of the system without a fault.
type faultFree struct {
	normal     steady.Window // how requests go at the peak of the load
	levels     []int64       // a backlog up to this is normal; one for each of World.Outlooks
	unsettled  bool          // the warm-up ended while a limit or an autoscaler could still act
	fallible   bool          // requests fail, or data is lost
	overloaded bool          // most do in the long run, or may
	queues     bool          // requests wait for their turn
	leaks      bool          // requests can hold something beyond their deadline
	lags       bool          // an autoscaler follows a curve
	rescales   bool          // and may leave fewer pods than a world begins with

	scalers      []int              // the systems whose autoscalers are told of a thin load
	perRequest   []float64          // their work for one, by system; nil if that may depend on the hour
	peakRate     float64            // counted requests a second
	utilisations []float64          // by system
	bySystem     map[string]float64 // the same, by name

	lonePods []string // see Facts
	hazards  hazard.Survey

	routines []routine // by load
	wasted   float64   // the largest share of a load's work that comes to harm

	idle, busy float64       // events a second: at a thin load, and at the peak
	reacts     time.Duration // the slowest reaction that any fault brings about
	horizon    time.Duration // the longest that a fault can stay hidden
	inStep     time.Duration // as in an Outlook
	silent     string        // names the systems that have no Outlook

	opened  int64              // about the work of the opening
	turns   time.Duration      // in which all users have asked, unless they are many
	shareAt map[string]float64 // the most that fail with the leaders at some sites, as far as the first trials know

	ramp, warmUp time.Duration // see rampUp; the time at the full load before the first fault
	leadIn       time.Duration // in which the caches fill; 0 without any
	cold         float64       // as in an Outlook, after the warm-up
	shortest     time.Duration // window, at the peak
}

// measureCosts learns what a second costs and which timers there are, with very little work.
func (s *Stage) measureCosts() error {
	const (
		enough  = 30_000 // events for a rough rate, and a small part of WorkMin
		windows = 4      // end the measuring where events are few
	)
	w := s.newWatch(0, steady.Effort{}, steady.WaitMax)
	w.hour = atPeak
	for d := time.Millisecond; w.events() < enough && w.now().Add(d) < sim.Time(s.opening) && w.err == nil; d += d / 2 {
		w.advance(d)
	}
	s.opened = dist.Saturate(float64(w.events()) * (float64(s.opening) / float64(max(1, w.now()))))
	if s.opening > 0 && s.Work > 0 {
		if needs := s.leastTrials() * s.opened; needs > max(s.Work, WorkMin) {
			w.world.Engine.Close()
			return &Shortfall{needs + needs/2}
		}
	}
	s.findScalers(w.world)
	s.findRescaling(w.world)
	w.open()
	s.lags = s.day > 0 && (s.scalers != nil || w.prospect(w.now()).Metered)
	s.findCandidates(w.world)
	w.awaitLeaders(experiments.Endless, nil)
	s.findLeaderRisks(w.world)
	for _, r := range s.Risks {
		s.describe(r, w.world)
	}
	rate := func() float64 {
		began, from := w.now(), w.events()
		for d := time.Millisecond; w.events()-from < enough && w.now().Sub(began) < windows*w.windowMin() && w.err == nil; d += d / 2 {
			w.advance(d)
		}
		return float64(w.events()-from+1) / max(divisorMin, w.now().Sub(began).Seconds())
	}
	s.idle = rate()
	w.pace(1)
	rate() // the first requests are still under way
	s.busy, s.shortest, s.turns = max(s.idle, rate()), w.windowMin(), min(steady.TurnsOfAll*w.turn(), steady.Span(steady.WatchedMax/s.rate))
	s.idle += float64((s.busy - s.idle) * s.thinness())
	outlook := w.prospect(w.now())
	s.reacts, s.inStep = max(outlook.Until.Sub(w.now()), s.Watch), max(outlook.InStep, s.beat)
	s.horizon = max(s.reacts, outlook.ExpiresTo.Sub(w.now()))
	var silent []string
	for _, name := range outlook.Silent {
		silent = append(silent, fmt.Sprintf("%q (kind %s)", name, s.staged.System(name).Kind.Kind))
	}
	s.silent = words.List(silent, "and")
	if silent != nil && s.Watch == 0 {
		s.remark(caveat.About(caveat.NoOutlook, s.silent))
	} else if silent != nil {
		s.remark(caveat.About(caveat.AssumedSettling, s.silent, sim.FormatDuration(s.Watch)))
	}
	if s.rate < 1 {
		s.remark(caveat.New(caveat.ThinLoad, nil))
	}
	o, err := w.close()
	s.Did(o.Events)
	return tooLarge("the time without faults", err)
}

// watchNormal learns how the system does without a fault, and how long it needs to warm up.
func (s *Stage) watchNormal() error {
	const (
		suspect     = 0.1 // of the requests fail: fewer are no overload that an empty cache has set off
		rampWindows = 10  // of requests in each step at most, because each trial pays for the ramp again
	)
	plain, err := s.warmOnce(0)
	if err == nil && plain.leadIn > 0 && plain.normal.Share() > suspect {
		var gentle faultFree
		gentle, err = s.warmOnce(min(plain.warmUp, rampWindows*s.shortest))
		if gentle.normal.Share() < plain.normal.Share()/2 {
			plain = gentle
			s.remark(caveat.New(caveat.ColdStart, nil))
		}
	}
	s.faultFree = plain
	return tooLarge("the time without faults", err)
}

// The warm-up of the survey.
const (
	warmUpTurns    = 3    // in which 95% of the users have asked, and so found a machine
	warmUpRequests = 1000 // at most for that, because each trial pays for them again
	scalingPart    = 32   // of the budget at most for an autoscaler to settle, for the same reason
	levelMargin    = 2    // times the largest backlog is still normal, because trials look far more often
)

func (s *Stage) warmOnce(ramp time.Duration) (faultFree, error) {
	w, n := s.newWatch(0, steady.Effort{}, s.trialMax()), s.faultFree
	w.hour, n.ramp = atPeak, ramp
	w.open()
	n.unsettled, n.shareAt = !w.scaleToLoad(), make(map[string]float64)
	w.changed = w.now()
	w.rampUp(ramp)
	p := &phase{watch: w, left: experiments.Endless, from: w.events()}
	least := max(time.Duration(s.staged.Window.From), s.lag+2*s.shortest, min(warmUpTurns*w.turn(), steady.Span(warmUpRequests/s.rate)))
	// Timers have had their time in open. Only a system that fails by itself gives them more to react to.
	limits, filling := judge.WarmUp{Ageing: judge.Unlimited, Cold: judge.Unlimited}, false
	if w.prospect(w.changed).Metered {
		least = max(least, s.Watch)
	}
	for p.look(s.lag); w.err == nil; {
		p.look(s.whole(max(s.shortest, p.seen.Since/steady.LookPart)))
		o := &p.outlook
		if filling {
			n.leadIn = p.seen.Since
		}
		filling = o.Cold > 0 || o.Counting && o.InStep > 0
		spent := w.events() - p.from
		hasReacted := p.seen.All.Bad == 0 || p.seen.Since >= s.reacts
		settled := limits.Await(*o, uint64(spent)).Cause == judge.Settled && hasReacted && p.seen.Latest.Like(p.seen.Before)
		if p.seen.Since >= least && (settled || spent > s.warmUpWork(o)) {
			if filling {
				n.leadIn = p.seen.Since
			}
			break
		}
	}
	// The last window has shown that the one before it was normal already.
	n.warmUp, n.cold = max(least, p.seen.Backlogs.PreviousAt(), n.leadIn), p.outlook.Cold
	if p.outlook.Counting && p.outlook.Metered && s.Watch == 0 {
		began := w.now()
		n.unsettled = !p.warmAutoscalers()
		if !n.unsettled {
			n.warmUp = p.seen.Since + w.now().Sub(began)
		}
	}
	const looks = 20 // at the backlogs, so that a further one is seldom the largest
	surveying := hazard.BeginSurvey(w.world, s.lag)
	w.restartGauges()
	n.levels = make([]int64, len(w.world.Systems)+1)
	for range looks {
		n.normal = n.normal.Plus(w.run(s.whole(s.baseline()) / looks))
		outlooks := w.world.Outlooks(w.changed)
		for i, size := range steady.Sizes(outlooks) {
			n.queues = n.queues || outlooks[i].Waiting > 0
			n.levels[i] = max(n.levels[i], levelMargin*size+1)
		}
	}
	n.fallible = n.normal.Bad > 0
	n.leaks = slices.ContainsFunc(w.leakyLevels(), func(l experiments.Level) bool { return l.Holds > 0 })
	n.utilisations, n.peakRate = w.utilisations(), w.offering
	n.bySystem = make(map[string]float64)
	for i, built := range w.world.Systems {
		n.bySystem[built.Name] = n.utilisations[i]
	}
	if w.perRequest != nil && len(s.demands) == 1 {
		w.assumeWork()
		n.perRequest = w.perRequest
	}
	n.hazards = surveying.End(s.Scenario.Faults, n.bySystem)
	p.learnRoutines(&n)
	o, err := w.close()
	s.Did(o.Events)
	return n, err
}

// warmAutoscalers prolongs a warm-up, and tells whether they have settled. An autoscaler takes minutes
// at any load, and nothing can be decided before it is done.
func (p *phase) warmAutoscalers() (settled bool) {
	limits := judge.WarmUp{Ageing: judge.Unlimited, Timers: judge.Unlimited}
	pending := func(o judge.Prospect) judge.Pending { return limits.Await(o, uint64(p.events()-p.from)) }
	_, settled = p.settle(p.stage.Work/scalingPart, pending)
	return settled
}

// baseline returns for how long a trial without a fault counts requests.
func (s *Stage) baseline() time.Duration { return max(baselineWindows*s.shortest, s.warmUp) }

// baselineWindows make the normal state better known than any window that is compared with it.
const baselineWindows = 10

// warmUpWork returns what a warm-up may take, because each trial pays for it again. A cache that
// is still cold leaves only a doubt about the lower bound, which a patient trial can take away.
func (s *Stage) warmUpWork(o *judge.Prospect) int64 {
	if onlyCaches := o.InStep > 0 && !o.Metered || o.Cold > 0 && !o.Counting; onlyCaches {
		return min(s.allowance, judge.CacheEventsMax)
	}
	return s.allowance
}

// Utilisation returns that of a system's scarcest resource at the peak load, without any fault.
func (s *Stage) Utilisation(system string) float64 { return s.bySystem[system] }
