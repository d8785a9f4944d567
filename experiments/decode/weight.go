package decode

import (
	"cmp"
	"math"

	"nines/experiments"
	"nines/experiments/document"
)

// weigh reports a variant whose parts are each within their bounds and are too
// much together: machines that all talk to each other, many operations that
// each ask many machines, many episodes that each look at many machines. What
// cannot be foreseen, because closed clients ask again as soon as they are
// answered, ends the run. What no key of a load says by itself, its package
// judges here.
func (d *decoder) weigh(s *experiments.Scenario, tree *document.Node) {
	if d.Err() != nil {
		return // nothing can be reckoned with what is wrong
	}
	d.weighSystems(s, tree.Get("systems"))
	d.weighLoads(s, tree.Get("load"))
	d.weighKept(s, tree.Get("load"))
	d.weighFaults(s, tree.Get("faults"))
}

// key returns the node of a name in a map, to point at.
func key(n *document.Node, name string) *document.Node {
	for _, entry := range n.Entries {
		if entry.Key.Text == name {
			return entry.Key
		}
	}
	return n
}

func (d *decoder) weighSystems(s *experiments.Scenario, n *document.Node) {
	links, requests := 0.0, 0.0
	most := float64(requestsMax * max(1, s.Operations()/experiments.OperationsMax))
	for i := range s.Systems {
		p := &s.Systems[i]
		if weighed, ok := p.Options.(experiments.Weighed); ok {
			if param, err := weighed.Weigh(s, p); err != nil {
				d.Errorf(cmp.Or(at(n, p.Name+"."+param), key(n, p.Name)), "%w", err)
			}
		}
		t := trafficOf(s, p)
		if links += t.links; links > linksMax {
			d.Errorf(key(n, p.Name), "about %.3g links are too many, between %d machines that clients call and %d replicas of %q: at most %d",
				links, t.coordinators, t.replicas, p.Name, linksMax)
			return
		}
		if requests += t.requests; requests > most {
			d.Errorf(key(n, p.Name), "about %.3g requests to machines in a run are too many, with %.3g operations on %q that contact %d machines each: at most %.0f",
				requests, t.operations, p.Name, t.fanout, most)
			return
		}
	}
}

// traffic is what the loads of a system make it send.
type traffic struct {
	coordinators, replicas, fanout int64
	operations                     float64 // that are expected; those of closed clients are not
	requests                       float64 // to single machines
	links                          float64 // between coordinators and replicas, both ways
}

func trafficOf(s *experiments.Scenario, p *experiments.Placed) traffic {
	places := p.Options.Places()
	t := traffic{replicas: places.Machines()}
	asked := places.Asked()
	if p.Roles() != nil {
		asked = p.Asked()
	}
	for _, place := range asked {
		t.coordinators += place.Machines
	}
	t.fanout = t.replicas
	if fanned, ok := p.Options.(experiments.Fanned); ok {
		t.fanout = fanned.Fanout()
	}
	used := 0.0 // links at most, for each request takes one
	for i := range s.Loads {
		if l := &s.Loads[i]; l.Calls == p.Name || l.Policies.Backup == p.Name {
			t.operations += l.Expected()
			used += l.Expected() * float64(t.fanout)
			if l.Closed != nil {
				used = math.Inf(1)
			}
		}
	}
	t.requests = t.operations * float64(t.fanout)
	t.links = 2 * min(used, float64(t.coordinators)*float64(t.replicas))
	return t
}

func (d *decoder) weighLoads(s *experiments.Scenario, n *document.Node) {
	users, clients := int64(0), int64(0)
	for i := range s.Loads {
		l := &s.Loads[i]
		if err := l.Check(); err != nil {
			d.Errorf(key(n, l.Name), "%w", err)
		}
		users += l.Users
		if l.Closed != nil {
			clients += l.Closed.Clients
		}
		if users > usersMax || clients > clientsMax {
			d.Errorf(key(n, l.Name), "%d users and %d closed-loop clients across all workloads are too many: at most %d and %d", users, clients, usersMax, clientsMax)
			return
		}
	}
}

func (d *decoder) weighFaults(s *experiments.Scenario, n *document.Node) {
	all, hits := machinesOf(s), 0.0
	each := int64(0)
	for i := range s.Faults {
		f := &s.Faults[i]
		if each += schedules(s, f); each > schedulesMax {
			d.Errorf(key(n, f.Name), "%d fault schedules, one for each of %d machines with each(), are too many: at most %d", each, all, schedulesMax)
			return
		}
		if f.Target.Each || f.Kind.Path {
			continue // one machine an episode, or none
		}
		episodes := f.Expected(s.Window.End())
		if hits += episodes * float64(all); hits > hitsMax {
			d.Errorf(key(n, f.Name), "about %.3g fault occurrences, each with a target chosen among %d machines, are too many: at most %.3g", episodes, all, float64(hitsMax)/float64(all))
			return
		}
	}
}

// machinesOf returns how many machines all systems have.
func machinesOf(s *experiments.Scenario) (count int64) {
	for i := range s.Systems {
		count += s.Systems[i].Options.Places().At("")
	}
	return count
}
