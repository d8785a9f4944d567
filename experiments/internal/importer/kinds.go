package importer

import (
	"errors"
	"maps"
	"slices"

	"nines/experiments/document"
	"nines/experiments/internal/importer/callgraph"
	"nines/experiments/internal/importer/software"
	"nines/experiments/internal/importer/workload"
	"nines/experiments/internal/scenarios/mistake"
	"nines/sim/words"
)

// This file lets the corrections (the user's overrides from --with) change the kind of a store or broker. Its
// machines, placement, keys and notes all depend on the kind, so the workloads are then read again. A workload is a
// deployed program, and its Product is "" for a service. An attempt is one whole import with certain kinds.

// attempt is the outcome of an import in which some workloads have corrected kinds.
type attempt struct {
	made *Import
	// The other fields are set if the corrections do not fit.
	err   error
	kinds workload.Kinds
	draft *draft
	tree  *document.Node // the scenario without the corrections
}

// importWithKinds imports with the kinds that the corrections state. If the corrections do not fit that scenario,
// but do fit one in which some doubtful stores are services, it takes the latter. The decoder thus decides what only
// a service can take, whether that is a key, a call, a load, a fault or a measure.
func (j *job) importWithKinds() (*Import, error) {
	m, err := j.model(nil)
	if err != nil {
		return nil, err
	}
	stated := m.statedKinds()
	if len(stated) > 0 {
		m, err = j.model(stated)
		if err != nil {
			return nil, err
		}
	}
	first := j.finish(m, stated)
	if first.err == nil {
		return first.made, nil
	}
	if fitting := j.withNeededServices(first); fitting.err == nil {
		return fitting.made, nil
	}
	j.addHintsOfKind(first)
	return nil, first.draft.withHints(first.err, first.tree)
}

// stores returns the systems whose workloads the files define as stores or brokers.
func (m *model) stores() []*callgraph.System {
	return filter(m.Systems, func(s *callgraph.System) bool {
		return m.workloads[s] != nil && m.workloads[s].Product != "" && m.externalStoreSetting[s] == ""
	})
}

// statedKinds returns the kinds that the corrections state for stores.
func (m *model) statedKinds() workload.Kinds {
	kinds := workload.Kinds{}
	for _, s := range m.stores() {
		w := m.workloads[s]
		// The names differ if the traces call it otherwise, or if another system has taken its name.
		for _, name := range []string{callgraph.Plain(w.Name), s.Name} {
			if kind := m.corrections.statedKind(name, w); kind != "" && kind != w.Product {
				kinds[w.Name] = kind
			}
		}
	}
	return kinds
}

// statedKind returns the kind that the corrections state for the named system, whose workload is the store w, or "".
// A key of a service states it too, unless the store is certain. Such a key need not cause an error, because traces
// can show a service where the files suggest a store.
func (c correctionList) statedKind(name string, w *workload.Workload) string {
	treatsAsService := func(one correction) bool {
		// A removal of the system, of a whole key, or of an open question in missing-calls says nothing about the
		// kind.
		dropsKey := one.isRemoval() && (len(one.path) <= 3 || one.path[2] == missingCallsKey)
		makesCall := one.isAtOrBelow("systems", name, "calls") && !software.IsBroker(w.Product)
		return one.isAtOrBelow("systems", name) && !dropsKey && (one.setsServiceKey() || makesCall)
	}
	if w.MayBeService() && slices.ContainsFunc(c, treatsAsService) {
		return workload.Service
	}
	return c.kindOf(name)
}

// withNeededServices looks for an attempt that succeeds because some doubtful stores of a failed one are services.
// If there is none, it returns an attempt that failed.
func (j *job) withNeededServices(first attempt) attempt {
	d := first.draft
	doubtful := filter(d.stores(), func(s *callgraph.System) bool { return d.workloads[s].MayBeService() })
	// Errors hide later ones, so each attempt may blame further stores.
	var services []*callgraph.System
	last := first
	for last.err != nil {
		blamed := filter(doubtful, func(s *callgraph.System) bool {
			return !slices.Contains(services, s) && len(d.errorsAbout(s, last.err)) > 0
		})
		if len(blamed) == 0 {
			break
		}
		services = append(services, blamed...)
		last = j.withServices(first, services)
	}
	// An error need not name its store. With all of them as services, the scenario has the kinds that the earliest
	// imports gave it. Those that the corrections mention usually suffice, and leave fewer to be tried below.
	mentioned := filter(doubtful, func(s *callgraph.System) bool { return d.corrections.mentions(s.Name) })
	for _, more := range [][]*callgraph.System{mentioned, doubtful} {
		if last.err != nil && len(more) > len(services) {
			services, last = more, j.withServices(first, more)
		}
	}
	if last.err != nil {
		return last
	}
	// A store is the more cautious model, so each becomes one again if the corrections allow that.
	for _, s := range slices.Clone(services) {
		others := filter(services, func(other *callgraph.System) bool { return other != s })
		if len(others) == 0 {
			break // that was the first attempt
		}
		if fewer := j.withServices(first, others); fewer.err == nil {
			services, last = others, fewer
		}
	}
	return last
}

// withServices repeats an attempt with some of its stores as services.
func (j *job) withServices(earlier attempt, stores []*callgraph.System) attempt {
	kinds := maps.Clone(earlier.kinds)
	for _, s := range stores {
		kinds[earlier.draft.workloads[s].Name] = workload.Service
	}
	m, err := j.model(kinds)
	if err != nil {
		return attempt{err: err}
	}
	return j.finish(m, kinds)
}

// positioned returns the errors within err that are about a place in a file.
func positioned(err error) []*document.Error {
	if all, ok := errors.AsType[*document.Errors](err); ok {
		return all.List
	}
	return nil
}

// errorsAbout returns the errors that name the system s, one of its machines, or a key that the corrections give it.
func (m *model) errorsAbout(s *callgraph.System, err error) []*document.Error {
	return slices.DeleteFunc(slices.Clone(positioned(err)), func(e *document.Error) bool {
		cause := mistake.Of(e)
		isNamed := slices.Contains(namePattern.FindAllString(cause.Name+" "+cause.Value, -1), s.Name)
		isItsKey := cause.Kind == mistake.UnknownKey && m.corrections.changesPath("systems", s.Name, cause.Name)
		return !isNamed && !isItsKey
	})
}

// noteImpliedServices names the stores that became services although no correction sets their kind.
func (m *model) noteImpliedServices() {
	var names []string
	for _, s := range m.Systems {
		isCorrected := m.workloads[s] != nil && m.workloads[s].CorrectedKind == workload.Service
		if isCorrected && s.Kind == callgraph.Service && !m.corrections.changesPath("systems", s.Name, "kind") {
			names = append(names, s.Name)
		}
	}
	if names != nil {
		m.note("Imported as a stateless service and not as a store or broker, because the corrections treat it as one: %s.",
			words.List(words.Quoted(names), "and"))
	}
}
