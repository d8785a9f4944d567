package estimate

import (
	"testing"

	"nines/experiments/internal/failure/modes"
	"nines/experiments/internal/failure/modes/modestest"
	"nines/experiments/internal/failure/steady"
)

// Every incident may lose data in a failure mode that no trial has judged, and so in all such modes at once.
func TestLossesThatNoTrialJudgedAddUp(t *testing.T) {
	const failureModes, perYear = 9, 2
	mode := modestest.Crashes(1)[1]
	var probed, unclear Sample
	probed.Load = steady.Thin
	unclear.Load, unclear.MayLose = steady.Always, true
	for name, samples := range map[string][]Sample{"no trial": nil, "only probes": {probed}, "unclear trials": {unclear, unclear}} {
		var lines []*Line
		for range failureModes {
			lines = append(lines, &Line{Row: &Row{Mode: mode, Samples: samples}, Often: modes.Frequency{PerYear: perYear}})
		}
		if got, want := Losses(lines, 0.95), (Interval{High: failureModes * perYear}); got != want {
			t.Errorf("%s: got %v, want %v", name, got, want)
		}
	}
}
