package importer

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"

	"nines/experiments/internal/importer/callgraph"
	"nines/experiments/internal/importer/spans"
	"nines/experiments/internal/importer/workload"
	"nines/sim/words"
)

// model is the graph of the traces, with the systems that only manifests have.
type model struct {
	*callgraph.Graph
	workloads map[*callgraph.System]*workload.Workload
	untraced  map[*callgraph.System]bool   // only manifests have it
	assumed   map[*callgraph.System]string // the workload of a system, if the match is not sure
	names     callgraph.Names              // of systems, loads and sites
	notes     []string
}

func (m *model) note(format string, args ...any) {
	m.notes = words.Once(m.notes, fmt.Sprintf(format, args...))
}

// merge joins workloads and traced systems by their names. A system keeps the name that the
// traces give it, so that corrections still apply when manifests are added.
func merge(g *callgraph.Graph, workloads []workload.Workload) *model {
	m := &model{Graph: g, workloads: map[*callgraph.System]*workload.Workload{}, untraced: map[*callgraph.System]bool{}, names: callgraph.Reserved()}
	m.assumed = map[*callgraph.System]string{}
	for _, s := range g.Systems {
		m.names[s.Name] = true
	}
	systems := m.match(workloads)
	var onlyTraced, onlyDeclared []string
	for _, s := range g.Systems {
		if m.workloads[s] == nil {
			onlyTraced = append(onlyTraced, s.Name)
		}
	}
	for i := range workloads {
		if w := &workloads[i]; systems[w.Name] == nil {
			systems[w.Name] = m.add(w)
			onlyDeclared = append(onlyDeclared, systems[w.Name].Name)
		}
	}
	if g.Traces > 0 && workloads != nil && onlyTraced != nil {
		m.note("In the traces, but in no manifest: %s.", words.List(onlyTraced, "and"))
	}
	if g.Traces > 0 && onlyDeclared != nil {
		m.note("In the manifests, but in no trace: %s.", words.List(onlyDeclared, "and"))
	}
	slices.SortFunc(g.Systems, byName)
	m.connect(systems)
	if len(g.Entries) == 0 {
		m.guessEntries()
	}
	g.Spread()
	m.noteUnreached()
	return m
}

// add makes the system of a workload that no trace shows.
func (m *model) add(w *workload.Workload) *callgraph.System {
	s := &callgraph.System{Name: m.names.Take(w.Name), Kind: cmp.Or(w.Product, callgraph.Service), Topic: w.Product == "kafka" || w.Product == "rabbitmq"}
	s.Endpoints = []*callgraph.Endpoint{{System: s, Write: w.Product != ""}}
	m.Systems, m.workloads[s], m.untraced[s] = append(m.Systems, s), w, true
	return s
}

// connect gives the untraced services the calls that their variables suggest. Traced ones keep those of their traces.
func (m *model) connect(systems map[string]*callgraph.System) {
	var unseen, circular []string
	for _, s := range m.entriesFirst(systems) {
		for _, name := range m.workloads[s].Calls {
			switch to := systems[name]; {
			case to == nil || to == s || s.Kind != callgraph.Service:
			case !m.untraced[s] && !s.Untraced:
				if !slices.ContainsFunc(callees(s), func(c *callgraph.System) bool { return m.workloads[c] == m.workloads[to] }) {
					unseen = append(unseen, s.Name+" to "+to.Name)
				}
			case s.Untraced: // the time that its callers saw includes its calls
				unseen = append(unseen, s.Name+" to "+to.Name)
			case leadsTo(to, s, map[*callgraph.System]bool{}):
				circular = append(circular, s.Name+" to "+to.Name)
			default:
				s.Endpoints[0].Calls = append(s.Endpoints[0].Calls, callgraph.Call{To: to.Endpoints[0], Times: 1, Chance: 1})
			}
		}
	}
	if unseen != nil {
		m.note("The manifests suggest calls that no trace shows, and these are left out: %s.", words.List(unseen, "and"))
	}
	if circular != nil {
		m.note("Calls that would close a circle are left out: %s.", words.List(circular, "and"))
	}
}

