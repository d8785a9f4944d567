package importer

import (
	"fmt"
	"slices"
	"strings"

	"nines/experiments/document"
	"nines/experiments/internal/importer/callgraph"
	"nines/experiments/internal/importer/software"
)

// This file writes the calls of an endpoint into the scenario. A call is Together if it starts with the previous
// call, and Detached if the caller does not wait for it. When lists the branches (code paths) that make it. A Steady
// backoff has no jitter.

// calls returns the `calls` map of an endpoint. The first call to a system is named after it. Further calls to the
// same system get a unique name and a `to` key.
func (d *draft) calls(e *callgraph.Endpoint) *document.Node {
	var calls mapBuilder
	names, head := callgraph.Names{}, "" // head is the first call of the current concurrent group
	for _, c := range e.Calls {
		names[c.To.System.Name] = true
	}
	for _, c := range e.Calls {
		// The fallback of a service call is written only as that call's `fallback` key. The fallback of a store call
		// also stays a separate call, because a simulated store has no random errors that would trigger it.
		isServiceFallback := slices.ContainsFunc(e.Calls, func(other callgraph.Call) bool {
			return hasSimpleFallback(e, other) && other.Fallbacks[0] == c.To && other.To.System.Kind == callgraph.Service
		})
		if isServiceFallback {
			if !c.Query.IsZero() {
				d.note("The fallback from %q to %q has no query time in the scenario, but takes %s in the traces.", e.System.Name, c.To.System.Name, callgraph.Duration(c.Query.Mean()))
			}
			continue
		}
		var k mapBuilder
		to := c.To.System
		name := to.Name
		if calls.node().Get(name) != nil {
			name = names.Take(strings.TrimSuffix(to.Name+"-"+callSuffix(e, c), "-"))
			k.setText("to", to.Name)
		}
		if operation := operationOf(c.To); operation != "" {
			k.setText("do", operation)
		}
		if c.Together && head != "" {
			k.setText("with", head) // starts at the same time as that call
		} else {
			head = name
		}
		d.call(&k, c)
		d.addMeshKeys(&k, e.System, c)
		if hasSimpleFallback(e, c) {
			k.setText("fallback", c.Fallbacks[0].System.Name)
		} else if c.Fallbacks != nil {
			d.note("Service %q calls %q when %q fails. The `fallback` key cannot express this case, so the request fails in the scenario.", e.System.Name, c.Fallbacks[0].System.Name, to.Name)
		}
		calls.set(name, k.node())
	}
	return calls.node()
}

// hasSimpleFallback reports whether the `fallback` key, which names only a system, can express what e does when c
// fails. That requires exactly one fallback, to another system without named endpoints or a fallback of its own.
// Topics are not supported on either side.
func hasSimpleFallback(e *callgraph.Endpoint, c callgraph.Call) bool {
	if len(c.Fallbacks) != 1 || !slices.ContainsFunc(e.Calls, func(other callgraph.Call) bool { return other.To == c.Fallbacks[0] && other.Fallbacks == nil }) {
		return false
	}
	to, spare := c.To.System, c.Fallbacks[0].System
	isThirdSystem := spare != to && spare != e.System
	involvesTopic := spare.Topic || to.Topic
	return isThirdSystem && !involvesTopic && !hasNamedEndpoints(spare)
}

// callSuffix returns the endpoint name that distinguishes c from e's first call to the same system, or "" if both
// call the same endpoint.
func callSuffix(e *callgraph.Endpoint, c callgraph.Call) string {
	earlier := e.Calls[slices.IndexFunc(e.Calls, func(other callgraph.Call) bool { return other.To.System == c.To.System })]
	if earlier.To == c.To {
		return ""
	}
	return c.To.Name
}

// operationOf returns the `do` value (the endpoint or operation requested) for a call to e, or "" if the call needs
// none.
func operationOf(e *callgraph.Endpoint) string {
	switch {
	case hasNamedEndpoints(e.System):
		return e.Name
	case e.System.Topic:
		return "publish"
	case e.Write:
		return "write"
	case e.System.Kind != callgraph.Service:
		return "read"
	}
	return ""
}

const (
	// certainChance is the probability from which a call is written as unconditional. It is a heuristic.
	certainChance = 0.995
	// backoffMin is the pause, in nanoseconds, below which a retry counts as immediate. It is a heuristic.
	backoffMin = 2e6
	// backoffMax caps the base of an inferred backoff, in nanoseconds.
	backoffMax = 20e9
	// steadyRounding and jitterRounding are the relative errors accepted to write a round backoff. They are heuristics.
	steadyRounding, jitterRounding = 0.05, 0.2
)

// call adds the traced settings of c to k, and omits those that have their default values.
func (d *draft) call(k *mapBuilder, c callgraph.Call) {
	if c.When != nil {
		k.set("when", d.branchNamesOf(c))
	}
	for _, key := range []struct {
		name, value string
		given       bool
	}{
		{"times", formatInt(c.Times), c.Times > 1},
		{"parallel", "true", c.Parallel}, // the repetitions are concurrent
		{"chance", callgraph.Percent(c.ChanceInBranches()), c.ChanceInBranches() < certainChance},
		{"wait", "false", c.Detached},
		// `query` is the time that a store takes to execute the call.
		{"query", c.Query.String(), !c.Query.IsZero() && software.Model(c.To.System.Kind) != "coordinator"},
		{"timeout", callgraph.Duration(float64(c.Timeout)), c.Timeout > 0},
		{"optional", "true", c.Optional}, // the request succeeds even if the call fails
	} {
		if key.given {
			k.setText(key.name, key.value)
		}
	}
	if c.Workers > 0 { // a pool of concurrent workers is modelled as one call per worker, and c is the first
		k.set("times", d.withComment(formatInt(c.Times), fmt.Sprintf("the first of %d workers that share these calls", c.Workers)))
	}
	if c.Retries > 0 {
		var retry mapBuilder
		retry.setText("times", formatInt(c.Retries))
		if c.Backoff < backoffMin {
			retry.setText("backoff", "none")
		} else if c.Steady {
			retry.setText("backoff", "constant")
			retry.setText("base", callgraph.Duration(callgraph.Round(min(float64(c.Backoff), backoffMax), steadyRounding)))
		} else { // the default backoff has full jitter, so its mean is half the base
			retry.setText("base", callgraph.Duration(callgraph.Round(min(2*float64(c.Backoff), backoffMax), jitterRounding)))
		}
		guessed := retry.node()
		d.comments[guessed] = comment{text: "the most retries in any trace", guess: true}
		k.set("retry", guessed)
	}
}
