package year

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/internal/verdicts/judge"
	"nines/sim"
	"nines/sim/dist"
	"nines/sim/words"
)

// faultFree is what a study knows of the system without a fault.
type faultFree struct {
	normal    window  // how requests go at the peak of the load
	levels    []int64 // a backlog up to this is normal; one for each of World.Outlooks
	unsettled bool    // the warm-up ended while a limit or an autoscaler could still act
	fallible  bool    // requests fail, or data is lost
	queues    bool    // requests wait for their turn
	tips      bool    // see tryBursts
	skewed    bool    // lasting connections may overload a machine
	lags      bool    // an autoscaler follows a curve

	unrebalanced []string // systems with lasting connections
	rooms        []experiments.Room

	routines []routine // by load
	wasted   float64   // the largest share of a load's work that comes to harm

	idle, busy float64       // events a second: at a thin load, and at the peak
	reacts     time.Duration // the slowest reaction that any fault brings about
	horizon    time.Duration // the longest that a fault can stay hidden
	inStep     time.Duration // as in an Outlook
	silent     string        // names the systems that have no Outlook

	opened  int64              // about the work of the opening
	turns   time.Duration      // in which all users have asked, unless they are many
	shareAt map[string]float64 // the most that fail with the leaders at some sites, as far as the pilot knows

	ramp, warmUp time.Duration // see rampUp; the time at the full load before the first fault
	leadIn       time.Duration // in which the caches fill; 0 without any
	cold         float64       // as in an Outlook, after the warm-up
	shortest     time.Duration // window, at the peak
}

// probe learns what a second costs and which timers there are, with very little work.
func (s *Study) probe() error {
	const enough = 30_000 // events
	w := s.newWatch(0, 0, runMax)
	w.hour = atPeak
	for d := time.Millisecond; w.events() < enough && w.now().Add(d) < sim.Time(s.opening) && w.err == nil; d += d / 2 {
		w.advance(d)
	}
	if s.opened = dist.Saturate(float64(w.events()) * (float64(s.opening) / float64(max(1, w.now())))); s.opening > 0 && s.Options.Work > 0 {
		if needs := int64(2*len(s.risks)+4) * s.opened; needs > max(s.Options.Work, WorkMin) {
			w.world.Engine.Close()
			return &Shortfall{needs + needs/2}
		}
	}
	w.open()
	s.lags = s.day > 0 && w.prospect(w.now()).Metered
	s.findLeaderRisks(w.world)
	w.awaitLeaders(experiments.Endless)
	rate := func() float64 {
		began, from := w.now(), w.events()
		for d := time.Millisecond; w.events()-from < enough && w.now().Sub(began) < 4*w.step() && w.err == nil; d += d / 2 {
			w.advance(d)
		}
		return float64(w.events()-from+1) / max(1e-9, w.now().Sub(began).Seconds())
	}
	s.idle = rate()
	w.pace(1)
	rate() // the first requests are still under way
	s.busy, s.shortest, s.turns = max(s.idle, rate()), w.step(), min(6*w.turn(), span(watchedMax/s.rate))
	s.idle += float64((s.busy - s.idle) * s.thinness())
	outlook := w.prospect(w.now())
	s.reacts, s.inStep = max(outlook.Until.Sub(w.now()), s.Watch), max(outlook.InStep, s.beat)
	s.horizon = max(s.reacts, outlook.ExpiresTo.Sub(w.now()))
	var silent []string
	for _, name := range outlook.Silent {
		silent = append(silent, fmt.Sprintf("%s (kind %s)", name, s.stage.System(name).Kind.Kind))
	}
	if s.silent = words.List(silent, "and"); silent != nil && s.Watch == 0 {
		s.remark(caveat.About(caveat.NoOutlook, s.silent))
	} else if silent != nil {
		s.remark(caveat.About(caveat.AssumedSettling, s.silent, sim.FormatDuration(s.Watch)))
	}
	if s.rate < 1 {
		s.remark(caveat.New(caveat.ThinLoad, nil))
	}
	o, err := w.close()
	s.did(o.work)
	return tooLarge("the time without faults", err)
}

