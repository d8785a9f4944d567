package present

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/report"
	"nines/experiments/year"
	"nines/sim/words"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/jedib0t/go-pretty/v6/text"
)

// Names of the row of what no episode has shown.
const (
	neverSeen     = "unobserved collapses"
	neverSeenCalm = "unobserved rare failures"
)

// years prints the answer, a line for each variant if there are several, and the year of the best.
func (p *Page) years(all []OneYear, caveats caveat.List) {
	p.Heading(p.Wrap(yearAnswer(all, caveats...), p.Style.Width))
	all, unit := judgedYears(all)
	best := bestYear(all)
	p.Line("")
	if len(all) > 1 {
		rows := []table.Row{{"", "availability", columnTitle(unit), "goal"}}
		if unit != badMinutes {
			rows[0][1] = "fulfilled"
		}
		for _, one := range all {
			bad, _ := totalMinutes(one.Result)
			rows = append(rows, table.Row{one.Variant, availability(one.Availability, limitOrNone(one.Goal)...), bad, one.verdict(one.BadMinutes, one.Met, one.Missed)})
		}
		p.fitted(rows, 2)
		for _, one := range all {
			if one.Losses > 0 && one.Variant != best.Variant {
				p.Verbatim(p.Wrap(fmt.Sprintf("Variant %q loses acknowledged data about %s times a year.", one.Variant, rough(one.Losses)), p.Style.Width))
			}
		}
		p.Paragraphs(fmt.Sprintf("Failure modes of variant %q (choose another with --variant):", best.Variant))
	}
	p.risks(best, unit)
	p.ranges(best, unit)
	p.reportedShares(all)
	p.notes(slices.Concat(rangeNotes(best), yearNotes(best, all, unit), laterCaveats(caveats)))
}

// fitted prints a header and rows, each a name and numbers. To fit the page it wraps the names,
// then leaves out the spare columns (counted from 0, the highest first), and at last puts the
// numbers below the names.
func (p *Page) fitted(rows []table.Row, spare ...int) {
	room, numbers := p.Style.Width, []table.ColumnConfig{}
	for column := 1; column < len(rows[0]); column++ {
		room -= widest(rows, column) + 2
		numbers = append(numbers, table.ColumnConfig{Number: column + 1, Align: text.AlignRight})
	}
	switch {
	case room >= min(widest(rows, 0), 16):
		t := report.NewTable()
		for _, row := range rows {
			first, rest, _ := strings.Cut(p.Wrap(fmt.Sprint(row[0]), room), "\n")
			if rest != "" {
				first += "\n  " + strings.ReplaceAll(p.Wrap(rest, room-2), "\n", "\n  ")
			}
			t.AppendRow(append(table.Row{first}, row[1:]...))
		}
		t.SetColumnConfigs(numbers)
		p.Verbatim(t.Render())
	case len(spare) > 0:
		for i := range rows {
			rows[i] = slices.Delete(rows[i], spare[0], spare[0]+1)
		}
		p.fitted(rows, spare[1:]...)
		return
	default:
		for i, row := range rows {
			rows[i] = table.Row{p.Wrap(fmt.Sprint(row[0]), p.Style.Width), fmt.Sprintln(row[1:]...)}
		}
		p.stacked(rows)
	}
	p.Line("")
}

// bestYear returns the variant with the fewest bad minutes. Those that meet the goal come first,
// and among them those that lose no data.
func bestYear(all []OneYear) OneYear {
	rank := func(y OneYear) int {
		switch {
		case y.Unmodelled():
			return 3
		case !y.Met:
			return 2
		case y.Losses > 0:
			return 1
		}
		return 0
	}
	return slices.MinFunc(all, func(a, b OneYear) int {
		return cmp.Or(rank(a)-rank(b), cmp.Compare(a.Judged().BadMinutes.Value, b.Judged().BadMinutes.Value))
	})
}

// verdict is goalWord for a table. It tells if only what was never seen keeps the goal undecided.
func (y OneYear) verdict(bad year.Estimate, met, missed bool) string {
	if !met && !y.Interrupted && !y.Unmodelled() && y.NoAllClear == "" && bad.High < y.Budget {
		return "met if no collapse"
	}
	return goalWord(y.Goal, met, missed)
}

