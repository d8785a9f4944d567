package present

import (
	"fmt"
	"slices"

	"nines/experiments/internal/platform/digits"
	"nines/experiments/year"
	"nines/sim/words"
)

// This file words the two results of a yearly estimate. The main one counts responses. Fulfilled also
// requires their asynchronous work to complete, and decides the goal unless that is YieldOnly; Judged
// returns the deciding one.
//
// BadMinutes is the yearly downtime. Omitted is the allowance for failures too rare to appear in the
// trials. Rules are the expectations other than the availability goal. Episodes counts trials, each one
// simulation of a failure mode. Unknown.What names something that matters but was not simulated. NoAllClear
// is set if the scenario may lack calls between services, which rules out "met".

// The units in which a year is reported. Both are weighted by the share of requests affected.
const (
	downtimeUnit    = "minutes of downtime"
	unfulfilledUnit = "minutes of unfulfilled work" // also counts asynchronous work that does not complete
)

// columnTitle abbreviates a unit, so that a table fits into 80 columns.
func columnTitle(unit string) string {
	if unit == downtimeUnit {
		return "downtime, min/year"
	}
	return "unfulfilled, min/year"
}

// asyncWorkAddsDowntime reports whether counting asynchronous work changes the printed minutes. If not, the output
// mentions only availability.
func (y OneYear) asyncWorkAddsDowntime() bool {
	limits := budgetRoundingLimits(y.Result)
	return y.Fulfilled != nil && formatEstimate(y.Fulfilled.BadMinutes, limits...) != formatEstimate(y.BadMinutes, limits...)
}

// countsAsyncWork reports whether the numbers that decide the goal differ from those of the responses alone.
func (y OneYear) countsAsyncWork() bool { return y.asyncWorkAddsDowntime() && !y.YieldOnly }

// judgedYears returns copies of the variants whose Result holds the numbers that decide the goal, and the
// unit of those numbers. Where that is completed work, the availability moves to the field responsesOnly.
func judgedYears(all []OneYear) ([]OneYear, string) {
	all, unit := slices.Clone(all), downtimeUnit
	for i, y := range all {
		if y.countsAsyncWork() {
			work := *y.Fulfilled
			work.Met, work.Missed, work.Advice, work.Rules = y.Met, y.Missed, y.Advice, y.Rules
			all[i].Result, all[i].Years = &work, y.FulfilledYears // Years: the variation from year to year
			all[i].responsesOnly = y.Result
			unit = unfulfilledUnit
		}
	}
	return all, unit
}

// availabilitySentence says how many requests succeed, and how many are fulfilled if that differs.
func (y OneYear) availabilitySentence() string {
	switch {
	case y.asyncWorkAddsDowntime():
		return fmt.Sprintf("%s of a year's requests succeed within the deadline, and %s are fulfilled (completed, including asynchronous work)", availabilityOrBounds(y.Result, "Between"), availabilityOrBounds(y.Fulfilled, "between"))
	case y.BadMinutes.High == 0 && (y.Met || y.Goal == 0):
		return fmt.Sprintf("No request failed in %s trials", words.Grouped(y.Episodes))
	}
	return availabilityOrBounds(y.Result, "Between") + " of a year's requests succeed"
}

// isFarBelowUpperBound reports whether there is no verdict, and the estimate is so far below its upper bound
// that printing it as the result would mislead.
func isFarBelowUpperBound(r *year.Result) bool {
	const boundRatio = 10 // heuristic: an order of magnitude
	open := !r.Met && !r.Missed && (r.Goal > 0 || r.Unknown.What != "")
	return open && boundRatio*r.BadMinutes.Value <= r.BadMinutes.High
}

// downtimeSoFar returns a sentence with the estimate, and a trailing space, if availabilityOrBounds prints only
// bounds. Otherwise it returns "".
func (y OneYear) downtimeSoFar() string {
	r := y.Judged()
	hasEstimate := len(r.Modes) > 0 && r.BadMinutes.Value > 0
	if !hasEstimate || !isFarBelowUpperBound(r) {
		return ""
	}
	return fmt.Sprintf("The failure modes simulated so far cause about %s minutes of downtime a year. ", rough(r.BadMinutes.Value, budgetRoundingLimits(r)...))
}

