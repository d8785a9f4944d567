package callgraph

import (
	"cmp"
	"encoding/binary"
	"math"
	"slices"
)

// branchesExact is how many of a choice's commonest patterns always get a branch.
const branchesExact = 16

// Choice is a set of branches of which each request takes one. The commonest comes first.
type Choice []*Branch

// Branch is one way through an endpoint. Its calls name it.
type Branch struct{ Share float64 }

// ChanceInBranches returns the chance of a call among the requests that take one of its branches.
func (c Call) ChanceInBranches() float64 {
	var taking float64
	for _, b := range c.When {
		taking += b.Share
	}
	return c.Chance / cmp.Or(taking, 1)
}

// pattern is a set of slots, and how many visits have just these of their group.
type pattern struct {
	slots  []int // places in the group
	visits int
}

// addChoice gives the calls of a group of slots their branches. A single call needs only its chance.
func (e *Endpoint) addChoice(group []*slot, visits int) {
	var calls []*Call
	for i := range e.Calls {
		if slices.Contains(group, e.Calls[i].slot) {
			calls = append(calls, &e.Calls[i])
		}
	}
	if len(calls) < 2 {
		return
	}
	var choice Choice
	branches, taking := map[*slot][]*Branch{}, map[*slot]int{}
	for _, p := range joinRarePatterns(patternsOf(group, visits), group) {
		b := &Branch{Share: float64(p.visits) / float64(visits)}
		choice = append(choice, b)
		for _, i := range p.slots {
			branches[group[i]] = append(branches[group[i]], b)
			taking[group[i]] += p.visits
		}
	}
	for _, c := range calls {
		c.When = branches[c.slot]
		c.Chance *= float64(taking[c.slot]) / float64(len(c.slot.visits))
	}
	e.Choices = append(e.Choices, choice)
}

// patternsOf returns those of a group, the commonest first.
func patternsOf(group []*slot, visits int) (all []pattern) {
	places := map[string]int{}
	var key []byte
	for _, slots := range slotsByVisit(group, visits) {
		key = key[:0]
		for _, i := range slots {
			key = binary.AppendUvarint(key, uint64(i))
		}
		if _, known := places[string(key)]; !known {
			places[string(key)] = len(all)
			all = append(all, pattern{slots: slots})
		}
		all[places[string(key)]].visits++
	}
	slices.SortStableFunc(all, commonestFirst)
	return all
}

func commonestFirst(a, b pattern) int { return cmp.Compare(b.visits, a.visits) }

// joinRarePatterns keeps a choice short, by error diffusion. The visits of a rare pattern go to the
// kept one that best makes up for the calls lost so far. Each branch remains a traced pattern, so all
// branches need what all visits did.
func joinRarePatterns(all []pattern, group []*slot) []pattern {
	kept := slices.Clone(all[:min(len(all), branchesExact)])
	lost := make(shortfall, len(group))
	for _, rare := range all[len(kept):] {
		after := slices.Clone(lost)
		after.add(rare.slots, rare.visits)
		best := after.bestRemedy(kept, rare.visits)
		if after.add(best.slots, -rare.visits); after.isWithinNoise(group) {
			lost, best.visits = after, best.visits+rare.visits
		} else {
			kept = append(kept, rare)
		}
	}
	slices.SortStableFunc(kept, commonestFirst)
	return kept
}

// shortfall has for each slot of a group how many visits it has lost.
type shortfall []int

func (s shortfall) add(slots []int, visits int) {
	for _, i := range slots {
		s[i] += visits
	}
}

// bestRemedy returns the pattern that leaves the least sum of squares if it gets some more visits.
func (s shortfall) bestRemedy(patterns []pattern, visits int) (best *pattern) {
	least := math.MaxInt
	for i, p := range patterns {
		change := 0
		for _, j := range p.slots {
			change += visits - 2*s[j]
		}
		if change < least {
			best, least = &patterns[i], change
		}
	}
	return best
}

// isWithinNoise tells whether each count is off by at most half the standard deviation of such a count.
func (s shortfall) isWithinNoise(group []*slot) bool {
	for i, a := range group {
		if math.Abs(float64(s[i])) > math.Sqrt(float64(len(a.visits)))/2 {
			return false
		}
	}
	return true
}
