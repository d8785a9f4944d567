package report

import (
	"fmt"
	"math"
	"strconv"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/internal/platform/digits"
	"nines/experiments/run"
	"nines/experiments/stats"
	"nines/sim/words"
)

// Scale says how the numbers of one measure are shown: multiplied, with a unit
// behind them. Numbers come in the unit's base: shares are fractions of one,
// spans nanoseconds.
type Scale struct {
	Factor   float64
	Unit     string // with a blank before it where one belongs there
	share    bool   // 0 and 1 are walls, and what is near them is told apart from them
	powers   bool   // chances that lie orders of magnitude apart: those below 1 % have an exponent
	computed bool   // what is tiny is no rounding error
	extra    int    // digits beyond the usual ones; see fitted
}

// ScaleOf chooses the scale for values of a measure up to some size.
func ScaleOf(m experiments.Expression, largest float64) Scale {
	u := m.Unit()
	for _, unit := range longUnits {
		if u.Time() && !math.IsInf(largest, 0) && largest >= float64(2*unit.length) {
			return Scale{Factor: 1 / float64(unit.length), Unit: unit.name}
		}
	}
	switch {
	case u.Percent() && largest > 0 && largest < rare:
		return Scale{Factor: 1, powers: true}
	case u.Percent(): // of a judgement, the share of violated runs
		return Scale{Factor: 100, Unit: "%", share: true}
	case !u.Time():
		return Scale{Factor: 1, Unit: strings.TrimRight(" "+m.Measure.Counts, " ")}
	case largest == 0, largest >= float64(time.Second):
		return Scale{Factor: 1e-9, Unit: " s"}
	case largest >= float64(time.Millisecond):
		return Scale{Factor: 1e-6, Unit: " ms"}
	}
	return Scale{Factor: 1e-3, Unit: " µs"}
}

// ScaleFor chooses a scale that suits some metrics of one unit, by what is
// known of them.
func ScaleFor(metrics ...run.Metric) Scale {
	largest := 0.0
	for _, m := range metrics {
		if needsPowers(m) {
			return Scale{Factor: 1, powers: true, computed: true}
		}
		if m.Runs > 0 {
			largest = max(largest, known(m))
		}
	}
	c := ScaleOf(metrics[0].Expression, largest)
	c.computed = metrics[0].Computed
	return c
}

// Below these, a computed chance and any other computed value are written with an exponent.
const leastChance, leastShare = 0.01, 1e-4

// needsPowers tells whether a computed chance or share is too small for per cent.
func needsPowers(m run.Metric) bool {
	unit := m.Expression.Unit()
	switch {
	case !m.Computed:
		return false
	case unit == experiments.Chance:
		return m.Interval.Value < leastChance
	default:
		return unit == experiments.Share && m.Interval.Value < leastShare
	}
}

// rare is the largest chance that is printed as it is, not in percent: 5.2e-13.
const rare = 1e-6

// Differences returns the scale for what such numbers differ by: shares differ
// by percentage points.
func (c Scale) Differences() Scale {
	if c.share {
		c.share, c.Unit = false, " points"
	}
	return c
}

// with puts the unit behind a printed number: "2 messages", "1 message".
func (c Scale) with(number string) string {
	if isWord := len(c.Unit) > len(" ms") && !strings.Contains(c.Unit, "/"); number == "1" && isWord {
		return number + strings.TrimSuffix(c.Unit, "s")
	}
	return number + c.Unit
}

// longUnits are for times of which there are two at least.
var longUnits = []struct {
	length time.Duration
	name   string
}{{365 * 24 * time.Hour, " y"}, {24 * time.Hour, " d"}, {time.Hour, " h"}}

// known is the value of a metric or, if it is only known to be larger than
// something, that.
func known(m run.Metric) float64 {
	if math.IsInf(m.Interval.Value, 1) {
		return m.Interval.Low
	}
	return m.Interval.Value
}

// Number prints a value that is known to within half, both in the unit's base:
// with as many decimals as half leaves meaning, one significant digit of half
// or two if it begins with 1. Without a half (0, or not finite) it keeps three
// significant digits. Very small and very large numbers have an exponent, so that
// nothing is printed as 0 that is not. What is no number is "".
func (c Scale) Number(value, half float64) string {
	value, half = value*c.Factor, finite(half*c.Factor)
	if math.IsNaN(value) || math.IsInf(value, 0) {
		return ""
	}
	if c.extreme(value, half) {
		return c.exponential(value, half)
	}
	if half > 0 {
		decimals := max(decimalsTo(half, 2), c.apart(value, 1))
		if size := math.Abs(value); size > 1e-9*half && size*math.Pow10(decimals) <= 0.5 { // it would be 0
			decimals = decimalsTo(size, 1)
		}
		return strconv.FormatFloat(value, 'f', decimals+c.extra, 64)
	}
	decimals := max(decimalsTo(math.Abs(value), 100), c.apart(value, 10))
	text := strconv.FormatFloat(value, 'f', decimals+c.extra, 64)
	if strings.Contains(text, ".") {
		text = strings.TrimRight(strings.TrimRight(text, "0"), ".")
	}
	return text
}

