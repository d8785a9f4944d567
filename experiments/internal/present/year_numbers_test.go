package present

import (
	"cmp"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/find"
	"nines/experiments/internal/answer"
	"nines/experiments/report"
	"nines/experiments/run"
	"nines/experiments/stats"
	"nines/experiments/year"

	"pgregory.net/rapid"
)

var printedNumber = regexp.MustCompile(`\d+(,\d{3})*(\.\d+)?(e-?\d+)?`)

func numbersIn(text string) (all []float64) {
	for _, number := range printedNumber.FindAllString(text, -1) {
		x, _ := strconv.ParseFloat(strings.ReplaceAll(number, ",", ""), 64)
		all = append(all, x)
	}
	return all
}

// drawNear draws an estimate whose three numbers are off a limit by 30 % to a millionth of it.
func drawNear(t *rapid.T, limit float64) year.Estimate {
	size := math.Pow10(-rapid.IntRange(3, 6).Draw(t, "size"))
	steps := rapid.SliceOfNDistinct(rapid.IntRange(-300, 300), 3, 3, rapid.ID).Draw(t, "steps")
	slices.Sort(steps)
	at := func(i int) float64 { return stats.Round(limit * (1 + size*(float64(steps[i])+0.37))) }
	return year.Estimate{Low: at(0), Value: at(1), High: at(2)}
}

// keepsSides demands that printed numbers compare with the printed limit as the real ones do with theirs.
func keepsSides(t *rapid.T, text string, printed []float64, printedLimit, limit float64, values ...float64) {
	t.Helper()
	if len(printed) == 0 {
		t.Fatalf("%q has no number", text)
	}
	for i, x := range printed {
		if cmp.Compare(x, printedLimit) != cmp.Compare(values[i], limit) {
			t.Fatalf("%q beside %v stands for %v beside %v", text, printedLimit, values, limit)
		}
	}
}

func TestRoundingKeepsTheVerdictOfAYear(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		goal := rapid.SampledFrom([]float64{90, 99, 99.9, 99.95, 99.975, 99.99, 99.999, 99.99999}).Draw(t, "goal")
		r := &year.Result{Goal: goal / 100, Budget: stats.Round((100 - goal) / 100 * year.Minutes)}
		e := drawNear(t, r.Budget)
		r.BadMinutes, r.Omitted.BadMinutes = e, math.Abs(r.Budget-e.High)*rapid.SampledFrom([]float64{0, 0.5, 0.98, 1.02, 2}).Draw(t, "unseen")
		r.Availability = year.Estimate{Value: 1 - e.Value/year.Minutes, Low: 1 - e.High/year.Minutes, High: 1 - e.Low/year.Minutes}
		y, a := answer.OneYear{Result: r}, r.Availability
		keepsSides(t, availabilitySentence(y), numbersIn(availabilitySentence(y)), goal, r.Goal, a.Value, a.Low, a.High)

		budget := numbersIn(printedBudget(r.Budget, []answer.OneYear{y}))[0]
		v := newYearView(y, nil, Source{})
		value, interval, unseen := v.total()
		bad := value + " " + cmp.Or(interval, value+" to "+value)
		printed := append(numbersIn(bad), numbersIn(bad)[2]+numbersIn(unseen)[0])
		keepsSides(t, bad+" + "+unseen, printed, budget, r.Budget, e.Value, e.Low, e.High, e.High+r.Omitted.BadMinutes)

		share := shareOfBudget(r, e.Value)
		keepsSides(t, share, numbersIn(share), 100, r.Budget, e.Value)
		keepsSides(t, v.nines(), numbersIn(v.nines()), math.Round(-1e12*math.Log10(r.Budget/year.Minutes))/1e12, -r.Budget, -e.Value)

		cell := pointCell(answer.YearPoint{OneYear: y})
		if printed = numbersIn(cell); strings.Contains(cell, "±") {
			printed = []float64{printed[0], printed[0] * (1 - printed[1]/100), printed[0] * (1 + printed[1]/100)}
		}
		keepsSides(t, cell, printed, r.Budget, r.Budget, e.Value, e.Low, e.High)
	})
}

func TestRoundingKeepsTheVerdictOfAMeasure(t *testing.T) {
	type bound struct {
		unit           experiments.Unit
		limit, printed float64
	}
	bounds := []bound{
		{experiments.Share, 0.75, 75}, {experiments.Share, 0.00125, 0.125}, {experiments.Span, 200e6, 200}, {experiments.Span, 12.5e9, 12.5},
		{experiments.Count, 1000, 1000}, {experiments.Count, 2.5e8, 2.5e8}, {experiments.Chance, 1e-9, 1e-9},
	}
	rapid.Check(t, func(t *rapid.T) {
		b := rapid.SampledFrom(bounds).Draw(t, "bound")
		e := drawNear(t, b.limit)
		if rapid.Bool().Draw(t, "exact") {
			e.Low, e.High = e.Value, e.Value
		}
		x := experiments.Expectation{Expression: experiments.Expression{Measure: &experiments.Measure{Unit: b.unit}}, Relation: "<", Value: b.limit}
		i := stats.Interval{Value: e.Value, Low: e.Low, High: e.High, N: 20}
		value, low, high := report.Told(run.Metric{Expression: x.Expression, Interval: i, Runs: i.N, Limits: []float64{b.limit}})
		for _, text := range []string{estimateText(find.Goal{Expectation: x}, find.Estimate{Interval: i}), value + " " + low + " " + high} {
			printed := numbersIn(text)
			switch len(printed) {
			case 1: // it stands for the whole interval
				printed = slices.Repeat(printed, 3)
			case 2:
				printed = []float64{printed[0], printed[0] - printed[1], printed[0] + printed[1]}
			}
			keepsSides(t, text, printed[1:], b.printed, b.limit, e.Low, e.High)
		}
	})
}
