package importer

import (
	"slices"
	"strconv"

	"nines/experiments/document"
	"nines/experiments/internal/importer/callgraph"
	"nines/experiments/internal/scenarios/yamledit"
)

// This file writes branches into the scenario. A branch is one code path through an endpoint, and a choice is a set
// of branches of which each request takes exactly one. Call.When lists the branches that make a call.

// addBranches adds the `branches` key for all endpoints of a service, and records the name of each branch in
// d.branches.
func (d *draft) addBranches(k *mapBuilder, s *callgraph.System) {
	var choices mapBuilder
	choiceNames, branchNames := callgraph.Names{}, callgraph.Names{}
	for _, e := range s.Endpoints {
		for _, choice := range e.Choices {
			var names []string
			var shares []float64
			for _, b := range choice {
				d.branches[b] = branchNames.Take(nameOfBranch(e, b))
				names, shares = append(names, d.branches[b]), append(shares, b.Share)
			}
			choices.set(choiceNames.Take(e.Name), percentages(names, shares))
		}
	}
	if choices != nil {
		k.set("branches", choices.node())
	}
}

// nameOfBranch names a branch after the target of its most distinctive call: the one shared with the fewest other
// branches.
func nameOfBranch(e *callgraph.Endpoint, b *callgraph.Branch) string {
	calls := slices.DeleteFunc(slices.Clone(e.Calls), func(c callgraph.Call) bool { return !slices.Contains(c.When, b) })
	if len(calls) == 0 {
		return "no-call"
	}
	to := slices.MinFunc(calls, func(x, y callgraph.Call) int { return len(x.When) - len(y.When) }).To
	if len(to.System.Endpoints) > 1 {
		return to.System.Name + "-" + to.Name
	}
	return to.System.Name
}

// percentages returns a map from names to rounded percentages that sum to 100%. The first share must be the
// largest, because it absorbs the rounding errors.
func percentages(names []string, shares []float64) *document.Node {
	var all mapBuilder
	all.setText(names[0], "")
	rest := 100.0
	within := min(0.01, shares[0]/20) // relative rounding error; keeps the sum of errors small beside the first share
	for i, share := range shares[1:] {
		percent := max(1e-4, callgraph.Round(100*share, within))
		all.setText(names[i+1], strconv.FormatFloat(percent, 'f', -1, 64)+"%")
		rest -= percent
	}
	all.setText(names[0], strconv.FormatFloat(callgraph.Round(rest, 1e-10), 'f', -1, 64)+"%")
	return all.node()
}

// branchNamesOf returns the names of the branches of a call.
func (d *draft) branchNamesOf(c callgraph.Call) *document.Node {
	var names []*document.Node
	for _, b := range c.When {
		names = append(names, document.NewText(d.branches[b]))
	}
	return document.NewList(names...)
}

// withoutOverriddenWhen removes `when` from each call whose `chance` (probability) or `share` (routing weight) the
// user has corrected without also setting `when`. The corrected value then applies to all requests. before and after
// are the same subtree without and with the corrections.
func withoutOverriddenWhen(before, after *document.Node) *document.Node {
	if before == nil || before == after {
		return after
	}
	isChanged := func(key string) bool { return after.Get(key) != before.Get(key) }
	when := before.Get("when")
	hasImportedBranches := when != nil && when.Kind == document.List && !isChanged("when")
	if hasImportedBranches && (isChanged("chance") || isChanged("share")) {
		return yamledit.With(after, []string{"when"}, nil)
	}
	for _, e := range after.Entries {
		if inner := withoutOverriddenWhen(before.Get(e.Key.Text), e.Value); inner != e.Value {
			after = yamledit.With(after, []string{e.Key.Text}, inner)
		}
	}
	return after
}
