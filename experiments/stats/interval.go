package stats

import (
	"encoding/json"
	"fmt"
	"math"
	"strconv"

	"nines/experiments/internal/verdicts/method"
)

// Confidence is the usual level: of a hundred intervals, ninety-five hold the
// truth.
const Confidence = 0.95

// Interval is an estimate with what is known about its error. If nothing is
// known, as after a single replication, it reaches from -Inf to +Inf and
// Method says why; there is never an end point that is not a number.
type Interval struct {
	Value  float64 // the estimate; NaN if there was nothing to estimate from
	Low    float64 // lower end, at most Value
	High   float64 // upper end, at least Value
	N      int64   // independent samples behind it: replications, or the events of a rate
	Method string  // how the ends were found, or why they say little

	how method.Method // what Method says, as data
}

// How returns what Method says, as data for the tables and figures of nines. If a program has set
// Method itself, that text is read as release 1.0.0 read it.
func (i Interval) How() method.Method {
	if i.how.String() != i.Method {
		return method.FromText(i.Method)
	}
	return i.how
}

// With returns the interval with another method.
func (i Interval) With(how method.Method) Interval {
	i.how, i.Method = how, how.String()
	return i
}

// unknown is an estimate without an interval.
func unknown(value float64, n int64, why method.Method) Interval {
	return Interval{Value: value, Low: math.Inf(-1), High: math.Inf(1), N: n}.With(why)
}

// Within returns the interval cut to what is possible at all: a yield lies
// within 0 and 1, whatever a symmetric interval says. A cut loses no coverage.
func (i Interval) Within(low, high float64) Interval {
	if low > high {
		panic(fmt.Sprintf("stats: within %v and %v is nowhere", low, high))
	}
	i.Low, i.High = min(max(i.Low, low), high), max(min(i.High, high), low)
	return i
}

// Complement returns the interval of one minus the quantity: unavailability
// from availability.
func (i Interval) Complement() Interval {
	i.Value, i.Low, i.High = 1-i.Value, 1-i.High, 1-i.Low
	return i
}

// String prints "0.6 (0.55 to 0.65; Student t, n = 30)".
func (i Interval) String() string {
	return fmt.Sprintf("%s (%s to %s; %s, n = %d)", Nine(i.Value), Nine(i.Low), Nine(i.High), i.Method, i.N)
}

// MarshalJSON writes {"value","low","high","n","method"}; what is infinite or
// not a number is null.
func (i Interval) MarshalJSON() ([]byte, error) {
	return json.Marshal(struct {
		Value  Number `json:"value"`
		Low    Number `json:"low"`
		High   Number `json:"high"`
		N      int64  `json:"n"`
		Method string `json:"method"`
	}{Number(i.Value), Number(i.Low), Number(i.High), i.N, i.Method})
}

// Number is a float that JSON has with nine significant digits; what is infinite
// or not a number is null.
type Number float64

// MarshalJSON writes the digits or null.
func (n Number) MarshalJSON() ([]byte, error) {
	if x := float64(n); math.IsNaN(x) || math.IsInf(x, 0) {
		return []byte("null"), nil
	}
	return []byte(Nine(float64(n))), nil
}

// digits is how many are printed of a number that came out of floating point.
const digits = 9

// Nine prints a number with nine significant digits at most: "0.6",
// "1.23456789e-12", "NaN", "+Inf", and "0" for either zero.
//
// Nine digits hide that special functions differ in their last bits from
// processor to processor. They cannot hide a difference that is left over when
// two nearly equal numbers are subtracted; that is why this package rounds what
// such functions return at once, and computes exactly alike from there.
func Nine(x float64) string {
	if x == 0 {
		return "0"
	}
	return strconv.FormatFloat(x, 'g', digits, 64)
}

// Round returns the number that Nine prints.
func Round(x float64) float64 {
	// The largest float rounds down at nine digits: nothing is out of range.
	rounded, _ := strconv.ParseFloat(Nine(x), 64)
	return rounded
}

// short prints what is only there to be compared by eye: three digits.
func short(x float64) string { return strconv.FormatFloat(x, 'g', 3, 64) }
