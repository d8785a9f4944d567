package present

import (
	"cmp"
	"fmt"
	"math"
	"path/filepath"
	"slices"
	"strings"

	"nines/experiments/hunt"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/report"
	"nines/sim/words"

	"github.com/jedib0t/go-pretty/v6/table"
)

// This file prints the result of nines hunt. A world is one random fault schedule, and a rule is an
// invariant; Judged counts the schedules in which it could be checked. Struck has the occurrences of one
// kind of fault: Met counts them by system state, Probed counts the schedules that were rerun without that
// kind, and Mattered those that then ran differently.

// Found prints a counterexample. If path is not empty, it adds the commands to run, explain and
// draw that file.
func (p *Page) Found(w *Witness, path string) {
	r := w.Found
	world := fmt.Sprint("Fault schedule ", r.World)
	if r.Variant != "" {
		world += fmt.Sprintf(" of variant %q", r.Variant)
	}
	why := p.Wrap("What went wrong: "+judge.DisplayReason(r.Why)+".", p.Style.Width)
	if r.Rule == "" {
		why = cmp.Or(r.Why, p.Wrap("The scenario was changed after the hunt, or this version runs it differently.", p.Style.Width))
	}
	faults := words.Count(r.Faults, "fault")
	if r.Faults == 0 {
		faults = "no fault"
	}
	heading := fmt.Sprintf("%s %s. The smallest counterexample found has %s and %s:", world, w.outcome(), faults, words.Count(words.Grouped(r.Operations), "operation"))
	if w.again {
		heading = "This scenario was run again, and " + w.outcome() + ":"
	}
	p.Heading(p.Wrap(heading, p.Style.Width))
	// Omit the product definitions that are appended to a saved scenario.
	shown, _, cut := strings.Cut(w.Text, "\nproducts:")
	if cut {
		shown += "\n"
	}
	p.Line("\n%s\n%s", shown, why)
	if strings.Contains(w.Text, " write: ") {
		p.Line("In a script, the number after write or read is the key.")
	}
	if strings.Contains(w.Text, "bridge: [") {
		p.Line("In a bridge, the first group reaches the others, which cannot reach each other.")
	}
	if r.Promised { // the scenario states no invariant, so the hunt chose this one
		p.Paragraphs("nines checks this invariant by default. To check others instead, list them under `expect`: consistency checks such as linearizable(db), or counts that must be 0.")
	}
	for _, text := range w.RankedCaveats.Strings() {
		p.Paragraphs(text)
	}
	if path != "" {
		p.Line("\nrun it     %s", p.program.Command("run", path))
	}
	if path != "" && r.Rule != "" {
		p.Line("and then   %s", p.program.Command("explain", "results/latest"))
	}
	if path != "" {
		p.Line("draw it    %s", p.program.Command("plot", filepath.Dir(path)))
	}
}

// Covered prints the result of a hunt that found no violation: which invariants it checked and
// which faults it injected.
func (p *Page) Covered(c *hunt.Coverage, caveats ...caveat.Caveat) {
	if c.Worlds == 0 && c.Interrupted {
		p.Paragraphs(coveredHeadline(c))
		return
	}
	if c.Worlds == 0 && c.NotJudged != "" { // a variant was skipped, because its model does not represent it
		p.Paragraphs(withLeadingCaveats(coveredHeadline(c), caveats))
		return
	}
	if c.Worlds == 0 {
		p.Paragraphs("No fault schedule ran to completion. Give the hunt a larger --budget, or make the scenario shorter.")
		return
	}
	p.Heading(p.Wrap(withLeadingCaveats(coveredHeadline(c), caveats), p.Style.Width))
	least := c.Worlds
	for _, r := range c.Rules {
		least = min(least, cmp.Or(r.Judged, least))
	}
	if c.Undecided() == "" { // the exact one-sided 95% bound for the invariant that was checked least often
		p.Paragraphs(fmt.Sprintf("This is not a proof: up to %.2g%% of such random schedules may still cause a violation (95%% confidence).", 100*(1-math.Pow(0.05, 1/float64(least)))))
	}
	if c.Tactical > 0 {
		p.Paragraphs(words.Count(words.Grouped(c.Tactical), "schedule") + " had a second run, with faults timed to protocol events.")
	}
	var rules []table.Row
	for _, r := range c.Rules {
		held := "held in " + words.Count(words.Grouped(r.Judged), "schedule")
		if r.Judged < r.Worlds {
			held += "; could not be checked in " + words.Grouped(r.Worlds-r.Judged)
		}
		if r.Worlds < c.Worlds {
			held += "; did not apply in " + words.Grouped(c.Worlds-r.Worlds)
		}
		rules = append(rules, table.Row{r.Text, held})
	}
	if rules != nil {
		p.Line("")
		p.Table(nil, rules)
	}
	if later := caveatsBelowTable(caveats); later != nil {
		p.Line("")
		p.notes(later)
	}
	if slices.ContainsFunc(c.Rules, func(r hunt.Rule) bool { return !r.Tested() }) {
		p.Paragraphs("This hunt says little about an invariant that could not be checked in most schedules. Try a larger measure.to or measure.drain, more operations, or more schedules (--worlds). nines explain MEASURE says what the check needs.")
	}
	p.faultCoverage(c)
}

// faultCoverage prints the table of injected faults, and hints on where a hunt was weak.
func (p *Page) faultCoverage(c *hunt.Coverage) {
	if len(c.Struck) == 0 {
		p.Paragraphs("No fault occurred. Check the timing of the random fault injector (`monkey`), and whether the scenario has enough machines or disks for its kinds of faults.")
		return
	}
	p.Line("\nHow often each kind of fault occurred, and the state of the system at the time:")
	p.Verbatim(coverageTable(c, p.Style.Width))
	var idle []string
	for _, s := range c.Struck {
		if s.Probed > 0 && s.Mattered == 0 {
			idle = append(idle, s.Kind)
		}
	}
	p.Line("")
	if idle != nil {
		p.Paragraphs("These kinds of fault had no effect in the schedules that were rerun without them: " + words.List(idle, "and") + ".")
	}
	if 2*c.LastNew > c.Worlds {
		p.Paragraphs("New combinations of fault and system state still appeared in the second half of the hunt, so a longer one may find more.")
	}
	p.Paragraphs("nines explain hunting says what the columns mean.")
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

// coverageTable counts each kind of fault by the state of the system in which it occurred. It omits the
// states that do not fit the width.
func coverageTable(c *hunt.Coverage, width int) string {
	struck := slices.SortedStableFunc(slices.Values(c.Struck), func(a, b hunt.Struck) int { return cmp.Compare(b.Times, a.Times) })
	header, rows := table.Row{}, make([]table.Row, len(struck))
	column := func(name string, cell func(hunt.Struck) string) {
		header = append(header, name)
		for i, s := range struck {
			rows[i] = append(rows[i], cell(s))
		}
		width -= max(len(name), widest(rows, len(header)-1)) + 2
	}
	column("fault", func(s hunt.Struck) string { return s.Kind })
	column("times", func(s hunt.Struck) string { return words.Grouped(s.Times) })
	column("mattered", func(s hunt.Struck) string { return fmt.Sprintf("%d of %d", s.Mattered, s.Probed) })
	for _, state := range c.States {
		if max(len(state), widest(rows, 1)) <= width {
			column(state, func(s hunt.Struck) string { return words.Grouped(s.Met[state]) })
		}
	}
	t := report.NewTable()
	t.AppendHeader(header)
	t.AppendRows(rows)
	return t.Render()
}
