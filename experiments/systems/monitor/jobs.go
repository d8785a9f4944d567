package monitor

import (
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/fates"
	"nines/experiments/systems/internal/shared"
	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/operations/metrics"
	protocol "nines/nodes/operations/monitor"
)

// job names whom alerts scrape. Alerts with the same job share their scrapes.
type job struct {
	system  string
	targets string // machines or balancers; empty: it is a probe, or counts an event
	event   string
	probe   fates.Request
}

// jobs returns the alerts as the protocol wants them.
func (b *instance) jobs() (jobs []protocol.Job, rules []protocol.Rule) {
	var known []job
	for i := range b.options.alerts {
		a := &b.options.alerts[i].Options
		j := job{system: a.system(b.options.alerts[i].Name), targets: a.targets}
		switch {
		case a.event != "":
			j.targets, j.event = "", a.event
		case a.signal == protocol.Probe:
			j.targets = ""
			j.probe, _ = a.probe(b.World.Scenario, j.system)
		case j.targets == "" && a.signal.Counted() && balanced(b.World.Scenario.System(j.system)):
			j.targets = balancers
		case j.targets == "":
			j.targets = machines
		}
		if !slices.Contains(known, j) {
			known, jobs = append(known, j), append(jobs, b.job(j))
		}
		r := a.rule()
		r.Job = int64(slices.Index(known, j))
		rules = append(rules, r)
	}
	return jobs, rules
}

// job finds the targets at each scrape, because they may change, and may not be built yet.
func (b *instance) job(j job) protocol.Job {
	w := b.World
	switch {
	case j.event != "":
		return b.counting(j.system, j.event)
	case j.targets == "":
		return protocol.Job{Targets: func() []nodes.ID { return []nodes.ID{0} }, Dial: func(env *nodes.Env) protocol.Reader { return b.prober(env, j.probe) }}
	case !exports(w.Scenario.System(j.system)):
		return protocol.Job{Targets: func() []nodes.ID { return w.System(j.system).Members() }, Dial: protocol.Connector}
	}
	return protocol.Job{Dial: protocol.Scraper, Targets: func() []nodes.ID {
		behind, front := w.System(j.system).(shared.Exporting).Exporters()
		if j.targets == balancers {
			return front
		}
		return behind
	}}
}

// prober returns a reader that asks a system as a client does, once and without policies.
func (b *instance) prober(env *nodes.Env, r fates.Request) protocol.Reader {
	w := b.World
	client := w.PortFor("", r.System, ask.Policies{}).Dial(env, ask.Habits{Site: w.Cluster.Node(env.ID()).Site()})
	caller := ask.NewCaller(env, ask.Options{Name: r.System, Client: client})
	return func(_ nodes.ID, timeout time.Duration, done func(metrics.Sample, bool)) {
		caller.Do(ask.Operation{ID: b.identity(), Verb: r.Verb, Endpoint: r.Endpoint}, env.Monotonic().Add(timeout), probe(done))
	}
}

// identity returns that of the next probe. A service may write to a store for it, so it lies
// far above those of the loads, with room for all that is done on its way.
func (b *instance) identity() ask.ID {
	const first = 1 << 39
	s, ways := b.World.Scenario, uint64(1)
	for _, p := range s.Systems {
		ways = max(ways, b.World.Ways(p.Name))
	}
	own := slices.IndexFunc(s.Systems, func(p experiments.Placed) bool { return p.Name == b.name })
	b.probes++
	return ask.ID(first + (b.probes*uint64(len(s.Systems))+uint64(own))*ways)
}

type probe func(metrics.Sample, bool)

// Answered tells whether the probe has succeeded.
func (p probe) Answered(_ *ask.Caller, _ *ask.Operation, a *ask.Answer) {
	p(metrics.Sample{}, a.Outcome == ask.OK)
}
