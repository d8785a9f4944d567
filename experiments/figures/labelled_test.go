package figures_test

import (
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/figures"
	"nines/plots"
)

// A program that composes a curve by itself gets the axis of a study, and its author's words.
func TestComposedCurve(t *testing.T) {
	x, places := figures.Along(experiments.Axis{Path: "faults.cut.for", Values: []string{"2s", "500ms"}})
	if places["2s"] != 2e9 || places["500ms"] != 5e8 {
		t.Fatalf("the values are at %v", places)
	}
	line := func(name string, y float64) plots.Line {
		at := plots.Estimate{Value: y, Low: y, High: y}
		return plots.Line{Name: name, Points: []plots.Sample{{X: places["500ms"], Y: at}, {X: places["2s"], Y: at}}}
	}
	curve := plots.Curve{X: x, Y: plots.Axis{Label: "retries"}, Lines: []plots.Line{line("abd", 1), line("raft", 2)}}
	labels := experiments.Labels{X: "Outage", Y: []string{"Attempts"}, Names: map[string]string{"abd": "Quorums"}, Caption: "A caption."}

	var svg strings.Builder
	if err := plots.WriteSVG(&svg, figures.Labelled(curve, labels)); err != nil {
		t.Fatal(err)
	}
	for _, text := range []string{"Outage (s)", "Attempts", "Quorums", "raft", "A caption."} {
		if !strings.Contains(svg.String(), ">"+text+"<") {
			t.Errorf("the picture lacks %q", text)
		}
	}
	if strings.Contains(svg.String(), ">abd<") {
		t.Error("the picture has the name that was replaced")
	}
}
