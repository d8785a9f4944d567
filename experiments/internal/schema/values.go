package schema

import (
	"encoding/json"
	"slices"

	"nines/experiments/param"
	"nines/sim/words"
)

// table returns the map of some parameters. shapes has the values that their owner reads itself.
func (b *builder) table(params []param.Param, shapes keys) node {
	known := keys{}
	for _, p := range params {
		if _, taken := known[p.Name]; taken && p.Yields {
			continue
		}
		value, ok := shapes[p.Name]
		if !ok {
			value = b.value(p.Value)
		}
		text := p.Doc + " (" + p.Value.Says + ")"
		if p.Default != "" {
			text += "; default: " + p.Default
		}
		known[p.Name] = b.define(p.Name, value.described(text, p.Default))
		for _, s := range p.SynonymsIn(params) {
			same := "the same as " + p.Name
			if s.Mean {
				same += ", but a plain time is the mean of an exponential distribution"
			}
			known[s.Name] = b.define(s.Name, value.described(same+": "+text, ""))
		}
	}
	return closed(known)
}

func (b *builder) value(v param.Value) node {
	if v.Inner == nil {
		return plain(v)
	}
	n := b.table(v.Inner, nil)
	if v.Named {
		if n = named(b.define("entry", n.orPlain())); v.Listed { // the value does not tell whether entries have a shorthand
			n.Type = append(n.Type, "array", "string")
		}
	}
	for _, short := range param.Only(v.Inner, v.Shorthand) {
		n.Examples = literals(short.Value.Choices...)
	}
	if v.Instead != "" {
		n.Examples = append(n.Examples, literals(v.Instead)...)
	}
	if v.Shorthand != "" || v.Instead != "" {
		n.Type = words.Once(append(n.Type, "number", "boolean"), "string")
	}
	return n
}

// plain describes a value without keys of its own. One of no known form is left unchecked.
func plain(v param.Value) node {
	choices := slices.Clone(v.Choices)
	if v.Instead != "" {
		choices = append(choices, v.Instead)
	}
	switch form, least, most := v.Form(); form {
	case param.FormChoice:
		return oneOf(choices)
	case param.FormChoices:
		return node{Items: new(oneOf(choices))}
	case param.FormNumber: // a text may be a quoted number, a range or a guess
		return node{Type: []string{"number", "string", "null"}, Pattern: `^([-+.0-9]|guess\()`, Minimum: json.Number(least), Maximum: json.Number(most)}
	case param.FormDuration: // only 0 needs no unit
		return node{If: &node{Enum: literals("0", "null")}, Else: &node{Type: []string{"string"}}}
	}
	return node{Examples: literals(choices...)}
}

// booleans are the words that YAML 1.1 reads as such.
var booleans = map[string]string{"on": "true", "yes": "true", "off": "false", "no": "false"}

// oneOf is one of some words. Their other spellings stand in a condition, where editors do not
// look for completions.
func oneOf(choices []string) node {
	others := literals("null")
	for _, word := range choices {
		if bare.MatchString(word) {
			others = append(others, encode(word))
		} else if booleans[word] != "" {
			others = append(others, json.RawMessage(booleans[word]))
		}
	}
	offered := node{Enum: literals(choices...)}
	return node{AnyOf: []node{offered, {If: &node{Enum: others}, Else: &offered}}}
}
