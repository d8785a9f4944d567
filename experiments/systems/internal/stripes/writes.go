package stripes

import (
	"cmp"
	"slices"

	"nines/sim/dist"
)

// domain is a set of DataNodes that some hazards strike, with the smaller sets in it.
type domain struct {
	size    int
	hazards []*hazard
	parts   []*domain
}

// chanceMin is where chances are taken for zero, just above the end of floating-point numbers.
const chanceMin = 1e-300

// unwritable returns the share of the time in which fewer DataNodes are up than a write needs. A
// write may use any DataNodes, and the hazards are independent, so a convolution is exact for any
// distribution of their lengths.
func (m *model) unwritable() Estimate {
	fleet, nested := m.nest()
	hasBurstsOfDisks := slices.ContainsFunc(m.hazards, func(z hazard) bool { return z.Picks > 0 && !m.closes(z.Harm) })
	switch {
	case !nested:
		return Estimate{Withheld: unitsCross}
	case hasBurstsOfDisks:
		return Estimate{Withheld: burstsOfDisks}
	}
	// A larger count cannot fall below the need, unless more bursts are in force than ever are.
	needed := int(m.planner.Needed)
	counts := needed
	for i := range m.hazards {
		counts += int(m.hazards[i].Picks) * len(m.hazards[i].strikesInForce())
	}
	share, cases := 0.0, 0
	m.eachCaseOfShocks(0, 1, func(weight float64) (wantsMore bool) {
		const negligible = 1e-15
		if weight <= negligible*share {
			return true
		}
		for count, chance := range m.up(fleet, counts) {
			if count < needed {
				share += float64(weight * chance)
			}
		}
		cases++
		return cases*m.machines <= shockWorkMax
	})
	isCrowded := slices.ContainsFunc(m.hazards, func(z hazard) bool { return z.Hits > 0 && z.Overlaps && z.load() > shocksInForceMax })
	if cases*m.machines > shockWorkMax || isCrowded {
		return Estimate{Withheld: manyShocks}
	}
	return Estimate{Value: share, Low: share, High: share, Exact: true}
}

const (
	shockWorkMax     = 20_000_000 // DataNodes in all cases of shocks together: some seconds
	shocksInForceMax = 500        // on average; with more, the chance of none is below chanceMin
)

// eachCaseOfShocks goes through the numbers of strikes in force of the shocks from some hazard on. Given
// these, the units are down independently: it sets their chances, and tells the weight of the case.
func (m *model) eachCaseOfShocks(first int, weight float64, tell func(weight float64) (wantsMore bool)) (wantsMore bool) {
	for first < len(m.hazards) && m.hazards[first].Hits == 0 {
		first++
	}
	if first == len(m.hazards) {
		return tell(weight)
	}
	z := &m.hazards[first]
	for strikes, chance := range z.strikesInForce() {
		z.down = z.hitsAnyOf(float64(strikes))
		if weight*chance >= chanceMin && !m.eachCaseOfShocks(first+1, weight*chance, tell) {
			return false
		}
	}
	return true
}

// nest returns the tree of the hazards' units. It fails if two units cross.
func (m *model) nest() (fleet *domain, nested bool) {
	type unit struct {
		members []int
		hazard  *hazard
	}
	var units []unit
	for i := range m.hazards {
		for _, members := range m.hazards[i].Units {
			units = append(units, unit{members, &m.hazards[i]})
		}
	}
	slices.SortStableFunc(units, func(a, b unit) int { return cmp.Compare(len(b.members), len(a.members)) })
	fleet = &domain{size: m.machines}
	smallest := slices.Repeat([]*domain{fleet}, m.machines) // that has a DataNode, so far
	for _, u := range units {
		d := smallest[u.members[0]]
		if slices.ContainsFunc(u.members, func(node int) bool { return smallest[node] != d }) {
			return nil, false
		}
		if len(u.members) < d.size {
			part := &domain{size: len(u.members)}
			d.parts, d = append(d.parts, part), part
			for _, node := range u.members {
				smallest[node] = part
			}
		}
		d.hazards = append(d.hazards, u.hazard)
	}
	return fleet, true
}

// up returns the chances that 0, 1, ... DataNodes of a domain are up, for at most so many counts.
func (m *model) up(d *domain, counts int) []float64 {
	unharmed := d.size
	for _, part := range d.parts {
		unharmed -= part.size
	}
	chances := make([]float64, unharmed+1)
	chances[unharmed] = 1
	chances = chances[:min(counts, len(chances))]
	for _, part := range d.parts {
		chances = convolve(chances, m.up(part, counts), counts)
	}
	for _, z := range d.hazards {
		if z.Picks > 0 {
			chances = z.afterBursts(chances)
			continue
		}
		down := z.down
		if z.Harm == FailsDisk { // one disk is enough
			down = power(down, int(m.Disks))
		}
		for count := range chances {
			chances[count] = float64(chances[count] * (1 - down))
		}
		chances[0] += down
	}
	return chances
}

// convolve returns the first chances of the sum of two independent counts.
func convolve(a, b []float64, counts int) []float64 {
	total := make([]float64, min(counts, len(a)+len(b)-1))
	for i, x := range a {
		for j := 0; x >= chanceMin && j < len(b) && i+j < len(total); j++ {
			total[i+j] += float64(x * b[j])
		}
	}
	return total
}

// strikesInForce returns the chances that 0, 1, ... strikes of a burst or a shock are in force.
func (z *hazard) strikesInForce() []float64 {
	switch {
	case z.Picks == 0 && z.Hits == 0:
		return nil
	case !z.Overlaps:
		return []float64{1 - z.inForce(), z.inForce()}
	}
	mean := z.load()
	chances := []float64{dist.Exp(-mean)}
	for count := 1; chances[count-1] >= chanceMin; count++ {
		chances = append(chances, chances[count-1]*mean/float64(count))
	}
	return chances
}

// afterBursts returns the chances of counts of DataNodes after the bursts in force have taken theirs.
func (z *hazard) afterBursts(chances []float64) []float64 {
	mixed := make([]float64, len(chances))
	for _, inForce := range z.strikesInForce() {
		for count, chance := range chances {
			mixed[count] += float64(inForce * chance)
		}
		z.thin(chances)
	}
	return mixed
}
