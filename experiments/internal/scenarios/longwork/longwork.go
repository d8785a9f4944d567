package longwork

import (
	"math"
	"time"

	"nines/sim/dist"
)

// Mix is the times of the jobs that share something. The zero value has none.
type Mix struct {
	short, long float64 // nanoseconds
	known       bool
}

// Add adds the times of one kind of job; nil is no time at all.
func (m *Mix) Add(times dist.Distribution) {
	var short, long float64
	if times != nil && times.Mean() > 0 {
		// A job that is found running has the size-biased mean, E[X²]/E[X].
		mean, spread := times.Mean(), 1.0
		if variation := dist.Deviation(times) / mean; variation < math.Inf(1) {
			spread += float64(variation * variation)
		} else if largest := dist.Largest(times); math.IsNaN(variation) && largest < math.Inf(1) {
			spread = largest / mean
		}
		short, long = mean/spread, float64(mean*spread)
	}
	if !m.known {
		m.short, m.known = short, true
	}
	m.short, m.long = min(m.short, short), max(m.long, long)
}

// Holds returns how long the long jobs take on a machine that is slower by some factor. It is 0 unless
// they far outlast a deadline that other jobs meet: in any other case the requests show the state.
func (m Mix) Holds(slowness float64, deadline time.Duration) time.Duration {
	const (
		deadlines = 2 // for which each state is watched anyway
		longest   = 365 * 24 * time.Hour
	)
	if m.short*slowness >= float64(deadline) || m.long*slowness <= deadlines*float64(deadline) {
		return 0
	}
	return min(time.Duration(dist.Saturate(float64(m.long*slowness))), longest)
}

// Querying is an Instance that can tell how many queries it keeps running at a system, on average.
type Querying interface{ QueryDemand(system string) float64 }

// Use is that of something which long jobs hold.
type Use struct {
	Holds, SinceChange time.Duration
	InUse, Limit       int64 // 0: there is no limit

	// Demand returns how many are in use in the long run: the rate of the jobs times their mean length.
	// It is asked only if that matters. It may be nil, or return +Inf for unknown.
	Demand func() float64
}

// MayFill tells whether it may reach its limit: by its Demand, and also if all that is in use has been
// taken since the change.
func (u Use) MayFill() bool {
	const margin, unseen = 2, 3 // bound a count: a factor for chance, and the rule of three
	if u.Holds == 0 || u.Limit == 0 || u.SinceChange <= 0 {
		return false
	}
	projected := float64(margin*u.InUse+unseen) * max(1, float64(u.Holds)/float64(u.SinceChange))
	return projected >= float64(u.Limit) && (u.Demand == nil || !hasRoom(u.Demand(), u.Limit))
}

// hasRoom tells whether so many places are hardly ever all taken, by Erlang's loss formula.
func hasRoom(demand float64, places int64) bool {
	const hardlyEver = 1e-6 // of the time: half a minute a year
	full := 1.0
	for n := int64(1); n <= places && demand < float64(places) && full > hardlyEver; n++ {
		lost := float64(demand * full)
		full = lost / (float64(n) + lost)
	}
	return full <= hardlyEver
}

// Rising tells whether it may not have found its level yet.
func (u Use) Rising() bool {
	const generations = 2 // the first may all have begun at once
	return u.SinceChange < generations*u.Holds
}