// availabilityOrBounds formats the availability of r. If isFarBelowUpperBound(r), it gives only bounds,
// which include the allowance for unobserved failures and follow the word between (capitalized or not).
func availabilityOrBounds(r *year.Result, between string) string {
	a := r.Availability
	if !isFarBelowUpperBound(r) {
		return formatAvailability(a, roundingLimits(r.Goal)...)
	}
	low := max(0, a.Low-r.Omitted.BadMinutes/year.Minutes)
	d := digits.ForPercent(decimals(100*(1-low)), roundingLimits(r.Goal), low, a.High)
	return fmt.Sprintf("%s %.*f%% and %.*f%%", between, d, 100*low, d, 100*a.High)
}

// Verdict reports whether the goal or any expectation is missed, and whether any is undecided. Both can be
// true.
func (y OneYear) Verdict() (missed, undecided bool) {
	missed, undecided = y.Missed, y.Goal > 0 && !y.Met && !y.Missed
	for _, r := range y.Rules {
		isOpen := !r.Met && !r.Missed
		missed = missed || r.Missed
		undecided = undecided || isOpen
	}
	isWithheld := y.NoAllClear != "" && !missed
	return missed, undecided || isWithheld
}

// missingCallsSentence returns the opening sentence of a result that cannot be "met" because the scenario may lack
// calls. It is empty if something is missed, since further dependencies would not change that.
func (y OneYear) missingCallsSentence() string {
	if missed, _ := y.Verdict(); missed {
		return ""
	}
	return undecidedBecause(y.NoAllClear)
}

// undecidedBecause turns a reason into a sentence. It returns "" if there is no reason.
func undecidedBecause(reason string) string {
	if reason == "" {
		return ""
	}
	return "Undecided: " + reason + "."
}

// adviceRepeatsMissingCalls tells whether the advice only repeats that calls may be missing.
func (y OneYear) adviceRepeatsMissingCalls() bool {
	return y.NoAllClear != "" && y.undecidedResult() == nil
}

// unmetExpectations returns a sentence, with a trailing space, for each expectation that is missed or
// undecided.
func unmetExpectations(all []OneYear) (text string) {
	for _, y := range all {
		with := withVariant(y, all)
		for _, r := range y.Rules {
			checkedPerTrial := r.Share == nil && r.Mean == nil // not a bound on a yearly percentage or mean
			if r.Missed && checkedPerTrial {
				text += fmt.Sprintf("The invariant %s is broken in %s of %s trials%s. ", r.Text, words.Grouped(r.Broken), words.Grouped(r.Episodes), with)
			} else if !r.Met {
				text += fmt.Sprintf("The expectation %s is %s%s. ", r.Text, verdictWord(r.Met, r.Missed), with)
			}
		}
	}
	return text
}

// lossAndExpectationNotes reports how often data is lost, and the evidence for the verdict on each
// expectation.
func lossAndExpectationNotes(y OneYear) (notes []string) {
	if y.Losses > 0 {
		note := fmt.Sprintf("Acknowledged data is lost about %s times a year.", y.lossRate())
		if countsLostWork := y.responsesOnly != nil && len(y.Modes) > 0; !countsLostWork {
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
			notes = append(notes, fmt.Sprintf("%s is %s, with %s.", r.Text, verdictWord(r.Met, r.Missed), formatAvailability(*r.Share, roundingLimits(r.Limit)...)))
		case r.Mean != nil:
			notes = append(notes, fmt.Sprintf("%s is %s by its yearly mean.", r.Text, verdictWord(r.Met, r.Missed)))
		case r.Met:
			notes, held = append(notes, fmt.Sprintf("%s held in all %s trials.", r.Text, words.Grouped(r.Episodes))), true
		}
	}
	noLossObserved := y.Losses == 0 && y.LossInterval != nil
	if held && noLossObserved {
		notes = append(notes, fmt.Sprintf("The trials cannot rule out up to %s data losses a year.", rough(y.LossInterval.High)))
	}
	return notes
}
