package callgraph

import (
	"math"
	"slices"
)

// This file finds correlated calls. A visit is one traced request or message that a service handled. A call site is a
// place in the traced program that makes a call. A Choice is a set of code paths of which each request takes one. A
// need gives the share of an endpoint's requests that depend on one system.

// Heuristic effect sizes, below which calls are treated as independent.
const (
	correlationMin = 0.1   // how much one call must change the probability of another
	needErrorMax   = 0.005 // the tolerated error in the share of requests that depend on a system
)

// grouping partitions the call sites that only some visits reach into mutually independent groups.
type grouping struct {
	sites  []*callSite // in the order of their calls
	labels []int       // the group of each site, identified by the index of the group's first site
	visits int         // the total number of visits
}

// findChoices adds a Choice for each group of correlated calls. If every request calls either A or B and both use
// one database, independent draws would let some requests avoid the database, and hide a single point of failure.
func (e *Endpoint) findChoices(order []*callSite, visits int, needs []need) {
	g := grouping{visits: visits}
	for _, a := range order {
		if len(a.visits) < visits && !e.fallsBackTo(a.to) {
			g.sites, g.labels = append(g.sites, a), append(g.labels, len(g.labels))
		}
	}
	if len(g.sites) > 1 {
		g.joinCorrelated()
		for _, n := range needs {
			g.joinNeeding(func(to *Endpoint) float64 {
				if !e.requires(to) { // the call is optional, or has a fallback
					return 0
				}
				return n.modelledShare(to)
			})
		}
		g.joinNeeding(func(*Endpoint) float64 { return 1 }) // detects "one of many callees", where no single pair is clearly correlated
	}
	for _, group := range g.groups() {
		e.addChoice(group, visits)
	}
}

// groups returns the groups, ordered by their first call sites.
func (g *grouping) groups() [][]*callSite {
	all := make([][]*callSite, len(g.sites))
	for i, a := range g.sites {
		all[g.labels[i]] = append(all[g.labels[i]], a)
	}
	return slices.DeleteFunc(all, func(group []*callSite) bool { return group == nil })
}

// join merges the groups of the call sites with indexes a and b.
func (g *grouping) join(a, b int) {
	kept, gone := min(g.labels[a], g.labels[b]), max(g.labels[a], g.labels[b])
	for i := gone; i < len(g.labels) && kept != gone; i++ {
		if g.labels[i] == gone {
			g.labels[i] = kept
		}
	}
}

// joinCorrelated merges the groups of call sites that occur together significantly more or less often than
// independent sites would.
func (g *grouping) joinCorrelated() {
	made, both := sitesByVisit(g.sites, g.visits), make([]int, len(g.sites))
	for i, a := range g.sites {
		clear(both)
		for _, visit := range a.visits {
			for _, j := range made[visit] {
				both[j]++
			}
		}
		for j, b := range g.sites {
			if g.labels[i] != g.labels[j] && areCorrelated(len(a.visits), len(b.visits), both[j], g.visits) {
				g.join(i, j)
			}
		}
	}
}

// areCorrelated applies the G-test of independence to two call sites. Its arguments count the visits that reached
// the first site, those that reached the second, those that reached both, and all visits.
func areCorrelated(a, b, both, all int) bool {
	usual, with, without := float64(b)/float64(all), float64(both)/float64(a), float64(b-both)/float64(all-a)
	return math.Abs(with-without) >= correlationMin && logLikelihoodRatio(with, usual, a)+logLikelihoodRatio(without, usual, all-a) > strongEvidence
}

// joinNeeding merges the groups of all call sites that lead to one dependency, if drawing the groups independently
// would misstate the share of visits that need it. chance gives the probability that a call to an endpoint needs the
// dependency. If every traced visit needs it, no significance test is applied. If most do (criticalShareMin), weaker
// evidence is enough.
func (g *grouping) joinNeeding(chance func(*Endpoint) float64) {
	var leading []int
	for i, a := range g.sites {
		if chance(a.to) > 0 {
			leading = append(leading, i)
		}
	}
	if !slices.ContainsFunc(leading, func(i int) bool { return g.labels[i] != g.labels[leading[0]] }) {
		return
	}
	traced, spared := shareNeeding(usesOf(g.sites), g.visits, chance), 1.0
	for _, group := range g.groups() {
		spared *= 1 - shareNeeding(usesOf(group), g.visits, chance)
	}
	drawn := 1 - spared
	isClear := traced == 1 || logLikelihoodRatio(traced, drawn, g.visits) > strongEvidence
	isCritical := max(traced, drawn) >= criticalShareMin && logLikelihoodRatio(traced, drawn, g.visits) > moderateEvidence
	if math.Abs(traced-drawn) > needErrorMax && (isClear || isCritical) {
		for _, i := range leading {
			g.join(leading[0], i)
		}
	}
}

func usesOf(sites []*callSite) []use {
	all := make([]use, len(sites))
	for i, a := range sites {
		all[i] = a.use
	}
	return all
}

// sitesByVisit returns, for each visit, the indexes of the given call sites that it reached.
func sitesByVisit(sites []*callSite, visits int) [][]int {
	made := make([][]int, visits)
	for i, a := range sites {
		for _, visit := range a.visits {
			made[visit] = append(made[visit], i)
		}
	}
	return made
}
