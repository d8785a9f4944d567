package present

import (
	"fmt"

	"nines/experiments/internal/scenarios/rates"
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
	case factor > 1:
		return []string{fmt.Sprintf(flipsAt, "missed", roughFactor(factor))}
	case factor > 0:
		return []string{fmt.Sprintf(flipsAt, "met", roughFactor(factor))}
	}
	return nil
}
