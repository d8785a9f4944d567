package importer

import (
	"cmp"
	"regexp"
	"slices"

	"nines/experiments/internal/importer/callgraph"
	"nines/experiments/internal/importer/spans"
	"nines/experiments/internal/importer/workload"
	"nines/sim/words"
)

// frontName matches the usual names of the service that users see.
var frontName = regexp.MustCompile(`(^|[-_])(front|frontend|web|webapp|www|ui|client|gateway|nginx|proxy)($|[-_])`)

func (m *model) role(s *callgraph.System) workload.Role {
	if w := m.workloads[s]; w != nil {
		return w.Role
	}
	return workload.Server
}

// serves tells whether a system is a service that waits for requests.
func (m *model) serves(s *callgraph.System) bool {
	return s.Kind == callgraph.Service && (m.role(s) == workload.Server || m.role(s) == workload.Proxy)
}

// isExposed tells whether the files show that users call a service.
func (m *model) isExposed(s *callgraph.System) bool {
	w := m.workloads[s]
	return w != nil && s.Kind == callgraph.Service && !w.Role.IsAuxiliary() && (w.Exposed || m.played[w.Name])
}

func (m *model) isPublished(s *callgraph.System) bool {
	return m.workloads[s] != nil && m.workloads[s].Published && m.serves(s) && !m.isBacking(s)
}

func (m *model) isBacking(s *callgraph.System) bool {
	return m.workloads[s] != nil && m.workloads[s].IsBacking()
}

// compareAsEntries puts first the system at which users most likely arrive.
func (m *model) compareAsEntries(a, b *callgraph.System) int {
	for _, sign := range []func(*callgraph.System) bool{
		m.isExposed, m.isPublished, m.serves,
		func(s *callgraph.System) bool { return !m.isBacking(s) },
		func(s *callgraph.System) bool { return len(m.stated(s)) > 0 || frontName.MatchString(s.Name) },
		func(s *callgraph.System) bool { return m.role(s) == workload.Proxy },
		func(s *callgraph.System) bool { return frontName.MatchString(s.Name) },
		func(s *callgraph.System) bool { return backName.MatchString(s.Name) },
	} {
		if order := spans.CompareBool(sign(b), sign(a)); order != 0 {
			return order
		}
	}
	return 0
}

// roots returns those of some systems to which none of the others leads.
func roots(among []*callgraph.System) []*callgraph.System {
	behind := map[*callgraph.System]bool{}
	for _, s := range among {
		for _, to := range callees(s) {
			leadsTo(to, nil, behind)
		}
	}
	return only(among, func(s *callgraph.System) bool { return !behind[s] })
}

func only(systems []*callgraph.System, fits func(*callgraph.System) bool) []*callgraph.System {
	return slices.DeleteFunc(slices.Clone(systems), func(s *callgraph.System) bool { return !fits(s) })
}

// guessEntries takes the services that are exposed. A published port counts only where no other
// entry leads, because Compose files publish many for debugging. Without either it takes what nobody calls.
func (m *model) guessEntries() {
	outermost := roots(only(m.Systems, func(s *callgraph.System) bool { return m.isExposed(s) || m.isPublished(s) }))
	entries := only(m.Systems, func(s *callgraph.System) bool { return m.isExposed(s) || slices.Contains(outermost, s) })
	uncalled := roots(m.Systems)
	for _, otherwise := range [][]*callgraph.System{
		m.withoutConsumers(only(uncalled, m.serves)),
		only(uncalled, func(s *callgraph.System) bool { return s.Kind == callgraph.Service }),
		only(m.Systems, func(s *callgraph.System) bool { return !m.isCoordinator(s) }),
	} {
		if len(entries) == 0 {
			entries = otherwise
		}
	}
	slices.SortStableFunc(entries, func(a, b *callgraph.System) int {
		return cmp.Or(m.compareAsEntries(a, b), len(callees(b))-len(callees(a)))
	})
	for _, s := range m.withCorrectedLoads(entries, uncalled) {
		m.Entries = append(m.Entries, &callgraph.Entry{To: s.Endpoints[0]})
	}
}

// loadSuffix follows the name of its system in that of each load but the first.
const loadSuffix = "-users"

// withCorrectedLoads adds the entries whose loads the corrections name. None of them can be the first, whose load is users.
func (m *model) withCorrectedLoads(entries, uncalled []*callgraph.System) (all []*callgraph.System) {
	isNamed := func(s *callgraph.System) bool { return m.corrected.namesLoadOf(s.Name) }
	others := slices.DeleteFunc(slices.Concat(entries, uncalled), isNamed)
	for _, s := range slices.Concat(others[:min(1, len(others))], entries, only(m.Systems, isNamed)) {
		all = words.Once(all, s)
	}
	return all
}

// namesAllLoads tells that the corrections leave no service of the application for the load users.
// Then they were written for a scenario in which that load calls a tool.
func (c corrected) namesAllLoads(all []workload.Workload) bool {
	services := slices.DeleteFunc(slices.Clone(all), func(w workload.Workload) bool { return w.Product != "" || w.Role.IsAuxiliary() })
	entries := slices.DeleteFunc(slices.Clone(services), func(w workload.Workload) bool {
		return !w.Exposed && slices.ContainsFunc(services, func(caller workload.Workload) bool { return slices.Contains(caller.Calls, w.Name) })
	})
	return len(entries) > 0 && !slices.ContainsFunc(entries, func(w workload.Workload) bool { return !c.namesLoadOf(w.Name) })
}

// withoutConsumers leaves out the services that can get their work from a broker. Each broker keeps one that publishes.
func (m *model) withoutConsumers(services []*callgraph.System) (kept []*callgraph.System) {
	behind := map[*callgraph.System]bool{}
	isFed := func(to *callgraph.System) bool { return to.Topic && behind[to] }
	slices.SortStableFunc(services, func(a, b *callgraph.System) int {
		return cmp.Or(spans.CompareBool(m.mayConsume(a), m.mayConsume(b)), len(callees(b))-len(callees(a)))
	})
	for _, s := range services {
		if !m.mayConsume(s) || !slices.ContainsFunc(callees(s), isFed) {
			kept = append(kept, s)
			leadsTo(s, nil, behind)
		}
	}
	return kept
}
