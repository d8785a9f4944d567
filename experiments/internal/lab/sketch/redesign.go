package sketch

import (
	"maps"

	"nines/experiments"
	"nines/experiments/document"
)

// Redesign returns the text in which a variant has the sites, systems, loads and faults of a design. As
// after an action, its comments and its other variants stay. What else does not fit the new design,
// such as a value of an axis, is adjusted, and there is a sentence for each adjustment.
func Redesign(name, original, variant string, design *document.Node, reg *experiments.Registry) (text string, adjustments []string, err error) {
	opened, err := open(Source{Name: name, Text: original, Variant: variant}, reg)
	if err != nil {
		return "", nil, err
	}
	f := opened.redesigned(design)
	after, _, err := f.write()
	if err != nil && f.Variant != "" {
		// Other variants may not bear a change of the base. If it stays, so do they.
		f.designs[base] = f.unchanged[base]
		after, _, err = f.write()
	}
	if err != nil {
		adjustments = f.fit()
		after, _, err = f.write()
	}
	if err != nil {
		return "", nil, err
	}
	return after.Text, adjustments, nil
}

// redesigned returns the file in which the variant that is looked at has a design.
func (f file) redesigned(design *document.Node) *file {
	f.unchanged, f.designs = f.designs, maps.Clone(f.designs)
	c := &change{file: &f, design: unfold(f.designs[f.Variant])}
	for _, section := range []string{"sites", "systems", "load", "faults"} {
		c.put(design.Get(section), section)
	}
	c.commit()
	return &f
}
