package curve

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"nines/sim"
	"nines/sim/dist"
)

// Source is what a scenario says about the rows of a file.
type Source struct {
	dist.Table
	Time    string        // the column of times, or ""
	Step    time.Duration // the length of a row, or what 1 means in that column; may be 0
	Counter *bool         // the numbers are a running total; nil if the file is to show it
}

// String names the recording. It has all that Read depends on.
func (s Source) String() string {
	text := fmt.Sprintf("curve%s, time %q, step %s", strings.TrimPrefix(s.Table.String(), "empirical"), s.Time, sim.FormatDuration(s.Step))
	if s.Counter != nil {
		text += fmt.Sprint(", counter ", *s.Counter)
	}
	return text
}

// Recording is the table of a file, whose rates are still in the file's unit.
type Recording struct {
	Table
	Per      time.Duration // that unit, or 0 if the file does not say
	Warnings []string
}

// Read puts the rows of a file on a time line.
func (s Source) Read(series dist.Series) (r Recording, err error) {
	rows := series.Rows
	if i := slices.IndexFunc(rows, func(r dist.Row) bool { return r.Value < 0 }); i >= 0 {
		return r, fmt.Errorf("%s:%d: the rate %g is negative", s.File, rows[i].Line, rows[i].Value)
	}
	r.Per, r.Warnings = series.Per, series.Warnings
	var warnings []string
	if s.Time == "" {
		r.Table, warnings, err = s.untimed(rows)
	} else {
		r.Table, warnings, err = Timed(rows, s.Time, s.Step)
	}
	if err != nil {
		return r, fmt.Errorf("%s:%w", s.File, err)
	}
	isCounter, doubt := s.isCounter(r)
	if warnings = append(warnings, doubt); isCounter {
		if len(rows) < 2 {
			return r, fmt.Errorf("%s: a counter needs at least two rows", s.File)
		}
		warnings = append(warnings, r.differentiate())
	}
	for _, warning := range warnings {
		if warning != "" {
			r.Warnings = append(r.Warnings, s.File+": "+warning)
		}
	}
	return r, nil
}

// untimed lets the rows last equally long, in the order of the file.
func (s Source) untimed(rows []dist.Row) (t Table, warnings []string, err error) {
	if float64(s.Step)*float64(len(rows)) > 1<<62 {
		return t, nil, fmt.Errorf("%d: a curve must end within 100 years", rows[len(rows)-1].Line)
	}
	for _, r := range rows {
		t.Rates = append(t.Rates, r.Value)
	}
	if s.Step == 0 && len(rows) != 24 {
		warnings = append(warnings, fmt.Sprintf("its %d rates are assumed to cover one day; if they do not, set `step` or `time`", len(rows)))
	}
	if timed, _, err := Timed(rows, "", 0); err == nil && (!slices.Equal(timed.Rates, t.Rates) || timed.gap(20) != "") {
		warnings = append(warnings, "the rows are used in file order, but the times in the first column have gaps or are out of order; to use these times, name the column with `time`")
	}
	return Even(t.Rates, cmp.Or(s.Step, day/time.Duration(len(rows)))), warnings, nil
}

var (
	counterName = regexp.MustCompile(`(?i)_total\b|_(?:seconds|duration)_count\b|counter\b|cumul|kumul|running.total|total request count|累[计积計]`)
	derivedName = regexp.MustCompile(`(?i)(?:rate|increase|delta|derivative|difference)\(|(?:^|[^a-z])(?:rate|throughput)(?:$|[ _](?:total|all)$)`)
)

// isCounter tells whether the numbers are a running total. That takes its name and its
// shape, because the rates of a load test only rise too.
func (s Source) isCounter(r Recording) (is bool, doubt string) {
	if s.Counter != nil || r.Per != 0 || derivedName.MatchString(s.Column) {
		return s.Counter != nil && *s.Counter, ""
	}
	rises, resets, halvings, falls := 0, 0, 0, 0
	for i, x := range r.Rates[1:] {
		switch before := r.Rates[i]; {
		case x > before:
			rises++
		case x < before/4:
			resets++
		case x < before/2: // a rate may do so too
			halvings++
		case x < before: // one of several processes may have begun again
			falls++
		}
	}
	switch named, rising := counterName.MatchString(s.Column), rises > 2*(resets+halvings)+20*falls; {
	case named && rising && rises >= 3+20*halvings:
		return true, "the numbers look like a running total, so their increase is used as the rate; set `counter: true` to confirm, or `counter: false` if they are rates"
	case named, rising && rises >= 3, rises == 2 && len(r.Rates) == 3:
		return false, "the numbers are read as rates, but may be a running total; set `counter: true` if they are a total, or else `counter: false`"
	}
	return false, ""
}

// differentiate turns a running total into its increase in a second. It returns a warning, or "".
func (r *Recording) differentiate() (warning string) {
	totals, n := r.Rates, len(r.Rates)-1
	seconds := func(i int) float64 { return (r.Times[i+1] - r.Times[i]).Seconds() }
	rates := make([]float64, n)
	for i := range rates {
		rates[i] = (totals[i+1] - totals[i]) / seconds(i)
	}
	highest, before := slices.Max(rates), 0.0
	for i := range rates {
		// After a reset it has counted from 0, unless it is a sum of which only a part was reset.
		if rates[i] < 0 {
			if rates[i] = totals[i+1] / seconds(i); rates[i] > 2*highest {
				rates[i] = before
				warning = cmp.Or(warning, fmt.Sprintf("the total falls from %.15g to %.15g, which is too high for a counter reset; the previous rate is used for that step", totals[i], totals[i+1]))
			}
		}
		before = rates[i]
	}
	r.Rates, r.Times, r.Length, r.Per = rates, r.Times[:n], r.Times[n], time.Second
	return warning
}
