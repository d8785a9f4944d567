package trial

import (
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/failure/steady"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/scenarios/circles"
	"nines/experiments/internal/scenarios/traits"
	"nines/experiments/internal/vocabulary/contract"
)

// An autoscaler would shrink a service under a thin load. So it is told of the work that the
// missing requests would have brought, at the cost of a request that was measured last.

const (
	// smoothRate is the least rate of requests at which their mean drives an autoscaler, and not their noise.
	smoothRate = 20
	// costRequests tell the cost of a request to about 5%, half the usual tolerance of an autoscaler.
	costRequests = 800
)

// findScalers finds the autoscalers that can be told so. Behind a cache, the cost of a request
// depends on the load.
func (s *Stage) findScalers(w *experiments.World) {
	var caches, scalers = []string(nil), []int(nil)
	for _, built := range w.Systems {
		if s.holdsCopies(built.Name) {
			caches = append(caches, built.Name)
		}
	}
	cached := s.behind(caches...)
	for i, built := range w.Systems {
		if a, ok := built.Instance.(contract.Autoscaled); ok && a.Autoscales() {
			if s.rate < smoothRate || slices.Contains(cached, built.Name) {
				return
			}
			scalers = append(scalers, i)
		}
	}
	s.scalers = scalers
}

func (s *Stage) holdsCopies(system string) bool {
	return traits.Of(s.Scenario.System(system).Options).HoldsCopies
}

// behind returns some systems, and all that these use.
func (s *Stage) behind(systems ...string) []string {
	return circles.Order(systems, func(name string) []string { return s.staged.System(name).Uses() })
}

func (w *watch) scaler(system int) contract.Autoscaled {
	return w.world.Systems[system].Instance.(contract.Autoscaled)
}

// suspendScaling lasts until scaleToLoad.
func (w *watch) suspendScaling() {
	for _, i := range w.stage.scalers {
		w.scaler(i).SuspendScaling()
	}
}

// scaleToLoad lets the autoscalers find their size for the load of the hour. It tells whether they have.
func (w *watch) scaleToLoad() (settled bool) {
	const look = 30 * time.Second
	if w.stage.scalers == nil {
		return true
	}
	began, most := w.now(), w.events()+w.waitWork()+w.stage.timerWork()
	w.learnCost()
	for !settled && w.err == nil && w.events() < most {
		w.thin(look)
		outlooks := w.world.Outlooks(began)
		settled = !slices.ContainsFunc(w.stage.scalers, func(i int) bool { return outlooks[i].Until > w.now() })
	}
	return settled
}

// awaitScaling is scaleToLoad for autoscalers that cannot be told of a thin load. The warm-up was
// measured at the peak, where they may have had nothing to remove.
func (w *watch) awaitScaling() {
	if !w.stage.rescales || w.stage.scalers != nil || w.hour == atPeak {
		return
	}
	pending := func(o judge.Prospect) judge.Pending { return o.Pending(judge.Counting, judge.Reacting) }
	work := w.events() + w.waitWork()
	if _, settled := w.settle(work, pending); !settled {
		w.young = ledger.Doubt{Why: ledger.WhyUnsettled, Wants: ledger.FarMoreWork * work}
	}
}

// findRescaling notes what the trough of a daily load may leave of the pods.
func (s *Stage) findRescaling(w *experiments.World) {
	for _, built := range w.Systems {
		placed := s.staged.System(built.Name)
		fewest := traits.Of(placed.Options).FewestPods
		if s.day == 0 || fewest == 0 {
			continue
		}
		s.rescales = s.rescales || fewest < placed.Options.Places().Machines()
		if host, _, _ := strings.Cut(placed.On, "."); fewest == 1 {
			s.lonePods = append(s.lonePods, built.Name, host)
		}
	}
}

// learnCost measures the first requests, unless the survey has. From then on, the autoscalers are told of a thin load.
func (w *watch) learnCost() {
	const gentle = 0.25 // of the load, which too few pods can bear, too
	w.restartGauges()
	if w.stage.perRequest != nil {
		w.perRequest = slices.Clone(w.stage.perRequest)
		return
	}
	w.thinly(gentle, 0, func() {
		w.advance(steady.Span(2 * costRequests / gentle / max(w.offering, smoothRate)))
		w.perRequest = make([]float64, len(w.world.Systems))
		w.measureCost()
	})
}

func (w *watch) measureCost() {
	for _, i := range w.stage.scalers {
		busy, _ := w.worked(w.world.Systems[i].Instance, w.demand)
		w.perRequest[i] = busy / max(1, w.sent-w.demand.sent)
	}
}

// assumeWork is called whenever the load changes.
func (w *watch) assumeWork() {
	if w.perRequest == nil || w.err != nil {
		return
	}
	if w.sent-w.demand.sent >= costRequests {
		w.measureCost()
	}
	for _, i := range w.stage.scalers {
		w.scaler(i).AssumeWork(float64(w.perRequest[i] * w.offering * max(0, 1-w.factor)))
	}
}
