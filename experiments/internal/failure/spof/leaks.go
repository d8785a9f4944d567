package spof

import (
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/failure/trial"
	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/resilience/guard"
	"nines/sim"
)

// This file decides when a run need not wait for a leak any longer. A call without a time limit may hang
// for ever, and keep a thread, a permit or a connection. A Level is such a resource. Levels alone
// cannot end the wait, for two reasons:
//
//   - One that stays flat could still fill, however long it has been watched.
//   - Each overdue request counts against every level of its system, so the count rises past the limit
//     without end. It does not tell which of the levels are really full.
//
// The journals of the calls can. An Asking is all that a workload or system has asked of one system.

// Heuristics for the evidence that calls give.
const (
	// callsPerMachine of the system that is called must have ended, of each operation. A dead machine
	// with a tenth of its fair share then gets one of them with a probability of 99%.
	callsPerMachine = 50

	// A level is full on every machine once overfill times its limit hang, and fewHung more.
	overfill = 2
	fewHung  = 20

	// hungDivisor: a call counts as hung after this fraction of the steady state, a quarter.
	hungDivisor = 4
)

// openLeak returns the leak that the run must still wait for, or the zero Leak.
func (p *pairedRun) openLeak() trial.Leak {
	leak := p.run.driver.Leak()
	isFilling := leak.Rising && !leak.UsedUp
	from := p.steadyFrom(p.expired)
	if leak.System == "" || isFilling || from >= p.now() {
		return leak
	}
	calls := p.examineCalls(from)
	// A journal does not show an operation that is too rare to have come, so the first run takes some time anyway.
	isTooEarly := p.first == nil && !p.spentShareOf(studyEventsCheap)
	switch {
	case calls.rareOnesHang && !leak.UsedUp:
		leak.Rising = true // its steps are so far apart that it looks flat
		return leak
	case calls.stillHang:
		return leak
	case calls.tooFew || isTooEarly:
		leak.Rising = false // only the count does, past the limit
		return leak
	}
	return trial.Leak{}
}

// callEvidence is what the journals show of a steady state.
type callEvidence struct {
	stillHang    bool // calls hang that may yet fill a level
	tooFew       bool // some that could meet the failure are so rare that they may begin to hang later
	rareOnesHang bool // some of those have hung, and too few have ended since to show that this is over
}

// examineCalls looks at the steady state that began at the given time.
func (p *pairedRun) examineCalls(from sim.Time) (e callEvidence) {
	to := p.now() - (p.now()-from)/hungDivisor
	exposed := p.exposedSystems()
	for _, a := range p.run.world.Askings() {
		calls := tallyCalls(a.Journal, from, to)
		if calls.hungBefore >= overfill*p.largestLimit(a)+fewHung {
			continue // whatever these calls can fill was full when the steady state began
		}
		machines := max(1, int64(len(p.run.world.System(a.To).Members())))
		areRare := exposed[a.To] && calls.fewestEnded < callsPerMachine*machines
		e.stillHang = e.stillHang || calls.hungWithin > 0
		e.tooFew = e.tooFew || areRare
		e.rareOnesHang = e.rareOnesHang || areRare && calls.hungBefore+calls.hungWithin > 0
	}
	return e
}

// exposedSystems returns those that have lost a machine, and those that use them, directly or not.
func (p *pairedRun) exposedSystems() map[string]bool {
	w := p.run.world
	var lost []*nodes.Node
	for _, id := range slices.Concat(w.Episodes[0].Targets...) {
		lost = append(lost, w.Cluster.Node(id).Tenants()...)
	}
	exposed := make(map[string]bool)
	for range p.stage.Systems { // no chain is longer
		for _, system := range p.stage.Systems {
			isHit := slices.ContainsFunc(lost, func(n *nodes.Node) bool { return strings.HasPrefix(n.Name(), system.Name+".") })
			usesExposed := slices.ContainsFunc(system.Uses(), func(name string) bool { return exposed[name] })
			exposed[system.Name] = isHit || usesExposed
		}
	}
	return exposed
}

// largestLimit returns that of the levels at either end of some calls.
func (p *pairedRun) largestLimit(a experiments.Asking) (limit int64) {
	for _, name := range []string{a.From, a.To} {
		if p.stage.System(name) == nil { // a workload
			continue
		}
		for _, level := range p.run.world.Levels(name, p.now(), p.deadline) {
			limit = max(limit, level.Limit)
		}
	}
	return limit
}

// callTally counts the calls of a journal by when they began, relative to a span.
type callTally struct {
	hungBefore, hungWithin int64 // they are still under way
	fewestEnded            int64 // within the span, of the operation that has the fewest
}

func tallyCalls(journal *ask.Journal, from, to sim.Time) (t callTally) {
	type operation struct {
		verb     *ask.Verb
		endpoint *ask.Endpoint
	}
	var seen []operation
	var ended []int64
	for i := range journal.Entries {
		e := &journal.Entries[i]
		o := operation{e.Verb, e.Endpoint}
		if !slices.Contains(seen, o) {
			seen, ended = append(seen, o), append(ended, 0)
		}
		switch {
		case e.Invoke >= to:
		case e.Ended == guard.UnderWay && e.Invoke < from:
			t.hungBefore++
		case e.Ended == guard.UnderWay:
			t.hungWithin++
		case e.Invoke >= from && e.Ended != guard.Refused: // an open circuit breaker will let others through
			ended[slices.Index(seen, o)]++
		}
	}
	if ended != nil {
		t.fewestEnded = slices.Min(ended)
	}
	return t
}
