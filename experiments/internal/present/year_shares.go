package present

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"nines/experiments/year"
	"nines/plots"
	"nines/sim/words"

	"github.com/jedib0t/go-pretty/v6/table"
)

// estimatedShares returns the ratio measures of measure.report, such as stale(users), that at least one
// variant has an estimate of. Each appears once.
func estimatedShares(all []OneYear) (shares []year.Share) {
	for _, y := range all {
		for _, s := range y.Shares {
			if s.Estimate != nil && !slices.ContainsFunc(shares, func(known year.Share) bool { return known.Measure == s.Measure }) {
				shares = append(shares, s)
			}
		}
	}
	return shares
}

// estimateOf returns the estimate of a share, or nil.
func (y OneYear) estimateOf(measure string) *year.Estimate {
	if i := slices.IndexFunc(y.Shares, func(s year.Share) bool { return s.Measure == measure }); i >= 0 {
		return y.Shares[i].Estimate
	}
	return nil
}

// shareCell formats a ratio as a percentage, with two significant digits of its distance from 0% or 100%.
// The confidence interval is rounded outwards. A nil estimate gives an empty cell.
func shareCell(e *year.Estimate) string {
	const slack = 1e-6 // of the last digit, so that a floating-point error does not widen an exact bound
	if e == nil {
		return ""
	}
	places := decimals(100 * cmp.Or(min(e.Value, 1-e.Value), e.High-e.Low, 1))
	scale := math.Pow10(places)
	text := func(digits float64) string {
		if digits == 0 || digits == 100*scale {
			return fmt.Sprint(math.Abs(digits) / scale)
		}
		return fmt.Sprintf("%.*f", places, digits/scale)
	}
	low, high := math.Floor(float64(100*scale*e.Low)+slack), math.Ceil(float64(100*scale*e.High)-slack)
	return fmt.Sprintf("%s%% [%s, %s]", text(math.Round(100*scale*e.Value)), text(low), text(high))
}

// inPercent converts a ratio for a figure. A nil estimate becomes NaN, which is drawn as a gap.
func inPercent(e *year.Estimate) plots.Estimate {
	if e == nil {
		return plots.Estimate{Value: math.NaN(), Low: math.NaN(), High: math.NaN()}
	}
	return plots.Estimate{Value: 100 * e.Value, Low: 100 * e.Low, High: 100 * e.High}
}

// BeforeShares returns the verdict as a progress message, so that the user need not wait until the
// measures of measure.report are estimated too.
func (y OneYear) BeforeShares() string {
	text := yearAnswer([]OneYear{y}) + " The measures under measure.report are estimated next."
	if y.Variant == "" {
		return text
	}
	return fmt.Sprintf("Variant %q: %s", y.Variant, text)
}

// reportedShares prints the shares of all variants, and names those that are left out.
func (p *Page) reportedShares(all []OneYear) {
	rows := []table.Row{{"", "over the year"}}
	for _, s := range estimatedShares(all) {
		for _, y := range all {
			name := s.Measure + withVariant(y, all)
			if e := y.estimateOf(s.Measure); e != nil {
				rows = append(rows, table.Row{name, shareCell(e)})
			}
		}
	}
	if len(rows) > 1 {
		p.fitTable(rows)
	}
	p.notes(ratioMeasureNotes(all...))
}

// ratioMeasureNotes explains which measures have no estimate, and which have only a reliable confidence
// interval.
func ratioMeasureNotes(all ...OneYear) (notes []string) {
	for _, y := range all {
		for _, s := range y.Shares {
			if s.LeftOut != "" {
				notes = words.Once(notes, fmt.Sprintf("%s is not estimated: %s.", s.Measure, s.LeftOut))
			} else if s.Unknown != "" {
				notes = words.Once(notes, fmt.Sprintf("For %s, rely only on the confidence interval. It allows for what was not simulated: %s.", s.Measure, s.Unknown))
			}
		}
	}
	return notes
}

// sharePanels has a panel for each share, with a bar for each variant.
func sharePanels(all []OneYear) (panels []plots.BudgetShare) {
	for _, s := range estimatedShares(all) {
		panel := plots.BudgetShare{Name: s.Measure, Label: s.Label + ", %"}
		for _, y := range all {
			name := y.Variant
			if len(all) == 1 {
				name = "the whole year"
			}
			if e := y.estimateOf(s.Measure); e != nil {
				panel.Rows = append(panel.Rows, plots.Row{Name: name, Value: inPercent(e)})
			}
		}
		panels = append(panels, panel)
	}
	return panels
}
