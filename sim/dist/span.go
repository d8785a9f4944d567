package dist

import (
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"nines/sim"
)

// The clock ends after 292 years, but a mean life need not: a disk with an annual failure rate of
// 0.3 % has a longer one. So the parameters of a distribution are spans: nanoseconds in a float64.
// A sample beyond the clock saturates, and what is scheduled after it never happens.

// spanMax is the longest parameter of a distribution.
const spanMax = 1e9 * year

// inOneUnit matches a number, which may have an exponent, and its unit.
var inOneUnit = regexp.MustCompile(`^(\+?\d+(?:\.\d+)?(?:[eE][-+]?\d+)?) ?(\pL+)$`)

// ParseSpan reads a span of time, and returns it in nanoseconds. It reads all that sim.ParseDuration
// does. A span in one unit may also be longer than 292 years, and have an exponent: 6000000h, 1.7e7y.
func ParseSpan(text string) (nanoseconds float64, err error) {
	exact, err := sim.ParseDuration(text)
	if err == nil {
		return float64(exact), nil
	}
	parts := inOneUnit.FindStringSubmatch(text)
	if parts == nil {
		return 0, err
	}
	unit, wrongUnit := sim.ParseDuration("1" + parts[2])
	count, wrongCount := strconv.ParseFloat(parts[1], 64)
	nanoseconds = float64(count * float64(unit))
	switch {
	case wrongUnit != nil:
		return 0, err
	case wrongCount != nil || math.IsInf(nanoseconds, 0):
		return 0, fmt.Errorf("%.64s is out of range", text)
	case nanoseconds > limit:
		return nanoseconds, nil
	case nanoseconds >= 1 && strings.ContainsAny(parts[1], "eE"):
		return math.RoundToEven(nanoseconds), nil
	}
	return 0, err // it is finer than a nanosecond
}

// FormatSpan prints nanoseconds so that ParseSpan reads them back. Up to 292 years it is
// sim.FormatDuration. Beyond, it takes the shortest text in one unit.
func FormatSpan(nanoseconds float64) string {
	if nanoseconds <= limit {
		return sim.FormatDuration(time.Duration(Saturate(nanoseconds)))
	}
	best := strconv.FormatFloat(nanoseconds, 'f', -1, 64) + "ns"
	for _, name := range []string{"s", "m", "h", "d", "y"} { // the longest unit wins among equals
		unit, _ := sim.ParseDuration("1" + name)
		// The division may be wrong in the last digit, which is therefore left out.
		count, _ := strconv.ParseFloat(strconv.FormatFloat(nanoseconds/float64(unit), 'g', 15, 64), 64)
		text := strconv.FormatFloat(count, 'f', -1, 64) + name
		if float64(count*float64(unit)) == nanoseconds && len(text) <= len(best) {
			best = text
		}
	}
	return best
}

// parametric is a distribution that a form has built.
type parametric interface{ parameters() *written }

func (w *written) parameters() *written { return w }

// InUnit turns a distribution of plain numbers into one of time, whose numbers count a unit. Unlike
// a time.Duration, they may exceed 292 years: InUnit(Exponential(6e6), time.Hour). It panics
// unless d comes from a constructor that also takes durations, and beyond a billion years.
func InUnit(d Distribution, unit time.Duration) Distribution {
	p, ok := d.(parametric)
	if !ok || DimensionOf(d) != Number || p.parameters().form.Yields != Either {
		panic("dist: InUnit: " + d.String() + " cannot be given a unit")
	}
	w := p.parameters()
	values := slices.Clone(w.values)
	for i, parameter := range w.form.Parameters {
		if parameter.Kind == Quantity {
			values[i] = math.RoundToEven(float64(values[i] * float64(unit)))
		}
	}
	return w.form.must(Time, values...)
}

// FitsClock reports whether no parameter of a distribution is longer than 292 years. Its
// samples may still be.
func FitsClock(d Distribution) bool {
	switch d := d.(type) {
	case *mixture:
		return !slices.ContainsFunc(d.parts, func(p Part) bool { return !FitsClock(p.Distribution) })
	case parametric:
		return slices.Max(d.parameters().values) <= limit
	}
	return true
}
