package table

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
)

// Weighting is what a column says about how often the values occur.
type Weighting uint8

// The weightings. A query can ask for the first four.
const (
	Detected    Weighting = iota // the table is to show it
	Unweighted                   // each row counts once
	Counts                       // how many have the value of the row
	Cumulative                   // how many have at most that value
	percentiles                  // which share has at most that value
	buckets                      // Cumulative, in any order, with a row for each series and bound
)

const (
	probeRows  = 4096    // after which a table that looks like samples is read as a stream
	entriesMax = 1 << 20 // rows of a histogram
)

const timeHeadings = "t ts time timestamp date datetime minute hour day week month 时间 日期"

// These mostly describe one measurement, but may count them: pandas calls the count of a group "size".
const ambiguousHeadings = "size length attempts retries valid invalid paid 大小"

// These head a column that numbers the rows.
const numberingHeadings = "i idx row line sample trial iteration iter step request req"

// Folded headings.
var (
	// These count the values, or else what one measurement involved.
	thingsHeading = regexp.MustCompile(`^(?:(?:n|no\.?|num|number)(?:of)?|http)?(?:(?:request|req|response|call|hit|event|operation|op|disk|drive)(?:s|s?count)|queries)$`)
	countHeading  = regexp.MustCompile(thingsHeading.String() + `|^(?:(?:n|no\.?|num|number)(?:of)?)?(?:sample|observation|occurr?ence|bucket)(?:s|s?count|size)$` +
		`|^(?:counts?|cnt|doccount|freq|frequency|weights?|probability|proportion|share|quantity|qty|anzahl|häufigkeit|nombre|effectif|fréquence)$` +
		`|^(?:请求|样本|调用|出现|访问|硬盘|磁盘)?(?:[次个频计条笔件台]?[数數]量?|量|频[次率]|权重|占比|比例|概率)$`)
	cumulativeHeading = regexp.MustCompile(`^(?:totalcount$|cum|runningtotal|kumul|累[计积計])`)
	percentileHeading = regexp.MustCompile(`^(?:percentiles?|quantiles?|pctl|%ile|percentageserved|e?cdf|perzentil|quantil|centile|百?分位[数点]?)$`)
	boundHeading      = regexp.MustCompile(`bucket|bound|^bin|^upper|^low|^high|^from|^to(?:$|.?s$)|^upto|^start|^end|^min|^max|^lt$|[上下][限界]|区间`)
	// What stands beside samples, and is no count of them.
	otherHeading = regexp.MustCompile(`^(?:t|ts|at|no\.?|nr\.?|run|ttl|rank|[km]i?b|user)$|id$|time(?:$|stamp)|(?:^|[^p])date|update(?:$|d)|seq|index|status|code|size|bytes|length|port$|thread|cpu|^(?:pay)?load|loss|retr|attempt|offset|时间|[序编]号|状态|大小`)
)

// weights holds the rows of a table back until it is clear how often each counts.
type weights struct {
	weighting   Weighting
	name        string // of the column
	count, rank int    // the columns of counts and of percentiles, or -1
	bound       bool   // they were looked for
	sure        bool   // the scenario or the format says that the rows have weights
	alone       bool   // the table has hardly any other column
	timed       bool   // another column has times, as with means over intervals
	ambiguous   bool   // their heading mostly describes one measurement, as ambiguousHeadings do
	pivoted     bool   // only isPivotCount takes their heading for that of counts
	unlikely    bool   // their heading means something else, unless it names a field that was counted
	entries     []entry
	valueless   tally   // rows such as "timeout,500"
	mean        float64 // that the file states, or 0
}

// entry is a row that may belong to a histogram.
type entry struct {
	at           place
	low, value   float64 // they differ if the cell is a range
	count, rank  string
	failed, open bool // an open one has no upper bound
}

