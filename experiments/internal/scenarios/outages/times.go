package outages

import (
	"errors"
	"fmt"
	"math"
	"strings"
	"time"

	"nines/experiments/internal/scenarios/curve"
	"nines/sim/dist"
)

// form is how the times of a column are written.
type form int8

const (
	unknown  form = iota // no cell has been read, except 0
	dates                // 2025-01-31 14:00
	numbers              // 90
	measured             // 90s
)

// reading is a cell in the two ways in which it may be meant: with the month or the day first, or with
// a decimal point or comma. Dates and measured times are microseconds, which a float64 holds exactly.
// A reading that is impossible is NaN.
type reading [2]float64

// witness is a cell that a message names.
type witness struct {
	line int // 0 for a key of the scenario
	text string
}

func (w witness) String() string {
	if w.line == 0 {
		return fmt.Sprintf("%.40q", w.text)
	}
	return fmt.Sprintf("%.40q in line %d", w.text, w.line)
}

// ambiguity finds out which of two readings a log means. One holds for all of it.
type ambiguity struct {
	only    [2]witness // the first cells that can be read in only one way
	differs witness    // the first cell whose readings are both possible, and differ
}

func (a *ambiguity) note(r reading, line int, text string) {
	var w *witness
	switch {
	case r[0] == r[1]:
		return
	case math.IsNaN(r[1]):
		w = &a.only[0]
	case math.IsNaN(r[0]):
		w = &a.only[1]
	default:
		w = &a.differs
	}
	if w.text == "" {
		*w = witness{line, strings.Clone(text)}
	}
}

// settle returns which reading is meant. doubt says what may differ, and fix what the user can do about it.
func (a *ambiguity) settle(doubt, fix string) (way int, err error) {
	switch first, second := a.only[0], a.only[1]; {
	case first.text != "" && second.text != "":
		return 0, lineError{max(first.line, second.line), fmt.Sprintf("%v and %v are written in different ways: write all values in one way", first, second)}
	case second.text != "":
		return 1, nil
	case first.text == "" && a.differs.text != "":
		return 0, lineError{a.differs.line, fmt.Sprintf("in %.40q %s, and no other row shows which: %s", a.differs.text, doubt, fix)}
	}
	return 0, nil
}

// notation is what the columns of a log share.
type notation struct {
	calendar       curve.Calendar
	order          string // Options.Dates
	dates, decimal ambiguity
	zoned, local   witness // the first dates with a zone and without one

	dateWay, decimalWay int // once they are settled
}

// settle decides between the readings, when all cells have been read.
func (n *notation) settle() (err error) {
	n.dateWay, err = n.dates.settle("the day or the month may come first", "add `dates: day-first` or `dates: month-first`")
	if err != nil {
		return err
	}
	n.decimalWay, err = n.decimal.settle("the mark may separate thousands or decimals", `add decimal: "." or decimal: ","`)
	return err
}

// date reads a cell as a date. ok is false if it is none.
func (n *notation) date(line int, text string) (r reading, ok bool) {
	d := n.calendar.Read(text)
	r = reading{math.NaN(), math.NaN()}
	if d.IsMonthFirst && (n.order != DayFirst || d.IsDayFirst && d.DayFirst == d.MonthFirst) {
		r[0] = float64(d.MonthFirst.Microseconds())
	}
	if d.IsDayFirst && (n.order != MonthFirst || d.IsMonthFirst && d.DayFirst == d.MonthFirst) {
		r[1] = float64(d.DayFirst.Microseconds())
	}
	if math.IsNaN(r[0]) && math.IsNaN(r[1]) {
		return r, false
	}
	n.dates.note(r, line, text)
	first := &n.local
	if d.HasZone {
		first = &n.zoned
	}
	if first.text == "" && line > 0 {
		*first = witness{line, strings.Clone(text)}
	}
	return r, true
}

// number reads a cell as a number, or as a time with its own unit. The form is unknown if it is neither.
func (n *notation) number(column dist.Column, line int, text string) (reading, form) {
	point, comma, isDuration := column.Number(text)
	if math.IsNaN(point) && math.IsNaN(comma) {
		return reading{}, unknown
	}
	n.decimal.note(reading{point, comma}, line, text)
	if isDuration {
		return reading{point / 1e3, comma / 1e3}, measured
	}
	return reading{point, comma}, numbers
}

