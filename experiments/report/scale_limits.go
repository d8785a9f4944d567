package report

import (
	"strconv"

	"nines/experiments/internal/platform/digits"
	"nines/experiments/run"
	"nines/experiments/stats"
)

// format rounds numbers as they are printed beside a value known to within half, with extra digits.
// It gives them back in the unit's base, which is that of the limits.
func (c Scale) format(value, half float64) digits.Format {
	printed := digits.Format(func(x float64, extra int) string {
		c.extra = extra
		return c.beside(value, half, x)
	})
	return func(x float64, extra int) string {
		return strconv.FormatFloat(printed.Rounded(x, extra)/c.Factor, 'g', -1, 64)
	}
}

// fitted returns the scale with the digits that keep the ends of a metric's interval on their sides of
// its limits. These make the verdict, and the value stays between them.
func (c Scale) fitted(m run.Metric) Scale {
	i := m.Interval
	shown := []float64{i.Value}
	if half(m) > 0 {
		shown = []float64{i.Low, i.High}
	}
	c.extra = c.format(i.Value, half(m)).Enough(0, m.Limits, shown...)
	return c
}

// fittedToTheory returns the scale with the digits that an expected value and its tolerance need
// beside an interval, and the limits that a reader gets from them.
func (c Scale) fittedToTheory(t run.Theory, i stats.Interval) (Scale, []float64) {
	band, format := digits.Band{Expected: t.Expected, Tolerance: t.Tolerance}, c.format(t.Expected, t.Tolerance)
	printed := func(extra int) digits.Band {
		return digits.Band{Expected: format.Rounded(t.Expected, extra), Tolerance: format.Rounded(t.Tolerance, extra)}
	}
	c.extra = digits.Fewest(0, func(extra int) bool { return !band.Misleads(printed(extra), i.Low, i.High) })
	return c, band.Limits(printed(c.extra), i.Low, i.High)
}

// value prints that of a metric, with the same digits as its interval.
func (c Scale) value(m run.Metric) string { return c.fitted(m).Number(m.Interval.Value, half(m)) }

// alone is Number for a number of a metric that is printed without an interval.
func (c Scale) alone(m run.Metric, x, half float64) string {
	c.extra = c.format(x, half).Enough(0, m.Limits, x)
	return c.Number(x, half)
}

// halfMisleads tells whether value ± half, as printed, would put an end of the interval on the wrong
// side of a limit. No digits mend that, because the half is that of the longer side.
func (c Scale) halfMisleads(m run.Metric) bool {
	i, h := m.Interval, half(m)
	if h == 0 {
		return false
	}
	format, extra := c.format(i.Value, h), c.fitted(m).extra
	value, margin := format.Rounded(i.Value, extra), format.Rounded(h, extra)
	return !digits.SameSide(i.Low, value-margin, m.Limits) || !digits.SameSide(i.High, value+margin, m.Limits)
}
