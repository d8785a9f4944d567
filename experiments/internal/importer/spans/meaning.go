package spans

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"nines/experiments/internal/importer/software"
)

// This file interprets the attributes of a span. A fact is one property of a span, whatever a format calls it, and
// text holds the raw value of each. Kinds are ordered: Unspecified, Internal, Server, Client, Producer, Consumer. A
// Step is a messaging action.

var kinds = indexByWord(map[Kind]string{
	Internal: "1 internal", Server: "2 server", Client: "3 client", Producer: "4 producer", Consumer: "5 consumer",
})

var steps = indexByWord(map[Step]string{
	Send: "send publish create", Receive: "receive poll next-message", Handle: "process deliver", Settle: "settle ack nack commit",
})

// operation returns what the span does, with IDs, statements and credentials removed.
func (f *facts) operation() Operation {
	o := Operation{Kind: kinds[strings.TrimPrefix(f.lower(spanKind), "span_kind_")], Proxy: f.isProxy()}
	o.Method = strings.ToUpper(firstWord(f.text[httpMethod]))
	url := f.text[httpURL]
	if before, _, _ := strings.Cut(url, "/"); before != "" && !strings.HasSuffix(before, ":") {
		url = "//" + url // some tracers leave out the scheme
	}
	urlHost, urlPath := splitURL(url)
	_, path := splitURL(f.text[httpPath])
	const isRouteTemplate = false
	o.Path = cleanPath(cmp.Or(path, urlPath), isRouteTemplate)
	if o.Route = cleanRoute(f.text[httpRoute]); f.text[rpcMethod] != "" {
		method, _, _ := strings.Cut(f.text[rpcMethod], "?")
		o.Route = cleanName(method[strings.LastIndexByte(method, '/')+1:])
	}
	o.Peer = f.peer(o.Kind, urlHost)
	f.message(&o)
	f.query(&o)
	return o
}

// peer returns the best available name of the remote side, or "". Server spans always give "", because their host
// attributes name the server itself.
func (f *facts) peer(kind Kind, urlHost string) string {
	if kind == Server {
		return ""
	}
	names := []string{f.text[peerService], f.text[peerHost]}
	if kind >= Client || f.text[dbSystem] != "" {
		cluster := f.text[envoyUpstreamCluster]                                                                 // Istio's is outbound|port|subset|host
		if cluster == "-" || strings.Contains(cluster, "PassthroughCluster") || cluster == "BlackHoleCluster" { // placeholders for no or an unknown destination
			cluster = ""
		}
		names = []string{names[0], cluster[strings.LastIndexByte(cluster, '|')+1:], names[1], f.text[serverHost], urlHost}
	}
	for _, name := range names {
		if host := cleanHost(name); host != "" {
			return host
		}
	}
	return ""
}

// message sets the broker, topic and step of o if the span is a messaging span.
func (f *facts) message(o *Operation) {
	o.Broker = cleanName(f.lower(broker))
	switch peer := strings.ToLower(o.Peer); {
	case o.Broker != "":
	case f.text[kafkaTopic] != "":
		o.Broker = "kafka"
	case o.Kind >= Producer && software.TracedBroker(peer).System != "":
		o.Broker = peer
	}
	name := cmp.Or(f.text[topic], f.text[kafkaTopic])
	isMessaging := o.Broker != "" || name != "" || o.Kind >= Producer
	if !isMessaging {
		return
	}
	if f.lower(isTemporaryTopic) != "true" && !strings.HasPrefix(name, "amq.gen-") { // RabbitMQ's prefix for generated queue names
		o.Topic = cleanName(name)
	}
	// Older tracers give the step only as the first or the last word of the name.
	named := f.lower(spanName)
	o.Step = cmp.Or(steps[f.lower(messagingOperation)], steps[named[strings.LastIndexByte(named, ' ')+1:]], steps[firstWord(named)])
	switch {
	case o.Kind == Producer:
		o.Step = Send
	case o.Kind == Consumer && (o.Step == NoStep || o.Step == Send):
		o.Step = Handle
	}
}

