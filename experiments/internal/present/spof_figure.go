package present

import (
	"cmp"
	"fmt"
	"math"

	"nines/experiments"
	"nines/experiments/figures"
	"nines/experiments/internal/failure/spof"
	"nines/plots"
)

// drawnOutcomes maps the outcomes in losses.csv to the words that the figure shows.
var drawnOutcomes = map[string]string{
	string(spof.Stops):    "lasting outage",
	string(spof.Degrades): "lasting errors",
	"can collapse":        "risk of collapse",
	"not judged":          "not evaluated",
}

// figure draws a bar for each failure in the table. The row names also go into a CSV file, so they must
// stay stable.
func (v spofView) figure() figures.Drawn {
	file, shown := experiments.File{Name: v.Scenario}, spof.Shown(v.Losses)
	headline := v.verdict().Paragraph(v.Language)
	f := plots.Bars{
		Title: headline, Axis: plots.Axis{Label: "requests lost in the " + roundedDuration(v.Horizon) + " after the loss, %", High: 100},
		Caption: fmt.Sprintf("The worst %d of %d failures, each compared with a fault-free run of the same requests. Losing all machines of a system at once does not count as a single point of failure.",
			len(shown), len(v.Losses)),
		Provenance: plots.Provenance{Method: "95% confidence intervals: ratio of sums, jackknife", Seed: uint64(v.Seed), Scenario: file.BaseName(), Hash: fmt.Sprintf("%.8s", v.Hash)},
	}
	if len(v.Baselines) > 0 {
		f.Caption += " Each bar shows the worst-affected workload."
	}
	f.Names = make(map[string]string)
	addRow := func(l *spof.Loss, outcome string, lost plots.Estimate) {
		prefix := v.lossLabel(l) + ": "
		f.Rows = append(f.Rows, plots.Row{Name: prefix + outcome, Value: lost})
		f.Names[prefix+outcome] = prefix + cmp.Or(drawnOutcomes[outcome], outcome)
	}
	for _, l := range shown {
		h := plots.Estimate{Value: 100 * float64(l.Cost().Value), Low: 100 * float64(l.Cost().Low), High: 100 * float64(l.Cost().High), N: int(l.Runs)}
		if l.Outcome == spof.Unjudged { // all clients are at the failed site or region
			addRow(l, "not judged", plots.Estimate{Value: math.NaN()})
			continue
		}
		says := string(l.Outcome)
		if l.Fragile() {
			says = "can collapse"
		} else if l.MayFlap { // a health check or circuit breaker may cause outages later
			says = "may flap"
		}
		addRow(l, says, h)
		f.Provenance.N = max(f.Provenance.N, int(l.Runs))
	}
	if shown == nil {
		f.Caption, f.Rows = "No failure was simulated.", []plots.Row{{Name: "any loss", Value: plots.Estimate{Value: math.NaN()}}}
	}
	f.Title, f.Provenance.Caveat = addTopCaveat(v.RankedCaveats, f.Title)
	return figures.Drawn{Name: "losses", Title: "Impact of each failure", Alt: headline, Figure: f}
}
