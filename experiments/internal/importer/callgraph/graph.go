package callgraph

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"nines/experiments/internal/importer/spans"
	"nines/sim/words"
)

// This file defines the graph and the steps that infer it. A visit is one traced request or message that a service
// handled. A route is the operation that it requested. Self time excludes waiting for calls. An endpoint is split if
// its dependencies vary with the caller.

// Limits on what is imported.
const (
	SystemsMax   = 500    // services, stores and topics
	EndpointsMax = 20     // of a service; the rarest are joined
	DepthMax     = 10_000 // ancestors of a span
)

// RateGuessed is the rate, in requests per second, assumed for an entry point whose rate is unknown.
const RateGuessed = 10

// Service is the kind of all systems but stores and topics.
const Service = "service"

// Graph is the architecture inferred from traces. The calls between its endpoints form no cycle.
type Graph struct {
	Systems []*System // by name
	Entries []*Entry  // the busiest first
	Link    Times     // one-way network latency; zero if no call has both a client span and a server span
	Traces  int
	Notes   []string

	Parts   []*Endpoint // the endpoints that splitEndpoints created
	Unsplit []Unsplit
}

// Unsplit records an endpoint that should have been split but was not. Whether Service depends on Needed varies
// with its caller, but the graph models this as random, which can hide a single point of failure.
type Unsplit struct{ Service, Needed *System }

// System is a service, a store, or a topic of a broker.
type System struct {
	Name      string
	Kind      string   // Service, or a kind or product of nines
	Aliases   []string // its names in the traces, including that of its Kubernetes workload
	Namespace string
	Unnamed   bool // it is a store whose client spans name no host
	Untraced  bool // only its callers have spans

	Machines  int64             // 0 if the spans do not tell instances apart
	Instances int64             // the number of instances on all machines together
	Doubt     string            // why Machines may be too few; empty if it is known
	Zones     map[string]int64  // the machines by zone; nil unless all have one
	Threads   int64             // the inferred concurrency limit of one instance; 0 if none was observed
	Pools     map[*System]int64 // the inferred connection pool size of one instance, by store

	Endpoints []*Endpoint // the busiest first. Those of a store are its operations
	Topic     bool
	Consumers []*Endpoint // of a topic

	id               identity
	hasDefaultName   bool     // its name is the default of a tracer
	isKubernetesHost bool     // its name is that of a host in a cluster
	routes           []*route // caches the traced routes, the busiest first
}

// Endpoint is one operation of a system, such as an HTTP route, an RPC method or a database verb.
type Endpoint struct {
	System           *System
	Name             string
	Write            bool
	Before, After    Times   // the self time before and after the end of the last awaited call
	Errors           float64 // the share of requests that fail although their calls do not
	Calls            []Call
	Choices          []Choice
	Latency, Waiting time.Duration // the mean time of a request, and the part in which it waits for calls
	Rate             float64       // requests a second, from the entries and the calls on the way

	visits             []*visit
	clientOnlyFailures int                  // how many calls to it failed without a failed server span
	policy             map[*Endpoint]Policy // see policyOf
	demand             *demand              // nil until it is needed
	origin             *Endpoint            // from which it was split
}

// Call is a step of an endpoint.
type Call struct {
	To       *Endpoint
	Times    int64     // how often the call is repeated
	Chance   float64   // the probability of the call, among all requests to the calling endpoint
	When     []*Branch // the branches that make the call, all of one choice; nil means all
	Parallel bool      // the repetitions are concurrent
	Together bool      // it begins with the call before it
	Workers  int64     // if positive, this is the first of that many calls that model a worker pool
	Policy

	sharePerMessage float64 // the fraction of its duration attributed to one message of a batch; 0 means all
	site            *callSite
}

// Policy describes how an endpoint waits for its calls to another endpoint and handles their failures.
type Policy struct {
	Detached  bool          // the caller does not wait for the response
	Optional  bool          // the request succeeds even if the call fails
	Fallbacks []*Endpoint   // are called when the call has failed, and only then
	Timeout   time.Duration // 0: none has fired
	Retries   int64
	Backoff   time.Duration // the mean wait before a first retry
	Steady    bool          // the backoff has no jitter
	Query     Times         // the query time, if the callee is a store
}

// Entry is an endpoint at which requests arrive from outside.
type Entry struct {
	To       *Endpoint
	Requests int     // that were traced
	Rate     float64 // a second, corrected for sampling; 0: the traces do not tell
	Unscaled bool    // most of its traces do not say how they were sampled, so Rate may be too low
	Errors   float64
	// P50, P99 and Slowest are of the successes. They are 0 for a topic, whose producers have no spans.
	P50, P99, Slowest time.Duration
}