// entriesFirst returns the systems that have a workload, those near the outside first. So a circle is cut at the call that goes back.
func (m *model) entriesFirst(systems map[string]*callgraph.System) (order []*callgraph.System) {
	var walk func(s *callgraph.System)
	walk = func(s *callgraph.System) {
		if s != nil && m.workloads[s] != nil && !slices.Contains(order, s) {
			order = append(order, s)
			for _, name := range m.workloads[s].Calls {
				walk(systems[name])
			}
		}
	}
	for _, exposed := range []bool{true, false} {
		for _, s := range m.Systems {
			if w := m.workloads[s]; w != nil && w.Exposed == exposed {
				walk(s)
			}
		}
	}
	return order
}

func leadsTo(from, to *callgraph.System, seen map[*callgraph.System]bool) bool {
	if from == to || seen[from] {
		return from == to
	}
	seen[from] = true
	return slices.ContainsFunc(callees(from), func(next *callgraph.System) bool { return leadsTo(next, to, seen) })
}

// generator matches the names of programs that only play users.
var generator = regexp.MustCompile(`load-?(gen|test)|locust`)

// guessEntries takes the services that are exposed, and those that begin calls which these do not lead to.
// If none is exposed, it takes all that nobody calls.
func (m *model) guessEntries() {
	called, exposed := map[*callgraph.System]bool{}, map[*callgraph.System]bool{}
	services := slices.DeleteFunc(slices.Clone(m.Systems), func(s *callgraph.System) bool { return s.Kind != callgraph.Service })
	for _, s := range m.Systems {
		if w := m.workloads[s]; w != nil && w.Exposed && s.Kind == callgraph.Service {
			exposed[s] = true
		}
		for _, to := range callees(s) {
			if called[to] = called[to] || to != s; generator.MatchString(s.Name) {
				exposed[to] = true
			}
		}
	}
	entries := slices.DeleteFunc(slices.Clone(services), func(s *callgraph.System) bool {
		begins := len(exposed) == 0 || slices.ContainsFunc(callees(s), func(to *callgraph.System) bool { return !exposed[to] })
		return !exposed[s] && (called[s] || !begins)
	})
	for _, otherwise := range [][]*callgraph.System{services, m.Systems} {
		if len(entries) == 0 {
			entries = slices.Clone(otherwise)
		}
	}
	slices.SortStableFunc(entries, func(a, b *callgraph.System) int {
		calls, other := len(callees(a)), len(callees(b))
		return cmp.Or(spans.CompareBool(calls == 0, other == 0), spans.CompareBool(!exposed[a], !exposed[b]), other-calls)
	})
	for _, s := range entries {
		m.Entries = append(m.Entries, &callgraph.Entry{To: s.Endpoints[0]})
	}
}

// noteUnreached names the systems that a run would never ask, because no verdict is about them.
func (m *model) noteUnreached() {
	var names []string
	for _, s := range m.Systems {
		if !reached(s) {
			names = append(names, s.Name)
		} else if w := m.workloads[s]; w != nil && w.Gateway != nil && !slices.ContainsFunc(m.Entries, func(e *callgraph.Entry) bool { return e.To.System == s }) {
			m.note("A gateway has a route to %s, but no traced request comes in there, so its policy is left out.", s.Name)
		}
	}
	if names != nil {
		m.note("No load reaches %s, so no answer is about %s.", words.Some(names, 6), words.Agree(len(names), "it", "them"))
	}
}

func reached(s *callgraph.System) bool {
	return slices.ContainsFunc(s.Endpoints, func(e *callgraph.Endpoint) bool { return e.Rate > 0 })
}

// unknown names what the sources cannot show, besides the guesses.
func (m *model) unknown() []string {
	all := []string{"queues", "pools", "breakers", "fallbacks"}
	if m.Traces > 0 {
		all = append(all, "time-outs, retries and optional calls where nothing failed")
	} else {
		all = append(all, "threads", "endpoints", "optional calls", "the time-outs in the code")
	}
	if len(m.workloads) == 0 {
		all = append(all, "health checks")
	}
	return append(all, "how often things fail")
}
