package hunt

import (
	"cmp"
	"errors"
	"fmt"
	"runtime"
	"runtime/debug"
	"slices"
	"sync"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/scenarios/yamledit"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/internal/vocabulary/product"
	"nines/sim/words"
)

// Options of a hunt. Registry is needed. The functions may be nil, and may be called from
// several goroutines at a time.
type Options struct {
	Registry *experiments.Registry
	Seed     uint64 // of the first world; the next world has the next seed, and the next variant
	Worlds   int64  // at most; 0: until Spent
	Workers  int    // runs at a time; 0: one for each core; changes no result
	Probe    bool   // run some worlds again without one kind of fault, for Struck.Mattered

	Spent       func() bool // ends the search; a world that was found is still made small
	Interrupted func() bool // ends the search and the shrinking
	Progress    func(worlds int64)
	Shrinking   func(seed uint64) // a world has been found
}

// Result is what came of a hunt.
type Result struct {
	*Found // nil: no rule was broken
	Coverage
}

// Found is a world that breaks a rule, made small.
type Found struct {
	World   uint64         // the seed of the first world that broke the rule
	Variant string         // of the scenario
	Rule    string         // the expectation that is not met; empty: the run ends with an error
	Why     string         // what a run of the smallest scenario says: the checker's reason, or the error
	Tree    *document.Node // the smallest scenario
	Seed    uint64         // with which that fails; it says so itself

	Faults, Operations int // of the smallest scenario

	Promised bool // the rule was chosen because the scenario has no "never" rule of its own
}

// YAML returns the smallest scenario as a file.
func (f *Found) YAML() []byte { return document.Print(f.Tree) }

// ErrNoRule says that nothing could be found in a scenario, however long the hunt.
var ErrNoRule = errors.New("the scenario has no invariant that a fault could violate: add a workload, or an expectation such as lost(store) = 0")

// Hunt runs the variants of a scenario in turn until a world breaks a rule, and makes that world
// small. The result is the same with any number of workers.
func Hunt(file *experiments.File, o Options) (*Result, error) {
	h, result := &hunter{Options: o}, &Result{Coverage: Coverage{Rules: []Rule{}, Struck: []Struck{}, States: []string{}}}
	for _, s := range file.Variants {
		if reason := judge.NotJudged(s); reason != "" {
			result.NotJudged = reason
			continue
		}
		q, err := prepare(file, s, o.Registry)
		if err != nil {
			return nil, err
		}
		for _, text := range judge.Skipped(s, expected(s)...) {
			result.Skipped = words.Once(result.Skipped, text)
		}
		if len(q.wild.Expectations) > 0 {
			h.variants = append(h.variants, q)
		}
	}
	if h.variants == nil && result.NotJudged != "" {
		return result, nil
	}
	if h.variants == nil {
		return nil, ErrNoRule
	}
	h.err = h.search(func(w *world) bool {
		result.add(w)
		if o.Progress != nil {
			o.Progress(result.Worlds)
		}
		if w.broken() {
			h.first = w
		}
		return w.broken()
	})
	for _, q := range h.variants { // also those whose turn never came
		for _, text := range q.expected {
			result.rule(text).Expected = true
		}
	}
	if h.first != nil {
		if o.Shrinking != nil {
			o.Shrinking(h.first.seed)
		}
		result.Found, result.Caveats = h.smallest()
		result.Differences = result.Caveats.Strings()
	}
	if h.err != nil {
		return nil, h.err
	}
	result.Interrupted = h.interrupted()
	return result, nil
}

// hunter looks for a world that breaks a rule.
type hunter struct {
	Options
	variants []quarry
	first    *world // that broke one
	err      error  // the first panic of a worker
}

func (h *hunter) interrupted() bool { return h.Interrupted != nil && h.Interrupted() }

func (h *hunter) over() bool { return h.interrupted() || h.Spent != nil && h.Spent() }

// Of so many worlds, one has the faults that the scenario was written with, and one is probed.
// The first few are all probed.
const (
	rarely      = 16
	probedFirst = 128
)

// Of so many worlds, one is run a second time, with tactics.
const tacticalEvery = 2

