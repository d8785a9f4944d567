package workloads

import (
	"nines/nodes/ask"
	"nines/sim"
	"nines/sim/dist"
)

// readBack is a user who writes a key and then reads it.
type readBack struct {
	group       *Group
	cause       sim.Cause // of the read; it has the number of the write's arrival
	client, key uint64
}

// Answered schedules the read. It begins strictly after the write has ended, or the two
// would count as concurrent.
func (r *readBack) Answered(c *ask.Caller, o *ask.Operation, a *ask.Answer) {
	g := r.group
	g.Answered(c, o, a)
	s := g.draws.think.At(r.cause, 0)
	at := g.engine.Now().Add(max(1, dist.Delay(g.load.Open.ReadBack, &s)))
	if a.Outcome == ask.OK && at < g.load.To {
		g.engine.ScheduleAs(r.cause, at, r, sim.Event{Kind: g.arrival})
	}
}

// Handle sends the read.
func (r *readBack) Handle(*sim.Engine, sim.Event) {
	r.group.invoke(r.group.desks[0], ask.Operation{Client: r.client, Verb: ask.Read, Key: r.key}, r.group)
}
