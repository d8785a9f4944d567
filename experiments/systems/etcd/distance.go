package etcd

import (
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/internal/scenarios/mistake"
	"nines/experiments/measures"
)

func failoverDistance() *experiments.Measure {
	return &experiments.Measure{
		Name: "failover-distance", Args: []experiments.Arg{measures.System, {Name: "cluster", Type: experiments.ArgText, Doc: clusters}},
		Unit: experiments.PerOperation, Whole: true, Evaluate: compareFailovers, Example: "failover-distance(store, default)",
		Clause: "the failover times of SYSTEM had a Kolmogorov–Smirnov distance of VALUE from those of the real cluster CLUSTER",
		Label:  "distance of SYSTEM from the real cluster CLUSTER",
		Title:  "distance from the real cluster",
		Doc: "How much the simulated failover times differ from those measured on a real etcd cluster. The real cluster ran etcd 3.4 " +
			"with three members, and its leader was killed repeatedly. The value is the Kolmogorov–Smirnov distance between the two distributions of " +
			"leaderless periods, from 0 (identical) to 1. Sampling noise inflates it, so a run needs hundreds of failovers. The measured clusters `default` " +
			"and `earlier` had a 100ms heartbeat, a 1s election timeout and no pre-vote. `fast` had 80ms and 400ms with pre-vote, and `fine` had " +
			"40ms and 600ms without pre-vote.",
		Check: func(_ *experiments.Scenario, args experiments.Arguments) error {
			_, err := measured(args["cluster"])
			return err
		},
	}
}

const clusters = "default, earlier, fast or fine"

// measured returns the times without a leader of a real cluster.
func measured(cluster string) (times []time.Duration, err error) {
	text, err := files.ReadFile("measured/" + cluster + ".csv")
	if err != nil {
		return nil, mistake.Unknownf(cluster, "there is no measured cluster %q: choose %s", cluster, clusters)
	}
	for _, row := range strings.Fields(string(text))[1:] {
		t, err := time.ParseDuration(strings.Split(row, ",")[1] + "ms")
		if err != nil {
			return nil, err
		}
		times = append(times, t)
	}
	return times, nil
}

func compareFailovers(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	times, _ := measured(args["cluster"]) // it was checked
	return distance(failovers(o, args["system"]), times)
}

// failovers returns the times without a leader that came to an end, except the one at the start.
func failovers(o *experiments.Observation, system string) (times []time.Duration) {
	for _, c := range o.Occurrences {
		if c.System == system && c.Event == "no-leader" && c.From > 0 && c.Ended() {
			times = append(times, c.To.Sub(c.From))
		}
	}
	return times
}

// distance sorts two samples and returns their Kolmogorov–Smirnov distance. It is a ratio of
// integers, so that it is the same on every machine.
func distance(a, b []time.Duration) experiments.Quantity {
	slices.Sort(a)
	slices.Sort(b)
	n, m := int64(len(a)), int64(len(b))
	q := experiments.Quantity{Unit: experiments.PerOperation, Den: n * m}
	for _, t := range slices.Concat(a, b) {
		i, _ := slices.BinarySearch(a, t)
		j, _ := slices.BinarySearch(b, t)
		gap := int64(i)*m - int64(j)*n
		q.Num = max(q.Num, gap, -gap)
	}
	return q
}
