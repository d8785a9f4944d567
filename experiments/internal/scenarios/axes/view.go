package axes

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"nines/experiments"
	"nines/experiments/document"
)

// The scales of a figure's axis, as a scenario names them.
const (
	Linear = "linear"
	Log    = "log"
	Nines  = "nines"
)

// Scales returns the names of all scales.
func Scales() []string { return []string{Linear, Log, Nines} }

// LegendPlaces returns the names of the places of a legend, in the order of plots.LegendPlace.
func LegendPlaces() []string {
	return []string{"top", "bottom", "right", "top-left", "top-right", "bottom-left", "bottom-right", "none"}
}

// Controls returns the keys that set the axes and the legend of a kind of figure.
func Controls(kind string) []string {
	switch kind {
	case experiments.FigureCurve, experiments.FigureNines, experiments.FigureFrontier:
		return []string{"x-scale", "x-range", "y-scale", "y-range", "legend"}
	case experiments.FigureTimeline:
		return []string{"x-range", "y-scale", "y-range", "legend"}
	case experiments.FigureBars:
		return []string{"y-scale", "y-range"}
	case experiments.FigureDistribution, experiments.FigurePlane:
		return []string{"legend"}
	}
	return nil
}

// HasControl tells whether a key is among the Controls of a kind of figure.
func HasControl(kind, key string) bool { return slices.Contains(Controls(kind), key) }

// Auto stands for an end of a range that is left to the values.
const Auto = "auto"

// Range is the ends of a figure's axis, in the unit of their Dimension. An end that is left to the
// values is infinite.
type Range struct{ From, To float64 }

// Holds tells whether a number lies in the range, or misses it only in its last digits.
func (r Range) Holds(number float64) bool {
	slack := 1e-12 * math.Abs(number)
	return number >= r.From && number <= r.To || number+slack >= r.From && number-slack <= r.To
}

// DimensionOf returns what the values of a measure are.
func DimensionOf(u experiments.Unit) Dimension {
	switch {
	case u.Percent():
		return Share
	case u.Time():
		return Time
	}
	return Number
}

// ReadView returns the range that an author wants for values of a dimension. It refuses a scale that
// has no place for such values, and a range that is empty or impossible on its scale.
func ReadView(v experiments.AxisView, d Dimension) (r Range, err error) {
	r = Range{math.Inf(-1), math.Inf(1)}
	switch {
	case v == experiments.AxisView{}:
		return r, nil
	case d == Categories:
		return r, errors.New("its values are names and no numbers, so it has neither a scale nor a range")
	case v.Scale == Nines && d != Share:
		return r, errors.New("only shares have a scale of nines; use linear or log")
	}
	var errFrom, errTo error
	r.From, errFrom = d.end(v.From, r.From)
	r.To, errTo = d.end(v.To, r.To)
	switch {
	case errFrom != nil:
		return r, errFrom
	case errTo != nil:
		return r, errTo
	case r.From >= r.To:
		return r, fmt.Errorf("the range from %s to %s is empty; write the lower end first", v.From, v.To)
	case d == Share && r.From == 1:
		return r, errors.New("the range from 100% on is empty")
	case r.isTooNarrow(d, v.Scale):
		return r, fmt.Errorf("the range from %s on is too narrow for its scale", v.From)
	case (d == Share || d == Time) && r.To == 0:
		return r, fmt.Errorf("the range up to %s is empty", v.To)
	case v.Scale == Log && !r.SuitsLogarithms():
		return r, errors.New("a logarithmic scale has no place for 0 or less; give a range above 0, or use the linear scale")
	}
	return r, nil
}

// isTooNarrow tells whether the ends differ only in digits that an axis does not show. Only an axis of
// nines tells shares near 100% apart.
func (r Range) isTooNarrow(d Dimension, scale string) bool {
	const (
		finest      = 1e-6  // relative to the lower end: closer ticks would need labels of more than seven digits
		finestShare = 1e-13 // closer shares near 100% differ by little more than the rounding of a float64
	)
	if d == Share {
		r.To = min(r.To, 1)
	}
	size, width := math.Abs(r.From), r.To-r.From
	if scale == Nines {
		return width < max(finest*(1-r.From), finestShare)
	}
	return width < finest*size
}

// SuitsLogarithms tells whether the ends that are given lie above 0.
func (r Range) SuitsLogarithms() bool { return (r.From > 0 || math.IsInf(r.From, -1)) && r.To > 0 }

// examples say what the end of a range must look like.
var examples = map[Dimension]string{
	Number: "a plain number", Machines: "a number of machines", Time: "a duration such as 10ms", Share: "a share from 0% to 100%, such as 99.9%",
	Rate: "a rate such as 50/s", Size: "a size such as 4MiB", Bandwidth: "a bandwidth such as 100MB/s",
}

// end reads one end of a range.
func (d Dimension) end(text string, open float64) (float64, error) {
	if text == "" || text == Auto {
		return open, nil
	}
	if number, err := strconv.ParseFloat(text, 64); err == nil && number == 0 {
		return 0, nil // in any unit
	}
	years, isInYears := ReadYears(text)
	if d == Time && isInYears && years > 0 && years < numberMax {
		return years * Year, nil
	}
	readAs := d
	if d == Machines {
		readAs = Number
	}
	for _, q := range quantities {
		if q.dimension != readAs {
			continue
		}
		var r document.Reader
		number := q.read(&r, document.NewText(strings.TrimSpace(text)))
		if r.Err() == nil && (number >= 0 || d != Time) {
			return number, nil
		}
	}
	return open, fmt.Errorf("the range has the end %.40q, but this axis needs %s", text, examples[d])
}
