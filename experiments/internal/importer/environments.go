package importer

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"nines/experiments/internal/importer/callgraph"
	"nines/experiments/internal/importer/environments"
	"nines/experiments/internal/importer/input"
	"nines/experiments/internal/importer/spans"
	"nines/experiments/internal/importer/workload"
	"nines/sim/words"
)

// This file restricts an import to one environment, such as production. An environments.Choice lists the imported
// (Taken) and excluded (Left) namespaces, and Leaves reports whether it excludes a workload. Groups are environments
// within one namespace, such as *-staging. Means matches a name or its synonym. Corrections are the user's overrides
// (--with), and a gap is a part of the system that may be missing from the scenario.

const howToChoose = "Choose one with --environment NAME."

// selection is the part of the input that is imported: the traces and workloads of one environment.
type selection struct {
	sources    *input.Sources
	traced     []spans.Span
	namespaces environments.Choice // the zero value takes all
	workloads  []workload.Workload
	choices    []input.Choice // tell the user what was selected, and the alternatives
	gaps       []input.Gap    // parts of the input that were not read

	traceNotes, workloadNotes []string
}

// selectEnvironment selects the traces and workloads of the wanted environment, or of the default one if wanted is
// "". It returns an error if nothing in the input belongs to the wanted environment.
func selectEnvironment(sources *input.Sources, wanted string, c correctionList) (*selection, error) {
	all, spanNotes := sources.Spans.Spans()
	traces, err := spans.OneEnvironment(all, wanted)
	if err != nil {
		return nil, err
	}
	s := &selection{sources: sources, traced: traces.Spans, choices: slices.Clip(sources.Choices), gaps: sources.Gaps}
	s.traceNotes = slices.Concat(traces.Notes, spanNotes)
	s.workloads, s.workloadNotes = sources.Workloads()
	// Neither the traces nor the choice of files matched wanted, so only a namespace can.
	mustBeNamespace := wanted != "" && traces.Name == "" && !sources.HasEnvironment
	if mustBeNamespace {
		if err := checkNamespace(wanted, s.workloads); err != nil {
			return nil, err
		}
	}
	if !sources.IsCompose() {
		s.chooseNamespaces(wanted, traces.Name, c)
	}
	return s, nil
}

// chooseNamespaces restricts the Kubernetes workloads to the wanted environment, or else to the traced or default
// one. If the user chose none and the corrections refer to a system that would be excluded, it keeps all
// environments.
func (s *selection) chooseNamespaces(wanted, traced string, c correctionList) {
	choice := environments.Choose(s.workloads, environments.Wish{Name: cmp.Or(wanted, traced), Traced: s.tracedNamespaces()})
	if choice.Left == nil {
		return
	}
	if name := s.neededByCorrections(choice, c); name != "" && wanted == "" {
		both := slices.Concat(choice.Taken, choice.Left)
		s.reportChoice("The manifests have the environments %s. All are imported, because the corrections refer to %q. "+howToChoose,
			words.Some(words.Quoted(both), namesShown), name)
	} else {
		s.keep(choice)
	}
}

// checkNamespace returns an error if no workload is in the wanted environment. Otherwise a typo would silently
// select production.
func checkNamespace(wanted string, workloads []workload.Workload) error {
	known, groups := map[string]bool{}, environments.GroupsOf(workloads)
	for _, w := range workloads {
		if environments.Means(wanted, environments.Namespace(w.Namespace)) || environments.Means(wanted, groups.Of(w)) {
			return nil
		}
		known[cmp.Or(groups[w.Name], w.Namespace)] = true
	}
	delete(known, "")
	names := cmp.Or(words.Some(words.Quoted(slices.Sorted(maps.Keys(known))), namesShown), "no namespace")
	return fmt.Errorf("no trace, path or namespace belongs to environment %q: the files that were read name %s\n"+
		"if that environment has its own files, import those", wanted, names)
}

