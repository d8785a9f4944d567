package experiments

import (
	"time"

	"nines/experiments/internal/verdicts/caveat"
	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/resilience/breaker"
	"nines/nodes/resilience/guard"
	"nines/sim"
)

// crowdedCall is a call with a bulkhead, and a breaker that ignores its rejections.
type crowdedCall struct {
	caller  string
	journal *ask.Journal
	breaker func(sim.Time) breaker.Breaker
}

// wouldOpen replays the calls of all machines to one breaker, with each rejection as a failure and
// each other call that was sent as a success.
func (c crowdedCall) wouldOpen() bool {
	b := c.breaker(sim.Start)
	for _, e := range c.journal.Since(sim.Start) {
		outcome := breaker.Success
		if e.Ended == guard.Crowded {
			outcome = breaker.Failure
		} else if e.Attempts == 0 {
			continue
		}
		permit, _ := b.Allow(e.Invoke)
		b.Record(e.Invoke, permit, outcome, 0)
		if b.State(e.Invoke) != breaker.Closed {
			return true
		}
	}
	return false
}

// noteCallerFacts records the facts that every load and every system with calls can have, for the run so far.
func (w *World) noteCallerFacts() {
	for _, c := range w.crowded {
		if c.wouldOpen() {
			w.NoteFact(c.caller, caveat.RejectionsFact, 1)
		}
	}
	noteBackoff := func(caller string, machine nodes.ID) {
		backoff := w.Cluster.HandshakeBackoff(machine)
		if backoff > 0 {
			w.NoteFact(caller, caveat.HandshakeFact, int64(backoff.Round(time.Second)/time.Second))
		}
	}
	for id := range nodes.ID(w.Network.Endpoints()) {
		noteBackoff(w.places[id].system, id)
	}
	for i, group := range w.Groups {
		for _, id := range group.Machines() {
			noteBackoff(w.Scenario.Loads[i].Name, id)
		}
	}
}
