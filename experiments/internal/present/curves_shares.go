package present

import (
	"cmp"
	"slices"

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

// shareCurves draws each reported share along the lines of a figure of the availability.
func (c *Curves) shareCurves(lines []curve) (all []plots.Curve) {
	axis := lines[0].axis
	for _, s := range estimatedShares(resultsOnLines(lines...)) {
		f := plots.Curve{
			Title: s.Measure + " over a year, by " + cmp.Or(midSentence(cmp.Or(axis.Labels, new(CurveLabels)).X), axis.Label, "variant"),
			X:     axis.plotted(), Y: plots.Axis{Label: s.Label + ", %"}, Provenance: c.provenance(),
			Caption: "Values cover the whole year, with and without faults. The confidence interval allows for time that was not simulated.",
		}
		for _, v := range lines {
			f.Lines = append(f.Lines, plots.Line{Name: v.Name, Points: v.shareSamples(s)})
		}
		all = append(all, f)
	}
	return all
}

// shareSamples returns a ratio measure at each axis value of a line, in per cent.
func (v curve) shareSamples(s year.Share) []plots.Sample {
	line, _ := v.plotted()
	for k, p := range v.points {
		line.Points[k].Y = inPercent(p.estimateOf(s.Measure))
	}
	return line.Points
}
