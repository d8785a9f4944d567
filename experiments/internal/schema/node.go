package schema

import (
	"encoding/json"
	"fmt"
	"regexp"
	"strings"

	"nines/experiments/internal/vocabulary/intro"
)

// node is a schema. The zero value accepts everything.
type node struct {
	Schema      string          `json:"$schema,omitempty"`
	Ref         string          `json:"$ref,omitempty"`
	Title       string          `json:"title,omitempty"`
	Description string          `json:"description,omitempty"`
	Markdown    string          `json:"markdownDescription,omitempty"` // editors prefer it to Description, which they show as plain text
	Default     json.RawMessage `json:"default,omitempty"`

	Type     []string          `json:"type,omitempty"`
	Enum     []json.RawMessage `json:"enum,omitempty"`
	Examples []json.RawMessage `json:"examples,omitempty"`
	Pattern  string            `json:"pattern,omitempty"`
	Minimum  json.Number       `json:"minimum,omitempty"`
	Maximum  json.Number       `json:"maximum,omitempty"`
	Items    *node             `json:"items,omitempty"`

	Required   []string        `json:"required,omitempty"`
	Properties keys            `json:"properties,omitempty"`
	Patterns   keys            `json:"patternProperties,omitempty"`
	Names      *node           `json:"propertyNames,omitempty"`
	Others     json.RawMessage `json:"additionalProperties,omitempty"`

	AllOf []node `json:"allOf,omitempty"`
	AnyOf []node `json:"anyOf,omitempty"`
	If    *node  `json:"if,omitempty"`
	Then  *node  `json:"then,omitempty"`
	Else  *node  `json:"else,omitempty"`

	Definitions keys `json:"definitions,omitempty"`

	entry     *node  // what stands under a name that the author chooses
	entryName string // the pattern of such a name
}

// keys are schemas by name.
type keys map[string]node

func encode[T node | string](value T) json.RawMessage {
	raw, err := json.Marshal(value)
	if err != nil {
		panic(err) // the raw parts are ours
	}
	return raw
}

var bare = regexp.MustCompile(`^(true|false|null|-?(0|[1-9]\d*)(\.\d+)?)$`)

// literals returns the values that YAML 1.2 reads in some words.
func literals(words ...string) (all []json.RawMessage) {
	for _, word := range words {
		if bare.MatchString(word) {
			all = append(all, json.RawMessage(word))
		} else {
			all = append(all, encode(word))
		}
	}
	return all
}

// described returns a node with what an editor shows of it.
func (n node) described(text, usual string) node {
	if n.Ref != "" { // draft 7 ignores what stands beside a reference
		n = node{AllOf: []node{n}}
	}
	if n.Markdown = ""; strings.Contains(text, "`") {
		n.Markdown = intro.Markdown(text)
	}
	if n.Description = text; usual != "" {
		n.Default = literals(usual)[0]
	}
	return n
}

// orPlain lets a plain value stand in the place of a map.
func (n node) orPlain() node {
	n.Type = []string{"object", "string", "number", "boolean", "null"}
	return n
}

// fragment matches the keys that other readers find in {a: f(1, 2, 3)} and in {a:1}.
const fragment = `[():]|^[-+.0-9]`

// closed is a map with no other keys than these.
func closed(known keys) node {
	n := node{Type: []string{"object", "null"}, Properties: known, Patterns: keys{fragment: {}}, Others: json.RawMessage("false")}
	if _, ok := known["on"]; ok {
		n.Patterns["^[Tt]rue$"] = node{} // as YAML 1.1 reads it
	}
	return n
}

// named is a map whose keys the author chooses.
func named(each node) node {
	return node{Type: []string{"object", "null"}, Others: encode(each), entry: &each, entryName: `[^.]+`}
}

func listOf(each node) node { return node{Type: []string{"array", "null"}, Items: &each} }

// having is the condition that a map has a key, with one of the words if there are any.
func having(key string, words ...string) *node {
	n := &node{Type: []string{"object"}, Required: []string{key}}
	if words != nil {
		n.Properties = keys{key: {Enum: literals(words...)}}
	}
	return n
}

// define returns a reference to a node. Equal nodes share one definition.
func (b *builder) define(name string, n node) node {
	text := string(encode(n))
	if b.names[text] == "" {
		name = unsafe.ReplaceAllString(name, "_")
		if b.taken[name]++; b.taken[name] > 1 {
			name = fmt.Sprint(name, ".", b.taken[name])
		}
		b.names[text], b.definitions[name] = name, n
	}
	return node{Ref: definitionsPath + b.names[text]}
}

var unsafe = regexp.MustCompile(`[^\w-]`)

const definitionsPath = "#/definitions/"
