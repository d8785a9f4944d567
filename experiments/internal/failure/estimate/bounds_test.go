package estimate

import (
	"slices"
	"testing"

	"nines/experiments"
	"nines/experiments/internal/failure/modes"
	"nines/experiments/internal/failure/modes/modestest"
	"nines/experiments/internal/failure/trial"
	"nines/sim/tier"
)

// If both machines of a pair are down, the outage is certain, so the bound of that mode has no slack.
func TestTheBoundOfAnUntriedOverlapCovers(t *testing.T) {
	tier.Middle(t)
	const (
		unavailability = 1.0 / 4383
		exact          = unavailability * unavailability * Minutes
		exactPerYear   = exact / 30 // the first of two repairs takes half an hour
		seeds          = 100
		coveredMin     = 93 // of a 97.5% bound, 0.4% of such tests would have fewer
	)
	var covered, lossesCovered int
	var mean float64
	for seed := range uint64(seeds) {
		schedule := modes.New(modes.Options{
			Drawer: modes.Drawer{Scenario: new(experiments.Scenario)},
			Risks:  []*modes.Risk{modestest.Crashes(2)[1].First},
			Ripens: experiments.Endless,
			Seed:   seed,
		})
		schedule.Extend(10_000)
		table := &Table{Facts: trial.Facts{Sites: 1}}
		table.Update(schedule.Modes)
		lines := slices.DeleteFunc(table.Estimate(Yield).Lines, func(l *Line) bool { return !l.Meeting() })
		if Losses(lines, 0.95).High >= exactPerYear {
			lossesCovered++
		}
		var overlaps Downtime
		for _, l := range lines {
			overlaps = overlaps.Plus(l.Downtime)
		}
		high := overlaps.Interval(0.95).High
		if mean += high / seeds; high >= exact {
			covered++
		}
	}
	t.Logf("%d of %d bounds cover %.4f minutes, and their mean is %.4f; %d cover the data losses", covered, seeds, exact, mean, lossesCovered)
	if min(covered, lossesCovered) < coveredMin || mean > 2*exact {
		t.Errorf("want at least %d, and a mean below twice the exact value", coveredMin)
	}
}
