package spof

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/param"
	"nines/sim"
	"nines/sim/dist"
	"nines/sim/words"
)

// timer is a span of time among the parameters, after which something may change.
type timer struct {
	length time.Duration
	path   string
	system string // empty: it is of a load
}

// timersOf returns the timers of a scenario, the longest first.
func timersOf(s *experiments.Scenario) (all []timer) {
	for _, p := range s.Systems {
		if _, watches := p.Options.(experiments.Watching); watches {
			continue
		}
		// What takes hours by default is housekeeping, such as the grace of a tombstone.
		params := slices.DeleteFunc(p.Options.Params(), func(one param.Param) bool {
			if one.Default == "" && one.Value.Shorthand != "" {
				one = param.Find(one.Value.Inner, one.Value.Shorthand)
			}
			usual, _ := sim.ParseDuration(one.Default)
			return usual > 10*time.Minute
		})
		all = appendTimers(all, document.NewMap(param.Print(params)...), timer{path: "systems." + p.Name, system: p.Name})
	}
	for _, l := range s.Loads {
		all = append(appendTimers(all, s.Resolved.Get("load").Get(l.Name), timer{path: "load." + l.Name}),
			timer{length: l.Deadline, path: "load." + l.Name + ".deadline"})
	}
	slices.SortStableFunc(all, func(a, b timer) int { return cmp.Compare(b.length, a.length) })
	return all
}

// appendTimers adds those of a map. A random span counts with four times its mean, and a
// check as often as it must fail.
func appendTimers(all []timer, n *document.Node, of timer) []timer {
	if kind := n.Get("kind"); kind != nil && kind.Text == "direct" { // such a route has defaults that it does not use
		return all
	}
	rounds := 1.0
	for _, e := range n.Entries {
		count, err := strconv.ParseFloat(e.Value.Text, 64)
		if key := e.Key.Text; err == nil && (key == "fall" || key == "threshold" || key == "failure-threshold" || strings.HasSuffix(key, "-limit")) {
			rounds = max(rounds, count)
		}
	}
	for _, e := range n.Entries {
		t := timer{path: of.path + "." + e.Key.Text, system: of.system}
		if slices.Contains([]string{"retry", "arrivals", "open", "deadline", "progress-deadline", "canary", "rollback"}, e.Key.Text) { // retries end with the deadline, and no loss begins a rollout
			continue
		}
		if d, err := sim.ParseDuration(e.Value.Text); err == nil {
			t.length = span(rounds * d.Seconds())
		} else if d, err := dist.ParseDuration(e.Value.Text); err == nil {
			t.length = span(4 * d.Mean() / 1e9)
		}
		if all = appendTimers(all, e.Value, t); t.length > 0 {
			all = append(all, t)
		}
	}
	return all
}

// span turns seconds into a time that can be multiplied a few times without overflow.
func span(seconds float64) time.Duration {
	return time.Duration(dist.Saturate(min(seconds, 1e8) * 1e9))
}

// whole rounds a time up to seconds.
func whole(d time.Duration) time.Duration { return (d + time.Second - 1).Truncate(time.Second) }

// outlast returns how long a run must be for its last third to begin after some timers have
// run, one after another.
func (s *Study) outlast(timers ...timer) time.Duration {
	sum := 2 * s.lag
	for _, t := range timers {
		sum += t.length
	}
	return whole(sum + sum/2)
}

// slowestAbove returns the longest timer that can hide a loss for a while, as the time to live
// of a cache does: one of the system, of those that depend on it, or of a load.
func (s *Study) slowestAbove(l *Loss) timer {
	above := []string{"", l.system}
	for i := 1; i < len(above); i++ {
		for _, caller := range s.callers[above[i]] {
			above = words.Once(above, caller)
		}
	}
	return s.timers[slices.IndexFunc(s.timers, func(t timer) bool { return l.Sort == Site || slices.Contains(above, t.system) })]
}
