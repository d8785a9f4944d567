package service

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/param"
	"nines/nodes/operations/scheduler"
	"nines/sim/words"
)

// scheduling are the parameters of a deployment that decide on which nodes its pods run.
type scheduling struct {
	podsPerMachine int64 // 0 is 1
	antiAffinity   *scheduler.AntiAffinity
	skewMax        scheduler.Skew
	requests       *requests

	onPool bool // known after the check
}

const noSharedNodes = "each pod has a machine of its own, without a node-pool or pods-per-machine"

func (d *deploy) schedulingParams() []param.Param {
	rule := func(into *scheduler.AntiAffinity) param.Value {
		return param.Choice(into, "preferred node zone", scheduler.Preferred, scheduler.OnePerNode, scheduler.OnePerZone)
	}
	ruleActs := func() bool { return d.onPool || d.sharesOwnMachines() || d.rule() != scheduler.Preferred }
	return []param.Param{
		{Name: "pods-per-machine", Label: "pods per machine", Value: param.Int(&d.podsPerMachine, 1, podsMax),
			Idle: param.Unless(func() bool { return d.spares != nil }, "spares is not set, so each pod finds an empty machine"),
			Doc: "maximum number of pods on each of the service's own machines and spares. Kubernetes allows 110. " +
				"To share nodes with other services, run the service on a `node-pool` instead; default: 1"},
		{Name: "anti-affinity", Label: "pod anti-affinity", Value: param.Maybe(&d.antiAffinity, rule),
			Idle: param.Unless(ruleActs, noSharedNodes),
			Doc: "how pods are kept apart; preferred: they are spread across nodes and zones where there is room, as Kubernetes does by default, but can end up on one node; " +
				"node, zone: two pods never share a node, or a zone, as with required podAntiAffinity. A pod that cannot be placed stays pending; " +
				"default: `preferred` on a node pool or with `pods-per-machine`, otherwise `node`"},
		{Name: "zone-skew", Label: "maximum zone skew", Value: param.Int(&d.skewMax.Zone, 1, podsMax),
			Idle: param.Unless(func() bool { return d.rule() != scheduler.OnePerZone }, "anti-affinity already allows only one pod in each zone"),
			Doc: "maxSkew of a topology spread constraint by zone, with DoNotSchedule: a new pod stays pending if its zone would exceed the emptiest one by more pods than this. " +
				"A zone that is down counts as empty, so its pods may not be replaced. Only pods of the same version count; default: no limit"},
		{Name: "node-skew", Label: "maximum node skew", Value: param.Int(&d.skewMax.Node, 1, podsMax), Idle: d.idleNodeSkew,
			Doc: "like `zone-skew`, for the nodes that pods share; default: no limit"},
		{Name: "requests", Label: "resource requests", Value: param.MaybeGroup(&d.requests, "cpu"), Idle: param.Unless(func() bool { return d.onPool }, "the service does not run on a node-pool"),
			Doc: "resource requests: the CPU and memory that each pod reserves on its node in a `node-pool`. They affect only scheduling"},
	}
}

func (d *deploy) idleNodeSkew() string {
	switch {
	case !d.onPool && !d.sharesOwnMachines():
		return noSharedNodes
	case d.rule() != scheduler.Preferred:
		return "anti-affinity already allows only one pod on each node"
	}
	return ""
}

type requests struct {
	cores *float64
	bytes int64

	pool *poolOptions // known after the check; nil: there is none
}

func (r *requests) Params() []param.Param {
	cores := func(into *float64) param.Value { return param.Number(into, 0, slotsMax) }
	return []param.Param{
		{Name: "cpu", Label: "CPU request", Value: param.Maybe(&r.cores, cores),
			Idle: param.Unless(func() bool { return r.pool == nil || r.pool.cores > 0 }, "the node-pool sets no cores, so its nodes have no limit"),
			Doc:  "CPU request in cores, so Kubernetes' 500m is 0.5; 0: no request; default: the service's `cores`, if set, multiplied by `autoscale.request`"},
		{Name: "memory", Label: "memory request", Value: param.Size(&r.bytes),
			Idle: param.Unless(func() bool { return r.pool == nil || r.pool.memory != nil }, "the node-pool sets no memory, so its nodes have no limit"),
			Doc:  "memory request in bytes; default: none"},
	}
}

func (d *deploy) sharesOwnMachines() bool { return d.podsPerMachine > 1 && d.spares != nil }

// rule returns the anti-affinity on shared nodes.
func (s *scheduling) rule() scheduler.AntiAffinity {
	if s.antiAffinity == nil {
		return scheduler.Preferred
	}
	return *s.antiAffinity
}

// OfferHosts implements experiments.Scheduled.
func (o *options) OfferHosts(hosts []experiments.Site) { o.hosts = hosts }

// Scheduled implements experiments.Scheduled.
func (o *options) Scheduled() bool { return o.deployed() && o.hosts != nil }