// beside prints a number that stands beside a value known to within half, as the
// end or the half of its interval, and has an exponent if that has one.
func (c Scale) beside(value, half, x float64) string {
	if x*c.Factor != 0 && !math.IsInf(x, 0) && c.extreme(value*c.Factor, finite(half*c.Factor)) {
		return c.exponential(x*c.Factor, half*c.Factor)
	}
	return c.Number(x, half)
}

// extreme tells whether a number, known to within half, needs an exponent: it is
// very small, or very large and not a whole number that is known exactly. What is
// far smaller than half, or than any chance, is a rounding error.
func (c Scale) extreme(value, half float64) bool {
	size := math.Abs(value)
	if c.computed && size > 0 && size < leastShare {
		return true
	}
	if c.powers {
		return size > 0 && size+half < 0.01
	}
	if half > 0 {
		return size >= 1e7 || size >= 1e6 && half >= 1e3 || size < 1e-4 && size > 1e-9*half
	}
	return size >= 1e15 || size >= 1e6 && c.Factor < 1 || size >= 1e7 && value != math.Trunc(value) || size < 1e-4 && size > 1e-15
}

// exponential prints 5.2e-13 and 8.3e12, with as many digits as Number leaves.
func (c Scale) exponential(value, half float64) string {
	_, text, _ := strings.Cut(strconv.FormatFloat(value, 'e', -1, 64), "e")
	power, _ := strconv.Atoi(text)
	digits := 2
	if half > 0 {
		digits = decimalsTo(half/math.Pow10(power), 2)
	}
	mantissa, text, _ := strings.Cut(strconv.FormatFloat(value, 'e', digits+c.extra, 64), "e")
	if half == 0 {
		mantissa = strings.TrimRight(strings.TrimRight(mantissa, "0"), ".")
	}
	power, _ = strconv.Atoi(text) // 9.9 may have become 10
	return mantissa + "e" + strconv.Itoa(power)
}

// decimalsMax bounds the decimals of a printed number.
const decimalsMax = 9

// decimalsTo returns how many decimals it takes to lift x to least.
func decimalsTo(x, least float64) int {
	decimals := 0
	for x > 0 && x < least && decimals < decimalsMax {
		x *= 10
		decimals++
	}
	return decimals
}

// apart returns the decimals that keep a share from being rounded to 0 or
// 100 %, which it is not.
func (c Scale) apart(value, least float64) int {
	if !c.share {
		return 0
	}
	decimals := decimalsTo(math.Abs(100-value), least)
	if value > 0 && value <= 0.5 {
		if low := decimalsTo(value, 2); low < decimalsMax { // what is smaller is a rounding error
			decimals = max(decimals, low)
		}
	}
	return decimals
}

// Half returns the larger half of an interval; 0 where it has no end.
func Half(i stats.Interval) float64 { return finite(max(i.Value-i.Low, i.High-i.Value)) }

func finite(x float64) float64 {
	if math.IsInf(x, 0) || math.IsNaN(x) {
		return 0
	}
	return x
}

// half returns the half of a metric's interval that tells how many digits there
// are; 0 where there is none to show. Verdicts that all agree have one: none in
// twenty runs is not none at all.
func half(m run.Metric) float64 {
	switch unit := m.Expression.Unit(); {
	case m.Exact && unit != experiments.Judgement:
		return 0
	case !unit.Repeats() || m.Computed: // the ends lie unevenly
		return finite(near(m.Interval))
	}
	return Half(m.Interval)
}

// decided returns how many runs are behind a metric: of a judgement, those with
// a verdict.
func decided(m run.Metric) int64 {
	if m.Expression.Unit() == experiments.Judgement {
		return m.Holds + m.Violated
	}
	return m.Runs
}

// near is the smaller half of an interval that is bounded on both sides, or the
// larger one where the smaller is none: at 0 %, say.
func near(i stats.Interval) float64 {
	below, above := i.Value-i.Low, i.High-i.Value
	if below <= 0 || above <= 0 || math.IsInf(above, 0) {
		return max(below, above)
	}
	return min(below, above)
}