// bindWeights looks for the columns of weights, by the heading and the first row with a value.
func (t *reader) bindWeights(cells []string) (err error) {
	w := &t.weights
	w.bound, w.count, w.rank = true, -1, -1
	if w.weighting == Unweighted {
		return nil
	}
	others := t.otherColumns(cells)
	first := func(test func(h heading, cell string) bool) int {
		for _, i := range others {
			if h := parseHeading(cellAt(t.heading, i)); test(heading{name: fold(h.name), unit: h.unit}, cellAt(cells, i)) {
				return i
			}
		}
		return -1
	}
	headed := func(pattern *regexp.Regexp) int {
		return first(func(h heading, cell string) bool {
			return h.unit == 0 && pattern.MatchString(h.name) && (pattern == countHeading || !otherHeading.MatchString(h.name)) && (beginsAsNumber(cell) || isMissing(cell))
		})
	}
	likely := first(func(h heading, cell string) bool {
		isIndex := t.heading != nil && h.name == "" && cell == cells[0] && isDigits(cell)
		return h.unit == 0 && !isIndex && !otherHeading.MatchString(h.name) && isRate(strings.TrimSuffix(cell, "%"))
	})
	statistic := first(func(h heading, cell string) bool {
		return !otherHeading.MatchString(h.name) && isStatistic(cell) && (cell == cells[0] || !beginsAsNumber(cell))
	})
	w.timed = slices.ContainsFunc(others, t.hasTimes)
	rank := first(func(h heading, _ string) bool { return percentileHeading.MatchString(h.name) })
	counts, isBound := headed(countHeading), isOneOf(parseHeading(cellAt(t.heading, t.value)).name, "le")
	if pivot := t.numbersHeaded(cells, isPivotCount); counts < 0 && pivot >= 0 {
		counts, w.pivoted = pivot, true
	}
	switch w.alone = len(others) == 1; {
	case t.Weights != "":
		w.count, err = t.find(t.Weights)
		if w.sure = true; isBound && t.Weighting == Cumulative {
			w.weighting = buckets
		} else if t.Weighting == Cumulative && (w.count == rank || isPercentile(cellAt(cells, w.count))) {
			w.weighting, w.count, w.rank = percentiles, -1, w.count
		}
	case t.Failed != "":
		w.weighting, w.count = Counts, counts
	case isBound && others != nil:
		if w.weighting, w.sure, w.count = buckets, true, max(counts, headed(cumulativeHeading), t.named("value valuea 值")); w.count < 0 {
			if w.count = cmp.Or(likely+1, others[0]+1) - 1; !w.alone {
				t.warn(`the counts of the buckets are taken from the column %q; name theirs with cumulative("…") as a last parameter`, cellAt(t.heading, w.count))
			}
		}
	case rank >= 0:
		w.weighting, w.rank, w.count = percentiles, rank, t.named("totalcount")
	case counts >= 0:
		w.weighting, w.count = Counts, counts
	case headed(cumulativeHeading) >= 0:
		w.weighting, w.count = Cumulative, headed(cumulativeHeading)
	case statistic >= 0:
		w.rank = statistic
	case slices.Contains(others, t.named("p q pct")) && t.named("p q pct") < t.value:
		w.count = t.named("p q pct")
	default:
		t.suspectCounts(cells, likely)
	}
	if w.name = t.nameOf(max(w.count, w.rank)); max(w.count, w.rank) < 0 {
		w.weighting = Unweighted
	}
	if slices.Contains(others, t.named("le")) {
		t.warn(`the column "le" has the bounds of buckets, so %q may be counts: name "le" to read the histogram`, t.Column)
	}
	return err
}

// hasTimes tells whether a column has one of the timeHeadings.
func (t *reader) hasTimes(column int) bool {
	cell := cellAt(t.heading, column)
	return isOneOf(parseHeading(cell).name, timeHeadings) || isOneOf(cell, timeHeadings) // "day" is parsed as a unit
}

// suspectCounts chooses the column that gets a warning if the table has the shape of a histogram.
// likely is the first one with a number and a heading of no known meaning, or -1.
func (t *reader) suspectCounts(cells []string, likely int) {
	w, worded := &t.weights, t.numbersHeaded(cells, mayBeCount)
	switch {
	case worded >= 0 && !otherHeading.MatchString(fold(t.heading[worded])):
		w.count = worded
	case likely >= 0:
		w.count = likely
	case worded >= 0:
		w.count, w.ambiguous = worded, true
	case slices.Contains(t.otherColumns(cells), t.named(ambiguousHeadings)):
		w.count, w.ambiguous = t.named(ambiguousHeadings), true
	case w.alone: // pandas heads the counts with the name of any field
		w.count, w.unlikely = t.numbersHeaded(cells, func(heading string) bool { return heading != "" }), true
	default:
		w.count, w.unlikely = t.numbersHeaded(cells, mayBeCountedField), true
	}
}

// otherColumns returns those that the query does not use, first those to the right of the values.
func (t *reader) otherColumns(cells []string) (others []int) {
	for i := range t.width {
		if i = (t.value + i) % t.width; i != t.value && i != t.failed && !slices.Contains(t.where, i) && cellAt(cells, i)+cellAt(t.heading, i) != "" {
			others = append(others, i)
		}
	}
	return others
}

