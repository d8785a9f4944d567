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

// This file prints nines year on a terminal. BadMinutes is the yearly downtime, and Budget the error
// budget. Omitted is the allowance for failures too rare to appear in the trials. Judged returns the
// numbers that the goal applies to, which may count incomplete asynchronous work as downtime. judgedYears
// selects those for each variant.
//
// A flip is the value of an input at which the verdict changes; the input "together" is the share of
// failures that also hit a second target. Unknown.What names something that matters but was not simulated.
// NoAllClear is set if the scenario may lack calls between services, which rules out "met".

// Names of the row with the allowance for failures that no trial has shown. The second is used if most
// of the allowance is for fault-free operation.
const (
	neverSeen     = "unobserved collapses"
	neverSeenCalm = "unobserved rare failures"
)

// neverSeenNote explains that row, under either name.
const neverSeenNote = `"Unobserved" is an allowance for failures too rare to appear in the trials.`

// years prints the output of nines year: the verdict, a row for each variant if there are several, and the
// details of the best variant.
func (p *Page) years(all []OneYear, caveats caveat.List) {
	p.Heading(p.Wrap(yearAnswer(all, caveats...), p.Style.Width))
	all, unit := judgedYears(all)
	best := bestYear(all)
	p.Line("")
	if len(all) > 1 {
		rows := []table.Row{{"", "availability", columnTitle(unit), "goal"}}
		if countsAsyncWork := unit != downtimeUnit; countsAsyncWork {
			rows[0][1] = "fulfilled"
		}
		for _, one := range all {
			bad, _ := downtimeAndAllowance(one.Result)
			rows = append(rows, table.Row{one.Variant, formatAvailability(one.Availability, roundingLimits(one.Goal)...), bad, one.verdict(one.BadMinutes, one.Met, one.Missed)})
		}
		const downtimeColumn = 2 // dropped if the terminal is too narrow
		p.fitTable(rows, downtimeColumn)
		for _, one := range all {
			if one.Losses > 0 && one.Variant != best.Variant {
				p.Verbatim(p.Wrap(fmt.Sprintf("Variant %q loses acknowledged data about %s times a year.", one.Variant, one.lossRate()), p.Style.Width))
			}
		}
		if others := slices.DeleteFunc(slices.Clone(all), func(y OneYear) bool { return y.Losses > 0 }); len(others) < len(all) {
			p.notes(possibleLosses(others).Strings())
		}
		p.Paragraphs(fmt.Sprintf("Failure modes of variant %q (choose another with --variant):", best.Variant))
	}
	p.risks(best, unit)
	p.ranges(best, unit)
	p.reportedShares(all) // other ratios, such as stale reads
	allowance := neverSeenNote
	if isFarBelowUpperBound(best.Result) && best.Omitted.BadMinutes > 0 { // see availabilityOrBounds
		allowance += " The range of availability includes it."
	}
	p.notes(slices.Concat([]string{allowance}, inputRangeNotes(best), yearNotes(best, all, unit), caveatsBelowTable(caveats)))
}

// nameColumnMin is the narrowest column in which wrapped names are still readable (a heuristic).
const nameColumnMin = 16

// fitTable prints a table whose first row is the header and whose first column has names. To fit the
// terminal it first wraps the names, then drops the spare columns, and finally puts the numbers below the
// names. spare lists column indexes in descending order. fitTable may modify rows.
func (p *Page) fitTable(rows []table.Row, spare ...int) {
	room, numbers := p.Style.Width, []table.ColumnConfig{}
	for column := 1; column < len(rows[0]); column++ {
		room -= widest(rows, column) + 2
		numbers = append(numbers, table.ColumnConfig{Number: column + 1, Align: text.AlignRight})
	}
	switch {
	case room >= min(widest(rows, 0), nameColumnMin):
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
		p.fitTable(rows, spare[1:]...)
		return
	default:
		for i, row := range rows {
			rows[i] = table.Row{p.Wrap(fmt.Sprint(row[0]), p.Style.Width), fmt.Sprintln(row[1:]...)}
		}
		p.stacked(rows)
	}
	p.Line("")
}

// bestYear returns the variant to show in detail. It prefers variants that meet the goal, among those the
// ones that lose no data, and then the least downtime. Variants whose architecture is not modelled come
// last.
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

// verdict is goalWord for a table cell. It singles out a goal that is undecided only because of the
// allowance for unobserved failures.
func (y OneYear) verdict(bad year.Estimate, met, missed bool) string {
	canBeMet := !y.Interrupted && !y.Unmodelled() && y.NoAllClear == ""
	onlyAllowanceExceeds := !met && bad.High < y.Budget
	if canBeMet && onlyAllowanceExceeds {
		return "met if no unobserved failure"
	}
	return goalWord(y.Goal, met, missed)
}

