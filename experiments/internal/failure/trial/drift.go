package trial

import (
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/failure/modes"
	"nines/sim"
	"nines/sim/dist"
)

// The pods that a dead zone has driven out stay where they are, until a release spreads them
// again. So the next dead zone may take them all.

func drifts(w *experiments.World) bool {
	return slices.ContainsFunc(w.Systems, func(b experiments.Built) bool {
		d, ok := b.Instance.(experiments.Drifting)
		return ok && d.Drifts()
	})
}

// moveProcesses leaves the processes where drawn earlier incidents would have. That takes no time.
func (w *watch) moveProcesses() {
	const (
		fewTimes = 4  // the rarest risk comes on average, so that 98% of the trials have had it
		drawnMax = 60 // incidents for each of these, so that a very rare risk does not make all trials costly
	)
	if !w.stage.drifts {
		return
	}
	risks := slices.DeleteFunc(slices.Clone(w.stage.Risks), func(r *modes.Risk) bool {
		losesMachines := r.Kind.Cuts || r.Kind.Downs && r.Kind.Machinewide
		return !r.Kind.Moves && !losesMachines
	})
	var all, rarest float64
	for i, r := range risks {
		all += r.PerYear
		if i == 0 || r.PerYear < rarest {
			rarest = r.PerYear
		}
	}
	if all == 0 {
		return
	}
	draws := w.world.Engine.Key("year.drift", sim.NoEntity).At(0, 0)
	for range dist.Saturate(float64(fewTimes * min(all/rarest, drawnMax))) {
		at, i := float64(draws.Float64()*all), 0
		for ; i < len(risks)-1 && at >= risks[i].PerYear; i++ {
			at -= risks[i].PerYear
		}
		r, number := risks[i], earlierNumber(&draws)
		for n, b := range w.stage.Draw(r, int64(draws.Below(uint64(r.Sources))), 0, &draws).Blows {
			w.world.Rehearse(b, number+uint64(n))
		}
	}
}

// awaitProcesses lets those come back that an earlier incident has hit besides a leader.
func (w *watch) awaitProcesses() {
	for began := w.now(); w.err == nil && w.now().Sub(began) < reactionsToRest*w.stage.reacts && w.prospect(0).Short; {
		w.advance(time.Second)
	}
}
