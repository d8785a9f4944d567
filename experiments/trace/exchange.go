package trace

import (
	"cmp"
	"slices"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/sim"
)

// exchange is a message that asks for an answer, and what came of it.
type exchange struct {
	request        *Message
	id             ask.ID // 0: the message does not say
	client, server *Span  // server is nil if the request was not taken
	reply          *Message
	heard          bool // the caller got the reply
	told           bool // a journal has it
}

// resetKind is what a caller gets whose peer was killed.
const resetKind = "reset"

// exchange makes the spans of the call that a message begins.
func (h *hops) exchange(i int) *exchange {
	m, l := &h.Messages[i], h.leg(i)
	x := &exchange{request: m, id: l.id}
	x.client = &Span{Role: Client, Name: cmp.Or(l.name, m.Kind), At: h.places[m.From], Peer: h.places[m.To], From: m.Sent, Fault: h.faultName(m.Fault)}
	h.lose(x.client, m, theRequest)
	h.wait(x, l.call)
	if m.Fate == Delivered {
		h.serve(x, l.call)
		x.client.Children = []*Span{x.server}
	}
	return x
}

// wait ends the span of the caller: by an answer, a time-out, its crash, or the end of the run.
func (h *hops) wait(x *exchange, call uint64) {
	s := x.client
	s.To, s.Reason = h.Run.End, "under way when the run ended"
	if at := h.crashed(x.request.From, s.From); at < s.To {
		s.To, s.Reason = at, callerCrashed
	}
	if at, ended := h.patience[call]; ended {
		s.To, s.Reason = at, ask.NoAnswer
	}
	for _, i := range h.replies[call] {
		m := &h.Messages[i]
		s.Fault = cmp.Or(s.Fault, h.faultName(m.Fault))
		h.lose(s, m, theAnswer)
		if m.Fate == Delivered && !x.heard {
			x.heard, s.To = true, m.Ended
			s.Outcome, s.Reason = verdict(m, h.leg(i).answer)
		}
	}
}

// serve makes the span of the machine that took the request.
func (h *hops) serve(x *exchange, call uint64) {
	m := x.request
	s := &Span{Role: Server, Name: x.client.Name, At: x.client.Peer, From: m.Ended, To: max(m.Ended, x.client.To), Reason: Unanswered}
	crash := h.crashed(m.To, s.From)
	if replies := h.replies[call]; replies != nil && h.Messages[replies[0]].Kind != resetKind {
		x.reply = &h.Messages[replies[0]]
		s.To = max(x.reply.Sent, s.From)
		s.Outcome, s.Reason = verdict(x.reply, h.leg(replies[0]).answer)
	} else if crash <= s.To {
		s.To, s.Reason = crash, itCrashed
	}
	for _, f := range slices.Backward(h.Faults) {
		if !f.parts() && f.hits(m.To, s.From, s.To) {
			s.Fault = f.Name
			break
		}
	}
	x.server = s
}

// verdict reads a reply, as far as that can be done without knowing the protocol. The journal of
// the caller may know better.
func verdict(m *Message, answer nodes.Message) (ask.Outcome, string) {
	switch a := answer.(type) {
	case ask.Answer:
		return a.Outcome, reasonOf(&a)
	case ask.Unavailable:
		if a.Forwarded {
			return ask.Unknown, a.Reason
		}
		return ask.Fail, a.Reason
	case nodes.Refusal:
		return ask.Fail, "connection refused"
	case interface{ Ending() ask.Answer }:
		ending := a.Ending()
		return ending.Outcome, ending.Reason
	case interface{ Faulty() bool }:
		if a.Faulty() {
			return ask.Unknown, "error"
		}
	}
	if m.Kind == resetKind {
		return ask.Unknown, connectionReset
	}
	return ask.OK, ""
}

func reasonOf(a *ask.Answer) string {
	switch {
	case a.Degraded:
		return degraded
	case a.Declined:
		return cmp.Or(a.Reason, "declined")
	}
	return a.Reason
}

// connectionReset is the reason of a call whose connection broke.
const connectionReset = "connection reset"

// tell adds what the caller's journal says of the exchange. It has read the answer in the words
// of the protocol, and knows when the caller stopped waiting.
func (x *exchange) tell(name string, t ask.Turn) {
	x.told = true
	c := x.client
	if c.Name = name; x.server != nil {
		x.server.Name = name
	}
	if t.Reason == underWay || x.heard && t.Return != c.To || t.Return > c.To {
		return
	}
	if c.To = t.Return; c.Reason != connectionReset && (x.heard || c.Reason != ask.NoAnswer) {
		c.Outcome, c.Reason = t.Outcome, cmp.Or(t.Reason, c.Reason)
	}
	switch s := x.server; {
	case s == nil:
	case x.reply == nil:
		s.To = max(s.From, min(s.To, c.To))
	case x.heard && t.Reason != ask.Overtaken:
		s.Outcome, s.Reason = c.Outcome, c.Reason
	}
}

// underWay is the reason in a journal for what has not ended.
const underWay = "under way"

// lose notes a message with a span, if it perished.
func (h *hops) lose(s *Span, m *Message, what string) {
	if !m.Fate.Perished() {
		return
	}
	loss := Loss{m.Ended, what, m.Fate, h.faultName(m.Fault), 1}
	i := slices.IndexFunc(s.Losses, func(l Loss) bool { return l.What == what && l.Fate == m.Fate && l.Fault == loss.Fault })
	if i < 0 {
		s.Losses = append(s.Losses, loss)
	} else {
		s.Losses[i].Count++
	}
	s.Fault = cmp.Or(s.Fault, loss.Fault)
}

// turns returns the requests that a record knows of, the first one first.
func turns(r *ask.Record) (all []ask.Turn) {
	if !r.Summed && r.Node >= 0 {
		all = append(all, ask.Turn{ID: r.ID, Node: r.Node, Sent: r.Sent, Return: r.Return, Outcome: r.Outcome, Reason: reasonOf(&r.Answer)})
	}
	for t := r.Earlier; t != nil; t = t.Earlier {
		all = append(all, *t)
	}
	slices.Reverse(all)
	slices.SortStableFunc(all, func(a, b ask.Turn) int { return cmp.Compare(a.Sent, b.Sent) })
	return all
}

// holds tells whether a span goes on at an instant.
func (s *Span) holds(at sim.Time) bool { return s.From <= at && at <= s.To }
