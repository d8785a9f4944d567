package service

import (
	"cmp"
	"fmt"
	"math"
	"time"

	"nines/nodes/ask"
	"nines/nodes/resilience/limit"
	"nines/sim"
)

// Overload is what a machine does about too many requests, and about slow ones. The zero value
// does nothing.
type Overload struct {
	RateLimit *RateLimit
	Adaptive  *limit.Concurrency
	ShedAt    *ShedAt
	Degrade   *Degrade

	// HeaderTimeout is how long the machine waits for a slow client's request; 0: for ever.
	HeaderTimeout time.Duration

	// Buffer reads a slow client's request before it gets a thread. Without Threads that is always so.
	Buffer bool
}

// RateLimit turns requests away that come too often.
type RateLimit struct {
	limit.Rate
	PerUser bool      // each user of each load has the whole rate
	Faulty  bool      // the sender is told Rejected, which is an error of the machine, as with status 503
	Shared  *Counters // of all machines; nil: each incarnation has its own
}

// Counters are those of a rate limit. Make them with NewCounters.
type Counters struct {
	now  func() sim.Time
	each map[user]*counter
}

// counter also follows by how much the requests are ahead of the rate. A large limit hides that for long.
type counter struct {
	limit.Counter
	last      sim.Time
	ahead     float64
	streak    int64 // requests since they were not ahead
	exhausted bool  // it has refused one, and has not recovered since
}

// deep is more tokens than chance takes from a bucket that suffices.
const deep = 20

// overdrawn notes a request. It tells whether the limit still allows more than it can keep up.
func (c *counter) overdrawn(r *limit.Rate, now sim.Time, allowed bool) bool {
	if c.ahead -= float64(now.Sub(c.last).Seconds() * r.PerSecond); c.ahead <= 1e-6 {
		c.ahead, c.streak = 0, 0
	}
	c.last, c.ahead, c.streak = now, min(c.ahead+1, float64(r.Size())), c.streak+1
	c.exhausted = !allowed || c.exhausted && c.Left() < deep
	return c.streak > 2*deep && !c.exhausted
}

type user struct {
	load   uint32
	client uint64
}

// NewCounters returns counters that have seen no request. They go by one clock.
func NewCounters(now func() sim.Time) *Counters {
	return &Counters{now, make(map[user]*counter)}
}

func (c *Counters) of(u user) *counter {
	one := c.each[u]
	if one == nil {
		one = new(counter)
		c.each[u] = one
	}
	return one
}

// ShedAt says how full a machine must be, in per cent, to turn away the requests of a priority.
// It is full when its slots and a queue with a limit are, or at its adaptive limit.
type ShedAt struct {
	Low    int64
	Normal *int64 // nil: they fare as those of high priority
}

// Degrade says when a machine leaves out its Optional calls: after a request has waited long,
// has met too many others, or has found no room.
type Degrade struct {
	Wait     time.Duration // 0: no wait is too long
	Requests int64         // on the machine; 0: none are too many
	For      time.Duration // after the last of these signs
}

func (o *Overload) validate() error {
	var rate, adaptive error
	if o.RateLimit != nil {
		rate = o.RateLimit.Validate()
	}
	if o.Adaptive != nil {
		adaptive = o.Adaptive.Validate()
	}
	if o.HeaderTimeout < 0 {
		return fmt.Errorf("a header timeout of %v must not be negative", o.HeaderTimeout)
	}
	return cmp.Or(rate, adaptive)
}

// admission is what one incarnation of a machine remembers for its Overload.
type admission struct {
	Overload
	machine       *Machine
	counters      *Counters
	adaptive      *limit.Adaptive
	inProgress    int64    // requests that have passed
	room          int64    // for requests, in the slots and the queue
	degradedUntil sim.Time // optional calls are left out before it
}

