package table

import (
	"fmt"
	"strings"
)

const waitingMax = 4096

// marks finds out the decimal mark of a column. Rows from the first 1,234 on wait for
// a value such as 12,5 or 1,234.5 that can be read in only one way.
type marks struct {
	decimal string // "" while it is not known
	why     string // what has decided it
	waiting []row
	whole   bool // some value has no mark
	told    bool
}

func markName(mark string) string {
	if mark == "," {
		return "comma"
	}
	return "point"
}

// queue converts a row as soon as the decimal mark is known or does not matter.
func (t *reader) queue(r row) error {
	m, n := &t.marks, r.number
	if r.wrong != nil {
		return r.wrong
	}
	m.whole = m.whole || !r.open && n.point == n.comma && n.point != "0" && n.point[0] != '-'
	if m.decimal != "" || n.point == n.comma && m.waiting == nil {
		return t.convert(r)
	}
	switch m.waiting = append(m.waiting, r); {
	case n.comma == "":
		return t.settleMark(".", r)
	case n.point == "":
		if t.width == 1 { // they could be two columns below a title
			t.warn("%s is read as one number with a decimal comma", quoteLine(r.at.line, r.cell))
		}
		return t.settleMark(",", r)
	case len(m.waiting) == waitingMax:
		return t.assumeMark()
	}
	return nil
}

// assumeMark decides where no value does. It needs two signs that agree: the separator,
// and whether all values have three decimals or some have none.
func (t *reader) assumeMark() error {
	m := &t.marks
	if m.waiting == nil {
		return nil
	}
	r, separator, mark := m.waiting[0], t.records.cells.Comma, "."
	switch hasPoint := strings.Contains(r.number.point, "."); {
	case hasPoint && (separator == ',' || t.width == 1 && !m.whole):
		return t.settleMark(".", r)
	case hasPoint && (t.width == 1 || !m.whole), separator == ',' && m.whole:
	case separator == ';' && !m.whole:
		mark = ","
	default:
		return t.errorf(r.at, `%q is ambiguous, because the mark may separate thousands or decimals: %s if it is %s, or %s if it is %s`,
			r.cell, t.addDecimal("."), r.number.point, t.decimalOption(","), r.number.comma)
	}
	m.told = true
	t.warn("%s is read as %s, but no value shows which mark separates thousands and which decimals; say so with %s or %s",
		quoteLine(r.at.line, r.cell), r.number.with(mark), t.decimalOption("."), t.decimalOption(","))
	return t.settleMark(mark, r)
}

func (t *reader) settleMark(mark string, because row) error {
	m := &t.marks
	m.decimal, m.why = mark, fmt.Sprintf("%.40q in line %d", because.cell, because.at.line)
	for _, r := range m.waiting {
		if err := t.convert(r); err != nil {
			return err
		}
	}
	m.waiting = nil
	return nil
}

// convert makes the value of a row and passes it on.
func (t *reader) convert(r row) error {
	m, n := &t.marks, r.number
	switch number := n.with(m.decimal); {
	case r.open && n.with("") == "" && t.weights.weighting == Unweighted:
		t.Lost++
		return nil
	case r.open && n.with("") == "":
		return t.hold(r, 0)
	case number == "":
		return t.errorf(r.at, "%.40q does not fit the decimal %s of %s: write all values in one way", r.cell, markName(m.decimal), m.why)
	case !m.told && t.Decimal == "" && len(number) < max(len(n.point), len(n.comma)):
		m.told = true
		t.remark("%s is read as %s, with a thousands mark, because %s has a decimal %s", quoteLine(r.at.line, r.cell), number, m.why, markName(m.decimal))
	}
	x, isDuration, err := n.value(m.decimal, r.unit)
	if t.totals.count == 0 {
		t.Durations = isDuration
	}
	switch {
	case err != nil:
		return t.errorf(r.at, "%v", err)
	case isDuration && !t.Durations:
		return t.errorf(r.at, "%.40q is a duration, but the values before it are plain numbers: name their unit in the scenario", r.cell)
	case !isDuration && t.Durations:
		return t.errorf(r.at, "%.40q is a plain number, but the values before it are durations: name its unit in the scenario", r.cell)
	case x < 0 && t.Failed != "":
		return t.errorf(r.at, "a lifetime of %.40q is negative: correct the cell, or empty it to leave the row out", r.cell)
	case x < 0 && t.FirstNegative == "":
		t.FirstNegative = quoteLine(r.at.line, r.cell)
	case isDuration && x > 1e18 && x < 2.5e18 && t.totals.count == 0 && t.Failed == "":
		t.warn("%s is more than 30 years, and may be a date: name a column of durations", quoteLine(r.at.line, r.cell))
	}
	if t.totals.add(r, x); r.disk != "" || t.disks.all != nil {
		t.disks.add(r, x)
		return nil
	}
	if t.weights.weighting != Unweighted {
		return t.hold(r, x)
	}
	return t.emit(r.at, Value{Number: x, Failed: r.failed, Label: r.label, Line: r.at.line, Per: r.per})
}
