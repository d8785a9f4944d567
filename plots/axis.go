package plots

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
)

// Axis says what one direction of a figure means.
type Axis struct {
	Label string // with its unit; that of durations is added
	Scale Scale
	// Low and High are values that the axis reaches at least. It grows to hold
	// all values and intervals; 0 leaves that end to them.
	Low, High float64
	// Range fixes the ends of the axis. What lies beyond them is cut off.
	Range Range
	// Goal is a value of a measure that is to be reached: a labelled line. 0 is none.
	Goal float64
	// Unavailabilities says that values are the shares that fail, from 0 to 1, and that the axis
	// names the rest in per cent. That is so on each axis of Nines that has no Percents.
	Unavailabilities bool
	// Percents says that the values on an axis of Nines are the shares that it names, from 0 to 100.
	Percents bool
	// Edge says what it means that a value has no place on the scale, such as 100 % among Nines.
	// "" is "no failure observed" there, and elsewhere "none observed".
	Edge string
	// Durations says that values are nanoseconds, from 0 to 291 years.
	Durations bool
	// Categories are what the values 0, 1, 2 … stand for; nil means that values
	// are numbers.
	Categories []string
	// Names are values that are named, where there is room, in the place of round ones. They
	// replace Categories in the picture, but not in the table.
	Names map[float64]string
	// Unit is that of the values, where Label lacks it because Names have it. Only tables say it.
	Unit string
	// TableLabel replaces Label in tables, if it is set.
	TableLabel string
	// Settings are what the values stand for, such as distributions for their means. Only
	// tables say them.
	Settings map[float64]string

	countsNines bool // an axis of Nines names their number, and no percentages
}

// Range is the values at the lower or left end of an axis, and at its other end. nil leaves an end
// to the data. From must lie before To, and on the scale.
type Range struct{ From, To *float64 }

// limits returns the coordinates of the range. They are infinite where it has no end.
func (a Axis) limits() (from, to float64) {
	from, to = math.Inf(-1), math.Inf(1)
	if a.Range.From != nil {
		from = a.position(*a.Range.From)
	}
	if a.Range.To != nil {
		to = a.position(*a.Range.To)
	}
	if !(from < to) {
		panic(fmt.Sprintf("plots: axis %q has a range from the coordinate %v to %v", a.Label, from, to))
	}
	return from, to
}

func (a Axis) hasUnavailabilities() bool {
	return a.Unavailabilities || a.Scale == Nines && !a.Percents
}

// demandMeasure panics if an axis that is to have values has categories.
func (a Axis) demandMeasure() {
	if a.Categories != nil {
		panic(fmt.Sprintf("plots: a measure %q of categories %q", a.Label, a.Categories))
	}
}

// Scale is how an axis maps values to places.
type Scale int

const (
	Linear      Scale = iota
	Logarithmic       // equal factors have equal lengths; 0 stands on the edge
	// Nines is for unavailabilities, from 0 to 1, and has −log₁₀ of them upwards:
	// each further nine of availability is as high as the one before.
	Nines
)

// longest is about what a time.Duration holds, in nanoseconds: 291 years.
const longest = 9.2e18

// position returns where a value lies, in the axis' own coordinate, which is linear. It is infinite
// for a value that lies beyond all others, such as 0 among logarithms, and NaN if there is no such place.
func (a Axis) position(v float64) float64 {
	if a.Unavailabilities && a.Scale != Nines {
		v = 100 * (1 - v)
	} else if a.Scale == Nines && !a.hasUnavailabilities() {
		v = max(0, 100-v) / 100
	}
	switch {
	case math.IsInf(v, 1) && a.Scale != Nines:
		return v
	case !drawable(v), a.Durations && (v < 0 || v > longest):
		return math.NaN()
	case a.Scale == Linear:
		return v
	case v < 0:
		return math.NaN()
	case a.Scale == Nines:
		return max(0, 0-logarithm(v))
	case a.Durations && v < 1:
		return math.Inf(-1)
	default:
		return logarithm(v)
	}
}

// coordinate is position for the values that lie on the scale, and NaN for all others.
func (a Axis) coordinate(v float64) float64 {
	if at := a.position(v); drawable(at) {
		return at
	}
	return math.NaN()
}

