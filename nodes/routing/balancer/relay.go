package balancer

import (
	"nines/nodes"
	"nines/nodes/ask"
	"nines/sim"
)

// relay is a request on its way through the balancer.
type relay struct {
	balancer *Balancer
	next     *relay // of the free ones
	request  nodes.Request
	came     sim.Time                  // by the monotonic clock
	target   int                       // that has the request now
	tried    []int                     // that had it before
	draws    sim.Stream                // of the choice
	hears    func(nodes.Message, bool) // the method hear, bound once
}

// relay sends a request to a target, and its answer back.
func (b *Balancer) relay(request nodes.Request) {
	r := b.free
	if r == nil {
		r = &relay{balancer: b}
		r.hears = r.hear
	} else {
		b.free = r.next
	}
	r.request, r.came, r.tried = request, b.env.Monotonic(), r.tried[:0]
	if !r.send(request.Message) {
		r.answer(noTarget, true)
	}
}

// send asks a target that has not had the request yet, and tells whether there is
// one.
func (r *relay) send(m nodes.Message) (sent bool) {
	b, ok := r.balancer, false
	r.draws = b.env.Draw("balance")
	if r.target, ok = b.pool.PickOther(r.tried, b.policy, client(r.request.From, m), &r.draws); !ok {
		return false
	}
	wait := b.options.Timeout
	if q, ok := m.(ask.Request); ok && q.Remaining > 0 {
		wait = min(wait+q.Sending, q.Remaining) // then whoever asked has hung up
	}
	b.pool.Begin(r.target)
	call := b.env.CallPatiently(b.options.Targets[r.target], m, wait, wait, r.hears)
	if q, ok := m.(ask.Request); ok && q.Background > 0 {
		call.Linger(wait, nil)
	}
	return true
}

// hear takes a target's answer, or the lack of one.
func (r *relay) hear(answer nodes.Message, ok bool) {
	b := r.balancer
	b.pool.End(r.target)
	f, told := answer.(Faulty)
	faulty := told && f.Faulty()
	b.judge(r.target, ok && !faulty)
	if ok {
		r.answer(answer, faulty)
		return
	}
	_, refused := answer.(nodes.Refusal)
	r.tried = append(r.tried, r.target)
	if m, may := r.again(refused); may && !b.options.Once && r.send(m) {
		return
	}
	failure := ask.Unavailable{Reason: "the machine did not answer", Forwarded: true}
	if refused {
		failure = ask.Unavailable{Reason: "connection refused"}
	}
	if b.options.Once {
		r.answer(badGateway(failure), true)
		return
	}
	r.answer(failure, true)
}

// again returns the request as another target gets it, and whether one may: if
// nothing has happened yet, or if it only reads, and somebody still waits for the
// answer.
func (r *relay) again(refused bool) (m nodes.Message, may bool) {
	q, ok := r.request.Message.(ask.Request)
	if !ok {
		return r.request.Message, refused
	}
	if q.Remaining > 0 {
		q.Remaining -= r.balancer.env.Monotonic().Sub(r.came)
		if q.Remaining <= 0 {
			return nil, false
		}
	}
	return q, refused || !q.Verb.Mutates
}

// answer replies to whoever asked, and forgets the request.
func (r *relay) answer(m nodes.Message, failed bool) {
	b := r.balancer
	b.sample.Observe(b.env.Monotonic().Sub(r.came), failed)
	r.request.Reply(b.env, m)
	r.request = nodes.Request{}
	r.next, b.free = b.free, r
}
