package year_test

import (
	"fmt"
	"testing"
	"time"

	"nines/experiments"
	"nines/experiments/internal/testsupport/plainrun"
	"nines/experiments/internal/vocabulary/fates"
	"nines/experiments/stats"
	"nines/experiments/year"
	"nines/sim"
)

// plainRun returns the bad minutes of a year as one long run has them, by the means of its hours.
// It has a file to itself, because any edit of this file discards the runs that are kept on disk.
func plainRun(t *testing.T, text string, seed uint64, length time.Duration, of year.Subject) stats.Interval {
	const warmUp, batches = time.Hour, 20
	s := scenario(t, text+fmt.Sprintf("measure: {to: %v, report: []}", sim.FormatDuration(warmUp+length)))
	s.Measures, s.Series = nil, nil
	if of == year.Fulfilled { // the last requests get time for their work
		s.Window.To = s.Window.To.Add(time.Hour)
		fates.Follow(s)
	}
	badMinutes := func(o *experiments.Observation) stats.Interval {
		bad, offered := make([]float64, batches), make([]float64, batches)
		for n, e := range o.Load("users").Operations {
			if at := time.Duration(e.Invoke) - warmUp; at >= 0 && at < length {
				batch := at / (length / batches)
				if offered[batch]++; !e.Succeeded() || of == year.Fulfilled && !o.Follower().(*fates.Work).Of(0, n).Fate.Fulfilled() {
					bad[batch] += year.Minutes
				}
			}
		}
		return stats.RatioOfSums(bad, offered, 0.95)
	}
	return plainrun.Run[stats.Interval]{Scenario: s, Seed: seed, Evaluate: badMinutes, Question: fmt.Sprint(length, of, year.Minutes)}.Result(t)
}
