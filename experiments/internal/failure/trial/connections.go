package trial

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/internal/scenarios/traits"
	"nines/nodes/ask"
	"nines/sim"
)

// Connections that never close stay where the last fault has driven them. Over a year they gather
// on the machines that have been up longest, but each trial begins with an even spread.

// skewMax is how many times its share a machine is taken to get at most. Its share grows with its
// time since a fault, and an exponential time is eight times its mean once in 3,000.
const skewMax = 8

// lasts tells whether a connection may still be there at the next fault.
func lasts(o ask.PoolOptions) bool {
	const shortAge = 30 * time.Minute // faults seldom follow each other sooner
	return (o.MaxAge == 0 || o.MaxAge > shortAge) && o.MaxIdle >= 0
}

// holding is a system whose machines have a limited number of threads.
type holding interface {
	// Held returns for how long a thread has been held on average, summed over the machines.
	Held() time.Duration
}

// busyTimes returns, for each system whose connections can gather, how long a core and a thread
// of its fullest machine could have been busy so far.
func (w *watch) busyTimes() (all []time.Duration) {
	for _, name := range w.world.Bound(func(o ask.PoolOptions) bool { return lasts(o) && o.Streams > 1 }) {
		system := w.world.System(name)
		var cores, threads time.Duration
		for _, id := range system.Members() {
			cores += w.world.Cluster.Node(id).Worked()
		}
		if h, ok := system.(holding); ok {
			threads = h.Held()
		}
		if n := time.Duration(len(system.Members())); n > 1 {
			all = append(all, cores/n*min(n, skewMax), threads/n*min(n, skewMax))
		}
	}
	return all
}

// skews tells whether such a machine would have been near its limit since busyTimes were taken.
func (w *watch) skews(before []time.Duration, since sim.Time) bool {
	for i, busy := range w.busyTimes()[:len(before)] {
		if busy-before[i] > w.now().Sub(since)/10*(10*NearCapacity) {
			return true
		}
	}
	return false
}

// doubtPlaces allows for a risk that hits some machines of such a system, and not the others.
// These may have all connections or none. A risk that hits all alike costs the same on average.
func (s *Stage) doubtPlaces(e *Trial) {
	r := e.Incidents[len(e.Incidents)-1].Risk
	for _, name := range s.unrebalanced {
		if !slices.ContainsFunc(r.Target.Groups, func(g experiments.Selector) bool { return s.singlesOut(g, name) }) {
			continue
		}
		moved, others := 1.0, float64(s.Scenario.System(name).Options.Places().Machines()-1)
		if traits.Of(s.Scenario.System(name).Options).HasPassiveSite {
			moved = s.chanceOfFailedOver(e)
			isPart := func(g experiments.Selector) bool { return strings.HasPrefix(g.Name, name+".") }
			switch {
			case !slices.ContainsFunc(r.Target.Groups, isPart):
				others = 1 // the active site has all of them already, and the passive one may get them
			case len(s.Risks) > 1 && e.Yield.Seconds == 0:
				// A trial has none at the passive site, and they do not leave one whose balancer lives.
				e.Yield.Add(Doubt{More: float64(moved * e.Length), Why: placedWhy, Wants: Never})
			}
		}
		for _, t := range e.harms() {
			harm := float64(moved * max(0, t.Seconds))
			t.Add(Doubt{More: float64(others * harm), Less: harm, Why: placedWhy, Wants: Never})
		}
		return
	}
}

// chanceOfFailedOver bounds the chance that an earlier fault has left connections at a passive site.
func (s *Stage) chanceOfFailedOver(e *Trial) float64 {
	if neverLeave := len(s.Risks) == 1 && e.Steady > 0 && e.Yield.Lasting >= nearlyAll*e.Steady; neverLeave {
		return 0
	}
	var perYear float64
	for _, r := range s.Risks {
		perYear += r.PerYear
	}
	return min(1, perYear*s.lifetime.Seconds()/seconds)
}

// longestLifetime returns that of the connections that are bound to machines.
func longestLifetime(w *experiments.World) (longest time.Duration) {
	for _, pool := range w.Pools() {
		if pool.Use.Bound {
			longest = max(longest, cmp.Or(pool.Use.Options.MaxAge, experiments.Endless))
		}
	}
	return longest
}

// singlesOut tells whether a selector may mean only some machines of a system.
func (s *Stage) singlesOut(g experiments.Selector, system string) bool {
	if g.Any != nil {
		return slices.ContainsFunc(g.Any, func(one experiments.Selector) bool { return s.singlesOut(one, system) })
	}
	first, _, part := strings.Cut(g.Name, ".")
	return first == system && part || first != "" && s.Scenario.System(first) == nil
}

// doubtLasting allows for lasting connections that fill a server or overload a machine in the time without faults.
func (s *Stage) doubtLasting(e *Trial) {
	if slices.ContainsFunc(s.rooms, room.isOverbooked) {
		e.Yield.Add(Doubt{More: e.atStake, Why: filledWhy, Wants: Never})
	}
	if s.skewed {
		e.Yield.Add(Doubt{More: e.atStake, Why: skewWhy, Wants: Never})
	}
}
