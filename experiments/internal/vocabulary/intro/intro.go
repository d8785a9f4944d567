package intro

import (
	_ "embed"
	"fmt"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/scenarios/trees"
	"nines/experiments/param"
)

//go:embed introductions.yaml
var introductions []byte

// KeysMax is how many keys an introduction may have.
const KeysMax = 10

// Introduction is what a newcomer needs first of a kind of system.
type Introduction struct {
	Example string // a whole scenario
	Keys    []param.Param
	Main    []MainKey // the most important of Keys
}

// MainMax is how many main keys fit on a terminal screen below the example.
const MainMax = 5

// MainKey is a key or a product's setting, with a meaning that is short enough for a table row.
type MainKey struct{ Name, Default, Meaning string }

// Written returns an error if no introduction fits the kind. A program's own kind
// may have the name of one of ours.
func Written(s *experiments.System) (Introduction, error) {
	entry := trees.Must("introductions.yaml", introductions).Get(s.Kind)
	if entry == nil {
		return Introduction{}, fmt.Errorf("experiments/internal/vocabulary/intro/introductions.yaml lacks %s: add its main keys and an example", s.Kind)
	}
	in, params := Introduction{Example: entry.Get("example").Text}, s.New().Params()
	for name := range strings.FieldsSeq(entry.Get("keys").Text) {
		if len(param.Only(params, name)) == 0 {
			return in, fmt.Errorf("%s has no key %s", s.Kind, name)
		}
		in.Keys = append(in.Keys, param.Find(params, name))
	}
	if entry.Get("main") == nil {
		in.Main = firstKeys(in.Keys)
		return in, nil
	}
	for _, e := range entry.Get("main").Entries {
		in.Main = append(in.Main, MainKey{e.Key.Text, param.Find(in.Keys, e.Key.Text).Default, e.Value.Text})
	}
	return in, nil
}

// firstKeys chooses the main keys of a kind whose author has not.
func firstKeys(keys []param.Param) (main []MainKey) {
	for _, k := range keys[:min(len(keys), MainMax)] {
		main = append(main, MainKey{k.Name, k.Default, Gist(k)})
	}
	return main
}

// Plain takes the keys that a kind needs, and then its first ones.
func Plain(s *experiments.System) Introduction {
	var needed, others []param.Param
	system := "kind: " + s.Kind
	for _, p := range s.New().Params() {
		if p.Needed {
			needed, system = append(needed, p), system+", "+p.Name+": ..."
		} else {
			others = append(others, p)
		}
	}
	keys := slices.Concat(needed, others)
	return Introduction{
		plainScenario("{" + system + "}"),
		keys[:min(len(keys), KeysMax)],
		firstKeys(keys),
	}
}

// Gist says in a few words what a key is for.
func Gist(k param.Param) string {
	first := CutAt(k.Doc, ". ", "; ")
	isPrecondition := strings.HasPrefix(strings.TrimPrefix(first, "only "), "with ") // "with `reads: lease`"
	if isPrecondition && len(k.Doc) > len(first)+2 {
		return first + "; " + CutAt(k.Doc[len(first)+2:], ". ", "; ")
	}
	if len(k.Value.Choices) == 0 || slices.Contains(k.Value.Choices, "true") {
		return first
	}
	if first = CutAt(first, ": "); slices.Contains(k.Value.Choices, strings.Trim(first, "`")) {
		return k.Value.Says // the description only goes through the choices
	}
	return first + ": " + k.Value.Says
}

// plainScenario returns the smallest scenario that sends requests to a system, given as a YAML map.
func plainScenario(system string) string {
	return "systems: {mine: " + system + "}\nload: {users: {calls: mine, open: 10/s}}\nmeasure: {to: 30s}"
}
