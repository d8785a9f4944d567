package fates_test

import (
	"testing"
	"time"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/fates"
)

func TestWaitingWorkRanksLast(t *testing.T) {
	times := fates.Waited(func(*experiments.Observation, experiments.Arguments) (took, ages []time.Duration) {
		return []time.Duration{30, 10, 20}, []time.Duration{100, 5}
	})
	for percentile, want := range map[string][2]int64{"p20": {10, 0}, "p60": {30, 0}, "p80": {30, 2}, "p99": {100, 2}, "": {33, 2}} {
		if q := times.Evaluate(nil, experiments.Arguments{"percentile": percentile}); [2]int64{q.Num, q.Open} != want {
			t.Errorf("%q: got %d with %d open, want %v", percentile, q.Num, q.Open, want)
		}
	}
}