// bounded says what a metric is at least, or at most, where nothing more is
// known: that what never happened is rare, or what never ended long.
func (c Scale) bounded(m run.Metric) (least, sign, bound string) {
	switch unit := m.Expression.Unit(); {
	case m.Runs == 0:
	case unit == experiments.Chance && m.Interval.Value == 0:
		most := stats.AtMost(0, m.Runs, run.Confidence)
		return "at most ", "<", c.alone(m, most, most/10)
	case math.IsInf(m.Interval.Value, 1) && m.Interval.Low == 0 && m.Censored > 0: // too few for an interval
		return "more than ", ">", c.alone(m, m.Outlasted, 0)
	case math.IsInf(m.Interval.Value, 1):
		return "more than ", ">", c.alone(m, m.Interval.Low, 0)
	}
	return "", "", ""
}

// lopsided tells whether an interval reaches much farther to one side, or ends
// where the measure does: ± would tell of values that it does not hold.
func lopsided(i stats.Interval) bool {
	return endless(i) || near(i) < 0.6*max(i.Value-i.Low, i.High-i.Value)
}

// endless tells whether an interval has a lower end alone.
func endless(i stats.Interval) bool { return math.IsInf(i.High, 1) && i.Low > 0 }

// Metric prints a metric with what is known of it: "86.7±0.3%", "2.5 [1.8, 3.5] h".
func (c Scale) Metric(m run.Metric) string {
	text := Style{Unicode: true}.cell(c, m)
	if m.Runs == 0 {
		return text
	}
	return c.with(text)
}

// cell prints a metric for a table: 86.7±0.3, or 12 [7, 31] where the ends lie
// unevenly. A time that hardly varies is rounded to digits that are certain, and stands alone.
func (s Style) cell(c Scale, m run.Metric) string {
	if m.Runs == 0 || math.IsNaN(m.Interval.Value) { // no verdict may have been decided
		return s.glyphs().none
	}
	if _, sign, bound := c.bounded(m); bound != "" {
		return sign + bound
	}
	h := half(m)
	text := c.value(m)
	certain := m.Interval.High-m.Interval.Low < m.Interval.Value/5000 && digits.SameSide(m.Interval.Low, m.Interval.High, m.Limits)
	switch {
	case atLeast(m) != "":
		return ">" + text
	case m.Expression.Unit().Time() && h > 0 && certain:
		return c.alone(m, m.Interval.Value, m.Interval.Value/400)
	case !m.Expression.Unit().Repeats() || m.Computed || lopsided(m.Interval) || c.halfMisleads(m):
		text += c.ends(m)
	case h > 0:
		text += s.glyphs().plusMinus + c.fitted(m).beside(m.Interval.Value, h, h)
	}
	return text
}

// ends prints an interval, if there is one: " [86.1, 87.3]".
func (c Scale) ends(m run.Metric) string {
	h := half(m)
	switch {
	case h > 0:
		c = c.fitted(m)
		low, high := c.beside(m.Interval.Value, h, m.Interval.Low), c.beside(m.Interval.Value, h, m.Interval.High)
		return " [" + low + ", " + high + "]"
	case endless(m.Interval):
		return " [" + c.alone(m, m.Interval.Low, 0) + ", ∞]"
	}
	return ""
}

// long prints a metric with the ends of its interval: 86.7 % [86.1, 87.3].
func (c Scale) long(m run.Metric) string {
	if m.Runs == 0 {
		return noValue(m)
	}
	text := atLeast(m) + c.with(c.value(m)) + c.ends(m)
	least, _, bound := c.bounded(m)
	switch {
	case bound != "" && m.Expression.Unit() == experiments.Chance:
		text = "none in " + words.Count(m.Runs, "run") + ": " + least + bound + c.Unit
	case bound != "":
		text = least + bound + c.Unit
	case m.Unknown > 0 && !m.Computed && !m.Expression.Measure.Complete: // earlier summaries hold the text of a Complete one
		text += " in " + words.Count(m.Runs, "run")
	case m.Exact && !m.Computed && m.Runs > 1 && half(m) == 0:
		text += " in all " + strconv.FormatInt(m.Runs, 10) + " runs"
	}
	if m.Censored > 0 {
		text += fmt.Sprintf(", %d of %d unfinished", m.Censored, m.Spells)
	}
	return text
}

// Told prints a metric for people: its value with a unit, and the ends of its
// interval, with as many digits as the interval leaves meaning. What has no
// interval has no ends.
func Told(m run.Metric) (value, low, high string) {
	c, h := ScaleFor(m), half(m)
	if decided(m) == 0 {
		return noValue(m), "", ""
	}
	if _, _, bound := c.bounded(m); bound != "" || m.Censored > 0 || atLeast(m) != "" {
		return c.long(m), "", ""
	}
	value = c.with(c.value(m))
	unit := ""
	if m.Expression.Unit() == experiments.Judgement {
		unit = c.Unit // its ends stand beside a sentence, which has none
	}
	if h > 0 {
		c = c.fitted(m)
		low, high = c.beside(m.Interval.Value, h, m.Interval.Low)+unit, c.beside(m.Interval.Value, h, m.Interval.High)+unit
	}
	return value, low, high
}
