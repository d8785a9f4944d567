package table

import (
	"cmp"
	"maps"
	"math"
	"regexp"
	"slices"
	"strings"
)

// bin is a weight that is spread from one value to another.
type bin struct {
	low, high, weight float64
	failed            bool
	tail              bool // spread evenly on a logarithmic scale, because slow values thin out
}

var (
	infinite = regexp.MustCompile(`(?i)^\+?(?:inf|infinity|∞)$`)
	between  = regexp.MustCompile(`^[\[(](.+?)(?:, +|; *)(.+)[\])]$|^[\[(]([^,]+),([^,]+)[\])]$|^(\d.*?) ?(?:[-–~至到]|\.\.|to) ?(\d.*)$`)
	below    = regexp.MustCompile(`^(?:<=?|≤) ?(.+)$|^(.+)以[下内]$`)
	above    = regexp.MustCompile(`^(?:>=?|≥) ?(.+)$|^(.+?) ?(?:\+|以上)$`)
)

// readRange reads a cell such as 10-20ms, [10, 20), <10, 500+ or +Inf.
func (r *row) readRange() bool {
	cell, low, high := strings.Map(plain, r.cell), "0", "inf"
	if m := between.FindStringSubmatch(cell); m != nil {
		low, high = m[1]+m[3]+m[5], m[2]+m[4]+m[6]
	} else if m := below.FindStringSubmatch(cell); m != nil {
		high = m[1] + m[2]
	} else if m := above.FindStringSubmatch(cell); m != nil {
		low = m[1] + m[2]
	} else {
		r.open = infinite.MatchString(cell)
		return r.open
	}
	if r.open = infinite.MatchString(high); r.open {
		high = low
	}
	from, isFrom := splitNumeral(low)
	to, isTo := splitNumeral(high)
	from.unit = cmp.Or(from.unit, to.unit)
	r.low, r.number = from, to
	return isFrom && isTo
}

// countedBins reads rows that each have a count of their own.
func (t *reader) countedBins() (bins []bin, err error) {
	counts, err := t.counts()
	if err != nil {
		return nil, err
	}
	entries := t.weights.entries
	var bounds []float64
	for _, e := range entries {
		bounds = append(bounds, e.value)
	}
	slices.Sort(bounds)
	highest, rising := slices.Max(bounds), shapeOf(entries, counts).rising
	beyond, ranges := 0.0, false
	for i, e := range entries {
		if e.open {
			beyond, e.low, e.value = beyond+counts[i], highest, highest
		}
		if at, _ := slices.BinarySearch(bounds, e.value); at > 0 && e.low == 0 && e.value > 0 { // <10, <20
			if e.low = bounds[at-1]; (rising || len(counts) == 2 && counts[i] >= counts[1-i]) && t.Weights == "" {
				t.warn("the column %q only rises; if it counts all values up to each bound, add cumulative(%[1]q) as a last parameter", t.weights.name)
			}
		}
		bins, ranges = append(bins, bin{low: e.low, high: e.value, weight: counts[i], failed: e.failed}), ranges || e.low < e.value
	}
	if !ranges && t.Weights == "" && boundHeading.MatchString(fold(t.Column)) {
		t.warn("all values of a bucket are taken to be its %q; to spread them, write ranges such as 10-20", t.Column)
	}
	t.noticeBeyond(beyond, bins)
	return bins, nil
}