// newAdmission returns nil for a machine that lets every request in.
func newAdmission(m *Machine) *admission {
	o := m.options.Overload
	if o.RateLimit == nil && o.Adaptive == nil && o.ShedAt == nil && o.Degrade == nil {
		return nil
	}
	d := &admission{Overload: o, machine: m, room: math.MaxInt32}
	if o.RateLimit != nil {
		d.counters = cmp.Or(o.RateLimit.Shared, NewCounters(m.env.Monotonic))
	}
	if o.Adaptive != nil {
		d.adaptive = limit.NewAdaptive(*o.Adaptive, m.env.Draw("probe of the adaptive limit"))
	}
	if slots, bounded := m.options.Slots(); bounded && (m.options.Queue != 0 || o.Adaptive == nil) {
		d.room = slots + max(m.options.Queue, 0)
	}
	return d
}

// admits tells whether a request may go on, and ends it if not.
func (d *admission) admits(v *visit) bool {
	m := d.machine
	if d.adaptive != nil {
		m.ledger.met(d.adaptive.Limit())
	}
	switch {
	case d.RateLimit != nil && !d.allows(&v.asked):
		v.end(Limited)
	case d.ShedAt != nil && d.displaces(v.asked.Priority):
		v.end(Displaced)
	case d.adaptive != nil && !d.adaptive.Allows(d.inProgress):
		v.end(Throttled)
	default:
		d.inProgress++
		v.met, v.passed = d.inProgress, m.env.Monotonic()
		if g := d.Degrade; g != nil && g.Requests > 0 && m.present > g.Requests {
			d.overloaded()
		}
		return true
	}
	return false
}

func (d *admission) allows(o *ask.Operation) bool {
	var who user
	if d.RateLimit.PerUser {
		who = user{o.Load, o.Client}
	}
	counter := d.counters.of(who)
	allowed := counter.Allow(&d.RateLimit.Rate, d.counters.now())
	if l := d.machine.ledger; l != nil && counter.overdrawn(&d.RateLimit.Rate, d.counters.now(), allowed) {
		l.Overdrawn = l.engine.Now()
	}
	if size := float64(d.RateLimit.Size()); allowed && size-counter.Left() > min(deep, size/2) {
		d.machine.ledger.drained()
	}
	return allowed
}

func (d *admission) displaces(p ask.Priority) bool {
	percent, others := d.ShedAt.Normal, d.machine.present-1
	if p == ask.Low {
		percent = &d.ShedAt.Low
	}
	if p == ask.High || percent == nil {
		return false
	}
	return 100*(others-d.machine.calling) >= *percent*d.room || d.adaptive != nil && 100*others >= *percent*d.adaptive.Limit()
}

// began notes that a request has its turn.
func (d *admission) began(v *visit) {
	if g := d.Degrade; g != nil && g.Wait > 0 && d.machine.env.Monotonic().Sub(v.came) >= g.Wait {
		d.overloaded()
	}
}

// left learns from a request that has ended. A failure that came in time says nothing of the load.
// It must be called once for each request, because it gives back the place that admits has counted.
func (d *admission) left(v *visit, outcome Outcome) {
	now, dropped := d.machine.env.Monotonic(), outcome == Rejected || outcome == Shed || outcome == Expired
	if dropped || outcome == Throttled {
		d.overloaded()
	}
	if v.met == 0 {
		return
	}
	d.inProgress--
	dropped = dropped || now >= v.deadline && v.asked.Background == 0
	if d.adaptive != nil && (dropped || outcome.OK()) {
		d.adaptive.Observe(now, limit.Sample{Latency: now.Sub(v.passed), InProgress: v.met, Dropped: dropped})
	}
}

func (d *admission) overloaded() {
	if d.Degrade != nil {
		d.degradedUntil = d.machine.env.Monotonic().Add(d.Degrade.For)
	}
}

// degrades tells whether optional calls are left out now.
func (d *admission) degrades() bool { return d != nil && d.machine.env.Monotonic() < d.degradedUntil }
