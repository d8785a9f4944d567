package present

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"nines/experiments/hunt"
	"nines/experiments/internal/answer"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/present/language"
	"nines/experiments/internal/present/layout"
	"nines/experiments/trace"
	"nines/sim"
	"nines/sim/words"
)

// This file words the answer of nines hunt. A world is one random fault schedule, and a rule is an
// invariant; Judged counts the schedules in which it could be checked. Struck has the occurrences of one
// kind of fault: Met counts them by system state, Probed counts the schedules that were rerun without that
// kind, and Mattered those that then ran differently.

// huntView words the answer of hunt. A hunt that found nothing has a Witness that is only Hunted.
type huntView struct{ *answer.Witness }

func (w huntView) document() layout.Document {
	if w.Found == nil {
		return plain(w.coverage()...)
	}
	var story []trace.Sentence
	for _, m := range w.Story {
		story = append(story, trace.Sentence{At: sim.Time(m.At), Text: m.Text})
	}
	return plain(append(w.counterexample(), storyTable(story))...)
}

// counterexample shows the scenario that violates an invariant, and explains its notation.
func (w huntView) counterexample() []layout.Block {
	r := w.Found
	var why layout.Block = layout.Paragraph("What went wrong: " + judge.DisplayReason(r.Why) + ".")
	if r.Rule == "" && r.Why != "" { // an error, perhaps with its stack
		why = layout.Code(r.Why)
	} else if r.Rule == "" {
		why = layout.Paragraph("The scenario was changed after the hunt, or this version runs it differently.")
	}
	shown, _, _ := strings.Cut(w.Text, "\nproducts:") // the definitions that are appended to a saved scenario
	var texts []string
	if strings.Contains(w.Text, " write: ") {
		texts = append(texts, "In a script, the number after write or read is the key.")
	}
	if strings.Contains(w.Text, "bridge: [") {
		texts = append(texts, "In a bridge, the first group reaches the others, which cannot reach each other.")
	}
	if r.Promised { // the scenario states no invariant, so the hunt chose this one
		texts = append(texts, "nines checks this invariant by default. To check others instead, list them under `expect`: consistency checks such as linearizable(db), or counts that must be 0.")
	}
	return append([]layout.Block{layout.Lead(w.heading()), layout.Code(shown), why}, notes(append(texts, w.RankedCaveats.Strings()...)...)...)
}

func (w huntView) heading() string {
	r := w.Found
	if w.Again {
		return "This scenario was run again, and " + w.outcome() + ":"
	}
	world := fmt.Sprint("Fault schedule ", r.World)
	if r.Variant != "" {
		world += fmt.Sprintf(" of variant %q", r.Variant)
	}
	faults := words.Count(r.Faults, "fault")
	if r.Faults == 0 {
		faults = "no fault"
	}
	return fmt.Sprintf("%s %s. The smallest counterexample found has %s and %s:", world, w.outcome(), faults, words.Count(words.Grouped(r.Operations), "operation"))
}

// coverage is the answer of a hunt that found no violation: which invariants it checked and which faults it
// injected.
func (w huntView) coverage() []layout.Block {
	c := &w.Coverage
	headline := language.Join(coveredHeadline(c), leadingCaveats(w.RankedCaveats).In(language.English))
	switch {
	case c.Worlds > 0:
	case c.Interrupted:
		return notes(coveredHeadline(c))
	case c.NotJudged != "": // a variant was skipped, because its model does not represent it
		return notes(headline)
	default:
		return notes("No fault schedule ran to completion. Give the hunt a larger --budget, or make the scenario shorter.")
	}
	blocks := append([]layout.Block{layout.Lead(headline)}, notes(coverageNotes(c)...)...)
	blocks = append(append(blocks, invariantsTable(c)), notes(laterCaveats(w.RankedCaveats).Strings()...)...)
	if slices.ContainsFunc(c.Rules, func(r hunt.Rule) bool { return !r.Tested() }) {
		blocks = append(blocks, layout.Paragraph("This hunt says little about an invariant that could not be checked in most schedules. Try a larger measure.to or measure.drain, more operations, or more schedules (--worlds). nines explain MEASURE says what the check needs."))
	}
	return append(blocks, faultCoverage(c)...)
}

