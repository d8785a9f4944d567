package service

import (
	"cmp"
	"fmt"
	"iter"
	"slices"

	"nines/experiments"
	"nines/experiments/internal/scenarios/circles"
	"nines/experiments/param"
	"nines/experiments/systems/internal/shared"
	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/service"
	"nines/sim/dist"
)

// endpoint is one thing that a service can be asked for. What is nil is as for the service.
type endpoint struct {
	verb     string
	service  dist.Distribution
	after    dist.Distribution
	errors   *float64
	calls    []param.Named[call]
	parallel *bool
	priority ask.Priority

	scenario *experiments.Scenario // nil until Check
}

func (e *endpoint) Params() []param.Param {
	return []param.Param{
		{Name: "do", Label: "endpoint operation", Value: param.Text(&e.verb),
			Doc: "the operation that a request to this endpoint performs, such as `read` or `write`. Calls without their own `do` forward this operation. " +
				"Only reads are resent when they may already have reached a machine; default: `write` if any of the endpoint's calls changes data, otherwise `read`"},
		{Name: "service", Label: "service time", Value: param.Times(&e.service), Doc: "processing time of a request to this endpoint; default: the service's value"},
		{Name: "service-after", Label: "post-processing time", Value: param.Times(&e.after), Doc: "processing time after this endpoint's calls have succeeded; default: the service's value"},
		{Name: "errors", Label: "error rate", Value: param.Maybe(&e.errors, param.Share), Doc: "share of the requests to this endpoint that fail; default: the service's value"},
		{Name: "calls", Value: param.Systems(&e.calls), Doc: "the calls that this endpoint makes. Each has its own circuit breaker and bulkhead. Set `{}` for no calls; default: the service's calls"},
		{Name: "parallel", Label: "parallel calls", Value: param.Maybe(&e.parallel, param.Bool), Doc: "true: make all calls of this endpoint concurrently; default: as set for the service"},
		{Name: "priority", Value: param.Choice(&e.priority, "low normal high", ask.Low, ask.Normal, ask.High), Idle: param.Unless(func() bool { return prioritised(e.scenario) }, "no service has shed-at"),
			Doc: "the priority of requests to this endpoint and of their downstream calls, for load shedding with `shed-at`. " +
				"A priority set by the workload or an upstream endpoint takes precedence; default: the endpoint sets no priority"},
	}
}

// callsOf returns the calls that are made for an endpoint.
func (o *options) callsOf(e *endpoint) calls {
	if e.calls == nil {
		return o.calls
	}
	return e.calls
}

// routes returns the calls of each endpoint, or those of a service that has none.
func (o *options) routes() []calls {
	if len(o.endpoints) == 0 {
		return []calls{o.calls}
	}
	all := make([]calls, len(o.endpoints))
	for i := range o.endpoints {
		all[i] = o.callsOf(&o.endpoints[i].Options)
	}
	return all
}

// written returns each call that stands in the file, once.
func (o *options) written() iter.Seq[*param.Named[call]] {
	return func(yield func(*param.Named[call]) bool) {
		lists := []calls{o.calls}
		for i := range o.endpoints {
			lists = append(lists, o.endpoints[i].Options.calls)
		}
		for _, list := range lists {
			for i := range list {
				if !yield(&list[i]) {
					return
				}
			}
		}
	}
}

// Passes returns the systems that get each request once, whatever its endpoint.
func (o *options) Passes() (names []string) {
	routes := o.routes()
	names = routes[0].passed()
	for _, route := range routes[1:] {
		passed := route.passed()
		names = slices.DeleteFunc(names, func(system string) bool { return !slices.Contains(passed, system) })
	}
	return names
}

// Repeats returns the systems that a call reaches, once for each time after the first.
func (o *options) Repeats() (names []string) {
	for c := range o.written() {
		names = append(names, slices.Repeat([]string{callee(c)}, int(max(c.Options.times-1, 0)))...)
	}
	return names
}

// Orders names what its calls ask for.
func (o *options) Orders(each func(system, verb string)) {
	for c := range o.written() {
		each(callee(c), c.Options.verb)
	}
}

// route returns the calls for a request that names an endpoint, or none.
func (o *options) route(asked string) calls { return o.routes()[o.endpointIndex(asked)] }

// endpointIndex is 0 for a request that names no endpoint.
func (o *options) endpointIndex(asked string) int {
	return max(0, slices.IndexFunc(o.endpoints, func(e param.Named[endpoint]) bool { return e.Name == asked }))
}

// MeanCalls weighs the calls of an endpoint by their chance and their times.
func (o *options) MeanCalls(asked string, each func(system, asked string, times, serial float64)) {
	route, serial := o.route(asked), 0.0
	for i := range route {
		switch c := &route[i].Options; {
		case c.together || c.with != "", c.detached, o.KeepsDeadline: // it adds no serial time
		case c.atOnce:
			serial += c.meanTimes() / float64(max(c.times, 1))
		default:
			serial += c.meanTimes()
		}
	}
	for i := range route {
		each(callee(&route[i]), route[i].Options.verb, route[i].Options.meanTimes(), max(1, serial))
	}
}

