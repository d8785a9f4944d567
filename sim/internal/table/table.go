package table

import (
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"math"
	"slices"
	"strings"

	"nines/sim/words"
)

// Query names the values of a table.
type Query struct {
	File    string   // what errors call it
	Column  string   // by its heading, or as "column 3"; "" if there is only one
	Unit    string   // of bare numbers, or ""
	Failed  string   // of lifetimes: the column that tells which of them are over
	Label   string   // a column whose text comes with each value; not with Failed
	Series  bool     // the rows are steps in time, so each counts once, and 0 is a value like any other
	Where   []Filter // a row must pass all of them
	Decimal string   // "." or ","; "" if the values are to show it
	Timed   bool     // durations are wanted, so that a heading such as rtt_ms gives a unit
	Lenient bool     // doubts are warnings

	Weighting Weighting
	Weights   string // the column of Counts or Cumulative
}

// Filter selects the rows that have one of some values in a column.
type Filter struct {
	Column string
	Values []string
}

// Value is one measurement.
type Value struct {
	Number float64 // nanoseconds, if the table holds durations
	Failed bool
	Label  string
	Line   int
	Weight float64 // how many times it counts: a whole number, at least 1
	Per    float64 // of a series: the nanoseconds that it counts in, or 0 if the file does not say
}

// Result says what became of the rows.
type Result struct {
	Durations                bool
	Weighted                 bool   // the rows were a histogram; Values still counts rows
	Values, Lost, Filtered   int64  // a lost row has no value
	FirstLost, FirstNegative string // as `line 3: "-1"`, or ""
	Remarks                  []string
	Warnings                 []string // those Remarks that doubt what the file means
}

// names returns the columns: that of the values, of failures, and of the filters.
func (q Query) names() []string {
	names := []string{q.Column}
	if q.Failed != "" {
		names = append(names, q.Failed)
	}
	if q.Label != "" {
		names = append(names, q.Label)
	}
	for _, f := range q.Where {
		names = append(names, f.Column)
	}
	return names
}

// reader is a table as it is being read.
type reader struct {
	Query
	Result
	columns
	records *records
	take    func(Value) error

	selection selection
	totals    totals
	marks     marks
	disks     disks
	weights   weights
	report    reportState
	suffixes  suffixes
}

// Read calls take for each value. Its memory is constant, except that it grows with
// the number of disks that have a serial number, and with the rows of a histogram. Errors begin with the file and,
// if they have one, with line and column.
func Read(r io.Reader, q Query, take func(Value) error) (Result, error) {
	t := &reader{Query: q, take: take, suffixes: suffixes{}, marks: marks{decimal: q.Decimal, why: "the scenario"}}
	t.disks.models, t.weights = map[string]string{}, weights{weighting: q.Weighting, count: -1, rank: -1}
	err := t.begin(r)
	for err == nil {
		var cells []string
		if cells, err = t.next(); err == nil {
			err = t.add(cells)
		}
	}
	if err == io.EOF {
		err = t.end()
	}
	return t.Result, err
}

// begin reads up to the first row.
func (t *reader) begin(r io.Reader) error {
	if t.Unit != "" && unitOf(t.Unit) == 0 {
		return fmt.Errorf("%s: %q is not a unit of time: write s, ms, us, h or d", t.File, t.Unit)
	}
	lines, s, err := t.start(r, t.names())
	if err != nil {
		return err
	}
	if r := t.reportOf(s); r != nil {
		return t.readReport(r, s, lines)
	}
	if i := slices.IndexFunc(s.lines, intervalLog.MatchString); i >= 0 && t.Weighting != Unweighted {
		const convert = "this is an interval log of HdrHistogram, whose histograms are compressed: convert it with HistogramLogProcessor -i FILE -o NAME, and read NAME.hgrm"
		if err := t.doubt(place{i + 1, 1}, convert); err != nil {
			return err
		}
	}
	l := s.layout(t.names())
	t.open(s, l, lines)
	cells, err := t.next()
	switch {
	case err != nil:
		return err
	case l.heading == nil:
		if err := t.bind(nil, len(cells)); err != nil {
			return err
		}
		return t.add(cells)
	case l.all(func(below []string) bool { return len(below) == len(cells)+1 && below[len(cells)] == "" }):
		cells = append(cells, "") // each row ends with a separator
	}
	return t.bind(cells, len(cells))
}

