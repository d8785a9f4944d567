package experiments

import (
	"time"

	"nines/sim"
	"nines/workloads/measure"
)

// Level is the use of something that can run out, such as threads, permits or connections.
// The commands year and spof skip no time while one fills, and keep the real load near its limit.
type Level struct {
	Name  string // a plural noun: "threads"
	Limit int64  // of all machines together

	// Stuck is how many are held by requests whose deadline has passed. Requests that are merely
	// under way do not count, so that one more of these shows a leak.
	Stuck int64

	Utilisation float64 // the mean share of the limit that was in use

	// Holds is for how long a request may hold one, if that is beyond its deadline, and else 0. It
	// is Endless where a call has no time limit.
	Holds time.Duration
}

// Leveled is an Instance with levels of its own. The world knows those of cores and connections,
// and a backlog is part of the [Outlook].
type Leveled interface {
	// Levels returns them, with their utilisation since an instant. No client
	// waits longer than deadline. It must not act on the world.
	Levels(since sim.Time, deadline time.Duration) []Level
}

// Levels returns those of a system, and those of the connections to it.
func (w *World) Levels(system string, since sim.Time, deadline time.Duration) (all []Level) {
	if l, ok := w.System(system).(Leveled); ok {
		all = l.Levels(since, deadline)
	}
	window := measure.Window{From: since, To: w.Engine.Now()}
	add := func(name string, used *Gauge, limit int64) {
		available := float64(limit) * float64(window.To.Sub(window.From).Microseconds())
		all = append(all, Level{Name: name, Limit: limit, Utilisation: float64(used.Integral([]measure.Window{window})) / max(1, available)})
	}
	for _, u := range w.wiring.edges {
		if u.To == system {
			add("pooled connections", &u.Busy, max(1, u.Options.Size)*max(1, u.Options.Streams)*max(1, u.Pools.level))
		}
	}
	for _, u := range w.wiring.servers {
		if u.System == system && u.Active > 0 {
			add("running queries", &u.Running, u.Active)
		}
		if u.System == system && u.Max > 0 {
			add("connections", &u.Busy, u.Max)
		}
	}
	return all
}

// Transitions counts how often the systems have changed their state: a process has started or
// ended, or an event that is not Frequent has. Requests are most likely to fail just then.
func (w *World) Transitions() int64 { return w.transitions }

// NoteTransition counts a change of state that is no event.
func (w *World) NoteTransition() { w.transitions++ }
