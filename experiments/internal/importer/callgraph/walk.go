package callgraph

import (
	"slices"

	"nines/experiments/internal/importer/spans"
)

// This file turns a trace into visits and calls. A node is a span in its trace tree, and the tops are the nodes
// without a parent. A route is an operation of a system, and a label is its name in a span. A Settle span
// acknowledges a message, and Follows marks a span that its parent does not wait for.

// visit is one request or message that a service handled, with the calls that it made to handle it.
type visit struct {
	route      *route
	process    *spans.Process
	start, end int64
	calls      []call
	caller     *visit
	batchSize  int64 // the number of messages handled together; 0 means 1
	roundTrip  int64 // the network round trip: the client span's duration minus the visit's; 0 if unknown

	failed         bool
	returned4xx    bool // it responded with a 4xx status that is not a failure
	callerTimedOut bool // its caller had stopped waiting, so its failure is not its own
	isIncomplete   bool // its data is incomplete, so complete visits are preferred
	fragment       bool // its server span is missing, or it is a health check; see dropFragments
	timedByClient  bool // its times come from the client span, so they include the network
}

func (v *visit) duration() int64 { return v.end - v.start }

// call is one attempt, until foldRetries joins the attempts of a call.
type call struct {
	to         *route           // nil: the server's span is missing, and resolveUnknownCallees has not run
	operation  *spans.Operation // of the client's span
	callee     *visit           // nil: it has no span
	start, end int64            // on the caller's clock

	failed, timedOut bool
	failedAtClient   bool // it has failed, but no server's span says so
	notAwaited       bool // the spans say that nobody waits for it
}

// arrival is a visit that no traced call has led to.
type arrival struct {
	*visit
	weight          float64 // the requests that it stands for
	orphan          bool    // its parent is missing
	hasSamplingRate bool    // its trace says how it was sampled
	topic           *System // from which it came, if it is a message
}

// subscription says that a route handles the messages of a topic.
type subscription struct {
	topic *System
	route *route
}

// walk records the visits and arrivals of a trace. weight is the number of requests that the trace represents.
func (in *inference) walk(t *tree, weight float64) {
	if t.simulated {
		in.note("These spans come from nines trace, which favours failed and slow requests, so rates, errors and times are biased. " +
			"If a machine handled two attempts of a request at once, a call may be attributed to the wrong attempt.")
	}
	earlier := len(in.arrivals)
	for _, top := range t.tops {
		orphan := t.orphans[top]
		fetch := slices.IndexFunc(top.children, (*node).consumesMessage)
		hasPoll := fetch >= 0 && !top.is(spans.Server) && !top.sendsMessage()
		isPollLoop := hasPoll && top.children[fetch].system == top.system && top.children[fetch].children == nil
		switch {
		case top.consumesMessage():
			in.addConsumerVisits(top, nil, nil, weight)
		case isPollLoop:
			// The span is one iteration of a consumer's loop. The wait for the message is not service time.
			n := top.children[fetch]
			v := in.addMessageVisit(slices.Delete(top.children, fetch, fetch+1), n, nil, nil, weight)
			v.start, v.end, v.isIncomplete = min(n.End, top.End), top.End, false
		default:
			v := in.addVisit([]*node{top}, nil, labelOf(top))
			v.fragment = orphan && !top.is(spans.Server) && !top.is(spans.Unspecified)
			v.isIncomplete = v.isIncomplete || v.fragment
			if v.isHealthCheck() { // counting health checks as user requests would overstate availability
				v.fragment = true
				in.healthCheckPaths["/"+v.route.text] = true
				continue
			}
			in.arrivals = append(in.arrivals, arrival{visit: v, weight: weight, orphan: orphan})
		}
	}
	for i := earlier; i < len(in.arrivals); i++ {
		in.arrivals[i].hasSamplingRate = t.samplingProbability > 0
	}
}

// addVisit records and returns the visit whose outermost spans are tops, which belong to one service. It
// recursively records the visits of their callees. caller is nil for an arrival.
func (in *inference) addVisit(tops []*node, caller *visit, requested label) *visit {
	first := tops[0]
	v := &visit{route: in.route(first.system, requested, caller), process: first.Process, start: first.Start, end: first.End, caller: caller}
	in.visits = append(in.visits, v)
	for _, n := range tops {
		v.end, v.failed, v.isIncomplete = max(v.end, n.End), v.failed || n.Failed, v.isIncomplete || n.End == 0
		if v.returned4xx = v.returned4xx || n.Declined; n.consumesMessage() {
			in.addChildren(v, n)
		} else {
			in.addSpan(v, n)
		}
	}
	return v
}

// addSpan classifies a span of v's own service as messaging, a query, a call or internal work, and records it in
// v.
func (in *inference) addSpan(v *visit, n *node) {
	hasCallee := n.hasCallee()
	// Some tracers set no span kind. An inner span whose only child is a callee then acts as the client span.
	actsAsClient := n.is(spans.Unspecified) && len(n.children) == 1 && n.parent != nil && n.parent.system == n.system
	switch {
	case n.Operation.Step == spans.Settle:
	case n.consumesMessage():
		in.addConsumerVisits(n, nil, v, notAnArrival)
	case n.sendsMessage():
		in.addPublish(v, n)
	case !hasCallee && in.addQuery(v, n):
	case n.is(spans.Client) && !hasCallee && !n.wrapsCalls():
		v.calls = append(v.calls, callOf(n, nil))
	case hasCallee && (n.is(spans.Client) || actsAsClient):
		in.addCall(v, n)
	default:
		in.addChildren(v, n)
	}
}

