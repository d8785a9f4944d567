package balancer

import (
	"slices"
	"time"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/resilience/balance"
	"nines/sim"
)

// relay is a request on its way through the balancer.
type relay struct {
	balancer *Balancer
	next     *relay                    // of the free ones
	hears    func(nodes.Message, bool) // the method hear, bound once

	request  nodes.Request
	came     sim.Time      // by the monotonic clock
	age      time.Duration // see wake
	patience time.Duration // after which whoever asked hangs up; 0: never
	mutates  bool
	sending  time.Duration // as in the operation, which is too large to copy for each try
	lingers  bool
	user     uint64
	reserve  []int               // targets that are asked only if no other can be
	done     func(nodes.Message) // takes the answer if the balancer is in the caller

	tried     []int      // the target of each try that has failed
	forwarded bool       // one of them may have taken effect
	retrying  bool       // it counts for Forward.Concurrent
	draws     sim.Stream // of the choice

	target  int           // that has the request now
	expires time.Duration // the wait for it ends so long after came
	expiry  Failures      // what that means

	exchange    *nodes.Exchange // nil: the request came as a plain call
	established bool            // its connection was bound to the target before, so no other may get it
}

// relay sends a request to a target, and its answer back.
func (b *Balancer) relay(request nodes.Request) {
	if r := b.newRelay(request); r.exchange != nil && r.rejoin() || r.pick(nil, b.policy) {
		r.connect()
	} else {
		r.answer(noTarget, true)
	}
}

func (b *Balancer) newRelay(request nodes.Request) *relay {
	r := b.free
	if r == nil {
		r = &relay{balancer: b}
		r.hears = r.hear
	} else {
		b.free = r.next
	}
	r.request, r.came, r.tried = request, b.env.Monotonic(), r.tried[:0]
	r.age, r.patience, r.mutates, r.forwarded = 0, 0, true, false
	r.exchange, r.established, r.sending, r.lingers = request.Exchange(b.env), false, 0, false
	if q, ok := request.Message.(ask.Request); ok {
		r.mutates, r.sending, r.lingers = q.Verb.Mutates, q.Sending, q.Background > 0 && b.options.Forward == nil
		if q.Background == 0 || b.options.Forward == nil {
			r.patience = max(q.Remaining, 0)
		}
		r.user = q.Client
	} else {
		r.user = client(request.From, request.Message)
	}
	return r
}

// pick chooses the target of the next try, and tells whether there is one.
func (r *relay) pick(avoid []int, by balance.Policy) (ok bool) {
	b, user := r.balancer, r.user
	r.draws = b.env.Draw("balance")
	if r.reserve != nil {
		r.target, ok = b.pool.PickOther(slices.Concat(avoid, r.reserve), by, user, &r.draws)
	}
	if !ok {
		r.target, ok = b.pool.PickOther(avoid, by, user, &r.draws)
	}
	if ok {
		b.begin(r.target)
	}
	return ok
}

// connect sends the request as soon as there is a connection to its target.
func (r *relay) connect() {
	b := r.balancer
	if t := &b.targets[r.target]; b.forward.Connect == 0 || t.idle > 0 || r.established {
		t.idle = max(t.idle-1, 0)
		r.send()
		return
	}
	wait, expiry := r.bound(b.forward.Connect)
	if wait <= 0 {
		r.fail(expiry, nil)
		return
	}
	b.env.Call(b.options.Targets[r.target], nodes.Connect{Kernel: true}, wait, func(answer nodes.Message, ok bool) {
		r.wake()
		switch {
		case ok:
			r.send()
		case answer == nil && expiry == HungUp && r.left(r.patience) <= rounding:
			r.fail(HungUp, nil)
		default:
			r.fail(Unconnected, answer)
		}
	})
}

// rounding is how early an alarm may seem to ring by a clock that drifts.
const rounding = time.Microsecond

// send asks the target, and tells it how long the answer is waited for.
func (r *relay) send() {
	b, m := r.balancer, r.request.Message
	wait, expiry := r.bound(b.options.Timeout + r.sending)
	left := r.left(r.patience)
	if left <= 0 {
		wait, expiry = 0, HungUp
	}
	if wait <= 0 {
		r.fail(expiry, nil)
		return
	}
	if b.options.Forward != nil {
		left = min(left, wait)
	}
	if r.patience > 0 && left != r.patience {
		q := m.(ask.Request)
		q.Remaining = left
		m = q
	}
	r.expires, r.expiry = r.age+wait, expiry
	call := b.env.CallPatiently(b.options.Targets[r.target], m, wait, wait, r.hears)
	if r.lingers {
		call.Linger(wait, nil)
	}
	if r.exchange != nil || r.done != nil && b.options.Connected {
		r.carry(call)
	}
}

// hear takes a target's answer, or the lack of one.
func (r *relay) hear(answer nodes.Message, ok bool) {
	b := r.balancer
	r.wake()
	if ok {
		b.targets[r.target].idle++
	}
	switch {
	case ok && !isFaulty(answer):
		b.end(r.target, 0)
		r.pass(answer, false)
	case ok:
		r.fail(Erred, answer)
	case answer != nil:
		r.fail(Unconnected, answer)
	case r.left(r.expires) > rounding:
		r.fail(Reset, nil)
	default:
		r.fail(r.expiry, nil)
	}
}

// fail ends a try. If no other follows, it ends the request.
func (r *relay) fail(failure Failures, answer nodes.Message) {
	b := r.balancer
	if failure&(Unconnected|Reset) != 0 {
		b.targets[r.target].idle = 0
	}
	if r.exchange != nil && r.reconnect(failure) {
		return
	}
	_, refused := answer.(nodes.Refusal)
	if r.tried = append(r.tried, r.target); !r.established && r.mayRetry(failure) {
		b.end(r.target, failure|Retried)
		r.forwarded = r.forwarded || r.mutates && failure != Unconnected
		if r.retry(refused) {
			return
		}
	} else {
		b.end(r.target, failure)
	}
	why := ask.Unavailable{Reason: ask.SilentBackend, Forwarded: r.forwarded || failure != Unconnected}
	if refused {
		why.Reason = "connection refused"
	}
	switch {
	case failure == Erred:
		r.pass(answer, true)
	case b.options.Once || b.options.Forward != nil:
		r.answer(badGateway(why), true)
	default:
		r.answer(why, true)
	}
}

// pass hands a target's answer on. It must not say that nothing has happened if an earlier
// try may have taken effect.
func (r *relay) pass(answer nodes.Message, failed bool) {
	if r.forwarded {
		if e, ok := answer.(interface{ Ending() ask.Answer }); ok && e.Ending().Outcome == ask.Fail {
			answer = badGateway{Reason: e.Ending().Reason, Forwarded: true}
		}
	}
	r.answer(answer, failed)
}

// answer replies to whoever asked, and forgets the request.
func (r *relay) answer(m nodes.Message, failed bool) {
	b := r.balancer
	b.sample.Observe(r.age, failed)
	if r.retrying {
		r.retrying = false
		b.retrying--
	}
	if r.done != nil {
		r.done(m)
		r.done, r.reserve = nil, nil
	} else {
		r.request.Reply(b.env, m)
	}
	r.request = nodes.Request{}
	r.next, b.free = b.free, r
}
