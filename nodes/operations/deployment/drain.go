package deployment

import (
	"slices"
	"time"

	"nines/nodes"
	"nines/sim"
)

// drain is the maintenance of one machine.
type drain struct {
	takes time.Duration // from when the machine is empty
	over  sim.Time      // 0: it is not empty yet
}

// Drain empties the machines of some pods as fast as the disruption budget allows. Each takes no
// pod until it has been empty for a time. If all machines are named, the spares are left out, as if
// they were new. end calls off what is left. left counts the pods that
// have not been evicted. Of a shared node, all slots must be named, and none is a spare.
func (c *Controller) Drain(pods []nodes.ID, takes time.Duration) (end func(), left func() int64) {
	var ends []func()
	var leaving []*pod
	all := !c.sharesNodes() && !slices.ContainsFunc(c.options.Hosts, func(h Host) bool { return !slices.Contains(pods, h.Pod) })
	for i := range c.hosts {
		h, d := &c.hosts[i], &drain{takes: takes}
		if !slices.Contains(pods, h.Pod) || all && !c.Holds(i) {
			continue
		}
		if h == h.slots[0] {
			h.drains, ends = append(h.drains, d), append(ends, func() { h.uncordon(d) })
		}
		if c.Holds(i) {
			leaving = append(leaving, h.pod)
		}
	}
	c.evict()
	c.reconcile()
	over := false
	left = func() int64 {
		leaving = slices.DeleteFunc(leaving, func(p *pod) bool { return p.terminating && !over })
		return int64(len(leaving))
	}
	return func() {
		left()
		over = true
		for _, end := range ends {
			end()
		}
		c.reconcile()
	}, left
}

func (h *host) uncordon(d *drain) {
	h.drains = slices.DeleteFunc(h.drains, func(other *drain) bool { return other == d })
}

// needed returns how many ready pods the disruption budget asks for.
func (c *Controller) needed() int64 {
	switch o := &c.options; {
	case o.MinAvailable != nil:
		return o.MinAvailable.Up(c.replicas)
	case o.MaxUnavailable != nil:
		return c.replicas - o.MaxUnavailable.Up(c.replicas)
	}
	return 0
}

// evict ends the pods of drained machines that the budget can spare. Even one that is not ready
// stays while too few others are. No eviction takes the ready pods below the budget. Crashes and
// rollouts do not ask the budget.
func (c *Controller) evict() {
	spare := int64(len(c.readyNodes())) - c.needed()
	for i := range c.hosts {
		h := &c.hosts[i]
		breaksBudget := func() bool { return spare < 0 || spare == 0 && h.pod.ready }
		if len(h.drains) == 0 || !c.Holds(i) || breaksBudget() {
			continue
		}
		if h.pod.ready {
			spare--
		}
		c.env.Tell(drained, 1)
		c.terminate(h.pod)
	}
}

// reboot begins the work on the machines that have become empty.
func (c *Controller) reboot() {
	for i := range c.hosts {
		h := &c.hosts[i]
		for _, d := range h.drains {
			if c.isEmpty(h) && d.over == 0 {
				d.over = c.env.Monotonic().Add(d.takes)
				c.env.After(d.takes, func() { h.uncordon(d); c.reconcile() })
			}
		}
	}
}
