package judge

import (
	"nines/experiments"
	"nines/experiments/internal/verdicts/caveat"
)

// rangesAtMiddle returns a caveat if the scenario has ranges, for the commands that do not try their ends.
func rangesAtMiddle(s *experiments.Scenario) caveat.List {
	var paths []string
	for _, r := range s.Ranges {
		paths = append(paths, r.Path)
	}
	return caveat.Of(caveat.RangeMiddle, paths)
}
