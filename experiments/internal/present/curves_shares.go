package present

import (
	"cmp"
	"slices"

	"nines/experiments"
	"nines/experiments/internal/answer"
	"nines/experiments/internal/present/chart"
	"nines/experiments/internal/scenarios/axes"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/year"
	"nines/plots"
)

// This file presents the shares of sweep --year: the ratio measures under measure.report, such as the share
// of stale reads. A point is one configuration of the sweep.

// ShareFigure is the name of the first figure of a reported share. Further ones are numbered.
const ShareFigure = "share"

// resultsOnLines returns the results of all configurations on the lines.
func resultsOnLines(lines ...curve) (all []answer.OneYear) {
	for _, v := range lines {
		for _, p := range v.points {
			all = append(all, p.OneYear)
		}
	}
	return all
}

// shareAnswers name the points at which each reported share is lowest and highest.
func (c curvesView) shareAnswers(lines []curve) (all []string) {
	for _, s := range estimatedShares(resultsOnLines(lines...)) {
		points := slices.DeleteFunc(slices.Clone(c.Points), func(p answer.YearPoint) bool { return p.EstimateOf(s.Measure) == nil })
		byShare := func(a, b answer.YearPoint) int {
			return cmp.Compare(a.EstimateOf(s.Measure).Value, b.EstimateOf(s.Measure).Value)
		}
		at := func(p answer.YearPoint) string {
			return english.shareCell(p.EstimateOf(s.Measure)).String() + " for " + caveat.QuoteConfiguration(c.ShortName(p))
		}
		if low, high := slices.MinFunc(points, byShare), slices.MaxFunc(points, byShare); byShare(low, high) < 0 {
			all = append(all, s.Measure+" goes from "+at(low)+" to "+at(high)+".")
		}
	}
	return all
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
	f, _ := a.curveOf(s, lines, q, func(p answer.YearPoint) plots.Estimate {
		e := cmp.Or(p.EstimateOf(share.Measure), &answer.NoEstimate)
		return plots.Estimate{Value: e.Value, Low: e.Low, High: e.High}
	})
	f.Title = cmp.Or(a.asked.Title, s.Language.Format("{1} over a year, by {2}", q.Label, a.axisWords(s, lines[0].axis)))
	f.Caption = "Values cover the whole year, with and without faults. The confidence interval allows for time that was not simulated. " + f.Caption
	return f
}
