package spof

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"nines/experiments/internal/judge"
	"nines/experiments/internal/vocabulary/fates"
	"nines/sim"
)

// This file counts the operations of a run. An operation's Fate is its outcome including asynchronous
// work, and At is when that work ended (sim.Never while it is Waiting). Fulfilled means completed, and
// Harm means late, failed or lost. Judged counts all operations except those refused for a business
// reason, such as "sold out". From the trend judge.PilesUp on, a backlog is growing.

// requestClass identifies the requests of one workload that have the same operation or endpoint.
type requestClass struct{ load, requestType string }

// count counts operations by their result. Waiting includes only work that would stay queued forever.
type count struct {
	fates.Counts
	seconds float64 // total completion time of the completed operations
}

func (c count) served() float64      { return float64(c.Fulfilled()) }
func (c count) offered() float64     { return float64(c.Judged()) }
func (c count) failed() float64      { return c.offered() - c.served() }
func (c count) successRate() float64 { return c.served() / max(1, c.offered()) }
func (c count) latency() float64     { return c.seconds / max(1, c.served()) }

func (c *count) add(o *operation) {
	c.Add(o.Fate)
	if o.Fate.Fulfilled() {
		c.seconds += o.At.Sub(o.sent).Seconds()
	}
}

func (c count) plus(o count) count {
	for fate, n := range o.Counts {
		c.Counts[fate] += n
	}
	return count{c.Counts, c.seconds + o.seconds}
}

// excessErrors returns how many more requests failed than the error rate of other predicts, or 0 if the
// difference is within Poisson noise. If other has no errors, every error counts.
func (c count) excessErrors(other count) float64 {
	expected := float64(other.failed() / max(1, other.offered()) * c.offered())
	if more := c.failed() - expected; other.failed() == 0 || more > noiseSigmas*math.Sqrt(c.failed()+expected) {
		return more
	}
	return 0
}

// flow is the work of a request class that finished in a time span, whenever it was sent, plus the growth
// of its backlog. A worker that handles a third of the arrival rate thus counts as completing a third,
// although it reaches every message eventually.
type flow struct {
	count
	halves        [2]count // first and second half of the span, without the backlog
	backlog       *judge.Backlog
	trend         judge.Trend
	asyncFailures int64  // operations that got a successful response, but whose work failed later
	system        string // where the last of those failed
}

// asyncCulprit returns the system in which asynchronous work fails or is stuck, or "" unless such work accounts
// for most of the errors.
func (f flow) asyncCulprit() string {
	switch waiting := f.Counts[fates.Waiting]; {
	case 2*float64(waiting+f.asyncFailures) <= f.failed():
		return ""
	case waiting > f.asyncFailures:
		return f.backlog.System
	}
	return cmp.Or(f.system, f.backlog.System) // work that is merely late records no system
}

// flows holds the flow of each request class.
type flows struct {
	classes []requestClass // in the order of the loads
	all     map[requestClass]*flow
}

// of returns the flow of a request class, which is empty if it had no requests.
func (f flows) of(p requestClass) flow { return *cmp.Or(f.all[p], &flow{backlog: new(judge.Backlog)}) }

const allWorkloads = ""

// sum adds up the request classes of one workload, or of allWorkloads.
func (f flows) sum(load string) (sum count) {
	for _, p := range f.classes {
		if load == allWorkloads || p.load == load {
			sum = sum.plus(f.all[p].count)
		}
	}
	return sum
}

// flows measures each request class between two times.
func (w *trackedWorld) flows(from, to sim.Time) (flows, error) {
	t := flows{all: make(map[requestClass]*flow)}
	err := w.eachOperation(sim.Start, to, func(o *operation) {
		if o.At <= from {
			return
		}
		f := t.all[o.requestClass]
		if f == nil {
			f = &flow{backlog: judge.NewBacklog(from, to)}
			t.classes, t.all[o.requestClass] = append(t.classes, o.requestClass), f
		}
		f.backlog.Add(o.sent, o.Result)
		if o.At != sim.Never {
			f.halves[min(1, 2*(o.At-from)/(to-from))].add(o)
		}
		if o.answered && o.Fate.Harm() {
			f.asyncFailures, f.system = f.asyncFailures+1, cmp.Or(o.System, f.system)
		}
	})
	for _, f := range t.all { // in any order
		f.count = f.halves[0].plus(f.halves[1])
		if w.hasAsyncWork { // without asynchronous work, the deadline bounds the backlog
			f.trend = f.backlog.Trend()
		}
		if f.trend >= judge.PilesUp {
			f.Counts[fates.Waiting] = f.backlog.Growth()
		}
	}
	return t, err
}

// tally holds the results of the requests that were sent in a time span. A flow, in contrast, selects
// requests by when they finished.
type tally struct {
	count
	sent, answered float64
	failures       []sim.Time // send times of the failed requests, in order
}

// tallies has the tally of each load.
type tallies map[string]*tally

// requests returns how many all loads have sent, and how many of these were answered in time.
func (all tallies) requests() (sent, answered float64) {
	for _, t := range all { // whole numbers, so in any order
		sent, answered = sent+t.sent, answered+t.answered
	}
	return sent, answered
}

// tally counts each workload's requests sent in [from, to), with their results as of the time known.
func (w *trackedWorld) tally(from, to, known sim.Time) (tallies, error) {
	all := make(tallies)
	for _, l := range w.world.Scenario.Loads {
		all[l.Name] = new(tally)
	}
	err := w.eachOperation(from, known, func(o *operation) {
		if o.sent >= to {
			return
		}
		t := all[o.load]
		t.sent++
		if o.answered {
			t.answered++
		}
		if o.Fate != fates.Waiting {
			t.add(o)
		}
		if o.Fate.Harm() {
			t.failures = append(t.failures, o.sent) // operations are visited in the order sent
		}
	})
	return all, err
}

// nameClasses returns one name per workload among classes: "users" if all its known classes are included,
// and otherwise a form such as "users (write)".
func nameClasses(known, classes []requestClass) (names []string) {
	for i, p := range classes {
		if slices.ContainsFunc(classes[:i], func(o requestClass) bool { return o.load == p.load }) {
			continue
		}
		var types []string
		all := true
		for _, o := range known {
			if o.load == p.load && slices.Contains(classes, o) {
				types = append(types, o.requestType)
			} else if o.load == p.load {
				all = false
			}
		}
		slices.Sort(types)
		if !all {
			p.load += " (" + strings.Join(types, ", ") + ")"
		}
		names = append(names, p.load)
	}
	return names
}

// recovered returns the time by which 99% of the failed requests in excess of the baseline had been sent.
func (t *tally) recovered(baseline *tally) sim.Time {
	const percentile = 99 // so that a few stragglers do not determine the recovery time
	before, excess := 0, len(t.failures)-len(baseline.failures)
	for i, at := range t.failures {
		for before < len(baseline.failures) && baseline.failures[before] <= at {
			before++
		}
		if 100*(i+1-before) >= percentile*excess {
			return at
		}
	}
	return 0
}

// QuoteAffected formats an entry of Fate.Affected for a sentence, by quoting the name of its
// workload: users (write) becomes "users" (write).
func QuoteAffected(name string) string {
	if workload, requests, ok := strings.Cut(name, " ("); ok {
		return strconv.Quote(workload) + " (" + requests
	}
	return strconv.Quote(name)
}
