package product

import (
	"cmp"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/scenarios/yamledit"
	"nines/experiments/param"
)

// Expansion is what a product means for one system.
type Expansion struct {
	// Keys lie under the system's own. A value has the position of the setting that it comes from,
	// or else that of the product's name, so that an error points at what the author wrote.
	Keys        *document.Node
	Warnings    []string
	Unmodelled  *experiments.Unmodelled  // that the settings select; may be nil
	Differences []experiments.Difference // their conditions depend on nothing but a run
}

// Places are the machines of a system, and the sites of its scenario.
type Places struct {
	*experiments.Placement
	Sites []experiments.Site
}

// expander computes the expressions of a product for one system.
type expander struct {
	*document.Reader
	Expansion
	kind   *experiments.System
	system *document.Node
	places Places
	values map[string]value          // of all settings
	given  map[string]*document.Node // the settings and sections that are written
	cause  *document.Node            // the last of these that an expression has read
}

// Expand applies the product to the map of a system.
func (p *Product) Expand(r *document.Reader, system *document.Node, settings []Written, places Places) Expansion {
	x := &expander{Reader: r, kind: p.Kind, system: system, places: places, values: make(map[string]value), given: make(map[string]*document.Node)}
	x.Keys, x.Unmodelled = document.NewMap(), p.selected(settings)
	for _, s := range p.Settings {
		x.values[s.Name], _ = s.parse(s.Default) // one without a default is empty
	}
	for _, w := range settings {
		if w.site == "" && !slices.ContainsFunc(settings, func(other Written) bool { return other.Overrides(w) }) {
			x.set(w)
		}
	}
	x.setSites(settings)
	x.noteSections(p.sections, settings)
	for _, c := range p.cases {
		if x.cause = system.Get("kind"); c.when != nil && !x.compute(c.when, c.when.Text).holds() {
			continue
		}
		if cause := x.cause; c.refuse != nil && x.Unmodelled == nil {
			r.Errorf(cause, "%s", x.text(c.refuse))
		}
		if c.warn != nil {
			x.Warnings = append(x.Warnings, strings.TrimSuffix(x.text(c.warn), "."))
		}
		if c.keys != nil {
			x.Keys = new(document.Reader).Apply(x.Keys, x.substitute(c.keys, x.cause).Entries...) // it is no error to remove what is not there
		}
	}
	for i, d := range p.Differences {
		if d.When != "" {
			d.Text, d.When = x.text(p.conditions[i].text), x.bind(d.When)
			x.Differences = append(x.Differences, d)
		}
	}
	return x.Expansion
}

func (x *expander) set(w Written) {
	if w.Setting == nil {
		return
	}
	name, before := w.Setting.Name, x.Reports()
	if earlier := x.given[name]; earlier != nil && w.Setting.InUnit(earlier.Text) != w.Setting.InUnit(w.Value.Text) {
		x.Errorf(w.Key, "%s is set twice, also at %s", name, earlier.Pos)
	}
	if v := document.Read(x.Reader, w.Value, "one value", w.Setting.parse); x.Reports() == before {
		x.values[name], x.given[name] = v, w.Value
	}
}

// noteSections lets given() tell whether anything is written in a section.
func (x *expander) noteSections(sections []string, settings []Written) {
	for _, section := range sections {
		for _, w := range settings {
			isWithin := strings.Contains("."+spelling(w.Name()), "."+spelling(section)+".")
			if isWithin && x.given[section] == nil {
				x.given[section] = w.Value
			}
		}
	}
}

