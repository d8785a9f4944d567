package cli

import (
	"fmt"
	"math"
	"strconv"

	"nines/experiments/report"
	"nines/experiments/year"
	"nines/sim/words"

	"github.com/jedib0t/go-pretty/v6/table"
)

// years prints the year of one variant, or a line for each variant and the year of the best.
func (p *page) years(all []oneYear) {
	best := all[0]
	if len(all) > 1 {
		t := report.NewTable()
		t.AppendHeader(table.Row{"", "availability", "bad minutes a year", "goal"})
		for _, one := range all {
			t.AppendRow(table.Row{one.Variant, availability(one.Availability), minutes(one.BadMinutes), goalWord(one.Result)})
			if one.BadMinutes.Value < best.BadMinutes.Value {
				best = one
			}
		}
		p.verbatim(t.Render())
		p.line("\nThe risks of %s (--variant shows those of another):", best.Variant)
	}
	p.heading(p.wrap(yearAnswer(best.Result), p.style.Width))
	p.line("")
	p.risks(best.Result)
	p.line("")
	for _, sentence := range append(yearNotes(best), best.Remarks...) {
		p.verbatim(p.wrap(sentence, p.style.Width))
	}
}

func goalWord(r *year.Result) string {
	switch {
	case r.Goal == 0:
		return "none"
	case r.Met:
		return "met"
	case r.Missed:
		return "missed"
	}
	return "undecided"
}

func yearAnswer(r *year.Result) string {
	answer := availability(r.Availability) + " of a year's requests succeed."
	if r.BadMinutes.High == 0 {
		answer = fmt.Sprintf("No request failed in %s episodes.", words.Grouped(r.Episodes))
	}
	if r.Goal > 0 {
		answer += fmt.Sprintf(" The goal of %.10g%% is %s.", 100*r.Goal, goalWord(r))
	}
	if worst := r.Risks[0]; worst.BadMinutes.Value > 0 {
		answer += fmt.Sprintf(" The largest risk is %q.", worst.Name)
	}
	return answer
}

// risks prints the table. Meetings that hardly matter share a line.
func (p *page) risks(r *year.Result) {
	whole, of := r.Budget, "of the budget"
	if r.Goal == 0 {
		whole, of = max(r.BadMinutes.Value, 1e-9), "share"
	}
	t := report.NewTable()
	t.AppendHeader(table.Row{"", "times a year", "bad minutes a year", of})
	report.AlignRight(t, 2, 3)
	row := func(name, times, bad string, value float64) {
		t.AppendRow(table.Row{name, times, bad, fmt.Sprintf("%.1f%%", math.Round(1000*value/whole)/10+0)})
	}
	var times, small float64
	for _, risk := range r.Risks {
		switch bad := risk.BadMinutes; {
		case risk.Meeting && math.Abs(bad.Value) <= r.BadMinutes.Value/100:
			times, small = times+risk.PerYear, small+bad.Value
		case risk.PerYear > 0:
			row(risk.Name, rough(risk.PerYear), minutes(bad), bad.Value)
		case bad.Value > 0:
			row(risk.Name, "", minutes(bad), bad.Value)
		}
	}
	if times > 0 {
		row("other faults at once", rough(times), rough(small), small)
	}
	row("all", "", minutes(r.BadMinutes), r.BadMinutes.Value)
	if unseen := r.Omitted.BadMinutes; r.Goal > 0 {
		row("a collapse that was never seen", "", "up to "+rough(unseen), unseen)
	} else {
		t.AppendRow(table.Row{"a collapse that was never seen", "", "up to " + rough(unseen), ""})
	}
	p.verbatim(t.Render())
}

func yearNotes(y oneYear) (notes []string) {
	note := func(format string, args ...any) { notes = append(notes, fmt.Sprintf(format, args...)) }
	if y.Goal > 0 {
		note("The budget is %s bad minutes. %g%% of the years stay within it.", rough(y.Budget), math.Floor(1000*y.Years.Meeting)/10)
	}
	if y.Years.Bad > 0 {
		note("A typical year has %s bad minutes. One year in 20 has more than %s.", rough(y.Years.Median), rough(y.Years.Bad))
	}
	other := "missed"
	if y.BadMinutes.Value > y.Budget {
		other = "met"
	}
	for _, f := range y.Flips[:min(2, len(y.Flips))] {
		if f.Input == "together" {
			note("The goal would be %s if %s had together: %s%% instead of %s%%.", other, f.Fault, rough(100*f.At), rough(100*f.Now))
		} else {
			note("The goal would be %s if %s came about %s times a year instead of %s.", other, f.Fault, rough(f.At), rough(f.Now))
		}
	}
	if y.Losses > 0 {
		note("Acknowledged data is lost about %s times a year. The minutes do not count that.", rough(y.Losses))
	}
	if y.Goal > 0 && !y.Met && !y.Missed {
		note("A larger --budget narrows the interval, and lowers what was never seen.")
	}
	note("95%% intervals, from %s episodes. More: nines explain risks", words.Grouped(y.Episodes))
	return notes
}

// decimals returns how many a number needs for two significant digits.
func decimals(x float64) int {
	if x == 0 {
		return 0
	}
	return max(0, min(1-int(math.Floor(math.Log10(math.Abs(x)))), 9))
}

func fixed(x float64, decimals int) string {
	if decimals == 0 && x >= 0 {
		return words.Grouped(int64(math.Round(x)))
	}
	return strconv.FormatFloat(x, 'f', decimals, 64)
}

// rough prints two significant digits, or all that stand before the point.
func rough(x float64) string { return fixed(x, decimals(x)) }

// minutes prints an estimate of bad minutes.
func minutes(e year.Estimate) string {
	if e.Low == e.High {
		return rough(e.Value)
	}
	d := decimals(max(math.Abs(e.Value), e.High/10))
	if fixed(e.Low, d) == fixed(e.High, d) {
		d++
	}
	return fmt.Sprintf("%s [%s, %s]", fixed(e.Value, d), fixed(e.Low, d), fixed(e.High, d))
}

// availability prints a share with two digits of what it lacks.
func availability(e year.Estimate) string {
	d := decimals(100 * (1 - e.Low))
	return fmt.Sprintf("%.*f%% [%.*f, %.*f]", d, 100*e.Value, d, 100*e.Low, d, 100*e.High)
}
