package spof

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/param"
	"nines/sim"
	"nines/sim/dist"
)

// guess returns how long a system without an Outlook may take to react: the three longest spans
// of time among its parameters and the deadlines of the loads, one after another.
func guess(s *experiments.Scenario, system string) (sum time.Duration) {
	options := s.System(system).Options
	if _, watches := options.(experiments.Watching); watches {
		return 0
	}
	// What takes hours by default is housekeeping, such as the grace of a tombstone.
	params := slices.DeleteFunc(options.Params(), func(one param.Param) bool {
		if one.Default == "" && one.Value.Shorthand != "" {
			one = param.Find(one.Value.Inner, one.Value.Shorthand)
		}
		usual, _ := sim.ParseDuration(one.Default)
		return usual > 10*time.Minute
	})
	all := appendTimers(nil, document.NewMap(param.Print(params)...))
	for _, l := range s.Loads {
		all = append(all, l.Deadline)
	}
	slices.Sort(all)
	for _, d := range all[max(0, len(all)-3):] {
		sum += d
	}
	return sum
}

// appendTimers adds those of a map. A random span counts with four times its mean, and a
// check as often as it must fail.
func appendTimers(all []time.Duration, n *document.Node) []time.Duration {
	rounds := 1.0
	for _, e := range n.Entries {
		count, err := strconv.ParseFloat(e.Value.Text, 64)
		if key := e.Key.Text; err == nil && (slices.Contains([]string{"fall", "threshold", "failure-threshold"}, key) || strings.HasSuffix(key, "-limit")) {
			rounds = max(rounds, count)
		}
	}
	for _, e := range n.Entries {
		if e.Key.Text == "retry" || e.Key.Text == "deadline" { // both end with the deadline of the load
			continue
		}
		if d, err := sim.ParseDuration(e.Value.Text); err == nil {
			all = append(all, span(rounds*d.Seconds()))
		} else if d, err := dist.ParseDuration(e.Value.Text); err == nil {
			all = append(all, span(4*d.Mean()/1e9))
		}
		all = appendTimers(all, e.Value)
	}
	return all
}

// span turns seconds into a time that can be multiplied a few times without overflow.
func span(seconds float64) time.Duration {
	return time.Duration(dist.Saturate(min(seconds, 1e8) * 1e9))
}

// whole rounds a time up to seconds.
func whole(d time.Duration) time.Duration { return (d + time.Second - 1).Truncate(time.Second) }