// world runs the world of a number.
func (h *hunter) world(number int64) (w *world) {
	seed, variants := h.Seed+uint64(number), uint64(len(h.variants))
	defer func() {
		if thrown := recover(); thrown != nil {
			w = &world{unfinished: true, panicked: fmt.Errorf("fault schedule %d: panic: %v\n%s", seed, thrown, debug.Stack())}
		}
	}()
	q, turn := &h.variants[(seed-1)%variants], (seed-1)/variants
	s := q.wild
	if q.tame != nil && turn%rarely == rarely-1 {
		s = q.tame
	}
	w = q.run(s, seed, h.over)
	if h.Probe && !w.broken() && (number < probedFirst || seed%rarely == 1) {
		w.probe(h.over)
	}
	// The second run replaces no world, so a seed still finds all that it finds without tactics.
	if q.tactical != nil && turn%tacticalEvery == tacticalEvery-1 && !w.broken() {
		second := q.tactical.run(q.tactical.wild, seed, h.over)
		second.first = w
		return second
	}
	return w
}

// run runs one of the quarry's scenarios, and gives it more time if it is not seen to recover.
func (q *quarry) run(s *experiments.Scenario, seed uint64, stop func() bool) *world {
	w := run(s, seed, stop, q.promised...)
	final := func(x experiments.Expectation) bool { return x.Text == w.rule.Text } // the scenario's own limit
	if s == q.wild && q.patient != nil && (w.tooShort() || w.stuck() && !slices.ContainsFunc(q.patient.Expectations, final)) {
		w = run(q.patient, seed, stop, q.promised...)
	}
	w.quarry = q
	return w
}

// search runs worlds on all workers, and shows them to enough in order until it says so.
func (h *hunter) search(enough func(*world) bool) error {
	workers := cmp.Or(h.Workers, runtime.GOMAXPROCS(0))
	var group sync.WaitGroup
	defer group.Wait()
	var ahead []chan *world // twice as many as workers, because worlds differ in length
	busy := make(chan struct{}, workers)
	for next := int64(0); ; ahead = ahead[1:] {
		for ; len(ahead) < 2*workers && (h.Worlds == 0 || next < h.Worlds) && !h.over(); next++ {
			number, result := next, make(chan *world, 1)
			ahead = append(ahead, result)
			busy <- struct{}{}
			group.Go(func() {
				result <- h.world(number)
				<-busy
			})
		}
		if len(ahead) == 0 {
			return nil
		}
		if w := <-ahead[0]; w.unfinished || enough(w) {
			return w.panicked
		}
	}
}

// A scenario is small enough with so many faults, and as many operations.
const few = 3

// smallest shrinks the first world. Shrinking can get stuck in a story that is longer than it
// needs to be, so it then tries further worlds that break the same rule, as long as there is
// work left.
func (h *hunter) smallest() (found *Found, differences caveat.List) {
	work := int64(workMax)
	from := h.fewerMachines()
	harms := harmsOf(from, h.Interrupted)
	best := h.shrink(from, harms, &work)
	for tries := 0; best.excess() > 0 && from.safety() && tries < 16; tries++ {
		if from = h.another(from.scenario, from.seed+1, &work); from == nil {
			break
		}
		if other := h.shrink(from, harms, &work); other.excess() < best.excess() {
			best = other
		}
	}
	found = best.finish()
	return found, product.Met(best.world.seen)
}

// another returns a world that breaks the same rule as the first; nil if the work is used up.
func (h *hunter) another(s *experiments.Scenario, seed uint64, work *int64) (found *world) {
	again := hunter{Options: Options{Seed: seed, Workers: h.Workers, Interrupted: h.Interrupted}, variants: []quarry{{wild: s, promised: h.first.quarry.promised}}}
	err := again.search(func(w *world) bool {
		if *work -= w.work() / 2; *work > 0 && w.breaksAs(h.first) {
			found = w
		}
		return found != nil || *work <= 0
	})
	h.err = cmp.Or(h.err, err)
	return found
}

// fewerMachines returns a world in which no system has more than a few machines, if that soon
// breaks the rule too, or else the first world. Machines cannot just be taken out of a
// world, because that changes all quorums.
func (h *hunter) fewerMachines() *world {
	s := h.first.scenario
	whole := written(s.Resolved)
	tree := whole
	for _, p := range s.Systems {
		if key := placementKey(p); key != "" && p.Options.Places().Machines() > few {
			tree = yamledit.With(tree, []string{"systems", p.Name, key}, text(few))
		}
	}
	smaller, err := scenario(tree, h.Registry)
	if err != nil || tree == whole || !h.first.safety() {
		return h.first
	}
	work := int64(workForMachines)
	return cmp.Or(h.another(smaller, h.Seed, &work), h.first)
}

// placementKey returns the parameter that says how many machines a system has, if there is one.
func placementKey(p experiments.Placed) string {
	for _, param := range p.Options.Params() {
		if param.Name == "replicas" || param.Name == "machines" || param.Name == "shards" {
			return param.Name
		}
	}
	return ""
}
