package deployment

import (
	"cmp"
	"slices"
)

// keepPods gives each replica set as many pods as it should have.
func (c *Controller) keepPods() {
	for _, set := range c.sets {
		for set.pods < set.size {
			c.create(set)
		}
		for set.pods > set.size {
			c.terminate(c.leastUseful(set))
		}
	}
	c.sets = slices.DeleteFunc(c.sets, func(set *replicaSet) bool { return set.size == 0 && set != c.target })
}

func (c *Controller) create(set *replicaSet) *pod {
	c.created++
	set.pods++
	c.pods = append(c.pods, &pod{number: c.created, set: set})
	return c.pods[len(c.pods)-1]
}

func (c *Controller) terminate(p *pod) {
	p.terminating = true
	p.set.pods--
	c.pods = slices.DeleteFunc(c.pods, func(other *pod) bool { return other == p })
	if p.host != nil {
		c.env.Send(p.host.Kubelet, p.host.assignment())
	}
}

// leastUseful returns the pod of a set that goes first: one without a machine, one that is not
// ready, or else the newest of the most crowded site.
func (c *Controller) leastUseful(set *replicaSet) *pod {
	spread := c.spread(nil)
	use := func(p *pod) (state, room int64) {
		switch {
		case p.host == nil:
			return 0, 0
		case !p.ready:
			return 1, 0
		case !c.available(p):
			return 2, 0
		}
		return 3, -c.crowding(p.host.Site, spread[p.host.Site])
	}
	return slices.MinFunc(slices.DeleteFunc(slices.Clone(c.pods), func(p *pod) bool { return p.set != set }), func(a, b *pod) int {
		stateA, roomA := use(a)
		stateB, roomB := use(b)
		return cmp.Or(cmp.Compare(stateA, stateB), cmp.Compare(roomA, roomB), cmp.Compare(b.number, a.number))
	})
}

// spread counts the pods of a set at each site, or those of all sets.
func (c *Controller) spread(set *replicaSet) map[string]int64 {
	counts := make(map[string]int64)
	for _, p := range c.pods {
		if p.host != nil && (set == nil || p.set == set) {
			counts[p.host.Site]++
		}
	}
	return counts
}

// crowding compares so many pods with what a site had at first. One that had none is always crowded.
func (c *Controller) crowding(site string, pods int64) int64 {
	const scale = 1 << 16
	if c.weights[site] == 0 {
		return pods * scale * scale
	}
	return pods * scale / c.weights[site]
}

// schedule puts a pod on a free machine of the least crowded site. It takes the one that has been
// free for longest, because balancers may still send to the others.
func (c *Controller) schedule(p *pod) {
	spread := c.spread(p.set)
	var best *host
	for i := range c.hosts {
		h := &c.hosts[i]
		if h.pod != nil || h.lost != 0 || len(h.drains) > 0 {
			continue
		}
		if best == nil || cmp.Or(cmp.Compare(c.crowding(h.Site, spread[h.Site]+1), c.crowding(best.Site, spread[best.Site]+1)), cmp.Compare(h.freed, best.freed)) < 0 {
			best = h
		}
	}
	if best != nil {
		best.pod, p.host, p.placed = p, best, c.env.Monotonic()
		c.env.Send(best.Kubelet, best.assignment())
	}
}
