package trial

import (
	"math"
	"slices"

	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/vocabulary/fates"
	"nines/sim"
	"nines/workloads/measure"
)

// Undone is the work that a run has answered in time and not fulfilled, in bad seconds.
type Undone struct {
	ledger.Harm
	Declined      float64 // the share of the requests, in a run without faults
	Piled, Behind float64 // bad seconds that waited in skipped time; seconds of their catching up
	Ripens        float64 // the age at which work that waits comes to harm, if any has piled up
	Tidal         bool    // it piles up at the peak of each day, and is worked off later
}

// workHarm returns the harm of some requests, of which there may be from low to high.
func (w *watch) workHarm(low, requests, high float64, why ledger.Cause) ledger.Harm {
	h := ledger.Harm{Seconds: requests / w.stage.rate}
	if high <= low {
		return h
	}
	h.Doubt = ledger.Doubt{More: max(0, high-requests) / w.stage.rate, Less: max(0, requests-low) / w.stage.rate, Why: why, Wants: ledger.MoreWork * w.events()}
	neverHeals := why == ledger.WhyStillUndone && slices.ContainsFunc(w.rests, func(r rest) bool { return r.stuck })
	if why == ledger.WhyDeclined || neverHeals {
		h.Wants = ledger.Never
	}
	return h
}

// charge adds some requests that a model has computed, of which there may be from low to high.
func (w *watch) charge(low, requests, high float64, why ledger.Cause) {
	h := w.workHarm(low, requests, high, why)
	h.Why = why
	w.book(ledger.Charge{Account: ledger.Work, Basis: ledger.Computed, Harm: h})
}

func within(w measure.Window, t sim.Time) bool { return w.From <= t && t < w.To }

// chargeRun counts what has become of a load's work, in simulated time and in the gaps.
func (w *watch) chargeRun(load int) {
	var c course
	var harmed, waiting float64
	for sent, r := range w.answered(load) {
		c.came, c.ended = append(c.came, sent), append(c.ended, r.At)
		if r.At > w.start && !r.Fate.Fulfilled() && w.thinAt(sent) == nil {
			harmed, waiting = harmed+oneIf(r.Fate.Harm()), waiting+oneIf(r.Fate == fates.Waiting && sent < w.changed)
		}
	}
	slices.Sort(c.ended)
	w.book(ledger.Charge{Account: ledger.Work, Basis: ledger.Counted, Harm: w.harmAtRest(load, harmed, waiting)})
	var largest *gap
	for i := range w.gaps {
		g := &w.gaps[i]
		w.chargeGap(load, g)
		grows := !g.thin && g.flows[load].growth() > 0
		if grows && (largest == nil || c.size(g.at) >= c.size(largest.at)) {
			largest = g
		}
	}
	if largest != nil {
		w.chargeFluid(load, largest, c)
	} else if left := c.size(w.known()); left > w.stage.routines[load].level && w.stage.staged.Loads[load].FulfilWithin > 0 {
		w.charge(0, 0, left+float64(w.stage.Rescue.Seconds()*w.rates[load]), ledger.WhyBacklog)
	}
	if w.rests[load].lasts {
		w.charge(0, 0, float64(seconds*w.rates[load]), ledger.WhyStillUndone)
	}
}

// harmAtRest returns that of harmed requests, and of those whose work still waits if that may be for ever.
func (w *watch) harmAtRest(load int, harmed, waiting float64) ledger.Harm {
	sure := harmed + float64(oneIf(w.rests[load].stuck)*waiting)
	return w.workHarm(sure, sure, harmed+float64(oneIf(w.rests[load].stands)*waiting), ledger.WhyWaiting)
}

func (w *watch) chargeGap(load int, g *gap) {
	var all, later fates.Counts // of the sample; of those that still waited at the next change
	for sent, r := range w.answered(load) {
		if within(g.sample, sent) {
			all.Add(r.Fate)
			if r.At > g.until {
				later.Add(r.Fate)
			}
		}
	}
	if g.thin {
		each := g.length / g.sample.To.Sub(g.sample.From).Seconds()
		w.bookGap(g, ledger.Work, w.harmAtRest(load, float64(each*float64(all.Harmed())), each*float64(all[fates.Waiting])))
		return
	}
	f := g.flows[load]
	requests := float64(g.length * f.rate)
	harmed, answered := float64(f.harm()*requests), float64(f.share(f.answered)*requests)
	if f.fates.Untested() {
		w.bookGap(g, ledger.Work, w.workHarm(harmed, harmed, answered, ledger.WhyDeclined).AllLasting())
		return
	}
	low, high := float64(oneIf(!g.heals)*harmed), max(harmed, oneIf(g.harms)*f.atMost*answered)
	w.bookGap(g, ledger.Work, w.workHarm(low, harmed, high, ledger.WhyWaiting).AllLasting())
	// What has piled up shares the fate of the simulated backlog, which a later fault may wipe.
	piled := float64(f.growth() * requests)
	each := piled / float64(max(1, later.Judged()))
	if f.lost == 0 {
		w.bookGap(g, ledger.Work, w.harmAtRest(load, float64(each*float64(later[fates.Failed]+later[fates.Lost])), each*float64(later[fates.Waiting])))
	}
	w.out.Undone.Piled += piled / w.stage.rate
	w.out.Undone.Ripens = w.stage.ripens.Seconds()
}

