package answer

import (
	"cmp"
	"math"
	"slices"

	"nines/experiments"
	"nines/experiments/internal/platform/digits"
	"nines/experiments/internal/platform/grouping"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/year"
)

// Qualify ranks the caveats of the file and of all points (configurations of the sweep). It omits those
// about the scenario's measurement window, which yearly estimates do not use.
func (c *Curves) Qualify(file *experiments.File) {
	var names, losing []string
	var lists []caveat.List
	var years []OneYear
	for _, p := range c.Points {
		if p.Result == nil {
			continue
		}
		own := p.OwnCaveats()
		if p.Soak == nil { // beside points that have had one, it may look better than it is
			own = own.With(p.Soak.Caveat()...)
		}
		names, lists = append(names, c.ShortName(p)), append(lists, own)
		years = append(years, p.OneYear)
		if p.Losses > 0 {
			losing = append(losing, c.ShortName(p))
		}
	}
	all := caveat.Across(names, lists)
	if losing != nil {
		slices.SortStableFunc(years, func(a, b OneYear) int { return cmp.Compare(b.Losses, a.Losses) })
		who := "The design"
		if len(losing) > 1 {
			who = "The configuration with the highest estimate"
		}
		loss := caveat.New(caveat.DataLoss, nil, who, "about "+years[0].lossRate())
		if len(losing) < len(names) {
			loss.Where = losing
		}
		all = all.With(loss).With(PossibleLosses(years[1:])...)
	}
	if least := shortestSoak(years); least != nil {
		all = all.With(least.Caveat()...)
	}
	for i := range all {
		all[i].Where = c.ShortenToVariants(all[i].Where)
	}
	c.RankedCaveats = ranked(withoutWindow(file), all)
}

// shortestSoak returns what holds of the soaks of all years that have had one; nil if none has.
func shortestSoak(years []OneYear) (least *year.Soak) {
	for _, y := range years {
		if y.Soak == nil {
			continue
		}
		own := *y.Soak
		if least != nil {
			own.Seconds, own.Modes = min(own.Seconds, least.Seconds), max(own.Modes, least.Modes)
			own.LeastSeconds = min(cmp.Or(own.LeastSeconds, least.LeastSeconds), cmp.Or(least.LeastSeconds, own.LeastSeconds))
		}
		least = &own
	}
	return least
}

// ShortenToVariants shortens a list of configuration names: if all configurations of a variant are listed,
// the variant's name replaces them.
func (c *Curves) ShortenToVariants(points []string) (names []string) {
	isListed := func(p YearPoint) bool { return slices.Contains(points, c.ShortName(p)) }
	for _, ofVariant := range grouping.By(c.Points, func(p YearPoint) string { return p.Variant }) {
		listed := slices.DeleteFunc(slices.Clone(ofVariant), func(p YearPoint) bool { return !isListed(p) })
		if variant := ofVariant[0].Variant; variant != "" && len(listed) == len(ofVariant) {
			names = append(names, variant)
			continue
		}
		for _, p := range listed {
			names = append(names, c.ShortName(p))
		}
	}
	return names
}

// referenceCaveats returns a caveat for each variant in which a whole confidence interval lies outside the
// tolerance of the reference formula, the scenario's analytical prediction of yearly downtime (BadMinutes).
// The caveat's ID is the variant, so that Curves.Only can select it.
func (c *Curves) referenceCaveats() (all caveat.List) {
	for _, points := range grouping.By(c.Points, func(p YearPoint) string { return p.Variant }) {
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
			where = append(where, c.ShortName(p))
			if gap := math.Abs(e.Value - r.BadMinutes); gap > widestGap {
				widestGap, values = gap, []string{digits.Rough(e.Value, r.BadMinutes), digits.Rough(r.BadMinutes, e.Value)}
			}
		}
		if where != nil {
			differs := caveat.New(caveat.ReferenceDiffers, nil, values...)
			differs.ID, differs.Where = points[0].Variant, c.ShortenToVariants(where)
			all = append(all, differs)
		}
	}
	return all
}

// comparedWithReference returns the simulated minutes of the measure that the reference formula predicts.
func (p YearPoint) comparedWithReference() year.Estimate {
	if IsWholeRunMeasure(p.Reference.Measure, "fulfilled") {
		return cmp.Or(p.Fulfilled, p.Result).BadMinutes
	}
	return p.BadMinutes
}