// start reads the first lines of a file whose heading has some words.
func (t *reader) start(r io.Reader, headings []string) (*lines, *start, error) {
	if t.Decimal != "" && t.Decimal != "." && t.Decimal != "," {
		return nil, nil, fmt.Errorf(`%s: %q is not a decimal mark: write %s or %s`, t.File, t.Decimal, t.decimalOption("."), t.decimalOption(","))
	}
	expected := slices.Clone(headings)
	for _, f := range t.Where {
		expected = append(expected, f.Values...)
	}
	lines, err := newLines(r, expected)
	if err != nil {
		return nil, nil, fmt.Errorf("%s: %w", t.File, err)
	}
	s, err := readStart(lines, t.Decimal)
	if err != nil {
		return nil, nil, fmt.Errorf("%s: %w", t.File, err)
	}
	return lines, s, nil
}

// open passes over what stands above the table.
func (t *reader) open(s *start, l layout, lines *lines) {
	t.records = newRecords(s.lines, l.separator)
	t.records.lines, t.records.above = lines, l.start
	if l.heading != nil {
		t.records.hashed = l.start + 1
	}
	isNumbered := func(cells []string) bool { return len(cells) > 1 && isComment(cells[0]) }
	if l.heading != nil && l.all(isNumbered) && (s.texts == nil || slices.Max(s.texts) <= l.start) {
		t.records.hashed = math.MaxInt // all rows are #1, #2 and so on
	}
	if l.separator == ' ' {
		t.remark("spaces are assumed to separate the columns")
	}
	isPair := func(cells []string) bool { return len(cells) == 2 && isDigits(cells[0]+cells[1]) }
	if l.heading == nil && l.separator == ',' && position(t.Column) == 0 && t.Decimal == "" && l.all(isPair) {
		t.warn(`%s is read as two columns; if it is one number, %s`, quoteLine(l.start+1, s.lines[l.start]), t.addDecimal(","))
	}
	var titles tally
	gaps := int64(0)
	for i, line := range s.lines[:l.start] {
		switch {
		case line == "" && i > 0:
			gaps++
		case isComment(line):
			t.records.comments.add(i+1, line)
		case !isBlank(line):
			titles.add(i+1, line)
		}
	}
	if titles.n > 0 {
		lines.empty = max(0, lines.empty-gaps)
		t.remark("ignored above the heading: %v", titles)
	}
}

// next reads one row, and words what the CSV reader finds wrong our way.
func (t *reader) next() ([]string, error) {
	cells, err := t.records.next()
	if t.selection.width = len(cells); err == nil || err == io.EOF {
		return cells, err
	}
	if wrong, ok := errors.AsType[*csv.ParseError](err); ok {
		if wrong.Line != wrong.StartLine {
			wrong.Column = 1
		}
		return nil, t.errorf(place{wrong.StartLine, max(1, wrong.Column)}, `%v: close the quotes, and write "" for a quote within them`, wrong.Err)
	}
	return nil, fmt.Errorf("%s: %w", t.File, err)
}

// end passes on what the steps still hold.
func (t *reader) end() error {
	for _, step := range []func() error{t.endTotals, t.assumeMark, t.endWeights, t.endDisks} {
		if err := step(); err != nil {
			return err
		}
	}
	t.noticeEncodings()
	t.noticeSum()
	t.noticeShapes()
	t.noticeComments()
	return t.checkValues()
}

func (t *reader) noticeEncodings() {
	if mixed := t.records.lines.stream.Warning; mixed != "" {
		t.warn("%s", mixed)
	}
}

func (t *reader) noticeComments() {
	if t.records.comments.n > 0 {
		t.remark("ignored as comments: %v; if a row begins with #, put its first cell in quotes", t.records.comments)
	}
}

// checkValues says why a table has given no value, if it has none.
func (t *reader) checkValues() error {
	told := strings.Join(append([]string{""}, t.Remarks...), "; ")
	switch top := (place{1, 1}); {
	case t.Values > 0:
		t.Lost += t.records.lines.empty
		return nil
	case t.Lost > 0:
		return t.errorf(top, "none of %s has a value (%s)%s", words.Count(t.Lost, "row"), t.FirstLost, told)
	case t.Filtered > 0:
		return t.errorf(top, "the filter selects none of %s; the last one has %.40q", words.Count(t.Filtered, "row"), t.selection.refused)
	default:
		return t.errorf(top, "there is no value%s", told)
	}
}

// emit hands a value to the caller.
func (t *reader) emit(at place, v Value) error {
	t.Values, v.Weight = t.Values+1, 1
	if err := t.take(v); err != nil {
		return t.errorf(at, "%v", err)
	}
	return nil
}
