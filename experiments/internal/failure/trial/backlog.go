package trial

import (
	"math"
	"time"

	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/failure/steady"
	"nines/sim"
	"nines/workloads/measure"
)

// Backlog is what a run showed of work that piles up during a fault, and is caught up on later.
// Skipped time adds to it, so the real catching up takes longer than the simulated one.
// Times are seconds.
type Backlog struct {
	Filled   float64 // in which the simulated backlog grew
	Unfilled float64 // in which it would have grown further
	Drained  float64 // in which the simulated one was worked off
	Share    float64 // of the requests that failed meanwhile
	Harmless bool    // the catching up was watched until it was steady, and no request failed

	Sent, Delayed int64 // requests during the catching up; see countWitnesses
}

// Ratio returns how long the catching up can do harm, for each second of growth.
func (b Backlog) Ratio() float64 {
	if b.Harmless || b.Filled == 0 {
		return 0
	}
	return b.Drained / b.Filled
}

// Harm returns the bad seconds that the catching up most likely costs after so many more seconds of growth.
func (b Backlog) Harm(unfilled float64) float64 {
	return float64(float64(b.Ratio()*b.Share) * unfilled)
}

// catchUp follows the backlogs of a run. There is one for each of World.Outlooks.
type catchUp struct {
	peaks    []int64 // since they began to grow; nil: none is waiting to be worked off
	grown    []bool
	draining bool
	began    time.Duration // the catching up, since the last change
	low      int64         // of the grown backlogs together
	stalled  time.Duration // since then, while a fault is in force
}

// expect notes that some backlogs have grown, and will be worked off.
func (c *catchUp) expect(grows []bool, now []int64) {
	if c.peaks == nil {
		c.peaks, c.grown = now, grows
	}
	for i := range now {
		c.peaks[i], c.grown[i] = max(c.peaks[i], now[i]), c.grown[i] || grows[i]
	}
}

// follow lets time go by. While a backlog waits to be worked off, it does so in small steps, to
// see how long that takes.
func (w *watch) follow(d time.Duration) {
	const (
		pieceMin = 2 * time.Millisecond // a replica may catch up within a few of these
		pieces   = 24                   // of the time since the change, which is thus known to about 4%
		parts    = 10                   // of a backlog; the first and the last are not watched, because they may wait for timers
		watched  = (parts - 2.0) / parts
	)
	c := &w.catch
	for ; d > 0 && c.peaks != nil && w.err == nil; d = max(0, d) {
		piece := min(d, max(pieceMin, w.now().Sub(w.changed)/pieces))
		w.advance(piece)
		d -= piece
		left, grown := false, int64(0)
		for i, size := range steady.Sizes(w.world.Outlooks(w.changed)) {
			c.peaks[i] = max(c.peaks[i], size)
			if !c.draining && c.grown[i] && parts*size < (parts-1)*c.peaks[i] {
				c.draining, c.began, c.low, c.stalled = true, w.now().Sub(w.changed), math.MaxInt64, 0
				w.drains = append(w.drains, measure.Window{From: w.now()})
			}
			if c.grown[i] {
				grown += size
			}
			left = left || size > w.stage.levels[i]+(c.peaks[i]-w.stage.levels[i])/parts
		}
		// What is owed to a machine that is still down stays, and the wait for it is no catching up.
		c.stalled = min(c.stalled+piece, w.now().Sub(w.changed))
		if c.draining && (grown < c.low || len(w.inForce) == 0) {
			w.out.Backlog.Drained += c.stalled.Seconds() / watched
			if grown < c.low {
				w.drains[len(w.drains)-1].To = w.now() - sim.Time(piece)
			}
			c.low, c.stalled = min(c.low, grown), 0
		}
		if c.draining && !left {
			*c = catchUp{}
		}
	}
	w.advance(d)
}

// endCatchUp estimates the rest of a catching up that the run has not awaited.
func (w *watch) endCatchUp() {
	const doneMin = 0.01 // keeps the estimate finite if hardly anything was worked off
	if !w.catch.draining {
		return
	}
	done := 1.0
	for i, size := range steady.Sizes(w.world.Outlooks(w.changed)) {
		if peak := w.catch.peaks[i]; w.catch.grown[i] && size < peak {
			done = min(done, float64(peak-size)/float64(peak))
		}
	}
	b := &w.out.Backlog
	rest := float64(b.Drained * (1/max(done, doneMin) - 1))
	w.out.Tail += steady.Span(rest)
	if !b.Harmless {
		w.doubt(ledger.Doubt{More: rest, Why: ledger.WhyBacklog, Wants: w.stage.workOf(steady.Span(rest))})
	}
	b.Drained += rest
	w.catch = catchUp{}
}
