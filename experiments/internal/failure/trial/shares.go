package trial

import (
	"cmp"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/failure/steady"
	"nines/experiments/internal/vocabulary/contract"
	"nines/sim"
	"nines/workloads/measure"
)

// The share of a rule may still move when the answers are steady. A run waits for stale reads at
// the real load: before the first fault, before it skips time, and at its end. What it cannot
// await is a doubt of that rule alone, and never of the yield.

// renewals has one for each rule on staleness, by its text.
type renewals map[string]renewal

func (all renewals) are(done func(renewal) bool) bool {
	for _, r := range all {
		if !done(r) {
			return false
		}
	}
	return true
}

// staleData is what a run knows of its data, apart from the gaps.
type staleData struct {
	struck         bool // a fault has begun
	atStart, atEnd renewals
}

func (s *Stage) watchesStaleness() bool {
	return slices.ContainsFunc(s.Rules, func(x experiments.Expectation) bool { return isOfStaleness(x.Expression) })
}

// cacheLife returns for how long a cache keeps a value; 0 if none expires.
func (s *Stage) cacheLife() time.Duration {
	if s.inStep > s.beat {
		return s.inStep
	}
	return 0
}

// renewals examines the reads from an instant on.
func (w *watch) renewals(change, from sim.Time) renewals {
	if !w.stage.watchesStaleness() || w.err != nil {
		return nil
	}
	all, o := make(renewals), w.world.Snapshot()
	for _, x := range w.stage.Rules {
		if isOfStaleness(x.Expression) {
			all[x.Text] = renewalOf(x, o, change, measure.Window{From: from, To: w.known()})
		}
	}
	return all
}

// sinceReaction returns the renewals since the systems last reacted, because a failover changes where writes go.
func (p *phase) sinceReaction() renewals {
	if !p.data.struck {
		return nil
	}
	from := p.steadySince()
	return p.renewals(min(from, max(p.changed, p.seen.QuietFrom, steady.Expired(p.outlook.Outlook, p.now()), p.thinTo)), from)
}

// dataWaitEnd returns the number of events at which a wait for the data ends that begins now.
func (w *watch) dataWaitEnd() int64 {
	const (
		firstWait  = 150_000 // events; the plan gives more to the few modes whose doubt matters
		partOfRest = 6       // a wait overshoots by half, and later ones need work too
	)
	return w.events() + min(max(firstWait, w.stage.shortTrial(), w.effort.Patience), (w.most-w.events())/partOfRest)
}

// ageData goes on with the warm-up until reads are as stale as on any day. In a new world none is.
func (w *watch) ageData(spec *Spec) {
	began, from, end, life := w.thinTo, w.events(), w.dataWaitEnd(), w.stage.cacheLife()
	caching := w.stage.leadIn > 0 || life > 0
	aged := func(r renewal) bool { return r.complete() || life > 0 && r.watched > life || !caching && r.old == 0 }
	for {
		if len(spec.Incidents) == 0 { // a long warm-up deserves as long a sample
			w.effort.Sample = max(w.effort.Sample, w.events()-from)
		}
		all := w.renewals(began, began+(w.known()-began)/2)
		if all.are(aged) {
			return
		}
		if w.events() >= end {
			w.data.atStart = all
			return
		}
		w.run(w.stage.whole(max(w.windowMin(), w.now().Sub(began)/2)))
	}
}

// awaitData goes on at the real load until stale reads have their lasting share, or for some work.
func (p *phase) awaitData() {
	for end := p.dataWaitEnd(); p.left > 0 && !p.acted(); p.look(p.stage.whole(max(p.windowMin(), p.seen.Since/2))) {
		all, done := p.sinceReaction(), renewal.complete
		if len(p.inForce) == 0 {
			// A few stale keys among many are seldom read, so a patient trial waits until all are renewed.
			done = func(r renewal) bool {
				return r.healed() && !p.catch.draining && (p.effort.Patience == 0 || r.complete())
			}
			if !all.are(func(r renewal) bool { return r.leftover == 0 }) {
				p.out.Tail = max(p.out.Tail, p.now().Sub(p.changed))
			}
		}
		if all.are(done) || p.events() >= end {
			return
		}
	}
}

