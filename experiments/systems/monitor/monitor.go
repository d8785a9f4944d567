package monitor

import (
	"embed"
	"time"

	"nines/experiments"
	"nines/nodes"
	"nines/nodes/ask"
	protocol "nines/nodes/operations/monitor"
	"nines/sim"
)

//go:embed lessons references
var files embed.FS

var (
	firing    = &nodes.Event{Name: "firing", Noun: "firing alert", Doc: "an alert fires"}
	page      = &nodes.Event{Name: "page", Doc: "an alert pages the person on call"}
	fix       = &nodes.Event{Name: "fix", Noun: "fix by the operator", Doc: "the operator ends a fault"}
	wrongStop = &nodes.Event{Name: "mistake", Doc: "the operator has stopped the wrong machine"}
)

// Kind is a monitor with its alerts.
func Kind() *experiments.System {
	return &experiments.System{
		Kind: "monitor",
		Doc: "Monitoring and alerting, modelled on Prometheus and Alertmanager. " +
			"The monitor scrapes the metrics of services, can probe any system, and pages the person on call when an alert fires. " +
			"It follows the alerting logic and defaults of those products. Use it to see how soon an outage is noticed.\n\n" +
			"The monitor knows only what it scrapes, and it stops working when its own machine fails. A simulated human `operator` can respond to pages and fix faults. " +
			"A workload that calls the monitor represents dashboard queries.",
		Differences: []experiments.Difference{
			{Product: "Prometheus", Text: "Prometheus rules are written in PromQL, and can fire separately for each target. " +
				"In the model, each alert monitors one ratio or one event, aggregated over all targets of a system. Rates are computed like rate() in Prometheus 2.42."},
			{Product: "Prometheus", Text: "Prometheus's increase() extrapolates, so it can report more than five for five restarts. nines counts events exactly, like `x - x offset 5m`. " +
				"Each system has one counter per event, and crashes do not reset it."},
			{
				Product: "Prometheus", ID: "pending-alerts", Direction: "pessimistic",
				When: "shortest(crash|kill) >= 0s and events(firing) > 0",
				Text: "Prometheus staggers its scrapes, and restores pending alerts after a restart. " +
					"In the model all targets are scraped together, and a restart resets an alert's `for` timer. Samples survive in both.",
			},
			{
				Product: "Alertmanager", ID: "page-from-cut-site", Direction: "optimistic",
				When: "hit(partition|one-way) > 0 and events(page) > 0",
				Text: "Alertmanager is a separate process, and can group, inhibit and silence alerts. " +
					"In the model it fails with the monitor, each alert is its own group, and pages arrive even from a partitioned site.",
			},
		},
		Exceptions: []experiments.Exception{{Law: experiments.Effect, Case: "alerts.helper.side-effects", Reason: "The key `side-effects`, which lets probes change data, has an effect only if a read request to the service changes data downstream."}},
		Events:     []*nodes.Event{firing, page, fix, wrongStop},
		Measures:   measuresOfMonitors(),
		Files:      files,
		New:        func() experiments.Options { return new(options) },
	}
}

// instance is a monitor that has been built.
type instance struct {
	experiments.Servers
	account
	name     string
	monitors []*protocol.Monitor // one for each machine
	states   []state             // one for each alert
	operator *operator           // nil: there is none
	probes   uint64              // that were sent
}

// state is an alert on all machines together.
type state struct {
	firing, open int64 // on so many machines
	occurrence   *experiments.Occurrence
	paged        sim.Time // last
	renewed      sim.Time // a machine last said that its page is open
}

// account is what a run leaves for the measures.
type account struct {
	options *options
	alerts  []record
	actions []experiments.Moment // of the operator
}

// record is the story of one alert.
type record struct {
	firing, open []spell
	pages        []sim.Time
}

type spell struct{ from, to sim.Time }

// Build adds the machines.
func (o *options) Build(w *experiments.World, name string) experiments.Instance {
	b := &instance{Servers: experiments.Servers{World: w, Codec: ask.Plain{}}, name: name, states: make([]state, len(o.alerts))}
	b.account = account{options: o, alerts: make([]record, len(o.alerts))}
	settings := o.Options
	settings.Timeout, settings.Tell = o.timeout(), b.hear
	settings.Jobs, settings.Rules = b.jobs()
	for _, site := range o.Replicas {
		for range site.Machines {
			m := protocol.New(&settings)
			b.monitors = append(b.monitors, m)
			b.All = append(b.All, w.AddMachine(name, site.Name, nodes.Spec{Boot: func() nodes.Protocol { return m }}))
		}
	}
	if o.operator != nil {
		b.operator = &operator{operatorOptions: o.operator, instance: b}
	}
	return b
}

// hear joins what the machines tell of an alert, as a cluster of Alertmanagers does.
func (b *instance) hear(rule int64, what protocol.Change) {
	s, r, now := &b.states[rule], &b.alerts[rule], b.World.Engine.Now()
	if b.expire(rule) && what == protocol.Open { // it is a new alert to Alertmanager
		r.firing, r.open = append(r.firing, spell{now, sim.Never}), append(r.open, spell{now, sim.Never})
		b.page(s, r)
	}
	if what == protocol.Paged || what == protocol.Open {
		s.renewed = now
	}
	switch what {
	case protocol.Fired:
		if s.firing++; s.firing == 1 {
			s.occurrence, r.firing = b.World.Begin(b.name, firing), append(r.firing, spell{now, sim.Never})
		}
	case protocol.Cleared:
		if s.firing--; s.firing == 0 {
			b.World.Over(s.occurrence)
			endLast(r.firing, now)
		}
	case protocol.Paged:
		if s.open++; s.open == 1 {
			r.open = append(r.open, spell{now, sim.Never})
			b.page(s, r)
		}
	case protocol.Repeated:
		if now.Sub(s.paged) >= b.options.Repeat-time.Millisecond || len(b.All) == 1 {
			b.page(s, r)
		}
	case protocol.Resolved:
		if s.open--; s.open == 0 {
			endLast(r.open, now)
		}
	}
	if b.operator != nil && (what == protocol.Paged || what == protocol.Open) {
		b.operator.look(true)
	}
}

// expire ends an alert whose page no machine has renewed, because all that have it open hang. It
// tells whether that is so. Prometheus makes an alert valid for four evaluations, or four minutes.
func (b *instance) expire(rule int64) bool {
	s, r := &b.states[rule], &b.alerts[rule]
	until := s.renewed.Add(4 * max(b.options.Evaluation, time.Minute))
	if s.open == 0 || b.World.Engine.Now() <= until {
		return false
	}
	endLast(r.firing, until)
	endLast(r.open, until)
	return true
}

func endLast(spells []spell, at sim.Time) {
	last := &spells[len(spells)-1]
	last.to = max(last.from, min(last.to, at))
}

func (b *instance) page(s *state, r *record) {
	s.paged = b.World.Engine.Now()
	r.pages = append(r.pages, s.paged)
	b.World.Occur(b.name, page, 0)
}

// Account returns what has happened to the alerts.
func (b *instance) Account() any {
	for rule := range b.states {
		b.expire(int64(rule))
	}
	return b.account
}

// Outlook says that a monitor changes nothing for users. What its operator will do, a study of a
// year learns from Operator.
func (b *instance) Outlook(sim.Time) experiments.Outlook { return experiments.Outlook{} }

// Operator returns the person who is paged, or nil.
func (b *instance) Operator() experiments.Operator {
	if b.operator == nil {
		return nil
	}
	return b.operator
}