// hold keeps a value until its weight is known.
func (t *reader) hold(r row, x float64) error {
	w := &t.weights
	e := entry{r.at, x, x, strings.Clone(r.count), strings.Clone(r.rank), r.failed, r.open}
	if r.low.with("") != "" {
		var err error
		if e.low, _, err = r.low.value(t.marks.decimal, r.unit); err != nil || e.low > x {
			return t.errorf(r.at, "%.40q is not a range from a lower to a higher value", r.cell)
		}
		w.weighting, w.sure = cmp.Or(w.weighting, Counts), true
	}
	switch w.entries = append(w.entries, e); {
	case len(w.entries) == probeRows && !t.isHistogram():
		return t.emitUnweighted()
	case len(w.entries) > entriesMax:
		return t.errorf(r.at, "a histogram may have %d rows: sum them up, or add weights(none) as a last parameter if each counts once", entriesMax)
	}
	return nil
}

// isHistogram decides whether the rows have weights, and warns of a doubt. The shape of a table
// alone gives it no weights, because sorted samples look the same.
func (t *reader) isHistogram() bool {
	w := &t.weights
	if w.sure {
		return true
	}
	const choose = "add weights(%[1]q) as a last parameter if it counts the values, cumulative(%[1]q) if it counts those up to each, or else weights(none)"
	counts, err := t.counts()
	s := shapeOf(w.entries, counts)
	switch {
	case w.rank >= 0, w.weighting == Cumulative:
		if w.weighting == Detected && !isSummary(w.entries) {
			return false
		}
		if runs, err := t.cumulativeRuns(); err == nil && !isRanking(runs[0]) {
			return true
		}
	case err == nil && w.weighting == Counts && t.Failed == "" && slices.Max(counts) == 0: // perhaps an empty histogram
	case err == nil && slices.Min(counts) == slices.Max(counts) && (t.Failed == "" || counts[0] == 1):
		return false
	case w.ambiguous && (!s.ordered || !s.distinct || s.rising): // larger answers take longer
		return false
	case w.unlikely && (!s.ordered || !s.skewed || isNumbering(counts)):
		return false
	case w.weighting == Detected:
		if err != nil || len(counts) >= probeRows || w.numbersRows(counts, s) || isStatus(counts) || !s.suggestsWeights(len(counts), w.alone) {
			return false
		}
	case w.pivoted && !s.ordered && !s.skewed: // a pivot table is sorted, and "Count of retries" may describe a sample
	case err == nil && isNumbering(counts) && !w.pivoted:
	case t.Failed == "" && thingsHeading.MatchString(fold(parseHeading(w.name).name)) && (w.timed || s.shift > 1.1 || !s.ordered && !(s.skewed && w.alone)):
	case w.alone && (s.distinct || t.Failed != "") || s.ordered && !(w.timed && s.distinct) || s.skewed && !w.timed:
		if s.rising && s.distinct {
			t.warn("the values are weighted by the column %q, but it only rises; "+choose, w.name)
		}
		return true
	}
	t.warn("each row counts once, whatever the column %q says; "+choose, w.name)
	return false
}

// shape is how the values of a table relate to a column that may count them.
type shape struct {
	ordered  bool    // the values are sorted, within each series
	distinct bool    // no value occurs twice
	rising   bool    // the column rises with the values, as running counts and percentiles do
	shift    float64 // the factor by which it would change the mean
	skewed   bool    // the values are distinct, and high ones would be rare
}

func shapeOf(entries []entry, counts []float64) (s shape) {
	n := len(entries)
	if s.ordered = 4*turnsOf(entries) <= n-2; counts == nil {
		return s
	}
	var points []point
	var plain, weighted, total float64
	for i, e := range entries {
		if !e.open {
			points = append(points, point{entry: e, count: counts[i]})
			plain, weighted, total = plain+e.value, weighted+float64(e.value*counts[i]), total+counts[i]
		}
	}
	n = len(points)
	slices.SortStableFunc(points, func(a, b point) int { return cmp.Compare(a.value, b.value) })
	s.rising = n > 2 && slices.IsSortedFunc(points, func(a, b point) int { return cmp.Compare(a.count, b.count) })
	s.distinct = len(slices.CompactFunc(points, func(a, b point) bool { return a.value == b.value })) == n
	s.shift = weighted / total / (plain / float64(n))
	s.skewed = s.distinct && s.shift < 0.7
	// Percentiles may repeat a value, and come in any order.
	s.ordered = s.ordered || s.rising && slices.ContainsFunc(counts, func(x float64) bool { return x == 99 || x == 0.99 })
	return s
}

