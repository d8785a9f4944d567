package callgraph

import (
	"slices"

	"nines/experiments/internal/importer/spans"
)

type visit struct {
	route      *route
	process    *spans.Process
	start, end int64
	calls      []call
	caller     *visit
	batch      int64 // the messages that it handles at once; 0 is 1
	trip       int64 // what its caller waited longer than it took; 0: not known

	failed    bool
	declined  bool // it has answered with a 4xx
	abandoned bool // its caller had stopped waiting, so its failure is not its own
	partial   bool // a part of it is missing, so it counts only if there is no better one
	fragment  bool // it is what is left of a visit whose first span is missing
	outside   bool // its times are those of its caller, with the network in them
}

func (v *visit) duration() int64 { return v.end - v.start }

// call is one attempt, until foldRetries joins the attempts of a call.
type call struct {
	to         *route           // nil: the server's span is missing, and resolve has not run
	operation  *spans.Operation // of the client's span
	callee     *visit           // nil: it has no span
	start, end int64            // on the caller's clock

	failed, timedOut bool
	unheard          bool // it has failed, but no server's span says so
	follows          bool // the spans say that nobody waits for it
}

// arrival is a visit that no traced call has led to.
type arrival struct {
	*visit
	weight float64 // the requests that it stands for
	orphan bool    // its parent is missing
	scaled bool    // its trace says how it was sampled
	topic  *System // from which it came, if it is a message
}

// subscription says that a route handles the messages of a topic.
type subscription struct {
	topic *System
	route *route
}

// walk finds the visits of a trace.
func (in *inference) walk(t *tree, weight float64) {
	if t.simulated {
		in.note("nines trace chooses failed and slow requests, so rates, errors and times are not the usual ones. " +
			"Where one machine had a request twice at a time, it may have given a call to the wrong one.")
	}
	earlier := len(in.arrivals)
	for _, top := range t.tops {
		orphan := t.orphans[top]
		fetch := slices.IndexFunc(top.children, (*node).consumes)
		switch {
		case top.consumes():
			in.consume(top, nil, nil, weight)
		case fetch >= 0 && !top.is(spans.Server) && !top.sends() && top.children[fetch].system == top.system && top.children[fetch].children == nil:
			// The span is one turn of a consumer's loop. It waits for the message, which is no work.
			n := top.children[fetch]
			v := in.handle(slices.Delete(top.children, fetch, fetch+1), n, nil, nil, weight)
			v.start, v.end, v.partial = min(n.End, top.End), top.End, false
		default:
			v := in.serve([]*node{top}, nil, labelOf(top))
			v.fragment = orphan && !top.is(spans.Server) && !top.is(spans.Unspecified)
			v.partial = v.partial || v.fragment
			if v.isProbe() { // it needs nothing, so it would pass for users who are served
				v.fragment = true
				in.probes["/"+v.route.text] = true
				continue
			}
			in.arrivals = append(in.arrivals, arrival{visit: v, weight: weight, orphan: orphan})
		}
	}
	for i := earlier; i < len(in.arrivals); i++ {
		in.arrivals[i].scaled = t.sampled > 0
	}
}

// serve makes a visit of some spans of one service, and the visits of all that they call.
func (in *inference) serve(tops []*node, caller *visit, asked label) *visit {
	first := tops[0]
	v := &visit{route: in.route(first.system, asked, caller), process: first.Process, start: first.Start, end: first.End, caller: caller}
	in.visits = append(in.visits, v)
	for _, n := range tops {
		v.end, v.failed, v.partial = max(v.end, n.End), v.failed || n.Failed, v.partial || n.End == 0
		if v.declined = v.declined || n.Declined; n.consumes() {
			in.below(v, n)
		} else {
			in.within(v, n)
		}
	}
	return v
}

// within adds what a span of a visit's own service does.
func (in *inference) within(v *visit, n *node) {
	answered := n.isAnswered()
	switch {
	case n.Operation.Step == spans.Settle:
	case n.consumes():
		in.consume(n, nil, v, 0)
	case n.sends():
		in.send(v, n)
	case !answered && in.query(v, n):
	case n.is(spans.Client) && !answered && !n.wraps():
		v.calls = append(v.calls, callOf(n, nil))
	case answered && (n.is(spans.Client) || n.is(spans.Unspecified) && len(n.children) == 1 && n.parent != nil && n.parent.system == n.system):
		in.ask(v, n)
	default:
		in.below(v, n)
	}
}

