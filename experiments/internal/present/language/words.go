package language

import (
	"cmp"
	"strings"

	"nines/experiments"
	"nines/sim/words"
)

// Event translates the name of an event. In English it returns the name itself.
func (l Language) Event(name string) string { return l.Part("event", name) }

// aliases is the catalog section for the labels of lessons. They are so short that they would collide
// with other texts in a shared section.
const aliases = "alias"

// Label translates what a lesson calls one of its variants, loads or faults.
func (l Language) Label(english string) string { return l.Part(aliases, english) }

// Axis translates the label of an axis of a study. These labels have a section of their own, because
// many are single words that may also be a user's names.
func (l Language) Axis(label string) string { return l.Part("axis", label) }

// Part translates a fragment using one section of the catalog. The section supplies the context:
// "failed" has different translations for a request and for an expectation. A fragment without a
// translation is returned unchanged.
func (l Language) Part(section, english string) string {
	if l != Chinese {
		return english
	}
	said, _ := chinese().part(section, english)
	return cmp.Or(said, english)
}

// Measure returns a full title for the values of a measure: `Stale reads from "left" during "cut"`.
// Shares and times are printed with their unit, so the title includes a unit only for a plain number,
// such as "per second".
func (l Language) Measure(e experiments.Expression) string {
	label := e.Label()
	if e.Unit() == experiments.Judgement { // a consistency check
		label = "runs that violate " + e.Text
	}
	said, whole := l.Lookup(label)
	if !whole && e.Event != nil {
		// The label describes the event with a noun, and few of those are translated. Every event's name is.
		plain := e.Measure.Name + " of " + e.Event.Name + " in " + cmp.Or(e.Args["system"], "all systems") + " " + e.Args["when"]
		said, whole = l.Lookup(strings.TrimSpace(plain))
	}
	switch {
	case l == Chinese && whole:
		return said
	case label == e.Text: // an expression such as lost(db) must not be capitalized
		return label
	}
	return words.Capital(label)
}
