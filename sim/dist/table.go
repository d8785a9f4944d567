package dist

import (
	"bufio"
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"nines/sim"
	"nines/sim/words"
)

// table is a CSV file as it is being read.
type table struct {
	Table
	rows
	cells *csv.Reader
	lines lineReader

	columns       int        // of the first row; others may be shorter
	field, failed int        // the columns that are read
	unit          float64    // of bare numbers, in nanoseconds, or 0
	numbers       []bool     // by column: the first row has a number there
	dimension     Dimension  // of the values so far
	where         []int      // by filter: its column
	other         string     // a cell that a filter refused, for errors
	bins          []bin      // one for each value
	histogram     *histogram // takes them instead, if there is one
}

func (t *table) read(r io.Reader) error {
	t.lines = lineReader{r: r, left: bytesMax}
	text := bufio.NewReaderSize(&t.lines, 64<<10)
	if mark, _ := text.Peek(3); string(mark) == "\ufeff" { // spreadsheets leave it
		text.Discard(3)
	}
	t.cells = csv.NewReader(text)
	t.cells.Comment, t.cells.TrimLeadingSpace, t.cells.ReuseRecord, t.cells.FieldsPerRecord = '#', true, true, -1
	record, err := t.next()
	if err == nil {
		err = t.begin(record)
	}
	for err == nil {
		if record, err = t.next(); err == nil {
			err = t.add(record)
		}
	}
	switch {
	case err != io.EOF:
		return err
	case t.all == 0 && t.filtered > 0:
		return fmt.Errorf("%s:1:1: the filter selects none of %s; the last one has %.40q", t.File, words.Count(t.filtered, "row"), t.other)
	case t.all == t.left && t.all > 0:
		return fmt.Errorf("%s:1:1: none of %s has a value", t.File, words.Count(t.all, "row"))
	case t.all == 0:
		return fmt.Errorf("%s:1:1: there is no value", t.File)
	}
	t.all, t.left = t.all+t.lines.empty, t.left+t.lines.empty
	return nil
}

// next reads one row and words what the CSV reader finds wrong our way.
func (t *table) next() ([]string, error) {
	t.lines.left = bytesMax
	record, err := t.cells.Read()
	var wrong *csv.ParseError
	if errors.As(err, &wrong) {
		return nil, fmt.Errorf("%s:%d:%d: %w", t.File, wrong.Line, max(1, wrong.Column), wrong.Err)
	}
	if err != nil && err != io.EOF {
		return nil, fmt.Errorf("%s: %w", t.File, err)
	}
	if t.columns == 0 {
		t.columns = len(record)
	}
	if len(record) > t.columns { // 14,5 is no 14
		return nil, t.errorf(0, "%v", csv.ErrFieldCount)
	}
	return record, err
}

func (t *table) errorf(field int, format string, arguments ...any) error {
	line, column := t.cells.FieldPos(field)
	return fmt.Errorf("%s:%d:%d: %s", t.File, line, column, fmt.Sprintf(format, arguments...))
}

// begin takes the first row, as the heading or as the first value. Several
// columns need a heading. A single one has it where the first cell does not
// begin as values do, with a digit, a sign or a point: a mistyped value is no
// heading.
func (t *table) begin(record []string) error {
	if t.Unit != "" {
		unit, err := sim.ParseDuration("1" + t.Unit)
		if err != nil {
			return fmt.Errorf("%s: %q is not a unit of time: write s, ms, us, h or d", t.File, t.Unit)
		}
		t.unit = float64(unit)
	}
	if len(record) > 1 || !strings.ContainsAny(record[0][:min(1, len(record[0]))], "+-.0123456789") {
		return t.heading(record)
	}
	if t.Column != "" {
		return t.errorf(0, "there is no heading, and so no column %q", t.Column)
	}
	if t.Where != nil {
		return t.errorf(0, "there is no heading, and so no column %q", t.Where[0].Column)
	}
	return t.add(record)
}

// heading finds the columns and their unit.
func (t *table) heading(record []string) (err error) {
	names, units := make([]string, len(record)), make([]string, len(record))
	for i, cell := range record {
		names[i], units[i] = splitHeading(cell)
	}
	if t.field, err = t.find(names, t.Column); err != nil {
		return err
	}
	if t.Failed != "" {
		if t.failed, err = t.find(names, t.Failed); err != nil {
			return err
		}
	}
	t.where = make([]int, len(t.Where))
	for i, f := range t.Where {
		if t.where[i], err = t.find(names, f.Column); err != nil {
			return err
		}
	}
	if units[t.field] == "" {
		return nil
	}
	unit, err := sim.ParseDuration("1" + units[t.field])
	switch {
	case err != nil:
		return t.errorf(t.field, "the heading declares a unit: %v", err)
	case t.unit > 0 && t.unit != float64(unit):
		return t.errorf(t.field, "the heading says %s, the scenario says %s", units[t.field], t.Unit)
	}
	t.unit = float64(unit)
	return nil
}

