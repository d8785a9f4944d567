package decode

import (
	"cmp"
	"math"
	"slices"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/scenarios/axes"
	"nines/sim/words"
)

// grid is what the axes of a study span: for each variant the product of its axes, save that
// axes in lockstep advance together, less what the rules leave out.
type grid struct {
	node       *document.Node     // of the first axes
	axes       []experiments.Axis // of all variants, each with the values of all
	layers     []layer            // one for each variant, or one if there are none
	skip, only []rule
}

// layer is the part of the grid that belongs to one variant.
type layer struct {
	variant    document.Entry
	axes       []writtenAxis
	dimensions [][]int // axes that advance together
}

// writtenAxis is an axis of the study or of one variant.
type writtenAxis struct {
	path    string
	values  []string
	changes []document.Entry // that lead to each value
}

// rule is a condition on points: each of its terms must hold.
type rule []term

// term demands one of some values of an axis, or a variant.
type term struct {
	path  string // variantTerm for the variant
	texts []string
}

// variantTerm stands for the variant in the terms of a rule.
const variantTerm = "variant"

// spot is a point before it is read.
type spot struct {
	*layer
	cell []int // the number of the value of each of the layer's axes
}

// grid reads the axes, and which of their points are wanted. It takes the axes out of the variants,
// which are then only changes.
func (d *decoder) grid(s *draft) (g grid) {
	g.node = s.axes
	common := d.axes(nil, s.axes)
	for i, v := range s.variants {
		own, changes := v.Value.Get(axes.Key), *v.Value
		changes.Entries = axes.Changes(v.Value)
		s.variants[i].Value, g.node = &changes, cmp.Or(g.node, own)
		g.layers = append(g.layers, layer{variant: s.variants[i], axes: d.axes(common, own)})
	}
	if len(s.variants) == 0 {
		g.layers = []layer{{variant: document.NewEntry("", document.NewMap()), axes: common}}
	}
	g.unite(common)
	if len(g.axes) > axesMax {
		d.Errorf(g.node, "%d axes are too many: at most %d", len(g.axes), axesMax)
		return grid{}
	}
	groups, points := d.lockstep(&g, s.lockstep), 0
	for i := range g.layers {
		d.pair(&g.layers[i], groups)
		points += g.layers[i].size()
	}
	if points > pointsMax {
		d.Errorf(g.node, "the study has too many configurations: at most %d", pointsMax)
	}
	g.skip, g.only = d.rules(&g, s.skip), d.rules(&g, s.only)
	return g
}

// axes lays a map of axes over those of the study. A path that they have already gets the new
// values, and ~ removes one axis or all.
func (d *decoder) axes(common []writtenAxis, n *document.Node) []writtenAxis {
	if n != nil && n.Kind == document.Null {
		return nil
	}
	if count := len(d.Entries(n)); count > axesMax {
		d.Errorf(n, "%d axes are too many: at most %d", count, axesMax)
		return nil
	}
	all := slices.Clone(common)
	for _, entry := range d.Entries(n) {
		d.changeable(entry.Key, "an axis")
		switch i := indexOfAxis(all, entry.Key.Text); {
		case entry.Value.Kind == document.Map:
			d.Report(entry.Value, "expected a list of values, found a map",
				"write the whole path as one key: {faults.cut.for: [0s, 20s]}")
		case i >= 0 && entry.Value.Kind == document.Null:
			all = slices.Delete(all, i, i+1)
		case i >= 0:
			all[i] = d.axis(entry)
		default:
			all = append(all, d.axis(entry))
		}
	}
	return all
}

// axis reads the values of one path.
func (d *decoder) axis(entry document.Entry) writtenAxis {
	axis, values := writtenAxis{path: entry.Key.Text}, d.List(entry.Value)
	if entry.Value.Kind == document.List && len(values) == 0 {
		d.Errorf(entry.Value, "an axis needs at least one value")
	}
	seen := make(likenesses)
	for _, value := range values {
		for _, other := range seen.alike(shown(value)) {
			switch text := shown(value); {
			case text == other:
				d.Errorf(value, "the value %.64s is listed twice", text)
			case sameSize(text, other):
				d.Errorf(value, "the value %.64s is listed twice: it equals %.64s", text, other)
			}
		}
		seen.add(shown(value))
		axis.values = append(axis.values, shown(value))
		axis.changes = append(axis.changes, document.Entry{Key: entry.Key, Value: value})
	}
	return axis
}

func indexOfAxis(all []writtenAxis, path string) int {
	return slices.IndexFunc(all, func(a writtenAxis) bool { return a.path == path })
}

