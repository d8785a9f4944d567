package sketch

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/internal/scenarios/axes"
	"nines/experiments/internal/scenarios/yamledit"
	"nines/sim/words"
)

// dependents are the parts of a file that may name something in a design, besides the grid of its
// study: the axes and their rules. Each needs only the grid and those before it.
var dependents = [][]string{
	{"study", "primary"}, {"study", "precision"}, {"figures"}, {"reference"}, {"mutant"}, {"conclusion"}, {"question"}, {"tour"}, {"challenge"},
}

// fit adjusts the root to the changed designs, and says how. It takes out all that depends on a
// design, and puts back as much as the decoder accepts. So it needs to know no rule of any kind.
func (f *file) fit() (adjustments []string) {
	whole := f.root
	for _, path := range dependents {
		f.root = with(f.root, nil, path...)
	}
	if len(f.decoded.Study.Axes) > 0 {
		f.root, adjustments = f.fitGrid(f.root, f.decoded.Points)
	}
	// Without an axis, its rules no longer exclude points that were invalid before.
	if err := f.refusal(f.root); err != nil {
		f.root, adjustments = axes.Without(f.root), []string{removal("study.axes", err)}
	}
	for _, path := range dependents {
		if part := yamledit.At(whole, path...); part != nil {
			adjustments = append(adjustments, f.putBack(part, path)...)
		}
	}
	return adjustments
}

func removal(what string, why error) string {
	return fmt.Sprintf("%s is removed, because it does not fit the changed design: %v", what, why)
}

// refusal returns why the designs cannot be in a root, or nil.
func (f file) refusal(root *document.Node) error {
	f.root = root
	_, err := decode.Tree(f.Name, f.tree(), f.registry)
	if all, ok := errors.AsType[*document.Errors](err); ok {
		return errors.New(all.List[0].Message) // its place is in a text that nobody has seen
	}
	return err
}

// putBack adds a part to the root, or else those of its elements that fit.
func (f *file) putBack(part *document.Node, path []string) (adjustments []string) {
	try := func(value *document.Node) error {
		root := with(f.root, value, path...)
		err := f.refusal(root)
		if err == nil {
			f.root = root
		}
		return err
	}
	err := try(part)
	hasNamedParts := dotted(path) == "mutant" || dotted(path) == "reference"
	switch {
	case err == nil:
	case part.Kind == document.List:
		var kept []*document.Node
		for _, item := range part.Items {
			if err := try(document.NewList(append(slices.Clip(kept), item)...)); err != nil {
				adjustments = append(adjustments, removal(fmt.Sprintf("the entry %s of %s", item, dotted(path)), err))
			} else {
				kept = append(kept, item)
			}
		}
	case hasNamedParts && part.Kind == document.Map:
		for _, e := range part.Entries {
			adjustments = append(adjustments, f.putBack(e.Value, []string{path[0], e.Key.Text})...)
		}
	default:
		adjustments = []string{removal(dotted(path), err)}
	}
	return adjustments
}

// fitGrid returns a root whose study skips the points at which a design is invalid. If that
// would leave none, an axis is removed.
func (f *file) fitGrid(root *document.Node, points []experiments.Point) (*document.Node, []string) {
	paths := axisPaths(root)
	if len(paths) == 0 {
		return root, nil
	}
	invalid := f.invalid(root, points)
	if len(invalid) < len(points) {
		return f.skipping(root, points, invalid)
	}
	helps := func(axis string) bool {
		rest := pointsWithout(points, axis)
		return len(paths) == 1 || len(f.invalid(withoutAxis(root, axis), rest)) < len(rest)
	}
	axis := paths[max(0, slices.IndexFunc(paths, helps))]
	fitting, more := f.fitGrid(withoutAxis(root, axis), pointsWithout(points, axis))
	return fitting, append([]string{removal("the axis "+axis, f.refusal(root))}, more...)
}

// invalid returns the points at which a design is refused. It halves the list, because most are valid.
func (f *file) invalid(root *document.Node, points []experiments.Point) []experiments.Point {
	switch half := len(points) / 2; {
	case f.refusal(onlyAt(root, points...)) == nil:
		return nil
	case len(points) == 1:
		return points
	default:
		return slices.Concat(f.invalid(root, points[:half]), f.invalid(root, points[half:]))
	}
}

