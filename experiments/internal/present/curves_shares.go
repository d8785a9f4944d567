package present

import (
	"cmp"
	"slices"

	"nines/experiments"
	"nines/experiments/internal/present/chart"
	"nines/experiments/internal/scenarios/axes"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/report"
	"nines/experiments/year"
	"nines/plots"

	"github.com/jedib0t/go-pretty/v6/table"
)

// This file presents the shares of sweep --year: the ratio measures under measure.report, such as the share
// of stale reads. A point is one configuration of the sweep.

// ShareFigure is the name of the first figure of a reported share. Further ones are numbered.
const ShareFigure = "share"

// resultsOnLines returns the results of all configurations on the lines.
func resultsOnLines(lines ...curve) (all []OneYear) {
	for _, v := range lines {
		for _, p := range v.points {
			all = append(all, p.OneYear)
		}
	}
	return all
}

// shareAnswers name the points at which each reported share is lowest and highest.
func (c *Curves) shareAnswers(lines []curve) (all []string) {
	for _, s := range estimatedShares(resultsOnLines(lines...)) {
		points := slices.DeleteFunc(slices.Clone(c.Points), func(p YearPoint) bool { return p.estimateOf(s.Measure) == nil })
		byShare := func(a, b YearPoint) int {
			return cmp.Compare(a.estimateOf(s.Measure).Value, b.estimateOf(s.Measure).Value)
		}
		at := func(p YearPoint) string {
			return shareCell(p.estimateOf(s.Measure)) + " for " + caveat.QuoteConfiguration(c.shortName(p))
		}
		if low, high := slices.MinFunc(points, byShare), slices.MaxFunc(points, byShare); byShare(low, high) < 0 {
			all = append(all, s.Measure+" goes from "+at(low)+" to "+at(high)+".")
		}
	}
	return all
}

// shareTables prints a table for each ratio measure of measure.report. values are the axis indexes that
// the downtime table shows.
func (p *Page) shareTables(all []curve, values []int) {
	const linesPerTable = 2 // fit into 80 columns with their intervals
	for _, s := range estimatedShares(resultsOnLines(all...)) {
		p.Verbatim(p.Wrap(s.Measure+" over the year:", p.Style.Width))
		for lines := range slices.Chunk(all, linesPerTable) {
			rows := []table.Row{{report.ShortPath(all[0].axis.Path)}}
			for _, v := range lines {
				rows[0] = append(rows[0], cmp.Or(v.Name, "share"))
			}
			for _, k := range values {
				row := table.Row{all[0].axis.valueLabel(k)}
				for _, v := range lines {
					row = append(row, shareCell(v.points[k].estimateOf(s.Measure)))
				}
				rows = append(rows, row)
			}
			p.fitTable(rows)
		}
	}
}

// shareCurve draws a reported share along the lines of a figure of the availability.
func (a *curvesArtist) shareCurve(s *chart.Style, share year.Share, lines []curve) plots.Curve {
	q := chart.Quantity{Label: chart.Capital(share.Label), TableLabel: share.Label, Dimension: axes.Share}
	if a.file != nil {
		for _, v := range a.file.Variants {
			if i := slices.IndexFunc(v.Asked, func(e experiments.Expression) bool { return e.Text == share.Measure }); i >= 0 {
				q.Label = s.Measure(v.Asked[i], nil)
			}
		}
	}
	f, _ := a.curveOf(s, lines, q, func(p YearPoint) plots.Estimate {
		e := cmp.Or(p.estimateOf(share.Measure), &noEstimate)
		return plots.Estimate{Value: e.Value, Low: e.Low, High: e.High}
	})
	f.Title = cmp.Or(a.asked.Title, s.Language.Format("{1} over a year, by {2}", q.Label, a.axisWords(s, lines[0].axis)))
	f.Caption = "Values cover the whole year, with and without faults. The confidence interval allows for time that was not simulated. " + f.Caption
	return f
}
