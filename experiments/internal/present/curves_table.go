package present

import (
	"cmp"
	"math"
	"slices"

	"nines/experiments"
	"nines/experiments/internal/answer"
	"nines/experiments/internal/present/tidy"
	"nines/experiments/stats"
	"nines/experiments/year"
	"nines/sim/words"
)

// This file gives the rows of points.csv for sweep --year. Scripts match the names of its measures, so
// they must not change.

// yearMeasures names the three forms of one yearly estimate.
type yearMeasures struct{ share, rest, time string }

var (
	ofResponses = yearMeasures{"availability", "unavailability", "downtime"}
	ofWork      = yearMeasures{"fulfilled", "unfulfilled", "unfulfilled time"}
)

// PointsTable returns points.csv. It needs the axes of the study, because the curves keep only those
// that vary independently. Every configuration has the same measures.
func PointsTable(c *answer.Curves, study []experiments.Axis) []byte {
	var hasWork, hasLosses bool
	var shares []string
	for _, p := range c.Points {
		hasWork = hasWork || p.Result != nil && p.Fulfilled != nil
		hasLosses = hasLosses || p.Result != nil && p.LossInterval != nil
		for _, s := range p.Shares {
			shares = words.Once(shares, s.Measure)
		}
	}
	var points []tidy.Point
	for _, p := range c.Points {
		rows := downtimeRows(p, ofResponses)
		if hasWork {
			rows = append(rows, downtimeRows(p, ofWork)...)
		}
		rows = append(rows, allowanceRow(p))
		if hasLosses {
			rows = append(rows, lossRow(p))
		}
		for _, measure := range shares {
			rows = append(rows, shareRow(p, measure))
		}
		points = append(points, tidy.Point{Variant: p.Variant, Coordinates: p.Coordinates, Rows: rows})
	}
	return tidy.Table(study, points)
}

// measureRow returns a row of the configuration. why is the reason if the estimate has no value.
func measureRow(p answer.YearPoint, measure, unit string, e year.Estimate, why string) tidy.Row {
	row := tidy.Row{Measure: measure, Value: e.Value, Low: e.Low, High: e.High, Unit: unit, Reference: math.NaN()}
	if p.Result != nil {
		row.N = p.Episodes
	}
	if math.IsNaN(e.Value) {
		row.Note = tidy.NoEstimate + cmp.Or(p.Refused, why)
	}
	return row
}

// downtimeRows returns the share that was served, the rest, and the rest as a time. The rest is
// computed from the minutes, because one minus the share would lose the digits of many nines.
func downtimeRows(p answer.YearPoint, names yearMeasures) []tidy.Row {
	share, minutes := answer.NoEstimate, answer.NoEstimate
	if r := p.Result; r != nil {
		if names == ofWork {
			r = cmp.Or(r.Fulfilled, r) // without asynchronous work, a response is all there is to complete
		}
		share, minutes = r.Availability, r.BadMinutes
	}
	if p.HasOnlyInterval() {
		share.Value, minutes.Value = math.NaN(), math.NaN()
	}
	const why = "too little was simulated; a larger --budget may help"
	rows := []tidy.Row{
		measureRow(p, names.share, tidy.Fraction, share, why),
		measureRow(p, names.rest, tidy.Fraction, converted(minutes, asShareOfYear), why),
		measureRow(p, names.time, tidy.SecondsAYear, converted(minutes, asSeconds), why),
	}
	if r := p.Reference; r != nil && answer.IsWholeRunMeasure(r.Measure, "fulfilled") == (names == ofWork) {
		rows[0].Reference, rows[1].Reference, rows[2].Reference = 1-asShareOfYear(r.BadMinutes), asShareOfYear(r.BadMinutes), asSeconds(r.BadMinutes)
	}
	return rows
}

func asShareOfYear(minutes float64) float64 { return stats.Round(minutes / year.Minutes) }

func asSeconds(minutes float64) float64 { return 60 * minutes }

func converted(e year.Estimate, convert func(float64) float64) year.Estimate {
	return year.Estimate{Value: convert(e.Value), Low: convert(e.Low), High: convert(e.High)}
}

// allowanceRow returns the allowance for unobserved failures. It is a bound, so it has no interval.
func allowanceRow(p answer.YearPoint) tidy.Row {
	allowance := answer.NoEstimate
	if p.Result != nil {
		allowance.Value = asSeconds(p.Judged().Omitted.BadMinutes)
	}
	return measureRow(p, "allowance", tidy.SecondsAYear, allowance, "")
}

func lossRow(p answer.YearPoint) tidy.Row {
	losses := answer.NoEstimate
	if p.Result != nil && p.LossInterval != nil {
		losses = *p.LossInterval
	}
	return measureRow(p, "losses", tidy.PerYear, losses, "nothing keeps data")
}

func shareRow(p answer.YearPoint, measure string) tidy.Row {
	i := slices.IndexFunc(p.Shares, func(s year.Share) bool { return s.Measure == measure })
	if i < 0 {
		return measureRow(p, measure, tidy.Fraction, answer.NoEstimate, "the configuration does not report it")
	}
	return measureRow(p, measure, tidy.Fraction, *cmp.Or(p.Shares[i].Estimate, &answer.NoEstimate), p.Shares[i].LeftOut)
}