// scale reads times that belong together: the starts and the ends of outages, or their lengths.
type scale struct {
	*notation
	isLength bool
	hasUnit  bool // the scenario names one

	form  form
	first witness       // the cell that has decided it
	unit  time.Duration // of numbers, once it is settled
	epoch float64       // the number that means 1970
}

// read reads a cell of a column.
func (s *scale) read(column source, line int, text string) (reading, error) {
	if s.form == dates || s.first.text == "" && s.mayBeginWithDate(column, text) {
		if r, ok := s.date(line, text); ok {
			s.decide(dates, line, text)
			return r, nil
		}
	}
	r, f := s.number(column.Column, line, text)
	isClock := !s.isLength && strings.Contains(text, ":") // it has been read as a length
	switch {
	case f == unknown || s.form == dates || isClock:
		return r, s.unreadable(column, text)
	case r == reading{}: // 0 needs no unit, so it goes with both other forms
		s.decide(unknown, line, text)
		return r, nil
	case f == numbers && column.Unit != 0:
		r, f = reading{microseconds(r[0], column.Unit), microseconds(r[1], column.Unit)}, measured
	}
	s.decide(f, line, text)
	if f != s.form {
		return r, s.unreadable(column, text)
	}
	return r, nil
}

// mayBeginWithDate tells whether the first cell may be a date. If there is a unit, 20010101 is a number.
func (s *scale) mayBeginWithDate(column source, text string) bool {
	hasUnit := column.Unit != 0 || s.hasUnit
	return !s.isLength && !(hasUnit && strings.Trim(text, "0123456789") == "")
}

// decide lets a cell decide the form, unless an earlier one has.
func (s *scale) decide(f form, line int, text string) {
	if s.form == unknown {
		s.form, s.first = f, witness{line, strings.Clone(text)}
	}
}

// unreadable says what is wrong with a cell.
func (s *scale) unreadable(column source, text string) error {
	_, isTimeOfDay := curve.Clock(text)
	switch {
	case s.isLength && (s.form == unknown || isTimeOfDay):
		return fmt.Errorf("%.40q under %v is not a length of time: write 90s, 1.5h or 1:30:00", text, column)
	case isTimeOfDay:
		return fmt.Errorf("%.40q under %v is a time of day without a date: write 2025-03-31 14:00, or a time since the start such as 90s", text, column)
	case s.form == unknown && s.order == "":
		return fmt.Errorf("%.40q under %v is not a time: write 2025-03-31 14:00, 2025-03-31T14:00:00+08:00, or a number of seconds", text, column)
	case s.form == unknown:
		return fmt.Errorf("%.40q under %v is not a date that fits `dates: %s`, nor a number", text, column, s.order)
	}
	return fmt.Errorf("%.40q under %v is not a time, or is not written as %v is: write all times in one way", text, column, s.first)
}

// microseconds multiplies a number by its unit. Fractions of hours and days are never exact, so they are rounded to milliseconds.
func microseconds(x float64, unit time.Duration) float64 {
	if unit >= time.Hour {
		return math.Round(float64(x*float64(unit))/1e6) * 1e3
	}
	return float64(x*float64(unit)) / 1e3
}

// meant returns the reading that the log means.
func (s *scale) meant(r reading) float64 {
	if s.form == dates {
		return r[s.dateWay]
	}
	return r[s.decimalWay]
}

// time returns what a cell means, once the notation and the unit are settled.
func (s *scale) time(r reading) (time.Duration, error) {
	x := s.meant(r)
	if s.form == numbers {
		x = microseconds(x-s.epoch, s.unit)
	}
	if !(math.Abs(x) < math.MaxInt64/2e3) { // so that two can be added
		return 0, errors.New("a time is more than 146 years, so its unit is probably wrong: check `unit` and the heading")
	}
	return time.Duration(dist.Saturate(math.Round(x))) * time.Microsecond, nil
}
