package param

import (
	"fmt"
	"slices"

	"nines/experiments/document"
)

// Param is one key of a map in a scenario.
type Param struct {
	Name    string // as in the file: quorum-timeout
	Value   Value
	Default string // as in the file; empty: the field stays zero, and Doc says what that means
	Doc     string // meaning, unit and consequence, in a sentence
	Needed  bool   // a map without it is wrong

	// Label is the display name, for the axis of a figure: a short noun phrase as it would stand
	// inside a sentence, without a unit, such as "write quorum". In it, %s stands for the label of
	// the map that has the key. Default: that label, then Name with blanks for hyphens.
	Label string

	// Synonyms may be written instead of Name; see SynonymsIn. Without any, Places that are
	// called machines and replicas stand for each other, and machines stands for brokers.
	Synonyms []Synonym

	// Yields tells that another parameter of the same name takes its place. A table that programs
	// embed in their own can so get a key that one of them has already.
	Yields bool

	// Idle returns why other settings make the key meaningless, or "" if it acts; see Unless.
	// It is called when the whole scenario has been read and checked. nil: it always acts.
	Idle func() string
}

// Grouped is a struct whose fields are the parameters of a map.
type Grouped interface {
	// Params returns the table, bound to the fields of the receiver.
	Params() []Param
}

// Value is what may stand for a parameter, and where it goes. Duration, Int,
// Choice and the others make it.
type Value struct {
	Says      string   // what may stand there, in words
	Choices   []string // if it is one of these
	Inner     []Param  // of a map: its table, which may be shared and must not be changed
	Named     bool     // the map has names of the author's own, each with such a map
	Listed    bool     // a Named map may be written as a list of its names, or as one name
	Shorthand string   // the inner parameter that a plain value means; empty: none
	Instead   string   // a word that may stand in its place; see Or
	Presets   []Preset // that its choices stand for

	EachShorthand string // of a Named map: the Shorthand of each entry

	read func(r *Reader, n *document.Node, path string)
	node func() *document.Node // from which the same value is read
	zero func() bool
	uses func() []string // systems that it names; nil: none

	fallbacks func() []Fallback // nil: none
	dry       dryRunner         // must accept all that read accepts, apart from Instead; nil: unknown

	places bool // it counts machines
	shared bool // Inner is that of described
	form   form
	custom bool // its owner reads it, and it cannot be printed
}

// Print returns the entries of a table that were given or have a default.
func Print(table []Param) (entries []document.Entry) {
	for _, p := range table {
		if p.Given() || p.Default != "" {
			entries = append(entries, document.NewEntry(p.Name, p.Value.node()))
		}
	}
	return entries
}

// Given tells whether the field has a value that is not zero.
func (p Param) Given() bool { return !p.Value.zero() }

func (p *Param) yieldsIn(table []Param) bool {
	for i := 0; p.Yields && i < len(table); i++ {
		if table[i].Name == p.Name && !table[i].Yields {
			return true
		}
	}
	return false
}

// Find returns the parameter of a name; it panics if there is none.
func Find(table []Param, name string) Param {
	for _, p := range table {
		if p.Name == name {
			return p
		}
	}
	panic(fmt.Sprintf("param: there is no parameter %q", name))
}

// Uses returns the names of the systems that the values of a table name, in the
// order in which they are written.
func Uses(table []Param) (systems []string) {
	for _, p := range table {
		if p.Value.uses != nil {
			systems = append(systems, p.Value.uses()...)
		}
	}
	return systems
}

// Check returns what is wrong with a table, so that a slip is found when the
// vocabulary is made and not when a scenario runs.
func Check(table []Param) error {
	known := make(map[string]bool)
	for _, p := range table {
		switch {
		case p.Name == "" || p.Doc == "":
			return fmt.Errorf("the parameter %q needs a name and a Doc", p.Name)
		case p.yieldsIn(table):
			continue
		case known[p.Name]:
			return fmt.Errorf("there are two parameters %q", p.Name)
		case p.Value.read == nil:
			return fmt.Errorf("the parameter %q has no Value", p.Name)
		}
		known[p.Name] = true
		if err := p.Value.checkInner(); err != nil {
			return fmt.Errorf("%s: %w", p.Name, err)
		}
		if p.Default == "" {
			continue
		}
		r := &Reader{Reader: new(document.Reader), Sites: []Site{{Name: "A", Machines: 1}}}
		p.Value.read(r, document.NewText(p.Default), p.Name)
		if err := r.Err(); err != nil {
			return fmt.Errorf("the default of %q cannot be read: %w", p.Name, err)
		}
	}
	return nil
}

// Only returns the parameters of these names, in the order of the table.
func Only(table []Param, names ...string) []Param {
	only := table[:0:0]
	for _, p := range table {
		if slices.Contains(names, p.Name) {
			only = append(only, p)
		}
	}
	return only
}

// Without returns the parameters but those of these names.
func Without(table []Param, names ...string) []Param {
	return slices.DeleteFunc(slices.Clone(table), func(p Param) bool { return slices.Contains(names, p.Name) })
}
