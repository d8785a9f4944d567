package table

import (
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"
)

const heldMax = 32 // rows of totals and footers below a table

// totals holds rows back that may sum up the others. Only what follows can tell: all
// rows of Locust's history are called Aggregated, and Max may be a customer.
type totals struct {
	held     []heldRow
	last     []string // the last ordinary row
	lastLine int
	kept     heldRow // the first with a label that was taken as a value
	labelled tally   // all of those

	stranger     string // the last ordinary row that stands apart, or has a word in the place of a number
	strangerLine int

	count       int64
	sum, latest float64 // the sum is without the latest value
	latestRow   row
}

type heldRow struct {
	row
	text, label, column string
	sure                bool // the label means nothing else
	odd                 bool // it does not look like the row above
	noted               bool // it has its own number or date, and the label is a note beside its value
}

var percentile = regexp.MustCompile(`^(?:p ?[\d.,]+|[\d.,]+ ?%|[\d.,]+(?:st|nd|rd|th)?[ -]?(?:percentile|perzentil|pct|分位数?))$`)

// isPercentile spares most cells the pattern.
func isPercentile(cell string) bool {
	return cell != "" && (cell[0] <= '9' || cell[0]|0x20 == 'p') && percentile.MatchString(strings.ToLower(cell))
}

// classify tells whether a cell names a figure made of other rows, and whether that is sure.
func classify(cell string) (is, sure bool) {
	if cell == "" || len(cell) > 40 || cell[0] <= '9' && isDigits(cell[len(cell)-1:]) {
		return false, false
	}
	label := strings.ToLower(strings.Trim(cell, ":：*.() \u00a0"))
	if is, sure = classifyWord(label); is {
		return is, sure
	}
	if i := strings.IndexAny(label, " ("); i > 0 { // Sum of rtt, TOTAL(12), North Average
		first, _ := classifyWord(label[:i])
		end := label[strings.LastIndexByte(label, ' ')+1:]
		last, _ := classifyWord(end)
		is = first || last && !slices.Contains([]string{"all", "count", "rows"}, end) // "get all" is an operation
	}
	return is || isPercentile(label), false
}

func classifyWord(word string) (is, sure bool) {
	switch word {
	case "total", "totals", "subtotal", "grand total", "aggregated", "summe", "gesamt", "gesamtsumme", "gesamtergebnis", "insgesamt",
		"zwischensumme", "total général", "sous-total", "totale", "totaal", "итого", "合计", "总计", "小计", "汇总", "总和", "总体", "合計", "總計",
		"総計", "총합계", "общий итог", "eindtotaal", "totalsumma", "suma końcowa", "celkový součet":
		return true, true
	case "sum", "summary", "overall", "all", "average", "avg", "mean", "median", "min", "max", "minimum", "maximum", "count", "rows", "std", "stdev", "stddev",
		"p50", "p90", "p95", "p99", "variance", "deviation", "ergebnis", "mittelwert", "durchschnitt", "anzahl", "somme", "moyenne", "平均", "平均值", "最大值", "最小值", "求和", "计数":
		return true, false
	}
	return false, false
}

// sift holds a row back, or passes it on after those that were held.
func (t *reader) sift(r row, cells []string) error {
	s := &t.totals
	if h, suspect := t.suspect(r, cells); suspect {
		if s.held = append(s.held, h); len(s.held) > heldMax {
			return t.release()
		}
		return nil
	}
	if err := t.release(); err != nil {
		return err
	}
	if err := t.checkMetric(cells); err != nil {
		return err
	}
	t.noticeDevice(cells)
	if cellAt(t.heading, len(cells)) != "" {
		t.selection.short.add(r.at.line, t.text(cells))
	}
	if s.last != nil && !r.open && !beginsAsNumber(cells[0]) && (beginsAsNumber(s.last[0]) && !hasDigit(cells[0]) || t.records.afterGap) {
		s.stranger, s.strangerLine = t.text(cells), r.at.line
	}
	s.last, s.lastLine = append(s.last[:0], cells...), r.at.line
	return t.queue(r)
}

