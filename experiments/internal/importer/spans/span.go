package spans

import "strings"

// Span is one span of any format, with only what a model needs.
type Span struct {
	Trace      [16]byte
	ID, Parent uint64 // Parent is 0 for a root
	// Start and End are nanoseconds since 1970 on the clock of the span's process. Both are 0 if the span has no times.
	Start, End int64
	Process    *Process
	Operation  *Operation
	Links      []Ref   // OTLP's links, and Jaeger's references besides the parent
	Sampled    float32 // the probability with which the trace was kept; 0 if the span does not say
	Batch      uint16  // messaging.batch.message_count
	// Failed tells that the operation failed. A 4xx response to an invalid request is not a failure, on either side.
	Failed bool
	// Declined tells that the response has a 4xx status that does not count as a failure.
	Declined bool
	// TimedOut tells that the span failed because of a deadline or a cancellation.
	TimedOut bool
	// Shared tells that this server span has the ID of its client span, as in Zipkin.
	Shared bool
	// Follows tells that the parent does not wait for the span: Jaeger's FOLLOWS_FROM.
	Follows bool
}

// Ref names a span.
type Ref struct {
	Trace [16]byte
	ID    uint64
}

// Process is where spans were made. Equal values share a pointer.
type Process struct {
	Service   string // as the file names it; "unknown" if it does not
	Namespace string // k8s.namespace.name, or else service.namespace
	Workload  string // k8s.deployment.name, k8s.statefulset.name
	Instance  string // tells the instances of a service apart; "" if nothing does
	Host      string // the machine of the instance; "" if it is not known
	Zone      string // cloud.availability_zone
	Simulated bool   // nines trace has written the span

	Environment string // deployment.environment.name, in lower case
}

// IsUnnamed tells whether the service has no name but the default, which different programs may share.
func (p Process) IsUnnamed() bool {
	return p.Service == unknownService || strings.HasPrefix(p.Service, "unknown_service")
}

// Kind is the role of a span in a call.
type Kind uint8

// The kinds of OpenTelemetry. Unspecified is a span that does not say.
const (
	Unspecified Kind = iota
	Internal
	Server
	Client
	Producer
	Consumer
)

// Operation is what a span does, whichever conventions its attributes follow. Equal values share a pointer.
// No field holds a query string, a statement, a key or credentials, and identifiers in names and paths are "{id}".
type Operation struct {
	Kind   Kind
	Name   string // of the span
	Method string // of HTTP, in upper case
	Route  string // http.route, or the method of an RPC without its service
	Path   string // of the URL
	Peer   string // the service or host that a client calls, without a port; "" for an IP address
	Proxy  bool   // a sidecar or gateway made the span

	Store string // the database system in lower case, such as postgresql
	Verb  string // the operation at the store in upper case, such as SELECT or HGET

	Broker string // the messaging system in lower case, such as kafka
	Topic  string // the topic or queue; "" for a temporary one
	Step   Step
}

// Step is what a span does with a message.
type Step uint8

// The steps of messaging. Receive only fetches messages, and may wait for them. Handle works on one.
const (
	NoStep Step = iota
	Send
	Receive
	Handle
	Settle
)