// bucketBins sums the series of Prometheus by their bounds, as sum by (le) does. As for its
// histogram_quantile, the first bucket begins at 0, and the last one is its lower bound.
func (t *reader) bucketBins() (bins []bin, err error) {
	counts, err := t.counts()
	if err != nil {
		return nil, err
	}
	sums, series, top := map[float64]float64{}, map[float64]int{}, t.weights.entries[0].at
	for i, e := range t.weights.entries {
		if e.open {
			e.value = math.Inf(1)
		}
		sums[e.value] += counts[i]
		series[e.value]++
	}
	bounds := slices.Sorted(maps.Keys(sums))
	if math.IsInf(bounds[0], 1) || slices.ContainsFunc(bounds, func(b float64) bool { return series[b] != series[bounds[0]] }) {
		return nil, t.errorf(top, "buckets are missing, or the series have different bounds: choose a whole series with where(…) as a last parameter")
	}
	if n := series[bounds[0]]; n > 1 {
		t.remark("%d series are added up; choose among them with where(…) as a last parameter", n)
	}
	rises := true
	for i, bound := range bounds[1:] {
		rises = rises && sums[bound] >= 0.999*sums[bounds[i]] // rates are rounded
	}
	if !rises {
		t.warn("the counts of the buckets are not cumulative, so each is taken to begin at the bound before it")
	}
	low, before := min(0, bounds[0]), 0.0
	for _, high := range bounds {
		bins, low = append(bins, bin{low: low, high: high, weight: max(0, sums[high]-before)}), high
		if rises {
			before = max(before, sums[high])
		}
	}
	if last := &bins[len(bins)-1]; math.IsInf(last.high, 1) {
		last.high = last.low
		t.noticeBeyond(last.weight, bins)
	} else {
		t.warn("there is no bucket +Inf, so the highest values may be missing")
	}
	return bins, nil
}

func (t *reader) noticeBeyond(weight float64, bins []bin) {
	if weight > 0 {
		t.warn("%.3g%% of the values lie above the highest bound and are taken to equal it, so the tail is too short", 100*weight/totalOf(bins))
	}
}

func totalOf(bins []bin) (total float64) {
	for _, b := range bins {
		total += b.weight
	}
	return total
}

// emitBins passes a histogram on as values with whole weights.
func (t *reader) emitBins(bins []bin) error {
	bins = slices.DeleteFunc(bins, func(b bin) bool { return b.weight == 0 })
	w, total, scale := &t.weights, totalOf(bins), 1.0
	top := w.entries[0].at
	if total < 1e-100 {
		return t.errorf(top, "all counts are 0")
	}
	// Whole counts stay as they are, so they give the run that repeated rows give.
	if total > 0x1p53 || slices.ContainsFunc(bins, func(b bin) bool { return b.low != b.high || b.weight != math.Floor(b.weight) }) {
		if scale = 0x1p44 / total; t.Failed != "" {
			return t.errorf(top, "lifetimes need single ages and whole counts in the column %q", w.name)
		}
	}
	sum := 0.0
	for _, b := range bins {
		values := b.spread(min(256, 4096/len(bins)))
		each := b.weight / float64(len(values))
		for _, x := range values {
			if sum += float64(x * each); t.Durations {
				x = math.RoundToEven(x)
			}
			if err := t.take(Value{Number: x, Failed: b.failed, Weight: max(1, math.Floor(each*scale))}); err != nil {
				return t.errorf(top, "%v", err)
			}
		}
	}
	mean := sum / total
	t.remark("read as a histogram by %q, with a mean of %s", w.name, t.format(mean))
	switch differs := w.mean > 0 && math.Abs(mean-w.mean) > w.mean/10; {
	case differs && t.report.failures.inMean:
		t.warn("the file states a mean of %s, which includes the failed calls; its percentiles give %s", t.format(w.mean), t.format(mean))
	case differs:
		t.warn("the file states a mean of %s, but its steps are so wide that they give %s; export finer ones, or single values", t.format(w.mean), t.format(mean))
	}
	return nil
}

// spread returns the middles of at most n equally likely parts. Halving needs only
// square roots, whose bits are the same on every machine.
func (b bin) spread(n int) []float64 {
	middle := b.low + float64((b.high-b.low)/2)
	if b.tail && b.low > 0 && b.low < b.high {
		middle = math.Sqrt(b.low * b.high)
	}
	if n < 2 || b.low == b.high {
		return []float64{middle}
	}
	lower, upper := b, b
	lower.high, upper.low = middle, middle
	return append(lower.spread(n/2), upper.spread(n/2)...)
}
