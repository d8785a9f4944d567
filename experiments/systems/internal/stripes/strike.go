package stripes

import (
	"slices"

	"nines/sim/dist"
)

// blow is a way in which a hazard can strike a block: it hits so many of its replicas.
type blow struct {
	hazard, hits int
	rate         float64
}

// target is a unit that a hazard can strike, and the replicas in it.
type target struct {
	unit int32
	hits int
}

// isExposed tells whether a replica can suffer from a hazard.
func (z *hazard) isExposed(r *replica) bool { return !r.wiped && z.unitOf[r.DataNode] != spared }

// targets lists the units of a hazard that are followed, and can be struck now.
func (m *mover) targets(b *block, hazard int, targets []target) []target {
	z := &m.hazards[hazard]
	if m.watchesAll && m.closes(z.Harm) {
		for unit := range z.Units {
			targets = append(targets, target{unit: int32(unit)})
		}
	}
	for i := range b.replicas {
		if !z.isExposed(&b.replicas[i]) {
			continue
		}
		unit := z.unitOf[b.replicas[i].DataNode]
		at := slices.IndexFunc(targets, func(t target) bool { return t.unit == unit })
		if at < 0 {
			at, targets = len(targets), append(targets, target{unit: unit})
		}
		targets[at].hits++
	}
	for _, o := range b.outages {
		if o.hazard == hazard && !z.Overlaps {
			targets = slices.DeleteFunc(targets, func(t target) bool { return t.unit == o.unit })
		}
	}
	return targets
}

// blows lists the faults that can come next, and returns their total rate.
func (m *mover) blows(b *block, blows []blow) (_ []blow, total float64) {
	var buffer [32]target
	for i := range m.hazards {
		if m.hazards[i].Picks > 0 {
			blows = m.burstBlows(b, i, blows)
			continue
		}
		first := len(blows)
		for _, t := range m.targets(b, i, buffer[:0]) {
			at := slices.IndexFunc(blows[first:], func(known blow) bool { return known.hits == t.hits })
			if at < 0 {
				at, blows = len(blows)-first, append(blows, blow{hazard: i, hits: t.hits})
			}
			blows[first+at].rate += m.hazards[i].rate
		}
	}
	for _, one := range blows {
		total += one.rate
	}
	return blows, total
}

func (m *mover) burstBlows(b *block, hazard int, blows []blow) []blow {
	z, exposed := &m.hazards[hazard], 0
	for i := range b.replicas {
		if z.isExposed(&b.replicas[i]) {
			exposed++
		}
	}
	for hits, chance := range z.hitChances(exposed) {
		isFollowed := hits > 0 || m.watchesAll && m.closes(z.Harm)
		if isFollowed && chance > 0 {
			blows = append(blows, blow{hazard, hits, z.rate * chance})
		}
	}
	return blows
}

// hitChances returns the chances that a burst hits 0, 1, ... of so many replicas.
func (z *hazard) hitChances(exposed int) []float64 {
	for len(z.hits) <= exposed {
		spared := make([]float64, len(z.hits)+1)
		spared[len(z.hits)] = 1
		z.thin(spared)
		slices.Reverse(spared)
		z.hits = append(z.hits, spared)
	}
	return z.hits[exposed]
}

// thin applies one burst to the chances that 0, 1, ... of some members of its pool are spared.
func (z *hazard) thin(chances []float64) {
	for pick := range z.Picks {
		left := float64(z.Pool - pick)
		for count := 1; count < len(chances); count++ {
			hit := float64(chances[count] * min(1, float64(count)/left))
			chances[count-1] += hit
			chances[count] -= hit
		}
	}
}

// strike lets a blow fall now.
func (m *mover) strike(b *block, blow blow) {
	if b.next() == never {
		b.searchPhase = float64(m.draws.Float64() * m.planner.SearchEvery.Seconds())
	}
	z := &m.hazards[blow.hazard]
	until := b.now + seconds(dist.Draw(z.Length, &m.draws))
	if z.Picks > 0 {
		m.burst(b, blow, until)
	} else {
		m.strikeUnit(b, blow, until)
	}
	m.settle(b)
}

func (m *mover) strikeUnit(b *block, blow blow, until float64) {
	var buffer [32]target
	z := &m.hazards[blow.hazard]
	targets := slices.DeleteFunc(m.targets(b, blow.hazard, buffer[:0]), func(t target) bool { return t.hits != blow.hits })
	unit := targets[m.draws.Below(uint64(len(targets)))].unit
	reach := m.reach(b, z)
	company := min(1, float64(m.planner.Width-b.unavailable)*reach/float64(blow.hits))
	for i := range b.replicas {
		r := &b.replicas[i]
		if z.isExposed(r) && z.unitOf[r.DataNode] == unit {
			r.suffer(z.Harm, reach, company)
			company = 1 // the others are lost for the same reason
		}
	}
	m.begin(b, outage{blow.hazard, unit, until})
}

func (m *mover) burst(b *block, blow blow, until float64) {
	z := &m.hazards[blow.hazard]
	var exposed []int
	for i := range b.replicas {
		if z.isExposed(&b.replicas[i]) {
			exposed = append(exposed, i)
		}
	}
	others := z.Pool - len(exposed)
	picks := z.Picks - blow.hits
	if m.watchesAll && m.closes(z.Harm) {
		for _, node := range z.Units[0] {
			if slices.ContainsFunc(exposed, func(i int) bool { return b.replicas[i].DataNode == node }) {
				continue
			}
			if m.draws.Below(uint64(others)) < uint64(picks) {
				m.begin(b, outage{blow.hazard, int32(node), until})
				picks--
			}
			others--
		}
	}
	for hit := range blow.hits {
		at := int(m.draws.Below(uint64(len(exposed))))
		r := &b.replicas[exposed[at]]
		exposed = slices.Delete(exposed, at, at+1)
		left := max(1, m.planner.Width-b.unavailable-hit)
		r.suffer(z.Harm, z.reach, min(1, float64(left)*z.reach/float64(hit+1)))
		m.begin(b, outage{blow.hazard, int32(r.DataNode), until})
	}
}

// reach draws the share of all replicas that a fault affects which strikes this block. A block is
// more likely on a full DataNode. The fills of a larger unit even out.
func (m *mover) reach(b *block, z *hazard) float64 {
	if len(z.Units[0]) > 1 {
		return z.reach
	}
	return z.reach * m.fills.ofHolder(b.now, &m.draws)
}

// suffer notes a fault. If the replica's DataNode is down already, the earlier fault stays the reason.
func (r *replica) suffer(harm Harm, reach, company float64) {
	r.wiped = r.wiped || harm != Silences
	if !r.down {
		r.reach, r.company = reach, company
	}
}

// begin notes an outage. That of a disk matters only if it takes away a target of repairs.
func (m *mover) begin(b *block, o outage) {
	harm := m.hazards[o.hazard].Harm
	if harm != FailsDisk || m.watchesAll && m.closes(harm) {
		b.outages = append(b.outages, o)
	}
}