// query sets the name of o and, for a database span, its store and verb. The name of a database span is reduced to
// its verb, because it may contain a whole statement.
func (f *facts) query(o *Operation) {
	name, system := f.text[spanName], f.lower(dbSystem)
	o.Store = cmp.Or(software.TracedStore(system).System, cleanName(system))
	if (system == "" || system == "sql") && o.Method == "" {
		o.Store = cmp.Or(software.TracedStore(strings.ToLower(o.Peer)).System, o.Store)
	}
	hasDatabaseAttributes := o.Store != "" || f.text[dbStatement] != "" || f.text[dbVerb] != ""
	if !hasDatabaseAttributes && !isStatement(name, o) {
		o.Name = cleanName(name)
		return
	}
	if o.Store == "" && o.Kind == Client && f.text[dbStatement] != "" {
		o.Store = "sql"
	}
	o.Verb = cmp.Or(strings.ToUpper(cleanName(firstWord(f.text[dbVerb]))), verbOf(f.text[dbStatement]), verbOf(name))
	o.Name, o.Path, o.Route = cmp.Or(o.Verb, o.Store), "", "" // the path at a store holds keys
}

// rpcClass classifies gRPC status codes. Zero means OK or absent.
type rpcClass uint8

const (
	clientError rpcClass = iota + 1 // the request was wrong
	serverError
	deadlineExceeded
	cancelled
)

var rpcClasses = indexByWord(map[rpcClass]string{
	clientError:      "3 invalidargument 5 notfound 6 alreadyexists 7 permissiondenied 9 failedprecondition 10 aborted 11 outofrange 16 unauthenticated",
	serverError:      "2 unknown 8 resourceexhausted 12 unimplemented 13 internal 14 unavailable 15 dataloss",
	deadlineExceeded: "4 deadlineexceeded",
	cancelled:        "1 cancelled canceled",
})

// outcome reports whether the operation failed, and whether a timeout or cancellation was the cause. The HTTP or
// gRPC status takes precedence over the span's error flag, because tracers also flag client errors such as 404.
func (f *facts) outcome(kind Kind) (failed, timedOut bool) {
	status, rpc := parseCount(f.text[httpStatus]), rpcClasses[strings.ReplaceAll(f.lower(rpcStatus), "_", "")]
	switch {
	case rpc == deadlineExceeded, rpc == cancelled && kind != Server, status == 408, status == 504: // Request Timeout, Gateway Timeout
		return true, true
	case rpc == serverError, status >= 500, status == 429: // a failure, whose cause is examined below
	case rpc != 0 || status >= 400:
		return false, false
	case f.text[statusCode] == "2" || strings.HasSuffix(f.lower(statusCode), "error"):
	case f.text[errorType] == "" && (f.text[errorTag] == "" || f.lower(errorTag) == "false"):
		return false, false
	}
	reason := f.lower(statusText) + " " + f.lower(errorTag) + " " + f.lower(errorType)
	blames := func(word string) bool { return strings.Contains(reason, word) }
	return true, slices.ContainsFunc([]string{"deadline", "timeout", "timed out", "timedout", "cancel"}, blames) ||
		slices.Contains(strings.Split(f.text[envoyFlags], ","), "UT") // Envoy's flag for an upstream timeout
}

// samplingProbability returns the probability with which the trace was kept, or 0.
func (f *facts) samplingProbability() float32 {
	p := probabilityOf(f.text[traceState])
	if p == 0 && f.text[samplerType] == "probabilistic" {
		p, _ = strconv.ParseFloat(f.text[samplerParam], 64)
	}
	if rate := parseCount(f.text[sampledOneIn]); p == 0 && rate > 0 {
		p = 1 / float64(rate)
	}
	if p == 0 && f.text[samplerType] == "const" { // it keeps all traces or none
		p = 1
	}
	if p > 0 && p <= 1 {
		return float32(p)
	}
	return 0
}

// probabilityOf returns the sampling probability in the OpenTelemetry entry of a W3C tracestate, or 0. The field
// th is the dropped share, as up to 14 hexadecimal digits of a fraction. The older field p gives the probability
// 2^-p.
func probabilityOf(state string) (p float64) {
	for member := range strings.SplitSeq(state, ",") {
		fields, ours := strings.CutPrefix(strings.TrimSpace(member), "ot=")
		for field := range strings.SplitSeq(fields, ";") {
			name, value, _ := strings.Cut(field, ":")
			if !ours || len(value) > 14 {
				continue
			}
			if n, err := strconv.ParseUint(value, 16, 64); name == "th" && err == nil {
				return math.Ldexp(float64(uint64(1)<<(4*len(value))-n), -4*len(value))
			}
			if n, err := strconv.ParseUint(value, 10, 6); name == "p" && err == nil && n < 63 {
				p = math.Ldexp(1, -int(n))
			}
		}
	}
	return p
}
