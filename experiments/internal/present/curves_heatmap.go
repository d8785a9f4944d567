package present

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/answer"
	"nines/experiments/internal/platform/digits"
	"nines/experiments/internal/present/chart"
	"nines/experiments/year"
	"nines/plots"
	"nines/sim/words"
)

// beyondHeatmap returns the axes for each of whose values there is a heat map.
func (c curvesView) beyondHeatmap() []experiments.Axis {
	return answer.StudyAxes(slices.Concat(c.Axes[2:], c.VariantAxes))
}

// categories returns the axis with evenly spaced values.
func categories(a answer.CurveAxis, s *chart.Style) plots.Axis {
	axis, _ := s.Categories(a.Path, a.Values)
	axis.TableLabel = a.Label
	for k := range a.Values {
		axis.Categories[k] = a.ValueLabel(k)
	}
	return axis
}

// heatmap draws points that differ in the first two axes: by their verdicts, or without a goal by their nines.
func (a *curvesArtist) heatmap(s *chart.Style, points []answer.YearPoint) plots.Heatmap {
	x, y, of := a.Axes[0], a.Axes[1], chart.Series{Variant: points[0].Variant}
	for _, other := range a.beyondHeatmap() {
		of.Settings = append(of.Settings, experiments.Setting{Path: other.Path, Text: points[0].Coordinates[other.Path]})
	}
	who := quotedOr(s.Words(of), "the design")
	measure := "bad minutes a year" // a value in map.csv, which scripts may match
	if a.downtimeName() != downtimeUnit {
		measure = "unfulfilled minutes a year"
	}
	f := plots.Heatmap{
		Title: "Estimated availability of " + who, X: categories(x, s), Y: categories(y, s), Ordered: x.Places != nil, Measure: measure,
		Classes: [...]string{"99.999 % or more", "99.99 %", "99.9 %", "less"}, Provenance: a.provenance(),
	}
	f.Note = "Numbers: " + a.downtimeName() + " a year"
	caption := []string{"Numbers in cells are estimates of the " + a.downtimeName() + " a year, without the allowance for failures never seen in the trials."}
	for _, p := range points {
		if p.Result == nil {
			continue
		}
		e := p.Downtime()
		classes := []float64{1e-5 * year.Minutes, 1e-4 * year.Minutes, 1e-3 * year.Minutes} // five, four and three nines
		limits := classes
		if p.Goal > 0 {
			limits = []float64{p.Budget}
		}
		cell := plots.Cell{
			X: slices.Index(x.Values, p.Coordinates[x.Path]), Y: slices.Index(y.Values, p.Coordinates[y.Path]),
			Value: plots.Estimate{Value: e.Value, Low: e.Low, High: e.High}, Text: digits.Rough(e.Value, limits...),
		}
		if p.HasOnlyInterval() {
			cell.Text, e.Value = "< "+digits.Rough(e.High, limits...), e.High
		}
		cell.Class, _ = slices.BinarySearch(classes, e.Value)
		if p.Goal > 0 {
			f.Title, f.Classes, cell.Class = fmt.Sprintf("Where %s meets %.10g%%", who, 100*p.Goal), standings, int(p.Standing())
			f.Legend = standingLegend
			for _, r := range p.Rules {
				caption = words.Once(caption, "The verdicts include the expectation "+r.Text+".")
			}
		}
		if p.Losses > 0 && !a.leadsWithLoss() {
			caption = words.Once(caption, "Some configurations lose acknowledged data.")
		}
		f.Cells = append(f.Cells, cell)
	}
	f.Title, f.Caption = cmp.Or(a.asked.Title, f.Title), strings.Join(caption, " ")
	if len(a.RankedCaveats) > 0 {
		f.Provenance.Caveat = a.inWords(s, x, a.statement(s, x, a.RankedCaveats[0]))
	}
	return f
}

// standings are values in nines.csv and map.csv. Scripts may match them, so they must not change.
var standings = [...]string{"met", "met apart from what was never seen", "undecided", "missed"}
