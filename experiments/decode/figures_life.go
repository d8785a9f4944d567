package decode

import (
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/document"
)

// survivalCurves returns a figure for each workload whose lifetime a scenario asks for.
func (d *decoder) survivalCurves(s *draft) (figures []*document.Node) {
	var drawn []string
	for _, text := range slices.Concat(texts(s.primary), texts(s.expect), texts(s.report)) {
		name, arguments, _ := strings.Cut(text, "(")
		arguments, _, isClosed := strings.Cut(arguments, ")")
		load, _, _ := strings.Cut(arguments, ",")
		m := d.registry.Measure(strings.TrimSpace(name), nil)
		if m == nil || !m.Lifetime || !isClosed || slices.Contains(drawn, load) || len(drawn) == panelsMax {
			continue
		}
		drawn = append(drawn, load)
		entry := func(key, text string) document.Entry { return document.NewEntry(key, document.NewText(text)) }
		figures = append(figures, document.NewMap(entry("kind", experiments.FigureDistribution), entry("y", name+"("+arguments+")"), entry("by", s.survivalLines())))
	}
	return figures
}

// survivalLines returns what has a line of its own: the values of the only axis, or else the variants.
func (s *draft) survivalLines() string {
	if len(s.variants) <= 1 && len(s.grid.axes) == 1 {
		return s.grid.leading()[0]
	}
	return "variant"
}
