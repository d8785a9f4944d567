package results_test

import (
	"path/filepath"
	"testing"

	"nines/experiments"
	"nines/experiments/internal/verdicts/method"
	"nines/experiments/internal/vocabulary/fates"
	"nines/experiments/results"
	"nines/experiments/run"
	"nines/experiments/systems"
)

// reread stores a result, and reads it again.
func reread(t *testing.T, p run.Plan, r *run.Result) *results.Stored {
	t.Helper()
	dir := filepath.Join(t.TempDir(), "out")
	folder, err := results.Create(results.Options{Dir: dir, Plan: p})
	must(t, err)
	for _, one := range r.Runs {
		must(t, folder.Append(one))
	}
	must(t, folder.Finish(r))
	stored, err := results.Read(dir, systems.Builtin())
	must(t, err)
	return stored
}

func TestRewordedMethodKeepsItsMeaning(t *testing.T) {
	p := plan(t, 1)
	r, err := run.Execute(p.File, run.Options{Seed: 1})
	must(t, err)
	how := method.Method{Name: "weighted paths", Notes: "disks age alike", MayCoverLess: true}
	m := &r.Variants[0].Metrics[0]
	m.Interval, m.Computed, m.Exact, m.Caveat = m.Interval.With(how), true, false, how.Notes

	stored := reread(t, p, r)
	got := stored.Result().Variants[0].Metrics[0]
	if got.Interval.How() != how || !got.Interval.Doubtful() || !got.Computed || got.Exact || got.Caveat != how.Notes {
		t.Errorf("the metric is read as %#v", got)
	}
	must(t, stored.CheckSummary())

	m.Interval.Low /= 2
	if reread(t, p, r).CheckSummary() == nil {
		t.Error("a summary with another number passes")
	}
}

func TestRewordedReasonKeepsItsObstacle(t *testing.T) {
	p := plan(t, 1)
	r, err := run.Execute(p.File, run.Options{Seed: 1})
	must(t, err)
	cases := []experiments.Quantity{
		{Reason: "it was sold out", Obstacle: fates.AllDeclined},
		{Reason: "work still waits"}, // these words had a meaning in earlier formats
	}
	for i, q := range cases {
		q.Unit, q.Missing, q.Unknown = experiments.Share, true, true
		r.Runs[i].Quantities[0] = q
	}
	stored := reread(t, p, p.SumUp(r.Runs))
	for i, want := range cases {
		if got := stored.Runs[i].Quantities[0].Obstacle; got != want.Obstacle {
			t.Errorf("%q has the obstacle %q, want %q", want.Reason, got, want.Obstacle)
		}
	}
	if !stored.Result().Variants[0].Metrics[0].Untested() {
		t.Error("a share of which all was declined counts as tested")
	}
}
