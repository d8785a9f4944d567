package stripes

import (
	"slices"

	"nines/sim/dist"
)

// This file has the hazards that hit each of their units with one probability, all at once.

// gather turns a hazard whose units are struck one by one into a shock. Only the strikes that hit
// something are counted.
func (z *hazard) gather(units float64) {
	hitsAny := z.hitsAnyOf(units)
	z.units, z.unitReach = units, z.reach
	z.reach *= units * z.Hits / hitsAny
	z.strikes *= hitsAny / units
}

// hitsAnyOf returns the chance that at least one of some tries of a shock hits.
func (z *hazard) hitsAnyOf(tries float64) float64 {
	if tries == 0 { // the hazard of a certain hit is infinite
		return 0
	}
	return dist.ChanceOf(float64(tries * dist.HazardOf(z.Hits)))
}

// shockBlows has one blow for each number of replicas that a shock can hit.
func (m *mover) shockBlows(b *block, hazard int, blows []blow) []blow {
	if m.awaitsRepair(b, hazard) {
		return blows
	}
	z, targets := &m.hazards[hazard], m.targets(b, hazard)
	rate := z.rate
	if !z.Overlaps { // a strike that leaves the block no outage also delays the next
		unnoted := 1.0
		if m.notesOutages(z) {
			unnoted -= z.hitsAnyOf(float64(len(targets)))
		}
		rate /= 1 + float64(unnoted*z.load())
	}
	for hits, chance := range m.shockChances(z, targets)[0] {
		if chance > 0 && (hits > 0 || m.followsAll(z)) {
			blows = append(blows, blow{hazard, hits, rate * chance})
		}
	}
	return blows
}

// shockChances returns, for each i, the chances that a shock hits 0, 1, ... replicas in the targets from
// i on. The result is valid until the next call.
func (m *mover) shockChances(z *hazard, targets []target) [][]float64 {
	for len(m.chances) <= len(targets) {
		m.chances = append(m.chances, nil)
	}
	m.chances[len(targets)] = append(m.chances[len(targets)][:0], 1)
	for i, t := range slices.Backward(targets) {
		rest := m.chances[i+1]
		chances := append(m.chances[i][:0], make([]float64, len(rest)+t.hits)...)
		for hits, chance := range rest {
			chances[hits] += float64(chance * (1 - z.Hits))
			chances[hits+t.hits] += float64(chance * z.Hits)
		}
		m.chances[i] = chances
	}
	return m.chances
}

// shock draws which units are struck, given how many replicas are.
func (m *mover) shock(b *block, blow blow, until float64) {
	z, targets := &m.hazards[blow.hazard], m.targets(b, blow.hazard)
	chances, others := m.shockChances(z, targets), z.units-float64(len(targets))
	struck, holders, left := targets[:0], 0, blow.hits
	for i, t := range targets {
		rest := left - t.hits
		if rest < 0 || rest >= len(chances[i+1]) {
			continue
		}
		if m.draws.Float64() < float64(z.Hits*chances[i+1][rest])/chances[i][left] {
			struck, left, holders = append(struck, t), rest, holders+min(1, t.hits)
		}
	}
	var why cause
	if holders > 0 {
		taken := float64(len(struck)) + float64(others*z.Hits) // of the units that are not followed, the mean
		why = m.cause(b, z, float64(taken*z.unitReach), taken)
		why.company = power(why.company, holders) * float64(holders) / float64(blow.hits)
	}
	for _, t := range struck {
		m.takeOut(b, outage{blow.hazard, t.unit, until}, &why)
	}
}
