package steady

import (
	"cmp"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/failure/ledger"
)

// Backlogs follows the backlog and the queue of each outlook through a phase.
type Backlogs struct {
	Growth
	Shrank     time.Duration // how far into the real load one of them last reached a new low
	GrewEnough bool          // the work for letting them grow is used up

	readings []backlogReading
	lows     []int64
}

// Growth is what the readings show of growing backlogs.
type Growth struct {
	Grows   []bool       // by outlook; nil: none does
	Sure    bool         // it is no chance
	Seconds float64      // in which the fastest would have reached its size
	Queued  ledger.Cause // names a queue among them; nil: none is one
}

// backlogReading is the outlooks after some time at the real load.
type backlogReading struct {
	at       time.Duration
	outlooks []experiments.Outlook
}

func size(o experiments.Outlook) int64 { return o.Backlog + o.Queued }

// Sizes returns the backlog and the queue of each outlook together.
func Sizes(outlooks []experiments.Outlook) []int64 {
	all := make([]int64, len(outlooks))
	for i, o := range outlooks {
		all[i] = size(o)
	}
	return all
}

// Note takes in the outlooks after some time at the real load. putsOff tells that systems may be putting
// work off: a fault is in force, and nothing is being worked off. thinned is that of the Phase.
func (b *Backlogs) Note(at time.Duration, outlooks []experiments.Outlook, in Setting, putsOff, thinned bool) {
	b.readings = append(b.readings, backlogReading{at, outlooks})
	g := growthOf(b.readings, in, putsOff)
	// After a thin load, the few readings cannot show a growth that is known from before.
	if knownFromBefore := b.Sure && thinned && !g.Sure; knownFromBefore {
		b.Queued = g.Queued
	} else {
		g.Sure = g.Sure || b.Sure && g.Grows != nil
		b.Growth = g
	}
	if b.noteLows(Sizes(outlooks), in.UsualBacklogs) {
		b.Shrank = at
	}
}

// PreviousAt returns after how much real load the reading before the last one was taken.
func (b *Backlogs) PreviousAt() time.Duration { return b.readings[max(0, len(b.readings)-2)].at }

// growthOf compares the last reading with that at half the time. A backlog grows if it has become
// larger by more than chance, or if it has never become smaller. So does the work that a system
// puts off while it is more than normal, because timers may drop some of it now and then.
func growthOf(readings []backlogReading, in Setting, putsOff bool) (g Growth) {
	const (
		convincing  = 10 // readings, which seldom all rise by chance
		grownTenths = 12 // of the earlier size: steady growth doubles it, and a large backlog that rests stays below
		deviations  = 3  // of the difference of two Poisson counts, which chance seldom exceeds
	)
	later := readings[len(readings)-1]
	half := slices.IndexFunc(readings, func(r backlogReading) bool { return 2*r.at > later.at })
	if half < 1 || in.UsualBacklogs == nil {
		return g
	}
	earlier := readings[half-1]
	g.Seconds = later.at.Seconds()
	for i, now := range later.outlooks {
		before, isSystem := earlier.outlooks[i], i < len(in.Systems) // the last outlook has what the systems share
		grew := func(from, to int64) bool { return to > in.UsualBacklogs[i] && 10*to >= grownTenths*from }
		more := size(now) - size(before)
		beyondChance := more*more >= deviations*deviations*(size(now)+size(before))
		neverShrank := slices.IsSortedFunc(readings, func(a, b backlogReading) int {
			return cmp.Compare(size(a.outlooks[i]), size(b.outlooks[i]))
		})
		rises := grew(size(before), size(now)) && (beyondChance || neverShrank)
		putOff := isSystem && putsOff && now.Backlog > in.UsualBacklogs[i]
		if !rises && !putOff {
			continue
		}
		if g.Grows == nil {
			g.Grows = make([]bool, len(later.outlooks))
		}
		g.Grows[i] = true
		g.Sure = g.Sure || beyondChance || putOff || len(readings) >= convincing
		if !rises {
			continue
		}
		g.Seconds = min(g.Seconds, float64(float64(size(now))*(later.at-earlier.at).Seconds())/float64(more))
		if grew(before.Queued, now.Queued) {
			g.Queued = ledger.WhyHardware
			if isSystem {
				g.Queued = ledger.PileUpIn(in.Systems[i])
			}
		}
	}
	return g
}

// noteLows tells whether a backlog that is not normal has reached a new low, by more than chance.
func (b *Backlogs) noteLows(sizes, usual []int64) (shrinks bool) {
	const deviations = 2 // of a Poisson count; with fewer, a backlog that rests would often seem to shrink
	if b.lows == nil || usual == nil {
		b.lows = sizes
	}
	for i, size := range sizes {
		less := b.lows[i] - size
		beyondChance := less*less >= deviations*deviations*b.lows[i] || size == 0
		switch {
		case less > 0 && beyondChance:
			shrinks = shrinks || b.lows[i] > usual[i]
			b.lows[i] = size
		case less < 0 && b.Shrank == 0: // it may still grow while the system reacts
			b.lows[i] = size
		}
	}
	return shrinks
}
