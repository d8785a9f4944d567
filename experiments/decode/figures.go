package decode

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/scenarios/axes"
	"nines/experiments/param"
	"nines/sim/words"
)

// sketch is a figure as it is written; what it draws is read in each variant.
type sketch struct {
	experiments.Figure
	node   *document.Node
	kind   FigureKind
	y      []*document.Node
	x      *document.Node     // of a plane or a frontier: a measure
	fault  *document.Node     // of a plane
	bucket time.Duration      // 0: the usual one
	units  []experiments.Unit // of what y means
	xUnits []experiments.Unit // and x, if it is a measure
	usual  bool               // nobody asked for it: it is drawn where it can be

	isNarrowed bool // a computed variant lacks one of its measures
}

// What figures may ask for.
const (
	figuresMax = 50
	panelsMax  = 10   // measures in one figure
	linesMax   = 8    // in a time line that nobody asked for
	partsMax   = 1000 // of a time line
)

// sketches reads which figures are asked for, or else thinks of some.
func (d *decoder) sketches(n *document.Node, s *draft) {
	items := d.List(n)
	d.hasFigures = n != nil
	if n == nil {
		items = append(d.survivalCurves(s), usualFigures(s)...)
	}
	if len(items) > figuresMax {
		d.Errorf(n, "%d figures are too many: at most %d", len(items), figuresMax)
		return
	}
	for _, item := range items {
		before := d.Reports()
		k := d.sketch(item, s)
		if k.usual = n == nil; d.Reports() == before { // or it is not known what it can draw
			d.drawn = append(d.drawn, k)
		}
	}
	d.asStored(s)
}

// figuring is a figure that is being read.
type figuring struct {
	*decoder
	*sketch
	draft *draft
}

// Params returns the keys of a figure; each kind has some of them.
func (g *figuring) Params() []param.Param {
	k := g.sketch
	return slices.Concat([]param.Param{
		{Name: "kind", Value: param.Word(&k.Kind, figureNames()...), Doc: "the kind of figure; default: `curve` if the study has an axis, and otherwise `timeline`"},
		{Name: "title", Value: param.Text(&k.Title), Doc: "the title above the figure"},
		{Name: "y", Value: param.Custom("measure, or list of them", g.measures), Doc: "the measures to draw; default: the primary measure"},
		{Name: "x", Value: param.Custom("axis", g.against), Doc: "the axis of the study to put on the x axis; default for `curve`: the first; for `plane`: the measure of incorrect responses; for `frontier`: the measure that is traded against `y`"},
		{Name: "along", Value: param.Custom("axis", func(n *document.Node) { k.Along = g.axisName(n) }), Doc: "frontier only: the axis of the study whose values are the points; default: the only axis of each variant"},
		{Name: "by", Value: param.Custom("variant, load or axis", func(n *document.Node) { k.By = g.OneOf(n, append(slices.Clone(k.kind.by), g.draft.grid.names()...)...) }),
			Doc: "draws a separate line for each variant, each workload (`load`), or each value of an axis"},
		{Name: "variants", Value: param.Custom("variant, or list of them", func(n *document.Node) { k.Variants = g.drawnVariants(n) }), Doc: "the variants that are drawn; default: all"},
		{Name: "bucket", Value: param.Duration(&k.bucket, 1), Doc: "timeline only: the length of each time bucket"},
		{Name: "baseline", Value: param.Custom("variant", g.comparedWith), Doc: "differences only: the variant with which the others are compared; default: the first that is drawn"},
		{Name: "fault", Value: param.Node(&k.fault, "fault"), Doc: "plane only: the fault whose effect the arrows show, from before the fault to during it"},
	}, g.labelParams(), g.viewParams())
}

