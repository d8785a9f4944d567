package judge_test

import (
	"math"
	"testing"
	"time"

	"nines/experiments"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/vocabulary/fates"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/sim"
)

// begun returns a world after 2s, in which 30 requests a second go to the system front.
func begun(t *testing.T, parts string, settings ...string) *experiments.World {
	t.Helper()
	s := scenariotest.Decode(t, systems.Builtin(), "load: {users: {calls: front, open: 30/s}}\nmeasure: {to: 20m}\nsystems: "+parts, settings...).Variants[0]
	fates.Follow(s)
	w := s.Build(sim.Options{Seed: 1})
	t.Cleanup(func() { w.Engine.Close() })
	if err := w.Engine.Run(sim.Time(2 * time.Second)); err != nil {
		t.Fatal(err)
	}
	return w
}

func TestSettleOutlastsWhatRunsOut(t *testing.T) {
	const allowance = 600
	for _, c := range []struct {
		parts    string
		from, to float64 // seconds
		pending  judge.Cause
	}{
		{"{front: {kind: service}}", 2, 2, judge.Settled},
		{"{front: {kind: service, rate-limit: {rate: 10/s, burst: 4000}}}", 4000 / (30 - 10), 300, judge.Settled},
		{"{front: {kind: service, rate-limit: {rate: 100/s, burst: 1000000}}}", 2, 10, judge.Settled},
		{"{front: {kind: service, rate-limit: {rate: 100/s, algorithm: fixed-window, window: 1h}}}", 2, 10, judge.Settled},
		{"{front: {kind: service, rate-limit: {rate: 28/s, algorithm: fixed-window, window: 1h}}}", allowance, allowance, judge.Counting},
		{"{front: {kind: service, rate-limit: {rate: 28/s, algorithm: sliding-window, window: 1h}}}", allowance, allowance, judge.Counting},
		{"{front: {kind: queue, poison: 20%, deliveries: 10, visibility: 3s, calls: {w: {timeout: 1s}}}, w: {kind: service}}", 27, 70, judge.Settled},
	} {
		w := begun(t, c.parts)
		_, pending, err := judge.Settle(w, judge.Wait{Latest: sim.Time(allowance * time.Second)})
		if at := w.Engine.Now().Sub(0).Seconds(); err != nil || pending.Cause != c.pending || at < c.from || at > c.to {
			t.Errorf("%s: %q is pending after %.0fs, error %v; want cause %d after %v to %vs", c.parts, pending, at, err, c.pending, c.from, c.to)
		}
	}
}

func TestTrendOfABacklog(t *testing.T) {
	for _, c := range []struct {
		setting string
		trend   judge.Trend
		undone  float64
	}{
		{"systems.w.service=exponential(20ms)", judge.KeepsUp, 0},
		{"systems.w.service=100ms", judge.PilesUp, 2.0 / 3},
		{"systems.w.service=40ms", judge.PilesUp, 1.0 / 6},
		{"faults.down={kill: w, at: 5s}", judge.Stalled, 1},
		{"faults.down={kill: w, at: 5s, for: 20s}", judge.WorkedOff, 0},
	} {
		w := begun(t, "{front: {kind: queue, calls: {w: {timeout: 5s}}}, w: {kind: service, cores: 1, service: 10ms}}", c.setting)
		if err := w.Engine.Run(sim.Time(140 * time.Second)); err != nil {
			t.Fatal(err)
		}
		if b := judge.BacklogOf(w, sim.Time(20*time.Second)); b.Trend() != c.trend || math.Abs(b.Undone()-c.undone) > 0.04 {
			t.Errorf("%s: trend %d with %.2f undone, want %d with %.2f", c.setting, b.Trend(), b.Undone(), c.trend, c.undone)
		}
	}
}
