package decode

import (
	"slices"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/scenarios/traits"
	"nines/experiments/param"
	"nines/nodes/ask"
	"nines/sim"
)

// crowdTable are the keys that say what sort of clients a load has.
func (g *loading) crowdTable() []param.Param {
	l := g.load
	return []param.Param{
		{Name: "priority", Value: param.Choice(&l.Priority, "low normal high", ask.Low, ask.Normal, ask.High), Idle: param.Unless(g.prioritised, "no service sets `shed-at`"),
			Doc: "the priority for load shedding: a service with `shed-at` rejects lower priorities first. Downstream calls " +
				"inherit the priority of their request; default: the endpoint's priority, or else normal"},
		{Name: "slow", Label: "client send time", Value: param.Times(&l.Slow),
			Doc: "how long a client needs to send its request to a service. The request holds a thread meanwhile, unless " +
				"the service has `buffer: true`. The deadline includes this time; default: no time"},
		{Name: "flood", Label: "unwanted traffic", Value: param.Bool(&l.Flood),
			Doc: "true: this workload is unwanted traffic, such as an attack. Its requests put load on the systems, but the default " +
				"measures and the commands year, spof and hunt ignore whether they succeed; default: false"},
	}
}

func (g *loading) prioritised() bool {
	return slices.ContainsFunc(g.scenario.Systems, func(p experiments.Placed) bool { return traits.Of(p.Options).ShedsByPriority })
}

// checkSlow reports slow clients that nobody would wait for.
func (g *loading) checkSlow(f *document.Fields) {
	l, p := g.load, g.scenario.System(g.load.Calls)
	if l.Slow == nil || p == nil {
		return
	}
	if !traits.Of(p.Options).WaitsForSlowClients {
		g.Errorf(f.Get("slow"), "only a service waits for slow clients, and system %q is of kind %s", p.Name, p.Kind.Kind)
	} else if l.Sending() >= l.Deadline {
		g.Report(f.Get("slow"), "the clients time out after "+sim.FormatDuration(l.Deadline)+", before they have sent their request", "give the workload a longer deadline")
	}
}
