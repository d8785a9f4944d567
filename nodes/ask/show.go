package ask

import (
	"nines/nodes/resilience/breaker"
	"nines/nodes/resilience/bulkhead"
	"nines/sim"
)

// BreakerState returns the state in which the last call left the circuit breaker; Closed if
// there is none. It does not ask the breaker, which may move on when it learns the time.
func (c *Caller) BreakerState() breaker.State {
	if c == nil || c.breaker == nil {
		return breaker.Closed
	}
	return c.breaker.state
}

// Waiting returns how many wait for their turn.
func (g *Gate) Waiting() int64 { return g.bulkhead.Waiting() }

// Breaker returns what a call would find at the circuit breaker now, if there is one that can tell.
// It changes nothing.
func (c *Caller) Breaker() (s breaker.Snapshot, ok bool) {
	if c.breaker == nil {
		return s, false
	}
	b, ok := c.breaker.Breaker.(interface {
		Snapshot(sim.Time) breaker.Snapshot
	})
	if ok {
		s = b.Snapshot(c.env.Monotonic())
	}
	return s, ok
}

// Usage is how full a gate or a pool is. The zero value says that there is none.
type Usage struct {
	Used, Limit   int64
	Waiting, Room int64 // Room is how many may wait; -1: any number
}

// Usage returns how many have entered, and how many wait.
func (g *Gate) Usage() Usage {
	o := g.bulkhead.Options()
	if o.Queue == bulkhead.QueueMax {
		o.Queue = -1
	}
	return Usage{g.bulkhead.Running(), o.Permits, g.Waiting(), o.Queue}
}

// Usage returns that of the bulkhead and of the pool. A pool counts requests, of which a
// connection may carry several.
func (c *Caller) Usage() (gate, pool Usage) {
	if c.gate != nil {
		gate = c.gate.Usage()
	}
	if c.connected != nil && c.connected.pool != nil {
		p := c.connected.pool
		pool = Usage{Limit: p.Size * p.Streams, Waiting: p.waiting.Len(), Room: -1}
		for _, connection := range p.all {
			pool.Used += connection.streams
		}
	}
	return gate, pool
}