// unite finds the axes of the whole study: the common ones, then those of each variant.
func (g *grid) unite(common []writtenAxis) {
	var paths []string
	for _, s := range slices.Concat([]layer{{axes: common}}, g.layers) {
		for _, a := range s.axes {
			paths = words.Once(paths, a.path)
		}
	}
	for _, path := range paths {
		axis, seen := experiments.Axis{Path: path}, make(likenesses)
		for _, s := range g.layers {
			if i := indexOfAxis(s.axes, path); i >= 0 {
				s.axes[i].values = seen.join(&axis.Values, s.axes[i].values)
				axis.Variants = append(axis.Variants, s.variant.Key.Text)
			}
		}
		switch len(axis.Variants) {
		case 0:
			continue
		case len(g.layers):
			axis.Variants = nil
		}
		g.axes = append(g.axes, axis)
	}
}

// join adds values to those of an axis, and returns them as the axis spells them. So 1s in one
// variant and 1000ms in another are one value.
func (l likenesses) join(all *[]string, values []string) (spelt []string) {
	if slices.Equal(*all, values) { // a common axis, which need not be read again
		return values
	}
	for _, text := range values {
		alike := l.alike(text)
		if i := slices.IndexFunc(alike, func(other string) bool { return other == text || sameSize(text, other) }); i >= 0 {
			text = alike[i]
		} else {
			l.add(text)
			*all = append(*all, text)
		}
		spelt = append(spelt, text)
	}
	return spelt
}

// sizes are the ways in which a text can be a quantity.
var sizes = []func(*document.Reader, *document.Node) float64{
	func(r *document.Reader, n *document.Node) float64 { return float64(r.Duration(n)) },
	(*document.Reader).Percent,
	(*document.Reader).Rate,
	func(r *document.Reader, n *document.Node) float64 {
		return r.Float(n, -math.MaxFloat64, math.MaxFloat64)
	},
}

// likenesses are the values of an axis by their text and by each size that they have. Holding
// each against all others would take half an hour for 10,000.
type likenesses map[likeness][]string

type likeness struct {
	text string
	size float64
}

// likenessesOf returns the keys under which a value is kept.
func likenessesOf(text string) []likeness {
	keys := []likeness{{text: text}}
	for _, size := range sizes {
		var r document.Reader
		if x := size(&r, document.NewText(text)); r.Err() == nil {
			keys = append(keys, likeness{size: x})
		}
	}
	return keys
}

// alike returns the noted values that may be the same as one.
func (l likenesses) alike(text string) (alike []string) {
	for _, key := range likenessesOf(text) {
		for _, other := range l[key] {
			alike = words.Once(alike, other)
		}
	}
	return alike
}

// add notes a value.
func (l likenesses) add(text string) {
	for _, key := range likenessesOf(text) {
		l[key] = words.Once(l[key], text)
	}
}

// sameSize tells whether two texts are one quantity, as 1s and 1000ms are.
func sameSize(a, b string) bool {
	for _, size := range sizes {
		var r document.Reader
		if x, y := size(&r, document.NewText(a)), size(&r, document.NewText(b)); r.Err() == nil {
			return x == y
		}
	}
	return false
}

// lockstep reads which axes advance together.
func (d *decoder) lockstep(g *grid, n *document.Node) (groups [][]*document.Node) {
	var together []string
	for _, item := range d.List(n) {
		var group []*document.Node
		for _, name := range d.List(item) {
			switch path := d.OneOf(name, g.names()...); {
			case path == "":
			case slices.Contains(together, path):
				d.Errorf(name, "%s is in lockstep already", name.Text)
			default:
				group, together = append(group, name), append(together, path)
			}
		}
		groups = append(groups, group)
	}
	return groups
}

// pair gives a variant one dimension for the axes that it has of each group, and one for each other axis.
func (d *decoder) pair(s *layer, groups [][]*document.Node) {
	var together []int
	for _, group := range groups {
		var dimension []int
		for _, name := range group {
			switch axis := indexOfAxis(s.axes, name.Text); {
			case axis < 0:
			case len(dimension) > 0 && len(s.axes[axis].values) != len(s.axes[dimension[0]].values):
				first := s.axes[dimension[0]]
				d.Errorf(name, "%s has %d values and %s has %d: axes in lockstep need the same number of values",
					name.Text, len(s.axes[axis].values), first.path, len(first.values))
			default:
				dimension, together = append(dimension, axis), append(together, axis)
			}
		}
		if len(dimension) > 0 {
			s.dimensions = append(s.dimensions, dimension)
		}
	}
	for axis := range s.axes {
		if !slices.Contains(together, axis) {
			s.dimensions = append(s.dimensions, []int{axis})
		}
	}
	// Whatever advances together stands where its first axis does.
	slices.SortFunc(s.dimensions, func(x, y []int) int { return x[0] - y[0] })
}

