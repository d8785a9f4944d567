package trial

import (
	"cmp"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/failure/steady"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/vocabulary/contract"
	"nines/experiments/internal/vocabulary/fates"
	"nines/sim"
	"nines/workloads/measure"
)

// A phase goes on until the work behind the answers has shown its way, too. That waiting leaves
// no doubt about the yield.

// gap is time that was not simulated at the full load, with what stands for it.
type gap struct {
	sample measure.Window
	flows  []*flow // by load; nil for those that are not followed, and for a thin gap

	renewals renewals // in the sample
	faulty   bool     // a fault was in force

	place        place    // in the ledger
	at, until    sim.Time // it was skipped; the next change came
	length, hour float64
	thin         bool // it went by at a thin load, so no wait is cut short
	fails, holds bool // requests failed; work waited or came to harm
	harms, heals bool // what a change can do that was not awaited
}

func retention(p *experiments.Placed) contract.Retention {
	if p != nil {
		if r, ok := p.Options.(contract.Retaining); ok {
			return r.Retention()
		}
	}
	return contract.Retention{Age: experiments.Endless}
}

// canExpire tells whether work of a load can become too old before the faults are over.
func (p *phase) canExpire(load int) bool {
	return min(cmp.Or(p.stage.staged.Loads[load].FulfilWithin, experiments.Endless), p.stage.retention)/2 < p.lasts+p.now().Sub(p.start)
}

// steadySince returns from when requests show the state that the phase has reached.
func (p *phase) steadySince() sim.Time {
	settled := min(max(p.seen.QuietFrom, steady.Expired(p.outlook.Outlook, p.now())), p.known()-sim.Time(p.windowMin()))
	if p.uneventful {
		settled = 0
	}
	return max(p.known()-sim.Time(p.seen.Since/2), settled, p.thinTo, p.changed)
}

// await goes on at the full load until the flow of each followed load is clear, or for some work.
func (p *phase) await(work int64, clear func(load int, f *flow) bool) (flows []*flow, sure bool) {
	const flowLookPart = 3 // longer windows than those of lookPart, because each look reads all requests again
	for end := min(p.events()+work, (p.events()+p.most)/2); ; p.look(p.stage.whole(max(p.windowMin(), p.seen.Since/flowLookPart))) {
		flows, sure = make([]*flow, len(p.stage.demands)), true
		for _, load := range p.stage.followed {
			flows[load] = p.flowOf(load, p.steadySince())
			sure = clear(load, flows[load]) && sure
		}
		spent := p.events() >= end || p.left <= 0 || p.err != nil
		if sure || spent || p.acted() {
			return flows, sure
		}
	}
}

// patience returns how many events a wait for the work behind the answers may take.
func (w *watch) patience() int64 {
	const waits = 3 // a backlog shows its way later than the answers do
	return waits * w.waitWork()
}

// standsForRest tells whether a flow can stand for the rest of the phase. How fast a backlog grows
// matters only if work can become too old. It must then be large enough to show the catching up.
func (p *phase) standsForRest(load int, f *flow) bool {
	const (
		some           = 200  // requests, which tell a share to about 4%
		many           = 2000 // where work is stranded, because a small share of that piles up too
		margin, unseen = 2, 3 // bound a count: a factor for chance, and the rule of three
		large          = 8    // times the normal backlog, so that what drainAfter watches is all above that
	)
	switch {
	case f.To.Sub(f.From) < p.outlook.Cycle:
		return false
	case !f.showsLosses():
		// The oldest work is tried first, so newer work fares no worse than that which is old enough.
		if old := p.fatesOf(load, measure.Window{From: p.changed, To: p.known() - sim.Time(f.lossAge)}); !p.canExpire(load) {
			f.atMost = min(1, float64(margin*old.Harmed()+unseen)/float64(max(1, old.Judged())))
		}
		return false
	case p.belowCritical(load, f):
		return false
	case !p.canExpire(load):
		return true
	case f.grows():
		return f.offered >= some && f.waiting() >= large*p.stage.routines[load].level
	}
	return f.level() && f.offered >= some && (f.backlog.Stranded == 0 || f.offered >= many)
}

// belowCritical tells whether a backlog grows towards a size at which it may never be worked off.
func (p *phase) belowCritical(load int, f *flow) bool {
	const margin = 2 // partitions fill unevenly, and the first batch was taken when the backlog was small
	if !f.grows() || f.backlog.System == "" {
		return false
	}
	system, ok := p.world.System(f.backlog.System).(contract.Prefetching)
	return ok && f.waiting() < float64(margin*system.CriticalBacklog(p.stage.routines[load].takes/takesMargin))
}

// nextGap returns what would stand for time that is skipped now, after at most so much more work.
func (p *phase) nextGap(work int64) gap {
	flows, sure := p.await(work, p.standsForRest)
	g := gap{sample: measure.Window{From: p.steadySince(), To: p.known()}, flows: flows, place: p.place(), at: p.now(), until: sim.Never, hour: p.hour, harms: !sure, heals: !sure}
	g.fails, g.holds = p.fails(p.seen.Latest), slices.ContainsFunc(p.stage.followed, func(load int) bool {
		return flows[load].waiting() > p.stage.routines[load].level || flows[load].backlog.Stranded > 0 || flows[load].harm() > 0
	})
	g.renewals, g.faulty = p.sinceReaction(), len(p.inForce) > 0
	return g
}

