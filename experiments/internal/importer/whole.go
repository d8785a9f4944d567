package importer

import (
	"fmt"
	"slices"
	"strings"

	"nines/experiments/document"
	"nines/experiments/internal/importer/callgraph"
	"nines/experiments/internal/importer/spans"
	"nines/experiments/internal/importer/workload"
	"nines/experiments/internal/scenarios/yamledit"
)

// This file decides whether endpoints may be split. Splitting moves the requests that need a certain dependency to a
// new endpoint, called a part; Whole returns the original. Corrections are the user's overrides (--with). A gap is an
// open question that keeps commands from reporting the design as safe.

// infer returns the call graph of the spans. Normally it splits endpoints whose dependencies vary with the caller.
// It splits none if the corrections were written for an unsplit endpoint, because they would then apply to only
// some of its requests.
func (c correctionList) infer(traced []spans.Span) (*callgraph.Graph, error) {
	split, err := callgraph.Infer(traced)
	if err != nil || len(c) == 0 || len(split.Parts) == 0 || c.namesOneOf(split.Parts) {
		return split, err
	}
	whole, err := callgraph.InferWhole(traced)
	if err != nil {
		return nil, err
	}
	s := splitting{treeOf(whole), treeOf(split)}
	if slices.ContainsFunc(c, s.isAssumedBy) {
		return split, nil
	}
	for _, part := range split.Parts {
		if i := slices.IndexFunc(c, func(one correction) bool { return s.changesMeaning(one, part) }); i >= 0 {
			const note = "No endpoint is split by caller, because the correction of %s applies to an unsplit endpoint. To allow splitting, correct each part, such as systems.%s.endpoints.%s."
			whole.Notes = append(whole.Notes, fmt.Sprintf(note, strings.Join(c[i].path, "."), part.System.Name, part.Name))
			return whole, nil
		}
	}
	return split, nil
}

// namesOneOf reports whether the corrections mention an endpoint created by splitting. It matches substrings, to
// include the calls and branches named after that endpoint.
func (c correctionList) namesOneOf(parts []*callgraph.Endpoint) bool {
	return slices.ContainsFunc(c, func(one correction) bool {
		text := strings.Join(slices.Concat(one.path, one.names), " ")
		return slices.ContainsFunc(parts, func(part *callgraph.Endpoint) bool { return strings.Contains(text, part.Name) })
	})
}

// treeOf returns the scenario tree for a graph alone, without manifests or corrections.
func treeOf(g *callgraph.Graph) *document.Node { return newDraft(merge(g, nil, nil)).scenario() }

// splitting has a scenario before and after its endpoints are split.
type splitting struct{ before, after *document.Node }

// isAssumedBy tells whether a correction is about an endpoint, call or branch that only the split makes.
func (s splitting) isAssumedBy(c correction) bool {
	for i := 1; i < len(c.path); i++ {
		isNamed := slices.Contains([]string{"endpoints", "calls", "branches"}, c.path[i-1])
		if way := c.path[:i+1]; isNamed && yamledit.At(s.before, way...) == nil && yamledit.At(s.after, way...) != nil {
			return true
		}
	}
	return false
}

// endpointKeys move below endpoints when a service gets a second one.
var endpointKeys = []string{"service", "service-after", "errors", "calls"}

// changesMeaning reports whether splitting off part would change what c applies to. That happens if c concerns the
// original endpoint, or a call that the split divides.
func (s splitting) changesMeaning(c correction, part *callgraph.Endpoint) bool {
	service := part.System.Name
	hadEndpoints := yamledit.At(s.before, "systems", service, "endpoints") != nil
	isMoved := slices.ContainsFunc(endpointKeys, func(key string) bool { return c.isAtOrBelow("systems", service, key) })
	if isMoved && !hadEndpoints || c.isAtOrBelow("systems", service, "endpoints", part.Whole().Name) {
		return true
	}
	i := slices.Index(c.path, "calls")
	if i < 0 {
		return false
	}
	if leadsThere := slices.Contains(namesIn(c.value), service); leadsThere || i == len(c.path)-1 {
		return leadsThere
	}
	calls, name := c.path[:i+1], c.path[i+1]
	before, after := callsTo(service, yamledit.At(s.before, calls...)), callsTo(service, yamledit.At(s.after, calls...))
	if slices.Contains(before, name) {
		return !slices.Equal(before, after) || c.path[len(c.path)-1] == "do" // `do` names the endpoint that is called
	}
	return name == service // a new call
}

// callsTo returns the names of the entries in a `calls` map that target the service.
func callsTo(service string, calls *document.Node) (names []string) {
	for _, e := range yamledit.Entries(calls) {
		if e.Key.Text == service || yamledit.Spelled(e.Value.Get("to")) == service {
			names = append(names, e.Key.Text)
		}
	}
	return names
}

// addUnsplitGaps records a gap for each endpoint that should have been split but was not, because it may hide a
// single point of failure.
func (m *model) addUnsplitGaps() {
	for _, u := range m.Unsplit {
		why := fmt.Sprintf("some kinds of request may always need %q, but the scenario makes that call at random", u.Needed.Name)
		call := workload.MissingCall{Name: u.Needed.Name, Why: why, OfRedundancy: true}
		m.gaps = append(m.gaps, gap{MissingCall: call, caller: u.Service})
	}
}
