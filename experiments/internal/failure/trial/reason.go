package trial

import (
	"math"
	"time"

	"nines/experiments"
	"nines/experiments/internal/judge"
	"nines/sim"
)

// reason is why a phase must go on.
type reason struct {
	why                 Cause         // nil: there is none
	until               sim.Time      // only timers run until then, so a thin load will do; 0: it will not
	safe                time.Duration // for so long it can do no harm
	harms, heals        bool          // what the awaited change can do
	brief               bool          // it is over after a few windows, so these are watched beyond the allowance
	collapse, forGrowth bool          // it is that requests still fail at the end; it is only to learn about a backlog
}

// reason returns why the rest of the phase cannot be skipped yet. What needs the full load comes first.
func (p *phase) reason() reason {
	const (
		blindWindows = 10 // after the last fault, because nothing else would end that wait
		colder       = 2  // times the misses from before the fault, whose share is only a rough one
	)
	o, now, failing := &p.outlook, p.now(), p.fails(p.latest)
	either := func(why Cause) reason { return reason{why: why, harms: true, heals: true} }
	fastForwarding := p.strode && max(o.Until, o.ExpiresTo) > now
	filling, safe := p.fills()
	shrinks := p.queueShrinks()
	switch {
	case p.stage.blind() && (!p.last() || p.since < blindWindows*p.step()):
		return either(silenceOf(p.stage.silent))
	case o.Counting:
		return either(buildsUpWhy)
	case p.inUsualWaves():
		return reason{}
	case p.catch.draining && !p.out.Backlog.Harmless:
		return either(WhyBacklog)
	case p.queued != "" && p.latest.share() < 1:
		return reason{why: pileUpIn(p.queued), harms: true}
	case filling != "":
		return reason{why: leakIn(filling), harms: true, safe: safe}
	case p.effort.Load == Always && len(p.inForce) > 0:
		return either(WhyErratic)
	case p.effort.Load == Throughout && len(p.inForce) > 0 && p.latest.share() < nearlyAll:
		return reason{why: collapseOf(p.effort.Fragile), harms: true}
	case o.Cold > colder*p.cold && (failing || p.worse):
		return reason{why: refillWhy, heals: true}
	case !fastForwarding && !p.steady(), p.grows != nil && !p.sure, now < p.changed.Add(p.stage.Watch):
		return either(unsteadyWhy)
	case p.mayLetGrow():
		return reason{why: WhyBacklog, forGrowth: true}
	case o.Until > now:
		r := either(o.Pending(judge.Reacting))
		r.until = o.Until
		return r
	case p.expires():
		return reason{why: o.Pending(judge.Expiring), until: o.ExpiresTo, harms: true}
	case now < max(p.quietFrom, p.expired()).Add(p.stage.lag+p.step()): // windows show requests that were sent earlier
		return reason{why: afterChangeWhy, brief: true, harms: true, heals: true}
	case failing && shrinks && len(p.inForce) > 0:
		return reason{why: unsteadyWhy, heals: true}
	case failing && p.shouldHaveHealed() && p.since-p.shrank < p.collapseAfter():
		return reason{why: stillFailingWhy, harms: true, collapse: true}
	}
	return reason{}
}

// longCycle is the shortest that a few windows, which cover a failover, may not hold in full.
const longCycle = failoverMax

// inUsualWaves tells whether requests fail about as they do all year, in cycles that are longer than
// the windows. These would never look steady, and each wave would pass for a collapse.
func (p *phase) inUsualWaves() bool {
	const margin = 2 // a few cycles tell a share only roughly
	cycle := p.outlook.Cycle
	atRest := len(p.inForce) == 0 && p.outlook.Until <= p.now()
	if sawWaves := cycle >= longCycle && p.since >= cyclesWatched*cycle; !atRest || !sawWaves {
		return false
	}
	return p.all.bad > 0 && p.all.share() < min(stopped, margin*p.stage.shareAt[p.out.Leaders])
}

// shouldHaveHealed tells whether neither a fault nor the place of the leaders explains failures now.
func (p *phase) shouldHaveHealed() bool { return p.last() && (p.grows != nil || !p.moved()) }

// mayLetGrow tells whether a backlog grows during a fault, and the trial has work left to watch it.
func (p *phase) mayLetGrow() bool {
	hasWork := p.effort.Patience > 0 && p.stress == nil && !p.growthSpent && p.events()-p.from <= min(p.effort.Patience/2, p.stage.growthWorkMax())
	return p.grows != nil && !p.last() && hasWork
}

// blind tells whether a system can change at any time, as far as is known.
func (s *Stage) blind() bool { return s.silent != "" && s.Watch == 0 }