// sketch reads one figure.
func (d *decoder) sketch(n *document.Node, s *draft) *sketch {
	k := &sketch{node: n, Figure: experiments.Figure{Kind: experiments.FigureTimeline}}
	if n.Get("x") != nil || d.isCurveByDefault(n, s) {
		k.Kind = experiments.FigureCurve
	}
	g, fields := figuring{d, k, s}, d.Map(n)
	table := g.Params()
	d.Read(fields, param.Only(table, "kind", "title"), "")
	var known bool
	if k.kind, known = figureKind(k.Kind); !known {
		return k
	}
	k.By = k.kind.by[0]
	d.Read(fields, param.Only(table, "variants"), "")
	d.Read(fields, param.Only(table, k.kind.keys...), "")
	d.Read(fields, param.Only(table, k.kind.labelKeys()...), "")
	d.Read(fields, param.Only(table, axes.Controls(k.Kind)...), "")
	g.complete(fields)
	fields.Done()
	return k
}

// isCurveByDefault tells whether a figure without a kind and without x is a curve. That needs an axis,
// and no key that only a time line has. A results folder keeps the time lines that it was made with.
func (d *decoder) isCurveByDefault(n *document.Node, s *draft) bool {
	by := n.Get("by")
	if len(s.grid.axes) == 0 || n.Get("bucket") != nil || by != nil && by.Text == "load" {
		return false
	}
	return d.stored == nil || !d.stored.TimelinesByDefault
}

// complete finds what was not said, or says that it must be.
func (g *figuring) complete(fields *document.Fields) {
	k := g.sketch
	has := func(key string) bool { return slices.Contains(k.kind.keys, key) && fields.Get(key) == nil }
	paths := slices.DeleteFunc(g.draft.grid.names(), func(path string) bool { return path == k.By })
	switch {
	case !has("x"):
	case k.Kind == experiments.FigureCurve && len(paths) > 0:
		k.X = paths[0]
	case slices.Contains([]string{experiments.FigureCurve, experiments.FigureFrontier, experiments.FigurePlane}, k.Kind):
		fields.Need("x")
	}
	hasSeveral := func(l layer) bool {
		return len(slices.DeleteFunc(slices.Clone(l.dimensions), func(together []int) bool { return l.axes[together[0]].path == k.By })) > 1
	}
	if has("along") && len(paths) == 1 {
		k.Along = paths[0]
	} else if has("along") && slices.ContainsFunc(g.draft.grid.layers, hasSeveral) {
		g.Report(k.node, "the study has several axes, so a frontier needs the key `along`",
			"name the axis whose values are the points, as in along: "+paths[0]+"; or give each variant one axis of its own, as in variants: {a: {axes: {"+paths[0]+": [...]}}}")
	}
	if has("fault") {
		fields.Need("fault")
	}
	if has("baseline") && len(g.variants) > 0 {
		k.Baseline = g.variants[max(slices.IndexFunc(g.variants, k.Shows), 0)]
	} else if k.Kind == experiments.FigureDifferences && len(g.variants) == 0 {
		g.Errorf(k.node, "the figure `differences` compares variants, but the study has none")
	}
	if len(k.y) == 0 && g.draft.primary != nil {
		k.y = []*document.Node{g.draft.primary}
	} else if len(k.y) == 0 {
		fields.Need("y")
	}
}

func (g *figuring) measures(n *document.Node) {
	if g.y = g.oneOrMore(n); len(g.y) > panelsMax {
		g.Errorf(n, "%d measures in one figure are too many: at most %d", len(g.y), panelsMax)
		g.y = g.y[:1]
	}
}

func (g *figuring) against(n *document.Node) {
	if g.x = n; g.kind.needs != needPhases && g.kind.needs != needPair {
		g.X = g.axisName(n)
	}
}

// comparedWith reads which variant the others are compared with.
func (g *figuring) comparedWith(n *document.Node) {
	if len(g.variants) == 0 {
		return
	}
	if g.Baseline = g.OneOf(n, g.variants...); g.Baseline != "" && !g.Shows(g.Baseline) {
		g.Errorf(n, "variant %q is not among the variants that are drawn", g.Baseline)
	}
}

// drawnVariants reads which variants are drawn.
func (d *decoder) drawnVariants(n *document.Node) (names []string) {
	if len(d.variants) == 0 {
		d.Report(n, "the study has no variants to choose from", "say how they differ, such as variants: {a: {}, b: {faults.cut.for: 0s}}")
		return nil
	}
	items := d.oneOrMore(n)
	if len(items) == 0 {
		d.Errorf(n, "no variant is left to draw")
	}
	for _, item := range items {
		if name := d.OneOf(item, d.variants...); name != "" {
			names = append(names, name)
		}
	}
	return names
}

