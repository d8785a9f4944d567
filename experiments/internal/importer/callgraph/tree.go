package callgraph

import (
	"cmp"
	"fmt"
	"slices"

	"nines/experiments/internal/importer/spans"
)

// node is a span in its trace.
type node struct {
	*spans.Span
	system   *System // nil if the span is skipped; its children are then attached to its parent
	parent   *node
	children []*node // sorted by start time
	depth    int32   // 0 if not yet computed, and -1 while it is being computed
}

// tree holds the linked spans of one trace. Its slices are reused for the next trace.
type tree struct {
	nodes               []node
	order               []*node        // the nodes that are not skipped, sorted by start time
	tops                []*node        // without a parent in the trace
	orphans             map[*node]bool // the tops that refer to a parent which is missing
	samplingProbability float32        // 0 if unknown
	simulated           bool           // the trace was written by nines trace
}

// build links the spans of a trace, which are sorted by their IDs.
func (t *tree) build(trace []spans.Span, service func(*spans.Span) *System) error {
	t.nodes, t.order, t.tops, t.samplingProbability = slices.Grow(t.nodes[:0], len(trace)), t.order[:0], t.tops[:0], 0
	t.orphans = nil
	root := slices.IndexFunc(trace, func(s spans.Span) bool { return s.Parent == 0 })
	t.simulated = root >= 0 && trace[root].Process.Simulated // exported by the command "nines trace"
	for i := range trace {
		t.nodes = append(t.nodes, node{Span: &trace[i]})
		if !t.simulated || trace[i].Process != trace[root].Process { // skip the spans of simulated clients
			t.nodes[i].system = service(&trace[i])
		}
		if p := trace[i].Sampled; p > 0 && (t.samplingProbability == 0 || trace[i].Parent == 0) {
			t.samplingProbability = p
		}
	}
	for i := range t.nodes {
		t.nodes[i].parent = t.parentOf(&t.nodes[i])
	}
	for i := range t.nodes {
		if _, err := t.nodes[i].findDepth(0); err != nil {
			return fmt.Errorf("trace %x: %w", trace[0].Trace, err)
		}
	}
	t.link()
	return nil
}

// parentOf returns the parent of n, or nil. In Zipkin, a client span and its server span can share an ID. The
// client is then the parent of the server, and the server is the parent of spans that refer to the ID.
func (t *tree) parentOf(n *node) *node {
	if n.Operation.Kind == spans.Server {
		same := t.withID(n.ID)
		for i := range same {
			if same[i].Operation.Kind == spans.Client {
				return &same[i]
			}
		}
	}
	if n.Parent == 0 {
		return nil
	}
	var parent *node
	same := t.withID(n.Parent)
	for i := range same {
		if parent == nil || same[i].Operation.Kind == spans.Server {
			parent = &same[i]
		}
	}
	return parent
}

// sameIDMax keeps a malformed trace, in which many spans share an ID, from taking quadratic time.
const sameIDMax = 8

// withID returns up to sameIDMax nodes that have the given span ID.
func (t *tree) withID(id uint64) []node {
	from, _ := slices.BinarySearchFunc(t.nodes, id, func(n node, id uint64) int { return cmp.Compare(n.ID, id) })
	to := from
	for to < min(len(t.nodes), from+sameIDMax) && t.nodes[to].ID == id {
		to++
	}
	return t.nodes[from:to]
}

// findDepth computes and caches the depth of n, where a root has depth 1. below is the recursion depth so far. It
// returns an error if the parents form a cycle or the depth exceeds DepthMax.
func (n *node) findDepth(below int) (int32, error) {
	switch {
	case n == nil:
		return 0, nil
	case n.depth < 0:
		return 0, fmt.Errorf("span %016x is its own ancestor, so the parents form a cycle", n.ID)
	case n.depth == 0 && below <= DepthMax:
		n.depth = -1
		above, err := n.parent.findDepth(below + 1)
		if n.depth = above + 1; err != nil {
			return 0, err
		}
	}
	if n.depth > DepthMax || below > DepthMax {
		return 0, fmt.Errorf("a span has more than %d ancestors, or the parents form a cycle", DepthMax)
	}
	return n.depth, nil
}

// link fills in the children of each node, and t.tops and t.orphans. It bypasses skipped spans.
func (t *tree) link() {
	for i := range t.nodes {
		n := &t.nodes[i]
		if n.system == nil {
			continue
		}
		highest := n
		for n.parent != nil && n.parent.system == nil {
			highest, n.parent = n.parent, n.parent.parent
		}
		if t.order = append(t.order, n); n.parent == nil && highest.Parent != 0 {
			if t.orphans == nil {
				t.orphans = map[*node]bool{}
			}
			t.orphans[n] = true
		}
	}
	slices.SortStableFunc(t.order, func(a, b *node) int { return cmp.Compare(a.Start, b.Start) })
	for _, n := range t.order {
		if n.parent == nil {
			t.tops = append(t.tops, n)
		} else {
			n.parent.children = append(n.parent.children, n)
		}
	}
}

func (n *node) is(kind spans.Kind) bool { return n.Operation.Kind == kind }

// sendsMessage tells whether the span hands a message to a broker.
func (n *node) sendsMessage() bool {
	return n.Operation.Step == spans.Send || n.is(spans.Producer) && n.Operation.Step == spans.NoStep
}

// consumesMessage tells whether the span fetches or handles a message.
func (n *node) consumesMessage() bool {
	step := n.Operation.Step
	return step == spans.Receive || step == spans.Handle || n.is(spans.Consumer) && step == spans.NoStep
}

// isCalleeOf reports whether n is the receiving side of a call that its parent span made.
func (n *node) isCalleeOf(parent *node) bool {
	return n.system != parent.system || n.is(spans.Server) && parent.is(spans.Client)
}

// wrapsCalls reports whether a descendant of n in the same service makes a call. If so, n is only a wrapper, such
// as a span around a retry loop.
func (n *node) wrapsCalls() bool {
	return slices.ContainsFunc(n.children, func(c *node) bool {
		return c.system == n.system && !c.isCalleeOf(n) && (c.is(spans.Client) || c.sendsMessage() || c.hasCallee() || c.wrapsCalls())
	})
}

// hasCallee reports whether a child of n is the receiving side of a call.
func (n *node) hasCallee() bool {
	return slices.ContainsFunc(n.children, func(c *node) bool { return c.isCalleeOf(n) })
}
