package stripes

import (
	"math"
	"sort"

	"nines/nodes/storage/hdfs"
	"nines/sim"
	"nines/sim/dist"
)

// queue stands for all other blocks that need repair. It is the one part of the protocol that is
// modelled and not run, so every wait in it carries a doubt.
type queue struct {
	blocks, width float64
	copying       float64 // the time of one repair in an idle fleet
	drain         float64 // blocks that the fleet repairs in a second
	handedOut     float64 // orders that the DataNodes hold while it does
	usual         int     // the queue of a block that lacks one replica

	busy  float64   // the share of the time in which the fleet repairs
	jobs  []float64 // for how long faults keep it busy: a sample of each hazard
	upTo  []float64 // the part of busy that is due to the jobs up to each one
	doubt float64   // the factor by which a real wait may differ
}

func (m *model) newQueue() queue {
	q := queue{blocks: float64(m.planner.Blocks), width: float64(m.planner.Width)}
	// These draws are part of the model, so the seed does not change them.
	draws := sim.NewKey(0, 0, "stripes.queue", sim.NoEntity).At(0, 0)
	survivors := m.planner.Place(&draws)[1:]
	q.usual, _ = m.planner.Queue(survivors)
	m.measureRepair(&q, m.reads(survivors, &draws))
	const jobsPerHazard = 1024
	for i := range m.hazards {
		z := &m.hazards[i]
		for range jobsPerHazard {
			job := q.batch(z.reach)
			if z.Harm == Silences { // what is left when the DataNodes return is dropped
				job = min(job, max(0, seconds(dist.Draw(z.Length, &draws))-m.detection()))
			}
			q.busy += float64(z.strikes * job / jobsPerHazard)
			q.jobs, q.upTo = append(q.jobs, job), append(q.upTo, q.busy)
		}
	}
	q.doubt = idleDoubt / (1 - min(q.busy, busyMax))
	return q
}

const (
	idleDoubt = 1.3
	busyMax   = 0.5
)

// reads returns how many replicas the repair of one reads.
func (m *model) reads(survivors []hdfs.Replica, draws *sim.Stream) float64 {
	_, waits := m.planner.Queue(survivors)
	if !waits {
		return 1
	}
	_, reads := m.planner.Order(survivors, nil, draws)
	return float64(max(1, reads))
}

// measureRepair computes how fast a fleet repairs.
func (m *model) measureRepair(q *queue, reads float64) {
	size, beat := float64(m.planner.ReplicaBytes), m.Heartbeat.Seconds()
	disk, card := float64(m.DiskSpeed), float64(m.CardSpeed)
	speed := min(disk, card)
	if m.CopySpeed > 0 {
		speed = min(speed, float64(m.CopySpeed))
	}
	q.copying = size / speed
	if m.planner.Coded { // it reads all sources at once, and then writes
		q.copying += size / min(speed, card/reads)
	}
	// A DataNode gets orders only with its heartbeats, and its disks read and write all bytes.
	bySlots := float64(m.Streams) / (beat * math.Ceil(q.copying/beat))
	byRounds := float64(m.Work) / beat
	byBytes := min(float64(m.Disks)*disk/(reads+1), card/reads) / size
	q.drain = float64(m.machines) * min(bySlots, byRounds, byBytes)
	q.handedOut = 2 * float64(m.Streams) * float64(m.machines)
}

// batch returns how long the fleet needs to repair a share of all replicas.
func (q *queue) batch(reach float64) float64 { return q.blocks * min(1, q.width*reach) / q.drain }

// isUsual tells whether the blocks of a queue overtake nobody.
func (q *queue) isUsual(queue int) bool { return queue >= q.usual }

// wait draws how long a block stays in a queue. It is at a random place among a share of all
// blocks. In the usual queue it also waits for what earlier faults have left, as in an M/G/1
// queue: for the rests of a geometric number of jobs.
func (q *queue) wait(company float64, isUsual bool, draws *sim.Stream) float64 {
	wait := draws.Float64() * company * q.blocks / q.drain
	for isUsual && draws.Float64() < min(q.busy, busyMax) {
		job := q.jobs[sort.SearchFloat64s(q.upTo, draws.Float64()*q.busy)]
		wait += float64(draws.Float64() * job)
	}
	return wait
}

// contention returns how much longer an order takes because DataNodes hold others, which no
// priority overtakes.
func (q *queue) contention(company float64) float64 {
	return min(company*q.blocks, q.handedOut) / q.drain
}

// copiedWithin returns how much fuller the other DataNodes get, in mean fills, while some that
// have a share of all replicas are dead.
func (q *queue) copiedWithin(dead, reach float64) float64 {
	const reachMax = 0.9
	reach = min(reach, reachMax)
	return min(1, dead/q.batch(reach)) * reach / (1 - reach)
}

// detection returns the mean time until the NameNode gives up a silent DataNode.
func (m *model) detection() float64 {
	return m.planner.DeadAfter.Seconds() + m.planner.SearchEvery.Seconds()/2
}
