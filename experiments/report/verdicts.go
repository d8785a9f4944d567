package report

import (
	"fmt"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/run"
	"nines/experiments/stats"
	"nines/sim/words"

	"github.com/jedib0t/go-pretty/v6/text"
)

// Tally counts expectations by what became of them.
type Tally struct{ Met, Failed, Undecided int64 }

// All returns how many expectations there were.
func (t Tally) All() int64 { return t.Met + t.Failed + t.Undecided }

// Count returns what became of a result's expectations.
func Count(r *run.Result) Tally {
	var t Tally
	for _, claim := range r.Claims() {
		switch claim.Status {
		case run.Met:
			t.Met++
		case run.Failed:
			t.Failed++
		default:
			t.Undecided++
		}
	}
	return t
}

// mark is the sign for what became of an expectation.
func (s Style) mark(status run.Status) string {
	return s.Mark([...]Mark{run.Undecided: open, run.Met: Good, run.Failed: Bad}[status])
}

// mark is the sign for what became of an expectation. Where a lesson was changed, what
// its author expected does not judge the result.
func (a *answer) mark(status run.Status) string {
	if len(a.result.File.Changed) > 0 && status == run.Failed {
		return a.style.glyphs().differs
	}
	return a.style.mark(status)
}

// verdicts says what became of the expectations: what was met in a line a
// variant, or in one for all of those of which everything was; everything else
// in a line of its own with what was found instead. Of a study it says what
// holds at every point, and what was found at the first one that tells.
func (a *answer) verdicts() {
	byVariant := a.result.Study && !a.style.Verbose
	brief := !a.style.Verbose && Count(a.result).All() > 0 // the author has said what matters
	claims, variants := a.result.Claims(), a.result.Variants
	var all []promise
	for from, to := 0, 0; from < len(variants); from = to {
		v := &variants[from]
		for to = from + 1; byVariant && to < len(variants) && variants[to].Scenario.Name == v.Scenario.Name; to++ {
		}
		k := promise{variant: v, asides: unexpected(variants[from:to], brief)}
		for i, x := range v.Expectations {
			status, what, at := x.Status, found(x, v.Metrics[x.Metric]), v
			if byVariant {
				at = &variants[claims[i].At]
				x = at.Expectations[i]
				status, what = claims[i].Status, a.against(claims[i])
			}
			if byVariant && status != run.Met && x.Expression.Text == a.primary().Text && !a.lacksEvidence(at, x) {
				continue // the table of points tells
			}
			if status != run.Met || a.style.Verbose {
				k.others = append(k.others, finding{a.mark(status) + " " + a.variantName(v) + x.Text + ": " + what, x.Why})
			}
		}
		if byVariant {
			claims = claims[len(v.Expectations):]
		}
		all = append(all, k)
	}
	a.promises(all)
}

// lacksEvidence tells whether an expectation may be undecided for another reason than a wide interval.
func (a *answer) lacksEvidence(v *run.Variant, x run.Expectation) bool {
	return x.Why != "" && (a.result.Strict || !isJudged(*v) || v.Metrics[x.Metric].Doubt() != "" || !a.result.HasValue(x.Expression))
}

// finding is the line of an expectation, and why it is undecided.
type finding struct{ text, why string }

// against says what was found where an expectation was not met.
func (a *answer) against(claim run.Claim) string {
	if len(claim.Against) == 0 {
		return "no value in any configuration"
	}
	text := newExpectation(&a.result.Variants[claim.At], claim.Text, claim.Status).Found
	if more := len(claim.Against) - 1; more > 0 {
		text += ", and in " + words.Count(more, "more configuration")
	}
	return text
}

// promise is what a variant has kept of what was expected of it, and what else
// there is to say of it.
type promise struct {
	variant *run.Variant
	others  []finding
	asides  []string // judgements that no expectation speaks of
}

// promises prints what became of the expectations of variants: those that were met only
// when verbose.
func (a *answer) promises(all []promise) {
	var lines []finding
	for _, k := range all {
		lines = append(lines, k.others...)
	}
	shown := len(lines)
	if !a.style.Verbose && shown > promisesShown {
		shown = promisesShown - 1
	}
	for i, line := range lines[:shown] {
		a.line("%s", line.text)
		if line.why != "" && (i+1 == shown || lines[i+1].why != line.why) { // neighbours share their reason
			for part := range strings.SplitSeq(a.language.Wrap(a.language.Text(line.why), max(1, a.style.Columns()-2)), "\n") {
				a.line("  %s", part)
			}
		}
	}
	if left := len(lines) - shown; left > 0 {
		a.say("-v shows %d more", left)
	}
	a.asides(all)
}

