package param

import (
	"io/fs"
	"path"
	"strings"

	"nines/experiments/document"
)

// Preset is a set of other defaults for the parameters of a system, such as those of a product.
type Preset struct {
	Name string
	Text string // the YAML, whose comments give the sources

	// Values is a map as in a scenario. A key that ends in "?" holds the defaults of a
	// map that is there only if the scenario writes it.
	Values *document.Node
}

// ReadPresets reads the files of a folder; each is the preset of its name. It panics if one is
// wrong: it is for those that a program has.
func ReadPresets(files fs.FS, folder string) (all []Preset) {
	must := func(err error) {
		if err != nil {
			panic("param: " + err.Error())
		}
	}
	entries, err := fs.ReadDir(files, folder)
	must(err)
	for _, e := range entries {
		raw, err := fs.ReadFile(files, path.Join(folder, e.Name()))
		must(err)
		parsed, err := document.Parse(e.Name(), raw)
		must(err)
		all = append(all, Preset{strings.TrimSuffix(e.Name(), ".yaml"), string(raw), unplaced(parsed.Root)})
	}
	return all
}

// unplaced returns a tree without positions, by which defaults are told from what an author wrote.
func unplaced(n *document.Node) *document.Node {
	bare := &document.Node{Kind: n.Kind, Text: n.Text}
	for _, item := range n.Items {
		bare.Items = append(bare.Items, unplaced(item))
	}
	for _, e := range n.Entries {
		bare.Entries = append(bare.Entries, document.NewEntry(e.Key.Text, unplaced(e.Value)))
	}
	return bare
}

// Presets is the name of one of some presets. It stands in the table of a kind of system.
func Presets(into *string, all []Preset) Value {
	names := make([]string, len(all))
	for i, p := range all {
		names[i] = p.Name
	}
	v := Word(into, names...)
	v.Presets = all
	return v
}

// Or is a value, or a word in its place, which sets said and leaves the value zero.
func Or(value Value, word string, said *bool) Value {
	v := value
	v.Says, v.Instead = v.Says+", or "+word, word
	if kind, _, _ := value.Form(); kind == FormChoice || kind == FormChoices {
		v = v.As(kind)
	}
	v.read = func(r *Reader, n *document.Node, path string) {
		if *said = n.Text == word; !*said {
			value.read(r, n, path)
		}
	}
	v.node = func() *document.Node {
		if *said {
			return document.NewText(word)
		}
		return value.node()
	}
	return v
}

// OrOff is a value without a default that can be switched off, which matters if a preset gives it.
func OrOff(value Value) Value { return Or(value, "off", new(bool)) }
