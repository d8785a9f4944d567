package tails

import (
	"time"

	"nines/sim"
	"nines/sim/dist"
)

// Tap stands in the place of a distribution of time, in one world. All machines that draw from that
// distribution share it. Like the world, it is not safe for concurrent use.
type Tap struct {
	Path string // dotted, as in the scenario: systems.events.groups.export.service

	original   dist.Distribution
	longerThan time.Duration
	alias      string // what String returns while the path is looked up; otherwise empty

	draws  int64
	forced int64 // the number of the draw that returns length, from 1
	length time.Duration
	cut    time.Duration // longer draws are withheld; 0: none is
}

// Draws returns how many there have been. Some kinds draw while they are built, so take a rate from
// the difference of two readings.
func (t *Tap) Draws() int64 { return t.draws }

// ArmAfter makes the draw that follows some others return a length. A fault that slows the machine or
// the disk multiplies it, as it does any draw. Draws come in bursts, such as the sync of a leader and then
// those of its followers. The next draw after an instant is mostly the first of a burst, so a fair sample
// skips a varying number.
func (t *Tap) ArmAfter(skipped int64, length time.Duration) {
	t.forced, t.length = t.draws+skipped+1, length
}

// Armed tells whether the forced draw is still to come.
func (t *Tap) Armed() bool { return t.draws < t.forced }

// Withhold returns the Bands of the distribution, above the length that Install was given. From then on
// such draws come only when they are armed. Otherwise the mean takes their place, so that none counts twice.
func (t *Tap) Withhold(mostChance, leastChance float64) []Band {
	mostChance = min(mostChance, rareBelow)
	t.cut = componentsOf(t.original, 1).exceededWith(mostChance, t.longerThan)
	return Bands(t.original, t.longerThan, mostChance, leastChance)
}

// Sample implements dist.Distribution. A forced draw takes as much of the stream as it would have
// otherwise, so that it changes no other draw.
func (t *Tap) Sample(s *sim.Stream) float64 {
	drawn := dist.Draw(t.original, s)
	t.draws++
	if t.draws == t.forced {
		return float64(t.length)
	}
	if t.cut > 0 && drawn > float64(t.cut) {
		return min(t.Mean(), float64(t.cut))
	}
	return drawn
}

// Mean returns that of the original.
func (t *Tap) Mean() float64 { return t.original.Mean() }

// Dimension returns that of the original.
func (t *Tap) Dimension() dist.Dimension { return dist.DimensionOf(t.original) }

// String prints the original.
func (t *Tap) String() string {
	if t.alias != "" {
		return t.alias
	}
	return t.original.String()
}

// Unwrap returns the original. dist.Deviation, dist.Largest and dist.Hazard know that, but not a tap.
func (t *Tap) Unwrap() dist.Distribution { return t.original }
