package hdfs

import (
	"slices"
	"time"

	"nines/nodes"
	"nines/nodes/coordination/coordinator"
)

// The time-outs of fencing, as in Hadoop.
const (
	reachTimeout    = 2 * connectTimeout // for the machine of the other NameNode
	stepDownTimeout = 5 * time.Second
	sshTimeout      = 30 * time.Second
)

// controller watches the NameNode on its machine, and competes for a lock while that is healthy.
// A node beside the lock, the bread crumb, names the NameNode that was active last. Whoever
// gets the lock must fence that one first.
//
// A controller that loses its connection leaves its NameNode alone, as Hadoop's does. Only the
// epochs stop that NameNode from writing.
type controller struct {
	*Cluster
	env    *nodes.Env
	index  int
	client *coordinator.Client
	lock   *coordinator.Lock
	timer  *nodes.Timer

	candidate, holds bool
	hasFenced        bool   // it holds the lock, and has fenced
	turn             uint64 // counts the changes of holds, so that steps of an earlier one stop
}

func (c *controller) Start(env *nodes.Env) {
	o := &c.options.Failover
	c.env, c.index, c.client = env, slices.Index(c.machines.Controllers, env.ID()), o.Dial(env)
	c.lock = coordinator.NewLock(c.client, o.Path+"/lock", c.granted)
	c.timer = env.NewTimer("health check", c.check)
	wait := env.Phase("health check", o.HealthInterval)
	switch {
	case !c.firstStart(env):
	case c.index == 0: // its NameNode begins as the active one
		c.compete(true)
	default:
		wait += 3 * time.Second
	}
	c.timer.Reset(wait)
}

func (c *controller) Receive(_ *nodes.Env, _ nodes.ID, m nodes.Message) { c.client.Receive(m) }

func (c *controller) own() nodes.ID { return c.machines.NameNodes[c.index] }

func (c *controller) check() {
	c.env.Call(c.own(), checkHealth{}, c.options.Failover.HealthTimeout, func(m nodes.Message, _ bool) {
		h, _ := m.(health)
		c.timer.Reset(c.options.Failover.HealthInterval)
		switch c.compete(h.healthy); {
		case c.hasFenced && !h.active: // it has restarted between two checks, or was fenced
			c.compete(false)
		case !c.holds && h.active:
			c.lastActive(func(index int) {
				if index != c.index && !c.holds {
					c.env.Call(c.own(), stepDown{}, stepDownTimeout, func(nodes.Message, bool) {})
				}
			})
		}
	})
}

func (c *controller) compete(healthy bool) {
	switch was := c.candidate; {
	case healthy && !was:
		c.candidate = true
		c.lock.Acquire()
	case !healthy && was:
		c.candidate = false
		c.lock.Release()
	}
}

func (c *controller) breadCrumb() string { return c.options.Failover.Path + "/active" }

// lastActive reads the bread crumb.
func (c *controller) lastActive(done func(index int)) {
	c.client.Do(coordinator.Request{Op: coordinator.SyncGet, Path: c.breadCrumb()}, func(found []coordinator.Node) {
		if len(found) == 0 {
			done(0)
		} else {
			done(int(found[0].Data))
		}
	}, nil)
}

func (c *controller) granted(token uint64) {
	c.turn++
	if c.holds, c.hasFenced = token != 0, false; !c.holds {
		return
	}
	turn := c.turn
	still := func() bool { return c.turn == turn }
	activate := func(anew bool) {
		if still() {
			c.hasFenced = true
			c.env.Send(c.own(), activate{anew: anew})
		}
	}
	c.lastActive(func(last int) {
		if last == c.index || !still() {
			activate(false)
			return
		}
		c.fence(last, still, func(fenced bool) {
			if !fenced {
				c.compete(false) // until the next check
				return
			}
			c.client.Do(coordinator.Request{Op: coordinator.Set, Path: c.breadCrumb(), Data: uint64(c.index)}, func([]coordinator.Node) {
				c.env.After(c.options.Failover.Takeover, func() { activate(true) })
			}, nil)
		})
	})
}

// fence stops the other NameNode, and tells done whether to go on. It ends without a word when the
// lock is lost. Fencing only keeps the other one from serving stale reads. The edit log is
// protected by its epochs, whatever happens here.
func (c *controller) fence(other int, still func() bool, done func(fenced bool)) {
	method, target := c.options.Failover.Fencing, c.machines.NameNodes[other]
	force := func() {
		if method == Ask {
			done(true)
			return
		}
		c.reach(other, sshTimeout, still, func(up bool) {
			if up {
				c.options.Exit(target)
			}
			done(up || method == SSH)
		})
	}
	if method == NoFencing {
		done(true)
		return
	}
	c.reach(other, reachTimeout, still, func(up bool) {
		if !up {
			force()
			return
		}
		c.env.Call(target, stepDown{}, stepDownTimeout, func(_ nodes.Message, ok bool) {
			if ok && still() {
				done(true)
			} else if still() {
				force()
			}
		})
	})
}

// reach tries for a while to connect to the machine of a NameNode. A refusal shows that it is up.
func (c *controller) reach(other int, left time.Duration, still func() bool, done func(up bool)) {
	const attempt = 2 * time.Second
	c.env.Call(c.machines.Controllers[other], nodes.Connect{}, attempt, func(m nodes.Message, _ bool) {
		switch {
		case !still():
		case m != nil || left <= attempt:
			done(m != nil)
		default:
			c.reach(other, left-attempt, still, done)
		}
	})
}
