package param

import "nines/experiments/document"

// Names are one name or a list of them. The owner checks what they name.
func Names(into *[]string) Value {
	v := Words(into)
	v.Says = "list of names"
	v.read = func(r *Reader, n *document.Node, _ string) {
		*into = nil
		items := []*document.Node{n}
		if n.Kind != document.Text {
			items = r.List(n)
		}
		for _, item := range items {
			*into = append(*into, r.String(item))
		}
	}
	return v
}
