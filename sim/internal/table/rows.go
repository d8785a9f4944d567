package table

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"
)

// row is what the later steps need of a row that should have a value.
type row struct {
	at     place
	cell   string
	number numeral
	unit   float64 // of a bare number
	failed bool
	disk   string
	label  string
	wrong  error // unless it turns out to be a total or a footer

	per         float64 // the nanoseconds that a rate counts in, or 0
	count, rank string  // the cells that may give a weight
	low         numeral // where a range begins; it ends at number
	open        bool    // the range has no end
}

// selection is what is remembered to tell the rows with a value from the others.
type selection struct {
	width   int    // of the row that was just read
	begun   bool   // a row has followed the heading
	numbers []bool // by column: the first row has a number there
	refused string // the last cell that a filter refused
	metric  string // of the first row
	short   tally  // rows with a value that lack cells
	strange tally  // rows that may be the heading of another table
}

// add takes the value of a row, if it has one.
func (t *reader) add(cells []string) error {
	isHeading, err := t.readHeading(cells)
	if len(cells) > t.width && t.value == t.width-1 && filled(cells[t.width:]) == 0 {
		cells = cells[:t.width] // further left, a decimal comma could have pushed an empty cell out
	}
	isWide := len(cells) > t.width && filled(cells) > 0
	if cell := cellAt(cells, t.value); !t.weights.bound && err == nil && !isHeading && (hasDigit(cell) || infinite.MatchString(cell)) && t.passes(cells) {
		err = t.bindWeights(cells)
	}
	switch {
	case err != nil:
		return err
	case t.records.cells.Comma == ' ' && len(cells) < t.width:
		return t.errorf(t.here(0), "%.40q lacks a cell, and spaces do not show which: write - in its place", t.text(cells))
	case !isWide && !t.passes(cells):
		t.Filtered++
		return nil
	case !isWide && (isHeading || t.isLost(cells)):
		if t.Lost++; t.FirstLost == "" && !(t.Series && (isHeading || filled(cells) == 0 && t.width > 1)) {
			t.FirstLost = quoteLine(t.here(0).line, t.text(cells))
		}
		if !isHeading && (t.records.afterGap || cells[0] != "" && cells[0] == cellAt(t.heading, 0)) && filled(cells) > 1 && !slices.ContainsFunc(cells, beginsAsNumber) {
			t.selection.strange.add(t.here(0).line, t.text(cells))
		}
		if t.weights.weighting != Unweighted && !isHeading && !isStatistic(cellAt(cells, t.value)) && slices.ContainsFunc(cells, beginsAsNumber) {
			t.weights.valueless.add(t.here(0).line, t.text(cells))
		}
		t.keepFailure(cells)
		return nil
	}
	r := t.row(cells)
	if isWide { // 14,5 is no 14
		r.wrong = t.errorf(t.here(0), "wrong number of fields: %.40q has %d, not %d: put a cell that has a separator, such as a decimal comma, in quotes", t.text(cells), len(cells), t.width)
	}
	if t.weights.weighting == percentiles && r.wrong == nil && (isStatistic(r.rank) || beginsAsNumber(r.rank)) { // max is no footer here
		return t.queue(r)
	}
	return t.sift(r, cells)
}

// readHeading reads a repeated heading, or a row of units right below a heading.
func (t *reader) readHeading(cells []string) (is bool, err error) {
	if t.isHeading(cells) {
		if t.selection.begun = false; slices.Equal(cells, t.heading) {
			return true, nil
		}
		if w := &t.weights; w.bound && w.weighting != Unweighted {
			w.count, w.rank = t.movedTo(cells, w.count), t.movedTo(cells, w.rank)
		}
		t.selection.numbers = nil
		return true, t.bind(cells, len(cells))
	}
	if t.selection.begun {
		return false, nil
	}
	t.selection.begun = true
	name := strings.TrimSpace(strings.Trim(cellAt(cells, t.value), "()[]"))
	if t.Series && !hasDigit(name) && t.declareRate(name) {
		return true, nil
	}
	if unitOf(name) == 0 {
		return false, nil
	}
	return true, t.declare(heading{bracket: "[", note: name, unit: unitOf(name)})
}

// movedTo returns where a column is under the heading of a joined file.
func (t *reader) movedTo(heading []string, column int) int {
	name := cellAt(t.heading, column)
	if found := matches(heading, name); name != "" && found != nil {
		return found[0]
	}
	if column >= 0 && t.weights.weighting != Detected {
		t.warn("the heading in line %d lacks the column %q, so the weights below it may be wrong", t.here(0).line, name)
	}
	return column
}

func (t *reader) passes(cells []string) bool {
	for i, column := range t.where {
		cell := cellAt(cells, column)
		plain := respell(cell)
		if !slices.ContainsFunc(t.Where[i].Values, func(value string) bool { return value == cell || value == plain }) {
			t.selection.refused = cell
			return false
		}
	}
	return true
}

