package placement

import (
	"slices"
	"time"

	"nines/experiments/internal/failure/modes"
)

// Gathering is a layout in which one node or zone has all pods of some deployments, or more than
// its share of those of one.
type Gathering struct {
	Deployments []string  // of which it has all pods
	Crowding    *Crowding // if there are none of these
	On          string    // the selector of the node or zone
	IsZone      bool
	After       []string      // the nodes and zones that have been away, one after another
	Away        time.Duration // is long enough for each of these
	Layout      modes.Layout
}

// Crowding is a part of the pods of a deployment.
type Crowding struct {
	Deployment string `json:"deployment"`
	Pods       int    `json:"pods"`
	Of         int    `json:"of"`
}

// domain is a node or a zone.
type domain struct {
	name   string
	isZone bool
	nodes  []int
}

// domains returns those that a fault can name, the nodes first.
func (c *Cluster) domains(canName func(string) bool) []domain {
	var nodes, zones []domain
	for i, n := range c.nodes {
		nodes = append(nodes, domain{name: n.name, nodes: []int{i}})
		if known := slices.IndexFunc(zones, func(d domain) bool { return d.name == n.zone }); known >= 0 {
			zones[known].nodes = append(zones[known].nodes, i)
		} else {
			zones = append(zones, domain{name: n.zone, isZone: true, nodes: []int{i}})
		}
	}
	return slices.DeleteFunc(append(nodes, zones...), func(d domain) bool { return d.name == "" || !canName(d.name) })
}

// Gatherings returns for each deployment the most pods that outages can leave on a node, and the most
// in a zone, if that is more than an even spread has and more than the deployment begins with.
func (c *Cluster) Gatherings(canName func(selector string) bool) (found []Gathering) {
	domains := c.domains(canName)
	reachable := c.reachable(domains)
	for _, isZone := range []bool{false, true} {
		ofSort := slices.DeleteFunc(slices.Clone(domains), func(d domain) bool { return d.isZone != isZone })
		for service := range c.services {
			if g := c.fullest(service, reachable, ofSort); g.After != nil {
				found = merge(found, g)
			}
		}
	}
	return found
}

// merge adds a gathering, unless the loss of the same place in the same layout is there already.
func merge(all []Gathering, g Gathering) []Gathering {
	i := slices.IndexFunc(all, func(known Gathering) bool { return known.On == g.On && slices.Equal(known.After, g.After) })
	if i < 0 {
		return append(all, g)
	}
	all[i].Deployments = append(all[i].Deployments, g.Deployments...)
	return all
}

// fullest returns the first layout in which some domain has the most pods of a service. It is zero
// if none has more than its share.
func (c *Cluster) fullest(service int, reachable []Gathering, domains []domain) (found Gathering) {
	s, most := &c.services[service], 0
	for _, g := range reachable {
		pods := g.Layout[service]
		for _, d := range domains {
			extent, taken := s.extent(pods, d.nodes), s.podsOn(pods, d.nodes)
			if isUneven := extent == modes.GatheredPods || extent == modes.CrowdedPods; !isUneven || taken <= most {
				continue
			}
			if extent == modes.CrowdedPods && c.lossesOf(g.Layout, [][]int{d.nodes})[0].Deployment != "" {
				continue // the outage of that other deployment would hide its harm
			}
			found, most = g, taken
			found.On, found.IsZone = d.name, d.isZone
			if extent == modes.GatheredPods {
				found.Deployments = []string{s.name}
				return found
			}
			found.Crowding = &Crowding{Deployment: s.name, Pods: taken, Of: len(pods)}
		}
	}
	return found
}

// reachable searches, breadth first, the layouts that are left when domains are away one at a time.
// The first is that of the surveyed world.
func (c *Cluster) reachable(domains []domain) []Gathering {
	const layoutsMax = 2000
	queue, seen := []Gathering{{Layout: c.first(), Away: c.longAbsence()}}, map[string]bool{keyOf(c.first()): true}
	for next := 0; next < len(queue) && len(queue) < layoutsMax; next++ {
		g := queue[next]
		for _, d := range domains {
			if left := c.afterAbsence(g.Layout, d.nodes); !seen[keyOf(left)] {
				seen[keyOf(left)] = true
				queue = append(queue, Gathering{Layout: left, Away: g.Away, After: append(slices.Clip(g.After), d.name)})
			}
		}
	}
	return queue
}

// longAbsence returns a time in which all pods of a silent node have been replaced.
func (c *Cluster) longAbsence() (d time.Duration) {
	const margin = time.Minute // for heartbeats and probes
	for _, s := range c.services {
		d = max(d, s.Eviction+s.Start+margin)
	}
	return d.Round(time.Second)
}

func (c *Cluster) afterAbsence(l modes.Layout, nodes []int) modes.Layout {
	s := c.stateOf(l)
	s.close(nodes...)
	for service := range s.services {
		s.release(service, s.evict(service, nodes, 0))
	}
	s.open(nodes...)
	s.scheduleAll()
	return s.pods
}
