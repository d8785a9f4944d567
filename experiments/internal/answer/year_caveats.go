package answer

import (
	"slices"
	"strconv"

	"nines/experiments"
	"nines/experiments/internal/platform/digits"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/year"
	"nines/sim/words"
)

// Qualify ranks the caveats of the file and of all variants.
func (y *AllYears) Qualify(file *experiments.File) {
	y.RankedCaveats = y.caveatsWith(withoutWindow(file), y.All())
}

// CaveatsOf returns the ranked caveats of one of the variants, as if it were the only one.
func (y *AllYears) CaveatsOf(one OneYear) caveat.List {
	if len(y.All()) == 1 {
		return y.RankedCaveats
	}
	return y.caveatsWith(y.RankedCaveats.OfScenario(), []OneYear{one})
}

func (y *AllYears) caveatsWith(ofFile caveat.List, variants []OneYear) caveat.List {
	return ranked(ofFile, yearCaveats(variants), caveat.Of(caveat.AxesLeftOut, y.AxesLeftOut))
}

// lossRate formats the data losses a year with their confidence interval, which old folders lack.
func (y OneYear) lossRate() string {
	e := y.LossInterval
	switch {
	case e == nil:
		return digits.Rough(y.Losses)
	case e.Value < e.High/10: // shared decimal places could round the estimate to 0
		return digits.Rough(e.Value) + " [" + digits.Rough(e.Low) + ", " + digits.Rough(e.High) + "]"
	}
	return FormatEstimate(*e)
}

// PossibleLosses returns a caveat with the highest upper confidence bound on data loss among others. It
// follows a statement that some configuration loses data, which alone would suggest that the others do not.
func PossibleLosses(others []OneYear) caveat.List {
	var bound float64
	for _, y := range others {
		if y.LossInterval != nil {
			bound = max(bound, y.LossInterval.High)
		}
	}
	if bound == 0 {
		return nil
	}
	return caveat.List{caveat.New(caveat.UnobservedLoss, nil, digits.Rough(bound))}
}

// yearCaveats merges and ranks the caveats of some variants. Downtime does not count data loss, so each
// variant that the output recommends (the best, and any that meets the goal) gets a caveat if it loses
// data.
func yearCaveats(all []OneYear) caveat.List {
	var names []string
	var lists []caveat.List
	var losses caveat.List
	for _, y := range all {
		names, lists = append(names, y.Variant), append(lists, y.OwnCaveats())
		isRecommended := y.Met || y.Variant == Best(all).Variant
		losesData := y.Losses > 0 && y.LossInterval != nil // old folders lack the interval, and never had this caveat
		if isRecommended && losesData {
			who := lossSubject(LosingStores(y.Modes))
			if len(all) > 1 {
				who = "Variant " + strconv.Quote(y.Variant)
			}
			losses = append(losses, caveat.New(caveat.DataLoss, nil, who, "about "+y.lossRate()))
		}
	}
	caveats := caveat.Across(names, lists).Given(unanimous(all, yearVerdict))
	if len(all) == 1 {
		caveats = demoted(caveats, all[0].AsJudged().Result)
	}
	return ranked(losses, caveats)
}

// lossSubject names the stores that lose data, as the singular subject of a sentence.
func lossSubject(stores []string) string {
	const namesMax = 2
	switch len(stores) {
	case 0:
		return "The design"
	case 1:
		return "System " + strconv.Quote(stores[0])
	}
	return "One of the systems " + words.Some(words.Quoted(stores), namesMax)
}

// yearVerdict reduces a result to the verdict by which its caveats are ranked. Passed needs both the goal
// and all expectations to be met.
func yearVerdict(y OneYear) caveat.Verdict {
	allMet := y.Met && y.Verdict() == Met
	switch {
	case y.Missed:
		return caveat.Failed
	case allMet:
		return caveat.Passed
	}
	return caveat.Open
}

// OwnCaveats returns the caveats of one variant. It omits data loss, which callers word differently for
// variants and for sweeps.
func (y OneYear) OwnCaveats() caveat.List {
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
			if IsSinglePoint(m) && !slices.Contains(c.Parts, m.System) {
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
