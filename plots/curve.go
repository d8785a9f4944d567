package plots

import (
	"fmt"
	"math"
	"slices"
)

// Curve shows a measure against an axis, one line for each variant, with the
// intervals shaded. They are bars against categories, and where shades would lie on each
// other. Categories whose names have no room side by side stand one below the other.
//
// On an axis of Nines, an unavailability of 0 means that nothing failed. That is an open marker
// on the upper edge, with a bar down to High if that is above 0.
type Curve struct {
	Title   string
	Caption string // what is shown, and what was run; wrapped
	// Provenance ends the caption.
	Provenance Provenance
	X, Y       Axis // only X may have categories
	Lines      []Line
	Legend     Legend
	// References are what a formula gives: for each line, a value or NaN for each point. nil is none.
	References [][]float64
	// RunBounds are upper bounds on the share of runs that have any failure, in the same form.
	// Only the table has them, because they are no shares of requests.
	RunBounds [][]float64
	// Featured are the values of X that the figure is about, such as those that its title names.
	// Where points are too close for each to have a marker, these keep theirs.
	Featured []float64
}

// Line is one variant. One that does not depend on X has a single point, whose X is NaN. It is
// drawn across the whole frame, without a marker.
type Line struct {
	Name   string
	Points []Sample // by X, rising
}

func (l Line) isLevel() bool { return len(l.Points) == 1 && math.IsNaN(l.Points[0].X) }

// Sample is a measure at a place of an axis. It is missing, a gap in the line,
// if its value is not a number, finite and beyond ±1e300, or below 0 on a
// logarithmic axis.
type Sample struct {
	X float64
	Y Estimate
}

// check panics on data that cannot be meant.
func (c Curve) check() {
	c.Y.demandMeasure()
	for _, l := range c.Lines {
		for i, s := range l.Points {
			if i > 0 && !(l.Points[i-1].X < s.X) {
				panic(fmt.Sprintf("plots: line %q has a point at %v after one at %v", l.Name, s.X, l.Points[i-1].X))
			}
			if n := len(c.X.Categories); n > 0 && !l.isLevel() && (s.X != math.Trunc(s.X) || s.X < 0 || s.X >= float64(n)) {
				panic(fmt.Sprintf("plots: line %q has a point at category %v of %d", l.Name, s.X, n))
			}
		}
	}
}

// table returns one row for each point.
func (c Curve) table() [][]string {
	rows := [][]string{append([]string{"line", "x", "value", "low", "high", "n", "measure", "x_axis", "x_setting"}, c.Y.shortfallColumns("")...)}
	if c.References != nil {
		rows[0] = append(rows[0], "reference")
	}
	if c.RunBounds != nil {
		rows[0] = append(rows[0], "runs_with_failure_high")
	}
	for i, l := range c.Lines {
		for k, s := range l.Points {
			x := cell(s.X)
			if c.X.Categories != nil && !l.isLevel() {
				x = c.X.Categories[int(s.X)]
			}
			about := []string{c.Y.heading(), c.X.heading(), c.X.Settings[s.X]}
			row := slices.Concat([]string{l.Name, x}, c.Y.shown(s.Y).cells(c.Provenance), about, c.Y.shortfall(s.Y))
			if c.References != nil {
				row = append(row, cell(c.Y.shown(exact(c.References[i][k])).Value))
			}
			if c.RunBounds != nil {
				row = append(row, cell(c.RunBounds[i][k]))
			}
			rows = append(rows, row)
		}
	}
	return rows
}
