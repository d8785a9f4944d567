package decode

import (
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/verdicts/caveat"
)

// conditional is a key that was set, and that other settings can make meaningless.
type conditional struct {
	path, variant string
	value         *document.Node
	idle          func() string
}

// origin is where a value was written. Variants, points and parts that are like another
// share it.
type origin struct {
	position document.Position
	path     string // only of a value that a program made, which has no position
}

func (c conditional) origin() origin {
	if c.value.Pos == (document.Position{}) {
		return origin{path: c.path}
	}
	return origin{position: c.value.Pos}
}

// idleKeys warns of the keys that were set in vain. A key that several variants share
// is not in vain if it acts in one of them.
func (d *decoder) idleKeys() (warnings caveat.List) {
	acts := make(map[origin]bool)
	for _, c := range d.conditionals {
		if c.idle() == "" {
			acts[c.origin()] = true
		}
	}
	idle := slices.DeleteFunc(slices.Clone(d.conditionals), func(c conditional) bool { return acts[c.origin()] })
	paths := make(map[string]bool)
	for _, c := range idle {
		paths[c.path] = true
	}
	said, saidAt := make(map[string]bool), make(map[origin]bool)
	for _, c := range idle {
		if said[c.path] || saidAt[c.origin()] || inside(c.path, paths) {
			continue
		}
		said[c.path], saidAt[c.origin()] = true, true
		path, inherits := strings.CutPrefix(c.path, ".")
		where := path
		if inherits { // a part that is like another has no path
			// Results keep the caveat, and are the same wherever the scenario lies.
			where += " at " + (&experiments.File{Name: c.value.Pos.String()}).BaseName()
		}
		warnings = append(warnings, caveat.About(caveat.NoEffect, path, inVariant(where, c.variant), c.idle()))
	}
	return warnings
}

// inside tells whether a path leads into one of these maps.
func inside(path string, maps map[string]bool) bool {
	for i, c := range path {
		if c == '.' && maps[path[:i]] {
			return true
		}
	}
	return false
}
