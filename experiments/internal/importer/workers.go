package importer

import (
	"regexp"
	"slices"

	"nines/experiments/internal/importer/callgraph"
	"nines/experiments/internal/importer/spans"
	"nines/experiments/internal/importer/workload"
)

// handover is a call that stands for jobs which go through a store, as those of Sidekiq go through Redis.
type handover struct{ producer, store, worker *callgraph.System }

var producerName = regexp.MustCompile(`producer|publisher|(^|[-_])api($|[-_])`)

// mayConsume tells whether a service that nobody calls probably gets its work from a broker.
func (m *model) mayConsume(s *callgraph.System) bool {
	hasBroker := slices.ContainsFunc(callees(s), func(to *callgraph.System) bool { return to.Topic })
	isFront := frontName.MatchString(s.Name) || producerName.MatchString(s.Name)
	return hasBroker && !m.isBacking(s) && (m.role(s) == workload.Worker || m.role(s) == workload.Server && !isFront)
}

// feedWorkers gives work to the services that no request reaches, from the brokers and stores that one does reach.
// It leaves the rates of all endpoints set.
func (m *model) feedWorkers() {
	for isFed := true; isFed; { // a worker may produce for another
		m.Spread()
		isFed = false
		for _, s := range roots(m.Systems) {
			if m.untraced[s] && s.Kind == callgraph.Service && !reached(s) && (m.subscribe(s) || m.handOver(s)) {
				isFed = true
			}
		}
	}
}

// subscribe turns a service's call of a broker around, and tells whether there was one.
func (m *model) subscribe(s *callgraph.System) bool {
	brokers := only(callees(s), func(to *callgraph.System) bool {
		return to.Topic && m.untraced[to] && reached(to) && !m.corrected.touches("systems", s.Name, "calls", to.Name)
	})
	if len(brokers) == 0 || !m.mayConsume(s) {
		return false
	}
	broker, e := brokers[0], s.Endpoints[0]
	e.Calls = slices.DeleteFunc(e.Calls, func(c callgraph.Call) bool {
		leadsBack := leadsTo(c.To.System, broker, map[*callgraph.System]bool{})
		if leadsBack && c.To.System != broker {
			m.circular = append(m.circular, s.Name+" to "+c.To.System.Name)
		}
		return leadsBack
	})
	broker.Consumers = append(broker.Consumers, e)
	return true
}

// handOver lets a service that shares a store with a worker call it without waiting, and tells whether there is one.
func (m *model) handOver(worker *callgraph.System) bool {
	if m.role(worker) != workload.Worker {
		return false
	}
	stores := only(callees(worker), func(s *callgraph.System) bool { return s.Kind != callgraph.Service && reached(s) })
	slices.SortStableFunc(stores, func(a, b *callgraph.System) int { return spans.CompareBool(a.Kind != "redis", b.Kind != "redis") })
	for _, store := range stores {
		producers := only(m.entriesFirst(), func(s *callgraph.System) bool {
			mayProduce := m.untraced[s] && reached(s) && m.role(s) == workload.Server && s.Kind == callgraph.Service
			return mayProduce && slices.Contains(callees(s), store) && !leadsTo(worker, s, map[*callgraph.System]bool{})
		})
		if len(producers) > 0 {
			addCall(producers[0], worker, callgraph.Policy{Detached: true})
			m.handovers = append(m.handovers, handover{producers[0], store, worker})
			return true
		}
	}
	return false
}
