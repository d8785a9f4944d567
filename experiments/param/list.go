package param

import "nines/experiments/document"

// Names are one name or a list of them. The owner checks what they name.
func Names(into *[]string) Value {
	return Value{
		Says: "list of names",
		read: func(r *Reader, n *document.Node, _ string) {
			*into = nil
			items := []*document.Node{n}
			if n.Kind != document.Text {
				items = r.List(n)
			}
			for _, item := range items {
				*into = append(*into, r.String(item))
			}
		},
		node: func() *document.Node {
			var items []*document.Node
			for _, name := range *into {
				items = append(items, document.NewText(name))
			}
			return document.NewList(items...)
		},
		zero: func() bool { return *into == nil },
	}
}
