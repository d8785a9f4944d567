package year_test

import (
	"fmt"
	"sync"
	"testing"
	"time"

	"nines/experiments/internal/testsupport/focus"
	"nines/experiments/stats"
	"nines/experiments/year"
)

const (
	grayCount = 60
	// grayFactor is how far each goal is from the truth. Rare episodes leave a truth too rough for a factor of two.
	grayFactor         = 3
	grayOverlapPercent = 90
)

// Slow disks, lossy links, poison, heavy tails and breakers fail many requests together, and so seldom
// that a short sample sees none of it. A goal may stay undecided, but no verdict may be wrong.
func TestDifferentialOfGrayFailures(t *testing.T) {
	long(t)
	var lock sync.Mutex
	var cases, overlaps, verdicts int
	var oneRun sync.Mutex // a plain run takes much memory
	truthOf := func(t *testing.T, a grayArchitecture) stats.Interval {
		oneRun.Lock()
		defer oneRun.Unlock()
		return a.truth(t)
	}
	t.Run("each", func(t *testing.T) {
		for n := range uint64(grayCount) {
			a := randomGrayArchitecture(n)
			t.Run(a.name, func(t *testing.T) {
				focus.Text(t, a.text+"measure: {to: 1m}")
				t.Parallel()
				overlap, decided := a.compare(t, truthOf(t, a))
				lock.Lock()
				defer lock.Unlock()
				cases, overlaps, verdicts = cases+1, overlaps+count(overlap), verdicts+decided
			})
		}
	})
	if cases == 0 {
		t.Skip("no scenario is selected")
	}
	t.Logf("of %d: %d overlap; %d of %d goals are decided rightly", cases, overlaps, verdicts, 2*cases)
	if focus.TooFew(overlaps, cases, grayOverlapPercent) {
		t.Error("too few intervals overlap")
	}
}

// The generator is checked in every run of the tests, although the comparison is not.
func TestGrayArchitecturesAreValid(t *testing.T) {
	for n := range uint64(grayCount) {
		a := randomGrayArchitecture(n)
		if !year.HasRisks(scenario(t, a.text+"measure: {to: 1m}")) {
			t.Errorf("no fault has a rate in %s", a.text)
		}
	}
}

// compare judges a goal on each side of the truth. It tells whether the interval of the generous one
// overlaps the truth, and how many of the two are decided rightly.
func (a grayArchitecture) compare(t *testing.T, truth stats.Interval) (overlaps bool, decided int) {
	strict := decidedWithin(t, a.text, a.seed, truth.Value/grayFactor, a.of, defaultBudget, 0)
	// If the whole budget cannot lift the lower bound above the strict goal, the generous goal is far from
	// being missed. The first study then serves for both, and both count as undecided.
	generous := strict
	if strict.Met || strict.Missed {
		generous = decidedWithin(t, a.text, a.seed, grayFactor*truth.Value, a.of, defaultBudget, 0)
	}
	bad := generous.BadMinutes
	overlaps = bad.Low <= truth.High && truth.Low <= bad.High
	t.Logf("truth %.0f [%.0f, %.0f], overlap %t; strict goal %s; generous goal %s",
		truth.Value, truth.Low, truth.High, overlaps, summary(strict), summary(generous))
	if strict.Met || generous.Missed {
		t.Errorf("a verdict is wrong in %s", a.text)
	} else if !overlaps {
		t.Log(a.text)
	}
	return overlaps, count(strict.Missed) + count(generous.Met)
}

func summary(r *year.Result) string {
	verdict, bad := "undecided", r.BadMinutes
	if r.Met {
		verdict = "met"
	} else if r.Missed {
		verdict = "missed"
	}
	return fmt.Sprintf("%s with %.0f [%.0f, %.0f] + %.0f, work %d, unknown %q", verdict, bad.Value, bad.Low, bad.High, r.Omitted.BadMinutes, r.Work, r.Unknown.What)
}

// truth returns the bad minutes of a year by plain runs, of which there are more while the result is too rough.
func (a grayArchitecture) truth(t *testing.T) stats.Interval {
	const (
		requestsPerRun   = 400_000
		runsMin, runsMax = 5, 20
		// minutesMin is ten times as long as a blip is in force, so that most downtime is gray.
		// Each family is built to exceed it, and a case that does not is an error of the generator.
		minutesMin = 365
	)
	length := time.Duration(requestsPerRun/(3600*a.perSecond)+1) * time.Hour
	// A run has so few episodes that its own interval reaches far into the tail. The runs are
	// independent and equally long, so their spread tells more.
	var minutes []float64
	var truth stats.Interval
	for run := range uint64(runsMax) {
		minutes = append(minutes, plainRun(t, a.text, a.seed+run*grayCount, length, a.of).Value)
		truth = stats.Mean(minutes, 0.95)
		if len(minutes) >= runsMin && !tooRough(truth) {
			break
		}
	}
	// Both goals must be on their side of the whole interval, or a right verdict could fail the test.
	separatesGoals := truth.Value/grayFactor < truth.Low && truth.High < grayFactor*truth.Value
	if !separatesGoals || truth.Value < minutesMin {
		t.Fatalf("the plain runs measure %.0f [%.0f, %.0f] bad minutes, which cannot judge year, in %s", truth.Value, truth.Low, truth.High, a.text)
	}
	return truth
}
