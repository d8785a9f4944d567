package outages

import (
	"slices"
	"time"

	"nines/sim"
	"nines/sim/dist"
)

// The period of a log follows from its earliest and latest rows. So one mistyped year can add a decade
// without any failure, and make every rate ten times too low.

// A time without a new outage is suspect if it is a large part of the log, and chance would hardly leave it.
const (
	quietShareMin  = 0.25
	quietChanceMax = 0.001
)

// doubtQuiet warns of such a time, unless the scenario says that the fleet was watched in it. The entries
// are sorted by their starts.
func (r *reader) doubtQuiet(entries []entry) {
	var quiet time.Duration
	var stray entry // the row that the quiet time separates from most others
	for i, e := range entries[1:] {
		isEarly := i < len(entries)/2
		isStated := isEarly && r.From != "" || !isEarly && r.To != ""
		if gap := e.Down - entries[i].Down; gap > quiet && !isStated {
			quiet, stray = gap, e
			if isEarly {
				stray = entries[i]
			}
		}
	}
	if gap := r.log.Length - entries[len(entries)-1].Down; gap > quiet && r.To == "" {
		// Without the key to, the log ends with an outage that has an end, which is the suspect.
		quiet, stray = gap, entries[slices.IndexFunc(entries, func(e entry) bool { return e.Up == r.log.Length && !e.Open })]
	}
	share := float64(quiet) / float64(r.log.Length)
	starts := float64(countStarts(entries))
	// Each of the gaps between random starts is so long with the chance (1 - share)^(starts - 1).
	isUnlikely := starts > 1 && starts*dist.Exp(float64((1-starts)*dist.HazardOf(share))) < quietChanceMax
	if share > quietShareMin && isUnlikely {
		r.warn("no outage begins for %s, which is %.0f%% of the log and lowers every rate; check the times of line %d, or say when the fleet was watched with `from` and `to`",
			sim.FormatDuration(roughly(quiet)), 100*share, stray.line)
	}
}

// countStarts counts the outages of sorted entries, and those that begin together once.
func countStarts(entries []entry) (count int) {
	for i, e := range entries {
		if i == 0 || e.Down != entries[i-1].Down {
			count++
		}
	}
	return count
}

// roughly leaves out the hours of a time of many days.
func roughly(t time.Duration) time.Duration {
	const manyDays = 10 * day
	if t < manyDays {
		return t
	}
	return t.Round(day)
}
