package trees

import (
	"sync"

	"nines/experiments/document"
)

// file includes the text, because two registries may ship different files under one name.
type file struct{ name, text string }

// roots maps a file to its *document.Node. Nothing is ever removed, so users' files do not belong here.
var roots sync.Map

// Shipped returns the tree of a file of a registry. Callers share the tree, and must not change it.
func Shipped(name string, raw []byte) (*document.Node, error) {
	key := file{name, string(raw)}
	if root, ok := roots.Load(key); ok {
		return root.(*document.Node), nil
	}
	doc, err := document.Parse(name, raw)
	if err != nil {
		return nil, err
	}
	roots.Store(key, doc.Root)
	return doc.Root, nil
}

// Must is Shipped for a file that is a part of the program, and so must be valid.
func Must(name string, raw []byte) *document.Node {
	root, err := Shipped(name, raw)
	if err != nil {
		panic(err)
	}
	return root
}
