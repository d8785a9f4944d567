package trace

import (
	"cmp"
	"slices"

	"nines/experiments"
	"nines/experiments/measures"
	"nines/nodes/ask"
	"nines/sim"
)

// exchangesMax is how many calls of one request get spans.
const exchangesMax = 500

// tree puts the spans of one request together. Messages name no parents, because tracing must not
// change a run. So a call belongs to the request of the same cause that its machine has at the time.
type tree struct {
	*hops
	root      *Span
	exchanges []*exchange
	others    []*Message // that ask for no answer
	branches  []*branch
}

// branch is a span that needs a parent.
type branch struct {
	*Span
	id ask.ID // 0: unknown
}

// tree returns the spans of a request, and how many of its calls have none.
func (h *hops) tree(c candidate) (root *Span, omitted int64) {
	t, cause := &tree{hops: h}, c.record.Cause
	for _, i := range h.messages[cause] {
		switch m := &h.Messages[i]; {
		case m.Sent < c.record.Invoke || m.Kind == "connect" || m.Kind == "probe": // a client looks beside its operation whether a machine is back
		case h.leg(i).call == 0:
			t.others = append(t.others, m)
		case len(t.exchanges) == exchangesMax:
			omitted++
		default:
			t.exchanges = append(t.exchanges, h.exchange(i))
		}
	}
	var calls []*Span
	for _, a := range h.asked[cause] {
		switch {
		case a.Record == c.record:
			t.root = t.call(a)
			calls = append(calls, t.root)
		case a.Invoke >= c.record.Invoke && (omitted == 0 || a.Invoke < t.exchanges[exchangesMax-1].client.From):
			t.branches = append(t.branches, &branch{Span: t.call(a), id: a.ID})
			calls = append(calls, t.branches[len(t.branches)-1].Span)
		}
	}
	for _, x := range t.exchanges {
		if !x.told && !slices.ContainsFunc(calls, x.forgottenBy) {
			t.branches = append(t.branches, &branch{Span: x.client, id: x.id})
		}
	}
	t.join()
	t.root.tidy()
	return t.root, omitted
}

// call makes the span of an operation in a journal. Its children are the exchanges that it knows of.
func (t *tree) call(a asked) *Span {
	s := &Span{
		Role: Call, Name: nameOf(&a.Operation), At: Place{System: a.from}, Peer: Place{System: a.to},
		From: a.Invoke, To: min(a.Return, t.Run.End), Outcome: a.Outcome, Reason: reasonOf(&a.Answer),
	}
	if p := t.scenario.System(a.to); p != nil && p.Kind.Verbs != nil && a.Verb.Takes("KEY") {
		s.Name = a.Verb.Name // to a store the endpoint means nothing
	}
	if a.Node < 0 && a.Earlier == nil {
		s.Reason = cmp.Or(unsent[s.Reason], s.Reason)
	}
	for _, turn := range turns(a.Record) {
		if x := t.sent(a.from, turn); x != nil {
			x.tell(s.Name, turn)
			s.At, s.Children = x.client.At, append(s.Children, x.client)
			x.client.Attempt = 1 // tidy counts them
			if crash := t.crashed(x.request.From, s.From); a.Reason == underWay && crash < s.To {
				s.To, s.Reason = crash, callerCrashed
			}
		}
	}
	if s.At.Machine == "" { // nothing was sent; a load has a machine even so
		if i := slices.IndexFunc(t.places, func(p Place) bool { return p.System == a.from }); i >= 0 && t.Nodes[i].Client {
			s.At = t.places[i]
		}
	}
	for w := a.Wait; w != nil; w = w.Earlier {
		wait := &Span{Role: Wait, Name: "wait for a connection", Peer: s.Peer, From: w.From, To: max(w.From, min(w.To, s.To)), Outcome: ask.OK}
		if !w.Granted {
			wait.Outcome, wait.Reason = ask.Fail, ask.PoolExhausted
		}
		s.Children = append(s.Children, wait)
	}
	return s
}

// turnsKept is how many of the requests of an operation a journal keeps at least, besides the last.
const turnsKept = 8

// forgottenBy adds the exchange to a call if it is one of those that its journal had no room for.
// These were given up.
func (x *exchange) forgottenBy(call *Span) bool {
	c := x.client
	if len(call.Children) < turnsKept || call.At != c.At || !call.holds(c.From) || call.Children[0].Peer.System != c.Peer.System {
		return false
	}
	if c.Outcome == ask.OK {
		c.Outcome, c.Reason = ask.Unknown, "given up for another try"
	}
	if c.Name, c.Attempt = call.Name, 1; x.server != nil {
		x.server.Name = call.Name
		if x.heard {
			x.server.Outcome, x.server.Reason = c.Outcome, c.Reason
		}
	}
	call.Children = append(call.Children, c)
	return true
}

// unsent spells out why policies ended a call before its first attempt.
var unsent = map[string]string{"refused": "refused by the breaker", "crowded": "refused by the bulkhead", "too late": "no time was left"}

// sent returns the exchange that a turn of a journal was; nil if there is none.
func (t *tree) sent(from string, turn ask.Turn) (found *exchange) {
	for _, x := range t.exchanges {
		if x.told || x.request.Sent != turn.Sent || x.request.To != turn.Node || x.client.At.System != from || x.id != 0 && x.id != turn.ID {
			continue
		}
		if found == nil || x.client.To == turn.Return && found.client.To != turn.Return {
			found = x
		}
	}
	return found
}

