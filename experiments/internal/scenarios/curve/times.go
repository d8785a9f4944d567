package curve

import (
	"cmp"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"nines/sim"
	"nines/sim/dist"
)

const (
	century = 36500 * day
	unixMax = 2e9 * time.Second // in 2033; the digits of a date look like a later Unix time
)

// stamp is the time of a row.
type stamp struct {
	dist.Row
	at    time.Duration // since any instant that all rows share
	clock time.Duration // its time of day
}

// form is one way to write times.
type form struct {
	read  func(text string) (at, clock time.Duration, ok bool)
	cycle time.Duration // a day if it tells no day, a year if it tells no year, or else 0
}

// Timed returns the table of rows whose labels are times: dates, times of day, Unix times, lengths
// of time, or numbers of a unit. heading is the name of their column; it may tell the unit, if
// that is 0. The last rate lasts as long as the one before it. Errors begin with a line number.
// A warning may be empty.
func Timed(rows []dist.Row, heading string, unit time.Duration) (t Table, warnings []string, err error) {
	if len(rows) < 2 {
		return t, nil, fmt.Errorf("%d: a curve needs at least two rows", rows[0].Line)
	}
	rows = slices.Clone(rows)
	for i := range rows {
		rows[i].Label = plain(rows[i].Label)
	}
	var found []Table
	furthest, yearless, gapFactor := 0, false, time.Duration(20)
	for _, f := range forms(rows, cmp.Or(unit, unitIn(heading))) {
		stamps := f.all(rows)
		if furthest = max(furthest, len(stamps)); len(stamps) < len(rows) {
			continue
		}
		if f.cycle == day && !slices.IsSortedFunc(stamps, func(a, b stamp) int { return cmp.Compare(a.at, b.at) }) {
			gapFactor = 5 // the order is a guess, and a wrong one leaves a gap
		}
		if t, err = f.table(stamps); err != nil {
			return t, nil, err
		}
		if number.MatchString(rows[0].Label) && stamps[0].at > unixMax {
			warnings = append(warnings, fmt.Sprintf("%.40q is read as a time in the year %d; if it is another date, write it as 2025-03-31 14:00", stamps[0].Label, time.Unix(0, int64(stamps[0].at)).UTC().Year()))
		}
		if f.cycle == day && len(rows) == 2 && t.Times[1] > day/2 {
			warnings = append(warnings, "two times of day do not show which comes first; add the dates")
		}
		if f.cycle == day && t.mayBeOneDay() {
			warnings = append(warnings, "the times of day are taken to be more than a day apart; sort them if they belong to one day, or else add the dates")
		}
		found, yearless = append(found, t), f.cycle > day
	}
	if yearless && len(found) > 1 { // the wrong order makes months of days
		if found[1].Length < found[0].Length {
			found[0], warnings = found[1], append(warnings, fmt.Sprintf("in %.40q the day is taken to come first; write dates as 2025-03-31", rows[0].Label))
		}
		found = found[:1]
	}
	switch r := rows[min(furthest, len(rows)-1)]; {
	case found == nil && furthest == 0 && number.MatchString(r.Label):
		return t, nil, fmt.Errorf("%d: the time %.40q has no unit: set the unit with `step`, as in step: 1h, or step: 1d for the dates of a spreadsheet", r.Line, r.Label)
	case found == nil:
		return t, nil, fmt.Errorf("%d: %.40q is not a time, or not in the format of the times above it: write 2025-03-31 14:00, 14:00 or 90s", r.Line, r.Label)
	case len(found) > 1 && !(slices.Equal(found[0].Times, found[1].Times) && slices.Equal(found[0].Rates, found[1].Rates)):
		return t, nil, fmt.Errorf("%d: in %.40q the day or the month may come first: write dates as 2025-03-31", r.Line, r.Label)
	}
	return found[0], append(warnings, found[0].gap(gapFactor)), nil
}

// all reads the times of the rows, up to the first that has another form.
func (f form) all(rows []dist.Row) (stamps []stamp) {
	for _, r := range rows {
		at, clock, ok := f.read(r.Label)
		if !ok {
			break
		}
		stamps = append(stamps, stamp{r, at, clock})
	}
	return stamps
}