// respell undoes what programs do to a cell when they save it again: TRUE for true,
// 200.0 for 200, accents apart from their letters.
func respell(cell string) string {
	if i := strings.IndexAny(cell, ".,"); i > 0 && len(cell)-i != len(",000") && isDigits(cell[:i]) && strings.Trim(cell[i+1:], "0") == "" {
		return cell[:i]
	}
	if strings.EqualFold(cell, "true") || strings.EqualFold(cell, "false") {
		return strings.ToLower(cell)
	}
	return norm.NFC.String(cell)
}

// isLost tells whether a row has no value: its cell is missing, has no digit, as in "lost"
// and "-", or is a spreadsheet's #DIV/0!. A 0 is none either where the row has a gap in
// another column that holds numbers: some tools write what was lost in this way.
func (t *reader) isLost(cells []string) bool {
	cell, s := cellAt(cells, t.value), &t.selection
	if t.weights.weighting > Unweighted && infinite.MatchString(cell) {
		return false
	}
	if !hasDigit(cell) || cell[0] == '#' && strings.HasSuffix(cell, "!") || t.Failed != "" && slices.Contains([]string{"", "NA", "N/A", "#N/A", "NaN", "NULL"}, cellAt(cells, t.failed)) {
		return true
	}
	zero := !t.Series && strings.Trim(cell, "0.,") == ""
	if s.numbers == nil {
		crossedOut := func(cell string) bool { return len(cell) > 2 && strings.Trim(cell, "X") == "" }
		if zero { // no row has shown yet where numbers belong
			return slices.ContainsFunc(cells, crossedOut)
		}
		for _, cell := range cells {
			if t.records.cells.Comma != ',' {
				cell = strings.ReplaceAll(cell, ",", ".")
			}
			s.numbers = append(s.numbers, hasDigit(cell) && strings.Trim(cell, "+-.0123456789eE") == "")
		}
	}
	for i := 0; zero && i < min(len(cells), len(s.numbers)); i++ {
		if s.numbers[i] && !hasDigit(cells[i]) {
			return true
		}
	}
	return false
}

func (t *reader) row(cells []string) row {
	r := row{at: t.here(t.value), cell: cells[t.value], unit: t.unitIn(cells), disk: t.diskOf(cells), label: cellAt(cells, t.label)}
	r.count, r.rank = cellAt(cells, t.weights.count), cellAt(cells, t.weights.rank)
	if err := t.readNumber(&r); err != nil {
		r.wrong = t.errorf(r.at, "%v; correct the cell, or empty it to leave the row out", err)
	} else if t.Failed != "" {
		var known bool
		if r.failed, known = hasFailed(cells[t.failed]); !known {
			r.wrong = t.errorf(t.here(t.failed), "%.40q does not say whether the disk has failed: write 1 or 0, yes or no, true or false", cells[t.failed])
		}
	}
	return r
}

// readNumber reads the cell of a row as a rate, a quantity or a range, whichever the table may have.
func (t *reader) readNumber(r *row) (err error) {
	if t.Series {
		if n, per, ok := t.suffixes.splitRate(r.cell); ok {
			r.number, r.per = n, cmp.Or(per, t.per)
			return nil
		} else if n.with("") != "" && !isQuantity(r.cell) {
			return fmt.Errorf("%.40q is not a rate, such as 80, 1.2K or 80 req/s", r.cell)
		}
	}
	r.number, err = parseNumeral(r.cell)
	// Among samples, <1 is a damaged value.
	if w := &t.weights; err != nil && w.count >= 0 && (w.weighting > Unweighted || w.alone && between.MatchString(r.cell) && t.totals.last == nil) && r.readRange() {
		return nil
	}
	return err
}

// noticeShapes tells of rows that were read, but may not belong to the table as they are.
func (t *reader) noticeShapes() {
	if short := t.selection.short; short.n > 0 {
		t.warn("read, but shorter than the heading: %v; check whether it is cut off, or has another separator", short)
	}
	if strange := t.selection.strange; strange.n > 0 {
		t.warn("another table may begin in %v; its rows are read as part of the first, so remove them", strange)
	}
}

// checkMetric notices a column with values of several sorts. k6 writes times, bytes and
// counters into one, and tells them apart by metric_name.
func (t *reader) checkMetric(cells []string) error {
	column, first := t.metric, t.selection.metric
	metric := cellAt(cells, column)
	if first == "" {
		t.selection.metric = metric
	}
	if first == "" || metric == "" || metric == first {
		return nil
	}
	const mixed = "rows with %.40q and %.40q in the column %q are mixed: %s"
	t.metric = -1
	if name := t.heading[column]; fold(name) != "metricname" {
		t.warn(mixed, first, metric, name, t.chooseRows(name, first))
		return nil
	}
	example := first
	if isOneOf(first, "httpreqs vus datasent") {
		example = "http_req_duration"
	}
	return t.doubt(t.here(column), mixed, first, metric, t.heading[column], t.chooseRows(t.heading[column], example))
}