func (p *phase) saturated() bool {
	const few = 3 // requests wait now and then even far below the capacity
	return p.outlook.Waiting > few || p.outlook.Metered || p.duty().Metered && p.needsAlerts()
}

// moved tells whether requests may fail only because the leaders are at other sites now. Trials
// without a fault count what that costs.
func (p *phase) moved() bool {
	now := p.leaders()
	share, known := p.stage.shareAt[now]
	sitesMatter := p.stage.distant || p.stage.lopsided
	return sitesMatter && now != p.out.Leaders && now != "" && (!known || share >= p.latest.share()/2)
}

// collapseAfter returns for how long requests must still fail after all faults to count as a collapse.
// Long jobs that began during a fault go on for a cycle.
func (w *watch) collapseAfter() time.Duration {
	const least = 30 * time.Minute
	return max(least, cyclesWatched*w.longestCycle)
}

// expired returns when something has run out; 0 if nothing has.
func (p *phase) expired() sim.Time {
	if p.outlook.ExpiresTo > p.now() {
		return 0
	}
	return p.outlook.ExpiresTo
}

// expires tells whether something runs out before the faults of the trial are over. Skipped
// time would put that off. What a retention takes is computed instead, where work is followed.
func (p *phase) expires() bool {
	o := p.outlook.Outlook
	if p.stage.followed != nil && p.stage.retention != experiments.Endless {
		o = experiments.Outlook{}
		for i, other := range p.outlook.Outlooks {
			if i == len(p.stage.staged.Systems) || retention(&p.stage.staged.Systems[i]).Age == experiments.Endless || retention(&p.stage.staged.Systems[i]).Besides {
				o = o.Join(other)
			}
		}
		for _, c := range p.inForce {
			o = o.Join(judge.HarmOutlook(c.Fault, p.changed))
		}
	}
	return !p.last() && o.ExpiresTo > p.now() && o.ExpiresFrom < p.now().Add(p.left).Add(p.later)
}

// watchedMax is how many requests are watched for the sake of many users, if none of them fails.
const watchedMax = 3000

// steady tells whether the requests themselves show no change. Kinds know their timers, but not
// what the users and the load make of them.
func (p *phase) steady() bool {
	const (
		windows     = 3              // one with the onset, and two to compare
		turnsMax    = 2 * turnsOfAll // failures that go on for longer are not the first ones of their users
		quietHalves = 5              // of the time until the latest failure, because the gaps grow as failures die away
	)
	least := p.stage.lag + windows*p.step()
	lasting := p.all.persists() && p.latest.share() > undiminished*p.all.share()
	if !p.last() && !lasting && !p.strode {
		// Each user may fail once before it turns elsewhere. One such failure in a sample would
		// stand for many.
		least = max(least, min(turnsOfAll*p.turn(), span(watchedMax/p.stage.rate)))
		if p.lastBad > 0 {
			least = max(least, min(turnsMax*p.turn(), max(quietHalves*p.lastBad/2+turnsOfAll*p.turn(), span(watchedMax/p.stage.rate))))
		}
	}
	if p.last() && p.lastBad > 0 && !p.fails(p.latest) { // failures that die away have gaps
		least = max(least, min(2*p.lastBad, p.lastBad+turnsOfAll*p.turn()))
	}
	return p.since >= least && p.latest.like(p.before) && (p.since >= p.wandering || p.latest.share() == 1)
}

// relaxationArrivals times q² arrivals let a queue at its limit wander by ten times its length q.
// One that has kept its length for so long is not at its limit.
const relaxationArrivals = 50

// relaxation returns for how long a system must be watched that was slower than normal in two
// windows. A queue that is barely overloaded looks steady for long, because it wanders more than
// it grows. With q requests in it (Little's law), it needs many times q² arrivals to show its way.
func (p *phase) relaxation() time.Duration {
	const (
		slower        = 2      // times the normal latency; a queue near its limit adds far more
		arrivalsMax   = 50_000 // limit the cost, and still show an overload of a few per cent
		partOfLatency = 20     // a queue that wanders seldom keeps it within 5%
		windows       = 5      // give such a queue some more chances to show
	)
	a, varianceA := p.before.meanLatency()
	b, varianceB := p.latest.meanLatency()
	normal, _ := p.usual.meanLatency()
	if p.fails(p.before) || min(a, b) < slower*normal || p.offering == 0 {
		return 0
	}
	queue := float64(p.offering * min(a, b))
	d := span(min(relaxationArrivals*queue*queue, arrivalsMax) / p.offering)
	if math.Abs(a-b) <= max(latencyErrors*math.Sqrt(varianceA+varianceB), min(a, b)/partOfLatency) { // it may only be farther away
		return min(d, windows*p.step())
	}
	return d
}
