package trace

import (
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"nines/sim"
	"nines/sim/words"
)

// occurrencesTold is how many things of one sort are told one by one.
const occurrencesTold = 4

// occurrences tells what systems told of themselves, each sort of thing with its
// meaning at first. Of what comes in masses the first ones are told, the first after
// each turn of a fault, and those that were on at a moment that counts; and then how
// many others there were.
func (s *teller) occurrences() {
	all := make([][]Occurrence, len(s.x.Tales))
	for _, c := range s.x.Occurrences {
		all[c.Tale] = append(all[c.Tale], c)
	}
	slices.Sort(s.turns)
	for i, tale := range s.x.Tales {
		told, rest := choose(all[i], s.turns, s.moments)
		for n, c := range told {
			text := s.x.occurrence(c)
			if n == 0 && tale.Doc != "" {
				text += " (" + clause(tale.Doc) + ")"
			}
			s.say(c.From, "%s", text)
		}
		if len(rest) > 0 {
			s.masses(tale, rest)
		}
	}
}

// choose parts things of one sort into those that are told one by one and
// others. To sum up a single one would be no shorter.
func choose(all []Occurrence, turns []sim.Time, moments []moment) (told, rest []Occurrence) {
	if len(all) <= occurrencesTold+1 {
		return all, nil
	}
	for i, c := range all {
		isFirst := i < occurrencesTold || slices.ContainsFunc(moments, func(m moment) bool { return m.during(c.From, c.To) })
		for len(turns) > 0 && turns[0] <= c.From {
			turns, isFirst = turns[1:], true
		}
		if isFirst {
			told = append(told, c)
		} else {
			rest = append(rest, c)
		}
	}
	return told, rest
}

// masses sums up many things of one sort.
func (s *teller) masses(tale Tale, all []Occurrence) {
	sum := int64(0)
	for _, c := range all {
		sum += c.Amount
	}
	text := fmt.Sprintf("system %q: %s occurred %s since %s", tale.System, tale.Event, words.Count(words.Grouped(len(all)), "more time"), instant(all[0].From))
	if sum != int64(len(all)) { // each is one, and the number has been told
		text += amount(sum)
	}
	s.say(all[len(all)-1].From, "%s", text)
}

// occurrence prints what a system told: `system "store": split-brain until 25.008 s`.
func (x *Index) occurrence(c Occurrence) string {
	system := x.Tales[c.Tale].System
	text := fmt.Sprintf("system %q%s", system, strings.TrimPrefix(x.happening(c), system))
	if c.To != c.From {
		text += x.until(c)
	}
	return text + amount(c.Amount)
}

// happening names an occurrence and its place: "store: elected at B2".
func (x *Index) happening(c Occurrence) string {
	text := x.Tales[c.Tale].System + ": " + x.Tales[c.Tale].Event
	if c.Machine != "" {
		text += " at " + c.Machine
	}
	return text
}

func (x *Index) until(c Occurrence) string {
	if c.To >= x.Run.End {
		return " until the end"
	}
	return " until " + instant(c.To)
}

// amount prints how much of a thing there was, unless it is one of itself.
func amount(n int64) string {
	if n <= 1 {
		return ""
	}
	return ", amount " + words.Grouped(n)
}

// clause returns the first clause of what is said of an event, to stand within a
// sentence.
func clause(doc string) string {
	doc, _, _ = strings.Cut(doc, "; ")
	doc, _, _ = strings.Cut(doc, ". ")
	doc = strings.TrimSuffix(doc, ".")
	first, size := utf8.DecodeRuneInString(doc)
	if second, _ := utf8.DecodeRuneInString(doc[size:]); unicode.IsUpper(second) {
		return doc // an abbreviation
	}
	return fmt.Sprintf("%c%s", unicode.ToLower(first), doc[size:])
}
