package experiments

import (
	"cmp"
	"errors"
	"slices"

	"nines/nodes/ask"
	"nines/sim"
	"nines/sim/dist"
	"nines/workloads/history"
)

// A run keeps its operations in one of three ways:
//
//	gathered  not at all: measures add them up as it goes (Scenario.Gathers)
//	entries   how each one went
//	histories each one in full (Scenario.KeepsHistories), packed if Scenario.Compact allows it

// Operations returns how many the loads will ask for on average. For closed clients that is the
// least: as if each waited for its deadline every time.
func (s *Scenario) Operations() (sum float64) {
	for i := range s.Loads {
		l := &s.Loads[i]
		sum += l.Expected()
		if l.Closed != nil && l.To != sim.Never {
			sum += s.closedOperations(l, l.Deadline.Seconds())
		}
	}
	return sum
}

// closedOperations returns how many operations a closed load asks for if each takes so long.
func (s *Scenario) closedOperations(l *Load, seconds float64) float64 {
	if l.Closed.Think != nil {
		seconds += max(0, l.Closed.Think.Mean()/1e9)
	}
	if !(seconds > 0) {
		return 0
	}
	return float64(float64(l.Closed.Clients) * max(0, min(l.To, s.Window.End()).Sub(l.From).Seconds()/seconds-1))
}

// Long tells whether a run has more operations than it keeps without need.
func (s *Scenario) Long() bool { return s.Operations() > float64(cmp.Or(s.Cap, OperationsMax)) }

// Gathers tells whether Run computes the measures as it goes, and keeps no operations. Counts and means
// are the same then, and percentiles are the same within the Resolution.
func (s *Scenario) Gathers() bool { return !s.Traced && s.Long() && s.Ungathered() == nil }

// Ungathered returns the measures for which a run must keep its operations.
func (s *Scenario) Ungathered() (all []Expression) {
	for _, e := range s.expressions() {
		if !e.Gatherable() && !slices.ContainsFunc(all, func(have Expression) bool { return have.Text == e.Text }) {
			all = append(all, e)
		}
	}
	return all
}

// expressions returns the measures, and those of the series.
func (s *Scenario) expressions() []Expression {
	all := slices.Clone(s.Measures)
	for _, series := range s.Series {
		all = append(all, series.Expression)
	}
	return all
}

// Gatherable tells whether a run can compute the measure as it goes.
func (e Expression) Gatherable() bool { return e.Measure.Gather != nil && !e.Measure.Histories }

// Approximate tells whether runs know a measure only within the Resolution.
func (s *Scenario) Approximate(e Expression) bool {
	return e.Measure.Summed != nil && e.Args["percentile"] != "" && s.Gathers()
}

// packs tells whether Run keeps histories on shelves.
func (s *Scenario) packs() bool {
	needsLists := func(e Expression) bool { return e.Measure.Histories && !e.Measure.Compact }
	return s.Compact && !s.Traced && s.KeepsHistories() && !slices.ContainsFunc(s.expressions(), needsLists)
}

// Start is Build for a world that will only be run to its end and observed, once. It keeps
// no more than the measures need, so its journals may be empty.
func (s *Scenario) Start(o sim.Options) *World {
	w := s.newWorld()
	if w.Scenario.Gathers() {
		w.gathering = w.Scenario.newGathering()
	}
	w.packs = w.Scenario.packs()
	return w.build(o)
}

// Gathering returns what the run gathers; nil if it keeps its operations. A kind of system that
// keeps something for each request then feeds the tallies of its measures instead.
func (w *World) Gathering() *Gathering { return w.gathering }

// prepare tells a new journal what to keep. So many operations are expected.
func (w *World) prepare(a Asking, ofLoad bool, expected float64) {
	switch {
	case w.gathering != nil:
		w.gathering.listen(a, ofLoad)
	case w.packs && !a.Journal.Brief:
		shelf := history.NewShelf(a.From)
		w.shelves[a.Journal] = shelf
		a.Journal.Pass(true, func(number int64, _ *ask.Entry, r *ask.Record) { shelf.Put(number, r) })
	}
	a.Journal.Expect(expected)
}

// settle lets a run that gathers count what it can. Each time costs as much as there are items
// that wait, so it is done the less often the more there are.
func (w *World) settle() {
	const least = 1 << 14 // events
	if done := w.Engine.Processed(); w.gathering != nil && done >= w.settleAt {
		w.settleAt = done + uint64(max(least, 2*w.gathering.settle(w, w.Engine.Now())))
	}
}

const operationsLimit = "operations"

// remedy says what to do if closed clients have asked for more than a run keeps.
func (s *Scenario) remedy(err error) string {
	if limit, ok := errors.AsType[*sim.LimitError](err); !ok || limit.Limit != operationsLimit || !s.hasClosed() {
		return ""
	}
	return "\nthe closed-loop clients sent more requests than could be predicted before the run: increase `think`, " +
		"shorten the run, or use an open-loop workload (`open`), which has a much higher limit"
}

func (s *Scenario) hasClosed() bool {
	return slices.ContainsFunc(s.Loads, func(l Load) bool { return l.Closed != nil })
}

// bounds returns how many operations and events a run may have.
func (w *World) bounds() (operations int64, events uint64) {
	const eventsEach = EventsMax / OperationsMax
	expected, most := w.Scenario.Operations(), float64(KeptMax)
	if w.gathering != nil {
		most = GatheredMax
	}
	expected = min(expected, most)
	events = uint64(dist.Saturate(max(EventsMax, float64(expected*eventsEach))))
	if w.gathering != nil {
		return 2 * GatheredMax, events
	}
	// Open loads may ask for more than their average, and closed ones for much more than their least.
	operations = dist.Saturate(max(OperationsMax, float64(1.01*expected)))
	if expected > OperationsMax && w.Scenario.hasClosed() {
		operations = max(operations, KeptMax)
	}
	return operations, events
}
