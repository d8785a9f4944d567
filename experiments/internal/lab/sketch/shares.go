package sketch

import (
	"fmt"
	"math"
	"slices"
	"strconv"

	"nines/experiments/document"
	"nines/experiments/internal/scenarios/yamledit"
	"nines/sim/words"
)

// shareSteps is how finely shares are written: to a hundredth of a percent.
const shareSteps = 10_000

func isService(system *document.Node) bool { return text(system.Get("kind")) == serviceItem }

// routesOf returns the systems among which a service splits its traffic.
func routesOf(system *document.Node) (routes []string) {
	for _, name := range callees(system) {
		if callsTo(system, name)[0].Get("share") != nil {
			routes = append(routes, name)
		}
	}
	return routes
}

// splittable returns the services among which a service could split its traffic. One with endpoints routes by these.
func splittable(design, system *document.Node) []string {
	if !isService(system) || system.Get("endpoints") != nil {
		return nil
	}
	return slices.DeleteFunc(callees(system), func(name string) bool {
		return !isService(yamledit.At(design, "systems", name)) || len(callsTo(system, name)) > 1
	})
}

// withShare gives the calls to a system a share, or none. The other calls that have a share divide the
// rest in their proportions, so that all add up to 100%.
func withShare(calls *document.Node, callee string, share *float64) *document.Node {
	const leastWeight = 1e-9 // calls that all have 0% get equal parts
	weights, total, left, isChanged := map[string]float64{}, 0.0, float64(shareSteps), false
	put := func(key string, steps float64) {
		calls = yamledit.With(calls, []string{key, "share"}, document.NewText(strconv.FormatFloat(100*steps/shareSteps, 'f', -1, 64)+"%"))
		left -= steps
	}
	for _, e := range calls.Entries {
		switch key, old := e.Key.Text, e.Value.Get("share"); {
		case calleeOf(key, e.Value) == callee && share != nil:
			put(key, math.Round(*share*shareSteps))
			isChanged = true
		case calleeOf(key, e.Value) == callee && old != nil:
			calls, isChanged = yamledit.With(calls, []string{key, "share"}, nil), true
		case old != nil:
			weights[key] = max(leastWeight, new(document.Reader).Percent(old))
			total += weights[key]
		}
	}
	for _, key := range keys(calls) {
		if weight := weights[key]; weight > 0 && isChanged {
			put(key, math.Round(left*weight/total))
			total -= weight
		}
	}
	return calls
}

func (c *change) putShare(caller, callee string, share *float64) {
	c.put(mapCalls(c.system(caller), func(all *document.Node) *document.Node { return withShare(all, callee, share) }), "systems", caller)
}

// addRoute gives a call an equal part of the traffic.
func (c *change) addRoute(caller, callee string) {
	c.putPolicy(caller, callee, "chance", nil)
	c.putPolicy(caller, callee, "pass-answer", nil)
	c.putShare(caller, callee, new(1/float64(len(routesOf(c.system(caller)))+1)))
}

func (c *change) noteRoutes(caller string) {
	c.note("%q sends each request to one of %s.", caller, words.List(words.Quoted(routesOf(c.system(caller))), "and"))
}

// joinSplit makes a new call of a service a route if its caller has routes, and else tells that it could have.
func (c *change) joinSplit(caller, callee string) {
	switch {
	case len(splittable(c.design, c.system(caller))) < 2:
	case routesOf(c.system(caller)) == nil:
		c.note("Each request makes all its calls. For a gateway, split the traffic in the settings of %q.", caller)
	default:
		c.addRoute(caller, callee)
		c.noteRoutes(caller)
	}
}

// split divides the traffic of a service equally among the services that it calls.
func (c *change) split() error {
	routes := splittable(c.design, c.part())
	if len(routes) < 2 {
		return fmt.Errorf("%q must call two services before it can split its traffic", c.name)
	}
	for _, callee := range routesOf(c.part()) {
		c.putPolicy(c.name, callee, "share", nil)
	}
	for _, callee := range routes {
		c.addRoute(c.name, callee)
	}
	c.noteRoutes(c.name)
	return nil
}

// unsplit lets each request make all calls again. If several lead to stores, only one can give the answer.
func (c *change) unsplit() error {
	routes := routesOf(c.part())
	c.more = c.attempt < len(routes)
	for i, callee := range routes {
		if c.putPolicy(c.name, callee, "share", nil); i >= len(routes)-c.attempt {
			c.putPolicy(c.name, callee, "pass-answer", document.NewText("false"))
		}
	}
	return nil
}

// setShare changes the share of one call. Without one, each request makes the call.
func (c *change) setShare(value *document.Node) error {
	r := new(document.Reader)
	var share *float64
	if value != nil {
		share = new(r.Percent(value))
	}
	c.putShare(c.name, c.To, share)
	return r.Err()
}