// workOf returns about how much work a span of time takes at the peak of the load.
func (s *Study) workOf(d time.Duration) int64 { return dist.Saturate(float64(s.busy * d.Seconds())) }

// watchNormal learns how the system does without a fault, and how long it needs to warm up.
func (s *Study) watchNormal() error {
	plain, err := s.warmOnce(0)
	if err == nil && plain.leadIn > 0 && plain.normal.share() > 0.1 {
		var gentle faultFree
		if gentle, err = s.warmOnce(min(plain.warmUp, 10*s.shortest)); gentle.normal.share() < plain.normal.share()/2 {
			plain = gentle
			s.remark(caveat.New(caveat.ColdStart, nil))
		}
	}
	s.faultFree = plain
	return tooLarge("the time without faults", err)
}

func (s *Study) warmOnce(ramp time.Duration) (faultFree, error) {
	w, n := s.newWatch(0, 0, s.episodeMax()), s.faultFree
	w.hour, n.ramp = atPeak, ramp
	w.open()
	w.changed = w.now()
	w.rampUp(ramp)
	p := &phase{watch: w, left: experiments.Endless, from: w.events()}
	least := max(time.Duration(s.stage.Window.From), s.lag+2*s.shortest, min(3*w.turn(), span(1000/s.rate)))
	filling := false
	if w.prospect(w.changed).Metered {
		least = max(least, s.Watch)
	}
	for p.look(s.lag); w.err == nil; {
		p.look(s.whole(max(s.shortest, p.since/4)))
		o := &p.outlook
		if filling {
			n.leadIn = p.since
		}
		filling = o.Cold > 0 || o.Counting && o.InStep > 0
		// Only a system that fails by itself has anything to react to.
		settled := p.latest.like(p.before) && o.Pending(judge.Counting, judge.Warming).Cause == judge.Settled && (p.all.bad == 0 || p.since >= s.reacts)
		if p.since >= least && (settled || w.events()-p.from > s.shallow) {
			if filling {
				n.leadIn = p.since
			}
			break
		}
	}
	// The last window has shown that the one before it was normal already.
	n.warmUp, n.cold = max(least, p.readings[max(0, len(p.readings)-2)].at, n.leadIn), p.outlook.Cold
	if p.outlook.Counting && p.outlook.Metered && s.Watch == 0 {
		// An autoscaler takes minutes at any load, and nothing can be decided before it is done.
		began := w.now()
		_, settled := w.settle(s.Options.Work/32, func(o judge.Prospect) judge.Pending { return o.Pending(judge.Counting, judge.Reacting) })
		if n.unsettled = !settled; settled {
			n.warmUp = p.since + w.now().Sub(began)
		}
	}
	const looks = 20
	busy, since := w.busyTimes(), w.now()
	n.levels = make([]int64, len(w.world.Systems)+1)
	for range looks {
		n.normal = n.normal.plus(w.run(s.whole(s.baseline()) / looks))
		outlooks := w.world.Outlooks(w.changed)
		for i, size := range sizes(outlooks) {
			n.queues = n.queues || outlooks[i].Waiting > 0
			n.levels[i] = max(n.levels[i], 2*size+1)
		}
	}
	n.fallible, n.skewed = n.normal.bad > 0, w.skews(busy, since)
	n.unrebalanced, n.rooms = w.world.Bound(lasts), w.world.Rooms()
	p.learnRoutines(&n)
	o, err := w.close()
	s.did(o.work)
	return n, err
}

// baseline returns for how long an episode without a fault counts requests.
func (s *Study) baseline() time.Duration { return max(10*s.shortest, s.warmUp) }

