package plots

import (
	"cmp"
	"slices"
)

// Frontier shows two measures against each other, and so what one of them costs
// in the other: a point for each value of what was varied, which stands beside
// it where there is room, and a line for each variant. Bars are the intervals of
// both.
type Frontier struct {
	Title      string
	Caption    string // what is shown, and what was run; wrapped
	Provenance Provenance
	X, Y       Axis   // without categories
	Along      string // what was varied; it heads a column of the table
	Trails     []Trail
	Legend     Legend // its Names also replace the words at the points
}

// Trail is one variant.
type Trail struct {
	Name  string
	Stops []Stop // in the order of what was varied
	Loose bool   // no line joins the stops
}

// Stop is one point of a trail. It is missing, a gap in the line, where one of
// its measures is, as in a Sample.
type Stop struct {
	At   string // the value of what was varied; "" is written nowhere
	X, Y Estimate
}

// table returns one row for each stop.
func (f Frontier) table() [][]string {
	columns := []string{"line", cmp.Or(f.Along, "at"), "x", "x_low", "x_high", "x_n", "y", "y_low", "y_high", "y_n", "x_measure", "y_measure"}
	rows := [][]string{slices.Concat(columns, f.X.shortfallColumns("x_"), f.Y.shortfallColumns("y_"))}
	for _, t := range f.Trails {
		for _, s := range t.Stops {
			rows = append(rows, slices.Concat(
				[]string{t.Name, s.At}, f.X.shown(s.X).cells(f.Provenance), f.Y.shown(s.Y).cells(f.Provenance),
				[]string{f.X.heading(), f.Y.heading()}, f.X.shortfall(s.X), f.Y.shortfall(s.Y),
			))
		}
	}
	return rows
}
