package outages

import (
	"cmp"
	"fmt"
	"math"
	"regexp"
	"strings"
	"time"

	"nines/experiments/internal/scenarios/curve"
	"nines/sim"
)

const (
	day = 24 * time.Hour

	// A spreadsheet counts days from 1900. These are its numbers for 1970, 1990 and 2050.
	serialEpoch, serialLeast, serialMost = 25569, 32874, 54789
)

// rounded is how a spreadsheet saves a number that is too wide for its column.
var rounded = regexp.MustCompile(`^\d[.,]\d{1,5}[eE]`)

// settleUnits decides what plain numbers count, when all rows have been read.
func (r *reader) settleUnits() error {
	isUptime := r.up.index >= 0 && r.Up == "" && strings.Contains(strings.ToLower(r.up.Heading), "uptime")
	if isUptime && r.times.form != dates {
		return fmt.Errorf("%v may be how long a machine worked: if it is the end of an outage, name it with `up`", r.up)
	}
	if r.Unit != 0 && r.times.form != numbers && r.lengths.form != numbers && r.Unit != r.end().Unit {
		r.warn("no time is a plain number without a unit in its heading, so `unit: %s` is not used", sim.FormatDuration(r.Unit))
	}
	r.times.unit = r.down.Unit // from and to may be plain numbers even if no cell is
	if r.times.form == numbers {
		if err := r.settleTimeUnit(); err != nil {
			return err
		}
	}
	if r.lengths.form == numbers {
		return r.settleLengthUnit()
	}
	return nil
}

// settleTimeUnit decides what starts and ends count. Unix times and the dates of a spreadsheet are known by their size.
func (r *reader) settleTimeUnit() error {
	s := &r.times
	least, most, hasFractions := math.Inf(1), math.Inf(-1), false
	for _, row := range r.rows {
		x := s.meant(row.down)
		least, most, hasFractions = min(least, x), max(most, x), hasFractions || x != math.Trunc(x)
	}
	unix := curve.UnixUnit(least)
	isUnix := unix != 0 && unix == curve.UnixUnit(most)
	isSerial := serialLeast <= least && most <= serialMost
	isUnsaid := r.Unit == 0 || r.lengths.form == numbers // the key may be meant for the lengths
	switch {
	case isUnix && isUnsaid:
		s.unit = unix
		if rounded.MatchString(s.first.text) {
			r.warn("%v has been rounded by a spreadsheet, and may be wrong by hours; use the original file", s.first)
		}
	case isSerial && r.Unit == day:
		s.unit, s.epoch = day, serialEpoch
	case isSerial && hasFractions && isUnsaid:
		s.unit, s.epoch = day, serialEpoch
		r.warn("%v is read as the date of a spreadsheet, in days; if it is not, name its unit in the heading, as in \"down (s)\"", s.first)
	case isSerial && r.Unit == 0:
		return lineError{s.first.line, fmt.Sprintf("%.40q may be seconds or the date of a spreadsheet: add `unit: 1s` or `unit: 1d`", s.first.text)}
	default:
		s.unit = cmp.Or(r.Unit, time.Second)
		if r.Unit == 0 {
			r.warn("the times have no unit, and are read as seconds; say so with `unit: 1s`, or name another unit")
		}
	}
	return nil
}

// settleLengthUnit decides what lengths count. Beside dates, minutes are as usual as seconds and hours.
func (r *reader) settleLengthUnit() error {
	s := &r.lengths
	switch {
	case r.Unit != 0:
		s.unit = r.Unit
	case r.times.unit != 0 && r.times.epoch == 0:
		s.unit = r.times.unit
		r.warn("the lengths have no unit, and are read in that of the starts; say so with `unit: %s`, or name another unit", sim.FormatDuration(s.unit))
	default:
		return lineError{s.first.line, fmt.Sprintf("the length %.40q under %v has no unit: add `unit: 1s`, `unit: 1min` or `unit: 1h`", s.first.text, r.duration)}
	}
	return nil
}
