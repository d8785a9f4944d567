package answer

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/internal/platform/digits"
	"nines/experiments/report"
	"nines/experiments/stats"
)

// This file names the configurations of a sweep, as caveats store them and as every output shows them.

// Terms returns the variant of a point, if it has one, and "path=value" for each axis.
func (y YearPoint) Terms() (terms []string) {
	if y.Variant != "" {
		terms = append(terms, y.Variant)
	}
	for _, path := range slices.Sorted(maps.Keys(y.Coordinates)) {
		terms = append(terms, path+"="+y.Coordinates[path])
	}
	return terms
}

// FullName joins the Terms.
func (y YearPoint) FullName() string { return strings.Join(y.Terms(), ", ") }

// name calls a point by its variant and some of its coordinates: "three (wear.repair=1h)".
func (p YearPoint) name(axes []experiments.Axis) string {
	var parts []string
	for _, a := range p.having(axes) {
		parts = append(parts, report.ShortPath(a.Path)+"="+p.Coordinates[a.Path])
	}
	if p.Variant == "" || parts == nil {
		return p.Variant + strings.Join(parts, ", ")
	}
	return p.Variant + " (" + strings.Join(parts, ", ") + ")"
}

// ShortName names a point in short: "three at 30 days".
func (c *Curves) ShortName(p YearPoint) string {
	if len(c.Axes) == 0 { // the points of an interrupted sweep
		return p.FullName()
	}
	axes := c.AllAxes()
	i := slices.IndexFunc(axes, func(a CurveAxis) bool { return p.Coordinates[a.Path] != "" })
	if i < 0 {
		return cmp.Or(p.Variant, "The design")
	}
	a := axes[i]
	return cmp.Or(p.name(p.having(StudyAxes(axes[i+1:]))), report.ShortPath(a.Path)) + " at " + a.ValueLabel(slices.Index(a.Values, p.Coordinates[a.Path]))
}

// StudyAxes converts axes to the form that YearPoint.GroupKey and YearPoint.name take.
func StudyAxes(axes []CurveAxis) (all []experiments.Axis) {
	for _, a := range axes {
		all = append(all, experiments.Axis{Path: a.Path})
	}
	return all
}

// ValueLabel formats the k-th value of the axis: durations in a readable unit, and anything else as the
// scenario wrote it.
func (a CurveAxis) ValueLabel(k int) string {
	if a.Places == nil || a.Unit != "ns" {
		return a.Values[k]
	}
	gap := a.Places[k] / 10
	for _, other := range a.Places {
		gap = min(gap, cmp.Or(math.Abs(other-a.Places[k]), gap))
	}
	return a.FormatPosition(a.Places[k], gap, math.Round)
}

// spokenTimes are the units for durations in sentences, in ascending order, with their sizes in
// nanoseconds.
var spokenTimes = []struct {
	name string
	size float64
}{{"µs", 1e3}, {"ms", 1e6}, {"s", 1e9}, {"min", 60e9}, {"hour", 3600e9}, {"day", 86400e9}, {"year", 365 * 86400e9}}

// FormatPosition formats position x on the axis with two significant digits, or more if needed to resolve gap, the
// distance to a neighbouring value. round chooses the direction of rounding.
func (a CurveAxis) FormatPosition(x, gap float64, round func(float64) float64) string {
	unit, size := a.Unit, 1.0
	for _, u := range spokenTimes {
		// This gives "1 hour", "90 min", "2 hours" and "0 s".
		readsWell := math.Abs(x) >= 2*u.size || stats.Round(x/u.size) == 1 || x == 0 && u.name == "s"
		if a.Unit == "ns" && readsWell {
			unit, size = u.name, u.size
		}
	}
	scale := math.Pow10(max(digits.Decimals(x/size), digits.Decimals(gap/size)))
	number := strconv.FormatFloat(round(stats.Round(x/size*scale))/scale, 'f', -1, 64)
	switch {
	case unit == "" || unit == "%":
		return number + unit
	case size > float64(time.Minute) && number != "1": // the larger units are words, with a plural
		unit += "s"
	}
	return number + " " + unit
}
