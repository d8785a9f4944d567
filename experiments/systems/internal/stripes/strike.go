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

// targets lists the units of a hazard that are followed, and can be struck now. The result is valid
// until the next call.
func (m *mover) targets(b *block, hazard int) []target {
	z, targets := &m.hazards[hazard], m.aimed[:0]
	if m.followsAll(z) {
		for unit := range z.Units {
			targets = append(targets, target{unit: int32(unit)})
			m.place[unit] = len(targets)
		}
	}
	for i := range b.replicas {
		if !z.isExposed(&b.replicas[i]) {
			continue
		}
		unit := z.unitOf[b.replicas[i].DataNode]
		if m.place[unit] == 0 {
			targets = append(targets, target{unit: unit})
			m.place[unit] = len(targets)
		}
		targets[m.place[unit]-1].hits++
	}
	for _, o := range b.outages {
		if o.hazard == hazard && !z.Overlaps { // it waits for its repair
			m.place[o.unit] = 0
		}
	}
	m.aimed = targets[:0]
	for _, t := range targets {
		if m.place[t.unit] > 0 {
			m.aimed, m.place[t.unit] = append(m.aimed, t), 0
		}
	}
	return m.aimed
}

// blows lists the faults that can come next, and returns their total rate.
func (m *mover) blows(b *block, blows []blow) (_ []blow, total float64) {
	for i := range m.hazards {
		switch z := &m.hazards[i]; {
		case z.Picks > 0:
			blows = m.burstBlows(b, i, blows)
		case z.Hits > 0:
			blows = m.shockBlows(b, i, blows)
		default:
			blows = m.unitBlows(b, i, blows)
		}
	}
	for _, one := range blows {
		total += one.rate
	}
	return blows, total
}

// unitBlows has one blow for all units that hold equally many replicas.
func (m *mover) unitBlows(b *block, hazard int, blows []blow) []blow {
	first, rate := len(blows), m.hazards[hazard].rate
	for _, t := range m.targets(b, hazard) {
		at := first
		for at < len(blows) && blows[at].hits != t.hits {
			at++
		}
		if at == len(blows) {
			blows = append(blows, blow{hazard: hazard, hits: t.hits})
		}
		blows[at].rate += rate
	}
	return blows
}

// awaitsRepair tells whether a burst or a shock cannot strike, because its last strike is in force.
func (m *mover) awaitsRepair(b *block, hazard int) bool {
	return !m.hazards[hazard].Overlaps && slices.ContainsFunc(b.outages, func(o outage) bool { return o.hazard == hazard })
}

func (m *mover) burstBlows(b *block, hazard int, blows []blow) []blow {
	z, exposed := &m.hazards[hazard], 0
	if m.awaitsRepair(b, hazard) {
		return blows
	}
	rate := z.strikes // a burst that misses the block also delays the next
	if m.followsAll(z) {
		rate = z.rate
	}
	for i := range b.replicas {
		if z.isExposed(&b.replicas[i]) {
			exposed++
		}
	}
	for hits, chance := range z.hitChances(exposed) {
		if chance > 0 && (hits > 0 || m.followsAll(z)) {
			blows = append(blows, blow{hazard, hits, rate * chance})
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
	switch {
	case z.Picks > 0:
		m.burst(b, blow, until)
	case z.Hits > 0:
		m.shock(b, blow, until)
	default:
		m.strikeUnit(b, blow, until)
	}
	m.settle(b)
}

func (m *mover) strikeUnit(b *block, blow blow, until float64) {
	z := &m.hazards[blow.hazard]
	targets := slices.DeleteFunc(m.targets(b, blow.hazard), func(t target) bool { return t.hits != blow.hits })
	unit := targets[m.draws.Below(uint64(len(targets)))].unit
	why := m.cause(b, z, z.reach, 1)
	why.company /= float64(blow.hits)
	m.takeOut(b, outage{blow.hazard, unit, until}, &why)
}

// takeOut lets all replicas of a unit suffer, and begins its outage.
func (m *mover) takeOut(b *block, o outage, why *cause) {
	z := &m.hazards[o.hazard]
	for i := range b.replicas {
		r := &b.replicas[i]
		if z.isExposed(r) && z.unitOf[r.DataNode] == o.unit {
			r.suffer(z.Harm, why)
		}
	}
	m.begin(b, o)
}

func (m *mover) burst(b *block, blow blow, until float64) {
	z := &m.hazards[blow.hazard]
	var exposed []int
	for i := range b.replicas {
		if z.isExposed(&b.replicas[i]) {
			exposed = append(exposed, i)
		}
	}
	if m.followsAll(z) {
		m.burstElsewhere(b, blow, exposed, until)
	}
	why := m.cause(b, z, z.reach, float64(z.Picks))
	why.company = power(why.company, blow.hits)
	for range blow.hits {
		at := int(m.draws.Below(uint64(len(exposed))))
		r := &b.replicas[exposed[at]]
		exposed = slices.Delete(exposed, at, at+1)
		r.suffer(z.Harm, &why)
		m.begin(b, outage{blow.hazard, int32(r.DataNode), until})
	}
}

// burstElsewhere spreads the rest of a burst over the DataNodes that have none of the exposed replicas.
func (m *mover) burstElsewhere(b *block, blow blow, exposed []int, until float64) {
	z := &m.hazards[blow.hazard]
	others, picks := int(z.Pool)-len(exposed), int(z.Picks)-blow.hits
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

// cause draws what a fault that hits one replica of a block does to the others, if it has some reach
// and takes out so many units or picks. A block is more likely on a full DataNode. The fills of
// several even out.
func (m *mover) cause(b *block, z *hazard, reach, taken float64) cause {
	why, isSingle := cause{reach: reach}, len(z.Units[0]) == 1
	isAlone := z.Hits == 0 || taken < 2
	if isSingle && isAlone {
		why.reach *= m.fills.ofHolder(b.now, &m.draws)
	}
	why.company = min(1, float64(max(1, m.width-b.unavailable))*why.reach)
	why.batch = m.queue.batch(why.reach)
	sparesRacks := isSingle || z.Picks > 0
	if sparesRacks && m.draws.Float64() < m.queue.confined {
		why.confined = m.queue.confined * why.batch / min(taken, float64(len(m.Racks)))
		why.crew = &m.queue.rackMates
		returnsEarly := z.Harm != Silences && seconds(z.Length.Mean()) < why.confined/why.crew.drain/2
		if returnsEarly || !m.closes(z.Harm) { // the struck DataNode helps
			why.crew = &m.queue.rack
		}
	}
	return why
}

// suffer notes a fault. If the replica's DataNode is down already, the earlier fault stays the reason.
func (r *replica) suffer(harm Harm, why *cause) {
	r.wiped = r.wiped || harm != Silences
	if !r.down {
		r.cause, *why = *why, cause{reach: why.reach, company: 1}
	}
}

// begin notes an outage, if it matters.
func (m *mover) begin(b *block, o outage) {
	if m.notesOutages(&m.hazards[o.hazard]) {
		b.outages = append(b.outages, o)
	}
}
