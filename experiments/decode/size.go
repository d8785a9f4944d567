package decode

import (
	"errors"

	"nines/experiments/document"
	"nines/sim/words"
)

// Results keep a copy of their scenario, with its defaults and files. Whatever has run must open
// again, so a limit either is checked on the copy before the run, or does not count what the copy adds.

// checkCopy refuses a scenario whose copy could not be parsed.
func (d *decoder) checkCopy(tree *document.Node) {
	const surelyFits = 7 << 19 // seven eighths of a document's bytes, and at 16 bytes a node also of its nodes
	if len(d.recorded.read) == 0 && printedSize(tree, 0) < surelyFits {
		return
	}
	if _, err := document.Parse("", document.Print(tree)); err != nil {
		with := "its defaults written out"
		if len(d.recorded.read) > 0 {
			with = "the files that it names, " + words.List(d.recorded.read, "and")
		}
		reason := err.Error()
		if all, ok := errors.AsType[*document.Errors](err); ok {
			reason = all.List[0].Message // without the excerpt of a text that nobody has seen
		}
		d.Errorf(tree, "the scenario cannot be stored with %s: %s", with, reason)
	}
}

// printedSize is an upper bound on the bytes that document.Print makes of a tree, and much cheaper.
func printedSize(n *document.Node, indent int64) int64 {
	size := max(16, indent+4) + int64(len(n.Text))
	for _, c := range []byte(n.Text) {
		if c < ' ' || c > '~' || c == '"' || c == '\\' {
			size += max(3, indent) // an escape, or a new line
		}
	}
	for _, entry := range n.Entries {
		size += printedSize(entry.Key, indent) + printedSize(entry.Value, indent+2)
	}
	for _, item := range n.Items {
		size += printedSize(item, indent+2)
	}
	return size
}

// pointSize returns how much is read anew for each point of a study.
func pointSize(tree *document.Node) int64 {
	return sizeOf(keeping(tree, func(key string) bool { return key != "study" && key != "products" && key != "files" }))
}

// sizeOf returns how many characters a tree has, and a few more for each value. A key with a short
// text does not count: it may be a default, which costs the same whether it is written or not.
func sizeOf(n *document.Node) int64 {
	const value, short = 8, 64
	size := int64(len(n.Text)) + value
	for _, entry := range n.Entries {
		if entry.Value.Kind != document.Text || len(entry.Value.Text) > short {
			size += sizeOf(entry.Key) + sizeOf(entry.Value)
		}
	}
	for _, item := range n.Items {
		size += sizeOf(item)
	}
	return size
}
