package present

import (
	"fmt"
	"slices"

	"nines/experiments/internal/present/digits"
	"nines/experiments/year"
	"nines/sim/words"
)

// The units in which a year is reported. Both are weighted by the share of requests affected.
const (
	badMinutes         = "minutes of downtime"
	unfulfilledMinutes = "minutes of unfulfilled work" // also counts asynchronous work that does not complete
)

// columnTitle abbreviates a unit, so that a table fits into 80 columns.
func columnTitle(unit string) string {
	if unit == badMinutes {
		return "downtime, min/year"
	}
	return "unfulfilled, min/year"
}

// differs tells whether the fulfilled work shows other numbers than the answers.
func (y OneYear) differs() bool {
	limits := budgetLeft(y.Result, 0)
	return y.Fulfilled != nil && minutes(y.Fulfilled.BadMinutes, limits...) != minutes(y.BadMinutes, limits...)
}

// judgedYears returns the years with the numbers that decide their goals, and the name of those.
func judgedYears(all []OneYear) ([]OneYear, string) {
	all, unit := slices.Clone(all), badMinutes
	for i, y := range all {
		if y.differs() && !y.YieldOnly {
			work := *y.Fulfilled
			work.Met, work.Missed, work.Advice, work.Rules = y.Met, y.Missed, y.Advice, y.Rules
			all[i].Result, all[i].Years, all[i].answers, unit = &work, y.FulfilledYears, y.Result, unfulfilledMinutes
		}
	}
	return all, unit
}

// shares says how many requests succeed, and how many are fulfilled if that differs.
func (y OneYear) shares() string {
	switch {
	case y.differs():
		return fmt.Sprintf("%s of a year's requests succeed within the deadline, and %s are fulfilled (completed, including asynchronous work)", yearShare(y.Result, "Between"), yearShare(y.Fulfilled, "between"))
	case y.BadMinutes.High == 0 && (y.Met || y.Goal == 0):
		return fmt.Sprintf("No request failed in %s trials", words.Grouped(y.Episodes))
	}
	return yearShare(y.Result, "Between") + " of a year's requests succeed"
}

// mostlyUnobserved tells whether an answer is open, and its episodes have shown little of what it allows for.
func mostlyUnobserved(r *year.Result) bool {
	open := !r.Met && !r.Missed && (r.Goal > 0 || r.Unknown.What != "")
	return open && 10*r.BadMinutes.Value <= r.BadMinutes.High
}

// downtimeSoFar gives the estimate where yearShare has only bounds, with a space after it.
func (y OneYear) downtimeSoFar() string {
	r := y.Judged()
	if len(r.Modes) == 0 || !mostlyUnobserved(r) || r.BadMinutes.Value <= 0 {
		return ""
	}
	return fmt.Sprintf("The failure modes simulated so far cause about %s minutes of downtime a year. ", rough(r.BadMinutes.Value, budgetLeft(r, 0)...))
}

// yearShare prints an availability. Of a vague one it prints only the bounds, with what was never seen.
func yearShare(r *year.Result, between string) string {
	a := r.Availability
	if !mostlyUnobserved(r) {
		return availability(a, limitOrNone(r.Goal)...)
	}
	low := max(0, a.Low-r.Omitted.BadMinutes/year.Minutes)
	d := digits.ForPercent(decimals(100*(1-low)), limitOrNone(r.Goal), low, a.High)
	return fmt.Sprintf("%s %.*f%% and %.*f%%", between, d, 100*low, d, 100*a.High)
}

// Verdict tells whether the goal or a rule is missed, and whether one of them is undecided.
func (y OneYear) Verdict() (missed, undecided bool) {
	missed, undecided = y.Missed, y.Goal > 0 && !y.Met && !y.Missed
	for _, r := range y.Rules {
		missed, undecided = missed || r.Missed, undecided || !r.Met && !r.Missed
	}
	return missed, undecided || y.NoAllClear != "" && !missed
}

// withheld returns the sentence that an answer begins with if it has found nothing missed, and calls
// may be missing. Otherwise it is empty.
func (y OneYear) withheld() string {
	if missed, _ := y.Verdict(); missed {
		return ""
	}
	return undecidedBecause(y.NoAllClear)
}

// undecidedBecause is empty without a reason.
func undecidedBecause(reason string) string {
	if reason == "" {
		return ""
	}
	return "Undecided: " + reason + "."
}

// adviceIsSaid tells whether the advice only repeats that calls may be missing.
func (y OneYear) adviceIsSaid() bool { return y.NoAllClear != "" && y.doubted() == nil }

// ruleVerdicts returns a sentence for each rule that is not met, with a space after it.
func ruleVerdicts(all []OneYear) (text string) {
	for _, y := range all {
		with := withVariant(y, all)
		for _, r := range y.Rules {
			if r.Missed && r.Share == nil && r.Mean == nil {
				text += fmt.Sprintf("The invariant %s is broken in %s of %s trials%s. ", r.Text, words.Grouped(r.Broken), words.Grouped(r.Episodes), with)
			} else if !r.Met {
				text += fmt.Sprintf("The expectation %s is %s%s. ", r.Text, goalWord(1, r.Met, r.Missed), with)
			}
		}
	}
	return text
}

// ruleNotes tells of lost data, and of the evidence for the rules.
func ruleNotes(y OneYear) (notes []string) {
	if times := rough(y.Losses); y.Losses > 0 {
		if y.LossInterval != nil {
			times = minutes(*y.LossInterval)
		}
		note := fmt.Sprintf("Acknowledged data is lost about %s times a year.", times)
		if countsLostWork := y.answers != nil && len(y.Modes) > 0; !countsLostWork {
			note += " That is not counted as downtime."
		}
		notes = append(notes, note)
	}
	held := false
	for _, r := range y.Rules {
		switch {
		case r.Why != "":
			notes = append(notes, r.Text+" is undecided. "+r.Why)
		case r.Share != nil:
			notes = append(notes, fmt.Sprintf("%s is %s, with %s.", r.Text, goalWord(1, r.Met, r.Missed), availability(*r.Share, limitOrNone(r.Limit)...)))
		case r.Mean != nil:
			notes = append(notes, fmt.Sprintf("%s is %s by its yearly mean.", r.Text, goalWord(1, r.Met, r.Missed)))
		case r.Met:
			notes, held = append(notes, fmt.Sprintf("%s held in all %s trials.", r.Text, words.Grouped(r.Episodes))), true
		}
	}
	if held && y.Losses == 0 && y.LossInterval != nil {
		notes = append(notes, fmt.Sprintf("The trials cannot rule out up to %s data losses a year.", rough(y.LossInterval.High)))
	}
	return notes
}
