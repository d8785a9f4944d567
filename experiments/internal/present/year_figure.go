package present

import (
	"fmt"
	"math"
	"slices"

	"nines/experiments"
	"nines/experiments/figures"
	"nines/experiments/internal/answer"
	"nines/experiments/internal/present/language"
	"nines/experiments/year"
	"nines/plots"
	"nines/sim/words"
)

// The units in which a year is drawn. Both are weighted by the share of requests affected.
const (
	downtimeUnit    = "minutes of downtime"
	unfulfilledUnit = "minutes of unfulfilled work" // also counts asynchronous work that does not complete
)

// downtimeName returns what the minutes of some years count: unfulfilled work if that decides the goal of
// any, and otherwise downtime.
func downtimeName(all []answer.OneYear) string {
	if slices.ContainsFunc(all, func(y answer.OneYear) bool { return y.Result != nil && y.CountsAsyncWork() }) {
		return unfulfilledUnit
	}
	return downtimeUnit
}

// figure draws the downtime of each variant against the error budget. For the best variant it adds the
// failure modes, and the downtime at both ends of each input given as a range.
func (y yearsView) figure() figures.Drawn {
	var all []answer.OneYear
	for _, one := range y.All() {
		all = append(all, one.AsJudged())
	}
	v, file := newYearView(answer.Best(y.All()), nil, y.src), experiments.File{Name: y.Scenario}
	best, unit := v.year, downtimeName(y.All())
	meaning := "Downtime is weighted by the share of requests that fail."
	if unit != downtimeUnit {
		meaning = "Minutes are weighted by the share of work that fails, is lost or completes too late."
	}
	// Scripts may match the names of the total and the bound in risks.csv, so only the drawing rewords them.
	const total = "all risks"
	parts, unseen := "failure mode", "a collapse never seen"
	if len(best.Modes) == 0 { // a folder of 1.0.0 or earlier has no failure modes
		parts = "risk"
	} else if best.OmittedIsCalm {
		unseen = "rare failures never seen"
	}
	title := language.Join(y.variantVerdicts(all), v.verdict().Paragraph(y.Language))
	caption := language.Join(v.whyUndecided(), meaning)
	f := plots.Budget{
		Title: title, Limit: best.Budget, TotalsLabel: unit + " a year", PartsLabel: unit + " a year, by " + parts,
		Caption: caption + " Each panel has its own scale. A dotted bar is an upper bound. The bound of the total includes failures " +
			"too rare to appear in the trials. Overlapping faults count only the extra downtime of the overlap.",
		Provenance: plots.Provenance{
			Method: fmt.Sprintf("%s trials; 95%% confidence intervals: %s", words.Grouped(best.Episodes), best.Method),
			Seed:   uint64(y.Seed), Scenario: file.BaseName(), Hash: fmt.Sprintf("%.8s", y.Hash),
		},
	}
	f.Title, f.Provenance.Caveat = addTopCaveat(y.RankedCaveats, f.Title)
	row := func(name string, e year.Estimate) plots.Row {
		return plots.Row{Name: name, Value: plots.Estimate{Value: e.Value, Low: e.Low, High: e.High}}
	}
	for _, one := range all {
		f.Totals = append(f.Totals, row(one.Variant, one.BadMinutes))
	}
	with := "with "
	if len(all) == 1 {
		f.Totals[0].Name = total
	} else {
		with, f.PartsLabel = best.Variant+" with ", best.Variant+": "+f.PartsLabel
	}
	for _, r := range best.Ranges {
		for _, end := range []year.Trial{r.Low, r.High} {
			if end.BadMinutes != nil {
				f.Totals = append(f.Totals, row(with+rangedInputName(r)+" "+end.Value, *end.Judged()))
			}
		}
	}
	f.Bounds = []plots.Row{row(with+unseen, year.Estimate{High: best.BadMinutes.High + best.Omitted.BadMinutes})}
	f.Names = map[string]string{total: "all faults", with + unseen: with + "unobserved failures"}
	y.addHalves(&f, best, len(all) > 1)
	for _, part := range y.yearRows(best.Result) {
		if part.noInterval {
			part.BadMinutes.Low = math.NaN()
		}
		if part.Tried {
			f.Parts = append(f.Parts, row(part.Name, part.BadMinutes))
		} else {
			f.PartBounds = append(f.PartBounds, row("no trial: "+part.Name, part.BadMinutes))
		}
	}
	f.Shares = sharePanels(all) // other reported ratios, such as stale reads
	return figures.Drawn{Name: "risks", Figure: f}
}

// addHalves adds the totals with each half of the logs.
func (w wording) addHalves(f *plots.Budget, y answer.OneYear, namesVariant bool) {
	for _, half := range y.Halves {
		e := half.Judged()
		if e == nil {
			continue
		}
		name, shown := half.Value+" half of the log", w.halfName(half)
		if namesVariant {
			name, shown = y.Variant+", "+name, w.say("{1}, from {2}", y.Variant, shown)
		}
		f.Totals = append(f.Totals, plots.Row{Name: name, Value: plots.Estimate{Value: e.Value, Low: e.Low, High: e.High}})
		f.Names[name] = shown
	}
}
