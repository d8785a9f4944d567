package trial

import (
	"cmp"
	"slices"
	"time"

	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/failure/modes"
	"nines/experiments/internal/failure/steady"
	"nines/experiments/internal/failure/tails"
	"nines/experiments/stats"
	"nines/sim"
	"nines/workloads/measure"
)

// One record in a million may hold up its partition for half an hour. No soak is long enough for that, but
// the chance of such a draw is known. So the hold goes without the draws that it would have too few of. Then
// each is forced, and its harm is charged as often as it comes on average in so long a hold.

// rareDraw is a band of the draws of one tap.
type rareDraw struct {
	tails.Band
	tap      int // its place, which is the same in each world
	path     string
	expected float64 // so many were withheld from the hold, on average
}

// worst returns for how long a draw is taken to fail all requests if it is not tried: while it lasts, and as
// long again for the backlog that it leaves.
func (d *rareDraw) worst(lag time.Duration) time.Duration { return 2 * (d.Length + lag) }

// tapRareDraws puts taps into the scenario of a stage that has only one soak, and into the faults of its draft.
func (s *Stage) tapRareDraws(d *modes.Draft) []*tails.Tap {
	const (
		partOfDeadline = 4  // a shorter draw can hold up only a few other requests
		slowdownMax    = 25 // by which a fault is taken to lengthen a draw
	)
	all, always, matters := *s.staged, len(s.staged.Faults), s.lag/partOfDeadline
	all.Faults = slices.Clone(all.Faults)
	for _, in := range d.Incidents {
		for _, b := range in.Blows {
			all.Faults = append(all.Faults, *b.Fault)
		}
		if !in.Risk.Kind.Downs {
			matters = s.lag / partOfDeadline / slowdownMax
		}
	}
	tapped := tails.Install(&all, matters)
	// The world begins with only the lasting faults, and the trial strikes the tapped copies of the others.
	staged, struck := *tapped.Scenario, tapped.Scenario.Faults[always:]
	staged.Faults, s.staged, d.Incidents = staged.Faults[:always], &staged, slices.Clone(d.Incidents)
	for i := range d.Incidents {
		blows := slices.Clone(d.Incidents[i].Blows)
		for n := range blows {
			blows[n].Fault, struck = &struck[0], struck[1:]
		}
		d.Incidents[i].Blows = blows
	}
	return tapped.Taps
}

// rarity is from which chance down to which the draws of one tap are withheld. The zero value withholds none.
type rarity struct{ most, least float64 }

// findRarities returns that of each tap, for a hold of some length. It runs the real load for a part of that
// time, to learn how often each is drawn from.
func (w *watch) findRarities(taps []*tails.Tap, hold time.Duration) []rarity {
	const (
		enough   = 20   // draws in a hold show their harm by themselves, to about a fifth
		seldom   = 0.01 // times a year; what is rarer still is left out
		drawsMin = 5    // with fewer, a try would wait too long for the draw that it is to replace
	)
	if taps == nil {
		return nil
	}
	before := drawsSince(taps, nil)
	pilot := w.holdBatch(hold/soakBatches, w.events()+w.stage.workOf(hold))
	all, part := make([]rarity, len(taps)), max(1, pilot.To.Sub(pilot.From))
	for i, n := range drawsSince(taps, before) {
		if perSecond := float64(n) / part.Seconds(); n >= drawsMin {
			all[i] = rarity{enough / (perSecond * hold.Seconds()), seldom / (perSecond * modes.Year)}
		}
	}
	return all
}

// drawsSince returns how many each tap has made beyond some earlier counts, which may be nil.
func drawsSince(taps []*tails.Tap, before []int64) []int64 {
	all := make([]int64, len(taps))
	for i, tap := range taps {
		all[i] = tap.Draws()
		if before != nil {
			all[i] -= before[i]
		}
	}
	return all
}

// withhold keeps the rare draws out of a world from now on, and returns them, the shortest first.
func withhold(taps []*tails.Tap, rarities []rarity) (all []rareDraw) {
	for i, tap := range taps {
		if rarities[i] == (rarity{}) {
			continue
		}
		for _, band := range tap.Withhold(rarities[i].most, rarities[i].least) {
			all = append(all, rareDraw{Band: band, tap: i, path: tap.Path})
		}
	}
	slices.SortStableFunc(all, func(a, b rareDraw) int { return cmp.Compare(a.Length, b.Length) })
	return all
}

// forcer tries the rare draws of a soak whose hold is over.
type forcer struct {
	stage      *Stage
	trial      *Trial
	rarities   []rarity
	usual      steady.Window // the requests of the hold
	usualHarms []ledger.Harm // and their harm, by account

	// Invariant: this world is as quiet as in the hold, or nil. A try that may leave a trace is its last.
	*watch
	taps        []*tails.Tap
	tries       []try  // in this world
	worldNumber uint64 // of the latest world, which chooses its random numbers

	results []tried
	charges []ledger.Charge
}

// try is one forced draw.
type try struct {
	*rareDraw
	measure.Window // from just before it until its harm was over, or until the work ran out

	// If the work ran out while it did harm: for how long it still lasted, and the share that failed last.
	rest  time.Duration
	share float64
}

// tried is the harm of one forced draw, by account.
type tried struct {
	*rareDraw
	harms []ledger.Harm
}