func (o *options) sharesNodes() bool {
	return o.Scheduled() || o.deploy != nil && o.deploy.sharesOwnMachines()
}

// request returns that of a pod. As in Kubernetes, it is the limit unless it is given.
func (o *options) request() scheduler.Resources {
	r := resources{cores: o.cores}
	if o.autoscale != nil {
		r.cores = o.cores * float64(o.autoscale.Request) / 100
	}
	if given := o.deployment().requests; given != nil {
		if r.bytes = given.bytes; given.cores != nil {
			r.cores = *given.cores
		}
	}
	return r.forPods(1)
}

// poolOf returns the node pool that a selector names. Its options are nil if that is another system.
func poolOf(s *experiments.Scenario, selector string) (name string, o *poolOptions) {
	name, _, _ = strings.Cut(selector, ".")
	if p := s.System(name); p != nil {
		o, _ = p.Options.(*poolOptions)
	}
	return name, o
}

// checkScheduling returns what is wrong with the nodes of a deployment, and where.
func (o *options) checkScheduling(s *experiments.Scenario) (string, error) {
	d, p := o.deployment(), s.System(s.NameOf(o))
	if d.onPool = o.Scheduled(); d.onPool {
		name, pool := poolOf(s, p.On)
		switch {
		case pool == nil:
			return "on", fmt.Errorf("pods can be rescheduled, so a service with `deploy` can run only on a system of kind node-pool, which %q is not", name)
		case d.spares != nil:
			return "deploy.spares", fmt.Errorf("the pods run on node pool %q: add machines to the pool instead", name)
		case d.podsPerMachine > 0:
			return "deploy.pods-per-machine", fmt.Errorf("the pods run on node pool %q: set pods-per-machine there", name)
		}
		pool.noteRequest(o.request())
		if d.requests != nil {
			d.requests.pool = pool
		}
	}
	if !o.sharesNodes() {
		hasSeveral := func(site experiments.Site) bool { return site.Machines > 1 }
		if d.rule() == scheduler.OnePerZone && slices.ContainsFunc(o.Replicas, hasSeveral) {
			return "deploy.anti-affinity", errors.New("anti-affinity allows only one pod per zone, but `machines` puts several in the same zone")
		}
		return "", nil
	}
	all := o.eligibleNodes(s, o.emptyPool(s))
	if each := o.slotsPerNode(all); each*int64(len(all)) > podSlotsMax {
		return "machines", fmt.Errorf("up to %d pods on each of %d nodes are too many: at most %d in total; lower pods-per-machine", each, len(all), podSlotsMax)
	}
	return "", nil
}

// emptyPool returns the nodes of the service's pool, or nil.
func (o *options) emptyPool(s *experiments.Scenario) []*node {
	name, pool := poolOf(s, s.System(s.NameOf(o)).On)
	if pool == nil {
		return nil
	}
	return pool.emptyNodes(s, name)
}

// schedulingAdvice warns of pods that fit nowhere from the start, and of rollouts that cannot begin.
func (o *options) schedulingAdvice(s *experiments.Scenario) string {
	if !o.sharesNodes() {
		return ""
	}
	own, pool := firstPods{}, o.emptyPool(s)
	name, _ := poolOf(s, s.System(s.NameOf(o)).On)
	for _, p := range s.Systems {
		other, isService := p.Options.(*options)
		if on, _ := poolOf(s, p.On); other == o {
			own = o.placeFirstPods(s, pool)
		} else if isService && other.Scheduled() && on == name {
			other.placeFirstPods(s, pool)
		}
	}
	pending := slices.DeleteFunc(own.pods, func(node int) bool { return node != scheduler.Pending })
	if len(pending) > 0 {
		return fmt.Sprintf("the service begins with %s, because %s", words.Count(len(pending), "pending pod"), own.whyPending())
	}
	d, isFull := o.deployment(), own.Choose(nil, anyNode, nil) == scheduler.Pending
	if isFull && d.Surge.Value > 0 && d.Unavailable.Down(o.Machines()) == 0 {
		return "no release can replace a pod unless you raise max-unavailable. An additional pod would be pending, because " + own.whyPending()
	}
	return ""
}

// whyPending says why a further pod fits on no node, and what would help.
func (f firstPods) whyPending() string {
	empty := scheduler.Node{Capacity: f.nodes[0].Capacity}
	isAllowed := false
	for i := range f.nodes {
		isAllowed = isAllowed || f.Allows(i)
	}
	switch {
	case empty.Room(f.Request) == 0:
		return "a pod requests more than a whole node has: lower the requests, or use larger nodes"
	case isAllowed:
		return "no node has room: add nodes"
	case f.AntiAffinity == scheduler.OnePerZone:
		return "anti-affinity allows one pod in each zone: add zones, or set anti-affinity: node"
	}
	return "anti-affinity allows one pod on each node: add nodes"
}
