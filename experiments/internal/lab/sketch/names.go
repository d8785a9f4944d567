package sketch

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"nines/experiments/document"
	"nines/experiments/internal/scenarios/yamledit"
)

// A word with a dot before it is a role or a site of a system, and one with a parenthesis after it is a function.
var (
	word      = regexp.MustCompile(`\.?[\pL\pN\pM_-]+\(?`)
	arguments = regexp.MustCompile(`\([^()]*\)`)
)

// renaming has the new names by the old ones.
type renaming map[string]string

func (r renaming) name(old string) string { return cmp.Or(r[old], old) }

func (r renaming) selector(text string) string { return word.ReplaceAllStringFunc(text, r.name) }

func (r renaming) measure(text string) string {
	return arguments.ReplaceAllStringFunc(text, r.selector)
}

func (r renaming) fault(f *document.Node) *document.Node {
	return mapEntries(f, func(key string, value *document.Node) (string, *document.Node) {
		if key == "if" || key == "repair" { // these have words of their own
			return key, value
		}
		return key, yamledit.MapTexts(value, r.selector)
	})
}

func faultMentions(f *document.Node, name string) bool {
	return !yamledit.Equal(renaming{name: "?"}.fault(f), f)
}

func measureMentions(text, name string) bool { return renaming{name: "?"}.measure(text) != text }

// references are the keys of parts whose values name a system, one of its calls, or a fault.
var references = []string{"like", "on", "calls", "to", "with", "fallback", "elect", "coordinator", "keeper", "of", "ends"}

// part renames what a load or a system refers to. A reference that is not known here makes the decoder refuse the result.
func (r renaming) part(n *document.Node) *document.Node {
	return mapEntries(n, func(key string, value *document.Node) (string, *document.Node) {
		switch {
		case key == "settings":
		case value.Kind != document.Map && (slices.Contains(references, key) || key == "reads" && text(n.Get("kind")) == "mapreduce"):
			value = yamledit.MapTexts(value, r.selector)
		case slices.Contains(callKeys, key) || key == "pools":
			value = r.entries(value, r.part)
		default:
			value = r.part(value)
		}
		return key, value
	})
}

func (r renaming) entries(n *document.Node, change func(*document.Node) *document.Node) *document.Node {
	return mapEntries(n, func(key string, value *document.Node) (string, *document.Node) { return r.name(key), change(value) })
}

// keysAt renames the keys of the map at a path, if there is one.
func (r renaming) keysAt(tree *document.Node, path ...string) *document.Node {
	named := yamledit.At(tree, path...)
	if named == nil {
		return tree
	}
	return with(tree, r.entries(named, func(n *document.Node) *document.Node { return n }), path...)
}

// sections renames in a design, or in the whole file.
func (r renaming) sections(tree *document.Node) *document.Node {
	return mapEntries(tree, func(key string, value *document.Node) (string, *document.Node) {
		switch key {
		case "systems", "load":
			value = r.entries(value, r.part)
		case "faults":
			value = r.entries(value, r.fault)
		case "measure", "expect", "conclusion", "figures":
			value = yamledit.MapTexts(value, r.measure)
		case "study", "challenge", "tour":
			value = r.paths(value)
		case "labels":
			value = r.keysAt(r.keysAt(value, "load"), "faults")
		}
		return key, value
	})
}

// paths renames in the sections that point into a design, by paths such as systems.db.replicas, by measures or by selectors.
func (r renaming) paths(n *document.Node) *document.Node {
	if n.Kind == document.List {
		list := document.NewList()
		for _, item := range n.Items {
			list.Items = append(list.Items, r.paths(item))
		}
		return list
	}
	return mapEntries(n, func(key string, value *document.Node) (string, *document.Node) {
		switch steps := strings.Split(key, "."); {
		case len(steps) > 1:
			if steps[1] = r.name(steps[1]); steps[0] == "faults" {
				value = yamledit.MapTexts(value, r.selector)
			}
			return dotted(steps), value
		case key == "primary" || key == "goal":
			return key, yamledit.MapTexts(value, r.measure)
		case key == "follow":
			return key, with(value, yamledit.MapTexts(value.Get("load"), r.name), "load")
		case key == "point" || key == "open":
			return key, yamledit.MapTexts(value, r.selector)
		}
		return key, r.paths(value)
	})
}

// rename gives a part a name in all designs, because they share measures and figures.
func (c *change) rename() error {
	if err := checkName(c.Value); err != nil || c.Value == c.name {
		return err
	}
	r := renaming{c.name: c.Value}
	if checkName(riskName(c.Value)) == nil && !c.isTakenAnywhere(riskName(c.Value)) {
		r[riskName(c.name)] = riskName(c.Value)
	}
	if c.isTakenAnywhere(c.Value) {
		return fmt.Errorf("the name %q is in use", c.Value)
	}
	for variant, design := range c.designs {
		c.designs[variant] = r.sections(design)
	}
	c.root, c.file.Part = r.sections(c.root), c.section+"."+c.Value
	return nil
}

func (c *change) isTakenAnywhere(name string) bool {
	for _, design := range c.designs {
		if other := (change{file: c.file, design: design}); other.isTaken(name) {
			return true
		}
	}
	return false
}
