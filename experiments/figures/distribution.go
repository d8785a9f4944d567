package figures

import (
	"maps"
	"slices"

	"nines/experiments"
	"nines/experiments/internal/present/chart"
	"nines/plots"
	"nines/sim/words"
)

// distributions draws how values are distributed, all runs together.
func (p *picture) distributions() {
	for _, f := range p.facets(p.By) {
		p.distribution(f)
		p.survival(f)
	}
}

// distribution draws one sheet. It has no intervals: values of one run share
// its weather, and are no samples.
func (p *picture) distribution(f facet) {
	series := p.series(f.points)
	if len(series) == 0 {
		return
	}
	var rests []string
	var measures []experiments.Expression
	for _, one := range series {
		measures = append(measures, one.Expression)
		if rest, _ := unloaded(one.Expression); !slices.Contains(rests, rest) {
			rests = append(rests, rest)
		}
	}
	s := sheet{facet: f, measures: measures}
	var tallies []plots.Tally
	values := int64(0)
	for _, point := range f.points {
		for _, one := range series {
			all := p.pool(point, one.Name)
			if len(all.buckets) == 0 {
				continue
			}
			tally := plots.Tally{Name: p.line(point, nil, one.Expression, measures), Counts: all.counts()}
			if _, load := unloaded(one.Expression); p.By == byLoad && len(rests) == 1 {
				tally.Name = p.loadLine(load)
			}
			for _, count := range tally.Counts {
				values += count.Count
			}
			tallies, s.lines, s.runs = append(tallies, tally), append(s.lines, tally.Name), max(s.runs, all.runs)
		}
	}
	if len(tallies) == 0 {
		return
	}
	measures = withoutPercentile(measures)
	s.title = p.say("Distribution of {1}", chart.MidSentence(p.headline(measures)))
	s.caption = []string{words.Grouped(values) + " values, pooled over all runs."}
	title, caption, origin := p.heading(s)
	p.add(s, plots.Distribution{Title: title, Caption: caption, Provenance: origin, Label: p.headline(measures), Tallies: tallies})
}

// withoutPercentile returns measures that stand for all their values, as those of a distribution do.
func withoutPercentile(measures []experiments.Expression) []experiments.Expression {
	measures = slices.Clone(measures)
	for i := range measures {
		measures[i].Args = maps.Clone(measures[i].Args)
		measures[i].Args["percentile"] = " "
	}
	return measures
}
