package balancer

import (
	"slices"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/sim"
)

// Client returns a client that balances in the caller, as a service mesh or gRPC
// does: it asks the targets directly, by the rules of the balancer. Start the balancer on the
// caller's machine first. All clients of one balancer share what it knows.
//
// The targets in reserve are asked only while no other is in rotation, or after all others have refused.
func (b *Balancer) Client(codec ask.Codec, reserve []nodes.ID) ask.Client {
	choice := inCaller{Balancer: b}
	for i, id := range b.options.Targets {
		if slices.Contains(reserve, id) {
			choice.reserve = append(choice.reserve, i)
		}
	}
	if b.options.Forward != nil {
		return &sidecar{inCaller: choice, codec: codec}
	}
	return &direct{choice: choice, codec: codec, machines: b.options.Targets, stays: b.options.Once}
}

// inCaller chooses for a client as the balancer does for a relay.
type inCaller struct {
	*Balancer
	reserve []int
}

func (b inCaller) pick(_ sim.Time, user uint64, tried []int) (int, bool) {
	draws := b.env.Draw("balance")
	i, ok := b.pool.PickOther(slices.Concat(tried, b.reserve), b.policy, user, &draws)
	if !ok {
		i, ok = b.pool.PickOther(tried, b.policy, user, &draws)
	}
	if ok {
		b.begin(i)
	}
	return i, ok
}

func (b inCaller) pickOther(now sim.Time, user uint64, busy []int) (int, bool) {
	return b.pick(now, user, busy)
}

func (b inCaller) ended(_ sim.Time, i int, failure Failures) { b.end(i, failure) }

// choice is how a client chooses among machines, and what it learns from them.
type choice interface {
	// pick returns a machine that the attempt has not tried, if there is any.
	pick(now sim.Time, user uint64, tried []int) (machine int, ok bool)
	// pickOther is pick for a hedge: it returns no machine that is worse than a busy one.
	pickOther(now sim.Time, user uint64, busy []int) (machine int, ok bool)
	// ended is told once of each machine that was picked; failure is 0 if it has succeeded.
	ended(now sim.Time, machine int, failure Failures)
}

// direct is a client that asks one machine for as long as the attempt has. It asks another one only if the
// first has refused, or has broken off a read. Unlike the client of a store it never sends a
// slow request twice, which would add to an overload, and it fails at once when all have refused.
type direct struct {
	choice
	codec    ask.Codec
	machines []nodes.ID
	stays    bool
	tried    map[*ask.Attempt][]int // of attempts that are past their first machine
}

// Next implements ask.Client.
func (c *direct) Next(now sim.Time, a *ask.Attempt, heard ask.Heard, m nodes.Message) ask.Step {
	var tried []int
	if heard != ask.Nothing {
		tried = c.tried[a]
		asked := slices.Index(c.machines, a.Machine)
		c.ended(now, asked, c.classify(now, a, heard, m))
		if heard == ask.Answered {
			a.Answer = c.codec.Answer(&a.Operation, m)
			delete(c.tried, a)
			return ask.Step{}
		}
		a.Answer, tried = failure(heard, m), append(tried, asked)
	}
	delete(c.tried, a)
	mustNotRepeat := c.stays || a.Outcome == ask.Unknown && a.Verb.Mutates
	if now >= a.Until || tried != nil && mustNotRepeat {
		return ask.Step{}
	}
	i, ok := c.choose(now, a, tried)
	switch {
	case !ok && tried == nil:
		a.Answer = failure(ask.Refused, noTarget)
		fallthrough
	case !ok:
		return ask.Step{}
	case tried != nil && c.tried == nil:
		c.tried = map[*ask.Attempt][]int{a: tried}
	case tried != nil:
		c.tried[a] = tried
	}
	return ask.Step{To: c.machines[i], Message: c.codec.Request(&a.Operation, a.Until.Sub(now))}
}

// classify tells how a request has failed; 0 if it has not.
func (c *direct) classify(now sim.Time, a *ask.Attempt, heard ask.Heard, m nodes.Message) Failures {
	failure := Reset
	switch {
	case heard == ask.Answered && isFaulty(m):
		return Erred
	case heard == ask.Answered:
		return 0
	case heard == ask.Refused:
		failure = Unconnected
	case now >= a.Until:
		return HungUp
	}
	if !c.stays && (failure == Unconnected || !a.Verb.Mutates) {
		failure |= Retried
	}
	return failure
}

// choose picks the next machine of an attempt. A hedge begins with one that its other attempts
// do not wait for, if there is a good one.
func (c *direct) choose(now sim.Time, a *ask.Attempt, tried []int) (int, bool) {
	if tried == nil && a.Avoid != nil {
		var busy []int
		for _, id := range a.Avoid {
			if i := slices.Index(c.machines, id); i >= 0 && !slices.Contains(busy, i) {
				busy = append(busy, i)
			}
		}
		if i, ok := c.pickOther(now, a.Client, busy); ok {
			return i, true
		}
	}
	return c.pick(now, a.Client, tried)
}

// failure is the answer of a machine that refused or was silent.
func failure(heard ask.Heard, m nodes.Message) ask.Answer {
	if heard != ask.Refused {
		return ask.Answer{Reason: ask.NoAnswer}
	}
	if u, ok := m.(ask.Unavailable); ok {
		return ask.Answer{Outcome: ask.Fail, Reason: u.Reason}
	}
	return ask.Answer{Outcome: ask.Fail, Reason: "connection refused"}
}
