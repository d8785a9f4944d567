package year

import (
	"errors"

	"nines/experiments"
)

// Group is some points of a study that differ only in how often and for how long their risks strike.
type Group struct {
	Points []int   // indices, rising
	Share  float64 // of the budget of the study
}

// Groups divides the points of a study. It simulates nothing.
func Groups(points []experiments.Point) (groups []Group) {
	for i, p := range points {
		if i == 0 || p.Variant != points[i-1].Variant {
			groups = append(groups, Group{})
		}
		g := &groups[len(groups)-1]
		g.Points, g.Share = append(g.Points, i), g.Share+1/float64(len(points))
	}
	return groups
}

// Point is the year of one scenario of a Sweep.
type Point struct {
	Study   *Study // nil if it is refused
	Refused error  // a Refusal; the Needs of a *Shortfall are those of the whole Sweep
}

// Sweep estimates the years of the scenarios of one Group, with o.Work for all of them together.
// Unless it is to spend all of that, it ends when the answers are clear. After an error there are no points.
func Sweep(scenarios []*experiments.Scenario, o Options, spend bool) (points []Point, err error) {
	o.Work = max(1, o.Work/int64(len(scenarios)))
	for _, scenario := range scenarios {
		s, err := New(scenario, o)
		if err == nil {
			err = s.Refine(o.Work)
		}
		if _, refused := errors.AsType[Refusal](err); refused {
			s = nil
		} else if err != nil {
			return nil, err
		}
		points = append(points, Point{s, err})
	}
	return points, nil
}