// MeanSeconds adds up the service times that a request waits for.
func (o *options) MeanSeconds(asked string, of func(system, asked string) float64) float64 {
	var serial, longest float64
	route := o.route(asked)
	for i := range route {
		c := &route[i].Options
		if c.detached {
			continue
		}
		rounds := c.meanTimes()
		if c.atOnce {
			rounds /= float64(max(c.times, 1))
		}
		wait := of(callee(&route[i]), cmp.Or(c.verb, asked))
		if timeout := c.Settings().Timeout; timeout > 0 {
			wait = min(wait, timeout.Seconds())
		}
		seconds := float64(rounds * wait)
		if longest = max(longest, seconds); !c.together && c.with == "" {
			serial += seconds
		}
	}
	return o.meanWork(asked) + max(serial, longest)
}

// Relays names the calls that are made for each request.
func (o *options) Relays(asked string) (all []shared.Relay) {
	route := o.route(asked)
	for i := range route {
		if c := &route[i].Options; c.probability() == 1 && !c.optional {
			all = append(all, shared.Relay{System: callee(&route[i]), Asked: cmp.Or(c.verb, asked), Fallback: c.Settings().Backup, Detached: c.detached})
		}
	}
	return all
}

// Fanout is how many requests one may lead to, one step down the graph.
func (o *options) Fanout() (most int64) {
	for _, route := range o.routes() {
		requests := int64(1)
		for _, c := range route {
			requests += c.Options.Requests() * max(c.Options.times, 1)
		}
		most = max(most, requests)
	}
	return most
}

// Endpoints returns what the service can be asked for. Check calls it, so runs only read what
// it has kept.
func (o *options) Endpoints(s *experiments.Scenario) []*ask.Endpoint {
	if len(o.offered) != len(o.endpoints) {
		o.offer(s)
	}
	return o.offered
}

// offer makes the endpoints of all services. Services may call each other, so all names come
// first, and then each verb after those of the endpoints that it calls.
func (o *options) offer(s *experiments.Scenario) {
	type owned struct {
		*endpoint
		by *options
	}
	var made []*ask.Endpoint
	owners := make(map[*ask.Endpoint]owned)
	for _, p := range append(slices.Clip(s.Systems), experiments.Placed{Options: o}) { // other options may wrap these
		if o, ok := p.Options.(*options); ok && o.offered == nil {
			for i := range o.endpoints {
				e := &ask.Endpoint{Name: o.endpoints[i].Name, Verb: ask.Read}
				o.offered, made, owners[e] = append(o.offered, e), append(made, e), owned{&o.endpoints[i].Options, o}
			}
		}
	}
	called := func(e *ask.Endpoint) (all []*ask.Endpoint) {
		for _, c := range owners[e].by.route(e.Name) {
			if next := s.Endpoint(callee(&c), cmp.Or(c.Options.verb, e.Name)); owners[next].by != nil {
				all = append(all, next)
			}
		}
		return all
	}
	for _, offered := range slices.Backward(circles.Order(made, called)) {
		e := owners[offered]
		self := s.NameOf(e.by)
		verb := s.Verb(self, cmp.Or(e.verb, offered.Name))
		if verb == nil && !e.by.callsOf(e.endpoint).mutate(s, offered.Name) {
			verb = s.Verb(self, ask.Read.Name)
		}
		offered.Verb = cmp.Or(verb, s.UsualVerb(self))
	}
}

// mutate tells whether the calls change something, even if their endpoint only reads.
func (all calls) mutate(s *experiments.Scenario, endpoint string) bool {
	for i := range all {
		verb, _ := asks(s, &all[i], []*ask.Verb{ask.Read})
		if same := s.Endpoint(callee(&all[i]), endpoint); verb == nil && same != nil {
			verb = same.Verb
		}
		if verb != nil && verb.Mutates {
			return true
		}
	}
	return false
}

