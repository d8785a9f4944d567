package present

import (
	"nines/experiments/internal/present/layout"
	"nines/experiments/year"
)

// This file is about the faults that are fitted to records. No fit predicts well, so the answer shows
// how far the two halves of the log disagree.

func (w wording) halfName(half year.Trial) string {
	if half.Value == "first" {
		return w.say("the first half of the log")
	}
	return w.say("the second half of the log")
}

// halvesTable shows the downtime and the verdict with the fit to each half.
func (v yearView) halvesTable() layout.Table {
	t := layout.Table{Columns: []layout.Column{
		{Title: v.say("Fitted to only"), Holds: layout.Words},
		{Title: v.say("Downtime, min a year"), Holds: layout.Numbers},
		{Title: v.say("Verdict"), Holds: layout.Words, Priority: layout.Screen},
	}}
	for _, half := range v.year.Halves {
		if half.BadMinutes != nil {
			t.Add(layout.Cell{Text: v.halfName(half)}, v.downtimeCell(*half.Judged(), 0), v.goalOutcome(*half.Judged(), half.Met, half.Missed))
		}
	}
	return t
}

// halfNotes says why a half has no estimate.
func (v yearView) halfNotes() (texts []string) {
	for _, half := range v.year.Halves {
		if half.BadMinutes == nil {
			texts = append(texts, v.say("No estimate for {1}: {2}.", v.halfName(half), v.Text(half.Why)))
		}
	}
	return texts
}

// dissentOfHalves names the halves that would change the verdict, for the first paragraph.
func (v yearView) dissentOfHalves() (texts []string) {
	for _, half := range v.year.DissentingHalves() {
		minutes := v.downtimeCell(*half.Judged(), 0).Text
		if half.Judged().Value > v.year.Budget {
			texts = append(texts, v.say("But {1} alone gives {2} minutes, which exceeds the error budget.", v.halfName(half), minutes))
		} else {
			texts = append(texts, v.say("But {1} alone gives {2} minutes, which is within the error budget.", v.halfName(half), minutes))
		}
	}
	return texts
}
