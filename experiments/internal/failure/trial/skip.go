package trial

import (
	"cmp"
	"slices"
	"time"

	"nines/sim"
	"nines/sim/dist"
	"nines/workloads/measure"
)

// fastForwardSlices is how many samples stand for a wait at a thin load.
const fastForwardSlices = 12

// fastForward goes one slice of the way to an instant, if a thin load saves much. A window at the
// full load stands for the slice. Its place is drawn, so it is right on average whatever changes.
func (p *phase) fastForward(until sim.Time) bool {
	lead := p.stage.lag + max(p.step(), p.leadIn)
	length := min(p.left-lead, until.Sub(p.now()), until.Sub(p.changed)/fastForwardSlices)
	tooShort := length < thinWindowsMin*(lead+p.step()) || p.now() < p.changed.Add(lead)
	if tooShort || p.wantsRealLoad() || p.saturated() || p.needsFullLoad(until) {
		return false
	}
	// Heartbeats go on, so even a thin load has its cost.
	length = min(length, max(thinWindowsMin*(lead+p.step()), span(float64(p.waitWork())/stridesPerWait/p.stage.idle)))
	p.slice(length, lead)
	p.since, p.lastBad, p.shrank, p.readings = 0, 0, 0, nil
	p.read()
	p.queued = ""
	if p.left < (thinWindowsMin+1)*(lead+p.step()) || until.Sub(p.now()) < thinWindowsMin*(lead+p.step()) {
		p.look(lead) // what comes next is watched at the full load
	}
	return true
}

// slice lets time go by at a thin load, but for one window. It returns the share that failed.
func (p *phase) slice(length, lead time.Duration) float64 {
	thin := length - lead - p.step()
	first := p.part(thin)
	p.thin(first)
	p.run(lead)
	seen := p.run(p.step())
	p.gaps = append(p.gaps, gap{sample: measure.Window{From: p.known() - sim.Time(p.step()), To: p.known()}, length: thin.Seconds(), thin: true})
	p.thin(thin - first)
	p.assume(seen.share(), thin)
	p.out.Thinned += p.worth(thin)
	p.out.Resolution = max(p.out.Resolution, p.worth(thin)/max(1, seen.offered))
	p.latest, p.strode, p.paused = seen, true, false
	p.spend(length)
	if p.grows != nil {
		p.out.Backlog.Unfilled += thin.Seconds()
	}
	return seen.share()
}

// finish skips the rest of the phase. It measures the share that fails anew, because the windows
// before were chosen for looking steady. If that shows a leak or a cycle, the phase is not over.
func (p *phase) finish() (quiet, over bool) {
	failing := p.fails(p.latest) && !p.inUsualWaves()
	if p.last() {
		if p.hidesFailedWrites() || failing && p.since-p.shrank >= p.collapseAfter() {
			p.noteNoRecovery()
		} else if failing {
			p.out.Stranded, p.out.StrandedShare = p.leaders(), p.latest.share()
		}
		p.awaitWork()
		return !failing, true
	}
	before := p.beforeSample()
	share := p.sample()
	risk, changed := p.watchChance(before)
	if changed {
		return false, false
	}
	p.awaitData()
	if system, _ := p.fills(); system != "" {
		return false, false
	}
	p.keepInStep()
	g := p.nextGap(p.patience())
	var skipped time.Duration
	if p.left > 0 && !p.acted() {
		p.noteSettled()
		skipped = p.skip(share)
		p.leave(g, skipped)
		// The simulated time counts too, because one trial may have been lucky in it.
		p.out.Yield.Add(Doubt{More: float64(min(risk, 1-share) * p.worth(p.since+skipped)), Why: WhyErratic, Wants: p.stage.workOf(skipped)})
	}
	p.pile(skipped)
	return !failing && p.catch.peaks == nil && !g.holds, true
}

