package course

import (
	"slices"
	"strings"

	"nines/experiments/document"
	"nines/sim/words"
)

// Rule says what students may write at a path. Without Values and bounds, that is anything.
type Rule struct {
	Path     string
	Values   []string // one of these
	From, To string   // bounds as they were written, both included; empty: none

	key    *document.Node
	values []*document.Node
}

// Key returns the path as it stands in the file, for errors.
func (r Rule) Key() *document.Node { return r.key }

// Free tells whether anything may be written.
func (r Rule) Free() bool { return r.Values == nil && r.From == "" && r.To == "" }

// Limits says what may be written, in signs that need no translation: "100ms … 2s",
// "≥ 3", "abd | lww". It is empty if the rule is Free.
func (r Rule) Limits() string {
	switch {
	case r.From != "" && r.To != "":
		return r.From + " … " + r.To
	case r.From != "":
		return "≥ " + r.From
	case r.To != "":
		return "≤ " + r.To
	}
	return strings.Join(r.Values, " | ")
}

// Wants says the limits in words.
func (r Rule) Wants() string {
	switch {
	case r.From != "" && r.To != "":
		return "from " + r.From + " to " + r.To
	case r.From != "":
		return "at least " + r.From
	case r.To != "":
		return "at most " + r.To
	}
	return words.List(r.Values, "or")
}

// Admits tells whether a value keeps the rule. Nothing, and what is no quantity like the
// bounds, such as a distribution, is not within them.
func (r Rule) Admits(n *document.Node) bool {
	switch {
	case r.Free():
		return true
	case n == nil:
		return false
	case r.Values != nil:
		return slices.ContainsFunc(r.values, func(v *document.Node) bool { return Same(v, n) })
	}
	return n.Kind == document.Text && (r.From == "" || ordered(r.From, n.Text)) && (r.To == "" || ordered(n.Text, r.To))
}

// Respelled returns the rule with its bounds and values in another spelling.
func (r Rule) Respelled(spell func(string) string) Rule {
	r.From, r.To, r.values = spell(r.From), spell(r.To), slices.Clone(r.values)
	for i, v := range r.values {
		if v.Kind == document.Text {
			r.values[i] = document.NewText(spell(v.Text))
		}
	}
	return r
}

func (c *Challenge) readRules(r *document.Reader, tree *document.Node) {
	may := c.written.may
	if may == nil {
		return
	}
	entries := may.Entries
	if may.Kind != document.Map {
		for _, path := range r.List(may) {
			entries = append(entries, document.Entry{Key: path, Value: document.NewText("any")})
		}
	}
	if len(entries) == 0 && (may.Kind == document.Map || may.Kind == document.List) {
		r.Errorf(may, "students must be allowed to change something, such as systems.store.replicas")
	}
	for _, e := range entries {
		rule := Rule{Path: r.String(e.Key), key: e.Key}
		if e.Key.Kind == document.Text {
			checkPath(r, e.Key, tree)
		}
		rule.readLimits(r, e.Value)
		c.May, c.Rules = append(c.May, rule.Path), append(c.Rules, rule)
	}
}

func checkPath(r *document.Reader, path, tree *document.Node) {
	steps := strings.Split(path.Text, ".")
	what, named := map[string]string{"systems": "system", "load": "load", "faults": "fault"}[steps[0]]
	switch known := Keys(tree.Get(steps[0])); {
	case slices.Contains(steps, ""):
		r.Errorf(path, "there is an empty key in the path %.64q", path.Text)
	case !slices.Contains(Changeable, steps[0]):
		r.Errorf(path, "students cannot change %.64q: a path begins with %s", steps[0], words.List(Changeable, "or"))
	case named && len(steps) > 2 && !slices.Contains(known, steps[1]):
		r.Missing(path, what, steps[1], known)
	}
	for i := 1; i < len(steps); i++ {
		above := strings.Join(steps[:i], ".")
		if n := At(tree, above); n != nil && (n.Kind == document.Text || n.Kind == document.List) {
			r.Report(path, above+" is "+n.Kind.String()+", which has no keys", "write it as a map, or let students change it as a whole")
		}
	}
}

func (rule *Rule) readLimits(r *document.Reader, n *document.Node) {
	switch {
	case n.Kind == document.Text && n.Text == "any":
	case n.Kind == document.List && len(n.Items) > 0:
		rule.values = n.Items
		for _, item := range n.Items {
			rule.Values = append(rule.Values, item.String())
		}
	case n.Kind == document.Map && len(n.Entries) > 0:
		bounds, before := r.Map(n), r.Reports()
		rule.From, rule.To = bound(r, bounds.Get("from")), bound(r, bounds.Get("to"))
		if bounds.Done(); r.Reports() == before && rule.From != "" && rule.To != "" && !ordered(rule.From, rule.To) {
			r.Errorf(n, "the range from %s to %s is empty", rule.From, rule.To)
		}
	default:
		r.Errorf(n, "expected any, a list of values, or bounds such as {from: 100ms, to: 2s}")
	}
}

func bound(r *document.Reader, n *document.Node) string {
	text := r.String(n)
	if _, ok := quantityOf(text); !ok && n != nil && n.Kind == document.Text {
		r.Errorf(n, "%.64q is not a valid bound: write a number, a percentage, a duration, a rate or a size", text)
	}
	return text
}
