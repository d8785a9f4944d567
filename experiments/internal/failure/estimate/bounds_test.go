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

// seeds and coveredMin test a 97.5% bound: 0.4% of such tests would have fewer seeds in which it holds.
const seeds, coveredMin = 100, 93

// untriedPair returns the lines, all without trials, of two machines that are each down for an hour twice a year.
// together is the share of common-cause failures.
func untriedPair(seed uint64, together float64) []*Line {
	table, _ := pairTable(seed, together)
	return table.Estimate(Yield).Lines
}

func pairTable(seed uint64, together float64) (*Table, *modes.Risk) {
	crashes := modestest.CrashRisk(2)
	crashes.Together = together
	schedule := modes.New(modes.Options{
		Drawer: modes.Drawer{Scenario: new(experiments.Scenario)},
		Risks:  []*modes.Risk{crashes},
		Ripens: experiments.Endless,
		Seed:   seed,
	})
	schedule.Extend(10_000)
	table := &Table{Facts: trial.Facts{Sites: 1}}
	table.Update(schedule.Modes)
	return table, crashes
}

// If both machines of a pair are down, the outage is certain, so the bound of that mode has no slack.
func TestTheBoundOfAnUntriedOverlapCovers(t *testing.T) {
	tier.Middle(t)
	const (
		unavailability = 1.0 / 4383
		exact          = unavailability * unavailability * Minutes
		exactPerYear   = exact / 30 // the first of two repairs takes half an hour
	)
	var covered, lossesCovered int
	var mean float64
	for seed := range uint64(seeds) {
		lines := slices.DeleteFunc(untriedPair(seed, 0), func(l *Line) bool { return !l.Meeting() })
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

// An incident without a trial may lose data, so the upper bound of the losses is that of the frequency.
func TestTheBoundOfAnUntriedCommonCauseCovers(t *testing.T) {
	tier.Middle(t)
	const together = 0.005
	const exactPerYear = 4 * together
	var covered int
	for seed := range uint64(seeds) {
		lines := slices.DeleteFunc(untriedPair(seed, together), func(l *Line) bool { return l.Along == nil })
		high := Losses(lines, 0.95).High
		if high >= exactPerYear {
			covered++
		}
		if surer := Losses(lines, 0.99).High; surer <= high || high > 2*exactPerYear {
			t.Errorf("seed %d: the bounds of %g a year are %g at 95%% and %g at 99%%", seed, exactPerYear, high, surer)
		}
	}
	if t.Logf("%d of %d bounds cover", covered, seeds); covered < coveredMin {
		t.Errorf("want at least %d", coveredMin)
	}
}
