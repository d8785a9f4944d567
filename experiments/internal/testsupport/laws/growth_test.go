package laws

import (
	"cmp"
	"fmt"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"nines/experiments"
	"nines/experiments/systems"
	"nines/sim"
)

// steady is the scenario whose length grows. It reports the default measures, so their time counts.
const steady = `
sites: {A: 0, B: 0, C: 0}
load: {users: {at: A, calls: store, open: 100/s, keys: uniform(10000), deadline: 5s}}
`

const (
	shortRun  = 30 * time.Second
	longRun   = 10 * shortRun
	trialRun  = 10 * time.Second // that tells whether a slowdown overloads
	factorMax = 1_000_000        // that the faults accept
)

// condition is a state that lasts until the end of a run.
type condition struct {
	name string
	// faults are ways to bring it about; the first one that the scenario accepts is taken.
	// PART stands for the kind's component, and FACTOR for the least slowdown that overloads.
	faults []string
}

var conditions = []condition{
	{"healthy", nil},
	{"overloaded-machines", []string{"slow: store, factor: FACTOR"}},
	{"overloaded-disks", []string{"slow-disk: store, factor: FACTOR", "slow-disk: PART, factor: FACTOR"}},
	{"overloaded-helper", []string{"slow: helper, factor: FACTOR"}},
	{"dead-peer", []string{"crash: store.C", "crash: store.A"}},
	{"dead-part", []string{"fail: 'random(1, PART)'"}},
	{"dead-helper", []string{"crash: helper"}},
	{"partition", []string{"partition: C"}},
}

// BenchmarkGrowth runs each kind for a length and for ten times that length, under each condition.
// The law of proportion counts events, so it cannot see an event that gets dearer as a backlog grows.
// The metric x-time does: it is about 10 if time is linear, and nears 100 if it is quadratic.
func BenchmarkGrowth(b *testing.B) {
	registry := systems.Builtin()
	for _, kind := range registry.Systems {
		b.Run(kind.Kind, func(b *testing.B) {
			s := New(registry, kind, false)
			for _, u := range s.growthSetups() {
				for _, c := range conditions {
					b.Run(cmp.Or(u.helper(), "alone")+"/"+c.name, func(b *testing.B) { s.benchmarkGrowth(b, u, c) })
				}
			}
		})
	}
}

// growthSetups returns the setups of the laws, and one with a group of consumers if the kind has groups.
func (s *Suite) growthSetups() []setup {
	consumed := setup{system(store, s.name), system(helper, "service"), s.root + ".groups.readers.calls." + helper + "={}"}
	if s.try(plain, consumed...).err != nil {
		return s.setups
	}
	return append(slices.Clip(s.setups), consumed)
}

// limitedSetup returns a small setup that can be overloaded, but is not without a fault if that can be helped.
func (s *Suite) limitedSetup(u setup) []string {
	settings := s.smallSetup(u)
	for _, name := range []string{store, helper} {
		if slices.Contains(u, system(name, "service")) { // by default it has no limit
			settings = append(settings, "systems."+name+"={threads: 4, service: 2ms}")
		}
	}
	// A small array refuses the keys beyond its end, which would pass for overload.
	fewKeys := append(slices.Clip(settings), "load.users.keys=uniform(50)")
	if s.overloaded(settings) && !s.overloaded(fewKeys) {
		return fewKeys
	}
	return settings
}

func (s *Suite) benchmarkGrowth(b *testing.B, u setup, c condition) {
	settings, possible := s.bringAbout(c, s.limitedSetup(u))
	if !possible {
		b.Skip("the system has no such part, or the part has no capacity that a load could exceed")
	}
	short, long := s.lasting(shortRun, settings), s.lasting(longRun, settings)
	var shortCost, longCost cost
	for b.Loop() {
		// Both lengths get the same simulated time, so that noise and the collector weigh alike.
		for range longRun / shortRun {
			shortCost.add(b, short)
		}
		longCost.add(b, long)
	}
	const runs = float64(longRun / shortRun)
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(runs*longCost.took.Seconds()/shortCost.took.Seconds(), "x-time")
	b.ReportMetric(runs*float64(longCost.events)/float64(shortCost.events), "x-events")
	b.ReportMetric(float64(longCost.took.Nanoseconds())/float64(longCost.events), "ns/event")
}

// cost is what some runs have taken together.
type cost struct {
	took   time.Duration
	events uint64
}

// add runs a scenario and evaluates its measures.
func (c *cost) add(b *testing.B, t *trial) {
	runtime.GC() // of what earlier runs have left
	begun := time.Now()
	o, err := t.observe(0)
	if err != nil {
		b.Fatal(err)
	}
	for _, measure := range o.Scenario.Measures {
		o.Scenario.Evaluate(measure, o)
	}
	c.took += time.Since(begun)
	c.events += o.Events
}

func (s *Suite) lasting(length time.Duration, settings []string) *trial {
	return s.try(steady, append(slices.Clip(settings), "measure.to="+sim.FormatDuration(length))...)
}

// bringAbout adds the fault of a condition to the settings of the systems.
func (s *Suite) bringAbout(c condition, healthy []string) (settings []string, possible bool) {
	if c.faults == nil {
		return healthy, true
	}
	for _, fault := range c.faults {
		if s.kind.Component != nil {
			fault = strings.ReplaceAll(fault, "PART", s.kind.Component.Name)
		}
		with := func(factor int) []string {
			return append(slices.Clip(healthy), fmt.Sprintf("faults.lasting={%s, at: 2s}", strings.ReplaceAll(fault, "FACTOR", strconv.Itoa(factor))))
		}
		if s.lasting(trialRun, with(1)).err != nil {
			continue
		}
		if !strings.Contains(fault, "FACTOR") {
			return with(1), true
		}
		// The least factor is the hardest: much is still done, and each step meets the backlog.
		for factor := 1; factor <= factorMax; factor *= 3 {
			if s.overloaded(with(factor)) {
				return with(factor), true
			}
		}
	}
	return nil, false
}

// overloadMin is the share of the requests that an overloaded system falls behind by.
const overloadMin = 0.25

// overloaded tells whether work piles up, or is turned away, during the second half of a trial run.
func (s *Suite) overloaded(settings []string) bool {
	w := s.lasting(trialRun, settings).file.Variants[0].Build(sim.Options{Seed: 1})
	defer w.Engine.Close()
	offeredBefore, undoneBefore := runUntil(w, sim.Time(trialRun/2))
	offered, undone := runUntil(w, sim.Time(trialRun))
	return undone-undoneBefore > overloadMin*(offered-offeredBefore)
}

// runUntil returns how many requests were made so far, and how many of them have not succeeded or
// have left work in a backlog.
func runUntil(w *experiments.World, end sim.Time) (offered, undone float64) {
	if err := w.Engine.Run(end); err != nil {
		panic(err)
	}
	share, offered := servedIn(w, sim.Start, end)
	undone = (1 - share) * offered
	for _, outlook := range w.Outlooks(sim.Start) {
		undone += float64(outlook.Backlog)
	}
	return offered, undone
}
