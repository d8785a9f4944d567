package decode

import (
	"bytes"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/document"
	"nines/sim/words"
)

// fromShipped returns what a scenario does differently from the shipped one of its name and
// title; nil if there is none, or if its expectations differ, because they are then those
// of whoever changed it.
func fromShipped(file *experiments.File, raw []byte, settings []string, reg *experiments.Registry) []document.Change {
	lesson := strings.TrimSuffix(file.BaseName(), ".yaml")
	shipped, ok := reg.Open(experiments.Lessons, lesson)
	if !ok || len(settings) == 0 && bytes.Equal(raw, shipped) {
		return nil
	}
	original, err := File(file.Name, shipped, nil, reg)
	if err != nil || original.Title != file.Title && !isFormerWording(lesson, file.Tree.Get("title")) {
		return nil
	}
	all := slices.DeleteFunc(document.Differences(original.Tree, file.Tree), func(c document.Change) bool {
		return (c.Path == "title" || c.Path == "conclusion") && isFormerWording(lesson, c.After)
	})
	part := func(c document.Change) string { key, _, _ := strings.Cut(c.Path, "."); return key }
	if slices.ContainsFunc(all, func(c document.Change) bool { return part(c) == "expect" }) {
		if !slices.ContainsFunc(all, func(c document.Change) bool { return part(c) == "conclusion" }) {
			file.Conclusion = nil // nothing checks the author's sentence any more
		}
		return nil
	}
	for i, c := range all {
		if part(c) == "files" { // a whole book is too long to quote
			all[i].Before, all[i].After = sized(c.Before), sized(c.After)
		}
	}
	return slices.DeleteFunc(all, func(c document.Change) bool {
		return slices.Contains([]string{"study", "figures", "lesson", "conclusion", "labels", "question", "tour", "challenge", "products"}, part(c))
	})
}

// sized says how long a text is.
func sized(n *document.Node) *document.Node {
	if n == nil {
		return nil
	}
	return document.NewText(words.Grouped(len(n.String())/1000+1) + " kB")
}
