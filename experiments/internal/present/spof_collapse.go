package present

import (
	"slices"

	"nines/experiments/internal/verdicts/spof"
)

// collapseWarning names the losses after which the system can collapse. It is empty if it cannot.
func collapseWarning(r *spof.Result) string {
	switch fragile := r.Fragile(); {
	case r.Collapse != nil:
		text := "Even without a loss, the system can collapse: it did not recover from a brief stall of " + r.Collapse.Stalled + "."
		if len(fragile) > 0 {
			text += " It can also collapse without " + lossNames(fragile, 3) + "."
		}
		return text
	case len(fragile) > 0:
		text := "Without " + lossName(fragile[0]) + ", the system can collapse: it did not recover from a brief stall of " + fragile[0].Collapse.Stalled + "."
		if len(fragile) > 1 {
			text += " It can also collapse without " + lossNames(fragile[1:], 3) + "."
		}
		return text
	}
	return ""
}

// flappingWarning names the losses after which chance may cause further outages. It is empty if there are none.
func flappingWarning(r *spof.Result) string {
	if losses := r.Flapping(); len(losses) > 0 {
		return "Without " + lossNames(losses, 3) + ", a health check or breaker may flap and cause further outages."
	}
	return ""
}

// collapseClause is what the outcome of a loss says of a collapse, or of flapping.
func collapseClause(l *spof.Loss) string {
	switch {
	case l.Collapse == nil && l.MayFlap:
		return "; may flap"
	case l.Collapse == nil:
		return ""
	case !l.Fragile():
		return "; collapsed by itself"
	case l.Collapse.UntilReplaced:
		return "; can collapse until pods are replaced"
	}
	return "; can collapse"
}

// collapseNotes explains a collapse, and names the losses that were not provoked.
func collapseNotes(r *spof.Result) (notes []string) {
	if r.Collapse != nil || slices.ContainsFunc(r.Losses, func(l *spof.Loss) bool { return l.Collapse != nil }) {
		notes = append(notes, "A collapse is an overload that feeds itself: try fewer retries, shorter queues or more machines.")
	}
	if untried := slices.DeleteFunc(slices.Clone(r.Losses), func(l *spof.Loss) bool { return !l.Unprovoked }); len(untried) > 0 {
		notes = append(notes, "It was too costly to try whether the system can collapse without "+lossNames(untried, 3)+".")
	}
	return notes
}