// table puts rows in order.
func (f form) table(stamps []stamp) (t Table, err error) {
	if f.cycle > 0 {
		unwrap(stamps, f.cycle)
	}
	slices.SortStableFunc(stamps, func(a, b stamp) int { return cmp.Compare(a.at, b.at) })
	last, even := time.Duration(0), true
	for i, s := range stamps {
		if i > 0 {
			step := s.at - stamps[i-1].at
			if step == 0 {
				return t, fmt.Errorf("%d: line %d has the time %.40q too: keep one rate for each time, or choose rows with `where`; if the clocks were put back, export in UTC", s.Line, stamps[i-1].Line, s.Label)
			}
			last, even = step, even && (i == 1 || step == last)
		}
		t.Times, t.Rates = append(t.Times, s.at-stamps[0].at), append(t.Rates, s.Value)
	}
	span := t.Times[len(t.Times)-1]
	if span < 0 || span > century {
		return t, fmt.Errorf("%d: the times span more than 100 years", stamps[len(stamps)-1].Line)
	}
	t.Origin, t.Length = stamps[0].clock, span+last
	if f.cycle == day && !even && span >= day/2 && span < day { // such as night, morning, noon and evening
		t.Length = day
	}
	return t, nil
}

// unwrap lets times pass midnight or the new year, if they go in one direction otherwise.
func unwrap(stamps []stamp, cycle time.Duration) {
	var steps []time.Duration
	for i, s := range stamps[1:] {
		steps = append(steps, s.at-stamps[i].at)
	}
	// span returns how long the rows take in a direction, in cycles.
	span := func(sign time.Duration) (cycles float64) {
		for _, step := range steps {
			if step *= sign; step <= -cycle/2 {
				step += cycle
			}
			if cycles += float64(step) / float64(cycle); step < 0 {
				return math.Inf(1)
			}
		}
		return cycles
	}
	forward, backward := span(1), span(-1)
	if slices.Min(steps) >= 0 || math.IsInf(min(forward, backward), 1) {
		return // the rows are in order, or in none
	}
	falls := len(slices.DeleteFunc(slices.Clone(steps), func(step time.Duration) bool { return step >= 0 }))
	if min(forward, backward) > 1 && forward <= backward && 2*falls >= len(stamps) {
		return // every other row would begin a new day
	}
	if backward < forward || backward == forward && len(steps) == 1 {
		slices.Reverse(stamps)
	}
	passed := time.Duration(0)
	for i := 1; i < len(stamps) && passed <= 2*century; i++ {
		if stamps[i].at+passed < stamps[i-1].at {
			passed += cycle
		}
		stamps[i].at += passed
	}
}

// mayBeOneDay tells whether a few rows over several days all have different times of day, as shuffled ones do.
func (t Table) mayBeOneDay() bool {
	clocks := map[time.Duration]bool{}
	for _, at := range t.Times[:min(len(t.Times), 24)] {
		clocks[at%day] = true
	}
	return len(clocks) == len(t.Times) && t.Times[len(t.Times)-1] > day
}

// gap tells of rows that are missing from a table whose steps are mostly equal, or of a step that is factor times the usual one.
func (t Table) gap(factor time.Duration) string {
	var steps []time.Duration
	for i := range t.Times[1:] {
		steps = append(steps, t.Times[i+1]-t.Times[i])
	}
	slices.Sort(steps)
	usual, longest := steps[len(steps)/2], steps[len(steps)-1]
	if lower := steps[(len(steps)-1)/2]; longest/factor >= lower {
		usual = lower
	} else if len(steps) < 5 || steps[len(steps)/4] != usual || longest < 2*usual {
		return ""
	}
	return fmt.Sprintf("most rows are %s apart, but some %s; a rate holds until the next row, so write 0 where nothing arrived", sim.FormatDuration(usual), sim.FormatDuration(longest))
}

// Narrow replaces full-width letters, digits and marks by those of ASCII.
func Narrow(text string) string {
	if !utf8.ValidString(text) { // strings.Map would make different bytes the same
		return text
	}
	return strings.Map(func(r rune) rune {
		if '！' <= r && r <= '～' {
			return r - '！' + '!'
		}
		return r
	}, text)
}

// plain evens out the characters and blanks of a cell.
func plain(text string) string {
	text = Narrow(text)
	if strings.ContainsFunc(text, func(r rune) bool { return unicode.Is(unicode.Han, r) }) {
		text = fromChinese(text)
	}
	return strings.Join(strings.Fields(text), " ")
}