// leave notes that a gap was skipped, and whether jobs may have expired meanwhile.
func (p *phase) leave(g gap, length time.Duration) {
	g.length = length.Seconds()
	if length > 0 {
		p.gaps = append(p.gaps, g)
	}
	for i := range p.stage.staged.Systems {
		s, o := &p.stage.staged.Systems[i], &p.outlook.Outlooks[i]
		holdsWork := (g.holds || p.stage.followed == nil) && o.Backlog > 0
		switch r, end := retention(s), p.now().Add(p.skipped); {
		case r.Age == experiments.Endless:
		case r.Besides && holdsWork && p.watch.start.Add(r.Age) < end, !r.Besides && o.ExpiresTo > 0 && o.ExpiresFrom < end:
			p.mayExpire = true
		}
	}
}

// readWork returns the state of what answered requests have left to be done.
func (p *phase) readWork() (work steady.Work) {
	// This reads all requests again, and only a wait that may be thinned depends on it.
	mayThin := max(p.outlook.Until, p.outlook.ExpiresTo) > p.now() || p.outlook.Cycle > 0
	if !mayThin {
		return work
	}
	for _, load := range p.stage.followed {
		f := p.flowOf(load, p.steadySince())
		if f.waiting() > p.stage.routines[load].level {
			work.Waits = true
			work.Matters = work.Matters || p.canExpire(load) || f.lossAge > p.stage.lag || len(p.inForce) == 0 || p.belowCritical(load, f)
		}
	}
	return work
}

// awaitWork lets the work end that the faults have held up, once they are all over.
func (p *phase) awaitWork() {
	const (
		stuckAfter    = 5 * time.Minute // in much less, work that waits for a retry would count as lost
		jobLengths    = 4               // on top, so that long jobs do not
		catchingUp    = 2               // times the events so far, because a backlog may go more slowly than it came
		noise, margin = 0.05, 2         // a share and a factor by which a short flow may exceed the usual harm
	)
	p.await(p.patience()+catchingUp*p.from, func(load int, f *flow) bool {
		left, moved := f.grows() && f.ended == 0, false // a fault without a length has held up no work of its own
		for sent, r := range p.answered(load) {
			if sent < p.changed {
				left, moved = left || r.At > p.now(), moved || r.At > f.From && r.At <= p.now()
			}
		}
		usual, rest := &p.stage.routines[load], &p.rests[load]
		rest.stands = left && !moved && usual.overload == nil
		rest.stuck = rest.stands && p.seen.Since > stuckAfter+jobLengths*usual.takes && p.outlook.Pending(judge.Counting, judge.Reacting).Cause == judge.Settled
		pilesUp := f.overloaded() && !usual.strained || f.grows() && rest.stands
		rest.lasts = pilesUp || f.harm() > noise+float64(margin*p.stage.wasted)
		waits := usual.overload == nil && (left || f.waiting() > usual.level)
		if waits && !rest.stands {
			p.out.Tail = max(p.out.Tail, p.now().Sub(p.changed))
		}
		return rest.stuck || !waits && !rest.lasts
	})
	p.awaitData()
	p.data.atEnd = p.sinceReaction()
}

// rest is the state of a load's work at the end of a run.
type rest struct {
	stands bool // work from the time of the faults waits, and none of it ends
	stuck  bool // and nothing can change that
	lasts  bool // new work still comes to harm, or piles up
}

// calmFlows watches the work of a system without faults until it keeps up or piles up.
func (p *phase) calmFlows() []*flow {
	const (
		telling       = 1000  // requests, which tell the capacity to about 3%
		slow          = 2     // times the longest job, which a run does not wait for by itself
		margin, noise = 2, 10 // a factor and a count by which later losses may exceed the first by chance
	)
	p.uneventful = !p.outlook.Metered && p.stage.scalers == nil
	first := measure.Window{From: p.changed, To: p.changed.Add(max(p.stage.baseline(), baselineWindows*p.windowMin()))}
	flows, _ := p.await(p.patience()+2*p.stage.workOf(p.stage.baseline()), func(_ int, f *flow) bool {
		return f.From >= first.To && (f.keepsUp() || f.overloaded() && f.offered >= telling)
	})
	// Only a run that meets a slow loss, as of a poison message, stays until it sees one. So such
	// losses count among the first requests, which all runs follow, unless later ones fare far worse.
	for _, load := range p.stage.followed {
		f, counts := flows[load], p.fatesOf(load, first)
		all, lost := float64(counts.Judged()+counts[fates.Declined]), float64(counts[fates.Failed]+counts[fates.Lost])
		if f.keepsUp() && f.lossAge > slow*max(f.longest[0], f.longest[1]) && f.harm()*all < float64(margin*lost)+noise {
			f.lost = f.ended * lost / max(1, all)
		}
	}
	return flows
}

func (f *flow) keepsUp() bool {
	return f.level() && f.backlog.Stranded == 0 && f.showsLosses()
}

// takesMargin is how many times the longest job of the survey is still normal. Trials see more jobs.
const takesMargin = 2

// learnRoutines learns how work goes at the peak. Trials warm up for as long as jobs take.
func (p *phase) learnRoutines(n *faultFree) {
	const (
		larger = 1.5 // than the largest backlog so far, because trials watch for longer
		few    = 3   // jobs may wait by chance even where none was seen to
	)
	flows := p.calmFlows()
	n.routines = slices.Clone(n.routines)
	for _, load := range p.stage.followed {
		f := flows[load]
		usual := routine{takes: takesMargin * max(f.longest[0], f.longest[1]), level: float64(larger*slices.Max(f.sizes[:])) + few, strained: !f.keepsUp()}
		if f.overloaded() {
			usual.takes, usual.level, usual.overload = p.stage.lag, few, f
		}
		n.routines[load], n.warmUp, n.wasted = usual, max(n.warmUp, usual.takes/takesMargin), max(n.wasted, f.harm())
	}
}
