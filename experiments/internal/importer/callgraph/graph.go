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

// Limits on what is imported.
const (
	SystemsMax   = 500    // services, stores and topics
	EndpointsMax = 20     // of a service; the rarest are joined
	DepthMax     = 10_000 // ancestors of a span
)

// RateGuessed stands in for the requests a second of an entry whose traces do not tell.
const RateGuessed = 10

// Service is the kind of all systems but stores and topics.
const Service = "service"

// Graph is what traces tell of an architecture. No call leads back to its own endpoint.
type Graph struct {
	Systems []*System // by name
	Entries []*Entry  // the busiest first
	Link    Times     // one way; zero if no call has both its spans
	Traces  int
	Notes   []string

	Parts   []*Endpoint // that were split from others
	Unsplit []Unsplit
}

// Unsplit says that the caller decides whether a service needs a system, but that the graph leaves it to chance.
type Unsplit struct{ Service, Needed *System }

// System is a service, a store, or a topic of a broker.
type System struct {
	Name      string
	Kind      string   // Service, or a kind or product of nines
	Aliases   []string // what the traces call it, and its workload
	Namespace string
	Unnamed   bool // a store whose callers do not say which server they ask
	Untraced  bool // only its callers have spans

	Machines  int64            // 0 if the spans do not tell instances apart
	Instances int64            // that run on them
	Doubt     string           // why Machines may be too few; empty if it is known
	Zones     map[string]int64 // the machines by zone; nil unless all have one
	Threads   int64            // further requests on a machine took longer; 0: no such number was seen
	Pools     map[*System]int64

	Endpoints []*Endpoint // the busiest first. Those of a store are its operations
	Topic     bool
	Consumers []*Endpoint // of a topic

	id        identity
	anonymous bool     // its name is the default of a tracer
	private   bool     // its name is that of a host in a cluster
	routes    []*route // that are traced, the busiest first; nil until they are needed
}

// Endpoint is one thing that a system is asked for.
type Endpoint struct {
	System           *System
	Name             string
	Write            bool
	Before, After    Times   // the own time, before the last awaited call has ended and after that
	Errors           float64 // the share of requests that fail although their calls do not
	Calls            []Call
	Choices          []Choice
	Latency, Waiting time.Duration // the mean time of a request, and the part in which it waits for calls
	Rate             float64       // requests a second, from the entries and the calls on the way

	visits  []*visit
	refused int                  // calls that failed without a failure in a span of its own
	policy  map[*Endpoint]Policy // see policyOf
	demand  *demand              // nil until it is needed
	origin  *Endpoint            // from which it was split
}

// Call is a step of an endpoint.
type Call struct {
	To       *Endpoint
	Times    int64
	Chance   float64   // among all requests
	When     []*Branch // of one choice; nil: it is made in all
	Parallel bool      // its times are made at once
	Together bool      // it begins with the call before it
	Workers  int64     // this call and the next ones stand for so many workers that share the calls to one endpoint; else 0
	Policy

	share float64 // of its time that falls to one message of a batch; 0 is all
	slot  *slot
}

// Policy is what an endpoint does around its calls to another.
type Policy struct {
	Detached  bool
	Optional  bool
	Fallbacks []*Endpoint   // are called when the call has failed, and only then
	Timeout   time.Duration // 0: none has fired
	Retries   int64
	Backoff   time.Duration // the mean wait before a first retry
	Steady    bool          // that wait is always the same
	Query     Times         // at a store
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
	systems    map[identity]*System
	services   map[*spans.Process]*System
	routes     map[routeKey]*route
	sends      map[spans.Ref]*spans.Operation // what links may point to
	shares     map[rootKey]*share             // see weigh
	namespaces map[string]string              // by service; several if it is in more than one
	probes     map[string]bool                // by their paths
	thinned    int                            // traces that weigh has left out
	servers    map[string]bool                // the services that have server spans

	visits        []*visit
	arrivals      []arrival
	needs         []need // one for each system
	subscriptions map[subscription]bool
	uneven        bool // round trips differ by callee, so what exceeds the link counts as its time
	unanswered    int  // client spans that name nobody
	err           error
}

// Infer returns the graph of spans that are in the order of spans.Set.Spans.
func Infer(all []spans.Span) (*Graph, error) { return infer(all, splitEndpointsMax) }

// InferWhole is like [Infer], but splits no endpoint.
func InferWhole(all []spans.Span) (*Graph, error) { return infer(all, 0) }

// infer splits no endpoint of a service that has so many.
func infer(all []spans.Span, endpointsMax int) (*Graph, error) {
	in := &inference{systems: map[identity]*System{}, services: map[*spans.Process]*System{}, routes: map[routeKey]*route{}}
	in.subscriptions = map[subscription]bool{}
	in.probes = map[string]bool{}
	in.survey(all)
	var t tree
	for trace := range spans.Traces(all) {
		if err := t.build(trace, in.service); err != nil {
			return nil, err
		}
		if weight := in.weigh(&t); weight > 0 {
			in.walk(&t, weight)
		}
		if in.Traces++; in.err != nil {
			return nil, in.err
		}
	}
	if in.resolve(); in.err != nil {
		return nil, in.err
	} else if len(in.visits) == 0 {
		return nil, errors.New("no span shows a service at work")
	}
	in.dropFragments()
	in.makeEndpoints()
	in.findEntries()
	in.countRefusals()
	for _, e := range in.endpoints() {
		e.policy = e.policies()
		e.countErrors()
	}
	in.fitLink()
	in.splitEndpoints(endpointsMax)
	for _, s := range in.Systems {
		in.needs = append(in.needs, newNeed(s))
	}
	for _, s := range in.Systems {
		in.describe(s)
	}
	in.cutCircles()
	in.Spread()
	return &in.Graph, nil
}

// describe fills in a service from its visits.
func (in *inference) describe(s *System) {
	if s.Kind != Service {
		return
	}
	in.countMachines(s)
	for _, e := range s.Endpoints {
		e.findCalls(in.needs)
		if e.perMessage() {
			in.note("%s handles messages in batches. Each message gets its share of the own times and queries, and makes each call of its batch, so a called service may get too many.", s.Name)
		}
		if slices.ContainsFunc(e.Calls, func(c Call) bool { return c.Times == timesMax }) {
			in.note("%s repeats a call %d times or more, and a scenario has no more than that.", s.Name, timesMax)
		}
	}
	in.fitTimes(s)
}

// endpoints returns those of all services.
func (in *inference) endpoints() (all []*Endpoint) {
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
