package present

import (
	"slices"
	"strconv"

	"nines/experiments"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/year"
)

// Qualify ranks the caveats of the file and of all variants.
func (y *AllYears) Qualify(file *experiments.File) {
	y.RankedCaveats = ranked(WithoutWindow(file), yearCaveats(y.All()), caveat.Of(caveat.AxesLeftOut, y.AxesLeftOut))
}

// Qualify ranks the caveats of the file and of all points.
func (c *Curves) Qualify(file *experiments.File) {
	var names, losing []string
	var lists []caveat.List
	var mostLosses float64
	for _, p := range c.Points {
		if p.Result == nil {
			continue
		}
		names, lists = append(names, c.called(p)), append(lists, p.caveats())
		if p.Losses > 0 {
			losing, mostLosses = append(losing, c.called(p)), max(mostLosses, p.Losses)
		}
	}
	all := caveat.Across(names, lists)
	if losing != nil {
		loss := caveat.New(caveat.DataLoss, nil, "The design", "up to "+rough(mostLosses))
		if len(losing) < len(names) {
			loss.Where = losing
		}
		all = all.With(loss)
	}
	for i := range all {
		all[i].Where = c.byVariant(all[i].Where)
	}
	c.RankedCaveats = ranked(WithoutWindow(file), all)
}

// byVariant shortens a list of points: a variant stands for all of its points.
func (c *Curves) byVariant(points []string) (names []string) {
	isListed := func(p YearPoint) bool { return slices.Contains(points, c.called(p)) }
	for _, ofVariant := range groupedBy(c.Points, func(p YearPoint) string { return p.Variant }) {
		listed := slices.DeleteFunc(slices.Clone(ofVariant), func(p YearPoint) bool { return !isListed(p) })
		if variant := ofVariant[0].Variant; variant != "" && len(listed) == len(ofVariant) {
			names = append(names, variant)
			continue
		}
		for _, p := range listed {
			names = append(names, c.called(p))
		}
	}
	return names
}

// yearCaveats returns the caveats of some variants. Lost data qualifies the best one and each "met".
func yearCaveats(all []OneYear) caveat.List {
	var names []string
	var lists []caveat.List
	var losses caveat.List
	for _, y := range all {
		names, lists = append(names, y.Variant), append(lists, y.caveats())
		isRecommended := y.Met || y.Variant == bestYear(all).Variant
		if isRecommended && y.Losses > 0 && y.LossInterval != nil { // a folder without the interval keeps its answer
			who := "The design"
			if len(all) > 1 {
				who = "Variant " + strconv.Quote(y.Variant)
			}
			losses = append(losses, caveat.New(caveat.DataLoss, nil, who, "about "+rough(y.Losses)))
		}
	}
	caveats := caveat.Across(names, lists).Given(unanimous(all, yearVerdict))
	if judged, _ := judgedYears(all); len(judged) == 1 {
		caveats = demoted(caveats, judged[0].Result)
	}
	return ranked(losses, caveats)
}

func yearVerdict(y OneYear) caveat.Verdict {
	switch missed, undecided := y.Verdict(); {
	case y.Missed:
		return caveat.Failed
	case y.Met && !missed && !undecided:
		return caveat.Passed
	}
	return caveat.Open
}

// caveats returns all but that on lost data.
func (y OneYear) caveats() caveat.List {
	all := y.Caveats
	if all == nil {
		all = storedCaveats(y.Remarks, y.Differences)
	}
	if what := y.Judged().Unknown.What; what != "" {
		all = all.With(caveat.New(caveat.NotSimulated, nil, what))
	}
	return all.With(caveat.Of(caveat.RulesNotJudged, y.SkippedRules, "year")...)
}

// demoted takes the differences of a product from the first paragraph if the failures of other
// systems miss the goal by themselves. There they would read as the reason.
func demoted(caveats caveat.List, r *year.Result) caveat.List {
	caveats = slices.Clone(caveats)
	for i, c := range caveats {
		var ofOthers float64
		for _, m := range r.Modes {
			if isSinglePoint(m) && !slices.Contains(c.Parts, m.System) {
				ofOthers += m.BadMinutes.Low
			}
		}
		if c.Code == caveat.Difference && r.Missed && ofOthers > r.Budget {
			caveats[i].Confirms = true
		}
	}
	return caveats.Ranked()
}
