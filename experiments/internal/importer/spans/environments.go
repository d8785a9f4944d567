package spans

import (
	"cmp"
	"fmt"
	"iter"
	"maps"
	"slices"

	"nines/experiments/internal/importer/environments"
	"nines/sim/words"
)

// noEnvironment is the environment of an unlabelled trace that involves a service which is labelled in other
// traces.
const noEnvironment = "none"

func environmentName(text string) string { return environments.Canonical(printablePrefix(text)) }

// Environment holds the traces of one deployment environment, such as production.
type Environment struct {
	Name  string // "" if no span names any, whichever was wanted
	Spans []Span
	Notes []string
}

// OneEnvironment returns the traces of one deployment environment, because a machine in staging is no
// spare for production. If none is wanted, it takes production, or else the one with most traces.
// The spans are in the order of [Set.Spans].
func OneEnvironment(all []Span, wanted string) (Environment, error) {
	labelled := map[string]bool{}
	for i := range all {
		if p := all[i].Process; p.Environment != "" {
			labelled[p.Service] = true
		}
	}
	counts := map[string]int{}
	for trace := range Traces(all) {
		counts[environmentOf(trace, labelled)]++
	}
	delete(counts, "")
	if len(counts) == 0 {
		return Environment{Spans: all}, nil
	}
	names, wanted := byPreference(counts), environmentName(wanted)
	if wanted != "" && counts[wanted] == 0 {
		return Environment{}, fmt.Errorf("no trace belongs to environment %q: the spans name %s", wanted, words.Some(words.Quoted(names), listedMax))
	}
	taken := cmp.Or(wanted, names[0])
	if len(names) == 1 {
		return Environment{Name: taken, Spans: all}, nil
	}
	var kept []Span
	for trace := range Traces(all) {
		if cmp.Or(environmentOf(trace, labelled), taken) == taken {
			kept = append(kept, trace...)
		}
	}
	others := slices.DeleteFunc(names, func(name string) bool { return name == taken })
	note := fmt.Sprintf("Imported only the traces of environment %q, not those of %s. Choose another with --environment NAME.", taken, words.Some(words.Quoted(others), listedMax))
	if lost := servicesLost(labelled, kept); len(lost) > 0 {
		note += " That excludes " + words.Some(words.Quoted(lost), listedMax) + "."
	}
	return Environment{taken, kept, []string{note}}, nil
}

// environmentOf returns the environment of the root span, or else of the earliest labelled span. The whole trace
// gets that environment, so it keeps its calls to shared services. labelled holds the services that name an
// environment in any trace. A trace that involves none of them belongs to every environment, and gives "".
func environmentOf(trace []Span, labelled map[string]bool) string {
	var first *Span
	for i := range trace {
		s := &trace[i]
		takesPrecedence := first == nil || s.Parent == 0 || first.Parent != 0 && s.Start < first.Start
		if s.Process.Environment != "" && takesPrecedence {
			first = s
		}
	}
	if first != nil {
		return first.Process.Environment
	}
	if slices.ContainsFunc(trace, func(s Span) bool { return labelled[s.Process.Service] }) {
		return noEnvironment
	}
	return ""
}

// byPreference sorts environment names by stage (production, unrecognized names, staging, development and so on), and
// then by their number of traces. Staging and all less preferred stages rank equally.
func byPreference(traces map[string]int) []string {
	ranks := map[string]environments.Stage{}
	for name := range traces {
		ranks[name] = min(environments.OfLabel(name), environments.Staging)
	}
	return slices.SortedFunc(maps.Keys(traces), func(a, b string) int {
		return cmp.Or(cmp.Compare(ranks[a], ranks[b]), cmp.Compare(traces[b], traces[a]), cmp.Compare(a, b))
	})
}

// servicesLost returns the sorted names of the services that have no span in kept.
func servicesLost(services map[string]bool, kept []Span) []string {
	lost := maps.Clone(services)
	for i := range kept {
		delete(lost, kept[i].Process.Service)
	}
	return slices.Sorted(maps.Keys(lost))
}

// Traces yields the spans of one trace at a time. all must be in the order of [Set.Spans].
func Traces(all []Span) iter.Seq[[]Span] {
	return func(yield func([]Span) bool) {
		for from, to := 0, 0; from < len(all); from = to {
			for to < len(all) && all[to].Trace == all[from].Trace {
				to++
			}
			if !yield(all[from:to]) {
				return
			}
		}
	}
}
