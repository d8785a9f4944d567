package present

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/figures"
	"nines/experiments/find"
	"nines/experiments/internal/answer"
	"nines/experiments/internal/platform/digits"
	"nines/experiments/internal/present/chart"
	"nines/experiments/internal/present/language"
	"nines/experiments/internal/present/layout"
	"nines/experiments/internal/verdicts/caveat"
	"nines/plots"
	"nines/sim"
	"nines/sim/words"
)

// This file words find --most, which searches for the highest value of a setting (Path) that meets the
// goals (Demands). Best is the highest value that meets the goals, and Next the lowest that misses them or
// cannot be run. Doubt says why a verdict from short runs could not be confirmed for the long term.

// capacityView words the answer of find --most.
type capacityView struct {
	wording
	running bool
	*answer.Capacity
}

func (c capacityView) document() layout.Document {
	verdict := layout.Verdict{Tone: toneOf(c.Verdict()), Headline: c.bottleneck(&c.Limit), Gist: c.gist(), Facts: c.unreachedFacts(c.RankedCaveats)}
	if c.Verdict() == answer.Met { // a capacity is neither good nor bad
		verdict.Tone = ""
	}
	top, rest := layout.Section{Topic: layout.OnVerdict}, layout.Section{}
	if c.running { // only the current bounds and the bottleneck are known
		verdict.Text = c.RankedCaveats.Only(caveat.Unreached).In(c.Language)
	} else {
		verdict.Headline, verdict.Text = c.headline(), leadingCaveats(c.RankedCaveats).In(c.Language)
		rest.Add(c.variantsTable(), c.probesTable(), layout.Paragraph(language.Join(c.notes()...)))
	}
	if c.HasUnmeasuredBottleneck() {
		verdict.Text = language.Join(verdict.Text, c.unmeasuredResource())
	}
	resources := c.resourcesTable(&c.Limit)
	resources.HasFindings = true
	top.Add(verdict, layout.At(layout.Summary, resources))
	return layout.Document{Sections: []layout.Section{top, rest}}
}

// gist returns what is known of the limit in a few words.
func (c capacityView) gist() string {
	switch {
	case c.Status == find.Met:
		return c.say("Up to {1}", c.ValueLabel(c.Best))
	case c.Status == find.Missed:
		return c.say("Not even {1}", c.ValueLabel(c.Next))
	case c.Best != nil && c.HasCeiling():
		return c.say("Between {1} and {2}", c.ValueLabel(c.Best), c.ValueLabel(c.Next))
	case c.Best != nil:
		return c.say("At least {1}", c.ValueLabel(c.Best))
	case c.HasCeiling():
		return c.say("Less than {1}", c.ValueLabel(c.Next))
	}
	return c.say("Undecided")
}

// headline is the answer in a sentence or two.
func (c capacityView) headline() string {
	text := language.Join(c.limitSentence(), c.collapse(), c.excluded(), c.bottleneck(&c.Limit))
	if c.Variant != "" {
		text = c.say("{1}: {2}", c.say("Variant {1}", c.quote(c.Variant)), text)
	}
	if c.Interrupted {
		return language.Join(c.interrupted(), text)
	}
	return text
}

