package outages

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"nines/sim"
	"nines/sim/dist"
)

// The values of Options.Dates.
const (
	DayFirst   = "day-first"
	MonthFirst = "month-first"
)

// Options is what a scenario says about a log. All fields may be zero.
type Options struct {
	File  string // what errors and remarks call it
	Fleet int64  // how many machines were watched, including those that never failed

	// The columns, by their headings or as "column 2". By default they are found by their usual names.
	Machine, Down, Up, Duration string

	Unit    time.Duration // of plain numbers whose heading names none
	Dates   string        // DayFirst or MonthFirst
	Decimal string        // "." or ","
	Where   []dist.Filter // a row must pass all of them

	// From and To are the watched period. They are written as the times of the log are.
	From, To string
}

// String names the log. It has all that Read depends on.
func (o Options) String() string {
	parts := []string{strconv.Quote(o.File)}
	for _, key := range [][2]string{
		{"machine", o.Machine}, {"down", o.Down}, {"up", o.Up}, {"duration", o.Duration},
		{"dates", o.Dates}, {"decimal", o.Decimal}, {"from", o.From}, {"to", o.To},
	} {
		if key[1] != "" {
			parts = append(parts, fmt.Sprintf("%s %q", key[0], key[1]))
		}
	}
	if o.Unit != 0 {
		parts = append(parts, "unit "+sim.FormatDuration(o.Unit))
	}
	for _, f := range o.Where {
		parts = append(parts, fmt.Sprintf("where %q %q", f.Column, f.Values))
	}
	if o.Fleet != 0 {
		parts = append(parts, fmt.Sprint("fleet ", o.Fleet))
	}
	return "outages(" + strings.Join(parts, ", ") + ")"
}