func goalWord(goal float64, met, missed bool) string {
	switch {
	case goal == 0:
		return "none"
	case met:
		return "met"
	case missed:
		return "missed"
	}
	return "undecided"
}

// yearAnswer is the first paragraph. The advice may also be the remedy of a caveat, and stands there once.
func yearAnswer(all []OneYear, caveats ...caveat.Caveat) string {
	sentences := slices.Concat(yearOpening(all), doubtSentences(all), culpritSentences(all))
	if best := bestYear(all); best.Unmodelled() { // the reason must come before any number
		sentences = slices.Concat(caveat.List(caveats).Only(caveat.OtherArchitecture).Sentences(), yearOpening(all))
	}
	leading, _ := caveat.List(caveats).Split()
	further := slices.DeleteFunc(leading.Sentences(), func(s string) bool { return slices.Contains(sentences, s) })
	return strings.Join(append(sentences, further...), " ")
}

func yearOpening(all []OneYear) []string {
	if bestYear(all).Interrupted {
		return slices.Insert(yearFindings(all, true), 0, interruptedNote)
	}
	return yearFindings(all, true)
}

// yearFindings returns the sentences on the estimate, with or without the verdict on the goal.
func yearFindings(all []OneYear, withVerdict bool) []string {
	best := bestYear(all)
	sentences := []string{ruleVerdicts(all) + best.downtimeSoFar() + best.shares() + withVariant(best, all) + "."}
	if best.withheld() != "" {
		sentences = slices.Insert(sentences, 0, best.withheld())
	}
	if best.Goal > 0 && withVerdict {
		of := ""
		if best.YieldOnly && best.differs() {
			of = " for responses alone"
		}
		sentences = append(sentences, fmt.Sprintf("The goal of %.10g%%%s is %s.", 100*best.Goal, of, goalVerdicts(all, best.Goal)))
	}
	if deciding := decidingGuesses(best); deciding != nil {
		sentences = append(sentences, "That depends on your guess of "+words.List(deciding, "and")+".")
	}
	return sentences
}

// decidingGuesses names the ranges within which the verdict flips.
func decidingGuesses(y OneYear) (names []string) {
	for _, r := range y.Ranges {
		if r.Flip != nil {
			names = words.Once(names, rangeName(r))
		}
	}
	return names
}

// goalVerdicts says which variants meet a goal: "met with a and b, and missed with c".
func goalVerdicts(all []OneYear, goal float64) string {
	if len(all) == 1 {
		return goalWord(goal, all[0].Met, all[0].Missed)
	}
	var parts []string
	for _, word := range []string{"met", "undecided", "missed"} {
		var names []string
		for _, one := range all {
			if one.Goal == goal && goalWord(goal, one.Met, one.Missed) == word {
				names = append(names, one.Variant)
			}
		}
		if names != nil {
			parts = append(parts, word+words.Agree(len(names), " in variant ", " in variants ")+words.List(words.Quoted(names), "and"))
		}
	}
	return strings.Join(parts, ", and ")
}

func (p *Page) risks(y OneYear, unit string) {
	r := y.Result
	of := "of error budget"
	if r.Goal == 0 {
		of = "share"
	}
	share := func(bad float64) string { return shareOfBudget(r, bad) }
	rows := []table.Row{{"failure mode", "times a year", columnTitle(unit), of}}
	for _, row := range yearRows(r) {
		var times, part string
		if row.PerYear > 0 {
			times = rough(row.PerYear)
		}
		if row.Tried {
			part = share(row.BadMinutes.Value)
		}
		rows = append(rows, table.Row{row.Name, times, row.downtime(r), part})
	}
	bad, omitted := totalMinutes(r)
	rows = append(rows, table.Row{"all", "", bad, share(r.BadMinutes.Value)})
	if y.answers != nil {
		rows = append(rows, table.Row{"of which failed requests", "", minutes(y.answers.BadMinutes, budgetLeft(r, 0)...), share(y.answers.BadMinutes.Value)})
	}
	unseen := table.Row{neverSeen, "", "up to " + omitted, ""}
	if r.OmittedIsCalm {
		unseen[0] = neverSeenCalm
	}
	if onlyConfirms := r.Missed && len(r.Modes) > 0; r.Goal > 0 && !onlyConfirms {
		unseen[3] = share(r.Omitted.BadMinutes)
	}
	p.fitted(append(rows, unseen), 3, 1)
}

