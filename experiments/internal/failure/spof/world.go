package spof

import (
	"slices"
	"sync"
	"time"

	"nines/experiments"
	"nines/experiments/internal/failure/modes"
	"nines/experiments/internal/failure/placement"
	"nines/experiments/internal/failure/trial"
	"nines/experiments/internal/vocabulary/fates"
	"nines/nodes/ask"
	"nines/sim"
)

// This file wraps a simulation (World) so that its operations can be counted over any time span. The
// stage is the scenario without its faults, under a constant load. World.Groups has the clients of
// each workload, whose journal lists their requests in the order sent. A fates.Result is the outcome
// of a request including its asynchronous work; At is when that ended, or sim.Never.

// tolerationMax is the longest wait for a replacement pod that still counts as automatic recovery. An
// operator would intervene before a longer wait ends, as one must for the pod of a StatefulSet.
const tolerationMax = time.Hour

// firstRun is the number (replication) of the first run. Runs with the same number use the same random
// numbers.
const firstRun = 0

// trackedWorld is a simulation that advances on demand and tracks the result of every operation.
type trackedWorld struct {
	mutex        sync.Mutex // held by the method eachOperation, because parallel runs share a baseline
	world        *experiments.World
	driver       *trial.Driver
	results      [][]fates.Result // indexed by workload and journal entry
	began        sim.Time         // when the full load started
	reached      sim.Time         // results are up to date until this time
	hasAsyncWork bool             // the scenario has asynchronous work
	err          error            // once set, the simulation does not advance

	eventsMax uint64 // event count at which the engine is interrupted; 0: never

	// isBaseline marks a baseline, which the runs of all failures with the same run number use. What one
	// run reads must not depend on how far others have advanced it. A baseline therefore advances in
	// fixed steps, and never revises the result of a finished operation.
	isBaseline bool
}

func (s *Study) newWorld(stage experiments.Scenario, replication int) *trackedWorld {
	return s.newWorldFrom(nil, stage, replication)
}

// newWorldFrom builds a simulation whose pods start in the given layout, or in their default placement if
// it is nil. The caller must close it.
func (s *Study) newWorldFrom(layout modes.Layout, stage experiments.Scenario, replication int) *trackedWorld {
	w := &trackedWorld{began: sim.Time(s.autoscalingTime), reached: sim.Time(s.autoscalingTime), hasAsyncWork: s.hasAsyncWork, results: make([][]fates.Result, len(stage.Loads))}
	stage.Systems = withoutRescheduling(stage.Systems)
	w.world = stage.Build(sim.Options{
		Seed: s.Seed, Replication: uint64(replication), Limits: sim.Limits{Events: s.limitUnlessWatching(2 * eventsMax)},
		Interrupted: func() bool { return w.overEventLimit() || s.Interrupted != nil && s.Interrupted() },
	})
	w.world.AwaitEvictionsUpTo(tolerationMax)
	placement.Arrange(w.world, layout)
	w.driver, w.err = s.bench.Drive(w.world, s.autoscalingTime) // the driver can reduce the load, as it does while autoscalers converge
	return w
}

// withoutRescheduling returns systems whose processes wait for their crashed machines. The only copy of a store is a
// single point of failure, even if its volume can move.
func withoutRescheduling(systems []experiments.Placed) []experiments.Placed {
	waiting := slices.Clone(systems)
	for i, p := range waiting {
		if p.Supervisor != nil {
			supervisor := *p.Supervisor
			supervisor.Reschedule = 0
			waiting[i].Supervisor = &supervisor
		}
	}
	return waiting
}

func (w *trackedWorld) overEventLimit() bool {
	return w.eventsMax > 0 && w.world.Engine.Processed() > w.eventsMax
}

// addBaseline creates the baseline for the next run number.
func (s *Study) addBaseline() {
	w := s.newWorld(*s.stage, len(s.baselines))
	w.isBaseline, s.baselines = true, append(s.baselines, w)
}

func (w *trackedWorld) close() { w.world.Engine.Close() }

// pooledSystems returns the systems that receive requests over pooled connections. Chance decides which machines
// hold those connections, so the impact of a crash varies between runs.
func (w *trackedWorld) pooledSystems() []string {
	return w.world.Bound(func(ask.PoolOptions) bool { return true })
}

// advanceTo advances the simulation until the results are known at least up to end.
func (w *trackedWorld) advanceTo(end sim.Time) error {
	const stepDivisor = 16 // steps grow with the elapsed time, because each one scans all operations
	for w.reached < end {
		next := max(end, w.world.Engine.Now())
		if w.isBaseline {
			next = w.reached.Add(max(time.Second, w.reached.Sub(w.began)/stepDivisor))
		}
		if w.err == nil {
			w.err = w.world.Engine.Run(next)
		}
		if w.err != nil {
			return w.err
		}
		w.update()
		w.reached = next
	}
	return nil
}

// update refreshes w.results. In a baseline, a newly finished operation is dated after the previous step,
// so that results already read stay valid.
func (w *trackedWorld) update() {
	work := fates.WorkOf(w.world)
	for load, g := range w.world.Groups {
		results := w.results[load]
		for n := range g.Journal().Entries {
			if n == len(results) {
				results = append(results, fates.Waits())
			}
			if !w.isBaseline {
				results[n] = work.Of(load, n)
			} else if results[n].At == sim.Never {
				results[n] = work.Of(load, n)
				results[n].At = max(results[n].At, w.reached+1)
			}
		}
		w.results[load] = results
	}
}

// operation is a request as it is known at some instant.
type operation struct {
	requestClass
	fates.Result
	sent     sim.Time
	answered bool // it succeeded within its deadline
}

// eachOperation visits the operations sent in [from, known), with their results as of the time known. It advances
// the simulation if necessary. visit must not retain its argument.
func (w *trackedWorld) eachOperation(from, known sim.Time, visit func(*operation)) error {
	w.mutex.Lock()
	defer w.mutex.Unlock()
	if err := w.advanceTo(known); err != nil {
		return err
	}
	var o operation
	for load, g := range w.world.Groups {
		journal := g.Journal()
		for n := len(journal.Entries) - len(journal.Since(from)); n < len(w.results[load]); n++ {
			e, r := &journal.Entries[n], w.results[load][n]
			if e.Invoke >= known {
				break
			}
			if r.At > known {
				r.Fate, r.At = fates.Waiting, sim.Never
			}
			o = operation{requestClass{g.Name(), e.Verb.Name}, r, e.Invoke, e.Succeeded() && e.Return <= known}
			if e.Endpoint != nil {
				o.requestType = e.Endpoint.Name
			}
			visit(&o)
		}
	}
	return nil
}