// goalWord names the verdict on a goal. A goal of 0 means that there is none.
func goalWord(goal float64, met, missed bool) string {
	if goal == 0 {
		return "none"
	}
	return verdictWord(met, missed)
}

func verdictWord(met, missed bool) string {
	switch {
	case met:
		return "met"
	case missed:
		return "missed"
	}
	return "undecided"
}

// yearAnswer returns the first paragraph: the estimate, the verdict, the largest uncertainty, the top
// cause and the leading caveats. Advice that is also a caveat's remedy appears only once.
func yearAnswer(all []OneYear, caveats ...caveat.Caveat) string {
	sentences := slices.Concat(yearOpening(all), uncertaintySentences(all), topCauseSentences(all))
	if best := bestYear(all); best.Unmodelled() { // the reason must come before any number
		sentences = slices.Concat(caveat.List(caveats).Only(caveat.OtherArchitecture).Sentences(), yearOpening(all))
	}
	leading, _ := caveat.List(caveats).Split()
	further := slices.DeleteFunc(leading.Sentences(), func(s string) bool { return slices.Contains(sentences, s) })
	return strings.Join(append(sentences, further...), " ")
}

// yearOpening returns the estimate and the verdict, after a warning if the command was interrupted.
func yearOpening(all []OneYear) []string {
	if bestYear(all).Interrupted {
		return slices.Insert(yearFindings(all, true), 0, interruptedNote)
	}
	return yearFindings(all, true)
}

// yearFindings returns the sentences on the estimate, with or without the verdict on the goal.
func yearFindings(all []OneYear, withVerdict bool) []string {
	best := bestYear(all)
	sentences := []string{unmetExpectations(all) + best.downtimeSoFar() + best.availabilitySentence() + withVariant(best, all) + "."}
	if best.missingCallsSentence() != "" {
		sentences = slices.Insert(sentences, 0, best.missingCallsSentence())
	}
	if best.Goal > 0 && withVerdict {
		of := ""
		if best.YieldOnly && best.asyncWorkAddsDowntime() {
			of = " for responses alone"
		}
		sentences = append(sentences, fmt.Sprintf("The goal of %.10g%%%s is %s.", 100*best.Goal, of, goalVerdicts(all, best.Goal)))
	}
	if deciding := decidingInputRanges(best); deciding != nil {
		sentences = append(sentences, "That depends on your guess of "+words.List(deciding, "and")+".")
	}
	return sentences
}

// decidingInputRanges names the inputs given as ranges, such as repair: 1h..4h, within which the verdict
// changes.
func decidingInputRanges(y OneYear) (names []string) {
	for _, r := range y.Ranges {
		if r.Flip != nil {
			names = words.Once(names, rangedInputName(r))
		}
	}
	return names
}

// goalVerdicts groups the variants by verdict: met in variants "a" and "b", and missed in variant "c".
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

// risks prints the table of failure modes, their total, and the allowance for unobserved failures.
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
	bad, omitted := downtimeAndAllowance(r)
	rows = append(rows, table.Row{"all", "", bad, share(r.BadMinutes.Value)})
	if y.responsesOnly != nil { // the total also counts incomplete asynchronous work
		rows = append(rows, table.Row{"of which failed requests", "", formatEstimate(y.responsesOnly.BadMinutes, budgetRoundingLimits(r)...), share(y.responsesOnly.BadMinutes.Value)})
	}
	unseen := table.Row{neverSeen, "", "up to " + omitted, ""}
	if r.OmittedIsCalm {
		unseen[0] = neverSeenCalm
	}
	// If the goal is missed anyway, the allowance's share of the error budget is omitted.
	if onlyConfirms := r.Missed && len(r.Modes) > 0; r.Goal > 0 && !onlyConfirms {
		unseen[3] = share(r.Omitted.BadMinutes)
	}
	const frequencyColumn, shareColumn = 1, 3 // dropped if the terminal is too narrow
	p.fitTable(append(rows, unseen), shareColumn, frequencyColumn)
}

func rangedInputName(r year.Range) string { return strings.TrimPrefix(r.Path, "faults.") }

// ranges prints the downtime and the verdict at both ends of each input given as a range.
func (p *Page) ranges(y OneYear, unit string) {
	rows := []table.Row{{"varying one range at a time", columnTitle(unit), "goal"}}
	for _, r := range y.Ranges {
		for _, end := range []year.Trial{r.Low, r.High} {
			if end.BadMinutes != nil {
				name := fmt.Sprintf("%s %s instead of %s", rangedInputName(r), end.Value, r.Middle.Value)
				rows = append(rows, table.Row{name, formatEstimate(*end.Judged(), budgetRoundingLimits(y.Result)...), y.verdict(*end.Judged(), end.Met, end.Missed)})
			}
		}
	}
	if len(rows) > 1 {
		const goalColumn = 2 // dropped if the terminal is too narrow
		p.fitTable(rows, goalColumn)
	}
}

