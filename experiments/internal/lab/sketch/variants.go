package sketch

import (
	"errors"
	"fmt"
	"slices"

	"nines/experiments/document"
	"nines/experiments/internal/scenarios/axes"
	"nines/experiments/internal/scenarios/yamledit"
)

// working is the name that a design gets when a copy of it is kept beside it.
const working = "current"

// keep makes a copy of the design a variant. The design itself stays the one that is looked at.
func (c *change) keep() error {
	if c.Variant == "" {
		c.Variant, c.variants, c.designs[working] = working, []string{working}, c.designs[""]
		c.root = with(c.root, document.NewMap(), "study", "variants", working)
	}
	name := "design-1"
	for n := 2; slices.Contains(c.variants, name); n++ {
		name = fmt.Sprint("design-", n)
	}
	c.variants, c.designs[name] = append(slices.Clip(c.variants), name), c.designs[c.Variant]
	c.root = with(c.root, c.withAxesOf(c.Variant, c.overlayOf(c.Variant)), "study", "variants", name)
	c.note("This design is saved as %q. Continue editing %q, and the results will compare them.", name, c.Variant)
	return nil
}

// forget removes the variant. The last one that is left becomes the scenario itself, unless something names it
// or it has axes of its own.
func (c *change) forget() error {
	if len(c.variants) < 2 {
		return errors.New("this is the only design")
	}
	gone := c.Variant
	c.variants = slices.DeleteFunc(slices.Clone(c.variants), func(name string) bool { return name == gone })
	c.root, c.Variant = with(c.root, nil, "study", "variants", gone), c.variants[0]
	hasAxes := yamledit.At(c.root, "study", "variants", c.Variant, axes.Key) != nil
	c.more = len(c.variants) == 1 && c.attempt == 0 && !hasAxes
	if c.more {
		c.designs[""], c.designs[base] = c.designs[c.Variant], c.designs[c.Variant]
		c.root, c.Variant, c.variants = with(c.root, nil, "study", "variants"), "", []string{""}
	}
	return nil
}

func (c *change) renameVariant() error {
	old, r := c.Variant, renaming{c.Variant: c.Value}
	if err := checkName(c.Value); err != nil || c.Value == old {
		return err
	} else if old == "" {
		return errors.New("this is the only design")
	} else if slices.Contains(c.variants, c.Value) {
		return fmt.Errorf("the name %q is in use", c.Value)
	}
	c.variants = slices.Clone(c.variants)
	c.variants[slices.Index(c.variants, old)], c.Variant, c.designs[c.Value] = c.Value, c.Value, c.designs[old]
	c.root = r.keysAt(r.keysAt(c.root, "study", "variants"), "labels", "variants")
	return nil
}