// forceAll tries each draw at least once, and again while its part of some work lasts. A draw that is
// negligible even at its worst is not tried.
func (f *forcer) forceAll(all []rareDraw, work int64) error {
	// All machines of a system share a tap, and their draws come in a fixed order, as the sync of a leader and
	// then those of its followers. So each try skips one draw more.
	const triesMax = 8
	var matter []*rareDraw
	for i := range all {
		d := &all[i]
		if d.expected*d.worst(f.stage.lag).Seconds() > f.trial.Soak.Negligible*f.trial.Held.Seconds() {
			matter = append(matter, d)
		} else {
			f.results = append(f.results, f.untried(d))
		}
	}
	end := f.spent() + work
	for i, d := range matter {
		own := (end - f.spent()) / int64(len(matter)-i)
		for skipped, until := int64(0), f.spent()+own; skipped == 0 || skipped < triesMax && f.spent() < until; skipped++ {
			if err := f.force(d, skipped, own); err != nil {
				return err
			}
		}
	}
	err := f.retire()
	f.charge()
	return err
}

// spent returns the work of the soak so far.
func (f *forcer) spent() int64 {
	if f.watch == nil {
		return f.trial.Events
	}
	return f.trial.Events + f.work()
}

// untried returns the result of a draw that is taken at its worst.
func (f *forcer) untried(d *rareDraw) tried {
	worst := d.worst(f.stage.lag)
	unknown := ledger.Doubt{More: float64(f.trial.Weight * worst.Seconds()), Wants: f.stage.workOf(worst)}
	return tried{d, []ledger.Harm{ledger.Yield: {Doubt: unknown}}}
}

// force makes a draw, and runs the real load until its harm is over, or for some work.
func (f *forcer) force(d *rareDraw, skipped, work int64) error {
	const windowsMin = 4 // and as many deadlines are watched whatever they cost
	if f.watch == nil {
		f.watch, f.taps, f.worldNumber = f.stage.heldWorld(f.trial, f.worldNumber+1)
		withhold(f.taps, f.rarities)
	}
	w, tap := f.watch, f.taps[d.tap]
	one := try{rareDraw: d, Window: measure.Window{From: w.now()}}
	end := w.events() + max(work, w.stage.workOf(windowsMin*(w.stage.lag+w.windowMin())))
	hasWork := func() bool { return w.events() < end && w.err == nil }
	tap.ArmAfter(skipped, d.Length)
	for tap.Armed() && hasWork() {
		w.advance(w.windowMin())
	}
	if tap.Armed() {
		f.results = append(f.results, f.untried(d))
		return f.retire()
	}
	over, quiet := w.now().Add(d.Length+w.stage.lag), false
	for (!quiet || w.now() < over) && hasWork() {
		length := w.stage.whole(max(w.windowMin(), w.now().Sub(one.From)/closeLookPart))
		w.advance(length)
		latest := w.requestsIn(measure.Window{From: w.known() - sim.Time(length), To: w.known()})
		quiet, one.share = !latest.Worse(f.usual) && !w.holdsWorkUp(one.From), latest.Share()
	}
	// A draw that still lasts but does no harm has taken one of many threads, and the rest will be no different.
	if !quiet {
		one.rest = max(w.stage.lag, over.Sub(w.now()))
	}
	one.To = max(one.From, w.known())
	f.tries = append(f.tries, one)
	if !quiet || w.now() < over {
		return f.retire()
	}
	return nil
}

// retire ends the present world, and counts what its tries have cost beyond the usual harm.
func (f *forcer) retire() error {
	w, tries := f.watch, f.tries
	if w == nil {
		return nil
	}
	defer w.world.Engine.Close()
	count := w.finishCounting(measure.Window{From: w.start, To: w.now()})
	f.watch, f.tries, f.trial.Events = nil, nil, f.spent()
	if w.err != nil {
		return w.err
	}
	for _, one := range tries {
		harms := count.harms(one.Window)
		for account := range harms {
			harms[account].Seconds -= float64(f.usualHarms[account].Seconds*one.To.Sub(one.From).Seconds()) / f.trial.Held.Seconds()
		}
		if one.rest > 0 { // the doubts of the yield count for all other accounts, too
			likely, backlog := float64(one.share*w.worth(one.rest)), one.worst(w.stage.lag)/2
			unknown := ledger.Doubt{More: w.worth(one.rest+backlog) - likely, Less: likely, Wants: w.stage.workOf(one.rest + backlog)}
			harms[ledger.Yield] = harms[ledger.Yield].Plus(ledger.Harm{Seconds: likely, Doubt: unknown})
		}
		f.results = append(f.results, tried{one.rareDraw, harms})
	}
	return nil
}

// charge gives each try its part of what its draw would have cost in the hold.
func (f *forcer) charge() {
	triesOf := make(map[*rareDraw]float64)
	for _, r := range f.results {
		triesOf[r.rareDraw]++
	}
	for i, r := range f.results {
		why := ledger.RareDraw{Path: r.path, Length: r.Length, Times: stats.Round(r.expected / triesOf[r.rareDraw])}
		for account, harm := range r.harms {
			harm.Why = why
			f.charges = append(f.charges, ledger.Charge{Account: ledger.Account(account), Phase: i, Basis: ledger.Forced, Harm: harm.Times(why.Times)})
		}
	}
}

// holdsWorkUp tells whether more of the work since an instant waits than does without a fault.
func (w *watch) holdsWorkUp(since sim.Time) bool {
	var normal float64
	for _, load := range w.stage.followed {
		normal += w.stage.routines[load].level
	}
	return w.waiting(measure.Window{From: since, To: w.now()}) > normal
}

// requestsIn returns how many that count were sent in a window, and how many of them have failed.
func (w *watch) requestsIn(in measure.Window) (seen steady.Window) {
	for load, d := range w.stage.demands {
		if d.counted {
			from, to := w.sentIn(load, in)
			good := measure.Yield(w.world.Groups[load].Journal().Entries[from:to])
			seen = seen.Plus(steady.Window{Offered: float64(good.Den), Bad: float64(good.Den - good.Num)})
		}
	}
	return seen
}
