package present

import (
	"cmp"
	"math"
	"slices"
	"strconv"

	"nines/experiments/internal/answer"
	"nines/experiments/year"
)

// This file chooses the rows of the table of failure modes, which the figure draws too. A risk is a fault with
// a failure rate, and its modes divide it by the machines that fail. A failure mode is a Meeting if its faults
// overlap, and Tried if it was simulated.

// These heuristics decide which failure modes get their own row.
const (
	usualModeRows = 4    // rows with which the output usually fits 24 lines
	majorShare    = 0.1  // of the total downtime; a mode above it always gets a row
	minorShare    = 0.01 // of the total downtime; an overlap of faults below it is negligible
)

// yearRow is a mode, or the sum of several. A sum has an already translated Name and no RiskName.
type yearRow struct {
	year.Mode
	parts      []year.Mode // of a sum
	noInterval bool        // a sum from an old folder, which has no confidence interval
}

// yearRows returns the rows of the table of failure modes: first the simulated modes by descending
// downtime, then those without a trial. In each group, minor modes are summed in a last row.
func (w wording) yearRows(r *year.Result) (rows []yearRow) {
	if len(r.Modes) == 0 {
		return w.storedRows(r)
	}
	named := namedModes(r)
	for _, tried := range []bool{true, false} {
		var others []year.Mode
		for i, m := range r.Modes {
			switch {
			case m.Tried != tried || isFaultFreeAndUp(m):
			case slices.Contains(named, i):
				rows = append(rows, yearRow{Mode: m})
			default:
				others = append(others, m)
			}
		}
		if others != nil {
			rows = append(rows, w.sumOfModes(others, r))
		}
	}
	for i := range rows {
		rows[i].BadMinutes = clampSmallNegative(rows[i].BadMinutes, r)
	}
	return rows
}

// isFaultFreeAndUp tells whether a mode is the time without any fault, and has no downtime.
func isFaultFreeAndUp(m year.Mode) bool { return answer.IsFaultFree(m) && m.BadMinutes.High == 0 }

// namedModes returns the indexes of the failure modes that get their own row. The top cause, all major
// causes and the largest uncertainty always do. Others fill the table up to usualModeRows rows.
func namedModes(r *year.Result) (named []int) {
	var lesser []int
	for i, m := range r.Modes {
		isDoubt := r.Doubt != nil && r.Doubt.Mode == i
		isMajor := math.Abs(m.BadMinutes.Value) > majorShare*r.BadMinutes.Value
		isTopCause := i == 0 && m.BadMinutes.Value > 0
		switch {
		case isDoubt, isMajor, isTopCause:
			named = append(named, i)
		case !isMinorOverlap(m.Risk, r) && !isFaultFreeAndUp(m):
			lesser = append(lesser, i)
		}
	}
	// A wide interval matters as far as it could use up the error budget.
	weight := func(i int) float64 {
		bad := r.Modes[i].BadMinutes
		return math.Abs(bad.Value)/cmp.Or(r.BadMinutes.Value, 1) + bad.High/cmp.Or(max(r.BadMinutes.High, r.Budget), 1)
	}
	slices.SortStableFunc(lesser, func(a, b int) int { return cmp.Compare(weight(b), weight(a)) })
	room := max(0, usualModeRows-len(named))
	if len(lesser) > room+1 { // there will be a row of others anyway
		lesser = slices.DeleteFunc(lesser, func(i int) bool { return weight(i) < majorShare })
	}
	return append(named, lesser[:min(room, len(lesser))]...)
}

// isMinorOverlap reports whether a row is about overlapping faults, and both its estimate and its upper
// bound are a small part of the total.
func isMinorOverlap(risk year.Risk, of *year.Result) bool {
	bad, all := risk.BadMinutes, of.BadMinutes
	return risk.Meeting && math.Abs(bad.Value) <= minorShare*all.Value && bad.High <= majorShare*all.High
}

// sumOfModes sums several failure modes into one row. Either all or none of them must have had trials. Adding
// their bounds gives a conservative confidence interval.
func (w wording) sumOfModes(some []year.Mode, of *year.Result) yearRow {
	if len(some) == 1 {
		return yearRow{Mode: some[0]}
	}
	sum := yearRow{Mode: year.Mode{Tried: some[0].Tried, LostIn: answer.LosingStores(some)}, parts: some}
	bad, onlyOverlaps := &sum.BadMinutes, true
	for _, m := range some {
		sum.PerYear += m.PerYear
		sum.Losses += m.Losses
		bad.Value += m.BadMinutes.Value
		bad.Low += m.BadMinutes.Low
		bad.High += m.BadMinutes.High
		onlyOverlaps = onlyOverlaps && m.Meeting
	}
	bad.High = max(bad.Value, min(bad.High, of.BadMinutes.High))
	switch count := strconv.Itoa(len(some)); { // the two sums of a table never have the same name
	case sum.Tried:
		sum.Name = w.say("{1} other modes", count)
	case onlyOverlaps:
		sum.Name = w.say("{1} fault combinations", count)
	default:
		sum.Name = w.say("{1} more modes", count)
	}
	return sum
}

// clampSmallNegative clamps negative downtime to 0. Overlapping outages have negative downtime, because
// their common time was counted twice. A large negative value stays, or the rows would visibly not add up.
func clampSmallNegative(e year.Estimate, of *year.Result) year.Estimate {
	const visibleMin = 0.5 // minutes; less disappears when totals are rounded
	if e.Value < -max(minorShare*of.BadMinutes.Value, visibleMin) {
		return e
	}
	return year.Estimate{Value: max(0, e.Value), Low: max(0, e.Low), High: max(0, e.High)}
}

// storedRows returns the rows that 1.0.0 and earlier releases showed. Their folders have only risks.
func (w wording) storedRows(r *year.Result) (rows []yearRow) {
	var times, small float64
	for _, risk := range r.Risks {
		switch {
		case isMinorOverlap(risk, r):
			times, small = times+risk.PerYear, small+risk.BadMinutes.Value
		case risk.PerYear > 0 || risk.BadMinutes.Value > 0:
			rows = append(rows, yearRow{Mode: year.Mode{Risk: risk, Tried: true}})
		}
	}
	if times > 0 {
		sum := year.Risk{Name: w.say("other faults at once"), PerYear: times, BadMinutes: year.Estimate{Value: small, Low: small, High: small}}
		rows = append(rows, yearRow{Mode: year.Mode{Risk: sum, Tried: true}, noInterval: true})
	}
	return rows
}