var (
	weekday      = regexp.MustCompile(`\(?(?:星期|周)[一二三四五六日天]\)?`)
	chineseClock = regexp.MustCompile(`(凌晨|早上|上午|中午|下午|傍晚|晚上)? ?(\d\d?)[:时時点點](?:(\d\d?)[:分]?(?:([\d.]+)秒?)?)? ?([上下]午)?$`)
)

// fromChinese writes 下午 1:00 and 13时 as 13:00:00, and leaves the day of the week out.
func fromChinese(text string) string {
	text = strings.TrimSpace(weekday.ReplaceAllString(text, " "))
	m := chineseClock.FindStringSubmatch(text)
	if m == nil {
		return text
	}
	hour, _ := strconv.Atoi(m[2])
	switch half := m[1] + m[5]; {
	case half == "" || hour > 12 || half == "中午" && hour > 10:
	case half == "晚上" && hour == 12:
		hour = 24
	case strings.Contains("凌晨 早上 上午", half):
		hour %= 12
	default:
		hour = hour%12 + 12
	}
	return fmt.Sprintf("%s %d:%02s:%02s", strings.TrimSuffix(text, m[0]), hour, m[3], m[4])
}

var (
	number     = regexp.MustCompile(`^\d+(?:[.,]\d+)?(?:[eE]\+?\d+)?$`)
	clock      = regexp.MustCompile(`(?i)^(\d\d?)(?::([0-5]\d)(?::([0-5]\d(?:[.,]\d+)?))?)? ?([AP]M)?$`)
	packedDate = regexp.MustCompile(`^(?:199|20\d)\d(?:\d{4}(?:[T _-]?\d\d(?::?\d\d){0,2})?|-\d\d-\d\d[T _-]\d\d)$`)
	leapDay    = regexp.MustCompile(`^(?:(?:0?2[-/月]|Feb )29|29[-/.]0?2)`)
	dated      = regexp.MustCompile(`^(.*?\d[日.]?)(?:(?:,? |T)(\d\d?:.*?))? ?(?:UTC|GMT)?(Z|[-+]\d\d(?::?\d\d)?)?(?: UTC)?$`)
)

// The layouts of dates with a year: those that can be read in one way, and those whose order differs between countries.
var (
	inYear     = []string{"2006-1-2", "2006/1/2", "2006.1.2", "2006年1月2日", "2.1.2006", "2.1.06", "2 Jan 2006", "2-Jan-2006", "2-Jan-06", "2/Jan/2006", "Jan 2, 2006", "2 January 2006", "January 2, 2006"}
	monthFirst = []string{"1/2/2006", "1/2/06", "1-2-2006"}
	dayFirst   = []string{"2/1/2006", "2/1/06", "2-1-2006"}
)

// forms returns the ways in which the times of some rows may be written.
func forms(rows []dist.Row, unit time.Duration) []form {
	if _, _, ok := digits(rows[0].Label); ok {
		if f := (form{read: digits}); len(f.all(rows)) == len(rows) || len(rows[0].Label) > 10 {
			return []form{f}
		}
	}
	year, days := "1970 ", time.Duration(365)
	if slices.ContainsFunc(rows, func(r dist.Row) bool { return leapDay.MatchString(r.Label) }) {
		year, days = "1972 ", 366
	}
	yearless := func(layouts ...string) form {
		read := date(layouts...)
		return form{func(text string) (at, clock time.Duration, ok bool) { return read(year + text) }, days * day}
	}
	timeOfDay := func(text string) (at, clock time.Duration, ok bool) {
		at, ok = Clock(text)
		return at, at, ok
	}
	length := func(text string) (at, clock time.Duration, ok bool) {
		at, err := sim.ParseDuration(text)
		return at, at % day, err == nil && at >= 0 && !number.MatchString(text)
	}
	return []form{
		{read: timeOfDay, cycle: day}, {read: length}, {read: counted(unit)},
		{read: date(inYear...)}, {read: date(monthFirst...)}, {read: date(dayFirst...)},
		yearless("2006 1-2", "2006 1/2", "2006 1月2日", "2006 Jan 2"), yearless("2006 2-1", "2006 2/1", "2006 2.1."),
	}
}

