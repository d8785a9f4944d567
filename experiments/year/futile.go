package year

import (
	"cmp"

	"nines/experiments/internal/failure/estimate"
	"nines/experiments/stats"
)

// This file foresees that a study will end with nothing but bounds. It only reads the estimate.

// The rule looks while so much of the budget is spent. Before, too few trials show their cost.
// Afterwards, there is little left to save.
const firstLook, lastLook = 1.0 / 8, 1.0 / 2

// givesUp tells whether the study ends although it has work left; see Options.GiveUp. unseen is the
// work of other points whose trials it has yet to take.
func (s *Study) givesUp(unseen int64) bool {
	const usefulShare = 0.75 // of further work, at best; the rest goes into repetitions and other modes
	budget, spent := float64(s.Options.Work), float64(s.Work())
	if s.GiveUp == nil || len(s.Rules) > 0 || spent < firstLook*budget || spent > lastLook*budget {
		return false
	}
	e := s.judged()
	needs := workToNarrow(e, s.usefulBound(e)) - float64(unseen)
	return needs > usefulShare*(budget-spent) && s.GiveUp(s.Result(stats.Confidence))
}

// usefulBound returns the minutes of downtime to which the doubt must fall before the estimate says anything.
func (s *Study) usefulBound(e *estimate.Estimate) float64 {
	const orderOfMagnitude, fiveNines = 10, 0.99999
	return max(orderOfMagnitude*e.Minutes, allowed(cmp.Or(s.Goal, fiveNines)))
}

// workToNarrow returns the least work after which no mode's doubt is above a bound, if further trials
// cost and find what those so far did.
func workToNarrow(e *estimate.Estimate, bound float64) (work float64) {
	const longSampleGain = 4 // a trial that is made for its requests gets so many times more for its work
	var events, trials float64
	for _, l := range e.Lines[1:] {
		events, trials = events+eventsOf(l), trials+float64(len(l.Samples))
	}
	for _, l := range e.Lines[1:] {
		forTrials := float64(trialsLacking(l, bound) * events / max(1, trials))
		forRequests := float64(eventsOf(l) * (l.Unsampled/bound - 1) / longSampleGain)
		work += max(forTrials, forRequests)
	}
	return work
}

// trialsLacking returns how many more trials a mode needs. Its doubt falls by the rule of three, and
// goes altogether once the mode has enough trials.
func trialsLacking(l *estimate.Line, bound float64) float64 {
	const ruleOfThree, enoughOfMeeting = 3, 16
	doubt, have, enough := l.Above+l.Untried, float64(len(l.Samples)), float64(l.Needed)
	if doubt <= bound {
		return 0
	}
	if have == 0 && l.Meeting() { // Needed is known only after the first
		enough = enoughOfMeeting
	}
	return max(0, min(enough, max(have, ruleOfThree)*doubt/bound)-have)
}

func eventsOf(l *estimate.Line) (events float64) {
	for i := range l.Samples {
		events += float64(l.Samples[i].Events)
	}
	return events
}
