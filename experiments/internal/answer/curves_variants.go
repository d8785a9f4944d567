package answer

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"nines/experiments"
	"nines/experiments/internal/platform/grouping"
	"nines/experiments/internal/scenarios/axes"
	"nines/experiments/internal/scenarios/yamledit"
)

// This file arranges a sweep --year whose variants may have different axes. An axis has lines only for
// the variants that vary it.

// arrange sets the Axes, the VariantAxes and OwnValues.
func (c *Curves) arrange(file *experiments.File, describe DescribeAxis) {
	for _, a := range c.arranged(file, describe) {
		hasOwn := func(p YearPoint) bool {
			return yamledit.At(file.Tree, "study", "variants", p.Variant, axes.Key, a.Path) != nil
		}
		if slices.ContainsFunc(c.Points, hasOwn) {
			c.OwnValues = append(c.OwnValues, a.Path)
		}
		if a.pointCount() == len(c.Points) {
			c.Axes = append(c.Axes, a)
		} else {
			c.VariantAxes = append(c.VariantAxes, a)
		}
	}
	if c.Axes != nil {
		return
	}
	c.Axes = []CurveAxis{c.variantAxis(file)}
}

// pointCount returns how many configurations lie on the lines of an axis.
func (a CurveAxis) pointCount() (n int) {
	for _, l := range a.Lines {
		for _, i := range l.Points {
			if i >= 0 {
				n++
			}
		}
	}
	return n
}

// AllAxes returns the Axes with the VariantAxes, the best for an x axis first.
func (c *Curves) AllAxes() []CurveAxis {
	if len(c.VariantAxes) == 0 {
		return c.Axes
	}
	all := slices.DeleteFunc(slices.Concat(c.Axes, c.VariantAxes), func(a CurveAxis) bool { return a.Path == "" })
	return slices.SortedStableFunc(slices.Values(all), byRank)
}

func byRank(a, b CurveAxis) int { return cmp.Compare(a.rank(), b.rank()) }

// arranged returns the axes that vary independently in some variant, with their lines.
func (c *Curves) arranged(file *experiments.File, describe DescribeAxis) (all []CurveAxis) {
	paths := func(i int) string { return fmt.Sprint(slices.Sorted(maps.Keys(c.Points[i].Coordinates))) }
	for _, alike := range grouping.By(indices(len(c.Points)), paths) {
		for _, a := range c.arrangedAlike(file, alike, describe) {
			if i := slices.IndexFunc(all, func(known CurveAxis) bool { return known.Path == a.Path }); i >= 0 {
				all[i].Lines = append(all[i].Lines, a.Lines...)
			} else {
				all = append(all, a)
			}
		}
	}
	slices.SortStableFunc(all, byRank)
	return all
}

// arrangedAlike arranges some configurations, given by their indexes, that all have the same axes.
func (c *Curves) arrangedAlike(file *experiments.File, alike []int, describe DescribeAxis) (all []CurveAxis) {
	part, ofPart := new(Curves), *file
	for _, i := range alike {
		part.Points = append(part.Points, c.Points[i])
	}
	ofPart.Study.Axes = part.Points[0].having(file.Study.Axes)
	ofPart.Points = slices.DeleteFunc(slices.Clone(file.Points), func(p experiments.Point) bool {
		return !slices.ContainsFunc(part.Points, func(q YearPoint) bool { return q.Variant == p.Variant })
	})
	free := part.freeAxes(ofPart.Study.Axes)
	for i, axis := range free {
		a := part.arrangeAlong(&ofPart, describe(&ofPart, axis), slices.Delete(slices.Clone(free), i, i+1))
		for _, l := range a.Lines {
			for k, point := range l.Points {
				if point >= 0 {
					l.Points[k] = alike[point]
				}
			}
		}
		all = append(all, a)
	}
	return all
}
