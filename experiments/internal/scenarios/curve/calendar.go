package curve

import (
	"regexp"
	"strings"
	"time"
)

// hoursMax is how many hours a Calendar remembers: about fifteen years.
const hoursMax = 1 << 17

// Date is a date with a year, read with its month first and with its day first. The two are equal
// unless it is written as 01/02/2024 is. Times count from 1970, in UTC if the date has no zone.
type Date struct {
	MonthFirst, DayFirst     time.Duration
	IsMonthFirst, IsDayFirst bool // that reading is possible
	HasZone                  bool
}

// Calendar reads millions of dates. The patterns are slow, so it applies them once for each hour.
// Its zero value is ready.
type Calendar struct {
	hours map[string]Date // by the text of a date without its minutes and seconds
	key   []byte
}

// Read reads a date in any of the forms that a curve may have. If it is none, no reading is possible.
func (c *Calendar) Read(text string) Date {
	before, past, after, hasMinutes := cutMinutes(text)
	if !hasMinutes {
		before, after = text, ""
	}
	c.key = append(c.key[:0], before...)
	if hasMinutes {
		c.key = append(append(c.key, ":00"...), after...)
	}
	d, known := c.hours[string(c.key)]
	if !known {
		if c.hours == nil || len(c.hours) == hoursMax {
			c.hours = make(map[string]Date)
		}
		d = readDate(string(c.key))
		c.hours[string(c.key)] = d
	}
	d.MonthFirst, d.DayFirst = d.MonthFirst+past, d.DayFirst+past
	return d
}

// cutMinutes cuts :11, :11:09 or :11:09.5 out of a text at its first colon, and returns that time past the hour.
func cutMinutes(text string) (before string, past time.Duration, after string, found bool) {
	i := strings.IndexByte(text, ':')
	if i < 0 || !beginsWithSixtieths(text[i:]) {
		return "", 0, "", false
	}
	sixtieths := func(text string) time.Duration { return time.Duration(text[1]-'0')*10 + time.Duration(text[2]-'0') }
	before, past, after = text[:i], sixtieths(text[i:])*time.Minute, text[i+3:]
	if !beginsWithSixtieths(after) {
		return before, past, after, !strings.HasPrefix(after, ":")
	}
	past, after = past+sixtieths(after)*time.Second, after[3:]
	if len(after) > 1 && (after[0] == '.' || after[0] == ',') && isDigit(after[1]) {
		after = after[1:]
		for unit := time.Second / 10; after != "" && isDigit(after[0]); unit /= 10 {
			past, after = past+time.Duration(after[0]-'0')*unit, after[1:]
		}
	}
	return before, past, after, !strings.HasPrefix(after, ":")
}

// beginsWithSixtieths tells whether a text begins with :00 to :59, and no further digit.
func beginsWithSixtieths(text string) bool {
	return len(text) >= 3 && text[0] == ':' && '0' <= text[1] && text[1] <= '5' && isDigit(text[2]) && (len(text) == 3 || !isDigit(text[3]))
}

func isDigit(c byte) bool { return '0' <= c && c <= '9' }

var (
	leadingWeekday = regexp.MustCompile(`^(?:Mon|Tues?|Wed(?:nes)?|Thu(?:rs)?|Fri|Sat(?:ur)?|Sun)(?:day)?,? `)
	zoned          = regexp.MustCompile(`:\d\d.*(?:Z|UTC|GMT|[-+]\d\d(?::?\d\d)?)$`)
)

func readDate(text string) (d Date) {
	text = leadingWeekday.ReplaceAllString(plain(text), "")
	d.HasZone = zoned.MatchString(text)
	for _, read := range []func(string) (at, clock time.Duration, ok bool){digits, date(inYear...)} {
		if at, _, ok := read(text); ok {
			return Date{at, at, true, true, d.HasZone}
		}
	}
	d.MonthFirst, _, d.IsMonthFirst = date(monthFirst...)(text)
	d.DayFirst, _, d.IsDayFirst = date(dayFirst...)(text)
	return d
}
