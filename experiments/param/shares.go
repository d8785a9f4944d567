package param

import "nines/experiments/document"

// GroupsOfShares is a map of maps of shares, both by names of the author's own.
func GroupsOfShares(into *[]Named[[]Named[float64]]) Value {
	shares := func(group *[]Named[float64]) Value { return byName(group, Share) }
	v := byName(into, shares)
	v.Says = "map of maps of shares, such as {x: {a: 60%, b: 40%}}"
	return v
}

// byName is a map of values of one type.
func byName[T any](into *[]Named[T], of func(*T) Value) Value {
	return Value{
		read: func(r *Reader, n *document.Node, path string) {
			*into = nil
			for _, entry := range r.Named(n) {
				one := Named[T]{Name: entry.Key.Text}
				of(&one.Options).read(r, entry.Value, path+"."+one.Name)
				*into = append(*into, one)
			}
		},
		node: func() *document.Node {
			var entries []document.Entry
			for _, one := range *into {
				entries = append(entries, document.NewEntry(one.Name, of(&one.Options).node()))
			}
			return document.NewMap(entries...)
		},
		zero: func() bool { return *into == nil },
	}
}
