package table

import (
	"cmp"
	"regexp"
	"strconv"
	"strings"
)

var (
	// What may follow the number of a rate: a multiple, and what is counted in which time.
	rateSuffix  = regexp.MustCompile(`^(Mil|Bil|[kKMG千万萬亿億])? ?(?i:[次个条笔]|reqs?|requests?|(\pL* ?(?:/|per |每) ?\d* ?\pL+|(?:[rqtcw]|req|i?o)p[smh]|hz))?$`)
	firstLetter = regexp.MustCompile(`^[kKMG][a-zA-Z]`)
	multipleOf  = regexp.MustCompile(`(?i)^.(?:req|op|msg|hz|io|[rqtcw][p/])`)
	dataRate    = regexp.MustCompile(`(?i)^[kmgt]?i?(?:b|bits?|bytes?) ?(?:/|per )`)
	perTime     = regexp.MustCompile(`(?:(?:^|[^\pL])(?i:per|pro|par)[-_ ]?|Per|^[^/]*[^/ ]/|^/| / )(\d*) ?(\pL+)\.?(?:$|[ )\]_])|每(\d*)(秒|分钟?|小时|天)`)
	shortRate   = regexp.MustCompile(`(?i)(?:^|[^a-z])(?:[rqt]|req)p([smh])(?:$|[^a-z])`)
	promRate    = regexp.MustCompile(`^[^*/]*\bi?rate\((?:"[^"]*"|[^*/"])*$`)
	multiple    = regexp.MustCompile(`(?i)thousand|million|[x×] ?1,?000|[(\[]k[)\] ]|\bk(?:[rqt]ps|req)|[千万亿](?:[次/)]|$)`)
)

// suffix is what the text behind the number of a rate means.
type suffix struct {
	power string  // as an exponent, which keeps 1.1K the same number as 1100
	per   float64 // the nanoseconds that it counts in, or 0
}

var powers = map[string]string{"k": "e3", "K": "e3", "千": "e3", "万": "e4", "萬": "e4", "M": "e6", "Mil": "e6", "亿": "e8", "億": "e8", "G": "e9", "Bil": "e9"}

func parseSuffix(text string) (s suffix, ok bool) {
	m := rateSuffix.FindStringSubmatch(text)
	if m == nil || dataRate.MatchString(text) || strings.HasPrefix(text, "m") && multipleOf.MatchString(text) { // mops/s may be milli or mega
		return s, false
	}
	if firstLetter.MatchString(text) && m[1] != "Mil" && !multipleOf.MatchString(text) { // keys/s, Msg/s
		m[1] = ""
	}
	if s = (suffix{powers[m[1]], periodIn(m[2])}); s.per == 0 && m[2] != "" && !strings.ContainsAny(m[2], "/ 每") {
		s.per = cmp.Or(unitOf(strings.ToLower(m[2][len(m[2])-1:])), 1e9) // opm, Hz
	}
	return s, s.per > 0 || m[2] == ""
}

// suffixes are those that a table has had. They spare most cells the patterns.
type suffixes map[string]suffix

// splitRate reads a number such as 80, 80 req/s, 1.20 K or 1.2万.
func (known suffixes) splitRate(cell string) (n numeral, per float64, ok bool) {
	n = cutNumeral(cell)
	if n.unit == "" || n.with("") == "" {
		return n, 0, n.with("") != ""
	}
	s, ok := known[n.unit]
	if !ok {
		if s, ok = parseSuffix(n.unit); ok && len(known) < 100 {
			known[n.unit] = s
		}
	}
	for _, number := range []*string{&n.point, &n.comma} {
		if *number != "" {
			*number += s.power
		}
	}
	n.unit = ""
	return n, s.per, ok
}

func isRate(cell string) bool {
	_, _, ok := suffixes{}.splitRate(cell)
	return ok
}

// periodIn returns the nanoseconds that a text such as "requests per minute", "req/5m" or "QPS" counts in, or 0.
func periodIn(text string) float64 {
	if m := shortRate.FindStringSubmatch(text); m != nil { // "QPS per minute" has a row for each minute
		return unitOf(strings.ToLower(m[1]))
	}
	if m := perTime.FindStringSubmatch(text); m != nil {
		times, _ := strconv.ParseInt(cmp.Or(m[1]+m[3], "1"), 10, 16)
		name := m[2] + m[4]
		if name == "分" {
			name = "min"
		}
		if period := float64(times) * unitOf(name); period > 0 && period < 1e17 {
			return period
		}
	}
	if promRate.MatchString(text) {
		return 1e9
	}
	return 0
}

// declareRate takes the unit of rates from their heading. It tells whether that names one.
func (t *reader) declareRate(cell string) bool {
	cell = strings.Map(plain, cell)
	if multiple.MatchString(cell) {
		t.warn("the heading %.60q may mean thousands or more, but the numbers are taken as they are; scale them with `peak`", cell)
	}
	per := periodIn(cell)
	t.per = cmp.Or(per, t.per)
	return per > 0
}
