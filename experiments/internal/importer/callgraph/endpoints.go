package callgraph

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"nines/experiments/internal/importer/spans"
	"nines/sim/words"
)

// This file groups routes into endpoints. A visit is one traced request or message that a service handled. It is a
// fragment if it lacks its server span or is a health check. A label is an operation as a span names it, such as GET
// /cart. Names.Take reserves a unique name.

// routeKey identifies an operation of a system, as the spans name it.
type routeKey struct {
	system *System
	label
	reentrant int // 1 for a re-entrant request, which has the same route among its callers; otherwise 0
}

// route holds what is known about the requests for one routeKey.
type route struct {
	routeKey
	visits, fragments int       // the number of traced visits, and how many of them dropFragments removed
	isInferredTarget  bool      // it is the inferred target of a call that has no server span
	endpoint          *Endpoint // nil until makeEndpoints has run
}

// compareRoutes puts the busiest first, and leaves no tie.
func compareRoutes(a, b *route) int {
	return cmp.Or(cmp.Compare(b.visits, a.visits), cmp.Compare(a.text, b.text), cmp.Compare(a.method, b.method), cmp.Compare(a.reentrant, b.reentrant),
		spans.CompareBool(a.isPath, b.isPath), spans.CompareBool(a.isTopic, b.isTopic), cmp.Compare(a.system.Name, b.system.Name), cmp.Compare(a.system.Kind, b.system.Kind))
}

// callersSearched bounds the search for a re-entrant request, so that deep traces do not take quadratic time.
const callersSearched = 100

// route returns the route for a request to s, and creates it if needed. A re-entrant request gets a separate
// route, so that the endpoint does not call itself in the scenario.
func (in *inference) route(s *System, requested label, caller *visit) *route {
	key := routeKey{system: s, label: requested}
	for n := 0; caller != nil && n < callersSearched; caller, n = caller.caller, n+1 {
		if caller.route.system == s && caller.route.label == requested {
			key.reentrant = 1
		}
	}
	if in.routes[key] == nil {
		in.routes[key] = &route{routeKey: key}
	}
	return in.routes[key]
}

// percentile matches names such as p99. A measure would parse such an endpoint name as a percentile.
var percentile = regexp.MustCompile(`^p\d+$`)

// makeEndpoints groups the routes into endpoints, distributes the visits to them, and gives every system and
// endpoint its name in the scenario.
func (in *inference) makeEndpoints() {
	bySystem := map[*System][]*route{}
	for _, r := range slices.SortedFunc(maps.Values(in.routes), compareRoutes) {
		bySystem[r.system] = append(bySystem[r.system], r)
	}
	names, shorts := Reserved(), map[string]int{} // a host name is shortened to its first label if that is unique
	for s := range bySystem {
		short, _, _ := strings.Cut(s.Name, ".")
		shorts[short]++
	}
	for _, s := range in.sortedSystems() {
		if routes := bySystem[s]; routes != nil {
			s.Aliases = words.Once(s.Aliases, s.Name)
			slices.Sort(s.Aliases)
			short, _, _ := strings.Cut(s.Name, ".")
			isHostName := s.Kind != Service && !s.Topic || s.isKubernetesHost // a store is named after its host
			if isHostName && shorts[short] == 1 {
				s.Name, s.Aliases = short, words.Once(s.Aliases, short)
			}
			s.Name = names.Take(s.Name, s.Name+"-"+s.Kind)
			in.groupRoutes(s, routes)
			in.Systems = append(in.Systems, s)
		}
	}
	slices.SortFunc(in.Systems, func(a, b *System) int { return cmp.Compare(a.Name, b.Name) })
	for _, v := range in.visits {
		v.route.endpoint.visits = append(v.route.endpoint.visits, v)
	}
	for _, s := range in.Systems {
		for _, e := range s.Endpoints {
			if slices.ContainsFunc(e.visits, func(v *visit) bool { return !v.isIncomplete }) {
				e.dropIncompleteVisits()
			}
		}
	}
}

// dropFragments removes the visits marked as fragments, and the routes that only they used. A fragment is kept if
// it is the only evidence of a service, or of a dependency between two systems.
func (in *inference) dropFragments() {
	known := map[[2]*System]bool{} // by caller and callee; a nil callee records the service itself
	for _, v := range in.visits {
		if s := v.route.system; !v.fragment {
			known[[2]*System{s, nil}] = true
			for _, c := range v.calls {
				known[[2]*System{s, c.to.system}] = true
			}
		}
	}
	in.visits = slices.DeleteFunc(in.visits, func(v *visit) bool {
		s := v.route.system
		v.fragment = v.fragment && known[[2]*System{s, nil}] && !slices.ContainsFunc(v.calls, func(c call) bool { return !known[[2]*System{s, c.to.system}] })
		if v.fragment {
			v.route.fragments++
		}
		return v.fragment
	})
	maps.DeleteFunc(in.routes, func(_ routeKey, r *route) bool {
		return r.fragments > 0 && r.fragments == r.visits && !r.isInferredTarget
	})
}

// dropIncompleteVisits removes the visits with missing data, except those that call a system that no complete visit
// calls.
func (e *Endpoint) dropIncompleteVisits() {
	seen := map[*System]bool{}
	for _, v := range e.visits {
		for _, c := range v.calls {
			seen[c.to.system] = seen[c.to.system] || !v.isIncomplete
		}
	}
	e.visits = slices.DeleteFunc(e.visits, func(v *visit) bool {
		return v.isIncomplete && !slices.ContainsFunc(v.calls, func(c call) bool { return !seen[c.to.system] })
	})
}

