package decode

import (
	"math"
	"slices"

	"nines/experiments"
	"nines/experiments/document"
	"nines/sim/words"
)

// grid is what the axes of a study span: their product, save that axes in
// lockstep advance together, less what the rules leave out.
type grid struct {
	node       *document.Node // of the axes
	axes       []experiments.Axis
	changes    [][]document.Entry // that lead to each value of each axis
	dimensions [][]int            // axes that advance together
	skip, only []rule
}

// rule is a condition on points: each of its terms must hold.
type rule []term

// term demands one of some values of an axis, or a variant.
type term struct {
	axis  int // variantAxis for the variant
	texts []string
}

// variantAxis stands for the variant in the terms of a rule.
const variantAxis = -1

// spot is a point before it is read.
type spot struct {
	variant document.Entry
	cell    []int // the number of the value of each axis
}

// grid reads the axes, and which of their points are wanted.
func (d *decoder) grid(s *draft) (g grid) {
	g.node = s.axes
	if n := len(d.Entries(g.node)); n > axesMax {
		d.Errorf(g.node, "%d axes are too many: at most %d", n, axesMax)
		return grid{}
	}
	for _, entry := range d.Entries(g.node) {
		d.changeable(entry.Key, "an axis")
		axis, changes := experiments.Axis{Path: entry.Key.Text}, []document.Entry(nil)
		if entry.Value.Kind == document.Map {
			d.Report(entry.Value, "expected a list of values, found a map",
				"write the whole path as one key: {faults.cut.for: [0s, 20s]}")
			continue
		}
		values := d.List(entry.Value)
		if entry.Value.Kind == document.List && len(values) == 0 {
			d.Errorf(entry.Value, "an axis needs at least one value")
		}
		seen := make(likenesses)
		for _, value := range values {
			for _, other := range seen.add(shown(value)) {
				switch text := shown(value); {
				case text == other:
					d.Errorf(value, "the value %.64s is listed twice", text)
				case sameSize(text, other):
					d.Errorf(value, "the value %.64s is listed twice: it equals %.64s", text, other)
				}
			}
			axis.Values = append(axis.Values, shown(value))
			changes = append(changes, document.Entry{Key: entry.Key, Value: value})
		}
		g.axes, g.changes = append(g.axes, axis), append(g.changes, changes)
	}
	d.lockstep(&g, s.lockstep)
	if points := g.size(len(s.variants)); points > pointsMax {
		d.Errorf(g.node, "the study has too many configurations: at most %d", pointsMax)
		g.dimensions = nil
	}
	g.skip, g.only = d.rules(&g, s.skip), d.rules(&g, s.only)
	return g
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

// add notes a value, and returns the earlier ones that may be the same.
func (l likenesses) add(text string) (alike []string) {
	keys := []likeness{{text: text}}
	for _, size := range sizes {
		var r document.Reader
		if x := size(&r, document.NewText(text)); r.Err() == nil {
			keys = append(keys, likeness{size: x})
		}
	}
	for _, key := range keys {
		for _, other := range l[key] {
			alike = words.Once(alike, other)
		}
	}
	for _, key := range keys {
		l[key] = words.Once(l[key], text)
	}
	return alike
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

// lockstep reads which axes advance together; the others have a dimension each.
func (d *decoder) lockstep(g *grid, n *document.Node) {
	var together []int
	for _, item := range d.List(n) {
		var dimension []int
		for _, name := range d.List(item) {
			axis := g.axis(d.OneOf(name, g.names()...))
			switch {
			case axis < 0:
			case slices.Contains(together, axis):
				d.Errorf(name, "%s is in lockstep already", name.Text)
			case len(dimension) > 0 && len(g.changes[axis]) != len(g.changes[dimension[0]]):
				d.Errorf(name, "%s has %d values and %s has %d: axes in lockstep need the same number of values",
					name.Text, len(g.changes[axis]), g.axes[dimension[0]].Path, len(g.changes[dimension[0]]))
			default:
				dimension, together = append(dimension, axis), append(together, axis)
			}
		}
		if len(dimension) > 0 {
			g.dimensions = append(g.dimensions, dimension)
		}
	}
	for axis := range g.axes {
		if !slices.Contains(together, axis) {
			g.dimensions = append(g.dimensions, []int{axis})
		}
	}
	// Whatever advances together stands where its first axis does.
	slices.SortFunc(g.dimensions, func(x, y []int) int { return x[0] - y[0] })
}

// rules reads a list of conditions such as {systems.store.read: [1, 2]}.
func (d *decoder) rules(g *grid, n *document.Node) (rules []rule) {
	known := g.names()
	if len(d.variants) > 0 {
		known = append([]string{"variant"}, known...)
	}
	for _, item := range d.List(n) {
		var r rule
		for _, entry := range d.Entries(item) {
			name := d.OneOf(entry.Key, known...)
			t := term{axis: g.axis(name)}
			possible := d.variants
			if t.axis >= 0 {
				possible = g.axes[t.axis].Values
			}
			if name != "" {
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

// axis returns the number of an axis, or variantAxis if it is none.
func (g *grid) axis(path string) int { return slices.Index(g.names(), path) }

// size returns how many points there are before any is skipped, or a number
// beyond pointsMax.
func (g *grid) size(variants int) int {
	size := max(variants, 1)
	for _, dimension := range g.dimensions {
		if size = size * len(g.changes[dimension[0]]); size > pointsMax {
			return pointsMax + 1
		}
	}
	return size
}

// points returns the points that are wanted: by variant, then by the first
// axis and so on, the last one changing fastest.
func (g *grid) points(variants []document.Entry) (points []spot) {
	for _, v := range variants {
		cell := make([]int, len(g.axes))
		for more := true; more; more = g.advance(cell) {
			if at := (spot{v, slices.Clone(cell)}); g.wanted(at) {
				points = append(points, at)
			}
		}
	}
	return points
}

// advance moves a cell to the next one; false after the last.
func (g *grid) advance(cell []int) bool {
	for _, dimension := range slices.Backward(g.dimensions) {
		next := cell[dimension[0]] + 1
		if next == len(g.changes[dimension[0]]) {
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
	meets := func(r rule) bool { return g.meets(at, r) }
	return !slices.ContainsFunc(g.skip, meets) && (len(g.only) == 0 || slices.ContainsFunc(g.only, meets))
}

func (g *grid) meets(at spot, r rule) bool {
	for _, t := range r {
		text := at.variant.Key.Text
		if t.axis != variantAxis {
			text = g.axes[t.axis].Values[at.cell[t.axis]]
		}
		if !slices.Contains(t.texts, text) {
			return false
		}
	}
	return true
}

// coordinates names the values of a cell.
func (g *grid) coordinates(cell []int) []experiments.Setting {
	settings := make([]experiments.Setting, len(cell))
	for axis, value := range cell {
		settings[axis] = experiments.Setting{Path: g.axes[axis].Path, Text: g.axes[axis].Values[value]}
	}
	return settings
}

// entries returns the changes that lead to a cell.
func (g *grid) entries(cell []int) []document.Entry {
	entries := make([]document.Entry, len(cell))
	for axis, value := range cell {
		entries[axis] = g.changes[axis][value]
	}
	return entries
}

// first returns one change of each axis, to see where it leads.
func (g *grid) first() (entries []document.Entry) {
	for _, changes := range g.changes {
		entries = append(entries, changes[:min(1, len(changes))]...)
	}
	return entries
}