// limitSentence states the verdict, and what is known of the limit.
func (c capacityView) limitSentence() string {
	shown, _ := c.ShownGoals()
	var goals []string
	for _, g := range shown {
		goals = append(goals, g.Text)
	}
	goal, doubt, bracketed := c.list(goals), c.Text(c.Doubt), c.Best != nil && c.HasCeiling()
	var best, next string
	if c.Best != nil {
		best = c.ValueLabel(c.Best)
	}
	if c.Next != nil {
		next = c.ValueLabel(c.Next)
	}
	switch wasInterrupted := c.Best != nil && c.Best.Status != find.Met; {
	case c.Status == find.Met:
		return c.say("The highest {1} that meets {2} is {3}; {4} misses it.", c.Path, goal, best, next)
	case c.Status == find.Missed:
		return c.say("No {1} that was tried meets {2}, not even {3}.", c.Path, goal, next)
	case c.NoAllClear() != "":
		return language.Join(c.undecidedBecause(c.NoAllClear()), c.say("Without these calls, {1} can reach {2}.", c.Path, best))
	case wasInterrupted && bracketed:
		return c.say("Undecided: {1} of {2} may meet {3}; {4} misses it.", c.Path, best, goal, next)
	case wasInterrupted:
		return c.say("Undecided: {1} of {2} may meet {3}.", c.Path, best, goal)
	case doubt != "" && bracketed:
		return language.Join(c.say("Undecided: in short runs the highest {1} that meets {2} lies between {3} and {4}, but long-term behaviour is unknown.", c.Path, goal, best, next), doubt)
	case doubt != "" && c.Best != nil:
		return language.Join(c.say("Undecided: {1} of {2} meets {3} in short runs, but long-term behaviour is unknown.", c.Path, best, goal), doubt)
	case doubt != "":
		return language.Join(c.say("Undecided: no {1} meets {2} in short runs, but long-term behaviour is unknown.", c.Path, goal), doubt)
	case c.Best == nil:
		return c.say("Undecided: no {1} is known to meet {2}.", c.Path, goal)
	case !bracketed:
		return c.say("No limit found: {1} of {2} still meets {3}, and no higher value is known to miss it.", c.Path, best, goal)
	}
	return c.say("Undecided: the highest {1} that meets {2} lies between {3}, which meets it, and {4}.", c.Path, goal, best, next)
}

// collapse reports an overload collapse at the limit or just above it, or returns "".
func (c capacityView) collapse() string {
	switch {
	case c.Best != nil && c.Best.Collapse != "":
		return c.Text(c.Best.NamedCollapse)
	case c.Next == nil || c.Next.Collapse == "":
		return ""
	case c.Best == nil:
		return c.Text(c.Next.NamedCollapse)
	}
	return language.Join(c.Text(c.Next.NamedCollapse), c.say("In longer runs, this may happen at {1} too.", c.ValueLabel(c.Best)))
}

// excluded names the faults that the search left out, or returns "".
func (c capacityView) excluded() string {
	switch faults := c.upTo(c.quoteEach(c.LeftOut), namesInSentence); len(c.LeftOut) {
	case 0:
		return ""
	case 1:
		return c.say("This result excludes the fault {1}.", faults)
	default:
		return c.say("This result excludes the faults {1}.", faults)
	}
}

// variantsTable compares the variants. It is empty if there is only one.
func (c capacityView) variantsTable() layout.Table {
	t := layout.Table{Columns: append(titled("variant", "meets", "misses"), layout.Column{Holds: layout.Words})}
	if c.Interrupted {
		t.Columns[1].Title = "may meet"
	}
	for _, l := range c.Variants {
		meets, misses := "none", "none"
		if l.Best != nil {
			meets = l.ValueLabel(l.Best)
		}
		if l.HasCeiling() {
			misses = l.ValueLabel(l.Next)
		}
		t.Add(cells(l.Variant, meets, misses, c.bottleneck(&l))...)
	}
	return t
}

// probesTable has the values around the limit. Only a terminal shows it, so it is English.
func (c capacityView) probesTable() layout.Table {
	const shown = 8
	restored, titles := c.Restored(), []string{c.Path[strings.LastIndex(c.Path, ".")+1:]}
	goals, places := c.ShownGoals()
	for _, g := range goals {
		titles = append(titles, columnOf(g, goals))
	}
	t := layout.Table{Columns: titled(append(titles, "busiest", "goal")...), More: moreIn(answer.MostFile)}
	from := max(0, min(slices.Index(restored.Probes, restored.Best)+1-shown/2, len(c.Candidates)-shown))
	for i, one := range c.Candidates {
		busiest, status := "", string(one.Status)
		if len(one.Busy) > 0 {
			busiest = fmt.Sprintf("%s, %.0f%%", english.resourceName(one.Busy[0]), 100*one.Busy[0].Utilisation)
		}
		if one.Overloaded {
			status = "overloaded"
		}
		estimates := estimateTexts(restored.Goals, restored.Probes[i].Candidate, places)
		t.Add(cells(slices.Concat([]string{c.ValueLabel(one)}, estimates, []string{busiest, status})...)...)
		if i < from || i >= from+shown {
			t.Rows[i].Priority = layout.Detail
		}
	}
	return t
}

