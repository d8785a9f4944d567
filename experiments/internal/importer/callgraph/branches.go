package callgraph

import (
	"cmp"
	"encoding/binary"
	"math"
	"slices"
)

// This file builds the branches of an endpoint. A visit is one traced request or message that a service handled. A
// call site is a place in the traced program that makes a call.

// branchesExact is how many of the most common patterns of a choice always get their own branch. It is a heuristic
// that keeps the scenario readable.
const branchesExact = 16

// Choice is a set of branches of which each request takes one. The commonest comes first.
type Choice []*Branch

// Branch is one code path through an endpoint, taken by Share of its requests. Calls refer to it in [Call.When].
type Branch struct{ Share float64 }

// ChanceInBranches returns the chance of a call among the requests that take one of its branches.
func (c Call) ChanceInBranches() float64 {
	var taking float64
	for _, b := range c.When {
		taking += b.Share
	}
	return c.Chance / cmp.Or(taking, 1)
}

// pattern is one traced combination of the call sites in a group.
type pattern struct {
	sites  []int // indexes into the group
	visits int   // how many visits reached exactly these sites of the group
}

// addChoice turns a group of correlated call sites into a Choice, with one branch for each traced combination, and
// records the branches in the calls. visits is the total number of visits. A single call needs no choice, because
// its probability describes it fully.
func (e *Endpoint) addChoice(group []*callSite, visits int) {
	var calls []*Call
	for i := range e.Calls {
		if slices.Contains(group, e.Calls[i].site) {
			calls = append(calls, &e.Calls[i])
		}
	}
	if len(calls) < 2 {
		return
	}
	var choice Choice
	branches, taking := map[*callSite][]*Branch{}, map[*callSite]int{}
	for _, p := range joinRarePatterns(patternsOf(group, visits), group) {
		b := &Branch{Share: float64(p.visits) / float64(visits)}
		choice = append(choice, b)
		for _, i := range p.sites {
			branches[group[i]] = append(branches[group[i]], b)
			taking[group[i]] += p.visits
		}
	}
	for _, c := range calls {
		c.When = branches[c.site]
		c.Chance *= float64(taking[c.site]) / float64(len(c.site.visits))
	}
	e.Choices = append(e.Choices, choice)
}

// patternsOf returns the traced combinations of the call sites in group, the most common first.
func patternsOf(group []*callSite, visits int) (all []pattern) {
	places := map[string]int{}
	var key []byte
	for _, sites := range sitesByVisit(group, visits) {
		key = key[:0]
		for _, i := range sites {
			key = binary.AppendUvarint(key, uint64(i))
		}
		if _, known := places[string(key)]; !known {
			places[string(key)] = len(all)
			all = append(all, pattern{sites: sites})
		}
		all[places[string(key)]].visits++
	}
	slices.SortStableFunc(all, commonestFirst)
	return all
}

func commonestFirst(a, b pattern) int { return cmp.Compare(b.visits, a.visits) }

// joinRarePatterns reduces the number of branches by error diffusion. It reassigns the visits of each rare pattern
// to the kept pattern that best offsets the accumulated error in call counts. A rare pattern is kept if
// reassigning it would make that error too large. Every branch remains a traced pattern, so a dependency of all
// visits stays a dependency of all branches.
func joinRarePatterns(all []pattern, group []*callSite) []pattern {
	kept := slices.Clone(all[:min(len(all), branchesExact)])
	lost := make(shortfall, len(group))
	for _, rare := range all[len(kept):] {
		after := slices.Clone(lost)
		after.add(rare.sites, rare.visits)
		best := after.bestSubstitute(kept, rare.visits)
		if after.add(best.sites, -rare.visits); after.isWithinNoise(group) {
			lost, best.visits = after, best.visits+rare.visits
		} else {
			kept = append(kept, rare)
		}
	}
	slices.SortStableFunc(kept, commonestFirst)
	return kept
}

// shortfall holds, for each call site of a group, how many visits it has lost through merging patterns. A negative
// number is a surplus.
type shortfall []int

func (s shortfall) add(sites []int, visits int) {
	for _, i := range sites {
		s[i] += visits
	}
}

// bestSubstitute returns the pattern that minimizes the sum of squared shortfalls when it gains the given visits.
func (s shortfall) bestSubstitute(patterns []pattern, visits int) (best *pattern) {
	least := math.MaxInt
	for i, p := range patterns {
		change := 0
		for _, j := range p.sites {
			change += visits - 2*s[j]
		}
		if change < least {
			best, least = &patterns[i], change
		}
	}
	return best
}

// isWithinNoise reports whether the error in each site's visit count is at most half a Poisson standard deviation.
func (s shortfall) isWithinNoise(group []*callSite) bool {
	for i, a := range group {
		if math.Abs(float64(s[i])) > math.Sqrt(float64(len(a.visits)))/2 {
			return false
		}
	}
	return true
}