// suggestsWeights tells whether a column of unknown meaning deserves a warning. A few rows are sorted by chance.
func (s shape) suggestsWeights(rows int, alone bool) bool {
	return s.skewed || s.ordered && (rows > 3 || rows == 3 && alone)
}

// isStatus tells whether a column has status codes of HTTP, most of which are 200.
func isStatus(numbers []float64) bool {
	others := slices.DeleteFunc(slices.Clone(numbers), func(x float64) bool { return x == 200 })
	return 2*len(others) < len(numbers) && slices.Min(numbers) == 200 && slices.Max(numbers) < 600
}

// turnsOf counts the values that break the prevailing order. A histogram has one for each further series.
func turnsOf(entries []entry) int {
	up, down := 0, 0
	for i, e := range entries[1:] {
		if e.value > entries[i].value || e.open {
			up++
		} else if e.value < entries[i].value {
			down++
		}
	}
	return len(entries) - 1 - max(up, down)
}

// isNumbering tells whether a column numbers the rows, which may have been sorted since.
func isNumbering(numbers []float64) bool {
	sorted := slices.Compact(slices.Sorted(slices.Values(numbers)))
	return len(sorted) == len(numbers) && sorted[0] <= 1 && sorted[len(sorted)-1]-sorted[0] == float64(len(sorted)-1)
}

// numbersRows tells whether a column surely numbers the rows. Counts can be 1 to n by chance.
func (w *weights) numbersRows(numbers []float64, s shape) bool {
	inOrderOfArrival := slices.IsSorted(numbers) && (!s.ordered || len(numbers) == 2) // any two values are sorted
	return isNumbering(numbers) && (inOrderOfArrival || !s.distinct || isOneOf(w.name, numberingHeadings))
}

// emitUnweighted passes the rows on as samples, and lets all later ones through.
func (t *reader) emitUnweighted() error {
	entries := t.weights.entries
	t.weights = weights{weighting: Unweighted, bound: true, count: -1, rank: -1}
	for _, e := range entries {
		if e.open {
			t.Lost, t.FirstLost = t.Lost+1, cmp.Or(t.FirstLost, quoteLine(e.at.line, "Inf"))
		} else if err := t.emit(e.at, Value{Number: e.value, Failed: e.failed, Line: e.at.line}); err != nil {
			return err
		}
	}
	return nil
}

// endWeights passes on the rows that were held.
func (t *reader) endWeights() error {
	w := &t.weights
	if w.entries == nil || !t.isHistogram() {
		return t.emitUnweighted()
	}
	read := t.countedBins
	if w.weighting == buckets {
		read = t.bucketBins
	} else if w.rank >= 0 || w.weighting == Cumulative {
		read = t.cumulativeBins
	}
	bins, err := read()
	if err != nil {
		return err
	}
	if i := slices.IndexFunc(w.entries, func(e entry) bool { return e.rank == "" && isMissing(e.count) }); i >= 0 {
		t.warn("line %d has no count, which is taken as 0", w.entries[i].at.line)
	}
	for _, rows := range []tally{w.valueless, t.records.errors} {
		if rows.n > 0 {
			t.warn("ignored of the histogram, for lack of a value: %v", rows)
		}
	}
	t.Values, t.Weighted = int64(len(w.entries)), true
	return t.emitBins(bins)
}

func isMissing(cell string) bool {
	return !hasDigit(cell) && (fold(cell) == "" || isOneOf(cell, "na n/a nan null"))
}

// counts reads the column of counts. A missing one is 0.
func (t *reader) counts() (counts []float64, err error) {
	marks := []string{".", ","}
	if t.marks.decimal == "," || t.marks.decimal == "" && t.records.cells.Comma == ';' {
		slices.Reverse(marks)
	}
	for _, mark := range marks {
		counts = counts[:0]
		for _, e := range t.weights.entries {
			n, _, ok := t.suffixes.splitRate(strings.TrimRight(e.count, "%％"))
			if isMissing(e.count) {
				n, ok = cutNumeral("0"), true
			}
			x, _, wrong := n.value(mark, 0)
			if !ok || wrong != nil || x < 0 {
				err = cmp.Or(err, t.errorf(e.at, "%.40q in the column %q is not a count: correct it, or add weights(none) as a last parameter", e.count, t.weights.name))
				break
			}
			counts = append(counts, x)
		}
		if len(counts) == len(t.weights.entries) {
			return counts, nil
		}
	}
	return nil, err
}
