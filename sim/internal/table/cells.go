package table

import (
	"fmt"
	"io"
	"math"
	"slices"
	"strings"
	"time"
)

// Column is one column of a table that is read by Cells.
type Column struct {
	Heading string        // as it is written; "" if the table has none
	Name    string        // the heading in lower case, without blanks, marks and unit: "starttime"
	Unit    time.Duration // that the heading names, or 0

	index     int
	decimal   string // the mark that the query names
	hasCommas bool   // commas separate the cells
}

// Is tells whether a user means this column by a name, such as "rtt" or "column 2".
func (c Column) Is(name string) bool {
	return position(name) == c.index || c.Heading != "" && matches([]string{c.Heading}, name) != nil
}

// Number reads a cell in both ways, with a decimal point and with a decimal comma. A reading that is
// impossible is NaN. A cell that has its own unit, such as 90s or 0:01:30, is a duration in nanoseconds.
func (c Column) Number(cell string) (point, comma float64, isDuration bool) {
	n, ok := splitNumeral(cell)
	if !ok { // 2h 30m
		n, ok = splitNumeral(strings.ReplaceAll(cell, " ", ""))
		ok = ok && n.unit != ""
	}
	read := func(mark string) float64 {
		if !ok || n.with(mark) == "" || c.decimal != "" && mark != c.decimal {
			return math.NaN()
		}
		x, _, err := n.value(mark, 0)
		if err != nil {
			return math.NaN()
		}
		return x
	}
	switch isDuration = n.unit != ""; {
	case c.decimal == "" && n.point == n.comma:
		point = read(".")
		return point, point, isDuration
	case c.decimal == "" && c.hasCommas && strings.Contains(n.point, "."):
		return read("."), math.NaN(), isDuration
	}
	return read("."), read(","), isDuration
}

// Sheet says what a caller of Cells looks for, and receives the rows.
type Sheet struct {
	Words     []string            // that the heading may have; they show the encoding
	IsHeading func([]Column) bool // whether a row names the columns that the caller needs

	// Bind gets the columns before the first row, and again where a joined file begins. If no row
	// passes IsHeading, they are those of the likeliest heading, or have none.
	Bind func([]Column) error
	Take func(line int, cells []string) error // gets a cell for each column, and must not keep the slice
}

// sheetReader is a table of which whole rows are wanted.
type sheetReader struct {
	*reader
	Sheet
	bound []Column
	last  int         // how many cells of the last ordinary row were filled
	held  []heldCells // rows that are footers, unless an ordinary row follows
}

type heldCells struct {
	line    int
	cells   []string
	isTotal bool
}

// Cells reads the rows of a table that pass the filters of a query, which names no column. It leaves out
// titles, comments, empty rows and footers. Errors begin with the file and, if they have one, the line.
func Cells(r io.Reader, q Query, s Sheet) (Result, error) {
	q.Series = true // its options are keys, as those of a curve are
	t := &sheetReader{reader: &reader{Query: q}, Sheet: s}
	err := t.begin(r)
	for err == nil {
		var cells []string
		cells, err = t.next()
		if err == nil {
			err = t.add(cells)
		}
	}
	if err == io.EOF {
		err = t.end()
	}
	return t.Result, err
}

// begin reads up to the first row.
func (t *sheetReader) begin(r io.Reader) error {
	lines, s, err := t.start(r, slices.Concat(t.Words, t.names()))
	if err != nil {
		return err
	}
	l := s.accepted(func(cells []string) bool { return t.IsHeading(t.describe(cells)) })
	t.open(s, l, lines)
	cells, err := t.next()
	switch {
	case err != nil:
		return err
	case l.heading != nil:
		return t.bind(cells)
	}
	if err := t.bind(make([]string, len(cells))); err != nil {
		return err
	}
	return t.add(cells)
}

// accepted finds the table under the first heading that passes a test. If there is none, it returns the likeliest.
func (s *start) accepted(isHeading func(cells []string) bool) layout {
	spaced := *s
	spaced.separators = " " // the last resort, because cells have blanks too
	for _, line := range slices.Concat(s.texts, s.comments) {
		if l := s.split(line, isHeading); l.heading != nil {
			return l
		}
		l := spaced.split(line, isHeading)
		fits := func(cells []string) bool { return len(cells) == len(l.heading) }
		if !strings.ContainsAny(s.lines[line], separators) && l.all(fits) {
			return l
		}
	}
	l := s.widest()
	if slices.ContainsFunc(l.heading, beginsAsNumber) {
		l.heading = nil
	}
	return l
}

