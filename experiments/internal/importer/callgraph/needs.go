package callgraph

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/stat"
)

// use says which visits of an endpoint call another.
type use struct {
	to     *Endpoint
	visits []int // their numbers, in order
}

// demand has the calls that the successful visits of an endpoint cannot do without.
type demand struct {
	visits int
	uses   []use // with a visit's number once for each of its calls
}

func (e *Endpoint) requires(to *Endpoint) bool {
	p := e.policyOf(to)
	return !p.Optional && p.Fallbacks == nil
}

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

// need tells what share of the requests need one system, directly or through others.
type need struct {
	system *System
	shares map[*Endpoint]float64
}

func newNeed(s *System) need { return need{s, map[*Endpoint]float64{}} }

// of returns the share in a scenario, where an endpoint draws its calls without regard to its caller.
func (n need) of(e *Endpoint) float64 {
	if e.System == n.system {
		return 1
	}
	if share, known := n.shares[e]; known {
		return share
	}
	if e.demand == nil {
		e.demand = e.findDemand()
	}
	n.shares[e] = 0 // which ends a circle
	n.shares[e] = shareNeeding(e.demand.uses, e.demand.visits, n.of)
	return n.shares[e]
}

// varies tells whether only some requests of an endpoint need the system.
func (n need) varies(e *Endpoint) bool { return 0 < n.of(e) && n.of(e) < 1 }

// traced is 1 if a visit of an endpoint has needed the system, and 0 if not. Missing spans can put it in between.
func (n need) traced(e *Endpoint, v *visit) float64 {
	if v == nil || !n.varies(e) {
		return n.of(e)
	}
	spared := 1.0
	for _, c := range v.calls {
		if to := c.to.endpoint; e.requires(to) {
			spared *= 1 - n.traced(to, c.callee)
		}
	}
	return 1 - spared
}

// shareNeeding returns the share of some visits that need something, given the chance that a call to an endpoint does.
func shareNeeding(uses []use, visits int, chance func(*Endpoint) float64) float64 {
	var spared []float64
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

// beyondChance is a surprise that chance gives about once in a million.
const beyondChance = 12

// surprise is the logarithm of the likelihood ratio of a share seen in some trials to the expected one.
func surprise(seen, expected float64, trials int) float64 {
	term := func(p, q float64) float64 {
		if p <= 0 {
			return 0
		}
		return p * math.Log(p/q)
	}
	return float64(trials) * (term(seen, expected) + term(1-seen, 1-expected))
}
