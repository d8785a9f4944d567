package trial

import (
	"strings"

	"nines/experiments/internal/failure/modes"
	"nines/experiments/internal/failure/placement"
	"nines/experiments/internal/failure/steady"
	"nines/sim"
)

// surveyNodes describes the shared nodes, with as many pods as the peak of the load needs.
func (s *Stage) surveyNodes() error {
	if !s.sharesNodes {
		return nil
	}
	w := s.newWatch(0, steady.Effort{}, s.trialMax())
	w.hour = atPeak
	w.open()
	w.scaleToLoad()
	w.warm()
	s.cluster = placement.Survey(w.world, s.Scenario.Faults)
	o, err := w.close()
	s.Did(o.Events)
	return tooLarge("the time without faults", err)
}

// findLayouts finds where the risks leave the pods on shared nodes, and divides their classes by that.
func (s *Stage) findLayouts() {
	if s.cluster == nil {
		return
	}
	history := s.cluster.Replay(&s.Drawer, s.Risks, s.Seed)
	s.layouts = history.Sample()
	for _, r := range s.Risks {
		r.Divided = history.Divide(r)
	}
}

// arrangePods gives the world a layout, or without one that of a random instant of the year.
func (w *watch) arrangePods(l modes.Layout) {
	if all := w.stage.layouts; l == nil && all != nil {
		draws := w.world.Engine.Key("year.layout", sim.NoEntity).At(0, 0)
		l = all[draws.Below(uint64(len(all)))]
	}
	placement.Arrange(w.world, l)
}

// isNodePool tells whether a system has the nodes of some deployment. It is no bottleneck, because
// all queues are those of its guests.
func (s *Stage) isNodePool(system string) bool {
	for _, p := range s.staged.Systems {
		if pool, _, _ := strings.Cut(p.On, "."); pool == system && p.Scheduled() {
			return true
		}
	}
	return false
}
