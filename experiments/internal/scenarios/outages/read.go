package outages

import (
	"errors"
	"fmt"
	"io"
	"math"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"nines/experiments/internal/scenarios/curve"
	"nines/sim/dist"
	"nines/sim/words"
)

const (
	// RowsMax is how many outages a file may have.
	RowsMax = 4_000_000

	nameBytesMax = 256
)

// row is an outage as it is written.
type row struct {
	down, end reading // end is its up or its duration
	line      int32
	machine   int32 // its index in reader.machines
	open      bool
}

// lineError is an error that is found after its line was read. Line 0 is none.
type lineError struct {
	line int
	text string
}

func (e lineError) Error() string { return e.text }

// reader is a log as it is being read.
type reader struct {
	Options
	layout
	notation
	times, lengths scale

	rows     []row
	machines []string
	index    map[string]int32 // in machines, of each spelling of a name
	log      Log
}

// Read reads a log. Errors begin with the file and, if they have one, with the line.
func Read(file io.Reader, o Options) (*Log, error) {
	r := &reader{Options: o, notation: notation{order: o.Dates}, index: make(map[string]int32)}
	r.times = scale{notation: &r.notation, hasUnit: o.Unit != 0}
	r.lengths = scale{notation: &r.notation, isLength: true}
	table := dist.Table{File: o.File, Where: o.Where, Decimal: o.Decimal}
	remarks, warnings, err := table.Cells(file, dist.Sheet{
		Words:     append([]string{o.Machine, o.Down, o.Up, o.Duration}, chineseWords...),
		IsHeading: r.isHeading, Bind: r.bind, Take: r.take,
	})
	if err != nil {
		return nil, err
	}
	for _, remark := range remarks {
		r.tell(remark, slices.Contains(warnings, remark))
	}
	err = r.finish()
	if wrong, ok := errors.AsType[lineError](err); ok && wrong.line > 0 {
		return nil, fmt.Errorf("%s:%d: %w", o.File, wrong.line, err)
	} else if err != nil {
		return nil, fmt.Errorf("%s: %w", o.File, err)
	}
	return new(r.log), nil // a copy, so that the rows can be freed
}

// IsLog tells whether a file has the heading of a log. It reads only the first rows.
func IsLog(file io.Reader) (is bool) {
	enough := errors.New("the heading has been read")
	r := new(reader)
	_, _, _ = dist.Table{}.Cells(file, dist.Sheet{Words: chineseWords, IsHeading: r.isHeading, Bind: func(columns []dist.Column) error {
		is = r.isHeading(columns)
		return enough
	}})
	return is
}

// tell adds a remark to the log, unless it is empty.
func (r *reader) tell(text string, isWarning bool) {
	if text == "" {
		return
	}
	text = r.File + ": " + text
	r.log.Remarks = words.Once(r.log.Remarks, text)
	if isWarning {
		r.log.Warnings = words.Once(r.log.Warnings, text)
	}
}

func (r *reader) remark(format string, values ...any) { r.tell(fmt.Sprintf(format, values...), false) }
func (r *reader) warn(format string, values ...any)   { r.tell(fmt.Sprintf(format, values...), true) }

// isHeading tells whether a row names all columns. Any row has a "column 2", but in a heading it holds no time.
func (r *reader) isHeading(columns []dist.Column) bool {
	l, err := findLayout(columns, r.Options)
	if err != nil || isHeadless(columns) {
		return false
	}
	return l.down.Heading != "" && (!strings.ContainsFunc(l.down.Heading, unicode.IsDigit) || !strings.HasPrefix(r.Down, "column "))
}

func (r *reader) bind(columns []dist.Column) error {
	l, err := findLayout(columns, r.Options)
	if err != nil {
		return err
	}
	if r.rows != nil && (l.up.index < 0) != (r.up.index < 0) {
		return errors.New("one part of the file has the ends of outages, and another their lengths: write all rows in one way")
	}
	r.layout = l
	r.tell(l.doubt, true)
	return nil
}

// take reads a row.
func (r *reader) take(line int, cells []string) (err error) {
	if len(r.rows) == RowsMax || line > math.MaxInt32 {
		return fmt.Errorf("a log may have at most %s outages: export a shorter period, or choose rows with `where`", words.Grouped(RowsMax))
	}
	next := row{line: int32(line)}
	next.machine, err = r.machineOf(cells[r.machine.index])
	if err != nil {
		return err
	}
	down, end := r.down.text(cells), r.end().text(cells)
	if down == "" {
		return fmt.Errorf("the outage has no start under %v: fill it in, or remove the row", r.down)
	}
	next.down, err = r.times.read(r.down, line, down)
	if err != nil {
		return err
	}
	next.open = meansOpen(end)
	if !next.open {
		next.end, err = r.ends().read(r.end(), line, end)
	}
	r.rows = append(r.rows, next)
	return err
}

// ends returns the scale of the column that says when an outage is over.
func (r *reader) ends() *scale {
	if r.up.index >= 0 {
		return &r.times
	}
	return &r.lengths
}

// text returns the cell of a row, after its date if that has a column of its own.
func (s source) text(cells []string) string {
	text := cells[s.index]
	if s.date < 0 {
		return text
	}
	if _, isTimeOfDay := curve.Clock(text); isTimeOfDay || text == "" {
		return strings.TrimSpace(cells[s.date] + " " + text)
	}
	return text
}

var (
	// missingWords are what people and programs write for no value.
	missingWords = strings.Fields(`- -- – — ? null nil n/a #n/a nan nat \n #ref! #value! #div/0! #name?`)
	// openWords are what else they write for an end that has not come.
	openWords = strings.Fields(`na none inf ongoing open active unresolved still-down down never 无 未恢复 未修复 至今 进行中`)
)

func isOneOf(cell string, list []string) bool {
	return slices.Contains(list, strings.ReplaceAll(strings.ToLower(cell), " ", "-"))
}

// meansOpen tells whether a cell says that an outage has no end. The error of a formula does not.
func meansOpen(cell string) bool {
	if cell != "" && unicode.IsDigit(rune(cell[0])) { // most cells
		return false
	}
	isError := strings.HasPrefix(cell, "#") && cell != "#N/A"
	return cell == "" || isOneOf(cell, openWords) || isOneOf(cell, missingWords) && !isError
}

// wholeNumber is how programs save a number again.
var wholeNumber = regexp.MustCompile(`^\d+[.,]0$`)

func (r *reader) machineOf(cell string) (int32, error) {
	if i, known := r.index[cell]; known {
		return i, nil
	}
	if cell == "" || isOneOf(cell, missingWords) {
		return 0, fmt.Errorf("the outage has no machine under %v: fill it in, or remove the row", r.machine)
	}
	if len(cell) > nameBytesMax {
		return 0, fmt.Errorf("the name of a machine may have at most %d bytes: check that %v is the right column", nameBytesMax, r.machine)
	}
	cell = strings.Clone(cell) // or the whole row stays in memory
	name := curve.Narrow(cell)
	if wholeNumber.MatchString(name) {
		name = name[:len(name)-2]
	}
	if _, known := r.index[name]; !known {
		r.index[name], r.machines = int32(len(r.machines)), append(r.machines, name)
	}
	r.index[cell] = r.index[name]
	return r.index[name], nil
}
