package decode

import (
	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/param"
)

// labelParams are the keys that put an author's words in the place of a figure's own.
func (g *figuring) labelParams() []param.Param {
	l := &g.sketch.Labels
	return []param.Param{
		{Name: "x-label", Value: param.Custom("text", func(n *document.Node) { l.X = g.label(n) }),
			Doc: "the label of the x axis; the unit is appended; not for `bars`, `differences` and `routes`"},
		{Name: "y-label", Value: param.Custom("text, or list of them", func(n *document.Node) {
			for _, item := range g.oneOrMore(n) {
				l.Y = append(l.Y, g.label(item))
			}
		}), Doc: "the label of the y axis; the unit is appended; a list labels several panels or sheets in order; not for `tasks`, `routes` and `history`"},
		{Name: "names", Value: param.Custom("map", func(n *document.Node) {
			l.Names = make(map[string]string)
			for _, entry := range g.Entries(n) {
				l.Names[g.label(entry.Key)] = g.label(entry.Value)
			}
		}), Doc: "display names for variants, workloads, faults and values, as in {abd: majority}; only a whole name is replaced; it can also replace " +
			"the words that a figure writes by itself, such as \"days\", \"goal\" and \"no data\""},
		{Name: "caption", Value: param.Custom("text, or "+experiments.NoCaption, func(n *document.Node) { l.Caption = g.label(n) }),
			Doc: "the whole text below the figure; " + experiments.NoCaption + ": no caption; default: what is shown, the confidence intervals, the seed and the scenario"},
	}
}

// label reads words for a figure.
func (g *figuring) label(n *document.Node) string {
	before := g.Reports()
	text := g.String(n)
	if text == "" && g.Reports() == before {
		g.Report(n, "a label must contain at least one letter", "omit the key for the default text; caption: "+experiments.NoCaption+" removes a caption")
	}
	return text
}

// labelKeys returns the keys of labelParams that a kind of figure has.
func (kind FigureKind) labelKeys() []string {
	switch kind.Name {
	case experiments.FigureBars, experiments.FigureDifferences:
		return []string{"y-label", "names", "caption"}
	case experiments.FigureTasks, experiments.FigureHistory:
		return []string{"x-label", "names", "caption"}
	case experiments.FigureRoutes:
		return []string{"names", "caption"}
	}
	return []string{"x-label", "y-label", "names", "caption"}
}