// groupRoutes creates the endpoints of s from its routes, which must be sorted busiest first. Routes that differ
// only in a path parameter share an endpoint.
func (in *inference) groupRoutes(s *System, routes []*route) {
	keys, visits, variable := map[*route]routeKey{}, map[routeKey]int{}, variableParts(routes)
	for _, r := range routes {
		key := r.routeKey
		if key.text = variable(key.label); s.Kind != Service {
			key.text = strings.ToLower(key.text)
		}
		keys[r], visits[key] = key, visits[key]+r.visits
	}
	slices.SortStableFunc(routes, func(a, b *route) int { return cmp.Compare(visits[keys[b]], visits[keys[a]]) })
	if len(visits) > EndpointsMax {
		in.joinRarest(s, routes, keys)
	}
	// These names are reserved, so that an endpoint is not confused with all reads or all writes.
	names, made := Names{"reads": true, "writes": true, "read": true, "write": true}, map[routeKey]*Endpoint{}
	for _, r := range routes {
		key := keys[r]
		if made[key] == nil {
			made[key] = &Endpoint{System: s, Name: names.Take(key.preferredNames()...), Write: s.Topic || key.isWrite(r)}
			s.Endpoints = append(s.Endpoints, made[key])
		}
		r.endpoint = made[key]
	}
}

// joinRarest merges the routes beyond the EndpointsMax busiest by giving them a common entry in keys. It merges
// routes that call the same set of systems, so that a rare request still fails when its own dependency is down.
// Beyond EndpointsMax such sets, the rest share one endpoint. The operations of a store are merged into reads and
// writes.
func (in *inference) joinRarest(s *System, routes []*route, keys map[*route]routeKey) {
	callees := map[routeKey][]string{}
	for _, v := range in.visits {
		for i := 0; v.route.system == s && i < len(v.calls); i++ {
			to := v.calls[i].to.system.id
			callees[keys[v.route]] = words.Once(callees[keys[v.route]], to.kind+":"+to.name)
		}
	}
	kept, sets, joined := map[routeKey]bool{}, map[string][]routeKey{}, map[routeKey]string{}
	for _, r := range routes {
		key := keys[r]
		if _, known := joined[key]; known || kept[key] {
			continue
		} else if len(kept) < EndpointsMax || r.isTopic {
			kept[key] = true
			continue
		}
		set := strings.Join(slices.Sorted(slices.Values(callees[key])), " ")
		if s.Kind != Service {
			set = strconv.FormatBool(isWriteOperation(r.text))
		} else if sets[set] == nil && len(sets) >= EndpointsMax {
			set = "*"
		}
		sets[set], joined[key] = append(sets[set], key), set
	}
	count := 0
	for _, r := range routes {
		if set, ok := joined[keys[r]]; ok && len(sets[set]) > 1 {
			keys[r], count = routeKey{system: s, label: label{text: "other", set: set}}, count+1
		}
	}
	if count > 0 && s.Kind == Service {
		in.note("Service %q has more than %d endpoints. Its %d rarest routes are grouped by the systems they call, under the name \"other\".", s.Name, EndpointsMax, count)
	}
}

// isWrite reports whether a route modifies data. For a store, the verb of its first route decides. For a service,
// the HTTP method decides, except for gRPC, where every call is a POST.
func (k routeKey) isWrite(first *route) bool {
	if k.system.Kind != Service {
		return isWriteOperation(first.text)
	}
	rpc := !k.isPath || strings.Contains(strings.Split(k.text, "/")[0], ".")
	return !rpc && slices.Contains([]string{"POST", "PUT", "PATCH", "DELETE"}, k.method)
}

// preferredNames returns the names that the endpoint of a route may have, the best first.
func (k routeKey) preferredNames() []string {
	name, method := k.name(), strings.ToLower(k.method)
	if name == "" && k.isPath {
		name = "root"
	} else if name == "" || percentile.MatchString(name) {
		name = strings.TrimSuffix(cmp.Or(method, "request")+"-"+name, "-")
	}
	switch {
	case k.reentrant > 0:
		return []string{routeKey{system: k.system, label: k.label}.preferredNames()[0] + "-again"}
	case k.isTopic:
		return []string{"on-" + name}
	case method != "" && method != "get":
		return []string{name, method + "-" + name}
	case strings.HasSuffix(k.text, "{id}"):
		return []string{name, name + "-by-id"}
	}
	return []string{name, cmp.Or(method, "do") + "-" + name}
}

// variableParts returns a function that replaces path parameters with {id}, such as alice in /users/alice/orders.
// A segment counts as a parameter if many different, rarely requested values follow the same prefix.
func variableParts(routes []*route) func(label) string {
	const ( // heuristics
		values   = 10 // a parameter has more rare values than this
		rare     = 5  // a rare value has fewer visits than this
		depthMax = 8  // later segments are not examined
	)
	variable := map[string]bool{} // by prefix
	parts := func(l label) []string {
		all := strings.Split(l.text, "/")
		for i := 1; l.isPath && i < min(len(all), depthMax); i++ {
			if variable[strings.Join(all[:i], "/")] {
				all[i] = "{id}"
			}
		}
		return all
	}
	for depth := 1; depth < depthMax && len(routes) > values; depth++ {
		visits, rareAfter := map[[2]string]int{}, map[string]int{}
		for _, r := range routes {
			if all := parts(r.label); r.isPath && len(all) > depth {
				visits[[2]string{strings.Join(all[:depth], "/"), all[depth]}] += r.visits
			}
		}
		for part, n := range visits {
			if last := part[0][strings.LastIndexByte(part[0], '/')+1:]; n < rare && !uninformativeSegment.MatchString(last) {
				rareAfter[part[0]]++
				variable[part[0]] = rareAfter[part[0]] > values
			}
		}
	}
	return func(l label) string { return strings.Join(parts(l), "/") }
}