// inference holds what is known on the way from spans to a Graph.
type inference struct {
	Graph
	systems            map[identity]*System
	services           map[*spans.Process]*System
	routes             map[routeKey]*route
	linkedSends        map[spans.Ref]*spans.Operation // the publish operations that span links refer to
	samplingByType     map[rootKey]*sampling          // the sampling probability of each request type
	namespaces         map[string]string              // by service name; severalNamespaces if there is more than one
	healthCheckPaths   map[string]bool                // the paths of the health checks that were excluded
	oversampledDropped int                            // how many oversampled traces requestsRepresented has dropped
	hasServerSpans     map[string]bool                // by service name

	visits                []*visit
	arrivals              []arrival
	needs                 []need // for each system, the share of each endpoint's requests that depend on it
	subscriptions         map[subscription]bool
	latencyVariesByCallee bool // Link fits only the fastest calls, and longer round trips add to the callee's self time
	unresolvedCalls       int  // how many client spans have no identifiable target
	err                   error
}

// Infer returns the graph of spans that are in the order of spans.Set.Spans.
func Infer(all []spans.Span) (*Graph, error) { return infer(all, splitEndpointsMax) }

// InferWhole is like [Infer], but splits no endpoint.
func InferWhole(all []spans.Span) (*Graph, error) { return infer(all, 0) }

// infer runs the steps listed in the package comment. It stops splitting the endpoints of a service once the
// service has endpointsMax of them.
func infer(all []spans.Span, endpointsMax int) (*Graph, error) {
	in := &inference{systems: map[identity]*System{}, services: map[*spans.Process]*System{}, routes: map[routeKey]*route{}}
	in.subscriptions = map[subscription]bool{}
	in.healthCheckPaths = map[string]bool{}
	in.collectCrossTraceFacts(all)
	var t tree
	for trace := range spans.Traces(all) {
		if err := t.build(trace, in.service); err != nil {
			return nil, err
		}
		if weight := in.requestsRepresented(&t); weight > 0 {
			in.walk(&t, weight)
		}
		if in.Traces++; in.err != nil {
			return nil, in.err
		}
	}
	if in.resolveUnknownCallees(); in.err != nil {
		return nil, in.err
	} else if len(in.visits) == 0 {
		return nil, errors.New("no span shows a service handling a request or message")
	}
	in.dropFragments()
	in.makeEndpoints()
	in.findEntries()
	in.countClientOnlyFailures()
	for _, e := range in.serviceEndpoints() {
		e.policy = e.policies()
		e.countErrors()
	}
	in.fitLink() // the network latency
	in.splitEndpoints(endpointsMax)
	for _, s := range in.Systems {
		in.needs = append(in.needs, newNeed(s))
	}
	for _, s := range in.Systems {
		in.describe(s)
	}
	in.breakCycles()
	in.Spread() // propagates request rates from the entry points
	return &in.Graph, nil
}

// describe infers the machines, calls and times of a service from its visits. It does nothing for stores and
// topics.
func (in *inference) describe(s *System) {
	if s.Kind != Service {
		return
	}
	in.countMachines(s)
	for _, e := range s.Endpoints {
		e.findCalls(in.needs)
		if e.divideAmongMessages() {
			in.note("Service %q handles messages in batches. The scenario divides service and query times among the messages, but each message makes every call of its batch, so downstream services may get too many calls.", s.Name)
		}
		if slices.ContainsFunc(e.Calls, func(c Call) bool { return c.Times == timesMax }) {
			in.note("Service %q repeats a call %d times or more. The scenario caps the count at that limit.", s.Name, timesMax)
		}
	}
	in.fitTimes(s)
}

// serviceEndpoints returns the endpoints of all services.
func (in *inference) serviceEndpoints() (all []*Endpoint) {
	for _, s := range in.Systems {
		if s.Kind == Service {
			all = append(all, s.Endpoints...)
		}
	}
	return all
}

func (in *inference) note(format string, args ...any) {
	in.Notes = words.Once(in.Notes, fmt.Sprintf(format, args...))
}

// identity tells systems apart before they have their names.
type identity struct{ kind, name string }

// system returns the system with the given kind and traced name, and creates it if needed. It sets in.err if that
// exceeds SystemsMax.
func (in *inference) system(kind, name string) *System {
	id := identity{kind, name}
	if in.systems[id] == nil {
		if in.systems[id] = (&System{Kind: kind, Name: name, id: id}); len(in.systems) > SystemsMax {
			in.err = fmt.Errorf("the traces have more than %d services, stores and topics: export those of fewer services", SystemsMax)
		}
	}
	return in.systems[id]
}

// sortedSystems puts services first, because they keep their names in a clash.
func (in *inference) sortedSystems() []*System {
	return slices.SortedFunc(maps.Values(in.systems), func(a, b *System) int {
		return cmp.Or(spans.CompareBool(a.Kind != Service, b.Kind != Service), cmp.Compare(a.Name, b.Name), cmp.Compare(a.Kind, b.Kind))
	})
}

// quantile returns the value of rank ⌈share × n⌉ among sorted ones.
func quantile[T any](sorted []T, share float64) T {
	return sorted[max(0, min(len(sorted)-1, int(share*float64(len(sorted))-1e-9)))]
}

// median sorts its argument.
func median[T cmp.Ordered](values []T) T {
	slices.Sort(values)
	return quantile(values, 0.5)
}
