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

// Heuristics for systems that do not report when they reach a steady state.
const (
	chainedTimers    = 3                // timers that may run in sequence, such as detection, election and a client timeout
	housekeepingTime = 10 * time.Minute // a longer default, such as a tombstone's grace period, is not part of a failover
	tailFactor       = 4                // times the mean covers 98% of an exponential distribution
)

// guessReactionTime estimates how long a system that does not report its timers may take to react to a
// crash: the sum of the longest durations among its parameters and the workloads' deadlines.
func guessReactionTime(s *experiments.Scenario, system string) (sum time.Duration) {
	options := s.System(system).Options
	if _, watches := options.(experiments.Watching); watches { // a monitor, which serves no requests
		return 0
	}
	params := slices.DeleteFunc(options.Params(), func(one param.Param) bool {
		if one.Default == "" && one.Value.Shorthand != "" { // a map, for which a plain value sets the key Shorthand
			one = param.Find(one.Value.Inner, one.Value.Shorthand)
		}
		usual, _ := sim.ParseDuration(one.Default)
		return usual > housekeepingTime
	})
	all := appendTimers(nil, document.NewMap(param.Print(params)...))
	for _, l := range s.Loads {
		all = append(all, l.Deadline)
	}
	slices.Sort(all)
	for _, d := range all[max(0, len(all)-chainedTimers):] {
		sum += d
	}
	return sum
}

// appendTimers appends the durations found in a parameter map and its nested maps. A fixed duration is
// multiplied by any failure threshold beside it, because a health check must fail that many times.
func appendTimers(all []time.Duration, n *document.Node) []time.Duration {
	rounds := 1.0
	for _, e := range n.Entries {
		count, err := strconv.ParseFloat(e.Value.Text, 64)
		key := e.Key.Text
		// fall is HAProxy's name for the number of failed probes that take a machine out of rotation.
		isThreshold := slices.Contains([]string{"fall", "threshold", "failure-threshold"}, key) || strings.HasSuffix(key, "-limit")
		if err == nil && isThreshold {
			rounds = max(rounds, count)
		}
	}
	for _, e := range n.Entries {
		if e.Key.Text == "retry" || e.Key.Text == "deadline" { // both end with the deadline of the load
			continue
		}
		if d, err := sim.ParseDuration(e.Value.Text); err == nil {
			all = append(all, fromSeconds(rounds*d.Seconds()))
		} else if d, err := dist.ParseDuration(e.Value.Text); err == nil {
			all = append(all, fromSeconds(tailFactor*d.Mean()/1e9))
		}
		all = appendTimers(all, e.Value)
	}
	return all
}

// fromSeconds turns seconds into a time that can be multiplied a few times without overflow.
func fromSeconds(seconds float64) time.Duration {
	const secondsMax = 1e8 // about 3 years; a Duration holds 292
	return time.Duration(dist.Saturate(min(seconds, secondsMax) * 1e9))
}

// ceilSeconds rounds a duration up to whole seconds.
func ceilSeconds(d time.Duration) time.Duration { return (d + time.Second - 1).Truncate(time.Second) }
