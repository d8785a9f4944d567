package grade

import (
	"fmt"
	"slices"
	"strings"

	"nines/experiments/document"
	"nines/experiments/internal/course"
)

// change is a value that two trees do not share, or a map whose keys are in another order.
type change struct {
	document.Change
	keys      []string // of the path
	reordered bool
}

// differences is document.Differences without those of spelling, and with those of order
// where order has a meaning.
func differences(before, after *document.Node, sites []string) (all []change) {
	var walk func(keys []string, before, after *document.Node)
	walk = func(keys []string, before, after *document.Node) {
		path := ""
		for _, key := range keys {
			path = step(path, key)
		}
		c := change{Change: document.Change{Path: strings.TrimPrefix(path, "."), Before: before, After: after}, keys: slices.Clone(keys)}
		if before == nil || after == nil || before.Kind != document.Map || after.Kind != document.Map {
			if !course.Same(before, after) {
				all = append(all, c)
			}
			return
		}
		was, is := course.Keys(before), course.Keys(after)
		if c.reordered = !slices.Equal(was, is) && isOrdered(path, was, sites) && course.Same(before, after); c.reordered {
			all = append(all, c)
		}
		for _, key := range was {
			walk(append(keys, key), before.Get(key), after.Get(key))
		}
		for _, e := range after.Entries {
			if before.Get(e.Key.Text) == nil {
				walk(append(keys, e.Key.Text), nil, e.Value)
			}
		}
	}
	walk(nil, before, after)
	return all
}

// step quotes a key with a dot, which is not the path that it looks like.
func step(path, key string) string {
	if strings.Contains(key, ".") {
		key = `"` + key + `"`
	}
	return path + "." + key
}

// isOrdered tells whether the order of a map's keys has a meaning: the first site has the
// first machine, calls are made in order, and the first endpoint is the usual one.
func isOrdered(path string, keys, sites []string) bool {
	isOther := func(key string) bool { return !slices.Contains(sites, key) }
	return strings.HasSuffix(path, ".calls") || strings.HasSuffix(path, ".endpoints") || !slices.ContainsFunc(keys, isOther)
}

// siteNames returns those of sites and zones.
func siteNames(tree *document.Node) []string {
	names := course.Keys(tree.Get("sites"))
	for _, zone := range course.Keys(tree.Get("sites")) {
		if inner := tree.Get("sites").Get(zone); inner.Get("racks") == nil {
			names = append(names, course.Keys(inner)...)
		}
	}
	return names
}

// forbidden says that a change is not allowed.
func forbidden(c change) string {
	switch {
	case c.reordered:
		return c.Path + " may not be reordered"
	case strings.HasPrefix(c.Path, "study.variants.") && c.Before == nil:
		return c.Path + " may not be added: write your values outside of study"
	case c.Before == nil:
		return c.Path + " may not be added"
	case c.After == nil:
		return c.Path + " may not be removed"
	}
	return fmt.Sprintf("%s may not be changed: %s → %s", c.Path, brief(c.Before), brief(c.After))
}

func brief(n *document.Node) string {
	if n == nil {
		return "nothing"
	}
	return short(n.String(), 80)
}

// where begins a reason with the line of a value in the student's file.
func where(n *document.Node) string {
	if n == nil || n.Pos.Line == 0 {
		return ""
	}
	return fmt.Sprintf("line %d: ", n.Pos.Line)
}
