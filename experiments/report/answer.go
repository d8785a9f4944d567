package report

import (
	"cmp"
	"fmt"
	"io"
	"strings"

	"nines/experiments/run"
	"nines/sim/words"

	"github.com/jedib0t/go-pretty/v6/text"
)

// Closing is what stands at the end of an answer.
type Closing struct {
	Page  string // the file that shows everything
	Again string // the command that repeats the runs
}

// Write prints the answer for people: what came out in a sentence or two, what was
// expected and did not come out, the numbers that carry it, the first runs over time with
// the faults under them, a counterexample, and how to repeat it all. Where everything is as
// it was expected, that fits on one screen, unless the style is verbose.
func Write(w io.Writer, r *run.Result, s Style, c Closing) error {
	return WriteIn(English{}, w, r, s, c)
}

// WriteIn is like Write, with the sentences in a language. The tables stay as they are.
func WriteIn(l Language, w io.Writer, r *run.Result, s Style, c Closing) error {
	a := &answer{result: r, style: s, language: l}
	output := a.compose(c)
	if a.glossary.isIncomplete {
		labelled := &answer{result: r, style: s, language: l, labelsTimeline: true}
		output = labelled.compose(c)
	}
	return s.Print(w, output)
}

// compose returns the whole output.
func (a *answer) compose(c Closing) string {
	r := a.result
	for i := range r.Variants {
		name := text.StringWidth(a.label(&r.Variants[i]))
		a.nameWidth = max(a.nameWidth, name)
	}
	if a.nameWidth > 0 {
		a.nameWidth += 2
	}
	leading, rest := SplitCaveats(r)
	a.conclusion(leading)
	a.heading()
	a.gap()
	a.changed()
	a.verdicts()
	a.numbers()
	a.resolution()
	a.valueless()
	for _, c := range rest {
		a.caveats(c)
	}
	a.theory()
	soFar := a.Len()
	a.overTime()
	over := a.String()[soFar:]
	a.counterexamples()
	examples := a.String()[soFar+len(over):]
	a.closing(c)
	head, closing := a.String()[:soFar], a.String()[soFar+len(over)+len(examples):]
	if a.style.Verbose {
		return a.String()
	}
	answer, fits := fitScreen(head, over, examples, closing)
	if t := Count(r); !fits && (t.Met == t.All() || collapsed(r) != nil) {
		answer, _ = fitScreen(head, examples, closing) // the report has the timeline, too
		a.glossary.hasGap = false
	}
	return a.withGlossary(answer)
}

// fitScreen joins the sections of an answer. It drops blank lines between them, from the
// last one up, if that makes the answer fit on one screen.
func fitScreen(sections ...string) (answer string, fits bool) {
	spacious := strings.Join(sections, "")
	for i := len(sections) - 1; i >= 0; i-- {
		if answer = strings.Join(sections, ""); strings.Count(answer, "\n") <= screen {
			return answer, true
		}
		sections[i] = strings.TrimPrefix(sections[i], "\n")
	}
	return spacious, false
}

// resolution says how precise percentiles are, where they are not exact.
func (a *answer) resolution() {
	for _, v := range a.result.Variants {
		for _, m := range v.Metrics {
			if m.Resolution > 0 {
				a.say("long runs: percentiles are within %g%% of the exact ones; counts are exact", 100*m.Resolution)
				return
			}
		}
	}
}

// screen is how many lines a short answer may have, on a terminal of 24 with a prompt.
const screen = 23

// answer is a text under construction.
type answer struct {
	strings.Builder
	result    *run.Result
	style     Style
	language  Language
	glossary  glossary
	nameWidth int // columns for a variant's name and the gap behind it

	labelsTimeline bool // the rows of the timeline define their own names, because the glossary lacks room
}

// line adds a line. Where it is too long for a short answer it goes on in the
// next one, indented.
func (a *answer) line(format string, args ...any) {
	const indent, widthMin = "    ", 36
	line := strings.TrimRight(fmt.Sprintf(format, args...), " ")
	if width := max(a.style.Columns(), widthMin); !a.style.Verbose && text.StringWidthWithoutEscSequences(line) > width {
		line = strings.ReplaceAll(a.language.Wrap(line, width-len(indent)), "\n", "\n"+indent)
	}
	a.whole(line)
}

// say adds a line that is a sentence.
func (a *answer) say(format string, args ...any) {
	a.line("%s", a.language.Text(fmt.Sprintf(format, args...)))
}

// gap parts what follows from what stands above it.
func (a *answer) gap() {
	if a.Len() > 0 && !strings.HasSuffix(a.String(), "\n\n") {
		a.WriteByte('\n')
	}
}

// whole adds lines as they are.
func (a *answer) whole(lines string) { a.WriteString(lines + "\n") }

// label is what a variant is called in front of a line: in the short answer of
// a study its points have no lines of their own there.
func (a *answer) label(v *run.Variant) string {
	if a.result.Study && !a.style.Verbose {
		return v.Scenario.Name
	}
	return v.Name()
}

// variantName prints a variant's name in its column.
func (a *answer) variantName(v *run.Variant) string {
	return text.Pad(a.label(v), a.nameWidth, ' ')
}

// heading says what was run, to those who want to know everything.
func (a *answer) heading() {
	if !a.style.Verbose {
		return
	}
	r := a.result
	size, what := words.Count(r.Replications, "run"), "variant"
	if r.Study {
		what = "configuration"
	}
	if n := int64(len(r.Variants)); n > 1 {
		size = words.Count(n, what) + ", " + size + " each"
	}
	a.gap()
	a.say("%s", cmp.Or(r.File.Title, r.File.Name))
	facts := fmt.Sprintf("%s, seed %d, %s events", size, r.Seed, words.Grouped(r.Events))
	if r.Computed() {
		facts = fmt.Sprintf("%s, computed with seed %d", words.Count(len(r.Variants), what), r.Seed)
	}
	a.line("%s", a.style.paint(dim, facts))
}

// changed says how a shipped scenario was changed: what its author expects of it may
// then differ from what comes out, and nothing is wrong with that.
func (a *answer) changed() {
	if len(a.result.File.Changed) == 0 || Count(a.result).Failed == 0 {
		return
	}
	if a.result.File.Changed[0].Path == "" {
		a.wrapped("This is not the original lesson. Some results differ from it:")
		return
	}
	var changes []string
	for _, change := range a.result.File.Changed {
		changes = append(changes, change.String())
	}
	a.wrapped("This is not the original lesson (" + words.Some(changes, namedMax) + "). Some results differ from it:")
}

// closing says where the page is, how to repeat the runs, and by what to know that they
// are the same.
func (a *answer) closing(c Closing) {
	a.gap()
	label := func(word string) string { return text.Pad(a.language.Text(word), 9, ' ') }
	if renamed := a.result.File.Renamed; renamed != "" {
		a.wrapped(renamed)
	}
	// A path or a command that is broken in two cannot be copied.
	if c.Page != "" {
		a.whole(label("report") + c.Page)
	}
	if c.Again != "" {
		a.whole(label("rerun") + c.Again)
	}
	digest := fmt.Sprintf("%v (event hash) of %s", Digest(a.result.Digest), words.Count(len(a.result.Runs), "run"))
	if a.result.Computed() {
		digest = fmt.Sprintf("%v (hash of the computed values)", Digest(a.result.Digest))
	}
	if t := Count(a.result); t.All() > 0 {
		digest += fmt.Sprintf("; %d of %s met", t.Met, words.Count(t.All(), "expectation"))
	}
	a.line("%s%s", label("digest"), a.language.Text(digest))
}
