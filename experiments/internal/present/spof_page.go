package present

import (
	"bytes"
	"cmp"
	"fmt"
	"math"
	"strconv"

	"nines/experiments"
	"nines/experiments/figures"
	"nines/experiments/internal/verdicts/spof"
	"nines/experiments/page"
	"nines/plots"
)

// Figure draws the harm of the losses that the table shows.
func (w *Weaknesses) Figure() figures.Drawn {
	file, shown := experiments.File{Name: w.Scenario}, spof.Shown(w.Losses)
	f := plots.Bars{
		Title: w.Headline(), Axis: plots.Axis{Label: "requests lost in the " + roughly(w.Horizon) + " after the loss, %", High: 100},
		Caption: fmt.Sprintf("The worst losses, %d of %d, each against the same requests without it. The loss of all machines of a system is no single point of failure.",
			len(shown), len(w.Losses)),
		Provenance: plots.Provenance{Method: "95 % intervals: ratio of sums, jackknife", Seed: uint64(w.Seed), Scenario: file.BaseName(), Hash: fmt.Sprintf("%.8s", w.Hash)},
	}
	if len(w.Baselines) > 0 {
		f.Caption += " Each bar shows the load that loses the greatest share."
	}
	for _, l := range shown {
		h := plots.Estimate{Value: 100 * float64(l.Cost().Value), Low: 100 * float64(l.Cost().Low), High: 100 * float64(l.Cost().High), N: int(l.Runs)}
		if l.Outcome == spof.Unjudged {
			f.Rows = append(f.Rows, plots.Row{Name: lossName(l) + ": not judged", Value: plots.Estimate{Value: math.NaN()}})
			continue
		}
		says := string(l.Outcome)
		if l.Fragile() {
			says = "can collapse"
		} else if l.MayFlap {
			says = "may flap"
		}
		f.Rows, f.Provenance.N = append(f.Rows, plots.Row{Name: lossName(l) + ": " + says, Value: h}), max(f.Provenance.N, int(l.Runs))
	}
	if shown == nil {
		f.Caption, f.Rows = "Nothing was taken out.", []plots.Row{{Name: "any loss", Value: plots.Estimate{Value: math.NaN()}}}
	}
	f.Title, f.Caption = carryingFirst(w.RankedCaveats, f.Title, f.Caption)
	return figures.Drawn{Name: "losses", Title: "What each loss costs", Alt: w.Headline(), Figure: f}
}

// Page returns the answer with all losses, as HTML. worst is a run of the first loss, or nil.
func (w *Weaknesses) Page(title string, worst *experiments.Observation) ([]byte, error) {
	p := &page.Page{
		Title: "Single points of failure: " + cmp.Or(title, w.Scenario), Conclusion: w.Headline(), Warnings: w.Warnings,
		Facts: []page.Fact{{Name: "hash of the scenario", Value: w.Hash}, {Name: "seed", Value: strconv.FormatUint(uint64(w.Seed), 10)}, {Name: "made by", Value: w.Tool}},
	}
	leading, rest := w.RankedCaveats.Split()
	p.Caveats, p.MoreCaveats = leading.OnPage().After(""), rest.OnPage().Strings()
	var wide, narrow bytes.Buffer
	d := w.Figure()
	if err := cmp.Or(plots.WriteSVG(&wide, d.Figure), plots.Style{Width: plots.SingleColumn}.WriteSVG(&narrow, d.Figure)); err != nil {
		return nil, err
	}
	p.Figures = []page.Figure{{Name: d.Name, Alt: d.Alt, SVG: wide.String(), Narrow: narrow.String(), Data: d.FileName(figures.CSV)}}
	if worst != nil {
		p.Architecture = page.Architecture(worst.Scenario, worst, "the run without "+lossName(w.Losses[0]))
	}
	for _, r := range w.All() {
		prefix := ""
		if r.Variant != "" {
			prefix = r.Variant + ": "
		}
		for _, sentence := range append([]string{weakness(r)}, notesOn(r)...) {
			p.Story = append(p.Story, prefix+sentence)
		}
		for _, l := range r.Losses {
			n := page.Number{Variant: r.Variant, Measure: "lost in " + roughly(r.Horizon) + " without " + lossName(l), Value: percent(l.Cost().Value) + "%", N: l.Runs}
			if load := harmedLoad(l); load != "" {
				n.Measure += ", of " + load
			}
			if l.Outcome == spof.Unjudged {
				n.Value = "not judged"
			} else if l.Runs > 1 {
				n.Low, n.High, n.Method = percent(l.Cost().Low)+"%", percent(l.Cost().High)+"%", "95 %, jackknife"
			}
			p.Numbers = append(p.Numbers, n)
			p.Commands = append(p.Commands, page.Command{For: prefix + "Without " + lossName(l) + ": " + outcome(l), Line: l.Command})
		}
	}
	var b bytes.Buffer
	err := page.Write(&b, p)
	return b.Bytes(), err
}
