package experiments

import (
	"cmp"
	"math/bits"
	"slices"
	"time"

	"nines/experiments/internal/scenarios/longwork"
	"nines/nodes"
	"nines/nodes/ask"
	"nines/sim"
	"nines/workloads/measure"
)

// Gauge is a number that goes up and down during a run.
type Gauge struct {
	level int64
	steps []gaugeStep

	// A run that gathers keeps no steps. It covers a tally once for each unit that is over.
	gathers bool
	tally   *Tally // nil: no measure asks
	since   []sim.Time
}

type gaugeStep struct {
	at    sim.Time
	level int64
}

// wanted returns the tally of a name; nil if no measure has asked for it.
func (g *Gathering) wanted(name string) *Tally {
	t, _ := g.SoFar.known["tally of "+name].(*Tally)
	return t
}

func (g *Gauge) gather(into *Gathering, name string) {
	if into != nil {
		g.gathers, g.tally = true, into.wanted(name)
	}
}

func (g *Gauge) add(now sim.Time, by int64) {
	if g.level += by; !g.gathers {
		g.steps = append(g.steps, gaugeStep{now, g.level})
	}
	for ; g.tally != nil && by > 0; by-- {
		g.since = append(g.since, now)
	}
	for ; g.tally != nil && by < 0; by++ {
		g.tally.Cover(g.since[len(g.since)-1], now)
		g.since = g.since[:len(g.since)-1]
	}
}

// Integral returns the number integrated over some windows, in microseconds.
func (g *Gauge) Integral(windows []measure.Window) int64 {
	var sum Sum
	g.AddTo(&sum, windows)
	return sum.Over(int64(time.Microsecond))
}

// AddTo adds that integral to a sum, in nanoseconds. Of gauges that share a tally in a run that
// has gathered, each adds that of all.
func (g *Gauge) AddTo(sum *Sum, windows []measure.Window) {
	for _, w := range windows {
		if g.tally != nil {
			g.tally.AddTo(sum, w)
		}
		first, _ := slices.BinarySearchFunc(g.steps, w.From, func(s gaugeStep, at sim.Time) int { return cmp.Compare(s.at, at) })
		for i := max(first, 1); i < len(g.steps) && g.steps[i-1].at < w.To; i++ {
			span := min(g.steps[i].at, w.To).Sub(max(g.steps[i-1].at, w.From))
			sum.add(bits.Mul64(uint64(span), uint64(g.steps[i-1].level)))
		}
	}
}

// PoolUse is what the pools have done that the machines of a load or a system keep for a system.
type PoolUse struct {
	From, To string
	Options  ask.PoolOptions
	Bound    bool  // a balancer chooses a machine once for each connection
	Pools    Gauge // one for each machine that is up
	Busy     Gauge // attempts that hold a connection
	Waits    []PoolWait
	Backlog  Spells // in which some attempt waited

	gathers     bool
	busiest     int64 // the most attempts that one pool has carried
	waits, open *Tally
}

// PoolWait is the time until one attempt had a connection, or gave up.
type PoolWait struct {
	From sim.Time
	Took time.Duration
	Open bool // it went on at the end of the run
}

// PoolTally names what a measure can gather of some pools: "pools", "busy", "waits" or "open waits".
func PoolTally(what, from, to string) string { return what + " from " + from + " to " + to }

// OpenTally names what a measure can gather of the open connections of a system.
func OpenTally(system string) string { return "connections of " + system }

func (w *World) poolUse(from, to string, o ask.PoolOptions, bound bool) *PoolUse {
	if i := slices.IndexFunc(w.wiring.edges, func(u *PoolUse) bool { return u.From == from && u.To == to && u.Options == o }); i >= 0 {
		return w.wiring.edges[i]
	}
	u := &PoolUse{From: from, To: to, Options: o, Bound: bound}
	if g := w.gathering; g != nil {
		u.Pools.gather(g, PoolTally("pools", from, to))
		u.Busy.gather(g, PoolTally("busy", from, to))
		u.gathers, u.waits, u.open = true, g.wanted(PoolTally("waits", from, to)), g.wanted(PoolTally("open waits", from, to))
	}
	w.wiring.edges = append(w.wiring.edges, u)
	return u
}

func (u *PoolUse) wait(from, to sim.Time, open bool) {
	if u.Backlog.add(from, to); !u.gathers {
		u.Waits = append(u.Waits, PoolWait{from, to.Sub(from), open})
	}
	if u.waits != nil {
		u.waits.Add(from, int64(to.Sub(from)))
	}
	if u.open != nil && open {
		u.open.Add(from, 1)
	}
}

// Utilisation returns the share of the room for requests that was in use.
func (u *PoolUse) Utilisation(windows []measure.Window) Quantity {
	return Quantity{Unit: Share, Num: u.Busy.Integral(windows) / max(u.Options.Streams, 1), Den: max(u.Options.Size, 1) * u.Pools.Integral(windows)}
}

// ServerUse is what one machine has had of connections.
type ServerUse struct {
	System, Machine string
	Max, Active     int64  // its limits; 0: none
	Open, Busy      Gauge  // connections, and those of them that carry a request
	Running         Gauge  // queries
	Backlog         Spells // in which some query waited

	waiting, orphans int64
	queued           sim.Time // waiting changed last
	single, busiest  int64    // connections of calls without a pool: now, and at most
	orphaned         sim.Time // the last connection was
	keepalive        time.Duration
	id               nodes.ID
	queries          longwork.Mix
	queriedBy        []string
}

func (u *ServerUse) count(now sim.Time, what nodes.Usage, by int64) {
	switch what {
	case nodes.OpenConns:
		u.Open.add(now, by)
	case nodes.BusyConns:
		if u.Max > 0 {
			u.Busy.add(now, by)
		}
	case nodes.SingleConns:
		u.single += by
		u.busiest = max(u.busiest, u.single)
	case nodes.RunningQueries:
		if u.Active > 0 {
			u.Running.add(now, by)
		}
	case nodes.WaitingQueries:
		if u.waiting > 0 {
			u.Backlog.add(u.queued, now)
		}
		u.waiting, u.queued = u.waiting+by, now
	case nodes.OrphanConns:
		if u.orphans += by; by > 0 {
			u.orphaned = now
		}
	}
}

// Spells are stretches of time, in order. Only the last may be shorter than a second.
type Spells []measure.Window

// add notes a stretch that has just ended.
func (s *Spells) add(from, to sim.Time) {
	for last := len(*s) - 1; from < to && last >= 0; last-- {
		if w := (*s)[last]; w.To >= from {
			from = min(from, w.From)
		} else if w.To.Sub(w.From) >= time.Second {
			break
		}
		*s = (*s)[:last]
	}
	if from < to {
		*s = append(*s, measure.Window{From: from, To: to})
	}
}
