package validate

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/platform/digits"
	"nines/experiments/report"
	"nines/experiments/run"
	"nines/experiments/stats"
)

// Texts prints a claim for people, both numbers in one unit: what is expected, to a tenth of the
// tolerance, and what was simulated. They get more digits where rounding would suggest another verdict.
func (c *Claim) Texts() (expected, simulated string) {
	m, i := c.Metric, c.Metric.Interval
	scale := report.ScaleFor(m, run.Metric{Expression: m.Expression, Runs: 1, Interval: stats.Interval{Value: c.Expected}})
	middle, tolerance := round(scale, c.Expected, c.Tolerance/10), round(scale, c.Tolerance, c.Tolerance/5)
	expected = middle.text
	if c.Tolerance > 0 {
		expected += "±" + tolerance.text
	}
	expected += scale.Unit
	if m.Runs == 0 {
		return expected, "no value"
	}

	band := digits.Band{Expected: c.Expected, Tolerance: c.Tolerance}
	printed := digits.Band{Expected: middle.value, Tolerance: tolerance.value}
	if band.Misleads(printed, i.Low, i.High) {
		return c.asTheory(m)
	}
	m.Limits = slices.Concat(m.Limits, band.Limits(printed, i.Low, i.High))
	lacksInterval := c.Tolerance > 0 && m.Exact && !m.Computed // so only the tolerance says how many digits count
	if all := round(scale, i.Value, c.Tolerance/10); lacksInterval && digits.SameSide(i.Value, all.value, m.Limits) {
		return expected, fmt.Sprintf("%s%s in all %d runs", all.text, scale.Unit, m.Runs)
	}
	_, simulated = c.asTheory(m)
	return expected, simulated
}

// asTheory prints the claim as a report does, which adds digits to both numbers as needed.
func (c *Claim) asTheory(m run.Metric) (expected, simulated string) {
	v := &run.Variant{Scenario: new(experiments.Scenario), Metrics: []run.Metric{m}}
	simulated, expected = report.Beside(v, run.Theory{Closed: c.Closed})
	return expected, simulated
}

// rounded is a printed number, and its value in the unit's base.
type rounded struct {
	text  string
	value float64
}

// round prints a number to within a step, without trailing zeros.
func round(scale report.Scale, x, step float64) rounded {
	text := scale.Number(x, step)
	if strings.Contains(text, ".") && !strings.Contains(text, "e") {
		text = strings.TrimRight(strings.TrimRight(text, "0"), ".")
	}
	if value, err := strconv.ParseFloat(text, 64); err == nil {
		x = value / scale.Factor
	}
	return rounded{text, x}
}