func figureNames() (names []string) {
	for _, kind := range FigureKinds() {
		names = append(names, kind.Name)
	}
	return names
}

// axisName reads the path of an axis.
func (g *figuring) axisName(n *document.Node) string {
	axes := g.draft.grid.names()
	if len(axes) == 0 {
		g.Report(n, "the study has no axes to draw against", "say what it varies, such as axes: {faults.cut.for: [0s, 20s]}")
		return ""
	}
	return g.OneOf(n, axes...)
}

// usualFigures are those of a scenario that asks for none: what decides against the first
// axis, or side by side, and what happens over time.
func usualFigures(s *draft) (figures []*document.Node) {
	figure := func(kind string, more ...document.Entry) {
		figures = append(figures, document.NewMap(append([]document.Entry{document.NewEntry("kind", document.NewText(kind))}, more...)...))
	}
	entry := func(key, text string) document.Entry { return document.NewEntry(key, document.NewText(text)) }
	decisive := s.decisive()
	if decisive != "" {
		for _, path := range s.grid.leading() {
			figure(experiments.FigureCurve, entry("x", path), entry("y", decisive))
		}
	}
	if by := "load"; s.faults > 0 {
		if len(s.loads) > linesMax || len(s.variants) > 1 {
			by = "variant"
		}
		figure(experiments.FigureTimeline, entry("y", "yield"), entry("by", by))
	}
	if decisive != "" && len(s.grid.axes) == 0 && len(s.variants) > 1 {
		figure(experiments.FigureBars, entry("y", decisive))
	}
	return figures
}

// leading returns the first axis of each variant, each once. Curves against these show every point.
func (g *grid) leading() (paths []string) {
	for _, l := range g.layers {
		if len(l.axes) > 0 {
			paths = words.Once(paths, l.axes[0].path)
		}
	}
	return paths[:min(len(paths), panelsMax)]
}

// decisive returns the measure that a study is about, as the answer has it: the one that
// it declares, or else the first number that is expected, or the yield of the first load.
func (s *draft) decisive() string {
	if s.primary != nil {
		return s.primary.Text
	}
	for _, text := range texts(s.expect) {
		if end := strings.LastIndexByte(text, ')') + 1; strings.ContainsAny(text[end:], "<=>") {
			return text[:end]
		}
	}
	if len(s.loads) > 0 {
		return "yield(" + s.loads[0] + ")"
	}
	return ""
}

// texts returns all texts of a list, or of lists by variant.
func texts(n *document.Node) (all []string) {
	switch {
	case n == nil:
	case n.Kind == document.Text:
		all = []string{n.Text}
	default:
		for _, item := range n.Items {
			all = append(all, texts(item)...)
		}
		for _, entry := range n.Entries {
			all = append(all, texts(entry.Value)...)
		}
	}
	return all
}

// figures returns what is drawn of the variants that were read.
func (d *decoder) figures() (figures []experiments.Figure) {
	isOwn := false
	for i, k := range d.drawn {
		lacksAnAxis := len(k.Y) == 0 || k.isNarrowed && k.kind.needs == needPair && len(k.Against) == 0
		switch {
		case !lacksAnAxis:
			figures, isOwn = append(figures, k.Figure), isOwn || !k.usual
		case k.isNarrowed && !k.usual:
			d.omitted.figures = words.Once(d.omitted.figures, strconv.Itoa(i+1))
		}
	}
	wantsNone := len(d.drawn) == 0 && d.hasFigures
	if isOwn || wantsNone {
		return figures
	}
	// The usual figure of the primary measure may be among those of the computed ones.
	isComputed := func(f experiments.Figure) bool {
		return slices.ContainsFunc(d.ofComputed, func(c experiments.Figure) bool { return slices.Equal(c.Y, f.Y) })
	}
	return slices.Concat(d.ofComputed, slices.DeleteFunc(figures, isComputed))
}
