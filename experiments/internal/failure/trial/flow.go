package trial

import (
	"iter"
	"math"
	"slices"
	"time"

	"nines/experiments/internal/judge"
	"nines/experiments/internal/vocabulary/fates"
	"nines/sim"
	"nines/workloads/measure"
)

// flow is how the work of one load's answered requests goes in a span of time.
//
// Harm counts when it happens, not when its request came. The last requests before a skip are
// saved by the repair that follows it, although most of those that they stand for are not.
type flow struct {
	measure.Window
	rate  float64      // requests a second
	fates fates.Counts // of the requests that came, answered or not

	offered, answered, held float64 // held: they have taken longer than any does without a fault
	ended, lost, late       float64

	backlog *judge.Backlog
	sizes   [flowParts + 1]float64 // of the backlog
	longest [2]time.Duration       // that work has taken which was finished in each half

	firstLoss sim.Time      // since the last change; sim.Never: there is none
	lossAge   time.Duration // of that work
	atMost    float64       // the share that can come to harm, if the span is too short to tell
}

// flowParts is how often a flow notes its backlog. Far fewer would miss its highs and lows.
const flowParts = 32

// routine is how the work of a load goes without a fault, at the peak of the day.
type routine struct {
	takes    time.Duration // at most
	level    float64       // a backlog up to this is normal
	strained bool          // it was not seen to keep up
	overload *flow         // nil unless it piles up
}

// answered yields when a load sent its answered requests, and what has become of their work.
func (w *watch) answered(load int) iter.Seq2[sim.Time, fates.Result] {
	return func(yield func(sim.Time, fates.Result) bool) {
		work, entries := fates.WorkOf(w.world), w.world.Groups[load].Journal().Entries
		for n := range entries {
			if e := &entries[n]; e.Succeeded() {
				r := work.Of(load, n)
				if r.Fate >= fates.Failed && r.At > w.now() { // its kind cannot say when
					r.At = e.Return
				}
				if !yield(e.Invoke, r) {
					return
				}
			}
		}
	}
}

// known returns until when all requests have their answer, or have missed their deadline.
func (w *watch) known() sim.Time { return max(0, w.now()-sim.Time(w.stage.lag)) }

func (w *watch) flowOf(load int, from sim.Time) *flow {
	to := max(from+1, w.known())
	f := &flow{Window: measure.Window{From: from, To: to}, rate: w.rates[load], backlog: judge.NewBacklog(from, to), firstLoss: sim.Never, atMost: 1}
	f.offered = float64(len(measure.Within(w.world.Groups[load].Journal().Entries, measure.Window{From: from + 1, To: to + 1}, 0)))
	for sent, r := range w.answered(load) {
		took := min(r.At, w.now()).Sub(sent)
		if r.Fate >= fates.Failed && r.At > w.changed && r.At < f.firstLoss {
			f.firstLoss, f.lossAge = r.At, min(took, r.At.Sub(w.changed))
		}
		if sent <= to && r.At > from {
			f.add(sent, r, took > w.stage.routines[load].takes)
		}
	}
	for i := range flowParts {
		f.sizes[i+1] += f.sizes[i]
	}
	f.fates[fates.Failed] += int64(f.offered - f.answered)
	return f
}

// fatesOf counts the present fates of the answered requests that a load sent in a window.
func (w *watch) fatesOf(load int, window measure.Window) (counts fates.Counts) {
	for sent, r := range w.answered(load) {
		if within(window, sent) {
			counts.Add(r.Fate)
		}
	}
	return counts
}

