package axes

import (
	"math"
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/document"
	"nines/sim/dist"
)

// Dimension is what the values of an axis measure.
type Dimension int

// The dimensions, with the units of their numbers.
const (
	Categories Dimension = iota // the values are names
	Number                      // without a unit
	Machines                    // how many a fault strikes
	Time                        // nanoseconds
	Share                       // parts of one
	Rate                        // per second
	Size                        // bytes
	Bandwidth                   // bytes per second
)

// Reading is an axis with its values as numbers.
type Reading struct {
	Dimension Dimension
	Numbers   map[string]float64 // by the value as it is written; nil for Categories
	AreMeans  bool               // the values are distributions, and the numbers their means
	Obstacle  string             // why distributions are Categories: "several have the same mean"
}

// Read returns the numbers of an axis.
func Read(a experiments.Axis) Reading {
	if a.AreNames {
		return Reading{}
	}
	for _, q := range quantities {
		// A share may be written as 0.5, but so is a plain number.
		if q.dimension == Share && !strings.Contains(strings.Join(a.Values, ""), "%") {
			continue
		}
		if numbers := distinct(a.Values, q.read); numbers != nil {
			return Reading{Dimension: q.dimension, Numbers: numbers}
		}
	}
	if numbers := machineCounts(a.Values); numbers != nil {
		return Reading{Dimension: Machines, Numbers: numbers}
	}
	if a.Means != nil {
		return means(a)
	}
	return Reading{}
}

// InBaseUnit returns the number of a value as tables have it: times are seconds. It is NaN if
// the value has none.
func (r Reading) InBaseUnit(value string) float64 {
	number, ok := r.Numbers[value]
	switch {
	case !ok:
		return math.NaN()
	case r.Dimension == Time:
		return number / float64(time.Second)
	}
	return number
}

const numberMax = 1e15

// quantities are the ways to read a value, in the order in which they are tried.
var quantities = []struct {
	dimension Dimension
	read      func(*document.Reader, *document.Node) float64
}{
	{Time, func(r *document.Reader, n *document.Node) float64 {
		return document.Read(r, n, "a duration", dist.ParseSpan)
	}},
	{Share, (*document.Reader).Percent},
	{Rate, (*document.Reader).Rate},
	{Number, func(r *document.Reader, n *document.Node) float64 { return r.Float(n, -numberMax, numberMax) }},
	{Size, func(r *document.Reader, n *document.Node) float64 { return float64(r.Size(n)) }},
	{Bandwidth, func(r *document.Reader, n *document.Node) float64 { return float64(r.Bandwidth(n)) }},
}

// distinct reads texts as quantities of one dimension. It returns nil if one cannot be read, or two are equal.
func distinct(texts []string, read func(*document.Reader, *document.Node) float64) map[string]float64 {
	if len(texts) == 0 {
		return nil
	}
	var r document.Reader
	numbers, seen := make(map[string]float64), make(map[float64]bool)
	for _, text := range texts {
		number := read(&r, document.NewText(text))
		if r.Err() != nil || seen[number] {
			return nil
		}
		numbers[text], seen[number] = number, true
	}
	return numbers
}

// machineCounts reads selectors that draw different numbers of machines from the same ones. It
// returns nil for any other texts.
func machineCounts(texts []string) map[string]float64 {
	var pools []string
	counts := distinct(texts, func(r *document.Reader, n *document.Node) float64 {
		s, err := experiments.ParseSelector(n.Text)
		if err != nil || !s.Counted() {
			r.Errorf(n, "no number of machines")
		}
		pools = append(pools, s.Name)
		return float64(s.Random)
	})
	if len(slices.Compact(pools)) != 1 {
		return nil
	}
	return counts
}

// meansApart is the least relative difference at which two means count as different. Means that are
// meant to be equal differ by the rounding of their parameters.
const meansApart = 1e-3

// means reads distributions, if their means tell them apart.
func means(a experiments.Axis) Reading {
	r := Reading{Dimension: Number, Numbers: make(map[string]float64), AreMeans: true}
	if a.OfTimes {
		r.Dimension = Time
	}
	for i, text := range a.Values {
		if math.IsNaN(a.Means[i]) || math.IsInf(a.Means[i], 0) {
			return Reading{Obstacle: text + " has no finite mean"}
		}
		r.Numbers[text] = a.Means[i]
	}
	rising := slices.Sorted(slices.Values(a.Means))
	for i := 1; i < len(rising); i++ {
		if rising[i]-rising[i-1] <= meansApart*math.Abs(rising[i]) {
			return Reading{Obstacle: "several have the same mean"}
		}
	}
	return r
}