// noteSettled notes that a fault is skipped in a state that lasts, or lasts until something runs out.
func (p *phase) noteSettled() {
	if len(p.inForce) == 0 {
		return
	}
	until := p.full
	if p.outlook.ExpiresTo > p.now() {
		until = min(until, p.outlook.ExpiresFrom)
	}
	if p.out.Settled = true; until != sim.Never {
		horizon := max(time.Nanosecond, until.Sub(p.changed)).Seconds()
		p.out.Horizon = min(cmp.Or(p.out.Horizon, horizon), horizon)
	}
}

// sample returns the share of the requests that fail in a steady state.
func (p *phase) sample() float64 {
	length, lead := p.stage.whole(max(p.step(), min(p.since/lookPart, span(sampleRequests/p.stage.rate)))), p.stage.lag+max(p.step(), p.leadIn)
	if cycle := p.outlook.Cycle; cycle > 0 && !p.probeCycle(cycle) {
		cycle = cyclesWatched*cycle + p.part(cycle)
		fits := cycle/fastForwardSlices >= thinWindowsMin*(lead+p.step()) && cycle+lead < p.left
		onlyAnswers := p.stage.followed == nil && !p.stage.watchesStaleness()
		if fits && onlyAnswers && !p.saturated() {
			var share float64
			for range fastForwardSlices {
				share += p.slice(cycle/fastForwardSlices, lead) / fastForwardSlices
				p.out.Sampled += p.latest.offered
			}
			p.look(lead)
			return share
		}
		length = max(length, min(cycle, span(float64(p.allowance(reason{}))/p.stage.busy)))
	}
	utilisation := slices.Max(p.utilisations())
	p.usage = p.mark()
	p.look(max(length, p.stage.whole(p.sampleLength(utilisation))))
	if p.left > 0 && !p.cancels {
		all := p.utilisations()
		for i, healthy := range p.stage.utilisations {
			p.out.Busier = p.out.Busier || isBusier(all[i], healthy*p.offering/p.stage.peakRate)
		}
		utilisation = slices.Max(all)
		p.out.Sampled += p.latest.offered / correlation(utilisation, NearCapacity)
		p.out.Utilisation = max(p.out.Utilisation, utilisation)
	}
	return p.latest.share()
}

// sampleRequests bound a share that was not seen by 0.3%.
const sampleRequests = 1000

// sampleLength returns how long a lasting state is measured at least.
func (p *phase) sampleLength(utilisation float64) time.Duration {
	const deadlines = 2 // fill whatever requests hold while they wait
	s := p.stage
	secondary := p.brief || p.cancels || p.repairs
	shareKnown := len(p.inForce) == 0 && !p.out.flawed || p.latest.share() == 1
	if secondary || shareKnown {
		return 0
	}
	work := max(p.effort.Sample, min(s.workOf(span(sampleRequests/s.rate)), s.shortTrial()/2))
	if utilisation > NearCapacity {
		work = max(work, s.shortTrial())
	}
	return min(max(deadlines*s.lag, span(float64(min(work, (p.most-p.events())/extraPart))/s.busy)), p.left/2)
}

// correlation returns how many requests in a row tell as much as one. A queue forgets its past
// within about 1/(1 − utilisation)² of them. Up to the utilisation from, each counts.
func correlation(utilisation, from float64) float64 {
	const fullFrom = 0.95 // a short window cannot tell more from that
	if utilisation <= from {
		return 1
	}
	idle := (1 - min(utilisation, fullFrom)) / (1 - from)
	return 1 / (idle * idle)
}

// keepInStep leaves whole cycles to be skipped, so that the repair finds an open breaker as far
// into its wait as it really is. Otherwise all trials may end at the same place of the cycle.
func (p *phase) keepInStep() {
	o := &p.outlook
	failsInCycles := o.Cycle > 0 && !o.Metered && p.fails(p.latest)
	if failsInCycles && !p.acted() && !p.needsAlerts() {
		if odd := p.left % o.Cycle; odd >= p.step() && p.stage.workOf(odd) <= min(cycleAllowances*p.allowance(reason{}), (p.most-p.events())/extraPart) {
			sample := p.latest // a part of a cycle does not stand for the rest
			p.look(odd)
			p.latest = sample
		}
	}
}

