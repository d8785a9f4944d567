package trial

import (
	"math"

	"nines/experiments"
	"nines/experiments/internal/verdicts/judge"
	"nines/sim"
	"nines/sim/dist"
)

// A sample begins in a quiet state, and is short. So it misses most of an outage that chance sets off
// now and then, however many samples there are. Three signs tell of such outages:
//
//	a kind reports a near miss                   the trial is Erratic
//	an outage begins or ends during the sample   the same
//	calls fail that a Trigger counts             arithmetic bounds the time for which it is set off

// quietState is that in which a sample began.
type quietState struct {
	window
	at          sim.Time
	sent        float64
	transitions int64
	cycles      bool
}

func (p *phase) beforeSample() quietState {
	return quietState{p.latest, p.now(), p.sent, p.world.Transitions(), p.outlook.Cycle > 0}
}

// watchChance looks for the signs after a sample. It returns the share of the requests that triggers
// may fail on top, or tells that the state has turned into a cycle, which needs a new sample.
func (p *phase) watchChance(before quietState) (risk float64, changed bool) {
	if len(p.inForce) == 0 || p.cancels || p.brief || p.left <= 0 {
		return 0, false
	}
	sample := p.latest
	flipped := p.world.Transitions() != before.transitions && !before.cycles && p.differsNow(before.window)
	risk, frequent := p.awaitTriggers(before)
	if frequent && !before.cycles && p.outlook.Cycle > 0 {
		return 0, true
	}
	p.out.Erratic, p.latest = p.out.Erratic || flipped || p.outlook.Erratic, sample
	return risk, false
}

// differsNow tells whether an outage has begun or ended since some window.
func (p *phase) differsNow(before window) bool {
	if p.latest.bad+before.bad == 0 {
		return false
	}
	p.look(p.step())
	begun, ended := before.bad == 0 && p.latest.worse(before), p.latest.bad == 0 && before.worse(p.latest)
	return begun || ended
}

// awaitTriggers returns the share of the requests that triggers may fail. It runs the real load while
// that would tell it much better. frequent tells that one is set off more often than its reaction
// lasts. Once that is a cycle, samples are long enough for it.
func (p *phase) awaitTriggers(before quietState) (risk float64, frequent bool) {
	const (
		negligible = 1e-4 // less than any sample can rule out
		telling    = 1000 // failures give their share to 3%, and its high powers to a factor of two
		overdue    = 10   // times it should have been set off, so it does not count these failures
	)
	for end := p.events() + min(p.waitWork(), (p.most-p.events())/extraPart); ; p.look(p.stage.whole(p.now().Sub(before.at) / 2)) {
		var vague bool
		risk, frequent = 0, false
		for _, t := range p.triggers(before) {
			chance := chanceOf(t)
			if chance*t.PerSecond*p.now().Sub(before.at).Seconds() > overdue && p.outlook.Cycle == 0 {
				continue
			}
			odds := chance * t.PerSecond * t.Lasts.Seconds() // of being set off
			if aboveThreshold := t.Failed*t.Window >= t.Failures*t.Calls; aboveThreshold {
				odds = 1
			}
			if frequent = frequent || odds >= 1; odds < 1 || !before.cycles {
				risk += float64(min(1, odds) * min(1, t.Affects/p.offering))
				vague = vague || odds >= 1 || odds > negligible && t.Failed < telling
			}
		}
		spent := p.events() >= end || p.left <= p.now().Sub(before.at) || p.err != nil
		if !vague || spent || p.outlook.Cycle > 0 || p.latest.share() >= nearlyAll || p.acted() {
			return min(1, risk), frequent
		}
	}
}

// triggers returns those that have counted a failure since a sample began. An ejection matters only
// if the other machines could not well take the load.
func (p *phase) triggers(before quietState) []experiments.Trigger {
	if p.offering == 0 || p.sent <= before.sent {
		return nil
	}
	loaded := (p.sent - before.sent) / p.offering
	all := p.world.Breakers(before.at, loaded)
	for i, built := range p.world.Systems {
		if e, ok := built.Instance.(judge.Ejecting); ok {
			if own, left := e.Ejectors(before.at, loaded); own != nil && p.utilisations()[i] >= NearCapacity*left {
				all = append(all, own...)
			}
		}
	}
	return all
}

// chanceOf returns the chance that a call sets a trigger off, if calls fail independently.
// Their share is taken a standard error higher than it was.
func chanceOf(t experiments.Trigger) float64 {
	const logNever = -700 // about the least that a float64 holds
	seen, k, n := float64(t.Failed)/float64(t.Calls), float64(t.Failures), float64(t.Window)
	fails := seen + math.Sqrt(seen*(1-seen)/float64(t.Calls))
	if fails >= k/n {
		return 1 / n
	}
	// A call sets it off if it fails, and k−1 of the n−1 before it have.
	log := float64(k*dist.Log(fails)) + float64((n-k)*dist.Log(1-fails))
	for i := 1.0; i < k; i++ {
		log += dist.Log((n - i) / i)
	}
	return dist.Exp(max(logNever, log))
}