// promisesShown is how many expectations that were not met stand in a short answer.
const promisesShown = 4

// asides prints what nobody expected: what is the same of several variants in
// one line.
func (a *answer) asides(all []promise) {
	var texts []string
	of := make(map[string][]string)
	for _, k := range all {
		for _, aside := range k.asides {
			if of[aside] == nil {
				texts = append(texts, aside)
			}
			of[aside] = append(of[aside], a.label(k.variant))
		}
	}
	for _, aside := range texts {
		// A finding may use the whole line for its variants, because no other line tells who "2 more" are.
		names := a.fit(of[aside], 2*padding)
		if a.nameWidth > 0 {
			names = text.Pad(names, max(a.nameWidth, text.StringWidth(names)+padding), ' ')
		}
		if len(of[aside]) > 1 && padding+text.StringWidthWithoutEscSequences(names+aside) > a.style.Columns() {
			a.line("  %s", names)
			names = strings.Repeat(" ", a.nameWidth)
		}
		a.line("  %s%s", names, aside)
	}
}

// unexpected tells the judgements of a variant's points that no expectation speaks of.
// A brief answer leaves good news out.
func unexpected(points []run.Variant, brief bool) (asides []string) {
	v := &points[0]
	for i, m := range v.Metrics {
		expected := func(x run.Expectation) bool { return x.Metric == i }
		if m.Expression.Unit() != experiments.Judgement || slices.ContainsFunc(v.Expectations, expected) {
			continue
		}
		for _, point := range points[1:] { // the usual measures may differ from point to point
			other, _ := point.Metric(m.Expression.Text)
			m.Runs, m.Unknown = m.Runs+other.Runs, m.Unknown+other.Unknown
			m.Holds, m.Violated, m.Undecided = m.Holds+other.Holds, m.Violated+other.Violated, m.Undecided+other.Undecided
		}
		if !brief || m.Violated+m.Undecided+m.Unknown > 0 || m.Holds == 0 {
			asides = append(asides, m.Expression.Text+": "+Judged(m))
		}
	}
	return asides
}

// found says what came out where that is not what was expected.
func found(x run.Expectation, m run.Metric) string {
	switch judged := m.Expression.Unit() == experiments.Judgement; {
	case m.Withheld() != "":
		return noValue(m)
	case judged && x.Not && m.Violated == 0 && m.Holds > 0:
		most := stats.AtMost(0, m.Holds, run.Confidence)
		return fmt.Sprintf("%s; up to %.0f%% of runs may have one", Judged(m), most*100)
	case judged:
		return Judged(m)
	}
	return ScaleFor(m).long(m)
}

// Judged says of how many runs a judgement holds: "violated in 5 of 5 runs".
func Judged(m run.Metric) string {
	m.Undecided = max(m.Undecided, m.Unknown)
	if !m.Applies() {
		return "nothing to check"
	}
	var parts []string
	for _, part := range []struct {
		runs int64
		what string
	}{{m.Violated, "violated"}, {m.Undecided, "undecided"}, {m.Holds, "no violation"}} {
		if part.runs > 0 {
			parts = append(parts, fmt.Sprintf("%s in %d", part.what, part.runs))
		}
	}
	return strings.Join(parts, ", ") + " of " + words.Count(m.Holds+m.Violated+m.Undecided, "run")
}

// fit joins texts as far as they fit into the line behind a column, and counts
// the others.
func (a *answer) fit(texts []string, column int) string {
	const more = len(", 99 more")
	room := a.style.Columns() - column
	if all := strings.Join(texts, ", "); text.StringWidth(all) <= max(room, text.StringWidth(texts[0])+more-1) {
		return all // counting the others would save no room
	}
	line := texts[0]
	for i, next := range texts[1:] {
		reserve := more
		if i+2 == len(texts) {
			reserve = 0
		}
		if text.StringWidth(line)+len(", ")+text.StringWidth(next)+reserve > room {
			return fmt.Sprintf("%s, %d more", line, len(texts)-1-i)
		}
		line += ", " + next
	}
	return line
}
