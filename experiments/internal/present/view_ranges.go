package present

import (
	"strings"

	"nines/experiments/internal/answer"
	"nines/experiments/internal/present/layout"
	"nines/experiments/year"
	"nines/sim/words"
)

// This file is about the inputs that a scenario guesses as a range, such as repair: 1h..4h.

func rangedInputName(r year.Range) string { return strings.TrimPrefix(r.Path, "faults.") }

// decidingInputRanges names the inputs given as ranges, such as repair: 1h..4h, within which the verdict
// changes.
func decidingInputRanges(y answer.OneYear) (names []string) {
	for _, r := range y.Ranges {
		if r.Flip != nil {
			names = words.Once(names, rangedInputName(r))
		}
	}
	return names
}

// rangesTable shows the downtime and the verdict at both ends of each range.
func (v yearView) rangesTable() layout.Table {
	t := layout.Table{Columns: []layout.Column{
		{Title: v.say("Varying one guess at a time"), Holds: layout.Words},
		{Title: v.say("Downtime, min a year"), Holds: layout.Numbers},
		{Title: v.say("Verdict"), Holds: layout.Words, Priority: layout.Screen},
	}}
	for _, r := range v.year.Ranges {
		for _, end := range []year.Trial{r.Low, r.High} {
			if end.BadMinutes != nil {
				name := layout.Cell{Text: v.say("{1} {2} instead of {3}", rangedInputName(r), end.Value, r.Middle.Value)}
				t.Add(name, v.downtimeCell(*end.Judged(), 0), v.goalOutcome(*end.Judged(), end.Met, end.Missed))
			}
		}
	}
	return t
}

// rangeNotes says at which value of each range the verdict changes, and why any end of a range has no
// estimate.
func (w wording) rangeNotes(y answer.OneYear) (texts []string) {
	var reasons []string
	lacking := make(map[string][]string)
	for _, r := range y.Ranges {
		if r.Flip != nil {
			texts = append(texts, w.rangeFlip(r))
		}
		for _, end := range []year.Trial{r.Low, r.High} {
			if end.BadMinutes == nil {
				reasons, lacking[end.Why] = words.Once(reasons, end.Why), append(lacking[end.Why], rangedInputName(r)+" "+end.Value)
			}
		}
	}
	for _, why := range reasons {
		texts = append(texts, w.say("No estimate for {1}: {2}.", w.list(lacking[why]), w.Text(why)))
	}
	return texts
}

func (w wording) rangeFlip(r year.Range) string {
	at := w.withDetail(r.Flip.Value, w.span(r.Flip.Low, r.Flip.High))
	if r.Flip.MissedAbove {
		return w.say("The goal is missed if {1} is above about {2}.", rangedInputName(r), at)
	}
	return w.say("The goal is missed if {1} is below about {2}.", rangedInputName(r), at)
}
