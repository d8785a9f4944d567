package present

import (
	"slices"

	"nines/experiments/internal/failure/spof"
	"nines/experiments/internal/present/language"
)

// This file reports the stress test of nines spof, which briefly pauses (stalls) a service to see whether
// the system recovers. A failure is Fragile if it causes a lasting outage only with that test, and Unprovoked
// if the test was skipped.

// collapseWarning names the failures after which the stress test caused an overload collapse. It returns
// "" if no stress test did.
func (w wording) collapseWarning(r *spof.Result) (text string) {
	fragile := r.Fragile()
	switch {
	case r.Collapse != nil:
		text = w.say("Even with no failure, the system risks overload collapse: it did not recover from a stress test that briefly paused {1}.", w.quote(r.Collapse.Stalled))
	case len(fragile) > 0:
		text = w.say("If {1} fails, the system risks overload collapse: it did not recover from a stress test that briefly paused {2}.", w.lossName(fragile[0]), w.quote(fragile[0].Collapse.Stalled))
		fragile = fragile[1:]
	}
	if len(fragile) == 0 {
		return text
	}
	return language.Join(text, w.say("The same risk exists if {1} fails.", w.anyOf(fragile, namesInSentence)))
}

// flappingWarning names the losses after which a health check or circuit breaker may flap. It is empty if
// there are none.
func (w wording) flappingWarning(r *spof.Result) string {
	if losses := r.Flapping(); len(losses) > 0 {
		return w.say("If {1} fails, a health check or circuit breaker may flap and cause further outages.", w.anyOf(losses, namesInSentence))
	}
	return ""
}

// collapseClause returns the part of an "outcome" cell that reports overload collapse or flapping, or "".
func (w wording) collapseClause(l *spof.Loss) string {
	switch {
	case l.Collapse == nil && l.MayFlap:
		return w.say("may flap")
	case l.Collapse == nil:
		return ""
	case !l.Fragile():
		return w.say("overload collapse occurred")
	case l.Collapse.UntilReplaced:
		return w.say("risks overload collapse until pods are replaced")
	}
	return w.say("risks overload collapse")
}

// collapseNotes defines overload collapse if one was found, and names the failures that were not
// stress-tested.
func (w wording) collapseNotes(r *spof.Result) (texts []string) {
	if r.Collapse != nil || slices.ContainsFunc(r.Losses, func(l *spof.Loss) bool { return l.Collapse != nil }) {
		texts = append(texts, w.say("An overload collapse (metastable failure) sustains itself after its trigger has ended: try fewer retries, shorter queues or more machines."))
	}
	if untried := slices.DeleteFunc(slices.Clone(r.Losses), func(l *spof.Loss) bool { return !l.Unprovoked }); len(untried) > 0 {
		texts = append(texts, w.say("The stress test did not fit the simulation limit, so overload collapse is not ruled out if {1} fails.", w.anyOf(untried, namesInSentence)))
	}
	return texts
}
