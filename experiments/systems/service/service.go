package service

import (
	"embed"
	"slices"
	"sync"

	"nines/experiments"
	"nines/experiments/internal/scenarios/longwork"
	"nines/experiments/systems/internal/shared"
	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/operations/deployment"
	"nines/nodes/routing/balancer"
	"nines/nodes/service"
	"nines/sim"
)

//go:embed lessons references remedies.yaml
var files embed.FS

// Kind is a service of a call graph: machines with a queue, a service time and
// guarded calls to other services.
func Kind() *experiments.System {
	return &experiments.System{
		Kind: "service",
		Doc: "A stateless service that handles requests and can call other systems. Use it for web servers, APIs and workers. " +
			"A request queues for a thread or core on one machine. The machine processes it for the service time, makes its downstream calls, and then responds.\n\n" +
			"Each call can be wrapped in resilience policies. From outermost to innermost, they are: fallback, bulkhead, deadline, retry, circuit breaker, timeout. " +
			"By default, a request's deadline is propagated to its downstream calls.",
		Differences: differences,
		Facts:       []string{experiments.HalfOpenFact, unboundedCall, lazyPool, emptyProxy, emptyBalancer, siteFailover, unplacedPods, overcommitted, blockedDrain, lowSuccessRate, massEviction},
		Exceptions:  exceptions(),
		Usual:       []string{"sojourn(%s)"},
		Events:      slices.Concat([]*nodes.Event{removed}, service.Events, []*nodes.Event{balancer.Panicking, shared.Reroute}, deployment.Events, []*nodes.Event{deployment.Unschedulable}),
		Measures:    append(measuresOfServices(), measuresOfPods()...),
		Files:       files,
		New:         func() experiments.Options { return new(options) },
	}
}

// farm is a service that has been built.
type farm struct {
	world     *experiments.World
	options   *options
	name      string
	machines  []nodes.ID
	entrances []nodes.ID // the balancers, or the machines if there is none
	ledger    *service.Ledger
	slots     int64                 // of a machine; 0: no bound
	beside    uint64                // identities that calls have taken
	sidecars  map[nodes.ID]sidecar  // by caller
	removed   map[nodes.ID]*opinion // that a machine is out of rotation
	rotations uint64                // how often a balancer has changed its rotation
	panic     opinion               // of sidecars

	cluster *cluster // nil: it is not deployed
	dns     *dnsName // nil: callers know the balancers

	failures  []*failure // in force
	injection service.Injection

	jobs          *longwork.Mix // nil until an Outlook asks
	lacksDeadline *bool         // likewise
	probed        []string      // the systems that a deep probe depends on
}

// Build adds the machines, and their balancers.
func (o *options) Build(w *experiments.World, name string) experiments.Instance {
	f := &farm{world: w, options: o, name: name, sidecars: make(map[nodes.ID]sidecar), removed: make(map[nodes.ID]*opinion)}
	f.ledger = service.NewLedger(w.Engine)
	if g := w.Gathering(); g != nil {
		f.feed(g)
	} else {
		f.ledger.Visits = make([]service.Visit, 0, ask.Room(w.Scenario.Expected(name)))
	}
	settings := f.settings()
	if o.deployed() {
		f.deploy(settings)
	} else {
		f.machines = w.AddMachines(name, o.Replicas, nodes.Spec{CPU: settings.CPU(), Boot: func() nodes.Protocol { return service.New(settings) }})
	}
	w.Cluster.SetMembers(f.machines)
	if f.entrances = f.addBalancers(); f.entrances == nil {
		f.entrances = f.targets()
	}
	if o.usesDNS() {
		f.addName()
	}
	f.noteUnboundedCalls()
	return f
}

// settings returns those of a machine.
func (f *farm) settings() service.Options {
	settings, w := f.options.settings(), f.world
	usual := w.Engine.Key("service", sim.HashString(f.name)) // of every request, so it is made once
	settings.Draw = func(purpose string) sim.Stream {
		if purpose == "service" {
			return w.Engine.Draw(usual)
		}
		return w.Engine.Draw(w.Engine.Key(purpose, sim.HashString(f.name)))
	}
	settings.Ledger, settings.Injected = f.ledger, &f.injection
	f.handle(&settings)
	if c := f.options.check; c != nil && c.probe == "deep" {
		settings.Needs = sync.OnceValue(f.needs) // the other systems may not be built yet
		f.probed = w.Scenario.System(f.name).Uses()
	}
	if slots, bounded := settings.Slots(); bounded {
		f.slots = slots
	}
	return settings
}

// Present returns how many requests are on the machines now.
func (f *farm) Present() int64 { return f.ledger.Present() }

// Members returns the machines without the balancers.
func (f *farm) Members() []nodes.ID { return f.machines }

func exceptions() (all []experiments.Exception) {
	all = append(all, experiments.Exception{Law: experiments.Effect, Case: "connections.active", Reason: "A service runs no database queries, so setting `connections.active` (a limit on concurrent queries) is an error."})
	all = append(all, experiments.Exception{Law: experiments.Effect, Case: "missing-calls", Reason: "The key `missing-calls` (known dependencies that the scenario omits) does not affect the simulation. It only adds a caveat to the results."})
	for _, call := range []string{"calls.helper", "endpoints.helper.calls.helper"} {
		all = append(all, experiments.Exception{Law: experiments.Effect, Case: call + ".optional beside " + call + ".wait: false",
			Reason: "On a call with `wait: false`, `optional` does not affect the simulation. It only decides whether the request counts as completed (`fulfilled`) if that call fails."})
	}
	all = append(all, experiments.Exception{Law: experiments.Effect, Case: "deploy.zone-skew beside deploy.anti-affinity: node",
		Reason: "With `anti-affinity: node`, `zone-skew` makes a difference only if one zone has no node for a new pod while another has a free one."})
	for _, key := range []string{"branches", "calls.helper.when", "endpoints.helper.calls.helper.when"} {
		all = append(all, experiments.Exception{Law: experiments.Effect, Case: key, Reason: "The keys `branches` and `when` have an effect only when both are set: `branches` defines random choices per request, and `when` makes a call depend on them."})
	}
	all = append(all, experiments.Exception{Law: experiments.Effect, Case: "eject.longest beside proxy: envoy",
		Reason: "Envoy checks for expired ejections only every 10 s, so with `proxy: envoy`, `eject.longest` (the maximum ejection time) makes a difference only in long runs."})
	return all
}
