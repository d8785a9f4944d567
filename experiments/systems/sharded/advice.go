package sharded

import (
	"fmt"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/param"
	"nines/experiments/systems/internal/shared"
	"nines/sim/dist"
)

// Advice warns of times that do not fit the distances, and of a schedule that the store cannot follow.
func (o *options) Advice(s *experiments.Scenario) string {
	var within, across time.Duration // the longest round trips in a group, and from a coordinator to a shard
	trip := func(a, b string) time.Duration {
		return min(s.Topology.MeanLatency(a, b), time.Hour) + min(s.Topology.MeanLatency(b, a), time.Hour)
	}
	for _, group := range slices.Concat(o.shardGroups, o.coordinatorGroups) {
		for _, site := range group[1:] {
			within = max(within, trip(group[0], site))
		}
	}
	for _, from := range o.coordinatorPlaces {
		for _, to := range o.Replicas {
			across = max(across, trip(from.Name, to.Name))
		}
	}
	sync := mean(o.disk)
	if text := shared.SlowVotes(within+2*sync, o.election); text != "" && max(o.replicas, o.coordinatorReplicas) > 1 {
		return text
	}
	for i := range s.Loads {
		if l := &s.Loads[i]; s.Store(l.Calls) == s.NameOf(o) {
			if text := o.paced(l, 2*across+3*(within+sync)); text != "" {
				return text
			}
		}
	}
	return ""
}

// mean is at most a day, so that sums of means cannot overflow.
func mean(d dist.Distribution) time.Duration { return min(shared.Mean(d), param.Day) }

// paced warns if the steps of a schedule may not happen in their order, or may be given up.
func (o *options) paced(l *experiments.Load, commit time.Duration) string {
	if l.Pace > 0 && l.Pace <= commit {
		return fmt.Sprintf("a commit takes up to %v, so the steps of workload %q may overtake each other. Set a longer pace.", commit.Round(time.Millisecond), l.Name)
	}
	if l.Longest() > o.Timeout {
		return fmt.Sprintf("a transaction of workload %q lasts %v, but its locks are "+
			"released after %v without a statement. Set a longer timeout, or a shorter pace.", l.Name, l.Longest(), o.Timeout)
	}
	return ""
}
