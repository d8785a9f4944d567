package present

import (
	"cmp"
	"math"

	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/year"
)

// referenceCaveats returns a caveat for each variant in which a whole confidence interval lies outside the
// tolerance of the reference formula, the scenario's analytical prediction of yearly downtime (BadMinutes).
// The caveat's ID is the variant, so that Curves.Only can select it.
func (c *Curves) referenceCaveats() (all caveat.List) {
	for _, points := range groupedBy(c.Points, func(p YearPoint) string { return p.Variant }) {
		var where, values []string
		var widestGap float64
		for _, p := range points {
			if p.Result == nil || p.Reference == nil {
				continue
			}
			r, e := p.Reference, p.comparedWithReference()
			if max(e.Low-r.BadMinutes, r.BadMinutes-e.High) <= r.tolerance {
				continue
			}
			where = append(where, c.shortName(p))
			if gap := math.Abs(e.Value - r.BadMinutes); gap > widestGap {
				widestGap, values = gap, []string{rough(e.Value, r.BadMinutes), rough(r.BadMinutes, e.Value)}
			}
		}
		if where != nil {
			differs := caveat.New(caveat.ReferenceDiffers, nil, values...)
			differs.ID, differs.Where = points[0].Variant, c.shortenToVariants(where)
			all = append(all, differs)
		}
	}
	return all
}

// comparedWithReference returns the simulated minutes of the measure that the reference formula predicts.
func (p YearPoint) comparedWithReference() year.Estimate {
	if isWholeRunMeasure(p.Reference.Measure, "fulfilled") {
		return cmp.Or(p.Fulfilled, p.Result).BadMinutes
	}
	return p.BadMinutes
}
