package param

import (
	"cmp"
	"slices"
	"strings"

	"nines/experiments/document"
)

// WordOrSite is one of several words, or the name of a site. A site that has the name of one
// of the words is meant as the site.
func WordOrSite(word, site *string, words ...string) Value {
	return Value{
		Says: strings.Join(words, ", ") + ", or a site", Choices: words,
		read: func(r *Reader, n *document.Node, _ string) {
			known := slices.Clone(words)
			for _, s := range r.Sites {
				if s.Name != "" {
					known = append(known, s.Name)
				}
			}
			if *word, *site = r.OneOf(n, known...), ""; slices.Contains(known[len(words):], *word) {
				*word, *site = "", *word
			}
		},
		node: func() *document.Node { return document.NewText(cmp.Or(*site, *word)) },
		zero: func() bool { return *word == "" && *site == "" },
	}
}

// System is the name of a system that the owner uses.
func System(into *string) Value {
	v := scalar(into, "system", func(r *Reader, n *document.Node) string {
		name := r.String(n)
		r.system(n, name)
		return name
	}, func(name string) string { return name })
	v.uses = func() []string { return strings.Fields(*into) }
	return v
}

// Each is a map by names of the author's own, each with a map of parameters. what is
// what they name, such as "endpoint".
func Each[T any, P pointer[T]](into *[]Named[T], what string) Value {
	return EachShort[T, P](into, what, "")
}

// EachShort is Each where a plain value in the place of a map is that of one parameter.
func EachShort[T any, P pointer[T]](into *[]Named[T], what, shorthand string) Value {
	v := Systems[T, P](into)
	v.Says, v.Listed, v.EachShorthand = "map of maps, by "+what, false, shorthand
	v.read = func(r *Reader, n *document.Node, path string) {
		*into = make([]Named[T], 0, len(n.Entries)) // each stays in its place, to which its Idle is bound
		for _, entry := range r.Named(n) {
			*into = append(*into, Named[T]{Name: entry.Key.Text})
			one := &(*into)[len(*into)-1]
			r.group(entry.Value, P(&one.Options).Params(), shorthand, path+"."+one.Name)
		}
	}
	v.uses = func() (names []string) {
		for i := range *into {
			names = append(names, Uses(P(&(*into)[i].Options).Params())...)
		}
		return names
	}
	v.fallbacks = func() (all []Fallback) {
		for i := range *into {
			all = append(all, Fallbacks(P(&(*into)[i].Options).Params())...)
		}
		return all
	}
	return v
}
