package placement

import (
	"slices"
	"time"

	"nines/experiments/internal/failure/modes"
)

// Gathering is a layout in which one node or zone has all pods of some deployments.
type Gathering struct {
	Deployments []string
	On          string // the selector of the node or zone
	IsZone      bool
	After       []string      // the nodes and zones that have been away, one after another
	Away        time.Duration // is long enough for each of these
	Layout      modes.Layout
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

// Gatherings searches, breadth first, the layouts that are left when nodes and zones are away one
// at a time. For each deployment it returns the first gathering on a node and the first in a zone,
// unless the deployment begins like that.
func (c *Cluster) Gatherings(canName func(selector string) bool) (found []Gathering) {
	const layoutsMax = 2000
	type finding struct {
		service int
		isZone  bool
	}
	domains, reported := c.domains(canName), make(map[finding]bool)
	queue, seen := []Gathering{{Layout: c.first(), Away: c.longAbsence()}}, map[string]bool{keyOf(c.first()): true}
	for next := 0; next < len(queue); next++ {
		for _, d := range domains {
			g := queue[next]
			g.On, g.IsZone = d.name, d.isZone
			for i := range c.services {
				if key := (finding{i, d.isZone}); !reported[key] && c.services[i].extent(g.Layout[i], d.nodes) == modes.GatheredPods {
					reported[key], g.Deployments = true, append(g.Deployments, c.services[i].name)
				}
			}
			if g.Deployments != nil && g.After != nil {
				found = append(found, g)
			}
			if len(queue) == layoutsMax {
				continue
			}
			if left := c.afterAbsence(g.Layout, d.nodes); !seen[keyOf(left)] {
				seen[keyOf(left)] = true
				queue = append(queue, Gathering{Layout: left, Away: g.Away, After: append(slices.Clip(g.After), d.name)})
			}
		}
	}
	return found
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
