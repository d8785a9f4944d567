package callgraph

import (
	"math"
	"slices"
	"sort"
)

// timing records one request at a resource with limited concurrency: a service or a connection pool.
type timing struct {
	instance   string
	start, end int64
	ahead      int     // how many requests were in flight on the instance when it arrived
	time       float64 // the self time or query time, which includes any queueing delay
	after      float64 // the self time after the last awaited call, which is not part of time
	usable     bool    // it can be used for fitting a distribution
}

// inferConcurrencyLimit infers the concurrency limit of an instance, above which requests queue, and returns it, or 0
// if the times show none. It marks the requests that queued as unusable, because the simulation adds queueing delay
// itself. Each group holds the timings of one operation, and keeps at least one usable sample if it had any.
func inferConcurrencyLimit(groups [][]timing) (limit int64) {
	busy := countAhead(groups)
	for { // long queueing delays mask short ones, so repeat the search after excluding them
		lower := queueingThreshold(groups, busy)
		foundNoLower := lower == 0 || limit > 0 && int64(lower) >= limit
		if foundNoLower || isTransientSlowdown(groups, lower) {
			return limit
		}
		limit = int64(lower)
		for _, group := range groups {
			if slices.ContainsFunc(group, func(one timing) bool { return one.usable && one.ahead < lower }) {
				for i := range group {
					group[i].usable = group[i].usable && group[i].ahead < lower
				}
			}
		}
	}
}

const (
	// surgeParts defines a surge: a tenth of the requests arrive within 1/15 of the period. It is a heuristic.
	surgeParts = 15
	// concentrationRatio is the factor by which the two worst tenths must outnumber the other eight. It is a
	// heuristic.
	concentrationRatio = 4
)

// isTransientSlowdown reports whether the requests that found at least ahead others in flight are concentrated in
// time, without a traffic surge to explain it. Then a slowdown caused the high concurrency, not the reverse, and
// it is no evidence of a limit. The requests are divided into ten equal parts by arrival order.
func isTransientSlowdown(groups [][]timing, ahead int) bool {
	var starts []int64
	for _, group := range groups {
		for _, one := range group {
			starts = append(starts, one.start)
		}
	}
	slices.Sort(starts)
	var tenths [10]int
	for _, group := range groups {
		for _, one := range group {
			if rank, _ := slices.BinarySearch(starts, one.start); one.usable && one.ahead >= ahead {
				tenths[int64(rank)*10/int64(len(starts))]++
			}
		}
	}
	worst, tenth := slices.Index(tenths[:], slices.Max(tenths[:])), len(starts)/10
	if surgeParts*(starts[(worst+1)*tenth-1]-starts[worst*tenth]) < starts[len(starts)-1]-starts[0] {
		return false // they came faster than usual, so it was a surge
	}
	slices.Sort(tenths[:])
	others := 0
	for _, n := range tenths[:8] {
		others += n
	}
	return concentrationRatio*others < tenths[8]+tenths[9]
}

// queueingThreshold returns the number of requests in flight that best separates slow requests from fast ones, or
// 0 if none does significantly. It applies a Wilcoxon rank-sum test to each candidate, with times ranked within
// their group. busy is the mean number of requests in flight at an arrival.
func queueingThreshold(groups [][]timing, busy float64) int {
	const (
		most        = 256 // the largest candidate
		queuedMin   = 10  // samples needed at or above a candidate
		othersMin   = 30  // samples needed below it
		zLeast      = 5   // a strict z-score, because many candidates and services are tested
		effectLeast = 0.2 // the required difference in mean rank, on a scale from 0 to 1
		busyMost    = 5   // requests in flight per worker; above this, hardly any would have avoided the queue
	)
	var count, ranks [most + 2]float64 // index k covers requests with exactly k ahead, and later with at least k
	for _, group := range groups {
		var times []float64
		for _, one := range group {
			if one.usable {
				times = append(times, one.time)
			}
		}
		slices.Sort(times)
		for _, one := range group {
			if one.usable {
				below, above := sort.SearchFloat64s(times, one.time), sort.SearchFloat64s(times, math.Nextafter(one.time, math.Inf(1)))
				count[min(one.ahead, most)]++
				ranks[min(one.ahead, most)] += float64(below+above)/float64(2*len(times)) - 0.5
			}
		}
	}
	for k := most; k >= 0; k-- {
		count[k], ranks[k] = count[k]+count[k+1], ranks[k]+ranks[k+1]
	}
	limit, best := 0, float64(zLeast)
	for k := 1; k <= most && count[k] >= queuedMin; k++ {
		others := count[0] - count[k]
		z, effect := ranks[k]*math.Sqrt(12*count[0]/count[k]/others), ranks[k]/count[k]+ranks[k]/others
		isPlausible := others >= othersMin && effect >= effectLeast && busy < busyMost*float64(k)
		if isPlausible && z > best {
			limit, best = k, z
		}
	}
	return limit
}

// countAhead sets the field ahead of every timing, and returns its mean.
func countAhead(groups [][]timing) (mean float64) {
	starts, ends, n := map[string][]int64{}, map[string][]int64{}, 0
	for _, group := range groups {
		for _, one := range group {
			starts[one.instance], ends[one.instance] = append(starts[one.instance], one.start), append(ends[one.instance], one.end)
		}
	}
	for instance := range starts {
		slices.Sort(starts[instance])
		slices.Sort(ends[instance])
	}
	for _, group := range groups {
		for i, one := range group {
			begun, _ := slices.BinarySearch(starts[one.instance], one.start)
			ended, _ := slices.BinarySearch(ends[one.instance], one.start+1)
			group[i].ahead = max(0, begun-ended)
			mean, n = mean+float64(group[i].ahead), n+1
		}
	}
	return mean / float64(max(n, 1))
}
