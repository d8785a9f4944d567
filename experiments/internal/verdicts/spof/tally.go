package spof

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"nines/experiments/internal/verdicts/judge"
	"nines/sim"
)

// part names the requests of a load that ask for the same thing.
type part struct{ load, asks string }

// count is how some work went. Only work that would wait for ever counts as Waiting.
type count struct {
	judge.Counts
	seconds float64 // that the fulfilled work took together
}

func (c count) served() float64  { return float64(c.Fulfilled()) }
func (c count) offered() float64 { return float64(c.Judged()) }
func (c count) failed() float64  { return c.offered() - c.served() }
func (c count) share() float64   { return c.served() / max(1, c.offered()) }
func (c count) latency() float64 { return c.seconds / max(1, c.served()) }

func (c *count) add(o *operation) {
	if c.Add(o.Fate); o.Fate.Fulfilled() {
		c.seconds += o.At.Sub(o.sent).Seconds()
	}
}

func (c count) plus(o count) count {
	for fate, n := range o.Counts {
		c.Counts[fate] += n
	}
	return count{c.Counts, c.seconds + o.seconds}
}

// excess returns how many more requests failed than at the rate of other ones. It is 0 if
// that may be chance.
func (c count) excess(other count) float64 {
	expected := float64(other.failed() / max(1, other.offered()) * c.offered())
	if more := c.failed() - expected; other.failed() == 0 || more > 3*math.Sqrt(c.failed()+expected) {
		return more
	}
	return 0
}

// flow is the work of a part that has ended in a span of time, whenever it was sent, and the
// growth of its backlog. So a worker that does a third of its work counts with a third, although
// it gets to every message in the end.
type flow struct {
	count
	halves  [2]count // without the backlog
	backlog *judge.Backlog
	trend   judge.Trend
	hidden  int64  // operations that were answered, and came to harm
	system  string // where the last of them did
}

// behind returns where the work fails or waits, if most of it does so after its answer.
func (f flow) behind() string {
	switch waiting := f.Counts[judge.Waiting]; {
	case 2*float64(waiting+f.hidden) <= f.failed():
		return ""
	case waiting > f.hidden:
		return f.backlog.System
	}
	return cmp.Or(f.system, f.backlog.System) // late work names none
}

// flows has the flow of each part.
type flows struct {
	parts []part // in the order of the loads
	all   map[part]*flow
}

func (f flows) of(p part) flow { return *cmp.Or(f.all[p], &flow{backlog: new(judge.Backlog)}) }

// sum adds up the parts of a load; of all if the name is empty.
func (f flows) sum(load string) (sum count) {
	for _, p := range f.parts {
		if load == "" || p.load == load {
			sum = sum.plus(f.all[p].count)
		}
	}
	return sum
}

func (w *watch) flows(from, to sim.Time) (flows, error) {
	t := flows{all: make(map[part]*flow)}
	err := w.each(0, to, func(o *operation) {
		if o.At <= from {
			return
		}
		f := t.all[o.part]
		if f == nil {
			f = &flow{backlog: judge.NewBacklog(from, to)}
			t.parts, t.all[o.part] = append(t.parts, o.part), f
		}
		if f.backlog.Add(o.sent, o.Result); o.At != sim.Never {
			f.halves[min(1, 2*(o.At-from)/(to-from))].add(o)
		}
		if o.answered && o.Fate.Harm() {
			f.hidden, f.system = f.hidden+1, cmp.Or(o.System, f.system)
		}
	})
	for _, f := range t.all { // in any order
		// Without a backlog behind the answers, the deadline bounds what can wait.
		if f.count = f.halves[0].plus(f.halves[1]); w.defers {
			f.trend = f.backlog.Trend()
		}
		if f.trend >= judge.PilesUp {
			f.Counts[judge.Waiting] = f.backlog.Growth()
		}
	}
	return t, err
}

// tally is how the requests went that were sent in a span of time.
type tally struct {
	count
	sent, answered float64
	failures       []sim.Time // when those that came to harm were sent, in order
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

// tally counts the requests of each load, as they are known at a later instant.
func (w *watch) tally(from, to, known sim.Time) (tallies, error) {
	all := make(tallies)
	for _, l := range w.world.Scenario.Loads {
		all[l.Name] = new(tally)
	}
	err := w.each(from, known, func(o *operation) {
		if o.sent >= to {
			return
		}
		t := all[o.load]
		if t.sent++; o.answered {
			t.answered++
		}
		if o.Fate != judge.Waiting {
			t.add(o)
		}
		if o.Fate.Harm() {
			t.failures = append(t.failures, o.sent) // a journal is in the order of sending
		}
	})
	return all, err
}

// nameParts tells some parts in few words: a load if all of its parts are among them.
func nameParts(known, parts []part) (names []string) {
	for i, p := range parts {
		if slices.ContainsFunc(parts[:i], func(o part) bool { return o.load == p.load }) {
			continue
		}
		var asks []string
		all := true
		for _, o := range known {
			if o.load == p.load && slices.Contains(parts, o) {
				asks = append(asks, o.asks)
			} else if o.load == p.load {
				all = false
			}
		}
		if slices.Sort(asks); !all {
			p.load += " (" + strings.Join(asks, ", ") + ")"
		}
		names = append(names, p.load)
	}
	return names
}

// recovered returns by when 99% of the failures were sent that the baseline did not have.
func (t *tally) recovered(baseline *tally) sim.Time {
	before, excess := 0, len(t.failures)-len(baseline.failures)
	for i, at := range t.failures {
		for before < len(baseline.failures) && baseline.failures[before] <= at {
			before++
		}
		if 100*(i+1-before) >= 99*excess {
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
