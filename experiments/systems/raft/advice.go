package raft

import (
	"fmt"
	"math"
	"time"

	"nines/experiments"
	"nines/experiments/systems/internal/shared"
	"nines/sim/dist"
)

// Advice warns of time-outs that are too short for the distances or the disks. Such a group
// can work until its first leader fails, and then never keep another one.
func (o *Options) Advice(s *experiments.Scenario) string {
	h, _, _ := o.settings(s)
	trip := o.longestTrip(s)
	if trip >= h.MinTimeout {
		return fmt.Sprintf("a round trip between the farthest members takes %v on average, but election timeouts start at %v. The group "+
			"may fail to keep a leader. Set election to about ten round trips.",
			trip.Round(time.Millisecond), h.MinTimeout)
	}
	// The candidate writes its vote before it asks, and each voter before it answers.
	if vote := trip + 2*mean(o.disk); o.Machines() > 1 && vote >= h.MinTimeout {
		return fmt.Sprintf("a vote needs a round trip and two syncs of a disk, which take %v on average, but election timeouts start at "+
			"%v. The group may fail to elect a leader. Set election to about ten times that.",
			vote.Round(time.Millisecond), h.MinTimeout)
	}
	return ""
}

// longestTrip returns the mean round trip between the farthest members.
func (o *Options) longestTrip(s *experiments.Scenario) time.Duration {
	return shared.LongestTrip(o.Replicas, func(from, to string) time.Duration {
		return finite(s.Topology.MeanLatency(from, to)) + mean(s.Topology.Link(from, to).Jitter)
	})
}

func mean(d dist.Distribution) time.Duration { return finite(shared.Mean(d)) }

// finite leaves out an infinite mean, because it says nothing about the usual time.
func finite(mean time.Duration) time.Duration {
	if mean > math.MaxInt64/8 {
		return 0
	}
	return mean
}