// interval returns the coordinates of an interval's ends.
func (a Axis) interval(e Estimate) (low, high float64) {
	switch {
	case a.hasUnavailabilities():
		return a.orInfinite(min(1, e.High), -1), a.orInfinite(max(0, e.Low), 1)
	case a.Scale == Nines:
		return a.orInfinite(max(0, e.Low), -1), a.orInfinite(e.High, 1)
	case a.Durations && a.Scale == Linear:
		return max(0, e.Low), a.orInfinite(max(0, e.High), 1)
	default:
		return a.orInfinite(e.Low, -1), a.orInfinite(e.High, 1)
	}
}

// orInfinite returns a position; where there is none, it is beyond the axis.
func (a Axis) orInfinite(v float64, sign int) float64 {
	if at := a.position(v); !math.IsNaN(at) {
		return at
	}
	return math.Inf(sign)
}

// logarithm returns log₁₀ v. Its last bits differ between processors; nine
// decimals are more than a figure shows.
func logarithm(v float64) float64 { return math.Round(math.Log10(v)*1e9) / 1e9 }

// decade returns the number nearest to 10ⁿ, unlike a product of tens.
func decade(n int) float64 {
	v, _ := strconv.ParseFloat("1e"+strconv.Itoa(n), 64) // beyond 1e308 it is infinite
	return v
}

// span returns the range of coordinates that the axis reaches: the given ones
// and its own ends, wide enough for ticks.
func (a Axis) span(coordinates []float64) (low, high float64) {
	if n := len(a.Categories); n > 0 {
		return -0.5, float64(n) - 0.5
	}
	low, high = math.Inf(1), math.Inf(-1)
	for _, at := range slices.Concat(coordinates, a.ends()) {
		if drawable(at) {
			low, high = min(low, at), max(high, at)
		}
	}
	if low > high {
		low, high = 0, 1
	}
	return a.widened(low, high)
}

// valueSpan is span for a measure. Values that are not far from 0 are seen against it, and high
// availabilities against 100 %. An end that is near a round value reaches it.
func (a Axis) valueSpan(coordinates []float64) (low, high float64) {
	low, high = a.span(coordinates)
	isPercent := a.Unavailabilities && a.Scale != Nines
	if isPercent && a.Scale == Linear && high >= 50 {
		low, high = min(low, 100-1e-3), 100
	}
	if a.Scale == Linear {
		low, high = towardsZero(low, high)
	}
	const nearby = 0.12 // of the length
	room := float64(nearby * (high - low))
	from, to := low-room, high+room
	if low >= 0 && a.Scale != Logarithmic {
		from = max(0, from)
	}
	if isPercent {
		to = min(to, a.position(0))
		high = min(high, to)
	}
	_, ticks := a.ticks(from, to, 6)
	for _, t := range ticks {
		low, high = min(low, t.value), max(high, t.value)
	}
	return low, high
}

// ends returns the coordinates that the axis shall reach in any case.
func (a Axis) ends() (coordinates []float64) {
	for _, v := range []float64{a.Low, a.High, a.Goal} {
		if v != 0 {
			coordinates = append(coordinates, a.coordinate(v))
		}
	}
	return coordinates
}

// towardsZero includes 0 unless more than half of the axis would be empty.
func towardsZero(low, high float64) (float64, float64) {
	switch {
	case low > 0 && low <= high/2:
		return 0, high
	case high < 0 && high >= low/2:
		return low, 0
	}
	return low, high
}

// widened returns coordinates between which there is room for several ticks: a
// factor of three, or, where there is but one value, a fifth of it.
func (a Axis) widened(low, high float64) (float64, float64) {
	missing := 0.5 - (high - low) // on a scale of factors
	if a.Scale == Linear {
		missing = 0
		if size := max(math.Abs(low), math.Abs(high)); high-low <= 1e-6*size {
			missing = cmp.Or(size/5, 1)
		}
		if a.Durations {
			missing = max(missing, 10-(high-low)) // a tick is a whole nanosecond
		}
	}
	if missing > 0 {
		low, high = low-missing/2, high+missing/2
	}
	if low < 0 && (a.Scale == Nines || a.Durations && a.Scale == Linear) {
		low, high = 0, high-low
	}
	return low, high
}