// describe takes the cells of a row as headings.
func (t *sheetReader) describe(cells []string) []Column {
	all := make([]Column, len(cells))
	for i, cell := range cells {
		h := parseHeading(cell)
		all[i] = Column{Heading: cell, Name: fold(h.name), Unit: durationOf(h.unit), index: i, decimal: t.Decimal}
		all[i].hasCommas = t.records != nil && t.records.cells.Comma == ','
	}
	return all
}

// bind finds the columns in the row that was just read.
func (t *sheetReader) bind(heading []string) error {
	t.columns = columns{heading: slices.Clone(heading), width: len(heading)}
	t.bound, t.selection.begun = t.describe(heading), false
	for _, f := range t.Where {
		column, err := t.find(f.Column)
		if err != nil {
			return err
		}
		t.where = append(t.where, column)
	}
	return t.inLine(t.here(0).line, t.Bind(t.bound))
}

// inLine gives the caller's error a place.
func (t *sheetReader) inLine(line int, err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("%s:%d: %w", t.File, line, err)
}

// add passes a row on, unless it is a heading or may be a footer.
func (t *sheetReader) add(cells []string) error {
	if filled(cells) == 0 || isRule(cells) {
		return nil
	}
	line, hasDigits := t.here(0).line, slices.ContainsFunc(cells, hasDigit)
	switch {
	case slices.Equal(cells, t.heading), !hasDigits && t.IsHeading(t.describe(cells)):
		return t.bind(cells)
	case !hasDigits && !t.selection.begun && t.readUnits(cells):
		return t.inLine(line, t.Bind(t.bound))
	}
	t.selection.begun = true
	isLabel, isTotal := classify(cells[slices.IndexFunc(cells, func(cell string) bool { return cell != "" })])
	mayBeFooter := isTotal || filled(cells) == 1 || filled(cells) < t.last && (isLabel || t.records.afterGap && !hasDigits)
	if mayBeFooter && len(t.held) < heldMax {
		t.held = append(t.held, heldCells{line, slices.Clone(cells), isTotal})
		return nil
	}
	for _, h := range t.held {
		if h.isTotal {
			return t.errorf(place{h.line, 1}, "%.40q looks like a total among the measurements: remove such rows", t.text(h.cells))
		}
		if err := t.pass(h.line, h.cells); err != nil {
			return err
		}
	}
	t.held, t.last = nil, filled(cells)
	return t.pass(line, cells)
}

// isRule tells whether a row is a line drawn under the heading, as databases and Markdown print it.
func isRule(cells []string) bool {
	return !slices.ContainsFunc(cells, func(cell string) bool { return strings.Trim(cell, "-+=: ") != "" })
}

// readUnits reads a row of units right below the heading, and tells whether it is one.
func (t *sheetReader) readUnits(cells []string) (is bool) {
	for i := range min(len(cells), len(t.bound)) {
		if unit := unitOf(strings.Trim(cells[i], "()[] ")); unit > 0 {
			t.bound[i].Unit, is = durationOf(unit), true
		}
	}
	return is
}

// pass hands a row to the caller, if the filters select it.
func (t *sheetReader) pass(line int, cells []string) error {
	switch at := (place{line, 1}); {
	case len(cells) > t.width && filled(cells[t.width:]) > 0:
		return t.errorf(at, "wrong number of fields: %.40q has %d, not %d: put a cell that has a separator, such as a decimal comma, in quotes", t.text(cells), len(cells), t.width)
	case t.records.cells.Comma == ' ' && len(cells) < t.width:
		return t.errorf(at, "%.40q lacks a cell, and spaces do not show which: write - in its place", t.text(cells))
	case !t.passes(cells):
		t.Filtered++
		return nil
	}
	for len(cells) < t.width {
		cells = append(cells, "")
	}
	t.Values++
	return t.inLine(line, t.Take(line, cells))
}

// end tells what was left out.
func (t *sheetReader) end() error {
	var footers tally
	for _, h := range t.held {
		footers.add(h.line, t.text(h.cells))
	}
	if footers.n > 0 {
		t.remark("ignored as a total or footer: %v", footers)
	}
	t.noticeEncodings()
	t.noticeComments()
	return t.checkValues()
}

// durationOf converts the nanoseconds of a unit.
func durationOf(unit float64) time.Duration {
	//nines:allow convert a unit is a whole number of nanoseconds, up to a year
	return time.Duration(unit)
}
