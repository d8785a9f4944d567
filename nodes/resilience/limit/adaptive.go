package limit

import (
	"cmp"
	"fmt"
	"math"
	"time"

	"nines/sim"
	"nines/sim/dist"
)

// Concurrency describes an adaptive limit to the requests in progress. The zero value is Vegas,
// and changes the limit after each request.
type Concurrency struct {
	// AIMD lowers the limit by a tenth after a drop, and otherwise raises it by one.
	AIMD bool

	// Initial, Least and Most are limits. 0 is 20, 1 and 1000; with AIMD 20, 20 and 200. These
	// defaults give way to the values that are set.
	Initial, Least, Most int64

	Timeout time.Duration // AIMD takes a higher latency for a drop; 0 is 5 s

	// Window is for how long requests are gathered, at least ten, before their mean latency
	// changes the limit; 0: each request changes it.
	Window time.Duration
}

const windowLeast = 10 // requests

// ProbeEvery times the limit is the most windows from one probe of Vegas to the next.
const ProbeEvery = 30

func (o Concurrency) orDefault() Concurrency {
	least, most := int64(1), int64(1000)
	if o.AIMD {
		least, most = 20, 200
	}
	o.Most = cmp.Or(o.Most, max(most, o.Initial, o.Least))
	o.Initial = cmp.Or(o.Initial, min(max(20, o.Least), o.Most))
	o.Least = cmp.Or(o.Least, min(least, o.Initial))
	o.Timeout = cmp.Or(o.Timeout, 5*time.Second)
	return o
}

// Validate returns what is wrong with the options, or nil.
func (o Concurrency) Validate() error {
	switch o = o.orDefault(); {
	case o.Least < 0 || o.Timeout < 0 || o.Window < 0:
		return fmt.Errorf("a minimum limit of %d, a timeout of %v and a window of %v: none may be negative", o.Least, o.Timeout, o.Window)
	case o.Least > o.Most:
		return fmt.Errorf("the limit cannot be at least %d and at most %d", o.Least, o.Most)
	case o.Initial < o.Least || o.Initial > o.Most:
		return fmt.Errorf("the limit begins at %d, but must stay between %d and %d", o.Initial, o.Least, o.Most)
	}
	return nil
}

// Sample is how one request went.
type Sample struct {
	Latency    time.Duration
	InProgress int64 // when it came, itself included
	Dropped    bool  // it failed or was late because of overload
}

// Adaptive is a limit that follows the latency. Make one with NewAdaptive. The limit always stays
// between Least and Most. The caller counts the requests in progress: it asks Allows before each,
// and tells Observe how the admitted ones went.
type Adaptive struct {
	options Concurrency
	draws   sim.Stream
	limit   int64

	window   Sample // the sum of the latencies, the most in progress, and any drop
	requests int64  // in the window
	closes   sim.Time

	noLoad  time.Duration // the lowest latency since the last probe; 0: none yet
	young   bool          // it is that of the first window, in which a queue may only have begun
	windows int64         // since that probe
	jitter  float64       // share of the longest time to the next one
	probing int64         // windows for which lowered is in force
	lowered int64
}

// NewAdaptive returns a limit at its initial value. The draws space its probes. It panics on
// options that Validate refuses.
func NewAdaptive(o Concurrency, draws sim.Stream) *Adaptive {
	if err := o.Validate(); err != nil {
		panic("limit: " + err.Error())
	}
	o = o.orDefault()
	return &Adaptive{options: o, draws: draws, limit: o.Initial}
}

// Limit returns the limit, without the lowering for a probe.
func (a *Adaptive) Limit() int64 { return a.limit }

// Allows tells whether a request may join so many others.
func (a *Adaptive) Allows(inProgress int64) bool {
	return inProgress < a.limit && (a.probing == 0 || inProgress < a.lowered)
}

// Observe learns from a request that has ended.
func (a *Adaptive) Observe(now sim.Time, s Sample) {
	w := &a.window
	if a.requests++; a.requests == 1 {
		a.closes = now.Add(a.options.Window)
	}
	w.Latency, w.InProgress, w.Dropped = w.Latency+s.Latency, max(w.InProgress, s.InProgress), w.Dropped || s.Dropped
	if a.options.Window > 0 && (now < a.closes || a.requests < windowLeast) {
		return
	}
	w.Latency = max(1, w.Latency/time.Duration(a.requests))
	next := a.vegas
	if a.options.AIMD {
		next = a.aimd
	}
	a.limit = min(max(next(*w), a.options.Least), a.options.Most)
	a.window, a.requests = Sample{}, 0
}

func (a *Adaptive) aimd(s Sample) int64 {
	switch {
	case s.Dropped || s.Latency > a.options.Timeout:
		return a.limit * 9 / 10
	case 2*s.InProgress >= a.limit:
		return a.limit + 1
	}
	return a.limit
}

func (a *Adaptive) vegas(s Sample) int64 {
	if a.probes(s) {
		return a.limit
	}
	if s.Latency < a.noLoad {
		a.noLoad = s.Latency
		return a.limit
	}
	queue := a.queue(s)
	switch step := log10(a.limit); {
	case s.Dropped:
		return a.limit - step
	case 2*s.InProgress < a.limit: // the limit is not what holds the requests back
	case queue <= step:
		return a.limit + 6*step
	case queue < 3*step:
		return a.limit + step
	case queue > 6*step:
		return a.limit - step
	}
	return a.limit
}

// queue returns how many requests wait, if the latency above the lowest is all waiting.
func (a *Adaptive) queue(s Sample) int64 {
	return dist.Saturate(math.Ceil(float64(a.limit) * (float64(max(0, s.Latency-a.noLoad)) / float64(s.Latency))))
}

// probes tells whether a window belongs to a probe, as the first one does. Under load a probe
// lowers the limit by a quarter, until the latency no longer falls. Each step takes two windows:
// one in which the queue drains, and one to measure.
func (a *Adaptive) probes(s Sample) bool {
	first := a.noLoad == 0
	stillQueues := s.Latency < a.noLoad-a.noLoad/10 || a.young && s.InProgress >= a.lowered
	switch a.windows++; {
	case a.probing == 2:
		a.probing--
		return true
	case a.probing == 1 && stillQueues:
		a.lower(a.lowered)
	case a.probing == 1:
		a.probing = 0
	case !first && float64(a.windows) < a.jitter*float64(ProbeEvery*a.limit):
		return false
	case 2*s.InProgress >= a.limit && first:
		a.lower(a.limit)
	case 2*s.InProgress >= a.limit:
		a.lower(a.limit - a.queue(s))
	}
	a.noLoad, a.young = s.Latency, first
	a.planProbe()
	return true
}

func (a *Adaptive) lower(from int64) { a.probing, a.lowered = 2, max(a.options.Least, from*3/4) }

func (a *Adaptive) planProbe() { a.windows, a.jitter = 0, (1+a.draws.Float64())/2 }

// log10 is rounded down, and at least 1.
func log10(n int64) (log int64) {
	for ; n >= 10; n /= 10 {
		log++
	}
	return max(log, 1)
}
