package table

import (
	"cmp"
	"fmt"
	"math"
	"regexp"
	"strconv"
	"strings"
	"unicode"

	"nines/sim"
)

// numeral is a cell that was read in both ways: 1,234 is two different numbers.
type numeral struct {
	point, comma string // as Go writes it, if that is the decimal mark; "" if it cannot be
	unit         string // what follows it
}

// plain replaces full-width characters and the signs of typesetters.
func plain(r rune) rune {
	switch {
	case r < 0x80:
	case '！' <= r && r <= '～':
		return r - '！' + '!'
	case r == '−':
		return '-'
	case r == '’':
		return '\''
	case unicode.Is(unicode.Cf, r): // invisible, and copied from web pages
		return -1
	case unicode.IsSpace(r):
		return ' '
	}
	return r
}

func hasDigit(cell string) bool { return strings.ContainsFunc(cell, unicode.IsDigit) }

func isDigits(text string) bool {
	return !strings.ContainsFunc(text, func(r rune) bool { return r < '0' || r > '9' })
}

func beginsAsNumber(cell string) bool {
	cell = strings.TrimLeft(strings.Map(plain, cell), "+-.")
	return cell != "" && isDigits(cell[:1])
}

func isQuantity(cell string) bool {
	if !beginsAsNumber(cell) {
		return false
	}
	_, ok := splitNumeral(cell)
	return ok
}

var (
	stopwatch = regexp.MustCompile(`^(?:(\d+) days?,? )?(\d+):([0-5]\d):([0-5]\d(?:[.,]\d+)?)$`)
	exponent  = regexp.MustCompile(`^[eE][-+]?\d+`)
	// Thousands; in India the higher groups have two digits.
	grouped = regexp.MustCompile(`^[-+]?[1-9](?:\d{0,2}(?:(?:,\d{3})+|(?:\.\d{3})+|(?:[ ']\d{3})+)|\d?(?:,\d\d)+,\d{3})$`)
)

func parseNumeral(cell string) (numeral, error) {
	n, ok := splitNumeral(cell)
	if ok {
		return n, nil
	}
	if _, err := sim.ParseDuration(cell); err != nil && n.point != "" {
		return n, err
	}
	return n, fmt.Errorf("%.40q is not a number", cell)
}

// cutNumeral parts a cell into a number, if it begins with one, and the rest.
func cutNumeral(cell string) numeral {
	if cell != "" && isDigits(cell) { // most cells
		return numeral{point: cell, comma: cell}
	}
	cell = strings.Map(plain, cell)
	if strings.Count(cell, ":") == 2 && stopwatch.MatchString(cell) {
		cell = strings.Replace(stopwatch.ReplaceAllString(cell, "0${1}d${2}h${3}m${4}s"), ",", ".", 1)
	}
	rest := strings.TrimLeft(cell, "+-0123456789.,' ")
	digits, power := strings.TrimSpace(cell[:len(cell)-len(rest)]), ""
	if rest != "" {
		power = exponent.FindString(rest)
	}
	return numeral{withMark(digits, ".", power), withMark(digits, ",", power), strings.TrimSpace(rest[len(power):])}
}

func splitNumeral(cell string) (n numeral, ok bool) {
	n = cutNumeral(cell)
	if ok = n.point != "" || n.comma != ""; ok && n.unit != "" && unitOf(n.unit) == 0 {
		_, err := sim.ParseDuration(cmp.Or(n.point, n.comma) + n.unit) // 1m30s
		ok = err == nil
	}
	return n, ok
}

// withMark writes a number with some decimal mark as Go does, or returns "".
func withMark(digits, mark, power string) string {
	whole, fraction, _ := strings.Cut(digits, mark)
	unsigned := strings.TrimLeft(whole, "+-")
	if !isDigits(fraction) || len(whole) > len(unsigned)+1 || unsigned == "" && fraction == "" {
		return ""
	}
	if !isDigits(unsigned) {
		if power != "" || len(whole) < 5 || !isDigits(whole[len(whole)-3:]) || isDigits(whole[len(whole)-4:]) || !grouped.MatchString(whole) {
			return ""
		}
		whole = strings.Join(strings.FieldsFunc(whole, func(r rune) bool { return strings.ContainsRune(".,' ", r) }), "")
	}
	switch {
	case fraction == "":
		return whole + power
	case mark == "." && len(whole)+1+len(fraction) == len(digits): // spares most cells a copy
		return digits + power
	}
	return whole + "." + fraction + power
}

// with returns the number for a decimal mark; "" stands for the only possible one.
func (n numeral) with(mark string) string {
	if mark == "," || mark == "" && n.point == "" {
		return n.comma
	}
	return n.point
}

// value returns a number, or nanoseconds. unit is that of a bare number, or 0. What
// carries its own unit is exact if it can be; all else is rounded to the nanosecond.
func (n numeral) value(mark string, unit float64) (x float64, isDuration bool, err error) {
	number := n.with(mark)
	if n.unit != "" {
		d, err := sim.ParseDuration(number + n.unit)
		if unit = unitOf(n.unit); err == nil || unit == 0 {
			return float64(d), true, err
		}
	}
	if x, err = strconv.ParseFloat(number, 64); unit > 0 {
		x = math.RoundToEven(float64(x * unit))
	}
	if err != nil || math.Abs(x) > 0x1p63 {
		return 0, false, fmt.Errorf("%.40s is out of range: the longest duration is 292 years", number+n.unit)
	}
	return x, unit > 0, nil
}