func rangeName(r year.Range) string { return strings.TrimPrefix(r.Path, "faults.") }

// ranges prints what the ends of the ranges give.
func (p *Page) ranges(y OneYear, unit string) {
	rows := []table.Row{{"varying one range at a time", columnTitle(unit), "goal"}}
	for _, r := range y.Ranges {
		for _, end := range []year.Trial{r.Low, r.High} {
			if end.BadMinutes != nil {
				name := fmt.Sprintf("%s %s instead of %s", rangeName(r), end.Value, r.Middle.Value)
				rows = append(rows, table.Row{name, minutes(*end.Judged(), budgetLeft(y.Result, 0)...), y.verdict(*end.Judged(), end.Met, end.Missed)})
			}
		}
	}
	if len(rows) > 1 {
		p.fitted(rows, 2)
	}
}

func rangeNotes(y OneYear) (notes []string) {
	var reasons []string
	lacking := make(map[string][]string)
	for _, r := range y.Ranges {
		if f := r.Flip; f != nil {
			side, at := "below", f.Value
			if f.MissedAbove {
				side = "above"
			}
			if f.Low != f.High {
				at += " [" + f.Low + ", " + f.High + "]"
			}
			notes = append(notes, fmt.Sprintf("The goal is missed if %s is %s about %s.", rangeName(r), side, at))
		}
		for _, end := range []year.Trial{r.Low, r.High} {
			if end.BadMinutes == nil {
				reasons, lacking[end.Why] = words.Once(reasons, end.Why), append(lacking[end.Why], rangeName(r)+" "+end.Value)
			}
		}
	}
	for _, why := range reasons {
		notes = append(notes, fmt.Sprintf("No estimate for %s: %s.", words.List(lacking[why], "and"), why))
	}
	return notes
}

func yearNotes(y OneYear, all []OneYear, unit string) (notes []string) {
	note := func(format string, args ...any) { notes = append(notes, fmt.Sprintf(format, args...)) }
	if y.Unknown.What != "" { // the estimate may be far off, and so may all that follows from it
		y.Years.Bad, y.Flips = 0, nil
	}
	if y.Goal > 0 && (y.Unknown.What != "" || y.NoAllClear != "") {
		note("The error budget is %s %s a year.", printedBudget(y.Budget, all), unit)
	} else if y.Goal > 0 {
		note("The error budget is %s %s a year. %g%% of years stay within it.", printedBudget(y.Budget, all), unit, math.Floor(1000*y.Years.Meeting)/10)
	}
	if limits := budgetLeft(y.Result, 0); y.Years.Bad > 0 {
		note("A typical year has %s %s. One year in 20 has more than %s.", rough(y.Years.Median, limits...), unit, rough(y.Years.Bad, limits...))
	}
	notes = slices.Concat(notes, assumedNotes(y.Assumed), assumedFlip(y))
	other := "missed"
	if y.BadMinutes.Value > y.Budget {
		other = "met"
	}
	flips := y.Flips[:min(2, len(y.Flips))]
	if y.Goal == 0 || slices.ContainsFunc(y.Ranges, func(r year.Range) bool { return r.Flip != nil }) {
		flips = nil // there is no goal, or the author has said which inputs are in doubt
	}
	for _, f := range flips {
		if at, now := rough(100*f.At), rough(100*f.Now); f.Input == "together" && at != now {
			note("The goal would be %s if fault %q had together: %s%% instead of %s%%.", other, f.Fault, at, now)
		} else if at, now := rough(f.At), rough(f.Now); f.Input != "together" && at != now {
			note("The goal would be %s if %q occurred about %s times a year instead of %s.", other, f.Fault, at, now)
		}
	}
	notes = slices.Concat(notes, ruleNotes(y), provocationNotes(y.Result))
	undecided := y.Goal > 0 && !y.Met && !y.Missed && !y.Interrupted
	if undecided && y.doubted() == nil && !y.adviceIsSaid() { // otherwise the first paragraph has the advice
		note("%s", cmp.Or(y.Advice, "A larger --budget narrows the confidence interval, and lowers the allowance for unobserved failures."))
	}
	note("95%% confidence intervals, from %s trials. More: nines explain risks", words.Grouped(y.Episodes))
	return notes
}