// add counts a request whose work was under way in the span. It leaves differences in sizes.
func (f *flow) add(sent sim.Time, r fates.Result, held bool) {
	part := func(t sim.Time) int {
		return int(math.Ceil(flowParts * float64(max(0, t-f.From)) / float64(f.To-f.From)))
	}
	f.backlog.Add(sent, r)
	f.sizes[part(sent)]++
	if sent > f.From {
		f.fates.Add(r.Fate)
		f.answered, f.held = f.answered+1, f.held+oneIf(held)
	}
	if r.At > f.To {
		return
	}
	f.sizes[part(r.At)]--
	f.ended, f.lost, f.late = f.ended+1, f.lost+oneIf(r.Fate >= fates.Failed), f.late+oneIf(r.Fate == fates.Late)
	if half := (part(r.At) - 1) / (flowParts / 2); r.Fate < fates.Failed {
		f.longest[half] = max(f.longest[half], r.At.Sub(sent))
	}
}

func oneIf(holds bool) float64 {
	if holds {
		return 1
	}
	return 0
}

func (f *flow) share(count float64) float64 { return count / max(1, f.offered) }

func (f *flow) waiting() float64 { return f.sizes[flowParts] }

func (f *flow) grows() bool { return f.backlog.Trend() >= judge.PilesUp }

// growth returns the share of the requests by which the backlog grows.
func (f *flow) growth() float64 {
	return float64(oneIf(f.grows()) * f.share(float64(f.backlog.Growth())))
}

// affected returns the share of the requests that go through the backlog.
func (f *flow) affected() float64 { return max(f.share(f.held), f.growth()) }

// harm returns the share of the requests whose work ends badly. What a growing backlog makes
// late is left to the fluid.
func (f *flow) harm() float64 {
	if f.grows() {
		return f.share(f.lost)
	}
	return float64(f.share(f.answered) * ((f.lost + f.late) / max(1, f.ended)))
}

// level tells whether the backlog has found its level. A queue at its limit wanders by the root
// of twice the arrivals. Many jobs that merely take long vary by the root of their number.
func (f *flow) level() bool {
	const (
		wanderMargin = 10 // times spread² arrivals would have moved such a queue over four times as far
		manyJobs     = 50 // a smaller backlog varies by about its own size, like a queue
		deviations   = 6  // from the least to the most: three on each side
	)
	least := slices.Min(f.sizes[:])
	spread := slices.Max(f.sizes[:]) - least
	tooNarrowToWander := f.offered >= wanderMargin*spread*spread
	longJobs := least >= manyJobs && spread*spread <= deviations*deviations*least && f.ended >= least
	return f.backlog.Trend() == judge.KeepsUp && (tooNarrowToWander || longJobs)
}

// overloaded tells whether work piles up because it waits for its turn. Long jobs also become
// more at first, but ever more slowly, or without any of them ending.
func (f *flow) overloaded() bool {
	const (
		deviations = 4    // of a queue that only wanders; the test is repeated, so chance gets many tries
		keptPace   = 0.75 // of the first half's growth, which leaves room for chance
		partOfSpan = 4    // waits grow with the backlog from one half to the next, and half of that must show
	)
	first, second := f.sizes[flowParts/2]-f.sizes[0], f.waiting()-f.sizes[flowParts/2]
	steadily := first+second > deviations*math.Sqrt(2*f.offered) && second >= keptPace*first
	waitsGrow := f.longest[0] > 0 && (f.longest[1]-f.longest[0]).Seconds() >= f.growth()*f.To.Sub(f.From).Seconds()/partOfSpan
	return f.grows() && steadily && waitsGrow
}

// showsLosses tells whether the span is long enough for the rate of losses. They come in bursts
// if only a part of the backlog is tried at a time.
func (f *flow) showsLosses() bool {
	const (
		bursts = 5 // so that one more or less changes the rate by only a fifth
		strays = 3 // so few losses do not show that they began only within the span
	)
	rounds := time.Duration(1)
	if f.backlog.Trend() != judge.KeepsUp {
		rounds = bursts
	}
	lossesSteady := f.firstLoss <= f.From || f.lost <= strays
	return f.firstLoss == sim.Never || f.To.Sub(f.From) >= rounds*f.lossAge && lossesSteady
}
