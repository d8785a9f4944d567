package chart_test

import (
	"fmt"

	"nines/experiments"
	"nines/experiments/internal/present/chart"
	"nines/experiments/internal/present/language"
	"nines/plots"
)

func Example() {
	study := chart.NewStudy(nil, language.English).WithAxes([]experiments.Axis{
		{Path: "faults.cut.for", Label: "partition length", Values: []string{"1s", "10s", "100s"}},
		{Path: "systems.db.replicas", Label: "replicas", Values: []string{"3", "5"}},
	})
	style := study.Style(experiments.Labels{}, experiments.View{})
	figure := plots.Curve{X: style.Along("faults.cut.for", []string{"1s", "10s", "100s"}).Axis}
	for _, replicas := range []string{"3", "5"} {
		of := chart.Series{Variant: "raft", Settings: []experiments.Setting{{Path: "systems.db.replicas", Text: replicas}}}
		figure.Lines = append(figure.Lines, plots.Line{Name: style.Series("raft, db.replicas="+replicas, of)})
	}
	figure = style.Apply(figure).(plots.Curve)
	fmt.Println(figure.X.Label, "|", figure.X.TableLabel, "|", figure.X.Scale == plots.Logarithmic)
	fmt.Println(figure.Legend.Title, figure.Legend.Names["raft, db.replicas=3"], figure.Legend.Names["raft, db.replicas=5"])
	// Output:
	// Partition length | cut.for | true
	// Replicas: 3 5
}
