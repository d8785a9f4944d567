package callgraph

import (
	"cmp"
	"slices"
	"strings"

	"nines/experiments/internal/importer/software"
	"nines/experiments/internal/importer/spans"
	"nines/sim/words"
)

// This file identifies the service, store or topic of a span. A node is a span in its trace tree, and a route is an
// operation of a system. "primary" is the generic kind for an unrecognized store.

// embeddedDatabases are databases that run in the caller's process, so their time counts as its self time.
var embeddedDatabases = []string{"sqlite", "sqlite3", "h2", "h2database", "hsqldb", "derby"}

// writeVerbs lists the words and prefixes that mark a store operation as a write.
var writeVerbs = strings.Fields(`insert update upsert delete del unlink replace merge create drop alter truncate commit put save store
	set mset hset hmset hdel hincr incr decr add sadd srem zadd zrem zincr lpush rpush lpop rpop xadd append cas expire findandmodify bulk index`)

// storeProductIn returns the product that a word in name refers to, such as redis for cart-redis, or "".
func storeProductIn(name string) string {
	for _, word := range wordsOf(name) {
		if kind := software.TracedStore(word).Kind; kind != "" {
			return kind
		}
	}
	return ""
}

// severalNamespaces marks a service name that occurs in more than one namespace. It is not a valid namespace.
const severalNamespaces = "*"

// aliasesMax bounds the Kubernetes workload names that are remembered for one service.
const aliasesMax = 8

// service returns the service that emitted a span, and creates it if needed. It returns nil for the spans of a
// load balancer simulated by nines, which are skipped.
func (in *inference) service(s *spans.Span) *System {
	name := s.Process.Service
	if s.Process.Simulated && strings.HasSuffix(name, ".balancer") {
		return nil
	}
	if s.Operation.Proxy { // Istio names a sidecar after its workload and namespace
		name, _, _ = strings.Cut(name, ".")
	} else if known := in.services[s.Process]; known != nil {
		return known
	}
	if in.namespaces[s.Process.Service] == severalNamespaces && s.Process.Namespace != "" {
		in.note("Service %q is in several namespaces, and is imported as one system per namespace.", Plain(name))
		name += "." + s.Process.Namespace
	}
	service := in.system(Service, name)
	if in.services[s.Process] == nil {
		service.hasDefaultName = s.Process.IsUnnamed()
		service.Namespace = max(service.Namespace, s.Process.Namespace)
		if s.Process.Workload != "" && len(service.Aliases) < aliasesMax {
			service.Aliases = words.Once(service.Aliases, s.Process.Workload)
		}
	}
	if !s.Operation.Proxy {
		in.services[s.Process] = service
	}
	return service
}

// hostOf returns a host name in lower case, without a Kubernetes suffix such as .svc.cluster.local.
func hostOf(peer string) string {
	host := strings.ToLower(peer)
	if inCluster, _, ok := strings.Cut(host+".", ".svc."); ok {
		return inCluster
	}
	return host
}

// storeOf returns the store operation that span n calls, or nil if n is not a query. It recognizes a store by the
// database attributes, then by the host name, and finally by the span name.
func (in *inference) storeOf(n *node) *route {
	o := n.Operation
	host := hostOf(o.Peer)
	if host == "localhost" || host == n.system.Name && o.Store == "" {
		host = ""
	}
	isTracedService := in.hasServerSpans[host] && storeProductIn(host) != "" // only named like a store
	isNonHTTPClient := n.is(spans.Client) && o.Method == "" && o.Route == ""
	isBareLeaf := n.children == nil && o.Peer == "" && o.Method == "" && !n.is(spans.Internal) && n.parent != nil
	switch {
	case n.is(spans.Server), slices.Contains(embeddedDatabases, o.Store), isTracedService:
		return nil
	case o.Store != "":
		kind := cmp.Or(software.TracedStore(o.Store).Kind, storeProductIn(host), "primary")
		if host == "" {
			to := in.queryRoute(kind, o.Store, n)
			to.system.Unnamed = true
			return to
		}
		return in.queryRoute(kind, host, n)
	case isNonHTTPClient && storeProductIn(host) != "":
		return in.queryRoute(storeProductIn(host), host, n)
	case isBareLeaf && storeProductIn(o.Name) != "":
		to := in.queryRoute(storeProductIn(o.Name), storeProductIn(o.Name), n)
		to.system.Unnamed = true
		return to
	}
	return nil
}

// queryRoute returns the route for the query of span n at the store with the given kind and name.
func (in *inference) queryRoute(kind, store string, n *node) *route {
	return in.route(in.system(kind, store), label{text: cmp.Or(n.Operation.Verb, n.Operation.Name)}, nil)
}

// isWriteOperation tells whether the name of an operation says that it changes something.
func isWriteOperation(operation string) bool {
	return slices.ContainsFunc(wordsOf(operation), func(word string) bool {
		return slices.ContainsFunc(writeVerbs, func(change string) bool {
			return word == change || strings.HasPrefix(word, change) && strings.EqualFold(word, operation) && !strings.HasPrefix(word, "select")
		})
	})
}

// topicOf returns the system for the topic of a messaging operation. Each topic is a separate system.
func (in *inference) topicOf(o *spans.Operation) *System {
	broker := cmp.Or(o.Broker, strings.ToLower(o.Peer), "queue")
	kind := cmp.Or(software.TracedBroker(broker).Kind, "queue")
	if kind != "queue" {
		broker = kind
	}
	topic := in.system(kind, strings.TrimSuffix(broker+"-"+o.Topic, "-"))
	topic.Topic = true
	return topic
}
