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
	return &experiments.System{
		Kind: "node-pool",
		Doc: "Kubernetes nodes or Docker hosts that several services share. Use it to see what happens when pods fail together, or have no node to move to. " +
			"A crash, pause, network partition or drain of a node affects all pods on it.\n\n" +
			"To run a Kubernetes Deployment (a service with `deploy`) on the pool, set `on: POOL`, or `on: POOL.ZONE` as a node selector. " +
			"The scheduler spreads pods according to their anti-affinity, and never rebalances them. A pod that fits on no node stays pending. " +
			"A workload that calls the pool itself only pings its nodes.",
		Differences: []experiments.Difference{
			{Product: "Kubernetes", Text: "The Kubernetes scheduler weighs spreading against free resources, so it may put two pods on one node although another node has room. In the model, spreading always takes priority."},
			{Product: "Kubernetes", Text: "nines has no cluster autoscaler, descheduler or preemption, and no affinity between different deployments."},
			{
				Product: "Kubernetes", ID: "drained-guests", Direction: "pessimistic",
				When: "fact(drained-guests) > 0",
				Text: "A real pod can hand off its role before eviction, and may have a disruption budget. In the model a drain kills a system without `deploy` at once, and restarts it on the same node.",
			},
		},
		Facts: []string{drainedGuests},
		New:   func() experiments.Options { return new(poolOptions) },
	}
}

// poolOptions are the parameters of a node pool.
type poolOptions struct {
	experiments.Placement
	pods   int64
	cores  float64
	memory *int64

	requested scheduler.Resources // the most that a pod on it asks for; known after the check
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
		{Name: "machines", Value: param.Places(&o.Replicas), Default: "3", Doc: "number of identical nodes"},
		{Name: "pods-per-machine", Synonyms: []param.Synonym{{Name: "max-pods"}}, Value: param.Int(&o.pods, 1, podsMax), Default: "110",
			Idle: param.Unless(func() bool { return o.requested.Pods > 0 }, "no deployed service runs on the pool"),
			Doc:  "maximum number of pods on a node, across all deployments (the kubelet's maxPods)"},
		{Name: "cores", Synonyms: []param.Synonym{{Name: "cpu"}}, Value: param.Number(&o.cores, 0.01, slotsMax),
			Idle: param.Unless(func() bool { return o.requested.Millicores > 0 }, "no pod on the pool requests cpu"),
			Doc:  "allocatable CPU cores of each node. The CPU requests of its pods must fit within this. It does not apply to systems without `deploy`, which share as many cores as the largest of their own `cores`; default: no limit"},
		{Name: "memory", Value: param.Maybe(&o.memory, param.Size),
			Idle: param.Unless(func() bool { return o.requested.Bytes > 0 }, "no pod on the pool requests memory"),
			Doc:  "allocatable memory of a node; default: no limit"},
	}
}

// capacity returns that of each node.
func (o *poolOptions) capacity() scheduler.Resources {
	r := resources{cores: o.cores}
	if o.memory != nil {
		r.bytes = *o.memory
	}
	return r.forPods(o.pods)
}

// nodePool is one that has been built.
type nodePool struct {
	experiments.Servers
	nodes    []*node
	restarts []sim.Time // of the guests that the drains in force have evicted
}

// node is a shared one.
type node struct {
	scheduler.Node
	name string      // its selector, if it belongs to a pool
	host *nodes.Node // nil until it is built
}

// emptyNodes returns those of the pool.
func (o *poolOptions) emptyNodes(s *experiments.Scenario, pool string) []*node {
	all := nodesAt(s.Hosts(pool), o.capacity())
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

// Check refuses a pool on the machines of another system, and nodes without memory.
func (o *poolOptions) Check(s *experiments.Scenario) (string, error) {
	if p := s.System(s.NameOf(o)); p != nil && p.On != "" {
		return "on", errors.New("a node pool has machines of its own: remove `on`")
	}
	if o.memory != nil && *o.memory == 0 {
		return "memory", errors.New("a node needs some memory: for no limit, remove `memory`")
	}
	return "", nil
}

// noteRequest notes that of a deployment on the pool.
func (o *poolOptions) noteRequest(r scheduler.Resources) {
	most := &o.requested
	most.Pods, most.Millicores, most.Bytes = max(most.Pods, r.Pods), max(most.Millicores, r.Millicores), max(most.Bytes, r.Bytes)
}

// Interchangeable returns all nodes. They differ only in what runs on them.
func (p *nodePool) Interchangeable() []nodes.ID { return p.All }
