package present

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"
	"time"
	"unicode"

	"nines/experiments/internal/answer"
	"nines/experiments/internal/failure/modes"
	"nines/experiments/internal/platform/digits"
	"nines/experiments/internal/present/language"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/year"
	"nines/sim/words"
)

// This file has the small parts of sentences. A sentence is translated as a template and filled afterwards,
// by say. Text and Part look up finished English, so they are only for what an answer stores as English,
// such as its advice and the names of its failure modes.

// wording makes sentences in one language.
type wording struct{ language.Language }

// english is for the outputs that have no other language.
var english wording

// say translates a format and fills its placeholders {1}, {2} and so on. A test scans the source
// to check that each format is translated, so one that is no string literal must be added to that test.
func (w wording) say(format string, values ...string) string { return w.Format(format, values...) }

// quote sets off a name that the user chose, so that it cannot be read as a word of the sentence.
// Latin letters within Chinese text need no quotation marks.
func (w wording) quote(name string) string {
	switch {
	case w.Language != language.Chinese:
		return strconv.Quote(name)
	case strings.ContainsFunc(name, func(r rune) bool { return unicode.Is(unicode.Han, r) }):
		return "“" + name + "”"
	}
	return name
}

// part is quote for a system or a selector. Dotted ones such as db.leader need no quotation marks.
func (w wording) part(name string) string {
	if strings.Contains(name, ".") {
		return name
	}
	return w.quote(name)
}

// quoteEach applies quote to each element.
func (w wording) quoteEach(names []string) (quoted []string) {
	for _, name := range names {
		quoted = append(quoted, w.quote(name))
	}
	return quoted
}

// list joins names: a, b and c.
func (w wording) list(names []string) string {
	if len(names) < 2 {
		return strings.Join(names, "")
	}
	last := len(names) - 1
	return w.say("{1} and {2}", w.series(names[:last]), names[last])
}

// series joins at least one name with commas.
func (w wording) series(names []string) string {
	if len(names) == 1 {
		return names[0]
	}
	return w.say("{1}, {2}", names[0], w.series(names[1:]))
}

// upTo lists up to most names and counts the rest: "a, b and 3 more".
func (w wording) upTo(names []string, most int) string {
	if len(names) <= most {
		return w.list(names)
	}
	return w.list(append(names[:most:most], w.say("{1} more", words.Grouped(len(names)-most))))
}

// shortList is like list, but shortens a long list to "a, b, c and 5 more". It never counts just one.
func (w wording) shortList(names []string) string {
	if len(names) == namesInSentence+1 {
		return w.list(names)
	}
	return w.upTo(names, namesInSentence)
}

// span formats a range as "low to high", or returns "" if both ends are equal.
func (w wording) span(low, high string) string {
	if low == high {
		return ""
	}
	return w.say("{1} to {2}", low, high)
}

// estimate formats a value and its confidence interval, with enough digits to tell them from the given
// limits.
func (w wording) estimate(e year.Estimate, limits ...float64) (value, interval string) {
	return digits.Rough(e.Value, limits...), w.span(digits.Rough(e.Low, limits...), digits.Rough(e.High, limits...))
}

// capital begins an English sentence. A Chinese one may begin with a user's name, which must stay as it is.
func (w wording) capital(sentence string) string {
	if w.Language == language.Chinese {
		return sentence
	}
	return words.Capital(sentence)
}

func exactPercent(share float64) string { return fmt.Sprintf("%.10g%%", 100*share) }

func roughPercent(share float64) string { return roughPlain(100*share) + "%" }

// withDetail adds a detail in parentheses, such as a confidence interval. It may be empty.
func (w wording) withDetail(value, detail string) string {
	if detail == "" {
		return value
	}
	return w.say("{1} ({2})", value, detail)
}

func (w wording) valueOrSpan(low, high string) string { return cmp.Or(w.span(low, high), high) }

// meanTime formats a duration in units up to years, as an MTTF needs.
func (w wording) meanTime(nanoseconds float64) string {
	seconds := nanoseconds / float64(time.Second)
	const day = 24 * 60 * 60
	switch years, days := seconds/modes.Year, seconds/day; {
	case digits.RoughValue(years) > 1:
		return w.say("{1} years", roughPlain(years))
	case digits.RoughValue(days) > 1:
		return w.say("{1} days", roughPlain(days))
	}
	return roughTime(seconds)
}

// How many names a sentence lists before it only counts the rest. The limits keep the answer on one screen.
const (
	namesInAside    = 2 // in a secondary clause or a table cell
	namesInSentence = 3
	namesInSummary  = 4 // in a one-line summary that is little more than the list
	namesInVerdict  = 6 // in the main finding
)

// interrupted marks the partial result of an interrupted command.
func (w wording) interrupted() string { return w.say("Interrupted: this is what was known so far.") }

// undecidedBecause turns a stored reason into a sentence. It returns "" if there is no reason.
func (w wording) undecidedBecause(reason string) string {
	if reason == "" {
		return ""
	}
	return w.say("Undecided: {1}.", w.Text(reason))
}

// verdictWord returns met, missed or undecided.
func (w wording) verdictWord(met, missed bool) string {
	switch answer.StatusOf(met, missed) {
	case answer.Met:
		return w.say("met")
	case answer.Missed:
		return w.say("missed")
	}
	return w.say("undecided")
}

// unreachedFacts qualifies a gist if no request reaches some systems.
func (w wording) unreachedFacts(all caveat.List) (facts []string) {
	leading, _ := all.Split()
	for _, c := range leading.Only(caveat.Unreached) {
		facts = append(facts, w.say("no request reaches {1}", w.upTo(w.quoteEach(c.Parts), namesInSentence)))
	}
	return facts
}

// partEach applies part to each element.
func (w wording) partEach(names []string) (parts []string) {
	for _, name := range names {
		parts = append(parts, w.part(name))
	}
	return parts
}
