package spof

import (
	"sync"
	"time"

	"nines/experiments"
	"nines/experiments/internal/failure/modes"
	"nines/experiments/internal/failure/placement"
	"nines/experiments/internal/failure/trial"
	"nines/experiments/internal/verdicts/judge"
	"nines/nodes/ask"
	"nines/sim"
)

// tolerationMax is the longest wait for the replacement of a pod that counts as a recovery. Somebody
// steps in before a longer one ends, as they must for the pod of a StatefulSet.
const tolerationMax = time.Hour

// watch is a world that runs as far as it is asked about, with the fates of its operations.
type watch struct {
	mutex   sync.Mutex
	world   *experiments.World
	driver  *trial.Driver
	results [][]judge.Result // by load and entry
	began   sim.Time         // the real load
	reached sim.Time
	defers  bool // work can go on after its answer
	err     error

	eventsMax uint64 // the engine is interrupted after so many; 0: never

	// All losses of a replication share their baseline. What it tells one must not depend on how
	// far others have run it. So it takes fixed steps, and never revises the end of an operation.
	shared bool
}

func (s *Study) newWatch(stage experiments.Scenario, replication int) *watch {
	return s.newWatchFrom(nil, stage, replication)
}

// newWatchFrom begins with the pods in a layout, unless that is nil.
func (s *Study) newWatchFrom(layout modes.Layout, stage experiments.Scenario, replication int) *watch {
	w := &watch{began: sim.Time(s.scaling), reached: sim.Time(s.scaling), defers: s.defers, results: make([][]judge.Result, len(stage.Loads))}
	w.world = stage.Build(sim.Options{
		Seed: s.Seed, Replication: uint64(replication), Limits: sim.Limits{Events: s.ceiling(2 * eventsMax)},
		Interrupted: func() bool { return w.spent() || s.Interrupted != nil && s.Interrupted() },
	})
	w.world.AwaitEvictionsUpTo(tolerationMax)
	placement.Arrange(w.world, layout)
	w.driver, w.err = s.bench.Drive(w.world, s.scaling)
	return w
}

func (w *watch) spent() bool { return w.eventsMax > 0 && w.world.Engine.Processed() > w.eventsMax }

func (s *Study) addBaseline() {
	w := s.newWatch(*s.stage, len(s.baselines))
	w.shared, s.baselines = true, append(s.baselines, w)
}

func (w *watch) close() { w.world.Engine.Close() }

// bound returns the systems whose machines get their requests by the connections of a pool.
func (w *watch) bound() []string { return w.world.Bound(func(ask.PoolOptions) bool { return true }) }

// reach knows the fates up to an instant.
func (w *watch) reach(end sim.Time) error {
	for w.reached < end {
		next := max(end, w.world.Engine.Now())
		if w.shared {
			next = w.reached.Add(max(time.Second, w.reached.Sub(w.began)/16))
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

func (w *watch) update() {
	work := judge.WorkOf(w.world)
	for load, g := range w.world.Groups {
		results := w.results[load]
		for n := range g.Journal().Entries {
			if n == len(results) {
				results = append(results, judge.Waits())
			}
			if !w.shared {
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
	part
	judge.Result
	sent     sim.Time
	answered bool // in time
}

// each visits the operations that were sent between two instants, as they were known at the second.
func (w *watch) each(from, known sim.Time, visit func(*operation)) error {
	w.mutex.Lock()
	defer w.mutex.Unlock()
	if err := w.reach(known); err != nil {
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
				r.Fate, r.At = judge.Waiting, sim.Never
			}
			o = operation{part{g.Name(), e.Verb.Name}, r, e.Invoke, e.Succeeded() && e.Return <= known}
			if e.Endpoint != nil {
				o.asks = e.Endpoint.Name
			}
			visit(&o)
		}
	}
	return nil
}
