package callgraph

import (
	"math"
	"slices"
	"sort"
)

// sojourn is the time of a request at something that only a few can use at once: a service, or a pool of connections.
type sojourn struct {
	instance   string
	start, end int64
	ahead      int     // requests that were there when it came
	time       float64 // of which a wait would be a part
	after      float64
	counts     bool // time is a sample
}

// withoutWaits finds how many requests a machine takes before further ones wait, and leaves those that waited
// out of the samples. A simulation adds the waits again. It returns 0 if the times show no such number.
func withoutWaits(groups [][]sojourn) (limit int64) {
	busy := countAhead(groups)
	for { // those that waited longest hide those that waited a little, so the search is repeated without them
		lower := slowFrom(groups, busy)
		if lower == 0 || limit > 0 && int64(lower) >= limit || inOneSpell(groups, lower) {
			return limit
		}
		limit = int64(lower)
		for _, group := range groups {
			if slices.ContainsFunc(group, func(one sojourn) bool { return one.counts && one.ahead < lower }) {
				for i := range group {
					group[i].counts = group[i].counts && group[i].ahead < lower
				}
			}
		}
	}
}

// inOneSpell tells whether those who met so many others came within a few tenths of all requests.
// Then something was slow for a while, and the requests piled up because of that.
func inOneSpell(groups [][]sojourn, ahead int) bool {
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
			if rank, _ := slices.BinarySearch(starts, one.start); one.counts && one.ahead >= ahead {
				tenths[int64(rank)*10/int64(len(starts))]++
			}
		}
	}
	worst, tenth := slices.Index(tenths[:], slices.Max(tenths[:])), len(starts)/10
	if 15*(starts[(worst+1)*tenth-1]-starts[worst*tenth]) < starts[len(starts)-1]-starts[0] {
		return false // they came faster than usual, so it was a surge
	}
	slices.Sort(tenths[:])
	others := 0
	for _, n := range tenths[:8] {
		others += n
	}
	return 4*others < tenths[8]+tenths[9]
}

// slowFrom returns the number of requests ahead that best separates long times from short ones, by a
// rank test within each group, or 0. busy is the mean number of requests ahead.
func slowFrom(groups [][]sojourn, busy float64) int {
	const (
		most        = 256
		zLeast      = 5   // many numbers and many services are tried
		effectLeast = 0.2 // the mean rank of those who wait, above that of the others
		busyMost    = 5   // requests ahead for each worker. With more, too few would have found one free
	)
	var count, ranks [most + 2]float64 // of those with so many ahead, and then of those with at least so many
	for _, group := range groups {
		var times []float64
		for _, one := range group {
			if one.counts {
				times = append(times, one.time)
			}
		}
		slices.Sort(times)
		for _, one := range group {
			if one.counts {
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
	for k := 1; k <= most && count[k] >= 10; k++ {
		others := count[0] - count[k]
		z, effect := ranks[k]*math.Sqrt(12*count[0]/count[k]/others), ranks[k]/count[k]+ranks[k]/others
		if others >= 30 && z > best && effect >= effectLeast && busy < busyMost*float64(k) {
			limit, best = k, z
		}
	}
	return limit
}

// countAhead sets how many requests each one has met on its instance, and returns the mean of that.
func countAhead(groups [][]sojourn) (mean float64) {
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