// watchCalm simulates an episode without any fault. Its outcome is that of a whole year.
func (s *Study) watchCalm(e *episode) (err error) {
	w := s.newWatch(e.replication, e.depth, s.episodeMax())
	w.begin(e.hour)
	w.changed = w.now()
	p := &phase{watch: w, left: experiments.Endless, from: w.events()}
	p.read()
	seen, unsettled := p.calm()
	whole, flows := w.worth(span(seconds)), p.calmFlows()
	length := p.since
	e.sales = w.countSales()
	w.chargeCalm(flows)
	steady := w.undone.bad
	if s.day > 0 && slices.ContainsFunc(s.routines, func(r routine) bool { return r.strained }) {
		flows = w.peakFlows()
	}
	w.chargeOverload(flows)
	work := w.undone
	if s.lags {
		w.passDay(e.hour)
		length = s.day
	}
	// What fails now and then may be lost only much later, as a message that no worker can handle.
	if wait := p.outlook.ExpiresTo.Sub(w.now()); wait > 0 && s.losses != nil && p.outlook.Backlog > 0 && float64(s.idle*wait.Seconds()) < float64(s.shallow) {
		w.stop = cmp.Or(w.stop, w.known())
		w.thin(wait)
	}
	e.outcome, err = w.close()
	times := seconds / w.counting().To.Sub(w.start).Seconds()
	if s.lags {
		times, whole, work.bad = seconds/s.day.Seconds(), seconds, work.bad-steady
		work.include(e.undone.times(times), 1)
		e.tally, e.sampled = e.times(times), w.counted
	} else {
		e.tally, e.sampled = tally{bad: float64(seen.share() * whole)}, seen.offered
	}
	for i := range e.rulings {
		e.rulings[i].tally = e.rulings[i].times(times)
	}
	e.undone = work
	e.lost = float64(e.lost*seconds) / length.Seconds()
	if w.cold > 0 {
		e.doubt.add(doubt{less: e.bad, why: coldWhy, wants: 4 * w.warming})
	}
	if unsettled {
		e.doubt.add(doubt{more: whole - e.bad, why: calmPileUpWhy, wants: 4 * e.work})
	}
	if s.unsettled {
		e.doubt.add(doubt{more: whole - e.bad, less: e.bad, why: unsettledWhy, wants: never})
	}
	if s.tips && !unsettled { // or else a longer look may show the overload itself
		e.doubt.add(doubt{more: whole - e.bad, why: burstWhy, wants: never})
	}
	if s.doubtRooms(e, whole-e.bad); s.skewed {
		e.doubt.add(doubt{more: whole - e.bad, why: skewWhy, wants: never})
	}
	if i := slices.IndexFunc(s.stage.Faults, func(f experiments.Fault) bool { return judge.HarmOutlook(&f, 0).Counting }); i >= 0 && s.Watch == 0 {
		e.doubt.add(doubt{more: whole - e.bad, why: harmOf(s.stage.Faults[i].Name), wants: never})
	}
	return err
}

// calm counts the requests of a system without faults. If many wait for their turn, it may be
// barely overloaded, and is watched for as long as relaxation says. unsettled tells that the
// allowance has ended before.
func (p *phase) calm() (seen window, unsettled bool) {
	const looks = 8
	for length := p.baseline(); p.err == nil; length = p.since {
		before, waiting := seen, 0.0
		seen = window{}
		for range looks {
			p.look(p.whole(length / looks))
			seen, waiting = seen.plus(p.latest), waiting+float64(p.outlook.Waiting)/looks
		}
		steadyLoss := seen.share() > 0.01 && seen.like(before) && p.grows == nil
		full := seen.share() > 0.99 || steadyLoss
		if full || p.all.offered >= float64(50*waiting*waiting) {
			break
		}
		if 2*(p.events()-p.from) > p.allowance(reason{}) {
			return seen, true
		}
	}
	return seen, false
}