// stillMoves returns the renewal before a gap, and whether the reads of a rule may change in that gap.
func (g *gap) stillMoves(x experiments.Expectation) (renewal, bool) {
	r, watched := g.renewals[x.Text]
	return r, watched && (g.faulty && !r.complete() || !g.faulty && r.leftover > 0)
}

// hidesStaleReads tells whether a gap may break a rule that must hold in each trial. One that
// forbids all stale reads is tested by the renewed keys.
func (g *gap) hidesStaleReads(x experiments.Expectation) bool {
	r, moves := g.stillMoves(x)
	return moves && (!contract.IsNever(x) || r.renewed < tellingReads)
}

// doubtMovement adds to the evidence on a pooled rule what its share may do in time that was not simulated.
func (w *watch) doubtMovement(e *RuleEvidence, x experiments.Expectation, account ledger.Account, o *experiments.Observation) {
	pool, stale := w.stage.poolOf(x), isOfStaleness(x.Expression)
	if ofAnswers := pool.Fixed || x.Expression.Unit() != experiments.Share; ofAnswers && !stale {
		return // the phases have waited for those
	}
	doubt := func(more, less float64) {
		w.book(ledger.Doubted(account, ledger.Doubt{More: float64(more), Less: float64(less), Why: ledger.WhyMovingShare, Wants: ledger.MoreWork * w.events()}))
	}
	for _, g := range w.gaps {
		bad, cases := w.against(pool, o, g.sample)
		times := g.length / max(divisorMin, g.sample.To.Sub(g.sample.From).Seconds())
		switch r, moves := g.stillMoves(x); {
		case moves:
			// Keys that are still to be written fare like the renewed ones: in the gap, and after the repair.
			turns := float64(r.growth(g.length/2) * r.reads * min(1, atMost(r.stale)/max(1, r.renewed)))
			later, _ := w.against(pool, o, measure.Window{From: g.at, To: w.counting().To})
			later = atMost(later+w.leftovers(x, e.Rate)) * r.growth(g.length) * r.reads / max(1, r.renewed)
			doubt(float64(min(cases-bad, turns+r.ageing)*times)+later, min(bad, r.leftover-r.stuck)*times)
			e.Moving = true
		case g.thin && stale, !g.thin && w.hasTrend(pool, o, g.sample):
			doubt((cases-bad)*times, bad*times)
			e.Moving = true
		}
	}
	if r, young := w.data.atStart[x.Text]; young {
		doubt(min(1, r.unrenewed()+r.ageing/max(1, r.reads))*(e.All-w.ledger.Sum(account).Seconds), 0)
	}
	if more := w.leftovers(x, e.Rate); more > 0 {
		doubt(more, 0)
	}
}

// leftovers bounds the stale reads that the faults cause after the end of the run, at so many reads a second.
func (w *watch) leftovers(x experiments.Expectation, rate float64) float64 {
	r, watched := w.data.atEnd[x.Text]
	if !watched || r.leftover == 0 && r.complete() {
		return 0
	}
	lasts := r.turnover()
	if r.stuck > 0 || r.writes == 0 { // no write ends it
		lasts = cmp.Or(w.stage.cacheLife().Seconds(), seconds)
	}
	return float64(atMost(r.leftover) / max(1, r.reads) * rate * min(lasts, seconds))
}

// hasTrend tells whether a share differs between the halves of a window by more than chance.
func (w *watch) hasTrend(p Pool, o *experiments.Observation, in measure.Window) bool {
	const alike = 4 // cases in a row, such as the reads of one stale value
	half := func(from, to sim.Time) steady.Window {
		bad, cases := w.against(p, o, measure.Window{From: from, To: to})
		independent := min(cases, w.stage.rate*to.Sub(from).Seconds()) / alike // cases may be microseconds
		return steady.Window{Offered: independent, Bad: bad * independent / max(1, cases)}
	}
	middle := in.From + (in.To-in.From)/2
	first, second := half(in.From, middle), half(middle, in.To)
	return first.Worse(second) || second.Worse(first)
}
