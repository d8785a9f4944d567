package language

import (
	"slices"
	"strconv"

	"nines/experiments"
	"nines/experiments/internal/scenarios/activity"
	"nines/nodes/ask"
)

// histories is the catalog section for the single words in the diagram of a history.
const histories = "history"

// HistoryWords words the diagram of a history, for figures and for the lab alike.
type HistoryWords struct {
	Language Language
	// Rename returns an author's name for "user 1", "key 3" or a word such as "read", or else the text itself.
	Rename func(string) string
}

// own returns the author's name in the language, or else the usual one.
func (w HistoryWords) own(english, usual string) string {
	if name := w.Rename(english); name != english {
		return w.Language.Label(name)
	}
	return usual
}

func (w HistoryWords) word(english string) string {
	return w.own(english, w.Language.Part(histories, english))
}

// User names a lane. It names the workload too if the history has several.
func (w HistoryWords) User(h activity.History, user activity.User) string {
	number := strconv.FormatInt(user.Number, 10)
	name := func(l Language) string {
		if slices.ContainsFunc(h.Users, func(other activity.User) bool { return other.Load != user.Load }) {
			return l.Format("user {1} of {2}", number, user.Load)
		}
		return l.Format("user {1}", number)
	}
	return w.own(name(English), name(w.Language))
}

// Operation labels a bar: "write x = 1", "read x: nothing". For a user who moves, it adds the machine.
func (w HistoryWords) Operation(op activity.Operation) string {
	l := w.Language
	label := w.word(op.Verb) + " " + w.own(English.Format("key {1}", op.Key), l.Format("key {1}", op.Key))
	if op.Argument != "" {
		label += " = " + op.Argument
	}
	response := op.Result
	switch op.Outcome {
	case ask.Fail:
		response = "refused"
	case ask.Unknown:
		response = "no response"
	}
	if response != "" {
		label = l.Format("{1}: {2}", label, w.word(response))
	}
	if op.Machine != "" {
		label = l.Format("{1} ({2})", label, w.own(op.Machine, op.Machine))
	}
	return label
}

// Check states a verdict: "causal: yes".
func (w HistoryWords) Check(c activity.Check) string {
	verdict := "undecided"
	switch {
	case c.IsUntested:
		verdict = "not tested"
	case c.Verdict == experiments.Holds:
		verdict = "yes"
	case c.Verdict == experiments.Violated:
		verdict = "no"
	}
	return w.Language.Format("{1}: {2}", w.word(c.Rule), w.word(verdict))
}

// Mark explains the mark of a witness.
func (w HistoryWords) Mark() string {
	return w.word("operations that violate the marked check")
}
