package trial

import (
	"cmp"
	"slices"
	"time"

	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/failure/steady"
	"nines/sim"
	"nines/workloads/measure"
)

// fastForward goes one slice of the way to an instant.
func (p *phase) fastForward(length time.Duration, until sim.Time) {
	in := p.setting()
	p.slice(length)
	p.seen.NoteBreak()
	p.read()
	p.seen.Backlogs.Queued = nil
	if p.left < in.SliceMin()+in.Lead()+in.WindowMin || until.Sub(p.now()) < in.SliceMin() {
		p.look(in.Lead()) // what comes next is watched at the real load
	}
}

// slice lets time go by at a thin load, but for one window. It returns the share that failed.
func (p *phase) slice(length time.Duration) float64 {
	lead, at := p.setting().Lead(), p.place()
	thin := length - lead - p.windowMin()
	first := p.part(thin)
	p.thin(first)
	p.run(lead)
	seen := p.run(p.windowMin())
	p.gaps = append(p.gaps, gap{sample: measure.Window{From: p.known() - sim.Time(p.windowMin()), To: p.known()}, place: at, length: thin.Seconds(), thin: true})
	p.thin(thin - first)
	p.assume(at, ledger.Sampled, seen.Share(), thin)
	p.out.Thinned += p.worth(thin)
	p.out.Resolution = max(p.out.Resolution, p.worth(thin)/max(1, seen.Offered))
	p.seen.Latest, p.strode, p.seen.Strides.Paused = seen, true, false
	p.spend(length)
	if p.seen.Backlogs.Grows != nil {
		p.out.Backlog.Unfilled += thin.Seconds()
	}
	return seen.Share()
}

// finish skips the rest of the phase. It measures the share that fails anew, because the windows
// before were chosen for looking steady. If that shows a growing queue, a leak or a cycle, the phase is not over.
func (p *phase) finish() (quiet, over bool) {
	failing := p.fails(p.seen.Latest) && !steady.InUsualWaves(p.view())
	before := p.beforeSample()
	share := p.sample()
	risk, changed := p.watchChance(before)
	if changed {
		return false, false
	}
	p.awaitData()
	if steady.AwaitFilling(p.view()).Why != nil {
		return false, false
	}
	full := steady.FullAt(p.view())
	p.keepInStep()
	g := p.nextGap(p.patience())
	var skipped time.Duration
	if p.left > 0 && !p.acted() {
		p.noteSettled(full)
		skipped = p.skip(share)
		p.leave(g, skipped)
		// The simulated time counts too, because one trial may have been lucky in it.
		p.doubt(ledger.Doubt{More: float64(min(risk, 1-share) * p.worth(p.seen.Since+skipped)), Why: ledger.WhyErratic, Wants: p.stage.workOf(skipped)})
	}
	p.pile(skipped)
	return !failing && p.catch.peaks == nil && !g.holds, true
}

// noteSettled notes that a fault is skipped in a state that lasts: until a level is full, or something runs out.
func (p *phase) noteSettled(until sim.Time) {
	if len(p.inForce) == 0 {
		return
	}
	if p.outlook.ExpiresTo > p.now() {
		until = min(until, p.outlook.ExpiresFrom)
	}
	p.out.Settled = true
	if until != sim.Never {
		horizon := max(time.Nanosecond, until.Sub(p.changed)).Seconds()
		p.out.Horizon = min(cmp.Or(p.out.Horizon, horizon), horizon)
	}
}

