package trial

import (
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/failure/modes"
	"nines/experiments/internal/failure/steady"
	"nines/experiments/internal/failure/tails"
	"nines/experiments/internal/vocabulary/fates"
	"nines/workloads/measure"
)

// A short sample begins in a quiet state, and ends after some hundred requests. It cannot see an outage
// that chance sets off once in an hour, and in which thousands fail together. A soak holds one state at the
// real load for as long as it can afford, with nothing skipped:
//
//	load   ####...#...####|#####|#####|#####| … |#####|#.........
//	       the fault sets in  the hold, in batches     the last work ends
//
// It makes no decisions about what it sees. Its ledger has each batch, and package estimate judges them.

// Soak makes a trial hold one of its lasting states.
type Soak struct {
	Change int // with which that state begins, as in a MainState
	Length time.Duration
	Whole  bool // that is as long as the state lasts
	Worst  bool // it has the peak of the load, and so is no fair sample of its state

	// Negligible is a share of the state's requests that cannot matter to the verdict.
	Negligible float64
}

// soakBatches is into how many parts a hold is divided. They give its variance, so each should outlast an outage.
const soakBatches = 10

// batch is a part of a hold.
type batch struct {
	measure.Window
	at place
}

// soak brings about the state of a trial, holds it, and then forces its rare draws.
func (s *Stage) soak(t *Trial) error {
	work := s.workOf(t.Soak.Length)
	w, taps, world := s.heldWorld(t, 0)
	defer w.world.Engine.Close()
	rarities := w.findRarities(taps, t.Soak.Length)
	rare, before := withhold(taps, rarities), drawsSince(taps, nil)
	w.openBooks()
	batches := w.hold(t.Soak, storm*work)
	held, draws := measure.Window{From: batches[0].From, To: w.now()}, drawsSince(taps, before)
	for i := range rare {
		rare[i].expected = float64(rare[i].Chance * float64(draws[rare[i].tap]))
	}
	count := w.finishCounting(held)
	t.Events += w.work()
	if w.err != nil {
		return w.err
	}
	for _, b := range batches {
		for account, harm := range count.harms(b.Window) {
			w.bookAt(b.at, ledger.Charge{Account: ledger.Account(account), For: b.To.Sub(b.From), Basis: ledger.Counted, Harm: harm})
		}
	}
	t.Held, t.Weight, t.Sampled = held.To.Sub(held.From), w.offering/s.rate, w.requestsIn(held).Offered
	t.Rules = make([]RuleEvidence, len(s.Rules))

	f := &forcer{stage: s, trial: t, worldNumber: world, rarities: rarities, usual: w.requestsIn(held), usualHarms: count.harms(held)}
	err := f.forceAll(rare, work/2)
	t.keep(w.ledger.With(f.charges...))
	return err
}

// storm is after how many times its usual events a hold ends early: retries have multiplied them.
const storm = 2

// soakedWorld returns the nth world of a soak, in its lasting state, and the taps on its rare draws.
func (s *Stage) soakedWorld(t *Trial, n uint64) (*watch, []*tails.Tap) {
	const worldsApart = 1 << 21 // from those of other soaks; see plan.Step.Hold
	soaking, own := s.forSoak(), *t
	taps := soaking.tapRareDraws(&own.Draft)
	w := soaking.newWatch(t.Replication+n*worldsApart, t.Effort, s.trialMax()+2*storm*s.workOf(t.Soak.Length))
	if t.Soak.Worst {
		own.Hour = atPeak
	}
	w.bringAbout(&own)
	return w, taps
}

// bringAbout plays the faults of a soak up to the lasting state that it holds.
func (w *watch) bringAbout(t *Trial) {
	w.stress = new(Stress) // as under stress, no operator ends a fault
	w.begin(&t.Spec)
	changes := t.changes()
	w.aim(t, changes)
	if len(changes) > 0 {
		w.lasts = changes[len(changes)-1].at
		w.world.AwaitEvictionsUpTo(max(tolerationMax, w.lasts))
	}
	ends := make([]func(), len(changes)/2)
	for i, c := range changes[:min(len(changes), t.Soak.Change+1)] {
		w.make(c, !modes.IsRescue(c.Fault), &ends[c.number])
		w.pace(1)
		p := phase{watch: w, left: min(changes[i+1].at-c.at, experiments.Endless-1), repairs: c.ends}
		p.pass()
	}
	w.run(w.setting().Lead())
}

// heldWorld returns a world in which a soak holds its state, from some number on. Chance may decide whether
// all requests fail in that. Only samples in which they did not are soaked, so a few other worlds are tried first.
func (s *Stage) heldWorld(t *Trial, first uint64) (w *watch, taps []*tails.Tap, n uint64) {
	const worldsMax = 5
	for n = first; ; n++ {
		w, taps = s.soakedWorld(t, n)
		isOutage := len(t.Incidents) > 0 && w.run(w.windowMin()).Share() >= steady.NearlyAll
		if !isOutage || n+1 == first+worldsMax || w.err != nil {
			return w, taps, n
		}
		t.Events += w.work()
		w.world.Engine.Close()
	}
}

