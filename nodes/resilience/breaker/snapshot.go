package breaker

import (
	"time"

	"nines/sim"
)

// Snapshot is what an observer sees of a breaker. Taking one changes nothing, whereas State does.
type Snapshot struct {
	State      State
	Left, Wait time.Duration // while it is open: until it lets a probe through, and the whole wait

	// Window has the calls that the breaker judges by, the oldest first. While it is open, they are
	// those that opened it.
	Window []Run
	Probes bool // these calls are probes
	Streak bool // they are failures in a row, and the vacant places are those that would open it
}

// Run is places of a window that follow each other and are alike.
type Run struct {
	Slot  Slot
	Count int64
}

// Slot is what a place of a window holds.
type Slot uint8

// What a place can hold. A call that failed slowly has Failed.
const (
	Succeeded Slot = iota
	Slow
	Failed
	UnderWay
	Vacant
)

func (s *Snapshot) add(slot Slot, count int64) {
	if last := len(s.Window) - 1; count > 0 && last >= 0 && s.Window[last].Slot == slot {
		s.Window[last].Count += count
	} else if count > 0 {
		s.Window = append(s.Window, Run{slot, count})
	}
}

// Snapshot returns what a call would find now. Of a window over time, the vacant places are the
// calls that a judgement still needs.
func (r *Rate) Snapshot(now sim.Time) Snapshot {
	// A copy catches up with the time. It has no buckets, so that it cannot clear the real ones.
	c, w := *r, *r.counting
	c.closed.buckets, c.probing.buckets, c.counting = nil, nil, &w
	if c.settle(now); c.counting != &w {
		w = *c.counting
	}
	s := Snapshot{State: c.state, Probes: c.counting == &c.probing || c.counting == &w && r.counting == &r.probing}
	if c.state == Open {
		s.Left, s.Wait = c.until.Sub(now), c.until.Sub(c.opened)
	}
	size, expired, calls := int64(len(w.buckets)), int64(0), int64(0)
	if w.timed && c.state == Closed {
		expired = int64(now)/int64(time.Second) - w.second
	}
	for i := expired; i < size; i++ {
		t := w.buckets[(w.newest+1+i)%size]
		s.add(Succeeded, t.calls-t.failures-t.slow+t.slowFailures)
		s.add(Slow, t.slow-t.slowFailures)
		s.add(Failed, t.failures)
		calls += t.calls
	}
	switch o := &r.options; {
	case c.state == HalfOpen:
		s.add(UnderWay, o.HalfOpenCalls-calls-c.permits)
		s.add(Vacant, min(c.permits, o.HalfOpenCalls-calls))
	case c.state == Closed && w.timed:
		s.add(Vacant, w.minimum-calls)
	case c.state == Closed:
		s.add(Vacant, o.WindowCalls-calls)
	}
	return s
}

// Snapshot returns what a call would find now.
func (s *Streak) Snapshot(now sim.Time) Snapshot {
	c, o := *s, &s.options
	c.settle(now)
	seen := Snapshot{State: c.state, Probes: c.state == HalfOpen || c.state == Open && c.reopened}
	switch n := c.counts; {
	case c.state == HalfOpen:
		seen.add(Succeeded, n.Successes)
		seen.add(UnderWay, n.Requests-n.Ignored-n.Successes)
		seen.add(Vacant, o.Probes-n.Requests+n.Ignored)
	case c.state == Closed:
		seen.add(Failed, n.ConsecutiveFailures)
		seen.add(Vacant, o.Failures-n.ConsecutiveFailures)
	case c.reopened:
		seen.add(Failed, 1)
	default:
		seen.add(Failed, o.Failures)
	}
	if seen.Streak = !seen.Probes; c.state == Open {
		seen.Left, seen.Wait = c.expiry.Sub(now), o.OpenWait
	}
	return seen
}
