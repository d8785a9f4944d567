package stripes

import (
	"slices"

	"nines/nodes/storage/hdfs"
	"nines/sim"
)

// layouts draws fresh layouts, and ranks them by their crowding: the most replicas in one failure
// domain. Crowded layouts are rare and can cause most outages, so each crowding is sampled by itself.
type layouts struct {
	domains [][]int // the parts of the fleet that a fault strikes at once, or to which it is limited
	of      [][]int // by DataNode: its domains
	counts  []int   // by domain; all 0 between calls

	least int // crowding; layouts with less are sampled with these

	// ages tells that it matters where replicas are, so that repairs can make a layout better or worse.
	ages bool
	// subsets[k] is the mean number of sets of k replicas within one domain, if they are placed at random.
	subsets []float64
}

func (m *model) newLayouts() layouts {
	l := layouts{of: make([][]int, m.machines)}
	for i := range m.hazards {
		z := &m.hazards[i]
		l.ages = l.ages || slices.Contains(z.unitOf, spared)
		for _, unit := range z.Units {
			l.add(unit)
		}
		l.add(slices.Sorted(slices.Values(slices.Concat(z.Units...))))
	}
	l.counts = make([]int, len(l.domains))
	l.ages = l.ages || len(l.domains) > 0
	if m.Placement != hdfs.Random || len(l.domains) == 0 {
		return l
	}
	for k := 0; k <= m.width; k++ {
		mean := 0.0
		for _, domain := range l.domains {
			mean += float64(choose(m.width, k) * within(k, len(domain), m.machines))
		}
		if mean > 0 {
			l.subsets = append(l.subsets, mean)
		}
	}
	return l
}

// survey looks at many new layouts, notes their least crowding, and tells whether all that matter
// can be sampled. A rule spreads replicas over racks, so over larger domains their crowding is left
// to chance. Unless that can be tilted, a fatal crowding must be common enough to be drawn, or
// the greatest that is drawn must be too common for the tail of a distribution.
func (l *layouts) survey(m *model) (isCovered bool) {
	const blocks = 4 * freshLayouts
	const fatalMin, greatestMin = blocks / freshLayouts, blocks / 5 // one in each batch; a fifth of all
	draws := sim.NewKey(0, 0, "stripes.layouts", sim.NoEntity).At(0, 0)
	counts := make([]int, m.width+1)
	for range blocks {
		counts[l.crowding(newBlock(m.planner.Place(&draws)))]++
	}
	l.least = slices.IndexFunc(counts, func(count int) bool { return count > 0 })
	fatal, greatest := 0, 0
	for crowding, count := range counts {
		if count > 0 {
			greatest = count
		}
		if crowding > m.width-m.data {
			fatal += count
		}
	}
	spansRacks := slices.ContainsFunc(l.domains, func(domain []int) bool { return m.rackOf(domain[0]) != m.rackOf(domain[len(domain)-1]) })
	return !spansRacks || l.subsets != nil || fatal >= fatalMin || greatest >= greatestMin
}

func (l *layouts) add(unit []int) {
	isKnown := slices.ContainsFunc(l.of[unit[0]], func(domain int) bool { return slices.Equal(l.domains[domain], unit) })
	if len(unit) == 1 || len(unit) == len(l.of) || isKnown {
		return
	}
	for _, node := range unit {
		l.of[node] = append(l.of[node], len(l.domains))
	}
	l.domains = append(l.domains, unit)
}

// eachCount tells how many replicas each domain has, if it has any.
func (l *layouts) eachCount(b *block, tell func(count int)) {
	for _, r := range b.replicas {
		for _, domain := range l.of[r.DataNode] {
			l.counts[domain]++
		}
	}
	for _, r := range b.replicas {
		for _, domain := range l.of[r.DataNode] {
			if l.counts[domain] > 0 {
				tell(l.counts[domain])
				l.counts[domain] = 0
			}
		}
	}
}

func (l *layouts) crowding(b *block) (most int) {
	l.eachCount(b, func(count int) { most = max(most, count) })
	return most
}

// fresh returns a new block, and its weight among all that this function returns.
func (l *layouts) fresh(m *mover) (b *block, weight float64) {
	m.showOutages(&block{})
	b = newBlock(m.planner.Place(&m.draws))
	if l.subsets == nil {
		return b, 1
	}
	// Random placement is uniform, so it can be tilted by a known factor: k replicas are forced into
	// one domain, with each k equally often. The weight is that of the whole mixture.
	l.force(m, b, int(m.draws.Below(uint64(len(l.subsets)))))
	tilt := 1.0 // of k = 0
	l.eachCount(b, func(count int) {
		for k := 1; k <= count; k++ {
			tilt += choose(count, k) / l.subsets[k]
		}
	})
	return b, float64(len(l.subsets)) / tilt
}

// force draws a uniform layout under the condition that k given replicas share a domain.
func (l *layouts) force(m *mover, b *block, k int) {
	weights, total := make([]float64, len(l.domains)), 0.0
	for i, domain := range l.domains {
		weights[i] = within(k, len(domain), m.machines)
		total += weights[i]
	}
	domain := l.domains[pick(weights, total, &m.draws)]
	var nodes []int
	for len(nodes) < len(b.replicas) {
		node := int(m.draws.Below(uint64(m.machines)))
		if len(nodes) < k {
			node = domain[m.draws.Below(uint64(len(domain)))]
		}
		if !slices.Contains(nodes, node) {
			nodes = append(nodes, node)
		}
	}
	for i := range b.replicas {
		at := int(m.draws.Below(uint64(len(nodes))))
		b.replicas[i].DataNode = nodes[at]
		nodes = slices.Delete(nodes, at, at+1)
	}
}