// skipping adds rules that exclude the invalid ones of all points, and no others.
func (f *file) skipping(root *document.Node, all, invalid []experiments.Point) (skipping *document.Node, adjustments []string) {
	rules, left := slices.Clone(itemsOf(yamledit.At(root, "study", "skip"))), slices.Clone(invalid)
	for len(left) > 0 {
		// A rule names only the values that matter: it loses each term without which it still spares the valid points.
		rule := ruleFor(left[0])
		for _, term := range slices.Backward(slices.Clone(rule)) {
			wider := slices.DeleteFunc(slices.Clone(rule), func(other experiments.Setting) bool { return other == term })
			if wider.count(all) == wider.count(invalid) {
				rule = wider
			}
		}
		why := f.refusal(onlyAt(root, left[0]))
		adjustments = append(adjustments, fmt.Sprintf("study.skip now excludes %s, because the changed design is invalid there: %v", rule, why))
		rules, left = append(rules, rule.node()), slices.DeleteFunc(left, rule.holds)
	}
	if adjustments == nil {
		return root, nil
	}
	return with(root, document.NewList(rules...), "study", "skip"), adjustments
}

// pointRule is an entry of study.skip or study.only.
type pointRule []experiments.Setting

// ruleFor returns the rule that holds at one point alone.
func ruleFor(p experiments.Point) pointRule {
	if p.Variant == "" {
		return slices.Clone(p.Coordinates)
	}
	return append(pointRule{{Path: "variant", Text: p.Variant}}, axes.Applied(p.Coordinates)...)
}

func (r pointRule) holds(p experiments.Point) bool {
	at := ruleFor(p)
	return !slices.ContainsFunc(r, func(term experiments.Setting) bool { return !slices.Contains(at, term) })
}

func (r pointRule) count(points []experiments.Point) (n int) {
	for _, p := range points {
		if r.holds(p) {
			n++
		}
	}
	return n
}

func (r pointRule) node() *document.Node {
	var entries []document.Entry
	for _, term := range r {
		entries = append(entries, entry(term.Path, term.Text))
	}
	return document.NewMap(entries...)
}

// String names the points as results do.
func (r pointRule) String() string {
	var terms []string
	for _, term := range r {
		terms = append(terms, term.Path+"="+term.Text)
	}
	return strings.Join(terms, ", ")
}

// onlyAt returns a root whose study has only some of its points.
func onlyAt(root *document.Node, points ...experiments.Point) *document.Node {
	var rules []*document.Node
	for _, p := range points {
		rules = append(rules, ruleFor(p).node())
	}
	return with(with(root, document.NewList(rules...), "study", "only"), nil, "study", "skip")
}

// pointsWithout returns the distinct points that are left without an axis.
func pointsWithout(points []experiments.Point, axis string) (rest []experiments.Point) {
	seen := make(map[string]bool)
	for _, p := range points {
		p.Coordinates = slices.DeleteFunc(slices.Clone(p.Coordinates), func(s experiments.Setting) bool { return s.Path == axis })
		if name := ruleFor(p).String(); !seen[name] {
			seen[name], rest = true, append(rest, p)
		}
	}
	return rest
}

// axisPaths returns each axis of a study once, whichever variants have it.
func axisPaths(root *document.Node) (paths []string) {
	for _, axis := range axes.Written(root) {
		paths = words.Once(paths, axis.Key.Text)
	}
	return paths
}

// withoutAxis returns a root whose study does not name an axis.
func withoutAxis(root *document.Node, axis string) *document.Node {
	if len(axisPaths(root)) == 1 {
		return axes.Without(root)
	}
	change := func(key string, changed func(item *document.Node) *document.Node) {
		var items []*document.Node
		for _, item := range itemsOf(yamledit.At(root, "study", key)) {
			if kept := changed(item); kept != nil {
				items = append(items, kept)
			}
		}
		if items == nil {
			root = with(root, nil, "study", key)
		} else {
			root = with(root, document.NewList(items...), "study", key)
		}
	}
	change("lockstep", func(together *document.Node) *document.Node {
		return document.NewList(slices.DeleteFunc(slices.Clone(together.Items), func(name *document.Node) bool { return name.Text == axis })...)
	})
	change("only", func(rule *document.Node) *document.Node { return yamledit.With(rule, []string{axis}, nil) })
	change("skip", func(rule *document.Node) *document.Node {
		if rule.Get(axis) != nil { // without this term it would exclude more than it did
			return nil
		}
		return rule
	})
	for _, place := range axes.Places(root) {
		if yamledit.At(root, place...).Get(axis) != nil {
			root = with(root, nil, append(place, axis)...)
		}
	}
	return root
}
