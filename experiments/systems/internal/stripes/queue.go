package stripes

import (
	"slices"
	"sort"

	"nines/sim"
	"nines/sim/dist"
)

// queue stands for all other blocks that need repair. It is the one part of the protocol that is
// modelled and not run, so every wait in it carries a doubt.
type queue struct {
	blocks, width float64
	usual         int // the NameNode's queue for a block that lacks one replica

	// The DataNode that is to get a fragment rebuilds it. Where racks are few, that must often be
	// one in the rack of the lost fragment, so this rack does the work for a share of the blocks.
	fleet, rack, rackMates crew // the last is a rack without the DataNode that is struck
	confined               float64

	busy     float64   // the share of the time in which the fleet repairs
	jobs     []float64 // for how long faults keep it busy: a sample of each hazard
	upTo     []float64 // the part of busy that is due to the jobs up to each one
	breaking float64   // the rate of the faults that end an order
	stalling float64   // see model.stalling
}

// busyMax is where the model ends, because it has not been compared with messages beyond.
const busyMax = 0.5

func (m *model) newQueue() queue {
	// These draws are part of the model, so the seed does not change them.
	draws := sim.NewKey(0, 0, "stripes.queue", sim.NoEntity).At(0, 0)
	q := queue{blocks: float64(m.planner.Blocks), width: float64(m.width)}
	q.usual, _ = m.planner.Queue(m.planner.Place(&draws)[1:])
	reads, confined := m.tryRepairs(&draws)
	rackSize := float64(m.machines) / float64(len(m.Racks))
	q.fleet, q.confined = m.newCrew(float64(m.machines), reads), confined
	q.rack, q.rackMates = m.newCrew(rackSize, reads), m.newCrew(max(1, rackSize-1), reads)
	parties := 2.0 // a copy needs its source and its target, but a rebuild finds other sources
	if m.planner.Coded {
		parties = 1
	}
	const jobsPerHazard = 1024
	for i := range m.hazards {
		z := &m.hazards[i]
		q.breaking += float64(z.strikes * z.reach * parties)
		for range jobsPerHazard {
			job := q.batch(z.reach) / q.fleet.drain
			if z.Harm == Silences { // what is left when the DataNodes return is dropped
				job = min(job, max(0, seconds(dist.Draw(z.Length, &draws))-m.detection()))
			}
			q.busy += float64(z.strikes*job) / jobsPerHazard
			q.jobs, q.upTo = append(q.jobs, job), append(q.upTo, q.busy)
		}
	}
	q.stalling = m.stalling(&q)
	return q
}

// tryRepairs asks the planner how many replicas the repair of one reads, and for which share of
// the fragments it insists on the same rack.
func (m *model) tryRepairs(draws *sim.Stream) (reads int, confined float64) {
	const blocks, tries = 256, 8
	total := 0
	for i := range blocks {
		layout := m.planner.Place(draws)
		lost := layout[i%len(layout)]
		survivors := slices.Delete(layout, i%len(layout), i%len(layout)+1)
		_, waits := m.planner.Queue(survivors)
		if !waits {
			return 1, 0
		}
		stays := m.planner.Coded && len(m.Racks) > 1
		for range tries {
			targets, read := m.planner.Order(survivors, nil, draws)
			total, stays = total+read, stays && m.rackOf(targets[0].DataNode) == m.rackOf(lost.DataNode)
		}
		if stays {
			confined += 1.0 / blocks
		}
	}
	return (total + blocks*tries/2) / (blocks * tries), confined
}

func (m *model) rackOf(dataNode int) (rack int) {
	for dataNode >= m.Racks[rack] {
		dataNode, rack = dataNode-m.Racks[rack], rack+1
	}
	return rack
}

// breaks returns the chance that a fault ends an order within some time.
func (q *queue) breaks(within float64) float64 { return dist.ChanceOf(float64(q.breaking * within)) }

// background draws how long a block waits for what other faults have left. As in an M/G/1 queue,
// that is the rests of a geometric number of jobs.
func (q *queue) background(draws *sim.Stream) (wait float64) {
	for draws.Float64() < q.busy {
		job := q.jobs[sort.SearchFloat64s(q.upTo, draws.Float64()*q.busy)]
		wait += float64(draws.Float64() * job)
	}
	return wait
}

// repeatedOrders tells whether an order of some fault's blocks takes so long that the NameNode gives it
// again, and whether the repetitions then take streams that other blocks need.
func (m *model) repeatedOrders() (repeated, crowding bool) {
	c := &m.queue.fleet
	for i := range m.hazards {
		if !m.startsRepairs(&m.hazards[i]) {
			continue
		}
		batch := m.queue.batch(m.hazards[i].reach)
		orders := (c.held(batch) + c.copyingAmong(batch)) / m.expiry()
		repeated, crowding = repeated || orders > 1, crowding || orders > 1 && batch*orders > c.streams
	}
	return repeated, crowding
}

// startsRepairs tells whether a hazard can make the NameNode order a replica.
func (m *model) startsRepairs(z *hazard) bool {
	outlasts := seconds(dist.Largest(z.Length)) > (m.planner.DeadAfter - m.Heartbeat).Seconds()
	hasRedundancy, hasSpare := m.width > m.data, m.machines > m.width
	return hasRedundancy && (z.Harm != Silences || outlasts && hasSpare)
}

// expiry returns the mean time until the NameNode gives up an order. It checks once in each time-out.
func (m *model) expiry() float64 { return m.CopyTimeout.Seconds() * 3 / 2 }

// detection returns the mean time until the NameNode gives up a silent DataNode.
func (m *model) detection() float64 {
	return m.planner.DeadAfter.Seconds() + m.planner.SearchEvery.Seconds()/2
}

// reachMax stands for a fault that leaves no DataNodes to repair with.
const reachMax = 0.9

// batch returns how many blocks need repair after a fault that reaches a share of all replicas.
// It is raised by the share of the fleet that cannot help.
func (q *queue) batch(reach float64) float64 {
	return q.blocks * min(1, q.width*reach) / (1 - min(reach, reachMax))
}

// copiedWithin returns how much fuller the DataNodes that get the replicas of dead ones become in
// some time, in mean fills. The confined replicas of a part of a rack all go to the rest of it.
func (q *queue) copiedWithin(dead, reach float64) float64 {
	reach = min(reach, reachMax)
	gain, struck := reach/(1-reach), float64(reach*q.fleet.machines)
	if struck < q.rackMates.machines {
		gain = float64((1-q.confined)*gain) + q.confined*struck/q.rackMates.machines
	}
	return q.repairedWithin(dead, reach) * gain
}

// repairedWithin returns which share of the replicas of dead DataNodes is repaired in some time.
func (q *queue) repairedWithin(dead, reach float64) float64 {
	return min(1, dead*q.fleet.drain/q.batch(reach))
}