// find returns which column has a name; "" is the only one.
func (t *table) find(names []string, name string) (field int, err error) {
	field = slices.Index(names, name)
	switch {
	case name == "" && len(names) == 1:
		return 0, nil
	case name == "":
		return 0, t.errorf(0, "there are %d columns: name one of %s", len(names), words.List(names, "or"))
	case field < 0:
		return 0, t.errorf(0, "there is no column %q%s; there is %s", name, suggest(name, names), words.List(names, "or"))
	}
	return field, nil
}

// splitHeading parts "rtt (ms)" into the name and the unit.
func splitHeading(cell string) (name, unit string) {
	cell = strings.TrimSpace(cell)
	name, rest, found := strings.Cut(cell, "(")
	if unit, closed := strings.CutSuffix(rest, ")"); found && closed {
		return strings.TrimSpace(name), strings.TrimSpace(unit)
	}
	return cell, ""
}

// add takes the value of a row, if it has one.
func (t *table) add(record []string) error {
	for i, field := range t.where {
		if t.other = ""; field < len(record) {
			t.other = strings.TrimSpace(record[field])
		}
		if !slices.Contains(t.Where[i].Values, t.other) {
			t.filtered++
			return nil
		}
	}
	if len(t.bins) == valuesMax {
		return t.errorf(0, "more than %d values", valuesMax)
	}
	t.all++
	if t.isLost(record) {
		t.left++
		return nil
	}
	value, dimension, err := t.value(strings.TrimSpace(record[t.field]))
	if err != nil {
		return t.errorf(t.field, "%v", err)
	}
	if t.dimension == Either {
		t.dimension = dimension
	}
	if dimension != t.dimension {
		return t.errorf(t.field, "%q is %s, but the values before it are %ss", record[t.field], dimension, strings.TrimPrefix(t.dimension.String(), "a "))
	}
	b, known := bin{value: value, rows: 1}, true
	if t.Failed != "" {
		b.failed, known = ends[strings.ToLower(strings.TrimSpace(record[t.failed]))]
	}
	switch {
	case !known:
		return t.errorf(t.failed, "%q does not tell whether it has failed: write 1 or 0, yes or no, true or false", record[t.failed])
	case t.histogram != nil:
		t.histogram.add(b)
	default:
		t.bins = append(t.bins, b)
	}
	return nil
}

// ends is how people write that something has failed, or has not yet.
var ends = map[string]int64{
	"1": 1, "true": 1, "yes": 1, "y": 1, "failed": 1, "dead": 1,
	"0": 0, "false": 0, "no": 0, "n": 0, "alive": 0, "ok": 0,
}

// isLost tells whether a row has no value: its cell is missing or has no digit, as
// in "lost" and "-". A 0 is none either where the row has a gap in another column
// that holds numbers: some tools write what was lost in this way.
func (t *table) isLost(record []string) bool {
	if max(t.field, t.failed) >= len(record) || !hasDigit(record[t.field]) || t.Failed != "" && strings.TrimSpace(record[t.failed]) == "" {
		return true
	}
	zero := strings.Trim(strings.TrimSpace(record[t.field]), "0.") == ""
	if t.numbers == nil {
		crossedOut := func(cell string) bool { return len(cell) > 2 && strings.Trim(cell, "X") == "" }
		if zero { // no row has shown yet where numbers belong
			return slices.ContainsFunc(record, crossedOut)
		}
		for _, cell := range record {
			t.numbers = append(t.numbers, hasDigit(cell) && isNumber(strings.TrimSpace(cell)))
		}
	}
	if !zero {
		return false
	}
	for i, cell := range record[:min(len(record), len(t.numbers))] {
		if t.numbers[i] && !hasDigit(cell) {
			return true
		}
	}
	return false
}

func hasDigit(cell string) bool { return strings.ContainsAny(cell, "0123456789") }

// value reads one cell. What carries its own unit is exact; a measured number
// under a declared unit is rounded to the nanosecond.
func (t *table) value(cell string) (float64, Dimension, error) {
	if !isNumber(cell) {
		d, err := sim.ParseDuration(cell)
		return float64(d), Time, err
	}
	x, err := strconv.ParseFloat(cell, 64)
	if err != nil {
		return 0, Number, fmt.Errorf("%q is not a number", cell)
	}
	dimension := Number
	if t.unit > 0 {
		x, dimension = math.RoundToEven(float64(x*t.unit)), Time
	}
	if !anywhere.holds(x) {
		return 0, dimension, fmt.Errorf("%s is out of range: a duration ends at %s", cell, sim.FormatDuration(time.Duration(math.MaxInt64)))
	}
	return x, dimension, nil
}
