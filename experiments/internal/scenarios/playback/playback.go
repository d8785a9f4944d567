package playback

import (
	"time"

	"nines/experiments/document"
	"nines/sim"
)

// Log is the machines of a fleet that had outages. Times count from the start of the log, and of a run.
type Log struct {
	Machines []Machine
	Length   time.Duration // no outage ends later
	Mean     float64       // the length of an outage, in nanoseconds
}

// NewLog returns the log of some machines.
func NewLog(machines []Machine, length time.Duration) *Log {
	sum, count := 0.0, 0
	for _, m := range machines {
		for _, o := range m.Outages {
			sum += float64(o.Up - o.Down)
		}
		count += len(m.Outages)
	}
	return &Log{Machines: machines, Length: length, Mean: sum / float64(max(1, count))}
}

// Machine is the history of one machine.
type Machine struct {
	Name    string
	Outages []Outage // in order; they do not overlap
}

// Outage is a time in which a machine is down.
type Outage struct{ Down, Up time.Duration }

// Plan is how a fault plays a log. The variants and points of a study share the Log, so nobody may change it.
type Plan struct {
	*Log
	Fleet   int64          // at least len(Machines); the others never fail
	ByName  bool           // each of the Machines is a target, and the other targets never fail
	Written *document.Node // the value of the key
}

// Draw returns the outages of some targets, each of which has its own stream. They get distinct machines,
// as long as the fleet has enough. A further target changes nothing for those before it.
func (p *Plan) Draw(targets int, streamOf func(target int) sim.Stream) [][]Outage {
	all, taken := make([][]Outage, targets), make(map[uint64]bool)
	for i := range all {
		if int64(len(taken)) == p.Fleet {
			clear(taken)
		}
		draws := streamOf(i)
		machine := draws.Below(uint64(p.Fleet))
		for taken[machine] {
			machine = draws.Below(uint64(p.Fleet))
		}
		taken[machine] = true
		if machine < uint64(len(p.Machines)) {
			all[i] = p.Machines[machine].Outages
		}
	}
	return all
}

// Expected returns how many outages a machine of the fleet begins before some time, on average.
func (p *Plan) Expected(end time.Duration) float64 {
	count := 0
	for _, m := range p.Machines {
		for _, o := range m.Outages {
			if o.Down < end {
				count++
			}
		}
	}
	return float64(count) / float64(p.Fleet)
}