func (x *expander) operand(token string) value {
	if v, known := x.values[token]; known {
		x.cause = cmp.Or(x.given[token], x.cause)
		return v
	}
	switch function, argument := call(token); {
	case token == "machines":
		return numeric(float64(max(1, x.places.Machines())), false)
	case token == "machines-of-sites":
		return numeric(float64((&experiments.Placement{Replicas: x.places.Sites}).Machines()), false)
	case token == "sites":
		return sitesWithMachines(x.places.Replicas)
	case token == "all-sites":
		return sitesWithMachines(x.places.Sites)
	case function == "sum":
		return numeric(sum(cmp.Or(at(x.system, argument), at(x.Keys, argument))), false)
	case function == "given":
		return truth(x.given[argument] != nil || x.values[argument] == value{} && at(x.system, argument) != nil)
	case function == "word":
		name, place, _ := strings.Cut(argument, ":")
		x.cause = cmp.Or(x.given[name], x.cause)
		return word(x.values[name].text, literal(place).number)
	case function == "key":
		return valueOf(cmp.Or(x.written(argument), at(x.Keys, argument)))
	}
	return literal(token)
}

// written returns the scenario's own value of a key, also in its short form: route: dns is route.kind.
func (x *expander) written(path string) *document.Node {
	outer, inner, nested := strings.Cut(path, ".")
	if n := x.system.Get(outer); nested && n != nil && n.Kind == document.Text {
		if takes := param.Find(x.kind.New().Params(), outer).Value; takes.Shorthand == inner {
			return n
		}
	}
	return at(x.system, path)
}

func sitesWithMachines(sites []experiments.Site) value {
	used := slices.DeleteFunc(slices.Clone(sites), func(s experiments.Site) bool { return s.Machines == 0 })
	return numeric(float64(len(used)), false)
}

// sum returns a number, or the sum of a map of numbers. Whatever else is 0.
func sum(n *document.Node) (total float64) {
	if n == nil {
		return 0
	}
	for _, e := range n.Entries {
		total += sum(e.Value)
	}
	return total + literal(n.Text).number
}

// word returns the word of a text at a place that counts from 1, or the empty one.
func word(text string, place float64) value {
	all := strings.FieldsFunc(text, func(c rune) bool { return strings.ContainsRune(` ,()'"`, c) })
	if place < 1 || place > float64(len(all)) {
		return value{}
	}
	return literal(all[int(place)-1])
}

func valueOf(n *document.Node) value {
	switch {
	case n == nil:
		return literal("unset")
	case n.Kind == document.Text:
		return literal(n.Text)
	}
	return value{text: n.String()}
}

func at(n *document.Node, path string) *document.Node {
	return yamledit.At(n, strings.Split(path, ".")...)
}

func (x *expander) compute(n *document.Node, expression string) value {
	v, err := evaluate(strings.Fields(expression), x.operand)
	if err != nil && !strings.Contains(expression, "key(") { // the kind reports a wrong key itself
		x.Errorf(n, "%v", err)
	}
	return v
}

// text returns a text with a value in the place of each ${expression}.
func (x *expander) text(n *document.Node) string {
	return Fill(x.String(n), func(expression string) string { return x.compute(n, expression).text })
}

// substitute is text for all texts of a tree.
func (x *expander) substitute(n, cause *document.Node) *document.Node {
	made := &document.Node{Kind: n.Kind}
	if x.cause = cause; n.Kind == document.Text {
		made.Text = x.text(n)
		made.Pos = x.cause.Pos
	}
	for _, item := range n.Items {
		made.Items = append(made.Items, x.substitute(item, cause))
	}
	for _, e := range n.Entries {
		made.Entries = append(made.Entries, document.Entry{Key: e.Key, Value: x.substitute(e.Value, cause)})
	}
	return made
}

// bind replaces the operands of a condition that are known before a run.
func (x *expander) bind(condition string) string {
	tokens := strings.Fields(condition)
	for i := 0; i < len(tokens); i += 2 {
		tokens[i] = cmp.Or(strings.Join(strings.Fields(x.operand(tokens[i]).text), ""), "unset")
	}
	return strings.Join(tokens, " ")
}

// SaysTheSame tells whether two expansions have the same warnings and differences.
func (x Expansion) SaysTheSame(y Expansion) bool {
	return slices.Equal(x.Warnings, y.Warnings) && slices.Equal(x.Differences, y.Differences)
}

// IsDefault tells whether a modelled setting has its default.
func (w Written) IsDefault() bool {
	usual, _ := w.Setting.parse(w.Setting.Default)
	v, _ := w.Setting.parse(w.Value.Text)
	return v == usual
}