func callOf(n *node, to *route) call {
	return call{to: to, operation: n.Operation, start: n.Start, end: n.End, failed: n.Failed, timedOut: n.TimedOut, notAwaited: n.Follows}
}

// addQuery records span n as a call from v to a store, and reports whether it did. It skips a span that only wraps
// the real calls, as the span of an ORM does.
func (in *inference) addQuery(v *visit, n *node) bool {
	to := in.storeOf(n)
	if to == nil {
		return false
	}
	namesStore := func(n *node) bool { return n.Operation.Store != "" }
	isWrapper := n.wrapsCalls() && (!namesStore(n) || slices.ContainsFunc(n.children, namesStore))
	if isWrapper {
		return false
	}
	v.calls = append(v.calls, callOf(n, to))
	return true
}

// addCall records the call of a client span n that has a server span, and the callee's visit. It compares the two
// spans to find the network round trip, a timeout, or an asynchronous call.
func (in *inference) addCall(v *visit, n *node) {
	servers := slices.DeleteFunc(slices.Clone(n.children), func(c *node) bool { return !c.isCalleeOf(n) })
	server := servers[0]
	isUnpaired := len(servers) > 1 || server.consumesMessage() || n.End == 0 || server.is(spans.Client) && server.children == nil
	if isUnpaired {
		in.addChildren(v, n)
		return
	}
	callee := in.addVisit(servers, v, labelOf(server))
	c, trip := callOf(n, callee.route), n.End-n.Start-callee.duration()
	c.callee = callee
	// Only durations are compared. A client that fails before its server has ended has given up.
	c.timedOut = c.failed && (c.timedOut || trip < 0)
	c.failed = c.failed || callee.failed && !callee.isIncomplete && trip >= 0
	c.notAwaited = c.notAwaited || server.Follows
	c.failedAtClient = c.failed && !c.timedOut && !callee.failed
	callee.callerTimedOut = c.timedOut
	showsRoundTrip := !c.failed && !callee.isIncomplete && trip >= 0
	if showsRoundTrip {
		callee.roundTrip = max(trip, 1)
	}
	// A client that succeeds long before its server finishes did not wait for it.
	c.notAwaited = c.notAwaited || !c.failed && -trip > max(clockResolution, callee.duration()/2)
	v.calls = append(v.calls, c)
}

// addChildren records in v the children of a span that is not itself a call.
func (in *inference) addChildren(v *visit, n *node) {
	var loose [][]*node // by service: spans of a visit that has no server span
	for _, c := range n.children {
		switch {
		case !c.isCalleeOf(n):
			in.addSpan(v, c)
		case c.consumesMessage():
			topic := in.addConsumerVisits(c, nil, v, notAnArrival)
			v.calls = append(v.calls, call{to: in.route(topic, label{}, nil), start: n.End, end: n.End, notAwaited: true})
		case c.is(spans.Client) && c.children == nil && storeProductIn(c.system.Name) != "":
			// The caller's library has made the span, under the name of the store.
			v.calls = append(v.calls, callOf(c, in.queryRoute(storeProductIn(c.system.Name), c.system.Name, c)))
		case c.is(spans.Server) || c.is(spans.Unspecified) && !slices.ContainsFunc(loose, ofService(c)):
			in.callWithoutClient(v, []*node{c}, labelOf(c))
		case slices.ContainsFunc(loose, ofService(c)):
			i := slices.IndexFunc(loose, ofService(c))
			loose[i] = append(loose[i], c)
		default:
			loose = append(loose, []*node{c})
		}
	}
	for _, tops := range loose {
		in.callWithoutClient(v, tops, label{text: "for " + v.route.system.Name})
	}
}

func ofService(n *node) func([]*node) bool {
	return func(group []*node) bool { return group[0].system == n.system }
}

// callWithoutClient records a call that has only the callee's spans. Their clock may be skewed, so a call that is
// no longer than v is shifted to lie within v, and thus counts as awaited.
func (in *inference) callWithoutClient(v *visit, tops []*node, requested label) {
	callee := in.addVisit(tops, v, requested)
	c := call{to: callee.route, callee: callee, start: callee.start, end: callee.end, failed: callee.failed, notAwaited: tops[0].Follows}
	if callee.duration() <= v.duration() {
		shift := max(v.start-c.start, min(0, v.end-c.end))
		c.start, c.end = c.start+shift, c.end+shift
	}
	v.calls = append(v.calls, c)
}

// collectCrossTraceFacts collects the facts that span several traces, before any trace is walked: sampling
// probabilities, namespaces, which services have server spans, and the producer spans that links refer to.
func (in *inference) collectCrossTraceFacts(all []spans.Span) {
	in.linkedSends, in.hasServerSpans = map[spans.Ref]*spans.Operation{}, map[string]bool{}
	in.namespaces = map[string]string{}
	in.surveySampling(all)
	for i := range all {
		if p := all[i].Process; in.namespaces[p.Service] == "" {
			in.namespaces[p.Service] = p.Namespace
		} else if p.Namespace != "" && in.namespaces[p.Service] != p.Namespace {
			in.namespaces[p.Service] = severalNamespaces
		}
		if all[i].Operation.Kind == spans.Server {
			in.hasServerSpans[all[i].Process.Service] = true
		}
		for _, link := range all[i].Links {
			in.linkedSends[link] = nil
		}
	}
	for i := 0; i < len(all) && len(in.linkedSends) > 0; i++ {
		ref := spans.Ref{Trace: all[i].Trace, ID: all[i].ID}
		if _, linked := in.linkedSends[ref]; linked && (&node{Span: &all[i]}).sendsMessage() {
			in.linkedSends[ref] = all[i].Operation
		}
	}
}
