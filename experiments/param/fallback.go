package param

import (
	"slices"
	"strconv"

	"nines/experiments/document"
)

// Fallback says that a system is asked when a call to another one has failed.
type Fallback struct{ From, To string }

// BoolOrFallback is true, false or the name of a system. In a map of Systems that system is the
// Fallback of the one that is called.
func BoolOrFallback(into *bool, system *string) Value {
	v := Bool(into)
	v.Says, v.dry = "true, false or a system", nil
	v.read = func(r *Reader, n *document.Node, _ string) {
		word := n.Text
		if !slices.Contains(v.Choices, word) && !slices.Contains(r.Systems, word) {
			word = r.OneOf(n, slices.Concat(v.Choices, r.Systems)...)
		}
		if *into, *system = word == "true", ""; !slices.Contains(v.Choices, word) {
			*system = word
		}
	}
	v.node = func() *document.Node {
		if *system != "" {
			return document.NewText(*system)
		}
		return document.NewText(strconv.FormatBool(*into))
	}
	v.zero = func() bool { return !*into && *system == "" }
	v.fallbacks = func() []Fallback {
		if *system == "" {
			return nil
		}
		return []Fallback{{To: *system}}
	}
	return v
}

// Fallbacks returns the fallbacks that the values of a table name, in the order in which they
// are written.
func Fallbacks(table []Param) (all []Fallback) {
	for _, p := range table {
		if p.Value.fallbacks != nil {
			all = append(all, p.Value.fallbacks()...)
		}
	}
	return all
}

// fallbacksOf returns those of a map of Systems.
func fallbacksOf[T any, P pointer[T]](calls []Named[T]) (all []Fallback) {
	for i := range calls {
		table := P(&calls[i].Options).Params()
		callee := append(Uses(table), calls[i].Name)[0] // a call may have a name of its own
		for _, f := range Fallbacks(table) {
			all = append(all, Fallback{callee, f.To})
		}
	}
	return all
}
