package present

import (
	"fmt"
	"math"

	"nines/experiments"
	"nines/experiments/figures"
	"nines/experiments/year"
	"nines/plots"
	"nines/sim/words"
)

// Figure shows each variant against the budget, and the ranges and risks of the best one.
func (y *AllYears) Figure() figures.Drawn {
	all, unit := judgedYears(y.All())
	best, file := bestYear(all), experiments.File{Name: y.Scenario}
	meaning := "In a bad minute all requests fail."
	if unit != badMinutes {
		meaning = "In an unfulfilled minute all work fails, is lost or comes too late."
	}
	f := plots.Budget{
		Title: yearAnswer(y.All()), Limit: best.Budget, TotalsLabel: unit + " a year", PartsLabel: unit + " a year, by risk",
		Caption: meaning + " Each panel has its own scale. The dotted bar is an upper bound: it adds what a collapse " +
			"could cost that no episode has shown. Faults at once count only what their meeting adds.",
		Provenance: plots.Provenance{
			Method: fmt.Sprintf("%s episodes; 95 %% intervals: %s", words.Grouped(best.Episodes), best.Method),
			Seed:   uint64(y.Seed), Scenario: file.BaseName(), Hash: fmt.Sprintf("%.8s", y.Hash),
		},
	}
	f.Title, f.Caption = carryingFirst(y.RankedCaveats, f.Title, f.Caption)
	row := func(name string, e year.Estimate) plots.Row {
		return plots.Row{Name: name, Value: plots.Estimate{Value: e.Value, Low: e.Low, High: e.High}}
	}
	for _, one := range all {
		f.Totals = append(f.Totals, row(one.Variant, one.BadMinutes))
	}
	with := "with "
	if len(all) == 1 {
		f.Totals[0].Name = "all risks"
	} else {
		with, f.PartsLabel = best.Variant+" with ", best.Variant+": "+f.PartsLabel
	}
	for _, r := range best.Ranges {
		for _, end := range []year.Trial{r.Low, r.High} {
			if end.BadMinutes != nil {
				f.Totals = append(f.Totals, row(with+rangeName(r)+" "+end.Value, *end.Judged()))
			}
		}
	}
	f.Bounds = []plots.Row{row(with+neverSeen, year.Estimate{High: best.BadMinutes.High + best.Omitted.BadMinutes})}
	for _, risk := range shownRisks(best.Result) {
		if risk.Name == otherMeetings {
			risk.BadMinutes.Low = math.NaN() // a sum of rows has no interval
		}
		f.Parts = append(f.Parts, row(risk.Name, risk.BadMinutes))
	}
	return figures.Drawn{Name: "risks", Figure: f}
}
