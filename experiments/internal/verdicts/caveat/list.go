package caveat

import (
	"cmp"
	"slices"
)

// A command prints its answer in a first paragraph, and then a table. This file selects and orders the
// caveats for both places. The Parts of a caveat are the systems, workloads or keys that it is about,
// and Where lists the variants to which it applies (nil: all). The code Difference is a known
// difference from a real product, and Unreached a system that no workload reaches.

// leadingMax is how many caveats stand in the first paragraph. More would bury the answer.
const leadingMax = 2

// List is the caveats of an answer. No method changes its receiver, so results may share a list.
type List []Caveat

// With returns the list with those caveats added that it does not have yet.
func (l List) With(more ...Caveat) List {
	l = slices.Clip(l)
	for _, c := range more {
		if !slices.ContainsFunc(l, c.equal) {
			l = append(l, c)
		}
	}
	return l
}

// Only returns the caveats that have one of the codes.
func (l List) Only(codes ...Code) List {
	return l.filter(func(c Caveat) bool { return slices.Contains(codes, c.Code) })
}

// Without returns the caveats that have none of the codes.
func (l List) Without(codes ...Code) List {
	return l.filter(func(c Caveat) bool { return !slices.Contains(codes, c.Code) })
}

// Parts returns the parts of all caveats, in order and with duplicates.
func (l List) Parts() (all []string) {
	for _, c := range l {
		all = append(all, c.Parts...)
	}
	return all
}

// OfScenario returns the caveats that are known without a run: the warnings of the decoder.
func (l List) OfScenario() List {
	return l.filter(func(c Caveat) bool { return c.Code.entry().warning != "" && c.Code != UnsentMessage })
}

// OnPage returns the caveats to list in an HTML report. It omits those about data files, which the report
// shows beside each file.
func (l List) OnPage() List { return l.Without(DoubtfulData, GuessedEncoding) }

// MayBeWorse returns the major caveats by which the real system may do worse than the model.
func (l List) MayBeWorse() List {
	return l.filter(func(c Caveat) bool { return c.isMajor() && c.Direction != Pessimistic })
}

// filter returns nil if it keeps nothing.
func (l List) filter(keep func(Caveat) bool) (kept List) {
	for _, c := range l {
		if keep(c) {
			kept = append(kept, c)
		}
	}
	return kept
}

// Across merges the lists of several variants or configurations; names[i] belongs to lists[i]. A caveat
// that only some of them have gets their names in Where.
func Across(names []string, lists []List) (all List) {
	lists, ofAll := slices.Clone(lists), slices.Concat(lists...).Premises()
	for i, l := range lists {
		lists[i] = l.generalised(ofAll)
		all = all.With(lists[i]...)
	}
	for i, c := range all {
		var where []string
		for k, l := range lists {
			if slices.ContainsFunc(l, c.equal) {
				where = append(where, names[k])
			}
		}
		if len(where) < len(lists) {
			all[i].Where = where
		}
	}
	return all
}

// Verdict is the outcome of a command, reduced to what List.Given needs.
type Verdict int

// The verdicts.
const (
	Open Verdict = iota // undecided, mixed, or only a number
	Passed
	Failed
)

// Given returns the list ranked for a verdict. A design that fails in an optimistic model fails in reality
// too, and one that passes in a pessimistic model passes. Such caveats only confirm the verdict, so they
// move below the table. Unreached never moves, because it suggests a mistake in the scenario.
func (l List) Given(v Verdict) List {
	confirming := map[Verdict]Direction{Passed: Pessimistic, Failed: Optimistic}
	l = slices.Clone(l)
	for i, c := range l {
		isOfModel := c.Code == Difference || c.Code == NoFailureRate
		l[i].Confirms = isOfModel && v != Open && c.Direction == confirming[v]
	}
	return l.Ranked()
}

// directions are ranked by the harm of the error: a wrong "met" is the worst.
var directions = []Direction{Optimistic, "", Pessimistic}

// Ranked returns each caveat once, the most important first. The same difference from a real product in
// several systems becomes one caveat. It is dropped for a system that no workload reaches.
func (l List) Ranked() (ranked List) {
	for _, c := range List(nil).With(l.generalised(l.Premises())...) {
		if c.Code == Difference && l.isUnreached(c) {
			continue
		}
		if i := slices.IndexFunc(ranked, c.equalButForParts); i >= 0 && c.Code == Difference {
			ranked[i].Parts = slices.Concat(ranked[i].Parts, c.Parts)
		} else {
			ranked = append(ranked, c)
		}
	}
	slices.SortStableFunc(ranked, func(a, b Caveat) int {
		return cmp.Or(a.Code.rank()-b.Code.rank(), slices.Index(directions, a.Direction)-slices.Index(directions, b.Direction))
	})
	return append(ranked.filter(Caveat.mayOverturn), ranked.filter(func(c Caveat) bool { return !c.mayOverturn() })...)
}

// isUnreached tells whether a caveat is about a single system that no workload reaches, wherever it applies.
func (l List) isUnreached(c Caveat) bool {
	return len(c.Parts) == 1 && slices.ContainsFunc(l.Only(Unreached), func(u Caveat) bool {
		return slices.Contains(u.Parts, c.Parts[0]) && (u.Where == nil || slices.Equal(u.Where, c.Where))
	})
}

// Split divides a ranked list into the caveats of the first paragraph, which could overturn the
// answer or are its premises, and the rest.
func (l List) Split() (leading, rest List) {
	n := 0
	for n < min(len(l), leadingMax) && l[n].mayOverturn() {
		n++
	}
	if premises := l.Premises(); premises != nil {
		return slices.Concat(l[:n], premises), l[n:].WithoutPremises()
	}
	return l[:n:n], l[n:]
}