// sample returns the share of the requests that fail in a steady state.
func (p *phase) sample() float64 {
	in, enough := p.setting(), steady.Span(sampleRequests/p.stage.rate)
	length := p.stage.whole(max(in.WindowMin, min(p.seen.Since/steady.LookPart, enough)))
	if cycle := p.outlook.Cycle; cycle > 0 && !p.probeCycle(cycle) {
		cycle = steady.CyclesWatched*cycle + p.part(cycle)
		fits := cycle/steady.Slices >= in.SliceMin() && cycle+in.Lead() < p.left
		onlyAnswers := p.stage.followed == nil && !p.stage.watchesStaleness()
		if fits && onlyAnswers && !p.view().Saturated() {
			var share float64
			for range steady.Slices {
				share += p.slice(cycle/steady.Slices) / steady.Slices
				p.out.Sampled += p.seen.Latest.Offered
			}
			p.look(in.Lead())
			return share
		}
		length = max(length, min(cycle, steady.Span(float64(p.allowance())/p.stage.busy)))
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
		p.out.Sampled += p.seen.Latest.Offered / correlation(utilisation)
		p.out.Utilisation = max(p.out.Utilisation, utilisation)
	}
	return p.seen.Latest.Share()
}

// sampleRequests bound a share that was not seen by 0.3%.
const sampleRequests = 1000

// sampleLength returns how long a lasting state is measured at least.
func (p *phase) sampleLength(utilisation float64) time.Duration {
	const deadlines = 2 // fill whatever requests hold while they wait
	s := p.stage
	secondary := p.brief || p.cancels || p.repairs
	shareKnown := len(p.inForce) == 0 && !p.out.flawed || p.seen.Latest.Share() == 1
	if secondary || shareKnown {
		return 0
	}
	work := max(p.effort.Sample, min(s.workOf(steady.Span(sampleRequests/s.rate)), s.shortTrial()/2))
	if utilisation > steady.NearCapacity {
		work = max(work, s.shortTrial())
	}
	return min(max(deadlines*s.lag, steady.Span(float64(min(work, (p.most-p.events())/extraPart))/s.busy)), p.left/2)
}

// correlation returns how many requests in a row tell as much as one. A queue forgets its past
// within about 1/(1 − utilisation)² of them. Well below its capacity, each counts.
func correlation(utilisation float64) float64 {
	const fullFrom = 0.95 // a short window cannot tell more from that
	if utilisation <= steady.NearCapacity {
		return 1
	}
	idle := (1 - min(utilisation, fullFrom)) / (1 - steady.NearCapacity)
	return 1 / (idle * idle)
}

// keepInStep leaves whole cycles to be skipped, so that the repair finds an open breaker as far
// into its wait as it really is. Otherwise all trials may end at the same place of the cycle.
func (p *phase) keepInStep() {
	o := &p.outlook
	failsInCycles := o.Cycle > 0 && !o.Metered && p.fails(p.seen.Latest)
	if failsInCycles && !p.acted() && !p.needsAlerts() {
		if odd := p.left % o.Cycle; odd >= p.windowMin() && p.stage.workOf(odd) <= min(cycleAllowances*p.allowance(), (p.most-p.events())/extraPart) {
			sample := p.seen.Latest // a part of a cycle does not stand for the rest
			p.look(odd)
			p.seen.Latest = sample
		}
	}
}

// pile notes the backlogs that grow at the end of the phase, of which so much time is skipped.
func (p *phase) pile(skipped time.Duration) {
	if p.seen.Backlogs.Sure && !p.last() {
		p.out.Backlog.Filled += p.seen.Backlogs.Seconds
		p.out.Backlog.Unfilled += skipped.Seconds()
		p.catch.expect(p.seen.Backlogs.Grows, steady.Sizes(p.outlook.Outlooks))
	}
}

// giveUp skips the rest of the phase although something can still change. That time is unknown.
func (p *phase) giveUp(v *steady.View, step steady.Step) {
	at, rest := p.place(), step.Rest
	if p.last() {
		p.unrestored = rest.Restoring && p.stage.restores()
		p.bookAt(at, steady.Bound(v, step, 0))
		p.awaitWork()
		return
	}
	p.out.Unawaited = p.out.Unawaited || steady.Expires(v)
	g := p.nextGap(0)
	g.harms = g.harms && !rest.Harms // the doubt about the answers counts for their work, too
	g.heals = g.heals || rest.Heals
	skipped := p.skip(rest.Share)
	p.leave(g, skipped)
	p.pile(skipped)
	p.bookAt(at, steady.Bound(v, step, skipped))
}
