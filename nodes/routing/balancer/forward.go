package balancer

import (
	"cmp"
	"fmt"
	"math"
	"time"
)

// Failures is a set of ways in which one try of a request can fail.
type Failures uint8

const (
	Unconnected Failures = 1 << iota // the target refused the connection, or did not take it in time
	Reset                            // the connection broke after the request was sent
	TimedOut                         // by a time-out of the balancer
	Erred                            // the answer is Faulty
	HungUp                           // whoever asked stopped waiting first
	Retried                          // any of the others, if Forward allows another try
)

// Avoid says which targets a retry passes over.
type Avoid uint8

const (
	AvoidTried Avoid = iota // all that have had the request
	AvoidLast               // the last one, unless there is no other
	AvoidNone
)

// Forward describes the time-outs and retries of a proxy. When they are used up, the proxy
// answers with an error of its own, so clients need the codec Gateway.
type Forward struct {
	// Connect is how long a new connection may take. A try needs one unless an earlier
	// answer has left one idle. 0: connections are always there.
	Connect  time.Duration
	Deadline time.Duration // for all tries together; 0 is none

	Retries int64    // tries after the first
	On      Failures // that are retried
	Writes  bool     // a request that may have taken effect is retried, too
	Avoid   Avoid    // with Options.Once all retries stay on their target

	// Pause is the wait before a target that has refused is asked again; at most Connect.
	Pause time.Duration
	// Persists keeps a try open after whoever asked has hung up.
	Persists bool

	// Concurrent is how many requests may be in a retry at a time; 0: any number. Others are not retried.
	Concurrent int64
}

func (f *Forward) validate() error {
	if f != nil && (min(f.Connect, f.Deadline, f.Pause) < 0 || min(f.Retries, f.Concurrent) < 0) {
		return fmt.Errorf("forwarding by %+v: nothing may be negative", *f)
	}
	return nil
}

// forwarding returns the rules by which requests are relayed.
func (o *Options) forwarding() Forward {
	switch {
	case o.Forward != nil:
		f := *o.Forward
		f.Pause = min(f.Pause, cmp.Or(f.Connect, f.Pause))
		return f
	case o.Once:
		return Forward{}
	}
	return Forward{Retries: math.MaxInt64, On: Unconnected | Reset | TimedOut | HungUp}
}

// mayRetry tells whether the rules allow another try after a failure. A write that may have reached
// its target is repeated only if Forward.Writes allows it.
func (r *relay) mayRetry(failure Failures) bool {
	b, f, tries := r.balancer, &r.balancer.forward, int64(len(r.tried))
	needsNewTarget := b.options.Forward != nil && f.Avoid == AvoidTried && !b.options.Once
	if needsNewTarget && tries >= b.listed {
		return false
	}
	allowed := failure&f.On != 0 && tries <= f.Retries
	repeatable := failure == Unconnected || !r.mutates || f.Writes
	hasRoom := f.Concurrent == 0 || r.retrying || b.retrying < f.Concurrent
	return allowed && repeatable && hasRoom && min(r.left(r.patience), r.left(f.Deadline)) > 0
}

// retry makes the next try, and tells whether there is a target for it.
func (r *relay) retry(refused bool) bool {
	b, f, last := r.balancer, &r.balancer.forward, r.target
	switch {
	case b.options.Once:
		b.begin(last)
	case f.Avoid == AvoidTried:
		if !r.pick(r.tried, b.second) {
			return false
		}
	case f.Avoid == AvoidLast && r.pick(r.tried[len(r.tried)-1:], b.policy):
	case !r.pick(nil, b.policy):
		return false
	}
	if b.retried = b.env.Monotonic(); !r.retrying {
		r.retrying = true
		b.retrying++
	}
	if refused && r.target == last && f.Pause > 0 {
		wait, _ := r.bound(f.Pause)
		b.env.After(wait, func() {
			r.wake()
			r.connect()
		})
	} else {
		r.connect()
	}
	return true
}

// wake reads the clock, once for each event that concerns the request.
func (r *relay) wake() { r.age = r.balancer.env.Monotonic().Sub(r.came) }

// left returns what remains of a time that began with the request; 0 is a time without end.
func (r *relay) left(of time.Duration) time.Duration {
	if of == 0 {
		return math.MaxInt64
	}
	return of - r.age
}

// bound shortens a wait to what the request has left, and tells what its end then means.
func (r *relay) bound(wait time.Duration) (time.Duration, Failures) {
	b := r.balancer
	wait = min(wait, r.left(b.forward.Deadline))
	if left := r.left(r.patience); left <= wait && !b.forward.Persists {
		return left, HungUp
	}
	b.patience = max(b.patience, wait)
	return wait, TimedOut
}

// Patience returns the longest time-out of its own that the balancer has set so far.
// It may take that long to notice a silent target.
func (b *Balancer) Patience() time.Duration { return b.patience }

// RetriedWithin tells whether a retry is under way, or has begun within so much time before now.
func (b *Balancer) RetriedWithin(d time.Duration) bool {
	return b.retrying > 0 || b.retried > 0 && b.env.Monotonic().Sub(b.retried) <= d
}
