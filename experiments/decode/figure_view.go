package decode

import (
	"cmp"
	"slices"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/scenarios/axes"
	"nines/experiments/param"
)

// viewParams are the keys that set the scales, the ranges and the legend of a figure.
func (g *figuring) viewParams() []param.Param {
	v := &g.sketch.View
	const usual = "; default: the one that suits the values"
	const ends = ", as in [99%, 99.999%] or [10ms, auto]; values beyond it are cut off"
	return []param.Param{
		{Name: "x-scale", Value: param.Word(&v.X.Scale, axes.Scales()...), Doc: "the scale of the x axis of a curve or a frontier" + usual},
		{Name: "x-range", Value: g.rangeOf(&v.X), Doc: "the two ends of the x axis of a curve, a frontier or a timeline" + ends},
		{Name: "y-scale", Value: param.Word(&v.Y.Scale, axes.Scales()...), Doc: "the scale of the y axis of a curve, a frontier, a timeline or bars" + usual},
		{Name: "y-range", Value: g.rangeOf(&v.Y), Doc: "the two ends of that y axis" + ends},
		{Name: "legend", Value: param.Word(&v.Legend, axes.LegendPlaces()...), Doc: "the place of the legend; a corner is inside the plot; default: top"},
	}
}

// rangeOf reads the ends of an axis. What they measure is known only later; see checkViews.
func (g *figuring) rangeOf(v *experiments.AxisView) param.Value {
	return param.Custom("list of two values", func(n *document.Node) {
		if n.Kind != document.List || len(n.Items) != 2 {
			g.Report(n, "a range is a list of its two ends", "as in [99%, 99.999%], or [10ms, "+axes.Auto+"] to leave an end to the values")
			return
		}
		v.From, v.To = g.String(n.Items[0]), g.String(n.Items[1])
	})
}

// checkViews refuses the scales and the ranges that a figure's quantities cannot have. The axes must
// have their means.
func (d *decoder) checkViews(study []experiments.Axis) {
	for _, k := range d.drawn {
		check := func(axis string, v experiments.AxisView, of axes.Dimension) {
			if _, err := axes.ReadView(v, of); err != nil {
				d.Errorf(cmp.Or(k.node.Get(axis+"-range"), k.node.Get(axis+"-scale")), "%s axis: %w", axis, err)
			}
		}
		for _, u := range k.units {
			check("y", k.View.Y, axes.DimensionOf(u))
		}
		for _, u := range k.xUnits {
			check("x", k.View.X, axes.DimensionOf(u))
		}
		switch i := slices.IndexFunc(study, func(a experiments.Axis) bool { return a.Path == k.X }); {
		case i >= 0:
			check("x", k.View.X, axes.Read(study[i]).Dimension)
		case k.Kind == experiments.FigureTimeline:
			check("x", k.View.X, axes.Time)
		case k.Kind == experiments.FigureNines:
			check("x", k.View.X, axes.Categories)
		}
	}
}
