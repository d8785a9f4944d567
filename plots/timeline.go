package plots

import (
	"fmt"
	"math"
	"strconv"
	"time"
)

// Timeline shows values over virtual time, in panels one below the other.
type Timeline struct {
	Title   string
	Caption string // what is shown, and what was run; wrapped
	// Provenance ends the caption. With fewer than six replications no
	// intervals are drawn, and the caption says so.
	Provenance Provenance
	// Axis is what the time axis is called; "" is "simulated time". The unit is
	// added.
	Axis string
	// From and To are instants that the time axis reaches at least. It grows
	// to hold all points; 0 and 0 leave it to them.
	From, To time.Duration
	// Bucket is how long each value holds from its instant on: lines are steps.
	// 0 means that values hold at their instant and are joined by straight
	// lines.
	Bucket time.Duration
	Bands  []Band
	Panels []Panel
	// Legend stands once if all panels have the same lines, and otherwise at each panel.
	Legend Legend
}

// Band is a stretch of time that is shaded in all panels, and named. It is cut
// where the time axis ends; one of no length is drawn as a line.
type Band struct {
	Name     string // bands of one name need it only where there is room
	From, To time.Duration
}

// Panel is one pair of axes.
type Panel struct {
	Label string // what is shown, with its unit: "site A: yield, %"
	Scale Scale
	// Durations says that values are nanoseconds; the label gets their unit.
	Durations bool
	// Low and High are values that the axis reaches at least. It grows to hold
	// all values and intervals; 0 and 0 only make it start at 0, where it can.
	Low, High  float64
	Series     []Series
	Percents   bool   // as in Axis
	Range      Range  // fixes the ends of the axis
	TableLabel string // replaces Label in the table, if it is set
}

// Series is one line. The i-th lines of all panels look the same.
type Series struct {
	Name   string
	Points []Point // by time, at least a bucket apart
	// Low and High bound an interval around each point, shaded; nil means that
	// there is none.
	Low, High []float64
}

// Point is a value at an instant of virtual time, which is not negative. What
// is not a number, or is beyond ±1e300, is missing: a gap in the line.
type Point struct {
	At    time.Duration
	Value float64
}

// drawable tells whether a value can be drawn.
func drawable(v float64) bool { return math.Abs(v) <= 1e300 }

// check panics on data that cannot be meant.
func (t Timeline) check() {
	if t.Bucket < 0 || t.From < 0 || t.To < t.From {
		panic(fmt.Sprintf("plots: a time line from %v to %v in buckets of %v", t.From, t.To, t.Bucket))
	}
	for _, p := range t.Panels {
		for _, s := range p.Series {
			s.check(t.Bucket)
		}
	}
}

func (s Series) check(bucket time.Duration) {
	for _, bound := range [][]float64{s.Low, s.High} {
		if (s.Low != nil || s.High != nil) && len(bound) != len(s.Points) {
			panic(fmt.Sprintf("plots: series %q has %d points and a bound of %d", s.Name, len(s.Points), len(bound)))
		}
	}
	for i, p := range s.Points {
		if p.At < 0 {
			panic(fmt.Sprintf("plots: series %q has a point at %v, before 0", s.Name, p.At))
		}
		if i > 0 && p.At-s.Points[i-1].At < max(bucket, 1) {
			panic(fmt.Sprintf("plots: series %q has a point at %v after one at %v", s.Name, p.At, s.Points[i-1].At))
		}
	}
}

// span returns the instants that the time axis reaches.
func (t Timeline) span() (from, to time.Duration) {
	from, to = math.MaxInt64, 0
	include := func(a, b time.Duration) { from, to = min(from, a), max(to, b) }
	for _, p := range t.Panels {
		for _, s := range p.Series {
			for _, point := range s.Points {
				include(point.At, point.At+min(t.Bucket, math.MaxInt64-point.At))
			}
		}
	}
	if t.To > 0 || from > to {
		include(t.From, t.To)
	}
	switch {
	case to > from:
	case from >= time.Second:
		from -= time.Second
	default:
		to += time.Second
	}
	return from, to
}

func (p Panel) axis() Axis {
	return Axis{Label: p.Label, Scale: p.Scale, Durations: p.Durations, Low: p.Low, High: p.High, Percents: p.Percents, Range: p.Range, TableLabel: p.TableLabel}
}

// bound returns an interval's bound at the i-th point, or NaN.
func (s Series) bound(bounds []float64, i int) float64 {
	if bounds == nil {
		return math.NaN()
	}
	return bounds[i]
}

// table returns one row for each point. Bands are no data of a series and have
// no rows.
func (t Timeline) table() [][]string {
	rows := [][]string{{"panel", "series", "time_ns", "value", "low", "high"}}
	for _, p := range t.Panels {
		for _, s := range p.Series {
			for i, point := range s.Points {
				e := p.axis().shown(Estimate{Value: point.Value, Low: s.bound(s.Low, i), High: s.bound(s.High, i)})
				rows = append(rows, []string{
					p.axis().heading(), s.Name, strconv.FormatInt(int64(point.At), 10), cell(e.Value), cell(e.Low), cell(e.High),
				})
			}
		}
	}
	return rows
}

// cell prints a number so that reading it gives the same number; what is none is
// empty.
func cell(v float64) string {
	switch size := math.Abs(v); {
	case math.IsNaN(v), math.IsInf(v, 0):
		return ""
	case size >= 1e-6 && size < 1e21: // nanoseconds stay whole numbers
		return strconv.FormatFloat(v, 'f', -1, 64)
	default:
		return strconv.FormatFloat(v, 'g', -1, 64)
	}
}
