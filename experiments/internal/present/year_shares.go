package present

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"nines/experiments/internal/answer"
	"nines/experiments/internal/platform/digits"
	"nines/experiments/internal/present/layout"
	"nines/experiments/year"
	"nines/plots"
	"nines/sim/words"
)

// estimatedShares returns the ratio measures of measure.report, such as stale(users), that at least one
// variant has an estimate of. Each appears once.
func estimatedShares(all []answer.OneYear) (shares []year.Share) {
	for _, y := range all {
		for _, s := range y.Shares {
			if s.Estimate != nil && !slices.ContainsFunc(shares, func(known year.Share) bool { return known.Measure == s.Measure }) {
				shares = append(shares, s)
			}
		}
	}
	return shares
}

// shareCell formats a ratio as a percentage, with two significant digits of its distance from 0% or 100%.
// The confidence interval is rounded outwards. A nil estimate gives an empty cell.
func (w wording) shareCell(e *year.Estimate) layout.Cell {
	const slack = 1e-6 // of the last digit, so that a floating-point error does not widen an exact bound
	if e == nil {
		return layout.Cell{}
	}
	places := digits.Decimals(100 * cmp.Or(min(e.Value, 1-e.Value), e.High-e.Low, 1))
	scale := math.Pow10(places)
	text := func(digits float64) string {
		if digits == 0 || digits == 100*scale {
			return fmt.Sprint(math.Abs(digits) / scale)
		}
		return fmt.Sprintf("%.*f", places, digits/scale)
	}
	low, high := math.Floor(float64(100*scale*e.Low)+slack), math.Ceil(float64(100*scale*e.High)-slack)
	return layout.Cell{Text: text(math.Round(100*scale*e.Value)) + "%", Detail: w.say("{1} to {2}", text(low), text(high))}
}

// inPercent converts a ratio for a figure. A nil estimate becomes NaN, which is drawn as a gap.
func inPercent(e *year.Estimate) plots.Estimate {
	if e == nil {
		return plots.Estimate{Value: math.NaN(), Low: math.NaN(), High: math.NaN()}
	}
	return plots.Estimate{Value: 100 * e.Value, Low: 100 * e.Low, High: 100 * e.High}
}

// shares returns a table of the shares of some variants, and names those that are left out.
func (w wording) shares(all ...answer.OneYear) []layout.Block {
	t := layout.Table{Columns: []layout.Column{
		{Title: w.say("Other measure"), Holds: layout.Words}, {Title: w.say("Variant")}, {Title: w.say("Over the year"), Holds: layout.Numbers},
	}}
	for _, s := range estimatedShares(all) {
		for _, y := range all {
			var variant layout.Cell
			if len(all) > 1 {
				variant.Text = y.Variant
			}
			if e := y.EstimateOf(s.Measure); e != nil {
				t.Add(layout.Cell{Text: w.Text(s.Label), Detail: s.Measure}, variant, w.shareCell(e))
			}
		}
	}
	return append([]layout.Block{t}, notes(w.shareNotes(all...)...)...)
}

// shareNotes explains which measures have no estimate, and which have only a reliable confidence interval.
func (w wording) shareNotes(all ...answer.OneYear) (texts []string) {
	for _, y := range all {
		for _, s := range y.Shares {
			if s.LeftOut != "" {
				texts = words.Once(texts, w.say("{1} is not estimated: {2}.", s.Measure, w.Part("left-out", s.LeftOut)))
			} else if s.Unknown != "" {
				texts = words.Once(texts, w.say("For {1}, rely only on the confidence interval. It allows for what was not simulated: {2}.", s.Measure, w.Part("unseen", s.Unknown)))
			}
		}
	}
	return texts
}

// sharePanels has a panel for each share, with a bar for each variant.
func sharePanels(all []answer.OneYear) (panels []plots.BudgetShare) {
	for _, s := range estimatedShares(all) {
		panel := plots.BudgetShare{Name: s.Measure, Label: s.Label + ", %"}
		for _, y := range all {
			name := y.Variant
			if len(all) == 1 {
				name = "the whole year"
			}
			if e := y.EstimateOf(s.Measure); e != nil {
				panel.Rows = append(panel.Rows, plots.Row{Name: name, Value: inPercent(e)})
			}
		}
		panels = append(panels, panel)
	}
	return panels
}
