package trial

import (
	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/failure/steady"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/scenarios/trigger"
	"nines/experiments/internal/vocabulary/contract"
	"nines/sim"
)

// A sample begins in a quiet state, and is short. So it misses most of an outage that chance sets off
// now and then, however many samples there are. A soak finds those that are not too rare for it, but only
// before "met". Two signs tell of the others:
//
//	a kind reports a near miss                   the trial is Erratic
//	calls fail that a Trigger counts             arithmetic bounds the time for which it is set off

// quietState is that in which a sample began.
type quietState struct {
	at      sim.Time
	sent    float64
	outlook judge.Prospect
}

func (p *phase) beforeSample() quietState {
	return quietState{p.now(), p.sent, p.outlook}
}

// watchChance looks for the signs after a sample. It returns the share of the requests that triggers
// may fail on top, or tells that the state has turned into a cycle, which needs a new sample.
func (p *phase) watchChance(before quietState) (risk float64, changed bool) {
	if len(p.inForce) == 0 || p.cancels || p.brief || p.left <= 0 {
		return 0, false
	}
	sample := p.seen.Latest
	risk, changed = p.awaitTriggers(before)
	if changed {
		return 0, true
	}
	p.out.Erratic, p.seen.Latest = p.out.Erratic || p.hasNearMiss(), sample
	return risk, false
}

// hasNearMiss tells whether a kind reports one. A probe that a provocation has failed is none.
func (p *phase) hasNearMiss() bool {
	return p.outlook.Erratic && (p.stalledTo <= p.changed || p.prospect(p.stalledTo).Erratic)
}

// noteOutageLength follows a fault that was watched in full for the outages that chance sets off.
// Requests fail together in these, so trials without any rule out three outages, and not three requests.
func (p *phase) noteOutageLength() {
	if p.effort.Load != steady.Always || len(p.inForce) == 0 {
		return
	}
	longest, watched := p.stage.reacts, p.now().Sub(p.changed)
	for _, t := range p.triggers(p.changed, watched.Seconds()) {
		longest = max(longest, t.Lasts)
	}
	const partial = 0.1 // of an outage: a trial with more harm has met one, and the variance tells of these
	if outage := p.worth(min(longest, watched)); p.harm().Seconds-p.untilChange.Sum(ledger.Yield).Seconds < partial*outage {
		p.out.Resolution = max(p.out.Resolution, outage)
	}
}

// awaitTriggers returns the share of the requests that triggers may fail. It runs the real load while
// that would tell it much better. newCycle tells that one has begun to be set off again and again.
// Samples are long enough for it from then on.
func (p *phase) awaitTriggers(before quietState) (risk float64, newCycle bool) {
	const (
		negligible = 1e-4 // less than any sample can rule out
		telling    = 1000 // failures give their share to 3%, and its high powers to a factor of two
	)
	for end := p.events() + min(p.waitWork(), (p.most-p.events())/extraPart); ; p.look(p.stage.whole(p.now().Sub(before.at) / 2)) {
		var vague bool
		risk = 0
		for _, t := range p.triggers(before.at, (p.sent-before.sent)/max(p.offering, divisorMin)) {
			share := t.Share()
			if sampled := share == 1 && t.cycles(before.outlook); sampled {
				continue
			}
			risk += float64(share * min(1, t.Affects/p.offering))
			if t.cycles(p.outlook) {
				newCycle = newCycle || share == 1
			} else {
				vague = vague || share == 1 || share > negligible && t.Failed < telling
			}
		}
		spent := p.events() >= end || p.left <= p.now().Sub(before.at) || p.err != nil
		if !vague || spent || newCycle || p.seen.Latest.Share() >= steady.NearlyAll || p.acted() {
			return min(1, risk), newCycle
		}
	}
}

// ownedTrigger is a trigger with the place of the outlook that covers it.
type ownedTrigger struct {
	trigger.Trigger
	owner int
}

// cycles tells whether it has been set off. The cycle of another system says nothing of that.
func (t ownedTrigger) cycles(o judge.Prospect) bool { return o.Outlooks[t.owner].Cycle >= t.Lasts }

// triggers returns those that have counted a failure since an instant, in so many seconds of the real
// load. An ejection matters only if the other machines could not well take the load.
func (p *phase) triggers(since sim.Time, loaded float64) (all []ownedTrigger) {
	const overdue = 10 // times it should have been set off, so it does not count these failures
	if p.offering == 0 || loaded <= 0 {
		return nil
	}
	add := func(owner int, some []trigger.Trigger) {
		for _, t := range some {
			if owned := (ownedTrigger{t, owner}); owned.cycles(p.outlook) || t.Rate()*p.now().Sub(since).Seconds() <= overdue {
				all = append(all, owned)
			}
		}
	}
	add(len(p.world.Systems), p.world.Breakers(since, loaded))
	for i, built := range p.world.Systems {
		if e, ok := built.Instance.(contract.Ejecting); ok {
			if own, left := e.Ejectors(since, loaded); own != nil && p.utilisations()[i] >= steady.NearCapacity*left {
				add(i, own)
			}
		}
	}
	return all
}