func callOf(n *node, to *route) call {
	return call{to: to, operation: n.Operation, start: n.Start, end: n.End, failed: n.Failed, timedOut: n.TimedOut, follows: n.Follows}
}

// query adds the call of a span that asks a store, and tells whether it is one.
func (in *inference) query(v *visit, n *node) bool {
	to := in.storeOf(n)
	if to == nil || n.wraps() && (n.Operation.Store == "" || slices.ContainsFunc(n.children, func(c *node) bool { return c.Operation.Store != "" })) {
		return false
	}
	v.calls = append(v.calls, callOf(n, to))
	return true
}

// ask adds the call of a client span whose server has a span too.
func (in *inference) ask(v *visit, n *node) {
	servers := slices.DeleteFunc(slices.Clone(n.children), func(c *node) bool { return !c.answers(n) })
	server := servers[0]
	if len(servers) > 1 || server.consumes() || n.End == 0 || server.is(spans.Client) && server.children == nil {
		in.below(v, n)
		return
	}
	callee := in.serve(servers, v, labelOf(server))
	c, trip := callOf(n, callee.route), n.End-n.Start-callee.duration()
	c.callee = callee
	// Only durations are compared. A client that fails before its server has ended has given up.
	c.timedOut = c.failed && (c.timedOut || trip < 0)
	c.failed, c.follows = c.failed || callee.failed && !callee.partial && trip >= 0, c.follows || server.Follows
	c.unheard = c.failed && !c.timedOut && !callee.failed
	if callee.abandoned = c.timedOut; !c.failed && !callee.partial && trip >= 0 {
		callee.trip = max(trip, 1)
	}
	c.follows = c.follows || !c.failed && -trip > max(clockStep, callee.duration()/2)
	v.calls = append(v.calls, c)
}

// below adds the children of a span that is no call itself.
func (in *inference) below(v *visit, n *node) {
	var loose [][]*node // by service: spans of a visit that has no server span
	for _, c := range n.children {
		switch {
		case !c.answers(n):
			in.within(v, c)
		case c.consumes():
			topic := in.consume(c, nil, v, 0)
			v.calls = append(v.calls, call{to: in.route(topic, label{}, nil), start: n.End, end: n.End, follows: true})
		case c.is(spans.Client) && c.children == nil && productOf(c.system.Name) != "":
			// The caller's library has made the span, under the name of the store.
			v.calls = append(v.calls, callOf(c, in.operation(productOf(c.system.Name), c.system.Name, c)))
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

// callWithoutClient has only the callee's clock, so it moves the call into the caller's time. If it fits
// there, it counts as awaited.
func (in *inference) callWithoutClient(v *visit, tops []*node, asked label) {
	callee := in.serve(tops, v, asked)
	c := call{to: callee.route, callee: callee, start: callee.start, end: callee.end, failed: callee.failed, follows: tops[0].Follows}
	if callee.duration() <= v.duration() {
		shift := max(v.start-c.start, min(0, v.end-c.end))
		c.start, c.end = c.start+shift, c.end+shift
	}
	v.calls = append(v.calls, c)
}

// survey finds what one trace may need of another: who serves, and the publications to which some span links.
func (in *inference) survey(all []spans.Span) {
	in.sends, in.servers = map[spans.Ref]*spans.Operation{}, map[string]bool{}
	in.namespaces = map[string]string{}
	in.surveySampling(all)
	for i := range all {
		if p := all[i].Process; in.namespaces[p.Service] == "" {
			in.namespaces[p.Service] = p.Namespace
		} else if p.Namespace != "" && in.namespaces[p.Service] != p.Namespace {
			in.namespaces[p.Service] = several
		}
		if all[i].Operation.Kind == spans.Server {
			in.servers[all[i].Process.Service] = true
		}
		for _, link := range all[i].Links {
			in.sends[link] = nil
		}
	}
	for i := 0; i < len(all) && len(in.sends) > 0; i++ {
		ref := spans.Ref{Trace: all[i].Trace, ID: all[i].ID}
		if _, linked := in.sends[ref]; linked && (&node{Span: &all[i]}).sends() {
			in.sends[ref] = all[i].Operation
		}
	}
}
