package spof

import (
	"math"
	"slices"
	"sort"
	"strings"
	"sync"
	"time"

	"nines/experiments"
	"nines/nodes/ask"
	"nines/sim"
)

// watch is a world that runs as far as it is asked about. All losses of a replication share
// the watch of their baseline.
type watch struct {
	mutex sync.Mutex
	world *experiments.World
	lag   time.Duration // until the outcome of a request is known
	err   error
}

func (s *Study) newWatch(replication int, faults ...experiments.Fault) *watch {
	stage := *s.stage
	stage.Faults = faults
	world := stage.Build(sim.Options{Seed: s.Seed, Replication: uint64(replication), Interrupted: s.Interrupted})
	if operator := world.Operator(); operator != nil { // what is lost must stay lost
		operator.Direct()
	}
	return &watch{world: world, lag: s.lag}
}

func (w *watch) close() { w.world.Engine.Close() }

// part names the requests of a load that ask for the same thing.
type part struct{ load, asks string }

// count is how some requests went.
type count struct {
	served, failed float64
	seconds        float64 // that the served ones took together
}

func (c count) offered() float64 { return c.served + c.failed }
func (c count) yield() float64   { return c.served / max(1, c.offered()) }
func (c count) latency() float64 { return c.seconds / max(1, c.served) }
func (c count) plus(o count) count {
	return count{c.served + o.served, c.failed + o.failed, c.seconds + o.seconds}
}

// excess returns how many more requests failed than at the rate of other ones. It is 0 if
// that may be chance.
func (c count) excess(other count) float64 {
	expected := float64(other.failed / max(1, other.offered()) * c.offered())
	if more := c.failed - expected; other.failed == 0 || more > 3*math.Sqrt(c.failed+expected) {
		return more
	}
	return 0
}

// tally is how the requests went that were sent in a span of time.
type tally struct {
	parts    []part // in the order of the loads
	of       map[part]count
	failures []sim.Time // when those that failed were sent, in order
}

// sum adds up the parts of a load; of all if the name is empty.
func (t tally) sum(load string) (sum count) {
	for _, p := range t.parts {
		if load == "" || p.load == load {
			sum = sum.plus(t.of[p])
		}
	}
	return sum
}

// tally counts the requests of all loads but some.
func (w *watch) tally(from, to time.Duration, but []string) (tally, error) {
	w.mutex.Lock()
	defer w.mutex.Unlock()
	if e, end := w.world.Engine, sim.Time(to+w.lag+time.Millisecond); w.err == nil && e.Now() < end {
		w.err = e.Run(end)
	}
	t := tally{of: make(map[part]count)}
	if w.err != nil && w.world.Engine.Now() <= sim.Time(to+w.lag) {
		return t, w.err
	}
	for _, g := range w.world.Groups {
		if slices.Contains(but, g.Name()) {
			continue
		}
		entries := g.Journal().Entries
		first := func(d time.Duration) int {
			return sort.Search(len(entries), func(i int) bool { return entries[i].Invoke >= sim.Time(d) })
		}
		for _, e := range entries[first(from):first(to)] {
			t.add(g.Name(), &e)
		}
	}
	slices.Sort(t.failures)
	return t, nil
}

func (t *tally) add(load string, e *ask.Entry) {
	p := part{load, e.Verb.Name}
	if e.Endpoint != nil {
		p.asks = e.Endpoint.Name
	}
	c, known := t.of[p]
	if !known {
		t.parts = append(t.parts, p)
	}
	if e.Succeeded() {
		c.served, c.seconds = c.served+1, c.seconds+e.Return.Sub(e.Invoke).Seconds()
	} else {
		c.failed, t.failures = c.failed+1, append(t.failures, e.Invoke)
	}
	t.of[p] = c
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
func (t tally) recovered(baseline tally) sim.Time {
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