// forSoak returns a copy of the stage for one soak. Its world keeps no history but for the rules on shares,
// because that would take most of the memory of a long run.
func (s *Stage) forSoak() *Stage {
	soaking, staged := *s, *s.staged
	staged.Measures, soaking.losses = nil, nil
	needsHistory := false
	for _, x := range s.Rules {
		if s.poolOf(x).Goal > 0 {
			staged.AddMeasure(x.Expression)
			needsHistory = needsHistory || x.Expression.Measure.Histories
		}
	}
	if !needsHistory {
		staged.Recorded = []string{}
	}
	soaking.staged = &staged
	return &soaking
}

// hold runs the real load for the length of a soak, or for some work. It returns at least one batch. If a queue
// keeps growing, the hold does not stand for the rest of the state, in which all requests may fail.
func (w *watch) hold(soak *Soak, work int64) (batches []batch) {
	until, end := w.now().Add(soak.Length), w.events()+work
	var queues []int64
	for batches == nil || w.now() < until && w.canHold(end) {
		batches = append(batches, w.holdBatch(soak.Length/soakBatches, end))
		queues = append(queues, w.queued())
	}
	sawAll := soak.Whole && w.now() >= until
	if !sawAll && (steady.KeepsGrowing(queues) || w.queued() > queuedMax) {
		w.doubt(ledger.Doubt{More: w.worth(w.elapsed()), Why: ledger.WhyGrowingQueue})
	}
	return batches
}

// holdBatch runs the real load for some time, as far as it can until a number of events.
func (w *watch) holdBatch(length time.Duration, end int64) batch {
	const checks = 8 // of whether it can
	w.changes++      // so that the ledger keeps the batches apart
	b, piece := batch{measure.Window{From: w.now()}, w.place()}, w.stage.whole(length/checks+1)
	w.advance(piece)
	for w.now().Sub(b.From) < length && w.canHold(end) {
		w.advance(piece)
	}
	b.To = w.now()
	return b
}

func (w *watch) canHold(end int64) bool {
	return w.events() < end && w.err == nil && w.queued() <= queuedMax
}

// queuedMax is how many requests may wait in a hold. It is far more than are ever served in time, and
// more would soon take all memory.
const queuedMax = 50_000

// queued counts the requests that hold or await something scarce.
func (w *watch) queued() (count int64) {
	for _, o := range w.withServedQueues(w.world.Outlooks(w.changed)) {
		count += o.Queued
	}
	return count
}

// finishCounting lets the work end of all requests that were sent in a window, and ends the run. A thin load
// will do for that, because no later request counts. It may take a small part of the work so far.
func (w *watch) finishCounting(sent measure.Window) counter {
	w.advance(w.stage.lag)
	end := w.events() + w.events()/closeLookPart
	for w.waiting(sent) > 0 && w.now().Sub(sent.To) < lasting && w.err == nil {
		wait := max(w.windowMin(), w.now().Sub(sent.To))
		if w.stage.idleWork(wait) > end-w.events() {
			break
		}
		w.thin(wait)
	}
	if len(w.stage.staged.Measures) == 0 || w.err != nil {
		return counter{watch: w}
	}
	return counter{w, w.world.Observe()}
}

// waiting counts the answered requests of a window whose work has not ended.
func (w *watch) waiting(sent measure.Window) (count float64) {
	for _, load := range w.stage.followed {
		entries := w.world.Groups[load].Journal().Entries
		for n, to := w.sentIn(load, sent); n < to; n++ {
			count += oneIf(entries[n].Succeeded() && fates.WorkOf(w.world).Of(load, n).Fate == fates.Waiting)
		}
	}
	return count
}

// counter counts what has become of the requests of a run that is over.
type counter struct {
	*watch
	observed *experiments.Observation // nil unless a rule is pooled
}

// sentIn returns the places in the journal of a load's requests.
func (w *watch) sentIn(load int, in measure.Window) (from, to int) {
	journal := w.world.Groups[load].Journal()
	return len(journal.Entries) - len(journal.Since(in.From)), len(journal.Entries) - len(journal.Since(in.To))
}

// harms returns, by account, the harm to the requests that were sent in a window. Work that still waits is a doubt.
func (c counter) harms(in measure.Window) []ledger.Harm {
	var failed float64
	var work fates.Counts
	for load, d := range c.stage.demands {
		if !d.counted {
			continue
		}
		entries, isFollowed := c.world.Groups[load].Journal().Entries, slices.Contains(c.stage.followed, load)
		for n, to := c.sentIn(load, in); n < to; n++ {
			if !entries[n].Succeeded() {
				failed++
			} else if isFollowed {
				work.Add(fates.WorkOf(c.world).Of(load, n).Fate)
			}
		}
	}
	harmed := float64(work.Harmed())
	all := []ledger.Harm{
		ledger.Yield: {Seconds: failed / c.stage.rate},
		ledger.Work:  c.workHarm(harmed, harmed, harmed+float64(work[fates.Waiting]), ledger.WhyWaiting),
	}
	for _, x := range c.stage.Rules {
		var bad float64
		if pool := c.stage.poolOf(x); pool.Goal > 0 {
			bad, _ = c.against(pool, c.observed, in)
		}
		all = append(all, ledger.Harm{Seconds: bad})
	}
	return all
}
