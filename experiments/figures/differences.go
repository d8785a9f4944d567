package figures

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/compare"
	"nines/experiments/report"
	"nines/experiments/stats"
	"nines/plots"
)

// differing is a sheet of differences before they are held against those of
// all sheets.
type differing struct {
	facet       facet
	measures    []experiments.Expression
	names       []string
	comparisons []stats.Comparison
}

// incomparable says what has no difference that can be drawn.
var incomparable = map[experiments.Unit]string{
	experiments.Judgement: "a check, which has no numeric value; a figure of kind bars shows how often it was violated",
	experiments.Between:   "times between failures, which are compared by their ratio; use nines compare",
}

// differences draws how variants differ from one of them. All differences, of
// all sheets, are one family: the more there are, the clearer each must be.
func (p *picture) differences() {
	var sheets []differing
	var family []*stats.Comparison
	for _, f := range p.facets(byVariant, p.X) {
		for _, measures := range p.alike(f.points) {
			measures = slices.DeleteFunc(measures, func(m experiments.Expression) bool {
				why := incomparable[m.Unit()]
				if why != "" {
					p.miss("not drawn for " + why)
				}
				return why != ""
			})
			if len(measures) == 0 {
				continue
			}
			if d := p.compared(f, measures); len(d.names) > 0 {
				sheets = append(sheets, d)
				for i := range d.comparisons {
					family = append(family, &d.comparisons[i])
				}
			}
		}
	}
	stats.Adjust(family)
	for _, d := range sheets {
		p.difference(d, len(family))
	}
}

// compared compares each point of a sheet with the baseline at the same place.
func (p *picture) compared(f facet, measures []experiments.Expression) differing {
	d := differing{facet: f, measures: measures}
	bases := make(map[string]int) // the first point of the baseline at each value of X
	for _, base := range slices.Backward(p.having(f.points, byVariant, p.Baseline)) {
		bases[p.at(base, p.X)] = base
	}
	for _, point := range f.points {
		if p.at(point, byVariant) == p.Baseline {
			continue
		}
		base, ok := bases[p.at(point, p.X)]
		if !ok {
			continue
		}
		for _, m := range measures {
			first, second := p.quantities(base, m.Text), p.quantities(point, m.Text)
			a, _ := p.artist.Variants[base].Metric(m.Text)
			b, _ := p.artist.Variants[point].Metric(m.Text)
			if c := compare.Metrics(a, b, first, second, true); !math.IsNaN(c.Difference.Value) {
				dimensions := []string{byVariant, p.X}
				of := p.seriesAt(point, dimensions)
				of.Part, of.PartWords = apart(m, measures), p.style.Apart(m, measures)
				d.names = append(d.names, p.style.Series(name(p.label(point, dimensions, report.ShortPath), m, measures), of))
				d.comparisons = append(d.comparisons, c)
			}
		}
	}
	return d
}

// difference draws one sheet of a family of so many comparisons.
func (p *picture) difference(d differing, of int) {
	s := sheet{
		facet: d.facet, measures: d.measures, lines: d.names, runs: p.Replications,
		title: p.say("{1} compared with {2}", p.headline(d.measures), p.style.Name(p.Baseline)),
	}
	largest := 0.0
	for _, c := range d.comparisons {
		largest = max(largest, c.Difference.Value, -c.Difference.Value)
	}
	unit := d.measures[0].Unit()
	scale := report.ScaleOf(d.measures[0], largest)
	shown := ""
	switch {
	case unit.Percent() && scale.Factor != 1:
		shown = "percentage points"
	case unit.Time():
		shown = strings.TrimSpace(scale.Unit)
	}
	var rows []plots.Difference
	for i, one := range d.comparisons {
		rows = append(rows, plots.Difference{Name: d.names[i], Value: scaled(one.Difference, scale.Factor), IsSignificant: one.Significant()})
		s.methods = append(s.methods, one.Difference.How())
	}
	s.caption = []string{"Runs are compared in pairs with the same random delays and faults."}
	if unit == experiments.Recovery {
		s.caption = []string{"Percentiles are pooled over all runs."}
	}
	if d.measures[0].IsMeanLife() { // the method says whether they are paired
		s.caption = nil
	}
	if p.Computed() {
		s.caption, s.runs, s.hasSpread = nil, 0, true
	}
	if of > 1 {
		s.caption = append(s.caption, fmt.Sprintf("Significance is adjusted for %d comparisons (Holm).", of))
	}
	title, caption, origin := p.heading(s)
	p.add(s, plots.Differences{
		Title: title, Caption: caption, Provenance: origin,
		Label: joined([]string{label(d.measures), shown}, ", "), Baseline: p.Baseline, Rows: rows,
		Shown: joined([]string{p.say("{1}: difference from {2}", p.headline(d.measures), p.style.Name(p.Baseline)), shown}, ", "),
	})
}
