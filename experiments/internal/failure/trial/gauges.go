package trial

import (
	"slices"
	"time"

	"nines/experiments"
	"nines/nodes"
	"nines/sim"
)

// gauges measure how busy the systems of a run are.
type gauges struct {
	factor float64 // the share of the load that is offered now
	sent   float64 // counted requests so far, by the rates

	usage, demand mark      // since which the load has been the real one; since which the state is the same
	perRequest    []float64 // by system: the seconds of a whole machine that a request takes; nil: not known yet
}

// mark is the work of the machines until an instant.
type mark struct {
	at     sim.Time
	sent   float64
	worked []time.Duration // by node
}

func (w *watch) mark() mark {
	m := mark{w.now(), w.sent, make([]time.Duration, w.world.Network.Endpoints())}
	for id := range m.worked {
		m.worked[id] = w.world.Cluster.Node(nodes.ID(id)).Worked()
	}
	return m
}

func (w *watch) restartGauges() {
	w.usage = w.mark()
	w.demand = w.usage
}

// processes returns those that can serve the requests of a system.
func processes(system experiments.Instance) []nodes.ID {
	if e, ok := system.(experiments.Elastic); ok {
		return slices.Concat(system.Members(), e.Spares())
	}
	return system.Members()
}

// worked returns the sum of the seconds for which the machines of a system were busy since a mark,
// and the sum of their squares.
func (w *watch) worked(system experiments.Instance, since mark) (sum, squares float64) {
	for _, id := range processes(system) {
		if int(id) < len(since.worked) {
			busy := max(0, w.world.Cluster.Node(id).Worked()-since.worked[id]).Seconds()
			sum, squares = sum+busy, squares+float64(busy*busy)
		}
	}
	return sum, squares
}

// utilisations returns that of the scarcest resource of each system. Machines count by their
// work, so that idle ones do not hide a busy one.
func (w *watch) utilisations() []float64 {
	all, length := make([]float64, len(w.world.Systems)), w.now().Sub(w.usage.at).Seconds()
	for i, built := range w.world.Systems {
		if sum, squares := w.worked(built.Instance, w.usage); sum > 0 && length > 0 {
			all[i] = squares / sum / length
		}
		for _, l := range w.world.Levels(built.Name, w.usage.at, w.stage.lag) {
			all[i] = max(all[i], l.Utilisation)
		}
	}
	return all
}

// isBusier tells whether a utilisation exceeds another by more than two windows of one state differ.
func isBusier(utilisation, than float64) bool {
	const factor, noise = 1.15, 0.02
	return utilisation > float64(factor*than)+noise
}
