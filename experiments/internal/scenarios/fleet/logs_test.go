package fleet

import (
	"cmp"
	"math"
	"math/rand/v2"
	"slices"
	"time"

	"nines/experiments/internal/scenarios/outages"
)

const oneDay = 24 * time.Hour

// weather makes up logs. Lengths are lognormal, because those of real logs are far from exponential.
type weather struct {
	machines     int
	length       time.Duration
	life, repair time.Duration
	bursts       []burst
}

// burst takes each machine down with a probability.
type burst struct {
	every, repair time.Duration
	hits          float64
	apart         bool // each machine has a repair time of its own
}

func (w weather) log(r *rand.Rand) *outages.Log {
	of := make([][]outages.Outage, w.machines)
	wait := func(mean time.Duration) time.Duration {
		return time.Duration(min(r.ExpFloat64()*float64(mean), float64(w.length)))
	}
	repair := func(mean time.Duration) time.Duration {
		return time.Duration(math.Exp(r.NormFloat64()-0.5) * float64(mean))
	}
	add := func(machine int, at, length time.Duration) {
		of[machine] = append(of[machine], outages.Outage{Down: at, Up: min(at+length, w.length), Machine: int32(machine)})
	}
	for machine := range of {
		for at := wait(w.life); at < w.length; at += wait(w.life) {
			add(machine, at, repair(w.repair))
		}
	}
	for _, b := range w.bursts {
		for at := wait(b.every); at < w.length; at += wait(b.every) {
			length := repair(b.repair)
			for machine := range of {
				if r.Float64() >= b.hits {
					continue
				}
				if b.apart {
					length = repair(b.repair)
				}
				add(machine, at, length)
			}
		}
	}
	log := &outages.Log{Length: w.length}
	for _, own := range of {
		log.Outages = append(log.Outages, merged(own)...)
	}
	slices.SortStableFunc(log.Outages, byDown)
	return log
}

func byDown(a, b outages.Outage) int { return cmp.Compare(a.Down, b.Down) }

func merged(own []outages.Outage) (all []outages.Outage) {
	slices.SortFunc(own, byDown)
	for _, o := range own {
		if last := len(all) - 1; last >= 0 && o.Down <= all[last].Up {
			all[last].Up = max(all[last].Up, o.Up)
		} else {
			all = append(all, o)
		}
	}
	return all
}

// cluster returns a random fleet like the clusters of Los Alamos: 49 to 1,024 machines, with rare outages
// of nearly all beside bursts of two smaller sizes.
func cluster(r *rand.Rand) weather {
	between := func(low, high float64) float64 { return low * math.Pow(high/low, r.Float64()) }
	days := func(low, high float64) time.Duration { return time.Duration(between(low, high) * float64(oneDay)) }
	return weather{
		machines: int(between(49, 1024)), length: days(300, 1500), life: days(60, 1000), repair: days(0.05, 1),
		bursts: []burst{
			{days(100, 3000), days(0.02, 0.5), between(0.7, 1), r.IntN(2) == 0},
			{days(30, 3000), days(0.02, 0.5), between(0.1, 0.5), r.IntN(2) == 0},
			{days(5, 100), days(0.02, 1), between(0.01, 0.1), r.IntN(2) == 0},
		},
	}
}

// trueDowntimes works out the downtime of quorums in a log, in another way than the package does.
func trueDowntimes(log *outages.Log, machines int, longest time.Duration, quorums ...Quorum) []float64 {
	type change struct {
		at   time.Duration
		down int
	}
	var changes []change
	for _, o := range log.Outages {
		changes = append(changes, change{o.Down, 1}, change{min(o.Up, o.Down+cmp.Or(longest, log.Length)), -1})
	}
	slices.SortStableFunc(changes, func(a, b change) int { return cmp.Compare(a.at, b.at) })
	spent, down := make(map[int]float64), 0
	for i, c := range changes[:len(changes)-1] {
		down += c.down
		spent[down] += float64(changes[i+1].at-c.at) / float64(log.Length)
	}
	all := make([]float64, len(quorums))
	for down, share := range spent {
		for i, q := range quorums {
			for k := q.Down; k <= q.Of; k++ {
				all[i] += share * choose(down, k) * choose(machines-down, q.Of-k) / choose(machines, q.Of)
			}
		}
	}
	return all
}

func choose(n, k int) float64 {
	ways := 1.0
	for i := range k {
		ways *= float64(max(0, n-i)) / float64(i+1)
	}
	return ways
}

// ninesOff returns by how many nines an estimate of downtime is too optimistic.
func ninesOff(estimate, truth float64) float64 { return math.Log10(truth / estimate) }
