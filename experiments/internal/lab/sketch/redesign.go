package sketch

import (
	"maps"

	"nines/experiments"
	"nines/experiments/document"
)

// Redesign returns the text in which a variant has the sites, systems, loads and faults of a design. As
// after an action, its comments and its other variants stay.
func Redesign(source Source, design *document.Node, reg *experiments.Registry) (string, error) {
	f, err := open(source, reg)
	if err != nil {
		return "", err
	}
	f.unchanged, f.designs = f.designs, maps.Clone(f.designs)
	c := &change{file: f, design: unfold(f.designs[f.Variant])}
	for _, section := range []string{"sites", "systems", "load", "faults"} {
		c.put(design.Get(section), section)
	}
	c.commit()
	after, _, err := f.write()
	if err != nil {
		return "", err
	}
	return after.Text, nil
}
