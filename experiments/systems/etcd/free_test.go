package etcd

import (
	"fmt"
	"math"
	"strings"
	"testing"
	"time"

	"nines/experiments"
	"nines/experiments/scenariotest"
	"nines/sim"
	"nines/sim/tier"
)

// A freeWorld loses its leader once. The moment is spread over a whole election time-out,
// because the library checks its quorum at that period.
type freeWorld struct{ fault, loss, settings string }

const (
	kill = "kill: store.leader"
	cut  = "partition: [store.leader]"

	freeScenario = `
links: {default: {latency: "lognormal(1ms, 0.3)", loss: %s}}
systems: {store: {%s, %s}}
load: {users: {calls: store, open: 3/s, deadline: 300ms}}
faults: {failure: {%s, life: "uniform(1s, 2s)", repair: 1m}}
measure: {from: 1s, to: 5s, report: [yield(users)]}`

	// The library's 10 to 19 ticks, of which the first is partly over, take 0.9 to 1.9 s.
	plainRaft = `kind: raft, heartbeat: 100ms, election: "uniform(900ms, 1900ms)"`
)

// With the library's timers (see ticked), package raft has the library's election times and
// yields. Pre-vote and check-quorum are on, unless a world says otherwise.
func TestAgreesWithRaftInFreeWorlds(t *testing.T) {
	tier.Middle(t)
	worlds := []freeWorld{{kill, "0%", "replicas: 3"}, {cut, "0%", "replicas: 3"}, {kill, "10%", "replicas: 3"}}
	if scenariotest.Long() {
		worlds = append(worlds, []freeWorld{
			{kill, "0%", "replicas: 5"},
			{cut, "5%", "replicas: 5"},
			{kill, "0%", "replicas: 3, pre-vote: false"},
			{cut, "5%", "replicas: 4, pre-vote: false, heartbeat: 80ms, election: 400ms"},
		}...)
	}
	for _, w := range worlds {
		w.compare(t, "kind: etcd", "kind: ticked", agree, agree)
	}
	worlds[0].compare(t, "kind: etcd", "kind: ticked, election: 1500ms", differ, differ)
}

// With its own timers, the kind raft recovers sooner. Each gap closes when its cause is taken away.
func TestTimersExplainTheDifferences(t *testing.T) {
	freeWorld{kill, "0%", "replicas: 3, check-quorum: false"}.compare(t, "kind: etcd", plainRaft, agree, agree)
	if !scenariotest.Long() {
		return // the gaps are too small for few runs
	}
	// The library's voters ignore candidates for up to one tick longer. Finer ticks cure that.
	const fineEtcd, fineRaft = "kind: etcd, heartbeat: 10ms", `kind: raft, heartbeat: 10ms, election: "uniform(990ms, 1990ms)"`
	w := freeWorld{cut, "0%", "replicas: 3"}
	w.compare(t, "kind: etcd", plainRaft, differ, differ)
	freeWorld{kill, "0%", "replicas: 5"}.compare(t, fineEtcd, fineRaft, agree, agree)

	// The library's leader steps down later if it is cut off. That costs yield at any tick.
	w.compare(t, fineEtcd, fineRaft, agree, differ)
	freeWorld{cut, "0%", "replicas: 3, check-quorum: false"}.compare(t, "kind: etcd", plainRaft, agree, agree)
}

const agree, differ = true, false

// compare tests whether two systems have the same distributions of election time and of yield.
func (w freeWorld) compare(t *testing.T, theirs, ours string, wantTimes, wantYields bool) {
	t.Helper()
	runs := uint64(80)
	if scenariotest.Long() {
		runs = 2000
	}
	times, yields := w.sample(t, theirs, runs)
	ourTimes, ourYields := w.sample(t, ours, runs)
	a, b := gap(times, ourTimes), gap(yields, ourYields)
	limit := 1.95 * math.Sqrt(2/float64(runs)) // chance exceeds it once in 1,000 times
	t.Logf("%v, %s: distance of election times %.3f, of yields %.3f, limit %.3f", w, ours, a, b, limit)
	if (a < limit) != wantTimes || (b < limit) != wantYields {
		t.Errorf("want agreement of election times: %v, of yields: %v", wantTimes, wantYields)
	}
}

// sample returns yields in millionths, as durations, because distance takes those.
func (w freeWorld) sample(t *testing.T, system string, runs uint64) (times, yields []time.Duration) {
	if !strings.Contains(system, "kind: raft") {
		system += ", forward: false" // package raft cannot forward
	}
	s := scenariotest.Decode(t, registry(), fmt.Sprintf(freeScenario, w.loss, system, w.settings, w.fault)).Variants[0]
	for i := range runs {
		o, err := s.Run(sim.Options{Seed: 1, Replication: i})
		if err != nil {
			t.Fatal(err)
		}
		q := s.Measures[0].Evaluate(o)
		times, yields = append(times, succession(o)), append(yields, time.Duration(1e6*q.Num/max(q.Den, 1)))
	}
	return times, yields
}

// succession returns the time from the fault until a new leader is elected, or the run ends.
func succession(o *experiments.Observation) time.Duration {
	fault := o.Episodes[0].From
	for _, c := range o.Occurrences {
		if c.Event == "elected" && c.From > fault {
			return c.From.Sub(fault)
		}
	}
	return o.End.Sub(fault)
}
