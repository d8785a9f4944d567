package present

import (
	"cmp"
	"slices"
	"strconv"

	"nines/experiments"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/year"
	"nines/sim/words"
)

// This file collects the caveats of yearly estimates. caveat.Across merges the lists of several variants,
// and notes in Where which ones each caveat concerns. Given demotes the caveats that only confirm the
// verdict. BadMinutes is the yearly downtime, and Budget the error budget. Losses counts incidents of data
// loss a year. Unknown.What names something that matters but was not simulated.

// Qualify ranks the caveats of the file and of all variants.
func (y *AllYears) Qualify(file *experiments.File) {
	y.RankedCaveats = ranked(WithoutWindow(file), yearCaveats(y.All()), caveat.Of(caveat.AxesLeftOut, y.AxesLeftOut))
}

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
		names, lists = append(names, c.shortName(p)), append(lists, p.caveats())
		years = append(years, p.OneYear)
		if p.Losses > 0 {
			losing = append(losing, c.shortName(p))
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
		all = all.With(loss).With(possibleLosses(years[1:])...)
	}
	for i := range all {
		all[i].Where = c.shortenToVariants(all[i].Where)
	}
	c.RankedCaveats = ranked(WithoutWindow(file), all)
}

// lossRate formats the data losses a year with their confidence interval, which old folders lack.
func (y OneYear) lossRate() string {
	e := y.LossInterval
	switch {
	case e == nil:
		return rough(y.Losses)
	case e.Value < e.High/10: // shared decimal places could round the estimate to 0
		return rough(e.Value) + " [" + rough(e.Low) + ", " + rough(e.High) + "]"
	}
	return formatEstimate(*e)
}

// possibleLosses returns a caveat with the highest upper confidence bound on data loss among others. It
// follows a statement that some configuration loses data, which alone would suggest that the others do not.
func possibleLosses(others []OneYear) caveat.List {
	var bound float64
	for _, y := range others {
		if y.LossInterval != nil {
			bound = max(bound, y.LossInterval.High)
		}
	}
	if bound == 0 {
		return nil
	}
	return caveat.List{caveat.New(caveat.UnobservedLoss, nil, rough(bound))}
}

// shortenToVariants shortens a list of configuration names: if all configurations of a variant are listed,
// the variant's name replaces them.
func (c *Curves) shortenToVariants(points []string) (names []string) {
	isListed := func(p YearPoint) bool { return slices.Contains(points, c.shortName(p)) }
	for _, ofVariant := range groupedBy(c.Points, func(p YearPoint) string { return p.Variant }) {
		listed := slices.DeleteFunc(slices.Clone(ofVariant), func(p YearPoint) bool { return !isListed(p) })
		if variant := ofVariant[0].Variant; variant != "" && len(listed) == len(ofVariant) {
			names = append(names, variant)
			continue
		}
		for _, p := range listed {
			names = append(names, c.shortName(p))
		}
	}
	return names
}

// yearCaveats merges and ranks the caveats of some variants. Downtime does not count data loss, so each
// variant that the output recommends (the best, and any that meets the goal) gets a caveat if it loses
// data.
func yearCaveats(all []OneYear) caveat.List {
	var names []string
	var lists []caveat.List
	var losses caveat.List
	for _, y := range all {
		names, lists = append(names, y.Variant), append(lists, y.caveats())
		isRecommended := y.Met || y.Variant == bestYear(all).Variant
		losesData := y.Losses > 0 && y.LossInterval != nil // old folders lack the interval, and never had this caveat
		if isRecommended && losesData {
			who := lossSubject(losingStores(y.Modes))
			if len(all) > 1 {
				who = "Variant " + strconv.Quote(y.Variant)
			}
			losses = append(losses, caveat.New(caveat.DataLoss, nil, who, "about "+y.lossRate()))
		}
	}
	caveats := caveat.Across(names, lists).Given(unanimous(all, yearVerdict))
	// judged has the numbers that the goal applies to, which may count incomplete asynchronous work.
	if judged, _ := judgedYears(all); len(judged) == 1 {
		caveats = demoted(caveats, judged[0].Result)
	}
	return ranked(losses, caveats)
}

// lossSubject names the stores that lose data, as the singular subject of a sentence.
func lossSubject(stores []string) string {
	switch len(stores) {
	case 0:
		return "The design"
	case 1:
		return "System " + strconv.Quote(stores[0])
	}
	return "One of the systems " + words.Some(words.Quoted(stores), namesInAside)
}

// yearVerdict reduces a result to the verdict by which its caveats are ranked. Passed needs both the goal
// and all expectations to be met.
func yearVerdict(y OneYear) caveat.Verdict {
	missed, undecided := y.Verdict()
	allMet := y.Met && !missed && !undecided
	switch {
	case y.Missed:
		return caveat.Failed
	case allMet:
		return caveat.Passed
	}
	return caveat.Open
}

// caveats returns the caveats of one variant. It omits data loss, which callers word differently for
// variants and for sweeps.
func (y OneYear) caveats() caveat.List {
	all := y.Caveats
	if all == nil {
		// An old results folder has only sentences: remarks, and differences from real products.
		all = storedCaveats(y.Remarks, y.Differences)
	}
	if what := y.Judged().Unknown.What; what != "" {
		all = all.With(caveat.New(caveat.NotSimulated, nil, what))
	}
	return all.With(caveat.Of(caveat.RulesNotJudged, y.SkippedRules, "year")...)
}

// demoted moves differences from a real product out of the first paragraph if single points of failure in
// other systems exceed the error budget on their own. Otherwise a reader would take the difference for the
// reason why the goal is missed.
func demoted(caveats caveat.List, r *year.Result) caveat.List {
	caveats = slices.Clone(caveats)
	for i, c := range caveats {
		var ofOthers float64
		for _, m := range r.Modes {
			if isSinglePoint(m) && !slices.Contains(c.Parts, m.System) {
				ofOthers += m.BadMinutes.Low
			}
		}
		missedAnyway := r.Missed && ofOthers > r.Budget
		if c.Code == caveat.Difference && missedAnyway {
			caveats[i].Confirms = true // ranks it as only confirming the verdict
		}
	}
	return caveats.Ranked()
}
