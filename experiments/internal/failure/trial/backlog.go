package trial

import (
	"cmp"
	"math"
	"slices"
	"time"

	"nines/experiments"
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

// sizes returns the backlogs.
func sizes(outlooks []experiments.Outlook) []int64 {
	all := make([]int64, len(outlooks))
	for i, o := range outlooks {
		all[i] = o.Backlog + o.Queued
	}
	return all
}

// reading is the outlooks at some time after a change.
type reading struct {
	at       time.Duration
	outlooks []experiments.Outlook
}

// growth is what the readings of a phase show of growing backlogs.
type growth struct {
	grows   []bool  // nil: none does
	sure    bool    // it is no chance
	seconds float64 // in which the fastest would have reached its size
	queued  string  // the system in which requests pile up, or the network; empty: none
}

// growthOf compares the last reading with that at half the time. A backlog grows if it has become
// larger by more than chance, or if it has never become smaller. So does the work that a system
// puts off while it is more than normal, because timers may drop some of it now and then.
func (w *watch) growthOf(readings []reading) (g growth) {
	const (
		convincing  = 10 // readings, which seldom all rise by chance
		grownTenths = 12 // of the earlier size: steady growth doubles it, and a large backlog that rests stays below
		deviations  = 3  // of the difference of two Poisson counts, which chance seldom exceeds
	)
	later := readings[len(readings)-1]
	half := slices.IndexFunc(readings, func(r reading) bool { return 2*r.at > later.at })
	if half < 1 || w.stage.levels == nil {
		return g
	}
	earlier := readings[half-1]
	before, now := sizes(earlier.outlooks), sizes(later.outlooks)
	grew := func(i int, from, to int64) bool { return to > w.stage.levels[i] && 10*to >= grownTenths*from }
	g.seconds = later.at.Seconds()
	for i := range now {
		more := now[i] - before[i]
		plain := more*more >= deviations*deviations*(now[i]+before[i])
		rises := grew(i, before[i], now[i]) && (plain || slices.IsSortedFunc(readings, func(a, b reading) int { return cmp.Compare(a.size(i), b.size(i)) }))
		putOff := i < len(w.world.Systems) && len(w.inForce) > 0 && later.outlooks[i].Backlog > w.stage.levels[i] && !w.catch.draining
		if !rises && !putOff {
			continue
		}
		if g.grows == nil {
			g.grows = make([]bool, len(now))
		}
		g.grows[i], g.sure = true, g.sure || plain || putOff || len(readings) >= convincing
		if !rises {
			continue
		}
		g.seconds = min(g.seconds, float64(float64(now[i])*(later.at-earlier.at).Seconds())/float64(more))
		if grew(i, earlier.outlooks[i].Queued, later.outlooks[i].Queued) {
			if g.queued = "the network"; i < len(w.world.Systems) { // the last outlook has the transfers
				g.queued = w.world.Systems[i].Name
			}
		}
	}
	return g
}

func (r reading) size(i int) int64 { return r.outlooks[i].Backlog + r.outlooks[i].Queued }

// shrinks tells whether a backlog that is not normal has reached a new low, by more than chance.
func (p *phase) shrinks(now []int64) (shrinks bool) {
	const deviations = 2 // of a Poisson count; with fewer, a backlog that rests would often seem to shrink
	if p.lows == nil || p.stage.levels == nil {
		p.lows = now
	}
	for i, size := range now {
		less := p.lows[i] - size
		if less > 0 && (less*less >= deviations*deviations*p.lows[i] || size == 0) {
			shrinks, p.lows[i] = shrinks || p.lows[i] > p.stage.levels[i], size
		} else if less < 0 && p.shrank == 0 { // it may still grow while the system reacts
			p.lows[i] = size
		}
	}
	return shrinks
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
		for i, size := range sizes(w.world.Outlooks(w.changed)) {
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
		if c.stalled = min(c.stalled+piece, w.now().Sub(w.changed)); c.draining && (grown < c.low || len(w.inForce) == 0) {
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
	for i, size := range sizes(w.world.Outlooks(w.changed)) {
		if peak := w.catch.peaks[i]; w.catch.grown[i] && size < peak {
			done = min(done, float64(peak-size)/float64(peak))
		}
	}
	b := &w.out.Backlog
	rest := float64(b.Drained * (1/max(done, doneMin) - 1))
	if w.out.Tail += span(rest); !b.Harmless {
		w.out.Yield.Doubt.Add(Doubt{More: rest, Why: WhyBacklog, Wants: w.stage.workOf(span(rest))})
	}
	b.Drained += rest
	w.catch = catchUp{}
}
