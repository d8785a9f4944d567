package spans

import (
	"bytes"
	"cmp"
	"strings"
)

// fact identifies one property of a span, such as its HTTP method, regardless of what a format or convention calls
// it.
type fact uint8

const (
	_ fact = iota
	traceID
	spanID
	zipkinID
	parentID
	refType
	startNanos
	endNanos
	startMicros
	duration
	zipkinShared
	jaegerProcessKey
	localIPv4
	localIPv6
	spanName
	spanKind
	statusCode
	statusText
	errorTag
	errorType
	httpMethod
	httpRoute
	httpPath
	httpURL
	httpStatus
	rpcMethod
	rpcStatus
	peerService
	peerHost
	serverHost
	envoyUpstreamCluster
	component
	envoyFlags
	dbSystem
	dbVerb
	dbStatement
	broker
	topic
	kafkaTopic
	isTemporaryTopic
	batchSize
	messagingOperation
	traceState
	samplerType
	samplerParam
	sampledOneIn
	service
	namespace
	workload
	instance
	envoyNode
	zone
	simulationSeed
	nodeName
	hostName
	processID
	environment
	springMethod
	springURI
	springStatus
	springOutcome
	springException
	cassandraQuery
	cassandraKeyspace
	mongoCommand
	redisCommand
	factCount
)

// conventions lists the attributes that give each fact. The first that a span has counts.
var conventions = [factCount]string{
	spanKind:             "span.kind",
	statusCode:           "otel.status_code status.code",
	statusText:           "otel.status_description status.message error.message",
	errorTag:             "error",
	errorType:            "error.type error.kind",
	httpMethod:           "http.request.method http.method",
	httpRoute:            "http.route url.template",
	httpPath:             "url.path http.target http.path http.uri",
	httpURL:              "url.full http.url",
	httpStatus:           "http.response.status_code http.status_code",
	rpcMethod:            "rpc.method grpc.method grpc.path",
	rpcStatus:            "rpc.grpc.status_code rpc.response.status_code grpc.status_code rpc.connect_rpc.error_code",
	peerService:          "service.peer.name peer.service",
	peerHost:             "net.peer.name peer.hostname",
	serverHost:           "server.address http.host",
	envoyUpstreamCluster: "upstream_cluster.name upstream_cluster",
	component:            "component",
	envoyFlags:           "response_flags",
	dbSystem:             "db.system.name db.system db.type",
	dbVerb:               "db.operation.name db.operation",
	dbStatement:          "db.query.text db.statement sql.query jdbc.query[0]",
	broker:               "messaging.system",
	topic:                "messaging.destination.template messaging.destination.name messaging.destination messaging.source.name message_bus.destination",
	kafkaTopic:           "kafka.topic",
	isTemporaryTopic:     "messaging.destination.temporary messaging.temp_destination messaging.destination.anonymous",
	batchSize:            "messaging.batch.message_count",
	messagingOperation:   "messaging.operation.type messaging.operation messaging.operation.name",
	traceState:           "w3c.tracestate",
	samplerType:          "sampler.type",
	samplerParam:         "sampler.param",
	sampledOneIn:         "SampleRate sampleRate",
	service:              "service.name",
	namespace:            "k8s.namespace.name istio.namespace service.namespace",
	workload:             "k8s.deployment.name k8s.statefulset.name k8s.daemonset.name",
	// The pod comes first, because each worker and each restart within it may have a new instance id.
	instance:       "k8s.pod.name service.instance.id container.id",
	envoyNode:      "node_id",
	zone:           "cloud.availability_zone",
	nodeName:       "k8s.node.name",
	simulationSeed: "nines.seed",
	// Jaeger's client-uuid is the last resort, because it is new for each tracer within a process.
	hostName:  "host.name hostname ip client-uuid",
	processID: "process.pid",

	environment: "deployment.environment.name deployment.environment",

	// See dialects.go.
	springMethod:      "method",
	springURI:         "uri",
	springStatus:      "status",
	springOutcome:     "outcome",
	springException:   "exception",
	cassandraQuery:    "cassandra.query",
	cassandraKeyspace: "cassandra.keyspace",
	mongoCommand:      "mongodb.command",
	redisCommand:      "redis.command redis.args",
}

// attribute says which fact an attribute name provides. The lowest rank wins: 0 is a field of the trace format
// itself, and higher ranks follow the order in conventions.
type attribute struct {
	fact fact
	rank uint8
}

var attributeNames = func() map[string]attribute {
	all := map[string]attribute{}
	for f, names := range conventions {
		for rank, name := range strings.Fields(names) {
			all[name] = attribute{fact(f), uint8(rank + 1)}
		}
	}
	return all
}()

// facts holds the properties read from one span or resource, each with the rank of the attribute that provided it.
type facts struct {
	text [factCount]string
	rank [factCount]uint8
}

// setIfPreferred records a non-empty attribute value, unless an attribute of equal or better rank has already
// provided the fact.
func (f *facts) setIfPreferred(a attribute, value []byte) {
	if a.fact != 0 && len(value) > 0 && (f.text[a.fact] == "" || a.rank < f.rank[a.fact]) {
		f.text[a.fact], f.rank[a.fact] = string(bytes.TrimSpace(value)), a.rank
	}
}

func (f *facts) lower(which fact) string { return strings.ToLower(f.text[which]) }

func (f *facts) isProxy() bool { return f.text[component] == "proxy" }

// process returns the process that the facts describe. It does not identify the instance by host name, because on
// a span that attribute may refer to the peer. The host name of a pod is not used as its machine either.
func (f *facts) process() Process {
	p := Process{Service: printablePrefix(f.text[service]), Namespace: printablePrefix(f.text[namespace]), Workload: printablePrefix(f.text[workload]), Instance: printablePrefix(f.text[instance])}
	p.Zone, p.Simulated = printablePrefix(f.text[zone]), f.text[simulationSeed] != ""
	p.Environment = environmentName(f.text[environment])
	isPod := f.rank[instance] == 1 || f.text[envoyNode] != "" // rank 1 is k8s.pod.name
	namesProcess := p.Instance != "" || f.text[processID] != ""
	if !isPod && namesProcess {
		p.Host = printablePrefix(f.text[hostName])
	}
	p.Host = cmp.Or(printablePrefix(f.text[nodeName]), p.Host)
	if p.Instance == "" && strings.Count(f.text[envoyNode], "~") == 3 { // Istio's role~address~pod.namespace~domain
		pod, _, _ := strings.Cut(strings.Split(f.text[envoyNode], "~")[2], ".")
		p.Instance = printablePrefix(pod)
	}
	p.Instance = cmp.Or(p.Instance, printablePrefix(f.text[localIPv4]), printablePrefix(f.text[localIPv6]))
	return p
}

// host returns the host name with the process ID, if any. It identifies an instance when no better attribute does.
func (f *facts) host() string {
	if f.text[hostName] == "" || f.text[processID] == "" {
		return printablePrefix(f.text[hostName])
	}
	return printablePrefix(f.text[hostName] + "/" + f.text[processID])
}
