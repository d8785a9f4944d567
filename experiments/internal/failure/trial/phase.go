package trial

import (
	"time"

	"nines/experiments"
	"nines/experiments/internal/judge"
	"nines/sim"
)

// phase is the time from one change to the next. It is watched until nothing can change any
// more, and the rest is skipped.
type phase struct {
	*watch
	left  time.Duration // until the next change; Endless after the last one
	later time.Duration // from then until the last fault of the trial is over
	worse bool          // a further fault begins later

	repairs    bool // it begins with the end of a fault
	uneventful bool // the timers of the systems have nothing to react to
	cancels    bool // it is the same in the run that is subtracted

	pending    func() bool // a later change still matters
	awaited    bool        // a fault begins later that the operator can end
	steadyFrom sim.Time    // only the alerts have kept the phase going since; 0: something else does

	from  int64         // events before it
	since time.Duration // at the full load, without a break

	before, latest window // the last two
	all            window // since the full load began
	lastBad        time.Duration
	wandering      time.Duration // see relaxation

	readings []reading
	stuck    []stuckReading
	full     sim.Time // see fills
	probing
	outlook   judge.Prospect
	quietFrom sim.Time // no system has reacted since
	growth
	growthSpent bool          // the allowance is used up for letting them grow
	lows        []int64       // of the backlogs
	shrank      time.Duration // one of them last reached a new low

	trend queueTrend
}

func (p *phase) last() bool { return p.left == experiments.Endless }

func (p *phase) spend(d time.Duration) {
	if !p.last() {
		p.left -= d
	}
}

// pass lets the phase go by. The last one ends when the system is quiet. pass returns whether it is.
func (p *phase) pass() (quiet bool) {
	const (
		briefWaits  = 5 // times the usual work, because to give up just before the end would waste all of it
		looksPerLag = 4 // so that a brief wait overshoots little
		windowsMin  = 2 // before giving up, so that the latest is not the one with the onset
	)
	p.from = p.events()
	p.awaitThinly()
	began := p.now()
	p.transitions = p.world.Transitions()
	p.read()
	p.look(p.stage.lag)
	p.all, p.latest = window{}, window{} // these were sent before the change
	for p.left > 0 && p.err == nil && !p.acted() {
		r := p.attended(p.reason())
		switch spent := p.events()-p.from > p.allowance(r); {
		case r.why == nil:
			if quiet, over := p.finish(); over {
				return quiet
			}
		case r.forGrowth && spent:
			p.growthSpent = true
		case r.brief && p.events()-p.from <= briefWaits*p.waitWork()+p.stage.timerWork():
			p.look(p.stage.whole(max(p.step(), p.stage.lag/looksPerLag)))
		case spent && p.now().Sub(began) >= p.stage.lag+windowsMin*p.step():
			p.giveUp(r)
			return false
		case !p.stride(r.until) && !p.fastForward(r.until):
			length := max(p.step(), p.since/lookPart)
			if wait := r.until.Sub(p.now()); wait > 0 {
				length = max(p.step(), min(length, wait))
			}
			p.look(p.stage.whole(length))
		}
	}
	p.pile(0)
	p.noteOutageLength()
	return false
}

// allowance returns how much work the phase may take. Some is kept for later phases.
func (p *phase) allowance(r reason) int64 {
	const catchUpWaits = 4 // a backlog that shrinks will end, so more work is seldom in vain
	room := (p.most - p.from) / 2
	switch {
	case r.collapse:
		return min(room, WaitMax)
	case p.catch.draining || p.shrank > 0:
		return min(room, catchUpWaits*p.waitWork()+p.stage.timerWork())
	case p.outlook.Until > p.changed:
		return min(room, p.waitWork()+p.stage.timerWork())
	}
	return min(room, p.waitWork())
}

// look watches one more window at the full load.
func (p *phase) look(length time.Duration) {
	const harmlessAfter = 4 // deadlines and windows, because a queue takes time to make requests late
	p.resume()
	length = min(length, p.left)
	draining := p.catch.draining
	p.before, p.latest = p.latest, p.run(length)
	p.spend(length)
	p.since, p.all = p.since+length, p.all.plus(p.latest)
	failing := p.fails(p.latest)
	if failing || p.latest.bad > 0 && p.usual.bad == 0 {
		p.lastBad = p.since
	}
	p.noteWindow(failing)
	if !failing && !p.last() {
		p.wandering = max(p.wandering, p.relaxation())
	}
	if len(p.inForce) == 0 && (p.catch.draining || failing && p.last()) {
		p.out.Tail = max(p.out.Tail, p.now().Sub(p.changed))
	}
	p.read()
	if b := &p.out.Backlog; draining && p.catch.draining {
		if b.Share == 0 && failing && len(p.inForce) == 0 {
			b.Share = p.latest.share()
		}
		watched := p.now().Sub(p.changed)-p.catch.began-p.catch.stalled >= harmlessAfter*(p.stage.lag+p.step())
		apart := !p.saturated() || !p.outlook.Metered && p.latest.like(p.usual) // users do not wait behind it
		served := b.Share == 0 && !failing && p.lastBad < p.since/2
		steady := p.latest.like(p.before) && p.grows == nil
		b.Harmless = watched && served && steady && apart
	}
}

// read asks the systems what can still change, and compares their backlogs with those at half the time.
func (p *phase) read() {
	const stoppedAfter = 8 // windows without a new low; in fewer, a slow catching up may not get beyond chance
	before := p.outlook
	p.outlook = p.prospect(p.changed)
	p.longestCycle = max(p.longestCycle, p.outlook.Cycle)
	now := reading{p.since, p.outlook.Outlooks}
	// What was awaited at the last reading may have happened only just now.
	for _, o := range []*judge.Prospect{&before, &p.outlook} {
		if p.quietFrom = max(p.quietFrom, min(o.Until, p.now())); o.Counting {
			p.quietFrom = p.now()
		}
	}
	p.readings = append(p.readings, now)
	p.readLevels()
	// After a thin load, the few readings cannot show a growth that is known from before.
	if g := p.growthOf(p.readings); g.sure || !p.sure || !p.strode {
		g.sure = g.sure || p.sure && g.grows != nil
		p.growth = g
	} else {
		p.queued = g.queued
	}
	if p.shrinks(sizes(now.outlooks)) {
		p.shrank = p.since
	}
	if c := &p.catch; c.draining && p.since-p.shrank > max(stoppedAfter*p.step(), p.since/2) { // it has come to a stop
		c.draining, c.peaks = false, sizes(now.outlooks)
	}
}

// prospect returns what the systems and the faults in force can still do.
func (w *watch) prospect(changed sim.Time) judge.Prospect {
	faults := make([]*experiments.Fault, len(w.inForce))
	for i, c := range w.inForce {
		faults[i] = c.Fault
	}
	return judge.Look(w.world, changed, faults...)
}

// settle runs the full load until no change is pending that matters, or until the run has taken
// some work. It returns the requests of that time.
func (w *watch) settle(work int64, matters func(judge.Prospect) judge.Pending) (seen window, settled bool) {
	_, pending, err := judge.Settle(w.world, judge.Wait{
		Changed: w.changed, Step: w.step(), Events: uint64(work), For: matters,
		Advance: func(to sim.Time) error {
			seen = seen.plus(w.run(to.Sub(w.now())))
			return w.err
		},
	})
	return seen, err == nil && pending.Cause == judge.Settled
}
