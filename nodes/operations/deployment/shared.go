package deployment

import (
	"slices"
	"time"

	"nines/nodes/operations/scheduler"
	"nines/nodes/routing/balancer"
	"nines/sim/dist"
)

// On a shared node, a host is a slot for one pod. Most slots are empty, and must cost no events. So
// only the kubelet of a machine's first slot sends heartbeats, and the others are polled.

func (c *Controller) sharesNodes() bool { return c.options.Workload != nil }

func (h *host) sendsHeartbeats() bool { return h == h.slots[0] }

// Dormant tells whether a host is an empty slot that does nothing until it gets a pod.
func (c *Controller) Dormant(number int) bool {
	h := &c.hosts[number]
	return h.pod == nil && !h.sendsHeartbeats()
}

// poll asks the further pods of a machine for their status. That also repeats lost assignments.
func (c *Controller) poll(m *machine) {
	for _, h := range m.slots[1:] {
		if h.pod != nil {
			c.env.Send(h.Kubelet, h.assignment())
		}
	}
}

// freeSlot returns the one that has been free for longest, or nil.
func (m *machine) freeSlot() (best *host) {
	for _, h := range m.slots {
		if h.pod == nil && (best == nil || h.freed < best.freed) {
			best = h
		}
	}
	return best
}

// claimSlot binds a pod to the node that the scheduler chooses. It returns nil if there is none.
func (c *Controller) claimSlot(p *pod) *host {
	draws := c.env.Draw("node")
	node := c.options.Workload.Choose(c.nodesOf(p.set), func(node int) bool {
		m := &c.machines[node]
		return m.schedulable() && m.freeSlot() != nil
	}, &draws)
	if node == scheduler.Pending {
		return nil
	}
	c.options.Workload.Bind(node)
	return c.machines[node].freeSlot()
}

// nodesOf returns the node of each pod of a set, or of all sets.
func (c *Controller) nodesOf(set *replicaSet) (all []int) {
	for _, p := range c.pods {
		switch {
		case set != nil && p.set != set:
		case p.host == nil:
			all = append(all, scheduler.Pending)
		default:
			all = append(all, int(p.host.Node))
		}
	}
	return all
}

// pods counts those of the deployment on a machine that are not terminating.
func (m *machine) pods() (count int64) {
	for _, h := range m.slots {
		if h.pod != nil && !h.pod.terminating {
			count++
		}
	}
	return count
}

// isEmpty tells whether the machine of a host has no pod of any deployment.
func (c *Controller) isEmpty(h *host) bool {
	if c.sharesNodes() {
		return c.options.Workload.Nodes[h.Node].Empty()
	}
	return h.pod == nil
}

// notePending begins or ends the time in which some pod fits on no shared node.
func (c *Controller) notePending(pods int64) {
	switch {
	case pods > 0 && c.census.Pending == 0:
		c.env.Begin(Unschedulable)
	case pods == 0 && c.census.Pending > 0:
		c.env.Over(Unschedulable)
	}
}

// Arrange replaces all pods by ready ones on some shared nodes, or by pending ones. Their number
// becomes that of the replicas. It is for the time before Start.
func (c *Controller) Arrange(nodes []int) {
	for _, p := range c.pods {
		if p.host != nil {
			p.host.pod = nil
			c.options.Workload.Release(int(p.host.Node))
		}
	}
	c.pods, c.replicas = nil, int64(len(nodes))
	*c.target = replicaSet{size: c.replicas}
	for _, node := range nodes {
		if node != scheduler.Pending {
			c.options.Workload.Bind(node)
		}
	}
	c.createOn(nodes)
	c.listAtOnce()
}

func (c *Controller) createOn(nodes []int) {
	for _, node := range nodes {
		if p := c.create(c.target); node != scheduler.Pending {
			c.machines[node].freeSlot().adopt(p)
		}
	}
}

// listAtOnce lets the balancers begin with the pods that are ready now.
func (c *Controller) listAtOnce() {
	c.listed = c.readyNodes()
	c.directory = balancer.NewDirectory(c.listed)
}

// Placement is where the pods of a deployment are on shared nodes, and the rules by which they move.
type Placement struct {
	*scheduler.Workload
	Hosts []Host
	Pods  []int // the node of each, or scheduler.Pending

	MostPods, LeastAvailable int64         // during a rollout
	Budget                   int64         // ready pods that a drain must leave
	Eviction                 time.Duration // after which the pods of a silent node are replaced
	Start                    time.Duration // that a new pod needs, on average
	RollsBack                bool
}

// Placement returns the present one, or nil if each pod has a machine of its own.
func (c *Controller) Placement() *Placement {
	if !c.sharesNodes() {
		return nil
	}
	o := &c.options
	p := &Placement{
		Workload: o.Workload, Hosts: slices.Clip(o.Hosts), Pods: c.nodesOf(nil),
		Budget: c.needed(), Eviction: o.NodeGrace + o.Toleration, RollsBack: o.Rollback != nil,
	}
	p.MostPods, p.LeastAvailable = c.bounds()
	if o.Start != nil {
		p.Start = time.Duration(dist.Saturate(o.Start.Mean()))
	}
	return p
}
