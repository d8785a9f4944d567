package experiments

import "nines/nodes/ask"

// Follower follows the work of one run beyond its answers, as the measure fulfilled does. A run
// has at most one. It must neither schedule nor draw.
type Follower interface {
	// Calls returns what hears the calls that one machine of a system, or a load, makes to a system.
	Calls(from, to string, ofLoad bool, p ask.Policies) ask.Follower
	// Close is called when the run is over. From then on it must not keep the world alive.
	Close()
}

// Follower returns that of the run; nil if neither Scenario.NewFollower nor a Measure.Follow is set.
func (w *World) Follower() Follower { return w.follower }

// Follower returns that of the run, as World.Follower does.
func (o *Observation) Follower() Follower { return o.follower }

func (w *World) newFollower() Follower {
	if follow := w.Scenario.NewFollower; follow != nil {
		return follow(w)
	}
	for _, e := range w.Scenario.expressions() {
		if e.Measure.Follow == nil {
			continue
		}
		if f := e.Measure.Follow(w); f != nil {
			return f
		}
	}
	return nil
}

func (w *World) followCalls(from, to string, ofLoad bool, p ask.Policies) ask.Follower {
	if w.follower == nil {
		return nil
	}
	return w.follower.Calls(from, to, ofLoad, p)
}