// inputRangeNotes says at which value of each range the verdict changes, and why any end of a range has no
// estimate.
func inputRangeNotes(y OneYear) (notes []string) {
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
			notes = append(notes, fmt.Sprintf("The goal is missed if %s is %s about %s.", rangedInputName(r), side, at))
		}
		for _, end := range []year.Trial{r.Low, r.High} {
			if end.BadMinutes == nil {
				reasons, lacking[end.Why] = words.Once(reasons, end.Why), append(lacking[end.Why], rangedInputName(r)+" "+end.Value)
			}
		}
	}
	for _, why := range reasons {
		notes = append(notes, fmt.Sprintf("No estimate for %s: %s.", words.List(lacking[why], "and"), why))
	}
	return notes
}

// yearNotes returns the notes below the table of variant y: the error budget, the variation between years,
// the failure rates that --assume-rates supplied, how far rates must change to reverse the verdict, and the
// evidence. y and all must come from judgedYears.
func yearNotes(y OneYear, all []OneYear, unit string) (notes []string) {
	note := func(format string, args ...any) { notes = append(notes, fmt.Sprintf(format, args...)) }
	if y.Unknown.What != "" { // the estimate may be far off, and so may all that follows from it
		y.Years.Bad, y.Flips, y.PossibleFlips = 0, nil, nil
	}
	isIncomplete := y.Unknown.What != "" || y.NoAllClear != ""
	if y.Goal > 0 && isIncomplete {
		note("The error budget is %s %s.", printedBudget(y.Budget, all), unit)
	} else if y.Goal > 0 {
		note("The error budget is %s %s. %g%% of years stay within it.", printedBudget(y.Budget, all), unit, math.Floor(1000*y.Years.Meeting)/10)
	}
	if limits := budgetRoundingLimits(y.Result); y.Years.Bad > 0 {
		note("A typical year has %s %s. One year in 20 has more than %s.", rough(y.Years.Median, limits...), unit, rough(y.Years.Bad, limits...))
	}
	notes = slices.Concat(notes, assumedNotes(y.Assumed), assumedBreakEvenNotes(y), sensitivityNotes(y), lossAndExpectationNotes(y), stressTestNotes(y.Result))
	undecided := y.Goal > 0 && !y.Met && !y.Missed && !y.Interrupted
	adviceInOpening := y.undecidedResult() != nil || y.adviceRepeatsMissingCalls()
	if undecided && !adviceInOpening {
		note("%s", cmp.Or(y.Advice, "A larger --budget narrows the confidence interval, and lowers the allowance for unobserved failures."))
	}
	note("95%% confidence intervals, from %s trials (simulated incidents). More: nines explain risks", words.Grouped(y.Episodes))
	return notes
}

// sensitivityNotes says at which failure rate, or share of common-cause failures, the verdict would
// change. It is silent if one of the user's own ranges changes the verdict, which inputRangeNotes reports.
func sensitivityNotes(y OneYear) (notes []string) {
	const notesMax = 2 // keeps the output short; the JSON has all
	if y.Goal == 0 || decidingInputRanges(y) != nil {
		return nil
	}
	opposite := "missed"
	if y.BadMinutes.Value > y.Budget {
		opposite = "met"
	}
	for _, f := range y.Flips[:min(notesMax, len(y.Flips))] {
		point := "The goal would be %s if %q occurred about %s times a year instead of %s."
		span := "Downtime may equal the error budget if %q occurs %s to %s times a year instead of %s."
		scale := 1.0
		if f.Input == "together" {
			point = "The goal would be %s if fault %q had together: %s%% instead of %s%%."
			span = "Downtime may equal the error budget if fault %q has together: %s%% to %s%% instead of %s%%."
			scale = 100 // percent
		}
		switch at, now := rough(scale*f.At), rough(scale*f.Now); {
		case isBreakEvenRange(f.At, f.Margin):
			notes = append(notes, fmt.Sprintf(span, f.Fault, rough(scale*(f.At-f.Margin)), at, now))
		case at != now:
			notes = append(notes, fmt.Sprintf(point, opposite, f.Fault, at, now))
		}
	}
	notes = append(possibleFlipNotes(y), notes...)
	return notes[:min(notesMax, len(notes))]
}

// possibleFlipNotes warns of a fault that may use up the error budget sooner than any with a known break-even rate.
func possibleFlipNotes(y OneYear) []string {
	if len(y.PossibleFlips) == 0 {
		return nil
	}
	f := y.PossibleFlips[0]
	if slices.ContainsFunc(y.Flips, func(known year.Flip) bool { return (known.At-known.Margin)/known.Now <= f.At/f.Now }) {
		return nil
	}
	const note = "Failure modes that were not simulated may exceed the error budget if %q occurs over %s times a year instead of %s."
	return []string{fmt.Sprintf(note, f.Fault, rough(f.At), rough(f.Now))}
}
