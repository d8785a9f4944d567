package stripes

import (
	"math"

	"nines/sim"
	"nines/sim/dist"
)

// fills says how full DataNodes are, in mean fills, as the fleet ages. One block cannot know that,
// but it matters twice: the failure of a full DataNode makes a long queue, and the NameNode deletes
// a surplus from the fuller one. Nothing balances the fills, so they grow apart.
type fills struct {
	every     float64
	snapshots []snapshot
}

// snapshot has two samples of the fills at one time.
type snapshot struct {
	all     [fillSample]float64
	holders [fillSample]float64 // of the DataNodes that have a given replica, which tend to be fuller
}

const (
	fillSample    = 32 // DataNodes that stand for all
	fillSnapshots = 16
)

// newFills lets a sample of DataNodes live through the hazards.
func (m *model) newFills(draws *sim.Stream) fills {
	// After so many strikes between two snapshots, the spread of the fills no longer changes.
	const strikesMax = 16 * fillSample
	var now [fillSample]float64
	for i := range now { // uniform, with the variance of a Poisson count
		now[i] = max(0, 1+float64((draws.Float64()-0.5)*math.Sqrt(12/m.replicasPerDataNode())))
	}
	f := fills{every: m.to / fillSnapshots}
	rates, total := make([]float64, len(m.hazards)), 0.0
	for i := range m.hazards {
		z := &m.hazards[i]
		rates[i] = z.strikes * z.reach * fillSample * float64(m.parts(z))
		total += rates[i]
	}
	left := f.every / 2
	for range fillSnapshots {
		for range strikesMax {
			left += dist.Log(draws.Open01()) / total
			if left < 0 {
				break
			}
			m.spill(&now, &m.hazards[pick(rates, total, draws)], draws)
		}
		f.snapshots, left = append(f.snapshots, newSnapshot(now, draws)), f.every
	}
	return f
}

func (m *model) replicasPerDataNode() float64 {
	return max(1, float64(m.planner.Blocks)*float64(m.width)/float64(m.machines))
}

// parts returns in how many parts a hazard takes the replicas of a DataNode.
func (m *model) parts(z *hazard) int64 {
	if z.Harm == FailsDisk {
		return m.Disks
	}
	return 1
}

// spill strikes one DataNode, and spreads the replicas that are repaired over the others. If it
// returns with them, only the copies on emptier DataNodes stay.
func (m *model) spill(now *[fillSample]float64, z *hazard, draws *sim.Stream) {
	struck := int(draws.Below(fillSample))
	had := now[struck]
	repaired, missed := 1/float64(m.parts(z)), math.Inf(-1)
	if z.Harm == Silences {
		dead := seconds(dist.Draw(z.Length, draws)) - m.detection()
		if dead <= 0 {
			return
		}
		repaired, missed = m.queue.repairedWithin(dead, z.reach), m.queue.copiedWithin(dead, z.reach)
	}
	replicas := m.replicasPerDataNode()
	mean := float64(had * repaired / (fillSample - 1) * replicas)
	for other := range now {
		if other != struck && now[other]+missed < had {
			// Whole replicas move, which keeps few of them from ever evening out.
			each := min(now[struck], math.Floor(mean+draws.Float64())/replicas)
			now[other] += each
			now[struck] -= each
		}
	}
}

func newSnapshot(fills [fillSample]float64, draws *sim.Stream) snapshot {
	s, total := snapshot{all: fills}, 0.0
	for _, fill := range fills {
		total += fill
	}
	for i := range s.holders {
		s.holders[i] = fills[pickAt(fills[:], (float64(i)+draws.Float64())*total/fillSample)]
	}
	return s
}

func (f *fills) at(age float64) *snapshot {
	return &f.snapshots[min(floor(age/f.every), fillSnapshots-1)]
}

// ofHolder draws the fill of a DataNode that has a given replica.
func (f *fills) ofHolder(age float64, draws *sim.Stream) float64 {
	return f.at(age).holders[draws.Below(fillSample)]
}

// used draws how full the NameNode finds the DataNode of a replica, in an arbitrary unit.
func (f *fills) used(r *replica, age float64, draws *sim.Stream) int64 {
	const unit, tieBreak = 1 << 30, 1 << 10 // equal draws must not favour either DataNode
	fill := f.at(age).all[draws.Below(fillSample)]
	if !r.rebuilt {
		fill = f.ofHolder(age, draws)
	}
	return dist.Saturate((fill-r.missed)*unit) + int64(draws.Below(tieBreak))
}
