package dist

import (
	"cmp"
	"fmt"
	"io"
	"strings"
	"time"

	"nines/sim/internal/table"
)

const seriesRowsMax = 1 << 22

// Row is a plain number of a table, with the text of another cell in its row.
type Row struct {
	Value float64
	Label string
	Line  int64
}

// Series is the numbers of a table whose order matters, such as rates over time.
type Series struct {
	Rows     []Row
	Per      time.Duration // that they count in, if the cells or their heading say so; else 0
	Remarks  []string
	Warnings []string // those Remarks that doubt what the file means
}

// Rows returns the rows and the remarks of a Series. If label is "", the rows have none.
func (t Table) Rows(r io.Reader, label string) (rows []Row, remarks []string, err error) {
	s, err := t.Series(r, label)
	for i := 0; label == "" && i < len(s.Rows); i++ {
		s.Rows[i].Label = ""
	}
	return s.Rows, s.Remarks, err
}

// Series reads numbers such as 80, 1.2K or 80 req/s in order. label names a column that tells
// the rows apart; by default they get their first cell. A row without a value is left out with a
// warning, or is an error if label is "", because the later rows would then move up.
func (t Table) Series(r io.Reader, label string) (s Series, err error) {
	q := table.Query{File: t.File, Column: t.Column, Label: label, Decimal: t.Decimal, Where: t.filters(), Series: true}
	per := 0.0
	result, err := table.Read(r, q, func(v table.Value) error {
		if len(s.Rows) == seriesRowsMax {
			return fmt.Errorf("more than %d values: export longer steps", seriesRowsMax)
		}
		if per = cmp.Or(per, v.Per); v.Per != 0 && v.Per != per {
			v.Number = v.Number * per / v.Per
		}
		s.Rows = append(s.Rows, Row{v.Number, strings.Clone(v.Label), int64(v.Line)}) // or the whole row stays in memory
		return nil
	})
	warn := func(text string) {
		result.Remarks, result.Warnings = append(result.Remarks, text), append(result.Warnings, text)
	}
	switch {
	case err != nil:
		return Series{}, err
	case result.Durations:
		return Series{}, fmt.Errorf("%s: the values are lengths of time, not plain numbers: name another column", t.File)
	case result.FirstLost != "" && label == "":
		return Series{}, fmt.Errorf("%s: a row has no value (%s): fill it in, or name the column of times", t.File, result.FirstLost)
	case result.FirstLost != "":
		warn("rows without a value are ignored" + firstOf(result.FirstLost) + "; write 0 where nothing happened")
	case result.Lost > 0 && label == "":
		warn("empty lines are ignored; write 0 where nothing happened")
	}
	for _, remark := range result.Remarks {
		s.Remarks = append(s.Remarks, t.File+": "+remark)
	}
	for _, warning := range result.Warnings {
		s.Warnings = append(s.Warnings, t.File+": "+warning)
	}
	s.Per = time.Duration(Saturate(per))
	return s, nil
}

// Sheet says which heading a caller of [Table.Cells] looks for, and receives the columns and the rows.
type Sheet = table.Sheet

// Column is a column of a Sheet: its heading, its unit, and how its numbers are written.
type Column = table.Column

// Cells reads whole rows, for a caller that needs several columns. Of the Table it uses File, Where and
// Decimal. The warnings are those remarks that doubt what the file means; neither names the file.
func (t Table) Cells(r io.Reader, s Sheet) (remarks, warnings []string, err error) {
	result, err := table.Cells(r, table.Query{File: t.File, Decimal: t.Decimal, Where: t.filters()}, s)
	return result.Remarks, result.Warnings, err
}

func (t Table) filters() (all []table.Filter) {
	for _, f := range t.Where {
		all = append(all, table.Filter(f))
	}
	return all
}
