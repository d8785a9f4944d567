package figures

import (
	"nines/experiments"
	"nines/experiments/internal/present/chart"
	"nines/experiments/internal/present/language"
	"nines/plots"
)

// This file offers the words and the axes of figures to programs that compose their own.

// Along returns an axis of a study as figures have it, and the place of each of its values.
func Along(of experiments.Axis) (plots.Axis, map[string]float64) {
	study := chart.NewStudy(nil, language.English).WithAxes([]experiments.Axis{of})
	along := study.Style(experiments.Labels{}, experiments.View{}).Along(of.Path, of.Values)
	return along.Axis, along.Places
}

// Labelled returns a figure with an author's labels, names and caption. It renames the lines in place.
func Labelled(figure plots.Figure, l experiments.Labels) plots.Figure {
	return chart.NewStudy(nil, language.English).Style(l, experiments.View{}).Apply(figure)
}

// Captioned returns a figure with the caption of some labels, and with their names for the
// few words that a figure writes by itself.
func Captioned(figure plots.Figure, l experiments.Labels) plots.Figure {
	return chart.Captioned(figure, l)
}