// checkCalls returns what is wrong with the endpoints and calls, and where.
func (o *options) checkCalls(s *experiments.Scenario) (string, error) {
	self := s.NameOf(o)
	if len(o.endpoints) == 0 {
		if key, err := calls(o.calls).check(s, o.Machines(), s.EndpointNames(self)); err != nil {
			return "calls." + key, err
		}
	}
	for i, offered := range o.Endpoints(s) {
		e, where := &o.endpoints[i].Options, "endpoints."+offered.Name
		if _, err := experiments.ParsePercentile(offered.Name); err == nil || offered.Name == "reads" || offered.Name == "writes" {
			return where, fmt.Errorf("in a measure, %q has another meaning: rename the endpoint", offered.Name)
		}
		if e.verb != "" && s.Verb(self, e.verb) == nil {
			return where + ".do", s.CannotDo(self, e.verb)
		}
		if key, err := o.callsOf(e).check(s, o.Machines(), []string{offered.Name}); err != nil && e.calls == nil {
			return "calls." + key, err
		} else if err != nil {
			return where + ".calls." + key, err
		}
	}
	ways := slices.DeleteFunc(o.Passes(), func(name string) bool { return !answers(s, self, name) })
	if len(ways) > 1 {
		return "calls." + ways[1], fmt.Errorf("calls %q and %q both lead to a store, but only one result can be returned: name the operation to call on %[2]q, as in %[2]s: {do: %s}, or, in a variant, remove %[1]q with %[1]s: ~",
			ways[0], ways[1], s.UsualVerb(ways[1]).Name)
	}
	return "", nil
}

// storesAdvice says what becomes of a request that is passed on to several stores.
func (o *options) storesAdvice(s *experiments.Scenario) string {
	for _, system := range o.Passes() {
		if self := s.NameOf(o); s.Store(system) != "" && !answers(s, self, system) {
			return fmt.Sprintf("each request goes to both %q and %q, and returns the result from %[2]q. Name the operation to call on %[1]q, as in %[1]s: {do: %[3]s}; "+
				"for a cache in front of %[2]q, use {kind: cache, calls: %[2]s}",
				system, s.Store(self), s.UsualVerb(system).Name)
		}
	}
	return ""
}

// Weigh refuses endpoints and repeated calls that multiply without bounds.
func (o *options) Weigh(s *experiments.Scenario, _ *experiments.Placed) (string, error) {
	if o.endpoints == nil && o.Repeats() == nil {
		return "", nil
	}
	return "calls", s.CheckWays()
}

// Advice warns of endpoints that never write, which is rarely meant if a store is behind them.
func (o *options) Advice(s *experiments.Scenario) string {
	if advice := cmp.Or(o.storesAdvice(s), o.sharesAdvice(), o.schedulingAdvice(s), o.deployAdvice()); advice != "" {
		return advice
	}
	for i, e := range o.Endpoints(s) {
		if e.Verb.Mutates || o.endpoints[i].Options.verb != "" {
			return ""
		}
	}
	for c := range o.written() {
		if len(o.endpoints) > 0 && c.Options.verb == "" && s.Store(callee(c)) != "" {
			return fmt.Sprintf("all endpoints only read %q: set do: write on the endpoints that write, or do: read if none does", s.Store(callee(c)))
		}
	}
	return ""
}

// handle completes the settings of a machine by its calls, endpoints and limits.
func (f *farm) handle(settings *service.Options) {
	o, s := f.options, f.world.Scenario
	for _, system := range o.Passes() {
		if answers(s, f.name, system) {
			f.beside = f.world.Ways(system)
			for _, fallback := range s.Fallbacks(f.name) {
				f.beside = max(f.beside, f.world.Ways(fallback.To))
			}
		}
	}
	f.protect(&settings.Overload)
	settings.Calls = f.dependencies(o.calls, s.Verbs(f.name))
	if o.replacesCalls() {
		f.dropUncheckedPolicies(settings.Calls)
	}
	for i, offered := range o.Endpoints(s) {
		e := &o.endpoints[i].Options
		made := service.Endpoint{Name: offered.Name, Service: cmp.Or(e.service, o.Service), Errors: *cmp.Or(e.errors, &o.Errors), Parallel: *cmp.Or(e.parallel, &o.Parallel), Priority: e.priority}
		made.After = cmp.Or(e.after, o.After)
		if e.calls != nil {
			made.Calls = f.dependencies(e.calls, s.Verbs(f.name))
		}
		settings.Endpoints = append(settings.Endpoints, made)
	}
	f.unroll(settings)
}

// replacesCalls tells whether every endpoint has calls of its own, so that no request makes those of the service.
func (o *options) replacesCalls() bool {
	inherits := func(e param.Named[endpoint]) bool { return e.Options.calls == nil }
	return len(o.endpoints) > 0 && !slices.ContainsFunc(o.endpoints, inherits)
}

// dropUncheckedPolicies keeps the replaced calls of the service from building policies that checkCalls
// has not seen. The calls are still dialled, as in earlier releases, whose digests must stay.
func (f *farm) dropUncheckedPolicies(replaced []service.Dependency) {
	for i := range replaced {
		c := &f.options.calls[i]
		policies := c.Options.Settings()
		policies.Retry, policies.Budget, policies.Breaker = nil, nil, nil
		replaced[i].Dial = func(env *nodes.Env) *ask.Caller { return f.world.Caller(env, f.name, callee(c), policies) }
	}
}