// pile notes the backlogs that grow at the end of the phase, of which so much time is skipped.
func (p *phase) pile(skipped time.Duration) {
	if p.sure && !p.last() {
		p.out.Backlog.Filled, p.out.Backlog.Unfilled = p.out.Backlog.Filled+p.seconds, p.out.Backlog.Unfilled+skipped.Seconds()
		p.catch.expect(p.grows, sizes(p.readings[len(p.readings)-1].outlooks))
	}
}

// wants returns about how many events would have shown the end of a wait.
func (p *phase) wants(r reason) int64 {
	spent := p.events() - p.from
	switch {
	case r.until > 0:
		return spent + dist.Saturate(float64(p.stage.idle*min(p.left, r.until.Sub(p.now())).Seconds()))
	case p.last():
		return farMoreWork * spent
	}
	// If the whole fault is within two repetitions, the first of these would be in vain.
	whole := spent + p.stage.workOf(p.left)
	if p.stage.blind() || p.effort.Load >= Throughout || whole < farMoreWork*farMoreWork*spent {
		return whole
	}
	return farMoreWork * spent
}

// giveUp skips the rest of the phase although something can still change. That time is unknown.
func (p *phase) giveUp(r reason) {
	const (
		collapseMin = time.Minute // without progress; less may be the wait for a retry
		slowHealing = 10          // times the time so far is allowed for a recovery that is under way, and may slow down
	)
	share, unknown := p.latest.share(), p.left
	d := Doubt{Why: r.why}
	if p.out.Unawaited = p.out.Unawaited || p.expires(); p.last() {
		defer p.awaitWork()
	}
	switch {
	case r.collapse && p.since-p.shrank >= max(collapseMin, p.since/2, p.longestCycle), p.last() && p.hidesFailedWrites():
		p.noteNoRecovery()
		return
	case p.last() && p.mayLeavePoolStale():
		unknown, share = span(seconds), 0
	case p.last() && p.catch.draining: // endCatchUp estimates the rest
		return
	case p.last() && r.until > 0:
		unknown, share, p.unrestored = r.until.Sub(p.now()), 0, p.stage.restores() && p.fails(p.latest)
	case p.last() && p.fails(p.latest) && (p.shrank > p.since/2 || p.outlook.Cold > 0):
		unknown, share = max(p.stage.Rescue, slowHealing*p.since), 0
	case p.last() && p.fails(p.latest):
		unknown, share = span(seconds), 0
	case p.last():
		unknown, share = p.stage.Rescue, 0
	case r.safe > 0:
		unknown = max(0, p.left-r.safe)
	case r.until > 0 && !r.heals && p.outlook.ExpiresFrom > p.now():
		unknown = max(0, p.now().Add(p.left).Sub(p.outlook.ExpiresFrom))
	}
	// Only the first reason is named, and others may hold too.
	r.heals = r.heals || p.outlook.Until > p.now()
	harms := r.harms || p.last() || p.outlook.Until > p.now() || p.expires() || p.queued != ""
	d.Wants = p.wants(r)
	counted := unknown
	if unpaged := p.duty().Waiting > 0; !p.last() {
		g := p.nextGap(0)
		g.harms, g.heals = g.harms && !harms, g.heals || r.heals // the doubt about the answers counts, too
		counted = p.skip(share)
		p.leave(g, counted)
		p.pile(counted)
		if unpaged { // the operator may have come later, or never
			d.More = float64(share * p.worth(p.left))
		} else {
			unknown = min(unknown, counted)
		}
	}
	if harms { // later phases begin in a state that is not the real one
		d.More += float64((1-share)*p.worth(unknown)) + p.worth(p.later)
	}
	if r.heals {
		d.Less = float64(share * p.worth(min(unknown, counted)))
	}
	p.out.Yield.Doubt.Add(d)
}
