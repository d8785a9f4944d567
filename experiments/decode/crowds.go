package decode

import (
	"slices"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/param"
	"nines/nodes/ask"
	"nines/sim"
)

// crowdTable are the keys that say what sort of clients a load has.
func (g *loading) crowdTable() []param.Param {
	l := g.load
	return []param.Param{
		{Name: "priority", Value: param.Choice(&l.Priority, "low normal high", ask.Low, ask.Normal, ask.High), Idle: param.Unless(g.prioritised, "no service has shed-at"),
			Doc: "a service with shed-at turns away lower priorities first. Calls that are made for a request have its priority; default: that of the endpoint, or else normal"},
		{Name: "slow", Value: param.Times(&l.Slow),
			Doc: "how long a client needs to send its request to a service. The request holds a thread meanwhile, unless the service has buffer: true. The deadline includes this time; default: no time"},
		{Name: "flood", Value: param.Bool(&l.Flood),
			Doc: "true: these clients are no users. Their requests load the systems, but the usual measures, year, spof and hunt do not ask whether they are served; default: false"},
	}
}

func (g *loading) prioritised() bool {
	return slices.ContainsFunc(g.scenario.Systems, func(p experiments.Placed) bool {
		o, ok := p.Options.(interface{ Prioritises() bool })
		return ok && o.Prioritises()
	})
}

// checkSlow reports slow clients that nobody would wait for.
func (g *loading) checkSlow(f *document.Fields) {
	l, p := g.load, g.scenario.System(g.load.Calls)
	if l.Slow == nil || p == nil {
		return
	}
	if _, ok := p.Options.(interface{ ReadsRequests() }); !ok {
		g.Errorf(f.Get("slow"), "only a service waits for slow clients, and %s is of kind %s", p.Name, p.Kind.Kind)
	} else if l.Sending() >= l.Deadline {
		g.Report(f.Get("slow"), "the clients hang up after "+sim.FormatDuration(l.Deadline)+", before they have sent their request", "give the load a longer deadline")
	}
}
