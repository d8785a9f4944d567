package table

import (
	"fmt"
	"strings"

	"nines/sim/words"
)

const remarksMax = 32 // each heading of a joined file may bring its own

type place struct{ line, column int }

// here returns the place of a cell in the row that was just read.
func (t *reader) here(column int) (at place) {
	if t.report.line > 0 {
		return place{t.report.line, 1}
	}
	at.line, at.column = t.records.cells.FieldPos(min(column, t.selection.width-1))
	return at
}

// text returns a row much as it was written.
func (t *reader) text(cells []string) string {
	return strings.Join(cells, string(t.records.cells.Comma))
}

func (t *reader) errorf(at place, format string, arguments ...any) error {
	return fmt.Errorf("%s:%d:%d: %s", t.File, at.line, at.column, fmt.Sprintf(format, arguments...))
}

func (t *reader) remark(format string, arguments ...any) {
	if len(t.Remarks) < remarksMax {
		t.Remarks = words.Once(t.Remarks, fmt.Sprintf(format, arguments...))
	}
}

// warn is a remark that the file may mean something else than what was read.
func (t *reader) warn(format string, arguments ...any) {
	if text := fmt.Sprintf(format, arguments...); len(t.Warnings) < remarksMax {
		t.Remarks, t.Warnings = words.Once(t.Remarks, text), words.Once(t.Warnings, text)
	}
}

// doubt is errorf, or a warning if the query is lenient.
func (t *reader) doubt(at place, format string, arguments ...any) error {
	if !t.Lenient {
		return t.errorf(at, format, arguments...)
	}
	t.warn("line %d: %s", at.line, fmt.Sprintf(format, arguments...))
	return nil
}

// format prints a value for a remark.
func (t *reader) format(x float64) string {
	switch {
	case !t.Durations:
		return fmt.Sprintf("%.3g", x)
	case x < 999e6:
		return fmt.Sprintf("%.3g ms", x/1e6)
	case x < 999e9:
		return fmt.Sprintf("%.3g s", x/1e9)
	}
	return fmt.Sprintf("%.1f h", x/3600e9)
}

func quoteLine(line int, text string) string { return fmt.Sprintf("line %d: %.40q", line, text) }

// tally counts lines of one sort, and remembers the first.
type tally struct {
	n     int64
	first string
}

func (c *tally) add(line int, text string) {
	if c.n++; c.n == 1 {
		c.first = quoteLine(line, text)
	}
}

func (c tally) String() string {
	if c.n == 1 {
		return c.first
	}
	return fmt.Sprintf("%s and %d more", c.first, c.n-1)
}
