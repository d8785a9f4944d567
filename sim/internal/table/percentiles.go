package table

import (
	"cmp"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// point says how many values, or which share of them, are at most some value.
type point struct {
	entry
	count, share float64
}

var rankCell = regexp.MustCompile(`^(t?p\(?)?(\d*[.,]?\d+)\)?((?:st|nd|rd|th|%)?(?:percentile|perzentil|pct|ile|line|百?分位数?)?)$`)

// parseRank reads 99%, p99, p999, median or max as a percentage. A bare number may also be a fraction.
func parseRank(cell string) (x float64, bare, ok bool) {
	if x, err := strconv.ParseFloat(cell, 64); err == nil {
		return x, true, x >= 0 && x <= 100
	}
	for i, names := range []string{"min minimum 最小 最小值", "median med 中位数", "max maximum 最大 最大值"} {
		if isOneOf(cell, names) {
			return float64(50 * i), false, true
		}
	}
	m := rankCell.FindStringSubmatch(fold(cell))
	if m == nil {
		return 0, false, false
	}
	if m[1] != "" && strings.HasPrefix(m[2], "99") && isDigits(m[2]) {
		m[2] = "99." + m[2][2:]
	}
	x, err := strconv.ParseFloat(strings.Replace(m[2], ",", ".", 1), 64)
	return x, m[1]+m[3] == "", err == nil && x <= 100 && cell[0] != '-'
}

// isStatistic tells whether a cell names a percentile, a mean or the like.
func isStatistic(cell string) bool {
	_, bare, ok := parseRank(cell)
	is, _ := classify(cell)
	return is || ok && !bare
}

// isSummary tells rows such as p50 and p99 from hosts that are called p1 and p2.
func isSummary(entries []entry) bool {
	return len(entries) > 1 && !slices.ContainsFunc(entries, func(e entry) bool { return !isStatistic(e.rank) }) &&
		slices.ContainsFunc(entries, func(e entry) bool { x, _, ok := parseRank(e.rank); return ok && x >= 75 })
}

// isRanking tells whether each point adds the same weight, as sorted samples with their ranks do.
func isRanking(run []point) bool {
	for i, p := range run {
		if rank := float64(i + 1); p.count != rank && math.Abs(p.share-rank/float64(len(run))) > 0.005 {
			return false
		}
	}
	last := run[len(run)-1]
	return last.share == 1 || last.count > 0
}

// points reads the cumulative counts and the percentiles. Rows such as the mean give none.
func (t *reader) points() (points []point, err error) {
	w, whole := &t.weights, 1.0
	counts, err := t.counts()
	if err != nil {
		return nil, err
	}
	if slices.ContainsFunc(w.entries, func(e entry) bool { x, bare, _ := parseRank(e.rank); return bare && x > 1 }) {
		whole = 100
	}
	for i, e := range w.entries {
		if e.open && i > 0 {
			e.value = max(e.value, w.entries[i-1].value)
		}
		switch x, bare, ok := parseRank(e.rank); {
		case w.rank < 0, ok && bare:
			points = append(points, point{e, counts[i], x / whole})
		case ok:
			points = append(points, point{e, counts[i], x / 100})
		case isOneOf(e.rank, "mean avg average 平均 平均值"):
			w.mean = e.value
		case !isStatistic(e.rank):
			return nil, t.errorf(e.at, "%.40q is not a percentile, such as 99%%, p99 or 0.99", e.rank)
		}
	}
	return points, nil
}

// cumulativeRuns returns the points of each distribution in the table, in rising order.
func (t *reader) cumulativeRuns() (runs [][]point, err error) {
	points, err := t.points()
	if err != nil {
		return nil, err
	}
	byRank := func(a, b point) int { return cmp.Or(cmp.Compare(a.share, b.share), cmp.Compare(a.count, b.count)) }
	byValue := func(a, b point) int { return cmp.Compare(a.value, b.value) }
	isWrong := func(run []point) bool {
		return len(run) < 2 || !slices.IsSortedFunc(run, byValue) || byRank(run[0], run[len(run)-1]) == 0
	}
	for i, p := range points {
		if i == 0 || byRank(p, points[i-1]) < 0 {
			runs = append(runs, nil)
		}
		runs[len(runs)-1] = append(runs[len(runs)-1], p)
	}
	// One distribution in another order, as with min and max before the percentiles.
	slices.SortStableFunc(points, func(a, b point) int { return cmp.Or(byRank(a, b), byValue(a, b)) })
	repeats := len(slices.CompactFunc(slices.Clone(points), func(a, b point) bool { return byRank(a, b) == 0 })) <= len(points)/2
	if !isWrong(points) && !repeats {
		return [][]point{points}, nil
	}
	if runs == nil || slices.ContainsFunc(runs, isWrong) {
		return nil, t.errorf(t.weights.entries[0].at, "the values do not rise with %q over two rows or more: keep one whole distribution", t.weights.name)
	}
	return runs, nil
}

// cumulativeBins spreads the weight between neighbouring points.
func (t *reader) cumulativeBins() (bins []bin, err error) {
	runs, err := t.cumulativeRuns()
	if len(runs) > 1 {
		t.weights.mean = 0
		t.warn("%d distributions are mixed, and the second begins in line %d; keep one if they measure different things", len(runs), runs[1][0].at.line)
	}
	for _, run := range runs {
		bins = append(bins, t.binsOf(run)...)
	}
	return bins, err
}

func (t *reader) binsOf(run []point) (bins []bin) {
	w, last := &t.weights, run[len(run)-1]
	total, low, before := last.count, run[0].low, 0.0
	counted := total > 0 && run[0].count < total
	if !counted {
		total = 1
	} else if last.share > 0 {
		total /= last.share
	}
	add := func(high, upTo float64) {
		upTo = max(before, upTo)
		bins = append(bins, bin{low: low, high: high, weight: upTo - before, tail: before >= total/2})
		low, before = high, upTo
	}
	for _, p := range run {
		if !counted {
			p.count = p.share
		} else if w.rank >= 0 {
			// HdrHistogram counts all that equal the value, so those beyond the percentile have just this value.
			add(p.value, min(p.count, math.Round(float64(p.share*total)))-1)
		}
		if add(p.value, p.count); p.open {
			t.noticeBeyond(bins[len(bins)-1].weight, bins)
		}
	}
	if first := bins[0].weight / total; first > 0.1 && run[0].low == run[0].value {
		t.warn("the lowest %.4g%% of the values are not described, and are taken to be %s; add a row with the minimum", 100*first, t.format(run[0].value))
	}
	if rest := 1 - before/total; rest > 1e-5 {
		t.warn("the highest %.4g%% of the values are not described, and are taken to be %s, so the tail is too short; add a row with the maximum", 100*rest, t.format(low))
	}
	if w.weighting == Detected {
		t.warn("the column %q is read as percentiles; add cumulative(%[1]q) as a last parameter if it has them, or else weights(none)", w.name)
	}
	add(low, total)
	if i := slices.IndexFunc(bins, func(b bin) bool { return b.tail && b.high > 10*b.low && b.weight > total/200 }); i >= 0 && w.mean == 0 {
		t.warn("%.3g%% of the values lie somewhere from %s to %s, so the mean is a guess; add percentiles between them", 100*bins[i].weight/total, t.format(bins[i].low), t.format(bins[i].high))
	}
	return bins
}
