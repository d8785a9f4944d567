package stripes

import (
	"slices"
	"time"

	"nines/experiments/stats"
	"nines/nodes/storage/hdfs"
	"nines/sim"
	"nines/sim/dist"
)

// Fleet is a cluster of DataNodes and its faults.
type Fleet struct {
	hdfs.Options
	Racks     []int // their DataNodes, which are counted from 0 in this order
	Disks     int64 // of each DataNode
	DiskSpeed int64 // bytes a second
	CardSpeed int64
	Hazards   []Hazard

	// From and To are the measured part of the fleet's life, which begins with fresh layouts.
	From, To time.Duration
}

// Hazard is a fault that arrives at a constant rate.
type Hazard struct {
	Harm Harm
	// Units are disjoint sets of DataNodes, each in ascending order. Each unit is struck by itself, and as a whole.
	// If disks fail, a unit is one DataNode, and each of its disks is struck by itself.
	Units [][]int
	// Picks, if not 0, makes the fault a burst: it strikes so many of Pool machines or disks,
	// drawn anew each time. There is then one unit, with the DataNodes of the pool.
	Picks, Pool int64
	// Hits, if not 0, makes the fault a shock: all units share one schedule, and a strike hits each unit,
	// or each of its disks, with this probability.
	Hits float64

	Gap float64 // the mean time before it strikes a unit, in nanoseconds; it may exceed the clock
	// Overlaps tells that the next gap begins with a strike. Otherwise it begins with the repair.
	Overlaps bool
	Length   dist.Distribution
}

// Harm is what a fault does to the replicas that it strikes.
type Harm uint8

const (
	Silences  Harm = iota // the DataNode does not answer, and returns with its replicas
	Wipes                 // the DataNode does not answer, and returns empty
	FailsDisk             // the DataNode reports that the replicas of one disk are gone
)

// hazard is a Hazard in the form in which the model uses it. All its times are seconds.
type hazard struct {
	Hazard
	rate    float64     // of one unit or disk
	unitOf  []int32     // by DataNode; spared if the hazard does not strike it
	reach   float64     // the share of all replicas that one strike affects, on average
	strikes float64     // a second, in the whole fleet
	down    float64     // the chance that a unit or disk suffers from it; see unwritable
	hits    [][]float64 // of a burst: the chances of 0, 1, ... hits, by the number of exposed replicas

	units, unitReach float64 // of a shock: how many units or disks it can hit, and the reach of one
}

const spared = -1

// model is a fleet with what follows from it. It belongs to one estimate.
type model struct {
	*Fleet
	planner     *hdfs.Planner
	machines    int
	width, data int // see hdfs.Planner
	hazards     []hazard
	queue       queue
	from, to    float64

	// watchesAll tells that the faults of all DataNodes are followed, and not only those of the
	// block's holders. That matters where a repair may find no DataNode to go to.
	watchesAll bool
}

func newModel(f *Fleet) *model {
	// With more DataNodes than these to spare, the block becomes unreadable long before they are all down.
	const sparesMin = 4
	m := &model{Fleet: f, planner: hdfs.NewPlanner(f.Options, f.Racks), from: f.From.Seconds(), to: f.To.Seconds()}
	m.width, m.data = int(m.planner.Width), int(m.planner.Data)
	for _, size := range f.Racks {
		m.machines += size
	}
	m.watchesAll = m.machines-m.width <= max(sparesMin, m.width)
	for _, h := range f.Hazards {
		m.hazards = append(m.hazards, m.prepare(h))
	}
	m.queue = m.newQueue()
	return m
}

func (m *model) prepare(h Hazard) hazard {
	z := hazard{Hazard: h, rate: 1 / seconds(h.Gap), unitOf: slices.Repeat([]int32{spared}, m.machines)}
	targeted := 0
	for unit, members := range h.Units {
		targeted += len(members)
		for _, node := range members {
			z.unitOf[node] = int32(unit)
		}
	}
	share, units := float64(targeted)/float64(m.machines), float64(len(h.Units))
	switch {
	case h.Picks > 0:
		z.reach = share * float64(h.Picks) / float64(h.Pool)
	case h.Harm == FailsDisk:
		units *= float64(m.Disks)
		z.reach = share / units
	default:
		z.reach = share / units
	}
	z.strikes, z.down = units*z.rate, z.inForce()
	if !h.Overlaps {
		z.strikes *= 1 - z.inForce()
	}
	if h.Hits > 0 {
		z.gather(units)
	}
	return z
}

// inForce returns the share of the time in which a unit suffers from a hazard.
func (z *hazard) inForce() float64 {
	load := z.load()
	if z.Overlaps {
		return dist.ChanceOf(load)
	}
	return load / (1 + load)
}

// load returns the mean length of a strike over the mean gap.
func (z *hazard) load() float64 { return float64(z.rate * seconds(z.Length.Mean())) }

// closes tells whether a harm keeps a DataNode from taking new replicas.
func (m *model) closes(h Harm) bool { return h != FailsDisk || m.Disks == 1 }

// followsAll tells whether a hazard is followed also where it misses the block.
func (m *model) followsAll(z *hazard) bool { return m.watchesAll && m.closes(z.Harm) }

// notesOutages tells whether the length of a strike matters. That of a disk does only if it takes away a
// target of repairs.
func (m *model) notesOutages(z *hazard) bool { return z.Harm != FailsDisk || m.followsAll(z) }

// hasRareLengths tells whether much of a hazard's downtime comes from strikes that are too rare to be
// drawn. Histories take lengths as they come, so they would miss it without any sign.
func (m *model) hasRareLengths(z hazard) bool {
	// A stratum has about a thousand histories in a batch, so it seldom draws the longest thousandth.
	// The limit lies between lognormal lengths of sigma 2, whose intervals cover, and of 2.5.
	const count, commonShareMin = 32_000, 0.8
	const rare = count / 1000
	if !m.notesOutages(&z) {
		return false
	}
	draws, lengths := sim.NewKey(0, 0, "stripes.lengths", sim.NoEntity).At(0, 0), make([]float64, count)
	for i := range lengths {
		lengths[i] = dist.Draw(z.Length, &draws)
	}
	slices.Sort(lengths)
	return stats.Sum(lengths[:count-rare]) < commonShareMin*count*z.Length.Mean()
}
