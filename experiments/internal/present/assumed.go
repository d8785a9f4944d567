package present

import (
	"fmt"

	"nines/experiments/internal/failure/rates"
	"nines/sim/words"
)

// This file describes the failure rates that nines assumed where the scenario gave none. Unknown.What names
// something that matters but was not simulated.

// assumedNotes says which rates were assumed, in one sentence for all targets that share a rate.
func assumedNotes(all []rates.Assumption) (notes []string) {
	const targetsMax = 6 // keeps the note short; the JSON has all
	for _, alike := range groupedBy(all, func(a rates.Assumption) string { return a.MTBF + " " + a.MTTR }) {
		var targets []string
		for _, a := range alike {
			targets = words.Once(targets, a.Targets)
		}
		who := words.Some(targets, targetsMax)
		if len(targets) == 1 && targets[0] == "each(all)" {
			who = "each machine"
		}
		notes = append(notes, fmt.Sprintf("Assumed for %s: a failure every %s that lasts %s, on average.", who, alike[0].MTBF, alike[0].MTTR))
	}
	return notes
}

// assumedBreakEvenNotes says by which factor all assumed failure rates must change to reverse the verdict. y must
// come from judgedYears, so that it has the numbers that the goal applies to.
func assumedBreakEvenNotes(y OneYear) []string {
	const flipsAt = "The goal would be %s if all assumed failures occurred %s times as often."
	applies := len(y.Assumed) > 0 && y.Goal != 0
	isIncomplete := y.Unknown.What != "" || y.Interrupted
	switch factor := y.AssumedFactor; {
	case !applies || isIncomplete:
	case isBreakEvenRange(factor, y.AssumedMargin):
		return []string{assumedBreakEvenRange(y)}
	case factor > 1:
		return []string{fmt.Sprintf(flipsAt, "missed", roughFactor(factor))}
	case factor > 0:
		return []string{fmt.Sprintf(flipsAt, "met", roughFactor(factor))}
	}
	return nil
}

// isBreakEvenRange reports whether a break-even value must be shown as a range, because what was not
// simulated could lower it by more than "about" suggests.
func isBreakEvenRange(at, margin float64) bool {
	const tolerance = 0.2 // relative; year leaves a sampling error of about this size, too
	return margin > tolerance*at
}

func assumedBreakEvenRange(y OneYear) string {
	return fmt.Sprintf("Downtime may equal the error budget at %s to %s times the assumed failure rates.",
		roughFactor(y.AssumedFactor-y.AssumedMargin), roughFactor(y.AssumedFactor))
}
