package answer

import (
	"cmp"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/find"
	"nines/experiments/internal/failure/rates"
	"nines/experiments/internal/verdicts/caveat"
)

// This file collects the caveats of find (Search) and find --most (Capacity). In a Capacity, Best is the
// highest value that meets the goals, and Next the lowest that misses them or cannot be run. LeftOut names
// the faults that the search excluded, and Skipped the expectations that it did not check.

// Qualify sets RankedCaveats and the Assumed failure rates from the file and from the chosen design: the
// best one, or else the nearest miss.
func (s *Search) Qualify(file *experiments.File) {
	r := s.Result
	chosen, _ := Chosen(r)
	_, shown := ShownGoals(r.Goals, r.Candidates)
	ofFile := file.Caveats
	if !slices.ContainsFunc(r.Goals, func(g find.Goal) bool { return !g.Yearly }) {
		// Yearly estimates do not use the scenario's measurement window, so drop the caveats about it.
		ofFile = withoutWindow(file)
	}
	if chosen.File != nil && len(chosen.File.Variants) > 0 { // a stored search has none
		s.Assumed = rates.Assumed(chosen.File.Variants[0])
	}
	s.RankedCaveats = ranked(ofFile, rates.Caveats(s.Assumed), aboutShownGoals(chosen.Caveats, r.Goals, shown), caveat.Of(caveat.RulesNotJudged, r.Skipped, "find"))
}

// Qualify sets RankedCaveats and Assumed from the file and from the variant with the highest
// capacity.
func (c *Capacity) Qualify(file *experiments.File) {
	var ofValue caveat.List
	if p := cmp.Or(c.Best, c.Next); p != nil {
		_, shown := c.ShownGoals()
		ofValue = aboutShownGoals(p.caveats(), c.Restored().Goals, shown)
	} else if len(c.Candidates) > 0 {
		ofValue = c.Candidates[0].caveats()
	}
	ofSearch := c.remarks
	if ofSearch == nil {
		ofSearch = storedCaveats(c.Remarks, nil) // a stored result has only their text
	}
	if c.Variants != nil {
		ofSearch = ofSearch.Without(caveat.OtherArchitecture).With(c.unmodelledVariants()...)
	}
	for _, s := range file.Variants {
		if s.Name == c.Variant {
			c.Assumed = slices.DeleteFunc(rates.Assumed(s), func(a rates.Assumption) bool { return slices.Contains(c.LeftOut, a.Fault) })
		}
	}
	c.RankedCaveats = ranked(rates.Caveats(c.Assumed), file.Caveats.Without(caveat.Guessed), c.guessed(), ofValue, ofSearch,
		caveat.Of(caveat.FaultsNotInGoal, c.LeftOut, cmp.Or(c.LeftOut...)), caveat.Of(caveat.RulesNotJudged, c.Skipped, "find"))
}

// unmodelledVariants returns caveats for the variants that were not searched because their
// architecture has no model. They matter because any of them could have the highest capacity.
func (c *Capacity) unmodelledVariants() caveat.List {
	var names []string
	var lists []caveat.List
	for _, l := range c.Variants {
		names, lists = append(names, l.Variant), append(lists, l.remarks.Only(caveat.OtherArchitecture))
	}
	return caveat.Across(names, lists)
}

// guessed returns the caveat for a capacity that depends on settings which the scenario marks as
// guesses. Those of the bottleneck come first.
func (l *Limit) guessed() caveat.List {
	var ofBottleneck, others []string
	for _, path := range l.Guesses {
		if name := strings.TrimPrefix(path, "systems."); l.Bottleneck != nil && strings.HasPrefix(name, l.Bottleneck.System+".") {
			ofBottleneck = append(ofBottleneck, name)
		} else {
			others = append(others, name)
		}
	}
	return caveat.Of(caveat.GuessedCapacity, append(ofBottleneck, others...))
}

// aboutShownGoals drops the caveats about goals whose index is not in shown. The output hides a goal
// on fulfilled (requests whose asynchronous work completes too) if it has the same results as the goal on
// yield, so its caveats would only repeat those about yield.
func aboutShownGoals(all caveat.List, goals []find.Goal, shown []int) caveat.List {
	for i, g := range goals {
		if !slices.Contains(shown, i) {
			all = slices.DeleteFunc(slices.Clone(all), func(c caveat.Caveat) bool { return isAbout(c, g.Expression.Text) })
		}
	}
	return all
}
