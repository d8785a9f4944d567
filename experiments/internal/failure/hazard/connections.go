package hazard

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/failure/modes"
	"nines/experiments/internal/failure/steady"
	"nines/experiments/internal/scenarios/traits"
	"nines/nodes/ask"
)

// Connections that never close stay where the last fault has driven them. Over a year they gather
// on the machines that have been up longest, but each trial begins with an even spread.

// lasts tells whether a connection may still be there at the next fault.
func lasts(o ask.PoolOptions) bool {
	const shortAge = 30 * time.Minute // faults seldom follow each other sooner
	return (o.MaxAge == 0 || o.MaxAge > shortAge) && o.MaxIdle >= 0
}

// Gathering is the hazard that lasting connections overload one machine, without any fault in force.
//
// It assumes that no machine gets more than skewMax times its share, and that one which stays below
// steady.NearCapacity fails no request.
type Gathering struct{ overloads bool }

// skewMax is how many times its share a machine is taken to get at most. Its share grows with its
// time since a fault, and an exponential time is eight times its mean once in 3,000.
const skewMax = 8

// holding is a system whose machines have a limited number of threads.
type holding interface {
	// Held returns for how long a thread has been held on average, summed over the machines.
	Held() time.Duration
}

// busyTimes returns, for each system whose connections can gather, how long a core and a thread
// of its fullest machine could have been busy so far.
func busyTimes(w *experiments.World) (all []time.Duration) {
	for _, name := range w.Bound(func(o ask.PoolOptions) bool { return lasts(o) && o.Streams > 1 }) {
		system := w.System(name)
		var cores, threads time.Duration
		for _, id := range system.Members() {
			cores += w.Cluster.Node(id).Worked()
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

// surveyGathering compares the busyTimes at both ends of some time.
func surveyGathering(before, after []time.Duration, length time.Duration) (h Gathering) {
	for i := range before {
		h.overloads = h.overloads || (after[i]-before[i]).Seconds() > steady.NearCapacity*length.Seconds()
	}
	return h
}

// Under implements Hazard.
func (h Gathering) Under(Rates) Bound { return wholeYearIf(h.overloads, ledger.WhySkew) }

// Imbalance is the hazard that a fault hits some machines of a system with lasting connections, and not
// the others. These machines may have all connections, or none.
//
// It assumes that the harm is in proportion to the connections. So a fault that hits all machines alike
// costs the same on average, however they are spread.
type Imbalance struct {
	systems  []string
	lifetime time.Duration // of their connections, at most
}

func surveyImbalance(w *experiments.World) Imbalance {
	h := Imbalance{systems: w.Bound(lasts)}
	for _, pool := range w.Pools() {
		if pool.Use.Bound {
			h.lifetime = max(h.lifetime, cmp.Or(pool.Use.Options.MaxAge, experiments.Endless))
		}
	}
	return h
}

// Under implements Hazard.
func (h Imbalance) Under(r Rates) Bound {
	return func(t Trial) []ledger.Charge {
		if len(t.Incidents) == 0 {
			return nil
		}
		targets := t.Incidents[len(t.Incidents)-1].Risk.Target.Groups
		for _, system := range h.systems {
			if slices.ContainsFunc(targets, func(g experiments.Selector) bool { return r.singlesOut(g, system) }) {
				return h.charges(r, t, targets, r.Scenario.System(system))
			}
		}
		return nil
	}
}

// charges returns those of a trial whose targets are some machines of a system.
func (h Imbalance) charges(r Rates, t Trial, targets []experiments.Selector, system *experiments.Placed) (all []ledger.Charge) {
	// moved is the chance that the connections are not where the trial had them. The targets may then
	// have those of so many others, too.
	moved, others := 1.0, float64(system.Options.Places().Machines()-1)
	if traits.Of(system.Options).HasPassiveSite {
		moved = h.chanceOfFailedOver(r, t)
		isPart := func(g experiments.Selector) bool { return strings.HasPrefix(g.Name, system.Name+".") }
		switch {
		case !slices.ContainsFunc(targets, isPart):
			others = 1 // the active site has all of them already, and the passive one may get them
		case len(r.Risks) > 1 && t.Harms[ledger.Yield].Seconds == 0:
			// A trial has none at the passive site, and they do not leave one whose balancer lives.
			all = append(all, forGood(float64(moved*t.Length), ledger.WhyPlaced))
		}
	}
	for account, seen := range t.Harms {
		harm := float64(moved * max(0, seen.Seconds))
		doubt := ledger.Doubt{More: float64(others * harm), Less: harm, Why: ledger.WhyPlaced, Wants: ledger.Never}
		all = append(all, ledger.Doubted(ledger.Account(account), doubt))
	}
	return all
}

// chanceOfFailedOver bounds the chance that an earlier fault has left connections at a passive site.
func (h Imbalance) chanceOfFailedOver(r Rates, t Trial) float64 {
	neverLeave := t.Steady > 0 && t.Harms[ledger.Yield].Lasting >= steady.NearlyAll*t.Steady
	if neverLeave && len(r.Risks) == 1 {
		return 0
	}
	var perYear float64
	for _, risk := range r.Risks {
		perYear += risk.PerYear
	}
	return min(1, perYear*h.lifetime.Seconds()/modes.Year)
}

// singlesOut tells whether a selector may mean only some machines of a system.
func (r Rates) singlesOut(g experiments.Selector, system string) bool {
	if g.Any != nil {
		return slices.ContainsFunc(g.Any, func(one experiments.Selector) bool { return r.singlesOut(one, system) })
	}
	first, _, part := strings.Cut(g.Name, ".")
	return first == system && part || first != "" && r.Scenario.System(first) == nil
}

// Overbooking is the hazard that pools keep the connections of each burst, until a server has none left.
//
// It assumes that each pool reaches its full size at some time, unless it closes idle connections.
type Overbooking struct{ fills bool }

// isOverbooked tells whether the idle connections that bursts leave can fill the server.
func (r room) isOverbooked() bool { return r.Kept && r.Free < 0 }

// Under implements Hazard.
func (h Overbooking) Under(Rates) Bound { return wholeYearIf(h.fills, ledger.WhyFilled) }
