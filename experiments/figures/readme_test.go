package figures_test

import (
	"bytes"
	"slices"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/figures"
	"nines/experiments/run"
	"nines/experiments/systems"
	"nines/plots"
	"nines/sim/golden"
	"nines/sim/tier"
)

// TestREADME draws the time line of docs/teaching/course.md from real runs, and
// holds the one that is there against it.
func TestREADME(t *testing.T) {
	tier.Middle(t)
	raw, isShipped := systems.Builtin().Open(experiments.Lessons, "three-tier")
	if !isShipped {
		t.Fatal("it is not in the library")
	}
	file, err := decode.File("three-tier", raw, nil, systems.Builtin())
	if err != nil {
		t.Fatal(err)
	}
	shown := []string{"one-zone", "both-spread", "sessions"}
	file.Variants = slices.DeleteFunc(file.Variants, func(s *experiments.Scenario) bool {
		return !slices.Contains(shown, s.Name)
	})
	result, err := run.Execute(file, run.Options{Seed: 1, Replications: 6})
	if err != nil {
		t.Fatal(err)
	}
	drawn, _ := figures.Draw(result)
	var svg bytes.Buffer
	if err := drawn[0].Write(&svg, figures.SVG, plots.Style{}); err != nil {
		t.Fatal(err)
	}
	golden.Equal(t, "../../docs/pictures/three-tier.svg", svg.Bytes())
}
