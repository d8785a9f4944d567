package callgraph

import (
	"math"
	"slices"
)

const (
	linkedLeast = 0.1   // by which one call must change the chance of another to count as linked to it
	needOffMost = 0.005 // of an endpoint's requests, by which independent draws may miss those that need a system
)

// grouping divides the slots that only some visits have into groups that are independent of each other.
type grouping struct {
	slots  []*slot // in the order of their calls
	labels []int   // of the group of each
	visits int
}

// findChoices makes a choice of each group of calls that depend on each other.
func (e *Endpoint) findChoices(order []*slot, visits int, needs []need) {
	g := grouping{visits: visits}
	for _, a := range order {
		if len(a.visits) < visits && !e.fallsBackTo(a.to) {
			g.slots, g.labels = append(g.slots, a), append(g.labels, len(g.labels))
		}
	}
	if len(g.slots) > 1 {
		g.joinLinked()
		for _, n := range needs {
			g.joinNeeding(func(to *Endpoint) float64 {
				if !e.requires(to) {
					return 0
				}
				return n.of(to)
			})
		}
		g.joinNeeding(func(*Endpoint) float64 { return 1 }) // among many callees, no pair stands out
	}
	for _, group := range g.groups() {
		e.addChoice(group, visits)
	}
}

// groups returns them in the order of their first slots.
func (g *grouping) groups() [][]*slot {
	all := make([][]*slot, len(g.slots))
	for i, a := range g.slots {
		all[g.labels[i]] = append(all[g.labels[i]], a)
	}
	return slices.DeleteFunc(all, func(group []*slot) bool { return group == nil })
}

// join makes one group of those of two slots.
func (g *grouping) join(a, b int) {
	kept, gone := min(g.labels[a], g.labels[b]), max(g.labels[a], g.labels[b])
	for i := gone; i < len(g.labels) && kept != gone; i++ {
		if g.labels[i] == gone {
			g.labels[i] = kept
		}
	}
}

// joinLinked joins the slots that come together more or less often than by chance.
func (g *grouping) joinLinked() {
	made, both := slotsByVisit(g.slots, g.visits), make([]int, len(g.slots))
	for i, a := range g.slots {
		clear(both)
		for _, visit := range a.visits {
			for _, j := range made[visit] {
				both[j]++
			}
		}
		for j, b := range g.slots {
			if g.labels[i] != g.labels[j] && areLinked(len(a.visits), len(b.visits), both[j], g.visits) {
				g.join(i, j)
			}
		}
	}
}

// areLinked is the G-test of independence, from how many of all visits have one slot, the other, and both.
func areLinked(a, b, both, all int) bool {
	usual, with, without := float64(b)/float64(all), float64(both)/float64(a), float64(b-both)/float64(all-a)
	return math.Abs(with-without) >= linkedLeast && surprise(with, usual, a)+surprise(without, usual, all-a) > beyondChance
}

// joinNeeding joins the slots that lead to something, if independent groups would give another share of
// the visits that need it. If all visits do, that counts however few they are.
func (g *grouping) joinNeeding(chance func(*Endpoint) float64) {
	var leading []int
	for i, a := range g.slots {
		if chance(a.to) > 0 {
			leading = append(leading, i)
		}
	}
	if !slices.ContainsFunc(leading, func(i int) bool { return g.labels[i] != g.labels[leading[0]] }) {
		return
	}
	traced, spared := shareNeeding(usesOf(g.slots), g.visits, chance), 1.0
	for _, group := range g.groups() {
		spared *= 1 - shareNeeding(usesOf(group), g.visits, chance)
	}
	drawn := 1 - spared
	isClear := traced == 1 || surprise(traced, drawn, g.visits) > beyondChance
	isVital := max(traced, drawn) >= vitalLeast && surprise(traced, drawn, g.visits) > unlikely
	if math.Abs(traced-drawn) > needOffMost && (isClear || isVital) {
		for _, i := range leading {
			g.join(leading[0], i)
		}
	}
}

func usesOf(slots []*slot) []use {
	all := make([]use, len(slots))
	for i, a := range slots {
		all[i] = a.use
	}
	return all
}

// slotsByVisit returns for each visit the places of those of some slots that it has.
func slotsByVisit(slots []*slot, visits int) [][]int {
	made := make([][]int, visits)
	for i, a := range slots {
		for _, visit := range a.visits {
			made[visit] = append(made[visit], i)
		}
	}
	return made
}
