package service

import (
	"errors"
	"math"

	"nines/experiments"
	"nines/experiments/param"
	"nines/nodes"
	"nines/nodes/operations/scheduler"
	"nines/nodes/service"
	"nines/sim"
	"nines/sim/dist"
)

// NodePool is the kind of the Kubernetes nodes that deployed services share.
func NodePool() *experiments.System {
	var exceptions []experiments.Exception
	for _, key := range []string{"pods-per-machine", "cores", "memory"} {
		exceptions = append(exceptions, experiments.Exception{
			Law: experiments.Effect, Case: key, Reason: "The capacity of a node acts only on the deployed services that run on the pool.",
		})
	}
	return &experiments.System{
		Kind: "node-pool",
		Doc: "Kubernetes nodes that the pods of several deployments share. A deployed service runs on them with on: POOL, or with a node selector such as on: POOL.ZONE. " +
			"The scheduler spreads pods as their anti-affinity says, leaves those pending that fit nowhere, and never rebalances. " +
			"A crash, pause, partition or drain of a node hits all its pods. A load that calls the pool only pings its nodes.",
		Differences: []experiments.Difference{
			{Product: "Kubernetes", Text: "Its scheduler weighs the spread against free resources, so it may put two pods on one node although another has room. Here the spread comes first."},
			{Product: "Kubernetes", Text: "There is no cluster autoscaler, descheduler or preemption here, and no affinity between different deployments."},
		},
		Exceptions: exceptions,
		New:        func() experiments.Options { return new(poolOptions) },
	}
}

// poolOptions are the parameters of a node pool.
type poolOptions struct {
	experiments.Placement
	pods int64
	resources
}

// resources are those of a node, or the requests of a pod.
type resources struct {
	cores float64
	bytes int64
}

func (r resources) forPods(pods int64) scheduler.Resources {
	return scheduler.Resources{Pods: pods, Millicores: dist.Saturate(math.Round(1000 * r.cores)), Bytes: r.bytes}
}

func (o *poolOptions) Params() []param.Param {
	return []param.Param{
		{Name: "machines", Value: param.Places(&o.Replicas), Default: "3", Doc: "number of nodes, which are all alike"},
		{Name: "pods-per-machine", Synonyms: []param.Synonym{{Name: "max-pods"}}, Value: param.Int(&o.pods, 1, podsMax), Default: "110",
			Doc: "pods that a node can hold, of all deployments together: maxPods"},
		{Name: "cores", Synonyms: []param.Synonym{{Name: "cpu"}}, Value: param.Number(&o.cores, 0.01, slotsMax), Doc: "allocatable CPU of a node, from which pods take their requests; default: no limit"},
		{Name: "memory", Value: param.Size(&o.bytes), Doc: "allocatable memory of a node; default: no limit"},
	}
}

// nodePool is one that has been built.
type nodePool struct {
	experiments.Servers
	nodes []*node
}

// node is a shared one.
type node struct {
	scheduler.Node
	name string      // its selector, if it belongs to a pool
	host *nodes.Node // nil until it is built
}

// emptyNodes returns those of the pool.
func (o *poolOptions) emptyNodes(s *experiments.Scenario, pool string) []*node {
	all := nodesAt(s.Hosts(pool), o.forPods(o.pods))
	for i, name := range s.Machines(experiments.Selector{Name: pool}) {
		all[i].name = name
	}
	return all
}

func nodesAt(sites []experiments.Site, capacity scheduler.Resources) (all []*node) {
	for _, site := range sites {
		for range site.Machines {
			all = append(all, &node{Node: scheduler.Node{Zone: site.Name, Capacity: capacity}})
		}
	}
	return all
}

// Build adds the nodes.
func (o *poolOptions) Build(w *experiments.World, name string) experiments.Instance {
	p := &nodePool{Servers: experiments.Servers{World: w, Codec: service.Codec{}}, nodes: o.emptyNodes(w.Scenario, name)}
	for _, n := range p.nodes {
		id := w.AddMachine(name, n.Zone, nodes.Spec{Boot: func() nodes.Protocol { return service.New(service.Options{}) }})
		n.host, p.All = w.Cluster.Node(id), append(p.All, id)
		w.ShareNode(id)
	}
	return p
}

// Check refuses a pool on the machines of another system.
func (o *poolOptions) Check(s *experiments.Scenario) (string, error) {
	if p := s.System(s.NameOf(o)); p != nil && p.On != "" {
		return "on", errors.New("a node pool has machines of its own: leave out on")
	}
	return "", nil
}

// Outlook says that nothing can change, because all timers belong to the deployments.
func (*nodePool) Outlook(sim.Time) experiments.Outlook { return experiments.Outlook{} }

// Interchangeable returns all nodes. They differ only in what runs on them.
func (p *nodePool) Interchangeable() []nodes.ID { return p.All }
