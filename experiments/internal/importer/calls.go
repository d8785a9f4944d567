package importer

import (
	"fmt"
	"slices"
	"strings"

	"nines/experiments/document"
	"nines/experiments/internal/importer/callgraph"
)

func (d *draft) calls(e *callgraph.Endpoint) *document.Node {
	var calls keys
	names, head := callgraph.Names{}, ""
	for _, c := range e.Calls {
		names[c.To.System.Name] = true
	}
	for _, c := range e.Calls {
		// A store never fails by itself here, so what follows its failures keeps a call of its own.
		if slices.ContainsFunc(e.Calls, func(other callgraph.Call) bool {
			return standsIn(e, other) && other.Fallbacks[0] == c.To && other.To.System.Kind == callgraph.Service
		}) {
			if !c.Query.IsZero() {
				d.note("The fallback of %s to %s takes no time here, but %s in the traces.", e.System.Name, c.To.System.Name, callgraph.Duration(c.Query.Mean()))
			}
			continue
		}
		var k keys
		to := c.To.System
		name := to.Name
		if calls.node().Get(name) != nil {
			name = names.Take(strings.TrimSuffix(to.Name+"-"+again(e, c), "-"))
			k.say("to", to.Name)
		}
		if asked := askedFor(c.To); asked != "" {
			k.say("do", asked)
		}
		if c.Together && head != "" {
			k.say("with", head)
		} else {
			head = name
		}
		d.call(&k, c)
		d.mesh(&k, e.System, c)
		if standsIn(e, c) {
			k.say("fallback", c.Fallbacks[0].System.Name)
		} else if c.Fallbacks != nil {
			d.note("%s calls %s when %s has failed. No fallback can say that, so the failure counts here.", e.System.Name, c.Fallbacks[0].System.Name, to.Name)
		}
		calls.set(name, k.node())
	}
	return calls.node()
}

// standsIn tells whether the key fallback can say what follows the failure of a call. It names only a system.
func standsIn(e *callgraph.Endpoint, c callgraph.Call) bool {
	if len(c.Fallbacks) != 1 || !slices.ContainsFunc(e.Calls, func(other callgraph.Call) bool { return other.To == c.Fallbacks[0] && other.Fallbacks == nil }) {
		return false
	}
	to, spare := c.To.System, c.Fallbacks[0].System
	return spare != to && spare != e.System && !spare.Topic && !to.Topic && !hasEndpoints(spare)
}

// again returns the word that tells a further call to a system from the first one, or "".
func again(e *callgraph.Endpoint, c callgraph.Call) string {
	earlier := e.Calls[slices.IndexFunc(e.Calls, func(other callgraph.Call) bool { return other.To.System == c.To.System })]
	if earlier.To == c.To {
		return ""
	}
	return c.To.Name
}

// askedFor returns the do of a call, or "" if it needs none.
func askedFor(e *callgraph.Endpoint) string {
	switch {
	case hasEndpoints(e.System):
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

func (d *draft) call(k *keys, c callgraph.Call) {
	if c.When != nil {
		k.set("when", d.when(c))
	}
	for _, key := range []struct {
		name, value string
		given       bool
	}{
		{"times", number(c.Times), c.Times > 1},
		{"parallel", "true", c.Parallel},
		{"chance", callgraph.Percent(c.ChanceInBranches()), c.ChanceInBranches() < 0.995},
		{"wait", "false", c.Detached},
		{"query", c.Query.String(), !c.Query.IsZero() && c.To.System.Kind != "zookeeper"},
		{"timeout", callgraph.Duration(float64(c.Timeout)), c.Timeout > 0},
		{"optional", "true", c.Optional},
	} {
		if key.given {
			k.say(key.name, key.value)
		}
	}
	if c.Workers > 0 {
		k.set("times", d.explained(number(c.Times), fmt.Sprintf("the first of %d workers that share these calls", c.Workers)))
	}
	if c.Retries > 0 {
		var retry keys
		retry.say("times", number(c.Retries))
		if c.Backoff < 2e6 {
			retry.say("backoff", "none")
		} else if c.Steady {
			retry.say("backoff", "constant")
			retry.say("base", callgraph.Duration(callgraph.Round(min(float64(c.Backoff), 20e9), 0.05)))
		} else { // the default waits for a random part of the base
			retry.say("base", callgraph.Duration(callgraph.Round(min(2*float64(c.Backoff), 20e9), 0.2)))
		}
		guessed := retry.node()
		d.comments[guessed] = comment{"the most that were seen", true}
		k.set("retry", guessed)
	}
}
