package monitor

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/param"
	"nines/nodes"
	"nines/nodes/operations/metrics"
	protocol "nines/nodes/operations/monitor"
	"nines/sim"
	"nines/sim/words"
	"nines/workloads"
)

// withEvents adds the keys of an alert that counts events, and notes which others are then idle.
func (a *alert) withEvents(table []param.Param) []param.Param {
	for i, p := range table {
		if p.Name != "targets" && p.Name != "short-window" {
			continue
		}
		table[i].Idle = func() string {
			if a.event != "" {
				return "the alert counts an event"
			} else if p.Idle != nil {
				return p.Idle()
			}
			return ""
		}
	}
	event := param.Text(&a.event)
	event.Says = "event: removed, restarted, …"
	return append(table,
		param.Param{Name: "event", Label: "alert event", Value: event,
			Doc: "alert on how often this event occurs, summed over all machines of the system. " +
				"If occurrences of the event are merged, as for `timed-out`, each one still counts, as in the measure `amount`. Use it instead of `signal`; " +
				"default: the alert monitors a ratio"},
		param.Param{Name: "more-than", Label: "event count threshold", Value: param.Int(&a.moreThan, 0, 1e15), Idle: param.Unless(func() bool { return a.event != "" }, "`event` is not set"),
			Doc: "the alert is active while its window has more events than this; default: 0"})
}

// checkEvent is check for an alert that counts an event.
func (a *alert) checkEvent(s *experiments.Scenario, system string, scrape time.Duration) (key string, err error) {
	var known []string
	for _, e := range s.Events(system) {
		known = words.Once(known, e.Name)
	}
	share := errors.New("the threshold of an event is a number, not a share: write more-than: 3")
	switch window := a.rule().Window; {
	case known == nil:
		return ".event", fmt.Errorf("system %q reports no events. Monitor it with signal: probe or signal: down", system)
	case !slices.Contains(known, a.event):
		return ".event", fmt.Errorf("system %q reports no event %q: choose %s", system, a.event, words.List(known, "or"))
	case a.signal != protocol.Errors:
		return ".signal", errors.New("`signal` and `event` both set what is monitored: keep one of them")
	case a.above != nil:
		return ".above", share
	case a.slo != nil:
		return ".slo", share
	case window < scrape:
		return ".window", fmt.Errorf("the alert can never fire: a count needs two samples, and a window of %s holds only one with a scrape-interval of %s", sim.FormatDuration(window), sim.FormatDuration(scrape))
	}
	return "", nil
}

// counting returns the job that reads the counter of an event. Any process of the system can be
// asked for it, so the restarts of a pod are known while that is down.
func (b *instance) counting(system, event string) protocol.Job {
	w := b.World
	count := w.Counter(system, w.Scenario.Event(event, system))
	dial := func(env *nodes.Env) protocol.Reader {
		return func(_ nodes.ID, timeout time.Duration, done func(metrics.Sample, bool)) {
			all := b.processes(system)
			open := len(all)
			for _, id := range all {
				env.Reach(id, timeout, func(up bool) {
					if open--; open >= 0 && (up || open == 0) {
						open = 0
						done(metrics.Sample{Errors: count()}, up)
					}
				})
			}
		}
	}
	return protocol.Job{Targets: func() []nodes.ID { return []nodes.ID{0} }, Dial: dial}
}

// processes returns the machines of a system, with its balancers, kubelets and controllers.
func (b *instance) processes(system string) (all []nodes.ID) {
	w := b.World
	for id := range nodes.ID(w.Network.Endpoints()) {
		ofLoad := func(g *workloads.Group) bool { return slices.Contains(g.Machines(), id) } // a load may have the name of a system
		if of, _, _ := strings.Cut(w.Cluster.Node(id).Name(), "."); of == system && !slices.ContainsFunc(w.Groups, ofLoad) {
			all = append(all, id)
		}
	}
	return all
}
