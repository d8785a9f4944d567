package schema

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"nines/experiments/internal/course"
)

// changes is a map whose keys are dotted paths into some parts, as in a variant. The values
// of axes are lists, so there only the paths are checked.
func (b *builder) changes(parts keys) (changes, variant, axes node) {
	top := keys{}
	for _, name := range course.Changeable {
		top[name] = parts[name]
	}
	changes, axes = closed(nil), closed(nil)
	b.paths(changes.Patterns, "^", []node{closed(top)})
	for pattern := range changes.Patterns {
		axes.Patterns[pattern] = node{}
	}
	axes, variant = b.define("axes", axes), changes
	variant.Properties = keys{"axes": {AllOf: []node{axes}, Description: "the parameters to sweep in this variant only, each a key path with a list of values"}}
	return b.define("changes", changes), b.define("variant", variant), axes
}

// paths adds the patterns of the paths that go on from a prefix into any of some maps.
func (b *builder) paths(patterns keys, prefix string, into []node) {
	steps := make(map[string][]node)
	for _, n := range into {
		for name, value := range n.Properties {
			steps[regexp.QuoteMeta(name)] = append(steps[regexp.QuoteMeta(name)], value)
		}
		if n.entry != nil {
			steps[n.entryName] = append(steps[n.entryName], *n.entry)
		}
	}
	var ends []string
	for _, step := range slices.Sorted(maps.Keys(steps)) {
		inner, known := b.mapsIn(steps[step])
		if !known || inner == nil {
			ends = append(ends, step)
			continue
		}
		patterns[prefix+step+"$"] = b.define("change", node{AnyOf: steps[step]})
		b.paths(patterns, prefix+step+`\.`, inner)
	}
	if ends != nil {
		patterns[prefix+"("+strings.Join(ends, "|")+`)(\.|$)`] = node{}
	}
}

// mapsIn returns the maps that some values may be. known is false if one may have any keys.
func (b *builder) mapsIn(values []node) (found []node, known bool) {
	for _, n := range values {
		inner := slices.Concat(n.AnyOf, n.AllOf)
		switch {
		case n.Ref != "":
			inner = []node{b.definitions[strings.TrimPrefix(n.Ref, definitionsPath)]}
		case n.Others != nil:
			found = append(found, n)
		case inner == nil && n.Enum == nil && n.Else == nil && n.Pattern == "":
			return nil, false
		}
		more, known := b.mapsIn(inner)
		if !known {
			return nil, false
		}
		found = append(found, more...)
	}
	return found, true
}