// rules reads a list of conditions such as {systems.store.read: [1, 2]}.
func (d *decoder) rules(g *grid, n *document.Node) (rules []rule) {
	known := g.names()
	if len(d.variants) > 0 {
		known = append([]string{variantTerm}, known...)
	}
	for _, item := range d.List(n) {
		var r rule
		for _, entry := range d.Entries(item) {
			t, possible := term{path: d.OneOf(entry.Key, known...)}, d.variants
			if axis := slices.Index(g.names(), t.path); axis >= 0 {
				possible = g.axes[axis].Values
			}
			if t.path != "" {
				t.texts = d.chosen(entry.Value, possible)
			}
			r = append(r, t)
		}
		rules = append(rules, r)
	}
	return rules
}

// chosen reads one value of those possible, or a list of some.
func (d *decoder) chosen(n *document.Node, possible []string) []string {
	if slices.Contains(possible, shown(n)) {
		return []string{shown(n)}
	}
	var found []string
	for _, item := range d.oneOrMore(n) {
		if !slices.Contains(possible, shown(item)) {
			d.Missing(item, "value", shown(item), possible)
		}
		found = append(found, shown(item))
	}
	return found
}

// oneOrMore returns the elements of a list, or what is no list.
func (d *decoder) oneOrMore(n *document.Node) []*document.Node {
	if n == nil || n.Kind == document.List {
		return d.List(n)
	}
	return []*document.Node{n}
}

// shown is how the value of an axis is named: a text as it is, without quotes.
func shown(n *document.Node) string {
	if n.Kind == document.Text {
		return n.Text
	}
	return n.String()
}

// names returns the paths of the axes.
func (g *grid) names() (names []string) {
	for _, axis := range g.axes {
		names = append(names, axis.Path)
	}
	return names
}

// size returns how many points there are before any is skipped, or a number
// beyond pointsMax.
func (s *layer) size() int {
	size := 1
	for _, dimension := range s.dimensions {
		size *= len(s.axes[dimension[0]].values)
		if size > pointsMax {
			return pointsMax + 1
		}
	}
	return size
}

// points returns the points that are wanted: by variant, then by its first
// axis and so on, the last one changing fastest.
func (g *grid) points() (points []spot) {
	for i := range g.layers {
		s := &g.layers[i]
		cell := make([]int, len(s.axes))
		for more := true; more; more = s.advance(cell) {
			if at := (spot{s, slices.Clone(cell)}); g.wanted(at) {
				points = append(points, at)
			}
		}
	}
	return points
}

// advance moves a cell to the next one; false after the last.
func (s *layer) advance(cell []int) bool {
	for _, dimension := range slices.Backward(s.dimensions) {
		next := cell[dimension[0]] + 1
		if next == len(s.axes[dimension[0]].values) {
			next = 0
		}
		for _, axis := range dimension {
			cell[axis] = next
		}
		if next > 0 {
			return true
		}
	}
	return false
}

// wanted tells whether a point is left by the rules.
func (g *grid) wanted(at spot) bool {
	return !slices.ContainsFunc(g.skip, at.meets) && (len(g.only) == 0 || slices.ContainsFunc(g.only, at.meets))
}

// meets tells whether a rule holds. A term about an axis that the variant lacks does not.
func (at spot) meets(r rule) bool {
	for _, t := range r {
		text := at.variant.Key.Text
		if t.path != variantTerm {
			text = at.value(t.path)
		}
		if !slices.Contains(t.texts, text) {
			return false
		}
	}
	return true
}

// value returns the value of an axis, or "" if the variant lacks it.
func (at spot) value(path string) string {
	if axis := indexOfAxis(at.axes, path); axis >= 0 {
		return at.axes[axis].values[at.cell[axis]]
	}
	return ""
}

// coordinates names the values of a point on all axes of the study.
func (g *grid) coordinates(at spot) []experiments.Setting {
	settings := make([]experiments.Setting, len(g.axes))
	for i, axis := range g.axes {
		settings[i] = experiments.Setting{Path: axis.Path, Text: at.value(axis.Path)}
	}
	return settings
}

// changes returns those of the variant, then those that lead to the values of its axes.
func (at spot) changes() []document.Entry {
	entries := slices.Clone(at.variant.Value.Entries)
	for axis, value := range at.cell {
		entries = append(entries, at.axes[axis].changes[value])
	}
	return entries
}

// probe looks where the axes lead when the points cannot be read. An axis may lead into a part that
// a variant adds, whose own errors are reported elsewhere.
func (d *decoder) probe(tree *document.Node, g *grid) {
	for _, s := range g.layers {
		var changed *document.Node
		d.fine(func(d *decoder) { changed = d.overlay(tree, s.variant.Value.Entries...) })
		for _, a := range s.axes {
			changed = d.overlay(changed, a.changes[:min(1, len(a.changes))]...)
		}
	}
}
