package callgraph

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/stat"
)

// This file measures how much an endpoint depends on a system. A visit is one traced request or message that a
// service handled.

// use records which visits of an endpoint call the endpoint to.
type use struct {
	to     *Endpoint
	visits []int // the indexes of these visits, ascending
}

// demand records the required calls that the successful visits of an endpoint made.
type demand struct {
	visits int   // the number of successful visits
	uses   []use // with a visit's number once for each of its calls
}

// requires reports whether the calls from e to the endpoint to are a hard dependency: not optional, and without a
// fallback.
func (e *Endpoint) requires(to *Endpoint) bool {
	p := e.policyOf(to)
	return !p.Optional && p.Fallbacks == nil
}

// findDemand collects the required calls of e's successful visits, grouped by callee.
func (e *Endpoint) findDemand() *demand {
	d, places := new(demand), map[*Endpoint]int{}
	for _, v := range e.visits {
		if v.failed {
			continue
		}
		for _, c := range v.calls {
			to := c.to.endpoint
			i, known := places[to]
			if !known {
				i, places[to] = len(d.uses), len(d.uses)
				d.uses = append(d.uses, use{to: to})
			}
			d.uses[i].visits = append(d.uses[i].visits, d.visits)
		}
		d.visits++
	}
	d.uses = slices.DeleteFunc(d.uses, func(u use) bool { return !e.requires(u.to) })
	return d
}

// need computes the share of each endpoint's requests that depend on one system, directly or transitively.
type need struct {
	system *System
	shares map[*Endpoint]float64 // caches the results of modelledShare
}

func newNeed(s *System) need { return need{s, map[*Endpoint]float64{}} }

// modelledShare returns the share of e's requests that would depend on the system in a simulation, where each endpoint
// draws its calls independently of its caller.
func (n need) modelledShare(e *Endpoint) float64 {
	if e.System == n.system {
		return 1
	}
	if share, known := n.shares[e]; known {
		return share
	}
	if e.demand == nil {
		e.demand = e.findDemand()
	}
	n.shares[e] = 0 // stops the recursion if the calls form a cycle
	n.shares[e] = shareNeeding(e.demand.uses, e.demand.visits, n.modelledShare)
	return n.shares[e]
}

// isSometimesNeeded tells whether only some requests of an endpoint need the system.
func (n need) isSometimesNeeded(e *Endpoint) bool {
	return 0 < n.modelledShare(e) && n.modelledShare(e) < 1
}

// tracedShare returns 1 if visit v of endpoint e actually depended on the system, and 0 if not. Where spans are missing
// it uses the modelled share, so the result can be a fraction.
func (n need) tracedShare(e *Endpoint, v *visit) float64 {
	if v == nil || !n.isSometimesNeeded(e) {
		return n.modelledShare(e)
	}
	spared := 1.0
	for _, c := range v.calls {
		if to := c.to.endpoint; e.requires(to) {
			spared *= 1 - n.tracedShare(to, c.callee)
		}
	}
	return 1 - spared
}

// shareNeeding returns the expected share of visits in which at least one call needs a dependency. chance gives
// that probability for one call to an endpoint.
func shareNeeding(uses []use, visits int, chance func(*Endpoint) float64) float64 {
	var spared []float64 // for each visit, the probability that none of its calls needs the dependency
	for _, u := range uses {
		p := chance(u.to)
		if p == 0 {
			continue
		}
		if spared == nil {
			spared = slices.Repeat([]float64{1}, visits)
		}
		for _, i := range u.visits {
			spared[i] *= 1 - p
		}
	}
	if spared == nil {
		return 0
	}
	return 1 - stat.Mean(spared, nil)
}

// strongEvidence is the log-likelihood ratio for a p-value of about one in a million.
const strongEvidence = 12

// logLikelihoodRatio measures how strongly a share seen in a number of Bernoulli trials contradicts the expected
// share. It is half the G statistic.
func logLikelihoodRatio(seen, expected float64, trials int) float64 {
	term := func(p, q float64) float64 {
		if p <= 0 {
			return 0
		}
		return p * math.Log(p/q)
	}
	return float64(trials) * (term(seen, expected) + term(1-seen, 1-expected))
}
