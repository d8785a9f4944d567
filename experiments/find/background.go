package find

import (
	"slices"

	"nines/experiments"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/verdicts/caveat"
)

// foregroundMeasures are those that optional background work cannot affect, except through a resource
// that it shares with other work.
var foregroundMeasures = []string{"yield", "fulfilled", "latency"}

// mayFallBehind is the utilisation above which background work gets a caveat. It is far below saturation,
// because a process that waits for the cores of a shared host is not busy. A heuristic.
const mayFallBehind = 0.5

// withoutBackground removes the resources that cannot limit any goal, because they do only optional
// background work. A saturated one would otherwise be named as the bottleneck, and would make the search
// take small steps. The caveat names the systems of those that may fall behind.
//
// No verdict depends on this: the length of the runs and the test for overload consider all resources.
func withoutBackground(busy []Resource, s *experiments.Scenario, goals []Goal) (limiting []Resource, overload caveat.List) {
	background := judge.Background(s)
	maySeeBackground := func(g Goal) bool {
		if g.Expression.Measure.Name == "utilisation" {
			return background[g.Expression.Args["system"]]
		}
		return !slices.Contains(foregroundMeasures, g.Expression.Measure.Name)
	}
	if slices.ContainsFunc(goals, maySeeBackground) {
		return busy, nil
	}
	var overloaded []string
	for _, r := range busy {
		if !background[r.System] {
			limiting = append(limiting, r)
		} else if r.Utilisation > mayFallBehind {
			overloaded = append(overloaded, r.System)
		}
	}
	return limiting, caveat.Of(caveat.OptionalOverload, overloaded)
}
