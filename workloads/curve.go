package workloads

import (
	"fmt"
	"slices"
	"sort"
	"time"

	"nines/sim"
)

// Curve makes the rate of an open load rise and fall, as over a day. It is a table of steps
// that repeats for ever.
type Curve struct {
	Levels []Level       // in order; the first one is at 0
	Period time.Duration // after which the table begins again
	Start  time.Duration // where in the table a run begins
}

// Level is one step of a Curve. It lasts until the next one.
type Level struct {
	At    time.Duration // since the beginning of the table
	Share float64       // of Open.PerSecond, from 0 to 1
}

// at returns the share at an instant, and until when it lasts.
func (c *Curve) at(t sim.Time) (share float64, until sim.Time) {
	phase := time.Duration((uint64(t) + uint64(c.Start)) % uint64(c.Period))
	next, end := sort.Search(len(c.Levels), func(i int) bool { return c.Levels[i].At > phase }), c.Period
	if next < len(c.Levels) {
		end = c.Levels[next].At
	}
	return c.Levels[next-1].Share, t.Add(end - phase)
}

// Highest returns the highest share from one instant to just before another.
func (c *Curve) Highest(from, to sim.Time) (highest float64) {
	if from.Add(c.Period) <= to && from < to { // a long table is not searched for each level
		end := c.Period
		for _, l := range slices.Backward(c.Levels) {
			if l.At < end && l.Share > highest {
				highest = l.Share
			}
			end = l.At
		}
		return highest
	}
	for t := from; t < min(to, from.Add(c.Period)); {
		var share float64
		share, t = c.at(t)
		highest = max(highest, share)
	}
	return highest
}

func (c *Curve) complaint() string {
	if len(c.Levels) == 0 || c.Levels[0].At != 0 || c.Period <= 0 || c.Start < 0 {
		return "a curve needs a period, a level at 0, and a start that is not negative"
	}
	for i, l := range c.Levels {
		if !(l.Share >= 0 && l.Share <= 1) || l.At > c.Period || i > 0 && l.At < c.Levels[i-1].At {
			return fmt.Sprintf("a level of %v at %v; want shares from 0 to 1, in order and within the period", l.Share, l.At)
		}
	}
	if c.Highest(0, sim.Never) == 0 {
		return "the curve must be above 0 at some time"
	}
	return ""
}
