package judge

import (
	"math"
	"slices"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/fates"
	"nines/sim"
)

// Trend is the direction in which a backlog is moving.
type Trend uint8

// The trends, from best to worst.
const (
	KeepsUp   Trend = iota // work ends as fast as it comes
	WorkedOff              // work ends faster than it comes
	Unclear                // more waits than before, but that may be chance, or a queue that finds its level
	PilesUp                // work ends more slowly than it comes
	Stalled                // work waits, and none ends
)

// backlogParts is the number of equal steps at which a backlog is sampled. Random fluctuation
// rarely makes it grow in all eight.
const backlogParts = 8

// Backlog tracks the number of unfinished operations over a time span. It predicts long-term
// behaviour only if the span starts in a steady state and is much longer than a single job.
type Backlog struct {
	Arrived  int64  // operations that began in the span
	Stranded int64  // operations unfinished during the whole span; with the trend KeepsUp, they never finish
	System   string // where most unfinished work is queued; empty if it is requests awaiting a response

	from, to  sim.Time
	sizes     [backlogParts + 1]int64 // the backlog at evenly spaced times, including both ends
	endedLate int64                   // operations that ended in the second half
	at        map[string]int64        // operations unfinished at the end, by system
}

// NewBacklog returns an empty backlog for a time span.
func NewBacklog(from, to sim.Time) *Backlog {
	return &Backlog{from: from, to: to, at: make(map[string]int64)}
}

// BacklogOf returns the backlog of the given workloads, or of all if none is given, from a time
// until now. The scenario must have been passed to Follow, which turns on the tracking of operations.
func BacklogOf(w *experiments.World, from sim.Time, loads ...int) *Backlog {
	b, work := NewBacklog(from, w.Engine.Now()), fates.WorkOf(w)
	for load := range w.Scenario.Loads {
		if loads == nil || slices.Contains(loads, load) {
			for n := range work.Count(load) {
				b.Add(work.Began(load, n), work.Of(load, n))
			}
		}
	}
	return b
}

// Add counts an operation. Those that began before the span count too. r.At is when it finished, or
// sim.Never, and r.System is where it is queued.
func (b *Backlog) Add(began sim.Time, r fates.Result) {
	if began > b.to || r.At <= b.from {
		return
	}
	if began > b.from {
		b.Arrived++
	} else if r.At > b.to {
		b.Stranded++
	}
	for i, t := backlogParts, b.to; i >= 0 && began <= t; i-- {
		if r.At > t {
			b.sizes[i]++
		}
		t = b.from + (b.to-b.from)/backlogParts*sim.Time(i-1)
	}
	if r.At > b.to {
		if b.at[r.System]++; b.at[r.System] > b.at[b.System] {
			b.System = r.System
		}
	} else if r.At > b.from+(b.to-b.from)/2 {
		b.endedLate++
	}
}

// Merge adds the backlog of the same span in another run.
func (b *Backlog) Merge(other *Backlog) {
	b.Arrived, b.Stranded = b.Arrived+other.Arrived, b.Stranded+other.Stranded
	b.endedLate += other.endedLate
	for i, size := range other.sizes {
		b.sizes[i] += size
	}
	if b.at[other.System] += other.at[other.System]; b.at[other.System] > b.at[b.System] {
		b.System = other.System
	}
}

// Waiting returns how many operations wait at the end.
func (b *Backlog) Waiting() int64 { return b.sizes[backlogParts] }

// Growth returns how many more wait at the end than at the beginning.
func (b *Backlog) Growth() int64 { return b.Waiting() - b.sizes[0] }

// Undone returns the share of the arriving work that is never done, if the growth goes on.
func (b *Backlog) Undone() float64 { return float64(max(0, b.Growth())) / float64(max(1, b.Arrived)) }

// Saturated reports whether the peak of b exceeds that of a baseline by as much as a queue at 100%
// utilisation would: on the order of the square root of the arrivals. A slight overload looks like
// this long before its Trend shows. A queue with spare capacity stays level, so over a longer span
// it falls below the threshold. The factor of a third is a heuristic.
func (b *Backlog) Saturated(usual *Backlog) bool {
	return float64(slices.Max(b.sizes[:])-slices.Max(usual.sizes[:])) > math.Sqrt(float64(b.Arrived))/3
}

// Trend separates real growth from random fluctuation, using two noise levels. With spare capacity,
// the work in flight is roughly Poisson, so it varies by the square root of its size. At 100%
// utilisation, a queue is a random walk, which strays by the square root of twice the arrivals.
func (b *Backlog) Trend() Trend {
	const ( // all are heuristics
		least           = 10   // fewer operations show nothing
		likely, certain = 2, 3 // standard deviations
		rampDivisor     = 20   // completions must speed up by over a twentieth of their total
		edge            = 3    // samples that are compared at each end of the span
	)
	growth := float64(b.Growth())
	lateGrowth := float64(b.Waiting() - b.sizes[backlogParts/2])
	poissonNoise := math.Sqrt(float64(b.Waiting() + b.sizes[0]))
	walkNoise := math.Sqrt(float64(2 * b.Arrived))
	ended := b.Arrived - b.Growth()

	// Long jobs also raise the backlog of a system with spare capacity, but then completions speed up.
	rampsUp := float64(2*b.endedLate-ended) > max(float64(ended)/rampDivisor, certain*math.Sqrt(float64(ended)))
	keepsGrowing := !rampsUp && 3*lateGrowth >= growth // linear growth would put half in the second half
	significant := growth >= least && (growth > certain*walkNoise || slices.IsSorted(b.sizes[:]))
	hasWork := b.Stranded > 0 || b.Waiting() >= least
	tooFewEnded := ended < least && b.Waiting() > 0
	endsHigher := growth > likely*poissonNoise && slices.Min(b.sizes[len(b.sizes)-edge:]) > slices.Max(b.sizes[:edge])
	switch {
	case ended == 0 && hasWork:
		return Stalled
	case significant && keepsGrowing:
		return PilesUp
	case -growth > certain*poissonNoise:
		return WorkedOff
	case tooFewEnded, endsHigher:
		return Unclear
	}
	return KeepsUp
}