// coverageNotes says how much the schedules prove.
func coverageNotes(c *hunt.Coverage) (texts []string) {
	least := c.Worlds
	for _, r := range c.Rules {
		least = min(least, cmp.Or(r.Judged, least))
	}
	if c.Undecided() == "" { // the exact one-sided 95% bound for the invariant that was checked least often
		const significance = 0.05
		bound := 1 - math.Pow(significance, 1/float64(least))
		texts = append(texts, fmt.Sprintf("This is not a proof: up to %.2g%% of such random schedules may still cause a violation (95%% confidence).", 100*bound))
	}
	if c.Tactical > 0 {
		texts = append(texts, words.Count(words.Grouped(c.Tactical), "schedule")+" had a second run, with faults timed to protocol events.")
	}
	return texts
}

// invariantsTable accounts for each schedule, for each invariant.
func invariantsTable(c *hunt.Coverage) layout.Table {
	t := layout.Table{Columns: []layout.Column{{}, {Holds: layout.Words}}}
	for _, r := range c.Rules {
		held := "held in " + words.Count(words.Grouped(r.Judged), "schedule")
		if r.Judged < r.Worlds {
			held += "; could not be checked in " + words.Grouped(r.Worlds-r.Judged)
		}
		if r.Worlds < c.Worlds {
			held += "; did not apply in " + words.Grouped(c.Worlds-r.Worlds)
		}
		t.Add(cells(r.Text, held)...)
	}
	return t
}

// faultCoverage returns the table of injected faults, and hints on where a hunt was weak.
func faultCoverage(c *hunt.Coverage) []layout.Block {
	if len(c.Struck) == 0 {
		return notes("No fault occurred. Check the timing of the random fault injector (`monkey`), and whether the scenario has enough machines or disks for its kinds of faults.")
	}
	var idle, texts []string
	for _, s := range c.Struck {
		if s.Probed > 0 && s.Mattered == 0 {
			idle = append(idle, s.Kind)
		}
	}
	if idle != nil {
		texts = append(texts, "These kinds of fault had no effect in the schedules that were rerun without them: "+words.List(idle, "and")+".")
	}
	if 2*c.LastNew > c.Worlds {
		texts = append(texts, "New combinations of fault and system state still appeared in the second half of the hunt, so a longer one may find more.")
	}
	return append([]layout.Block{struckTable(c)}, notes(append(texts, "nines explain hunting says what the columns mean.")...)...)
}

// struckTable counts each kind of fault by the state of the system in which it occurred.
func struckTable(c *hunt.Coverage) layout.Table {
	t := layout.Table{Columns: titled("fault", "times", "mattered")}
	t.Caption = "How often each kind of fault occurred, and the state of the system at the time:"
	for _, state := range c.States {
		t.Columns = append(t.Columns, layout.Column{Title: state, Priority: layout.Screen})
	}
	for _, s := range slices.SortedStableFunc(slices.Values(c.Struck), func(a, b hunt.Struck) int { return cmp.Compare(b.Times, a.Times) }) {
		texts := []string{s.Kind, words.Grouped(s.Times), fmt.Sprintf("%d of %d", s.Mattered, s.Probed)}
		for _, state := range c.States {
			texts = append(texts, words.Grouped(s.Met[state]))
		}
		t.Add(cells(texts...)...)
	}
	return t
}

// coveredHeadline is the answer of a hunt that found nothing.
func coveredHeadline(c *hunt.Coverage) string {
	if why := c.Undecided(); why != "" {
		return "Undecided: " + why + "."
	}
	var untested []string
	for _, r := range c.Rules {
		if !r.Tested() {
			untested = append(untested, r.Text)
		}
	}
	headline := "No invariant was violated in " + words.Count(words.Grouped(c.Worlds), "fault schedule")
	if untested != nil {
		headline += ", but in most of them nines could not check " + words.List(untested, "or")
	}
	return headline + "."
}