// notes returns the sentences below the table.
func (c capacityView) notes() []string {
	texts := []string{c.Text(c.Why)}
	if c.Best != nil {
		texts = append(texts, c.notesOnBest()...)
	}
	hasOtherAdvice := c.Doubt != "" || c.Remedy == find.LongerRuns || c.NoAllClear() != ""
	switch {
	case c.Next != nil && c.Next.Why != "":
		texts = append(texts, c.say("{1} cannot be run: {2}.", c.ValueLabel(c.Next), c.Text(c.Next.Why)))
	case c.Status == find.Undecided && !hasOtherAdvice:
		texts = append(texts, c.say("A larger --budget may decide it."))
	case c.Status == find.Missed:
		texts = append(texts, c.say("The search assumes that a higher value never performs better than a lower one."))
	}
	_, shown := c.ShownGoals()
	texts = slices.Concat(texts, []string{c.hiddenGoalsNote(len(c.Demands) - len(shown))}, c.assumedNotes(c.Assumed), laterCaveats(c.RankedCaveats).EachIn(c.Language))
	hadShorterRuns := func(other *answer.Probe) bool { return other.Runs > 0 && other.Seconds < c.Best.Seconds }
	if c.Best != nil && slices.ContainsFunc(c.Candidates, hadShorterRuns) {
		texts = append(texts, c.say("Some other values were measured in shorter runs, so their results may be optimistic."))
	}
	return append(texts, c.say("Ranges are 95% confidence intervals. More: nines explain most"))
}

// notesOnBest says what else was seen at the highest value that meets the goals, and in which runs.
func (c capacityView) notesOnBest() (texts []string) {
	b, value := c.Best, c.ValueLabel(c.Best)
	if !c.IsLimitedByBacklog() && len(b.Busy) > 1 && b.Busy[1].Utilisation >= answer.NotableUtilisation {
		texts = append(texts, c.say("Next busiest: {1}, {2}.", c.quotedResource(b.Busy[1]), roughPercent(b.Busy[1].Utilisation)))
	}
	const suggestedYield = 0.99 // the goal that the note recommends
	onYield := func(g find.Goal) bool { return strings.Contains(g.Expression.Text, "yield(") }
	if b.Yield < suggestedYield && !slices.ContainsFunc(c.Restored().Goals, onYield) {
		texts = append(texts, c.say("At {1} only {2}% of the requests succeed, and latency is measured only for those: add --goal 99%.", value, percentBeside(float64(b.Yield), suggestedYield)))
	}
	length := sim.FormatDuration(time.Duration(float64(b.Seconds) * 1e9).Round(time.Microsecond))
	if b.Runs == 1 {
		return append(texts, c.say("{1} was measured in 1 run of {2}.", value, length))
	}
	return append(texts, c.say("{1} was measured in {2} runs of {3}.", value, words.Grouped(b.Runs), length))
}

// percentBeside formats a share in percent, with enough decimals to keep it on its side of limit.
func percentBeside(share, limit float64) string {
	const decimalsMin = 1
	return digits.Percent(share, digits.ForPercent(decimalsMin, []float64{limit}, share))
}

// figure draws the goal that decides against the values that were tried.
func (c capacityView) figure() figures.Drawn {
	file := experiments.File{Name: c.Scenario}
	f := c.Restored().Figure(c.headline(), plots.Provenance{Method: "95% confidence intervals", Seed: uint64(c.Seed), Scenario: file.BaseName()})
	if c.Label != "" {
		f.X.TableLabel, f.X.Label = f.X.Label, chart.Capital(c.Label)+strings.Replace(strings.TrimPrefix(f.X.Label, c.Path), "/s", "per second", 1)
	}
	f.Title, f.Provenance.Caveat = addTopCaveat(c.RankedCaveats, f.Title)
	return figures.Drawn{Name: "capacity", Figure: f}
}
