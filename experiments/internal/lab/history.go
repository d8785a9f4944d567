package lab

import (
	"cmp"
	"slices"

	"nines/experiments"
	"nines/experiments/internal/present/language"
	"nines/experiments/internal/scenarios/activity"
	"nines/nodes/ask"
	"nines/sim"
)

// History is the diagram that a figure of the kind history draws of a run.
type History struct {
	Lanes  []Lane  `json:"lanes"`
	Checks []Check `json:"checks"`
	Mark   Text    `json:"mark"` // what the mark of a witness means
}

// Lane is the operations of one user, in order of time.
type Lane struct {
	User Text  `json:"user"`
	Bars []Bar `json:"bars"`
}

// Bar is an operation, from its request to its response.
type Bar struct {
	From   Instant `json:"from"`
	To     Instant `json:"to"`
	Label  Text    `json:"label"`
	Failed bool    `json:"failed"`
	Marked bool    `json:"marked"` // it is in the witness of the marked check
}

// Check is the verdict of one rule on a History.
type Check struct {
	Says     Text `json:"says"`
	Violated bool `json:"violated"`
	Marked   bool `json:"marked"`
}

// historyOf returns the first history that the scenario draws of a finished run. It is nil if there
// is none, or if it is too large.
func historyOf(file *experiments.File, seen *experiments.Observation) *History {
	variant := firstOf(file.Variants, []string{seen.Scenario.Name}) // the run has the series of the lab's curves instead
	i := slices.IndexFunc(file.Figures, func(f experiments.Figure) bool {
		return f.Kind == experiments.FigureHistory && f.Shows(seen.Scenario.Name)
	})
	if i < 0 || variant == nil {
		return nil
	}
	figure := file.Figures[i]
	var checks []activity.Judged
	var subject string
	for _, name := range figure.Y {
		for _, series := range variant[0].Series {
			if series.Name != name {
				continue
			}
			subject = cmp.Or(subject, activity.Subject(series))
			if activity.Subject(series) == subject {
				checks = append(checks, activity.Judged{Rule: series.Expression.Measure.Name, Samples: series.Evaluate(seen)})
			}
		}
	}
	h := activity.ReadHistory(checks)
	if len(h.Operations) == 0 {
		return nil
	}
	return wordedHistory(h, figure.Labels.Names)
}

// wordedHistory puts a history into words, with an author's names for users and keys.
func wordedHistory(h activity.History, names map[string]string) *History {
	rename := func(name string) string { return cmp.Or(names[name], name) }
	english := language.HistoryWords{Language: language.English, Rename: rename}
	chinese := language.HistoryWords{Language: language.Chinese, Rename: rename}
	worded := &History{Mark: Text{english.Mark(), chinese.Mark()}}
	for _, user := range h.Users {
		worded.Lanes = append(worded.Lanes, Lane{User: Text{english.User(h, user), chinese.User(h, user)}})
	}
	for _, op := range h.Operations {
		lane := &worded.Lanes[op.User]
		lane.Bars = append(lane.Bars, Bar{
			From: instantOf(sim.Start.Add(op.From)), To: instantOf(sim.Start.Add(op.To)),
			Label: Text{english.Operation(op), chinese.Operation(op)}, Failed: op.Outcome != ask.OK, Marked: op.IsMarked,
		})
	}
	for _, c := range h.Checks {
		says := Text{english.Check(c), chinese.Check(c)}
		worded.Checks = append(worded.Checks, Check{Says: says, Violated: c.Verdict == experiments.Violated, Marked: c.IsMarked})
	}
	return worded
}
