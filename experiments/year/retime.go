package year

import (
	"slices"
	"time"

	"nines/experiments"
)

// Once a phase is steady, its length changes nothing that is simulated, only the time that is
// skipped. So an episode also tells the outcome of the same faults with other repair times.

// timing is how the outcome of an episode depends on the length of one phase in one of its runs.
type timing struct {
	from, to int           // the changes that begin and end it
	steady   time.Duration // after so long; Endless if it cannot have another length

	bad, skipped, unfilled float64 // that each further second adds
}

// noteSkip notes that the rest of a phase, which had so much time left when it became steady, is skipped.
func (p *phase) noteSkip(left time.Duration, share float64) {
	if len(p.timings) > 0 && p.outlook.Cycle == 0 {
		t := &p.timings[len(p.timings)-1]
		t.steady, t.bad = p.phaseLength-left, float64((share-p.usual.share())*p.worth(time.Second))
		t.skipped, t.unfilled = 1, oneIf(p.sure)
	}
}

// retimable tells whether skipped time adds nothing to the episodes but failed requests and backlog.
func (s *Study) retimable() bool {
	return s.followed == nil && s.mistakes == nil && s.day == 0 && s.retention == experiments.Endless &&
		!slices.ContainsFunc(s.Rules, func(x experiments.Expectation) bool { return s.poolOf(x).goal > 0 })
}

// retimed returns the outcome that an episode would have had with the times of another, whose
// changes come in the same order. It fails if a phase would have ended before it was steady.
func (e *episode) retimed(other *episode) (o outcome, ok bool) {
	if !e.elastic {
		return o, false
	}
	o, old, changes := e.outcome, e.changes(), other.changes()
	for _, t := range e.timings {
		length := changes[t.to].at - changes[t.from].at
		longer := (length - (old[t.to].at - old[t.from].at)).Seconds()
		if longer != 0 && length < t.steady {
			return o, false
		}
		o.bad, o.skipped, o.backlog.unfilled = o.bad+float64(t.bad*longer), o.skipped+float64(t.skipped*longer), o.backlog.unfilled+float64(t.unfilled*longer)
	}
	o.skipped, o.backlog.unfilled = max(0, o.skipped), max(0, o.backlog.unfilled)
	o.extend([]backlog{o.backlog})
	o.round()
	return o, true
}
