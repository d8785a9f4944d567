package importer

import (
	"cmp"
	"fmt"
	"slices"

	"nines/experiments/internal/importer/callgraph"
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

	systems   map[string]*callgraph.System // by the name of the workload
	outside   map[*callgraph.System]string // the setting with the address of a store that no file describes
	played    map[string]bool              // the workloads that a load generator calls
	circular  []string                     // the calls that are left out
	handovers []handover
	gaps      []gap
	corrected corrected
}

func (m *model) note(format string, args ...any) {
	m.notes = words.Once(m.notes, fmt.Sprintf(format, args...))
}

// merge joins workloads and traced systems by their names. A system keeps the name that the
// traces give it, so that corrections still apply when manifests are added.
func merge(g *callgraph.Graph, workloads []workload.Workload, c corrected) *model {
	m := &model{Graph: g, workloads: map[*callgraph.System]*workload.Workload{}, untraced: map[*callgraph.System]bool{}, names: callgraph.Reserved()}
	m.assumed, m.outside, m.played, m.corrected = map[*callgraph.System]string{}, map[*callgraph.System]string{}, map[string]bool{}, c
	for i := range workloads {
		c.overrule(&workloads[i])
	}
	workloads, m.notes = workload.JoinClusters(workloads, c.names)
	for _, s := range g.Systems {
		m.names[s.Name] = true
	}
	m.systems = m.match(workloads)
	var onlyTraced, onlyDeclared []string
	for _, s := range g.Systems {
		if m.workloads[s] == nil {
			onlyTraced = append(onlyTraced, s.Name)
		}
	}
	for _, w := range m.unmatched(workloads) {
		m.systems[w.Name] = m.add(w)
		onlyDeclared = append(onlyDeclared, m.systems[w.Name].Name)
	}
	if g.Traces > 0 && workloads != nil && onlyTraced != nil {
		m.note("In the traces, but in no manifest: %s.", words.List(onlyTraced, "and"))
	}
	if g.Traces > 0 && onlyDeclared != nil {
		m.note("In the manifests, but in no trace: %s.", words.List(onlyDeclared, "and"))
	}
	m.addOutsideStores()
	slices.SortFunc(g.Systems, byName)
	m.connect()
	if len(g.Entries) == 0 {
		m.guessEntries()
	}
	m.feedWorkers()
	if m.circular != nil {
		m.note("Calls that would close a circle are left out: %s.", words.List(m.circular, "and"))
	}
	m.findGaps()
	m.findUnsplit()
	m.dropCallsToRemoved()
	m.noteUnreached()
	return m
}

// auxiliaries name the roles of the programs that are left out.
var auxiliaries = map[workload.Role]string{
	workload.Generator: "load generator", workload.Job: "job", workload.Tool: "admin tool", workload.Telemetry: "telemetry",
}

// unmatched returns the workloads that no trace shows, without those on which no request depends.
func (m *model) unmatched(workloads []workload.Workload) (kept []*workload.Workload) {
	hasApplication := m.Traces > 0 || slices.ContainsFunc(workloads, func(w workload.Workload) bool { return !w.Role.IsAuxiliary() })
	hasService := m.Traces > 0 || slices.ContainsFunc(workloads, func(w workload.Workload) bool { return !w.Role.IsAuxiliary() && w.Product == "" })
	lacksUsers := m.Traces == 0 && m.corrected.namesAllLoads(workloads)
	var left []string
	for i := range workloads {
		w := &workloads[i]
		for _, name := range w.Calls {
			m.played[name] = m.played[name] || w.Role == workload.Generator
		}
		if w.Role == workload.Telemetry && !hasService { // then it is the application
			w.Role = workload.Server
		}
		switch {
		case m.systems[w.Name] != nil, w.IsAbsorbed && !m.corrected.names(w):
		case w.Role.IsAuxiliary() && hasApplication && !lacksUsers && !m.corrected.names(w):
			left = append(left, w.Name+" ("+auxiliaries[w.Role]+")")
		default:
			kept = append(kept, w)
		}
	}
	if left != nil {
		m.note("Left out, because no user's request needs %s: %s.", words.Agree(len(left), "it", "them"), words.List(left, "and"))
	}
	return kept
}

// add makes the system of a workload that no trace shows.
func (m *model) add(w *workload.Workload) *callgraph.System {
	s := &callgraph.System{Name: m.names.Take(w.Name), Kind: cmp.Or(w.Product, callgraph.Service), Topic: workload.IsBroker(w.Product)}
	s.Endpoints = []*callgraph.Endpoint{{System: s, Write: w.Product != ""}}
	m.Systems, m.workloads[s], m.untraced[s] = append(m.Systems, s), w, true
	return s
}

// leadsTo leaves in seen only systems that do not lead there, so a further search for the same target can use it.
func leadsTo(from, to *callgraph.System, seen map[*callgraph.System]bool) bool {
	if from == to || seen[from] {
		return from == to
	}
	seen[from] = true
	for next := range calledBy(from) {
		if leadsTo(next, to, seen) {
			delete(seen, from)
			return true
		}
	}
	return false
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
	if slices.ContainsFunc(m.Entries, isUnscaled) {
		all = append(all, "how many requests sampling has left out")
	}
	return append(all, "how often things fail")
}