// chargeFluid adds the work that becomes too old in the backlog of skipped time.
func (w *watch) chargeFluid(load int, largest *gap, c course) {
	const (
		atOnce       = 1e15 // jobs a second
		edge         = 0.2  // of the backlog is left out at each end, because it may wait for timers
		dregs        = 0.05 // of it is left when a hot partition has shown
		sparedMargin = 2    // the share that is spared comes from a much smaller backlog
	)
	likely, middle, tail := w.stage.newFluid(load, largest.flows[load]), drain{waiting: 1}, drain{}
	if f := w.stage.routines[load].overload; f == nil {
		middle, tail = w.drainAfter(load, largest, c, 1-edge, edge), w.drainAfter(load, largest, c, edge, dregs)
		likely.capacity = middle.capacity
	} else {
		likely.capacity = w.stage.newFluid(load, f).capacity
		if likely.spare() <= 0 {
			return // the time without faults has the doubt about all that waits
		}
	}
	worst := likely
	if w.mayExpire { // work that waits in several places names only one
		worst.retention = w.stage.retention.Seconds()
	}
	if !middle.limited() || likely.spare() <= 0 {
		likely.capacity = atOnce
	}
	likely.spared = 1 - middle.waiting
	best := likely
	best.spared = min(1, sparedMargin*likely.spared)
	best.forfeit = false // a consumer that runs skips early, and keeps what comes after that
	w.integrate(&best, load, c, false)
	w.integrate(&worst, load, c, true)
	behind := w.integrate(&likely, load, c, true)
	lost := float64(middle.losing * behind * w.rates[load])
	w.out.Undone.Behind = max(w.out.Undone.Behind, behind)
	w.charge(0, lost, lost, ledger.WhyBacklog)
	// A small, hot partition may take longer than all others together, and its new work is late meanwhile.
	if tail.seconds > middle.seconds && worst.late > 0 {
		longer := w.out.Undone.Piled * w.stage.rate / max(1, c.size(largest.at)) * edge / (edge - dregs)
		worst.late += float64(longer * tail.seconds * tail.waiting * worst.inflow())
	}
	w.charge(best.harmed(), likely.harmed(), worst.harmed(), ledger.WhyBacklog)
	if best.expired >= 1 {
		w.expiredIn = append(w.expiredIn, largest.flows[load].backlog.System)
	}
}

// chargeCalm counts the work of a year that goes as some flows without a fault.
func (w *watch) chargeCalm(flows []*flow) {
	const margin = 2 // times the largest backlog, because a slow growth may hide in its ups and downs
	for _, load := range w.stage.followed {
		f := flows[load]
		requests := float64(seconds * f.rate)
		harmed := float64(f.harm() * requests)
		w.out.Undone.Declined += f.share(float64(f.fates[fates.Declined])) * f.rate / max(w.offering, divisorMin)
		overloaded := f.overloaded() || w.stage.routines[load].overload != nil // chargeOverload counts that
		var h ledger.Harm
		switch {
		case f.fates.Untested():
			h = w.workHarm(harmed, harmed, requests, ledger.WhyDeclined)
		case f.keepsUp() || overloaded || f.offered == 0:
			h = w.workHarm(harmed, harmed, harmed, nil)
		case w.stage.staged.Loads[load].FulfilWithin > 0:
			h = w.workHarm(0, harmed, requests, ledger.WhyWaiting)
		default:
			h = w.workHarm(0, harmed, harmed+float64(min(1, f.share(margin*slices.Max(f.sizes[:])))*requests), ledger.WhyWaiting)
		}
		w.book(wholeYear(ledger.Work, h))
	}
}

// chargeOverload adds what a year loses if work piles up at the peak without a fault.
func (w *watch) chargeOverload(flows []*flow) {
	const standardErrors = 2 // of the measured capacity, for about 95%
	for _, load := range w.stage.followed {
		f, why := flows[load], ledger.WhyCalmGrowth
		if !f.overloaded() {
			w.charge(0, 0, float64(oneIf(w.stage.routines[load].overload != nil && !f.keepsUp())*seconds*f.rate), why)
			continue
		}
		likely := w.stage.newFluid(load, f)
		best, worst := likely, likely
		chance := float64(standardErrors * f.rate / math.Sqrt(f.offered))
		best.capacity, worst.capacity = likely.capacity+chance, max(0, likely.capacity-chance)
		if worst.spare() < 0 { // no outage is ever caught up on
			worst.within = 0
		}
		w.charge(float64(seconds*best.overload()), float64(seconds*likely.overload()), float64(seconds*worst.overload()), why)
	}
}
