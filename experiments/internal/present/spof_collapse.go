package present

import (
	"slices"
	"strconv"

	"nines/experiments/internal/failure/spof"
)

// This file reports the stress test of nines spof, which briefly pauses (stalls) a service to see whether
// the system recovers. A spof.Loss is one simulated failure. It is Fragile if it causes a lasting outage
// only with that test, and Unprovoked if the test was skipped.

// collapseWarning names the failures after which the stress test caused an overload collapse. It returns
// "" if no stress test did.
func collapseWarning(r *spof.Result) string {
	switch fragile := r.Fragile(); {
	case r.Collapse != nil:
		text := "Even with no failure, the system risks overload collapse: it did not recover from a stress test that briefly paused " + strconv.Quote(r.Collapse.Stalled) + "."
		if len(fragile) > 0 {
			text += " The same risk exists if " + lossNamesWithOr(fragile, namesInSentence) + " fails."
		}
		return text
	case len(fragile) > 0:
		text := "If " + lossName(fragile[0]) + " fails, the system risks overload collapse: it did not recover from a stress test that briefly paused " + strconv.Quote(fragile[0].Collapse.Stalled) + "."
		if len(fragile) > 1 {
			text += " The same risk exists if " + lossNamesWithOr(fragile[1:], namesInSentence) + " fails."
		}
		return text
	}
	return ""
}

// flappingWarning names the losses after which a health check or circuit breaker may flap. It is empty if
// there are none.
func flappingWarning(r *spof.Result) string {
	if losses := r.Flapping(); len(losses) > 0 {
		return "If " + lossNamesWithOr(losses, namesInSentence) + " fails, a health check or circuit breaker may flap and cause further outages."
	}
	return ""
}

// collapseClause returns the suffix of an "outcome" cell that reports overload collapse or flapping, or
// "".
func collapseClause(l *spof.Loss) string {
	switch {
	case l.Collapse == nil && l.MayFlap:
		return "; may flap"
	case l.Collapse == nil:
		return ""
	case !l.Fragile():
		return "; overload collapse occurred"
	case l.Collapse.UntilReplaced:
		return "; risks overload collapse until pods are replaced"
	}
	return "; risks overload collapse"
}

// collapseNotes defines overload collapse if one was found, and names the failures that were not
// stress-tested.
func collapseNotes(r *spof.Result) (notes []string) {
	if r.Collapse != nil || slices.ContainsFunc(r.Losses, func(l *spof.Loss) bool { return l.Collapse != nil }) {
		notes = append(notes, "An overload collapse (metastable failure) sustains itself after its trigger has ended: try fewer retries, shorter queues or more machines.")
	}
	if untried := slices.DeleteFunc(slices.Clone(r.Losses), func(l *spof.Loss) bool { return !l.Unprovoked }); len(untried) > 0 {
		notes = append(notes, "The stress test did not fit the simulation limit, so overload collapse is not ruled out if "+lossNamesWithOr(untried, namesInSentence)+" fails.")
	}
	return notes
}