// digits reads a date whose parts have no marks between them, or that ends with its hour.
func digits(text string) (at, clock time.Duration, ok bool) {
	text = strings.TrimSuffix(strings.TrimSuffix(text, ".0"), "Z")
	packed := strings.Map(func(r rune) rune {
		if strings.ContainsRune("T _-:", r) {
			return -1
		}
		return r
	}, text)
	if !packedDate.MatchString(text) {
		return 0, 0, false
	}
	d, err := time.Parse("20060102150405"[:len(packed)], packed)
	at = time.Duration(d.UnixNano())
	return at, at % day, err == nil
}

// Clock reads a time of day, such as 14:00, 14:00:30 or 2 PM.
func Clock(text string) (at time.Duration, ok bool) {
	m := clock.FindStringSubmatch(text)
	if m == nil || m[2] == "" && m[4] == "" {
		return 0, false
	}
	hour, _ := strconv.Atoi(m[1])
	if m[4] != "" {
		if hour > 12 {
			return 0, false
		}
		if hour %= 12; strings.EqualFold(m[4], "PM") {
			hour += 12
		}
	}
	at, err := time.ParseDuration(fmt.Sprintf("%dh0%sm0%ss", hour, m[2], strings.Replace(m[3], ",", ".", 1)))
	return at, err == nil && at <= day
}

// counted reads numbers of a unit. Without one it reads Unix times, whose size shows theirs.
func counted(unit time.Duration) func(string) (at, clock time.Duration, ok bool) {
	return func(text string) (at, clock time.Duration, ok bool) {
		x, err := strconv.ParseFloat(strings.Replace(text, ",", ".", 1), 64)
		of := cmp.Or(unit, UnixUnit(x))
		ns := float64(x * float64(of))
		// Milliseconds are exact even in a Unix time, and fractions of days are not.
		at = time.Duration(dist.Saturate(math.Round(ns/1e6))) * time.Millisecond
		return at, at % day, err == nil && of > 0 && number.MatchString(text) && ns < 9e18
	}
}

// UnixUnit returns the unit in which a number is a Unix time between 1985 and 2128, or 0.
func UnixUnit(x float64) time.Duration {
	for unit := time.Second; unit > 0; unit /= 1000 {
		if seconds := x * unit.Seconds(); seconds > 5e8 && seconds < 5e9 {
			return unit
		}
	}
	return 0
}

// date reads a date in one of some layouts, with a time of day and a zone if it has them.
func date(layouts ...string) func(string) (at, clock time.Duration, ok bool) {
	return func(text string) (at, clock time.Duration, ok bool) {
		// Large exports mostly have this form, and the patterns are slow.
		if d, err := time.Parse(time.DateTime, text); err == nil && layouts[0] == "2006-1-2" && d.Year()/100 == 20 {
			return time.Duration(d.UnixNano()), time.Duration(d.UnixNano()) % day, true
		}
		m := dated.FindStringSubmatch(text)
		if m == nil {
			return 0, 0, false
		}
		if m[2] == "" { // what looks like a zone is the end of the date
			m[1], m[3] = text, ""
		} else if clock, ok = Clock(m[2]); !ok {
			return 0, 0, false
		}
		var zone time.Duration
		if digits := strings.Replace(m[3], ":", "", 1) + "00"; len(digits) >= 5 {
			zone, _ = time.ParseDuration(digits[:3] + "h" + digits[3:5] + "m")
		}
		for _, layout := range layouts {
			if d, err := time.Parse(layout, m[1]); err == nil && d.Year() > 1850 && d.Year() < 2130 {
				return time.Duration(d.UnixNano()) + clock - zone, clock % day, true
			}
		}
		return 0, 0, false
	}
}

// unitIn returns the unit that a heading such as "hour", "t (s)" or "time_ms" names, or 0.
func unitIn(heading string) time.Duration {
	parts := strings.FieldsFunc(strings.ToLower(heading), func(r rune) bool { return strings.ContainsRune(" _-()[]", r) })
	if len(parts) == 3 && parts[1] == "of" { // hour of day
		parts = parts[:1]
	}
	if len(parts) == 0 || strings.ContainsAny(heading, "0123456789") {
		return 0
	}
	unit, err := sim.ParseDuration("1" + parts[len(parts)-1])
	if err != nil {
		return 0
	}
	return unit
}
