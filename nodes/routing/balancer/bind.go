package balancer

import (
	"slices"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/sim"
)

// rejoin finds the target to which the request's connection is bound, in rotation or not.
func (r *relay) rejoin() bool {
	if r.balancer.options.Binds && r.exchange.Lasts() {
		r.balancer.randomizeStart()
	}
	to, bound, established := r.exchange.Bound()
	if r.established = established; bound {
		r.target = slices.Index(r.balancer.options.Targets, to)
		r.balancer.begin(r.target)
	}
	return bound
}

// carry lets a call to the target continue the connection of the request. A bound connection
// counts for least-connections as long as it is open.
func (r *relay) carry(call nodes.Alarm) {
	b, target := r.balancer, r.target
	if r.done != nil { // a sidecar has no connection to continue
		call.Over(nil, nodes.Query{})
		return
	}
	id := b.options.Targets[target]
	to, bound, _ := r.exchange.Bound()
	mustBind := b.options.Binds && (!bound || to != id)
	if mustBind && r.exchange.Bind(id, func() { b.pool.End(target) }) {
		b.pool.Begin(target)
	}
	r.exchange.Forward(call)
}

// reconnect ends a binding that has failed. A target that refuses an established connection is
// shutting down, and real clients then open another one without an error. It tells whether the
// request goes on in that way.
func (r *relay) reconnect(failure Failures) bool {
	if _, _, established := r.exchange.Bound(); failure&(Unconnected|Reset) != 0 || !established {
		r.exchange.Unbind()
	}
	if !r.established || failure != Unconnected {
		return false
	}
	b, left := r.balancer, r.target
	if !r.rejoin() && !r.pick([]int{left}, b.policy) {
		r.target = left
		return false
	}
	b.end(left, failure)
	r.established = false
	r.connect()
	return true
}

// Rejoin implements ask.Rejoiner.
func (c *direct) Rejoin(now sim.Time, a *ask.Attempt, machine nodes.ID) ask.Step {
	if b, counts := c.choice.(inCaller); counts {
		b.begin(slices.Index(c.machines, machine))
	}
	return ask.Step{To: machine, Message: c.codec.Request(&a.Operation, a.Until.Sub(now))}
}

// Spread implements ask.Rejoiner.
func (c *direct) Spread() {
	if b, balances := c.choice.(inCaller); balances {
		b.randomizeStart()
	}
}

// randomizeStart lets a round robin begin at a random target, once. Otherwise the first connection of every
// balancer would go to the same machine, in every run.
func (b *Balancer) randomizeStart() {
	if b.spun {
		return
	}
	b.spun = true
	draws := b.env.Draw("first connection")
	for range draws.Below(uint64(max(b.pool.Healthy(), 1))) {
		b.policy.Pick(b.pool, 0, &draws)
	}
}
