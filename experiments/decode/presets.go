package decode

import (
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/param"
)

// withPresets returns the map of a system with the values of the presets that it names. They are
// defaults like any other: the scenario's keys win, and a stored scenario has them written out.
func (d *decoder) withPresets(s *experiments.Scenario, n *document.Node, table []param.Param, path string) *document.Node {
	for _, p := range table {
		for _, preset := range p.Value.Presets {
			if name := n.Get(p.Name); name != nil && name.Text == preset.Name {
				n = d.applyPreset(s, n, preset.Values, table, path)
			}
		}
	}
	return n
}

// applyPreset adds to a map what only a preset has, and notes that in a scenario, unless this is nil.
// A key that ends in "?" applies only if the map has it, and "*" stands for each key of the map.
func (d *decoder) applyPreset(s *experiments.Scenario, own, preset *document.Node, table []param.Param, path string) *document.Node {
	merged := &document.Node{Kind: document.Map, Pos: own.Pos, Entries: slices.Clone(own.Entries)}
	if each := preset.Get("*"); each != nil {
		for i, e := range own.Entries {
			merged.Entries[i].Value = d.applyPresetValue(s, e.Value, each, param.Value{Inner: table}, path+"."+e.Key.Text)
		}
		return merged
	}
	for _, e := range preset.Entries {
		key, optional := strings.CutSuffix(e.Key.Text, "?")
		value := merged.Get(key)
		if value == nil && (optional || e.Value.Get("*") != nil) {
			continue
		}
		if value == nil {
			if value = e.Value; value.Kind == document.Map {
				value = document.NewMap()
			}
			if s != nil { // a default is known by having no position
				d.noteNode(s, path, key, &document.Node{Kind: value.Kind, Text: value.Text, Items: value.Items})
			}
			merged.Entries = append(merged.Entries, document.Entry{Key: &document.Node{Kind: document.Text, Text: key, Pos: e.Key.Pos}, Value: value})
		}
		var takes param.Value
		for _, p := range param.Only(table, key) {
			takes = p.Value
		}
		merged.Entries[slices.Index(keys(merged), key)].Value = d.applyPresetValue(s, value, e.Value, takes, path+"."+key)
	}
	return merged
}

// applyPresetValue is applyPreset for a value that may be a map, or the shorthand of one.
func (d *decoder) applyPresetValue(s *experiments.Scenario, own, preset *document.Node, takes param.Value, path string) *document.Node {
	if s != nil {
		d.preset[path] = preset
	}
	if preset.Kind != document.Map {
		return own
	}
	if own.Kind == document.Text && takes.Shorthand != "" && own.Text != takes.Instead {
		if s != nil {
			d.note(s, path, takes.Shorthand, own.Text)
		}
		own = &document.Node{Kind: document.Map, Pos: own.Pos, Entries: []document.Entry{document.NewEntry(takes.Shorthand, own)}}
	}
	if own.Kind != document.Map && own.Kind != document.Null {
		return own
	}
	return d.applyPreset(s, own, preset, takes.Inner, path)
}

// isPreset tells whether a value is the one that a preset gives, so that it deserves no warning.
func (d *decoder) isPreset(path string, value *document.Node) bool {
	given := d.preset[path]
	return given != nil && (value.Pos == document.Position{} || sameText(given, value))
}