// suspect tells whether a row may be a total, or a footer such as "(12 rows)".
func (t *reader) suspect(r row, cells []string) (heldRow, bool) {
	s := &t.totals
	for i, cell := range cells {
		if cell == cellAt(s.last, i) { // as most are; it was no label there
			continue
		}
		is, sure := classify(cell)
		is = is || i == t.weights.rank && isStatistic(cell)
		if !is || slices.Contains(t.where, i) || t.isNoLabel(cells, i) {
			continue
		}
		numbered := t.value > 0 && i > 0 && beginsAsNumber(cells[0])
		noted := numbered && i > t.value
		odd := i == 0 && beginsAsNumber(cellAt(s.last, i)) || !numbered && filled(cells) < filled(s.last) || r.wrong != nil || t.records.afterGap
		return heldRow{r, t.text(cells), cell, cellAt(t.heading, i), sure && !noted, odd, noted}, true
	}
	if cells[0] == "" && cellAt(s.last, 0) != "" && t.isSumOrMean(r) {
		return heldRow{row: r, text: t.text(cells), odd: true}, true
	}
	if r.wrong == nil || beginsAsNumber(cells[0]) {
		return heldRow{}, false
	}
	isApart := t.records.afterGap || filled(cells) == 1 || filled(cells) < filled(s.last) || beginsAsNumber(cellAt(s.last, 0))
	return heldRow{row: r, text: t.text(cells), odd: true}, isApart
}

// isNoLabel tells whether a cell that may name a summary says nothing about the row's value.
func (t *reader) isNoLabel(cells []string, i int) bool {
	if known, _ := classifyWord(strings.ToLower(cells[i])); !known && isPercentile(cells[i]) { // elsewhere 99% is a share, and p1 a name
		return i > 0 || isPercentile(cellAt(t.totals.last, i))
	}
	// A summary beside the table has its own number.
	return i > t.value && t.heading != nil && cellAt(t.heading, i) == "" && isQuantity(cellAt(cells, i+1))
}

// release takes the rows that were held as ordinary ones.
func (t *reader) release() error {
	s := &t.totals
	for _, h := range s.held {
		if s.kept.label == "" || h.sure && !s.kept.sure {
			s.kept = h
		}
		if h.label != "" {
			s.labelled.add(h.at.line, h.text)
		}
		if h.sure && h.wrong != nil && s.last != nil {
			return t.errorf(h.at, "%.40q looks like a total among the measurements: remove such rows", h.text)
		}
		if err := t.queue(h.row); err != nil {
			return err
		}
	}
	s.held = s.held[:0]
	return nil
}

// endTotals leaves out the totals and footers below the table, and tells of those within it.
func (t *reader) endTotals() error {
	s := &t.totals
	if s.last == nil { // there is nothing that they could sum up
		return t.release()
	}
	first := slices.IndexFunc(s.held, func(h heldRow) bool {
		return h.label == "" || h.label != s.kept.label && (h.sure || h.odd || !h.noted && t.isSumOrMean(h.row))
	})
	if first >= 0 {
		var left tally
		tell := t.remark
		for _, h := range s.held[first:] {
			if left.add(h.at.line, h.text); h.label == "" && damaged.MatchString(h.cell) && strings.ContainsAny(h.cell, "<>~") {
				tell = t.warn // >1000 may stand for the slowest requests
			}
		}
		tell("ignored as a total or footer: %v", left)
		s.held = s.held[:first]
	}
	const counted = "%s counts as a measurement; remove it if it is a total, a summary or a footer"
	switch err := t.release(); {
	case err != nil:
		return err
	case s.kept.sure:
		return t.doubt(s.kept.at, "%.40q looks like a total among the measurements: remove such rows, or choose rows with %s",
			s.kept.text, t.whereOption(fmt.Sprintf("%.40s", s.kept.column), "…"))
	case s.labelled.n > 1:
		t.warn("%v count as measurements; remove them if they are totals, summaries or footers", s.labelled)
	case s.kept.label != "":
		t.warn(counted, quoteLine(s.kept.at.line, s.kept.text))
	case s.stranger != "" && s.lastLine-s.strangerLine < 5:
		t.warn(counted, quoteLine(s.strangerLine, s.stranger))
	}
	return nil
}

func (t *reader) isSumOrMean(r row) bool {
	x, _, err := r.number.value(t.marks.decimal, r.unit)
	sum := t.totals.sum + t.totals.latest
	return err == nil && t.totals.count > 1 && (isClose(x, sum) || isClose(x, sum/float64(t.totals.count)))
}

func isClose(a, b float64) bool { return math.Abs(a-b) < math.Abs(b)/1000 }

func (s *totals) add(r row, x float64) {
	s.count, s.sum, s.latest, s.latestRow = s.count+1, s.sum+s.latest, x, r
}

// noticeSum tells of a total without a label.
func (t *reader) noticeSum() {
	if s := &t.totals; s.count > 2 && !t.Weighted && isClose(s.latest, s.sum) {
		t.warn("%s is the sum of the values above it, and counts as a measurement; remove it if it is a total", quoteLine(s.latestRow.at.line, s.latestRow.cell))
	}
}
