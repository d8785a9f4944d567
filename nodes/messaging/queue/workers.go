package queue

import (
	"nines/nodes"
	"nines/nodes/ask"
	"nines/sim"
)

// workers are the callers of one incarnation of a machine. In a group they last for all its terms.
type workers struct {
	balanced    *ask.Caller  // leaves the choice of a machine to the called system
	connections []connection // one for each of Options.Consumers
	dialed      sim.Time     // since when consumers could connect, by the monotonic clock
}

// connection leads to one machine of the workers.
type connection struct {
	machine      nodes.ID
	caller       *ask.Caller // nil until the first delivery
	refusesUntil sim.Time    // by the monotonic clock
}

// dial returns the workers of a machine that has started at an instant; nil if they come by themselves.
func (o *Options) dial(env *nodes.Env, started sim.Time) *workers {
	if o.Dial == nil {
		return nil
	}
	w := &workers{balanced: o.Dial(env), dialed: started}
	if o.WorkerTimeout > 0 {
		w.balanced.Client = oneRound{Client: w.balanced.Client}
	}
	if o.Consumers != nil {
		for _, id := range o.Consumers.Machines() {
			w.connections = append(w.connections, connection{machine: id})
		}
	}
	return w
}

// callerOf returns that of a consumer; for nil, the balanced one.
func (q *Queue) callerOf(c *consumer) *ask.Caller {
	if c == nil {
		return q.workers.balanced
	}
	if c.caller == nil {
		c.caller = q.options.Consumers.Dial(q.env, c.machine)
		c.caller.Client = oneRound{c.caller.Client, c.connection}
	}
	return c.caller
}

// refuses tells whether the machine has just refused a connection, as one does that shuts down.
func (c *connection) refuses(env *nodes.Env) bool {
	return c.refusesUntil > 0 && env.Monotonic() < c.refusesUntil
}

func (w *workers) callers() []*ask.Caller {
	if w == nil {
		return nil
	}
	all := []*ask.Caller{w.balanced}
	for _, c := range w.connections {
		if c.caller != nil {
			all = append(all, c.caller)
		}
	}
	return all
}

func (w *workers) crashed() {
	for _, c := range w.callers() {
		c.Crashed()
	}
}

func (w *workers) keptCauses(keep func(sim.Cause)) {
	for _, c := range w.callers() {
		c.KeptCauses(keep)
	}
}

// oneRound is a client that gives up when all machines have refused. That of a store would go round
// them until the worker time-out, so the window would stay open, and a whole prefetch would spin.
type oneRound struct {
	ask.Client
	connection *connection // that notes refusals; may be nil
}

func (c oneRound) Next(now sim.Time, a *ask.Attempt, heard ask.Heard, m nodes.Message) ask.Step {
	if heard == ask.Refused && c.connection != nil {
		c.connection.refusesUntil = now.Add(refusedPause)
	}
	step := c.Client.Next(now, a, heard, m)
	wasRefused := (heard == ask.Refused || heard == ask.Answered) && a.Outcome == ask.Fail
	if step.Message == nil && wasRefused {
		return ask.Step{}
	}
	return step
}
