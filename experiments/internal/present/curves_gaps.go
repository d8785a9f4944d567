package present

import (
	"fmt"
	"slices"
	"strings"

	"nines/experiments/internal/answer"
	"nines/experiments/internal/present/language"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/year"
	"nines/sim"
	"nines/sim/words"
)

// This file words what sweep --year could not find out: the configurations (points) that have no estimate,
// and those whose confidence interval spans more than half a nine.

// The most configurations, and the most reasons or remedies, that the paragraph lists. The JSON has all.
const gapNamesMax, gapReasonsMax = 3, 2

// withGaps adds the paragraph of gaps to the answers for the lines. It comes first if an estimate is missing,
// because the answers are then incomplete.
func (c curvesView) withGaps(answers []string) []string {
	gaps := c.gaps()
	switch {
	case gaps == "":
		return answers
	case slices.ContainsFunc(c.Points, func(p answer.YearPoint) bool { return p.NoEstimate }):
		return append([]string{gaps}, answers...)
	}
	return append(answers, gaps)
}

// gaps returns a paragraph on the configurations without an estimate or with too wide an interval: how many
// there are, why, and what would help. It is empty if there are none.
func (c curvesView) gaps() string {
	var missing, wide, refusals []string
	var imprecise []answer.YearPoint
	for _, p := range c.Points {
		if p.NoEstimate {
			missing = append(missing, c.ShortName(p))
		} else if p.Imprecise != nil {
			wide = append(wide, c.ShortName(p))
		}
		if p.NoEstimate && p.Result == nil {
			refusals = words.Once(refusals, words.Capital(p.Refused)+".")
		} else if p.Imprecise != nil {
			imprecise = append(imprecise, p)
		}
	}
	return language.Join(slices.Concat(
		c.countSentence(missing, "no estimate"), firstReasons(refusals),
		c.countSentence(wide, "a confidence interval wider than half a nine"), imprecisionSentences(imprecise),
	)...)
}

func firstReasons(all []string) []string { return all[:min(len(all), gapReasonsMax)] }

// countSentence says how many configurations have something, and names them unless all do. It returns no
// sentence if there are no names.
func (c curvesView) countSentence(names []string, what string) []string {
	if names == nil {
		return nil
	}
	text := fmt.Sprintf("%d of %s %s %s", len(names), words.Count(len(c.Points), "configuration"), words.Agree(len(names), "has", "have"), what)
	if len(names) < len(c.Points) {
		var quoted []string
		for _, name := range c.ShortenToVariants(names) {
			quoted = append(quoted, caveat.QuoteConfiguration(name))
		}
		if len(quoted) > gapNamesMax {
			return []string{text + ": " + words.Some(quoted, gapNamesMax) + "."}
		}
		text += ": " + words.List(quoted, "and")
	}
	return []string{text + "."}
}

// imprecisionSentences says why the intervals of some configurations are wide, and what would narrow them.
// It names the budget that the most demanding one needs.
func imprecisionSentences(points []answer.YearPoint) (sentences []string) {
	var needs, trials int64
	var unknown, hopeless, remedies []string
	for _, p := range points {
		one := p.Imprecise
		needs, trials = max(needs, one.Needs), max(trials, p.Episodes)
		if one.Needs == 0 {
			hopeless = words.Once(hopeless, one.Unknown)
		} else if one.Unknown != "" {
			unknown = words.Once(unknown, one.Unknown)
		}
		if one.Remedy != "" {
			remedies = words.Once(remedies, one.Remedy)
		}
	}
	if needs > 0 {
		why := "The simulation limit allowed too few trials (simulated incidents): at most " + words.Grouped(trials) + " for each."
		if unknown != nil {
			why = "The simulation limit was too low to simulate " + strings.Join(firstReasons(unknown), ", or ") + "."
		}
		sentences = append(sentences, why, fmt.Sprintf("Try --budget %s, or make trials cheaper with fewer machines, requests or heartbeats.", sim.FormatDuration(year.Budget(needs))))
	}
	if hopeless != nil {
		sentences = append(sentences, "The trials could not simulate "+strings.Join(firstReasons(hopeless), ", or ")+".")
	}
	return append(sentences, firstReasons(remedies)...)
}