// join gives each branch its parent, and each lost message its span. What the request set off
// and nobody waited for is left out from when the client had its answer.
func (t *tree) join() {
	slices.SortStableFunc(t.branches, func(a, b *branch) int { return cmp.Compare(a.From, b.From) })
	for _, b := range t.branches {
		parent := t.parentOf(b)
		if parent == nil {
			continue
		}
		if b.At.Machine == "" {
			b.At = parent.At
		}
		parent.Children = append(parent.Children, b.Span)
	}
	for _, m := range t.others {
		if !m.Fate.Perished() {
			continue
		}
		if s := t.behind(t.places[m.From], m.Sent); s != nil && s.holds(m.Sent) {
			t.lose(s, m, m.Kind)
		}
	}
}

// parentOf returns the span that a call was made for; nil if there is none.
func (t *tree) parentOf(b *branch) *Span {
	var open []*exchange
	for _, x := range t.exchanges {
		if s := x.server; s != nil && s.holds(b.From) && b.isAt(s.At) && !b.contains(s) {
			open = append(open, x)
		}
	}
	switch {
	case len(open) == 1:
		return open[0].server
	case len(open) > 1:
		return slices.MaxFunc(open, func(x, y *exchange) int { return slices.Compare(t.evidence(b, x), t.evidence(b, y)) }).server
	case b.From > t.root.To || b.From == t.root.To && b.At.System == t.root.At.System:
		return nil
	}
	if s := t.behind(b.At, b.From); s != nil && !b.contains(s) {
		return s
	}
	return t.root
}

func (b *branch) isAt(p Place) bool {
	return b.At == p || b.At.Machine == "" && b.At.System == p.System
}

func (s *Span) contains(other *Span) bool {
	for span := range s.All() {
		if span == other {
			return true
		}
	}
	return false
}

// evidence weighs, the strongest first, what says that a call was made for one of several requests of
// the same cause on its machine. Identities only grow on their way down, and a machine goes on
// at the very instant at which a request comes or a call ends.
func (t *tree) evidence(b *branch, x *exchange) []int64 {
	s := x.server
	follows := s.From == b.From || slices.ContainsFunc(s.Children, func(c *Span) bool { return c.To == b.From || c.From == b.From })
	possible := b.id == 0 || x.id.Operation() <= b.id.Operation() && x.id-x.id.Operation() <= b.id-b.id.Operation()
	idle := !slices.ContainsFunc(s.Children, func(c *Span) bool { return c.To > b.From })
	one := measures.One
	return []int64{one(t.mayCall(s, b.Peer.System)), one(possible), one(follows), one(t.leadsTo(b.Span, s.To)), int64(x.id.Operation()), one(idle), one(b.To <= s.To), -int64(s.From)}
}

// mayCall tells whether the endpoint of a request has a call of a system. A machine that calls itself
// has that request at the very instant at which it makes its other calls.
func (t *tree) mayCall(server *Span, system string) bool {
	if p := t.scenario.System(server.At.System); p != nil {
		if o, ok := p.Options.(experiments.Routing); ok {
			return slices.ContainsFunc(o.Hops(t.scenario, server.Name), func(h experiments.Hop) bool { return h.System == system || h.Fallback == system })
		}
	}
	return true
}

// leadsTo tells whether a call ends at an instant, or the calls do that its machine made after it without a pause.
func (t *tree) leadsTo(call *Span, end sim.Time) bool {
	for _, next := range t.branches { // by From
		if call.To != end && next.From == call.To && next.isAt(call.At) {
			call = next.Span
		}
	}
	return call.To == end
}

// behind returns the span for which a machine acts at an instant: the last request that it got, or
// else that of whoever last sent it a message. It is nil if there is none.
func (t *tree) behind(p Place, at sim.Time) *Span {
	for _, x := range slices.Backward(t.exchanges) {
		if x.server != nil && x.server.At == p && x.server.From <= at {
			return x.server
		}
	}
	if p.System == t.root.At.System {
		return t.root
	}
	for _, m := range slices.Backward(t.others) {
		if m.Fate == Delivered && t.places[m.To] == p && m.Sent < at && m.Ended <= at {
			return t.behind(t.places[m.From], m.Sent)
		}
	}
	return nil
}

// tidy puts the children in order and counts the attempts. A call that was no more than its only
// attempt gives way to that.
func (s *Span) tidy() {
	slices.SortStableFunc(s.Children, func(a, b *Span) int { return cmp.Compare(a.From, b.From) })
	tries := int64(0)
	for _, c := range s.Children {
		tries += c.Attempt
		c.Attempt *= tries
	}
	for i, c := range s.Children {
		if tries == 1 {
			c.Attempt = 0
		}
		if c.Role == Wait { // the machine of a call that sent nothing is known only now
			c.At = s.At
		}
		if c.Role == Call && len(c.Children) == 1 && c.Children[0].Role != Wait {
			if only := c.Children[0]; only.From == c.From && only.To == c.To && only.Outcome == c.Outcome {
				s.Children[i], c, only.Attempt = only, only, 0
			}
		}
		c.tidy()
	}
}