// tracedNamespaces returns the namespaces, or environment groups, of the services that have spans.
func (s *selection) tracedNamespaces() map[string]bool {
	all, groups := map[string]bool{}, environments.GroupsOf(s.workloads)
	for i := range s.traced {
		p := s.traced[i].Process
		all[cmp.Or(groups[p.Service], p.Namespace)] = true
	}
	return all
}

// reportChoice adds a sentence about the selection to the report.
func (s *selection) reportChoice(format string, args ...any) {
	s.choices = append(s.choices, input.Choice{Text: fmt.Sprintf(format, args...)})
}

// keep restricts the workloads to the chosen environment and tells the user. Without traces, it records a gap if
// some stores exist only in the excluded environments.
func (s *selection) keep(choice environments.Choice) {
	all := s.workloads
	s.namespaces = choice
	s.workloads, s.workloadNotes = s.sources.WorkloadsIn(choice, nil)
	s.reportChoice("The manifests have several environments: imported %s, and excluded %s. "+howToChoose,
		words.Some(words.Quoted(choice.Taken), namesShown), words.Some(words.Quoted(choice.Left), namesShown))
	var called []string
	for _, w := range s.workloads {
		if choice.Leaves(w) {
			called = append(called, w.Name)
		}
	}
	if called != nil {
		s.reportChoice("Included from another environment, because an imported service calls them: %s.", words.Some(words.Quoted(called), namesShown))
	}
	if gap, found := input.StoresOnlyIn(all, s.workloads); found && len(s.traced) == 0 {
		gap.Name = "other-environment"
		s.gaps = append(slices.Clip(s.gaps), gap)
	}
}

// neededByCorrections returns a name that the corrections use and that choice would remove from the scenario, or
// "". Such corrections were written for an import of all environments, and would otherwise fail or change meaning.
func (s *selection) neededByCorrections(choice environments.Choice, c correctionList) string {
	if c == nil || len(s.workloads) > callgraph.SystemsMax {
		return ""
	}
	ofAll, ofChoice := s.names(environments.Choice{}), s.names(choice)
	for _, name := range c.words() {
		if ofAll[name] && !ofChoice[name] {
			return name
		}
	}
	return ""
}

// names returns the names of the systems, loads and sites that corrections could refer to under choice. It drafts
// a throwaway scenario to find them.
func (s *selection) names(choice environments.Choice) callgraph.Names {
	graph, err := s.graph(nil)
	if err != nil {
		return nil // New reports the same error later
	}
	workloads, _ := s.sources.WorkloadsIn(choice, nil)
	d := newDraft(merge(graph, slices.Clone(workloads), nil))
	d.scenario() // fills d.usedNames
	for _, w := range workloads {
		name := callgraph.Plain(w.Name) // as a scenario spells it
		system := d.systemByWorkload[w.Name]
		if system != nil && !d.inNoTrace[system] {
			continue // it has the name that the traces give it
		}
		d.usedNames[name] = true // even if it was excluded, like an admin console: a correction can restore it
		// The load (simulated clients) of the first entry point is named "users", and any other NAME-users. If no
		// environment is excluded, corrections can put another entry point first, so every NAME-users is possible.
		hasFirstLoad := choice.Left != nil && len(d.Entries) > 0 && system == d.Entries[0].To.System
		if !hasFirstLoad {
			d.usedNames[name+loadSuffix] = true
		}
	}
	// Stores that no file defines have generated names, such as outside-db. A correction that uses such a name may be
	// adding a store to the chosen environment, so it does not show that another environment is needed.
	for system := range d.externalStoreSetting {
		delete(d.usedNames, system.Name)
	}
	return d.usedNames
}

// graph infers the call graph of the selected spans. It is empty if there are none.
func (s *selection) graph(c correctionList) (*callgraph.Graph, error) {
	if len(s.traced) == 0 {
		return new(callgraph.Graph), nil
	}
	return c.infer(s.traced)
}

// words returns every word in the corrections that could be a name, including those in lists and in expressions
// such as each(web).
func (c correctionList) words() (all []string) {
	for _, one := range c {
		all = append(all, one.path...)
		if one.path[len(one.path)-1] != "kind" {
			all = append(all, namesIn(one.value)...)
		}
	}
	return all
}
