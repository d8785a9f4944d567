package figures

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/internal/platform/grouping"
	"nines/experiments/internal/present/chart"
	"nines/experiments/internal/scenarios/axes"
	"nines/plots"
	"nines/sim"
	"nines/sim/words"
)

// panelsMax is how many panels stand below each other before a time line that
// has one for each variant takes a sheet for each.
const panelsMax = 8

// timelines draws measures over time, a panel each. Where loads have the lines,
// each variant has a panel of its own.
func (p *picture) timelines() {
	if p.By == byLoad && len(p.axes()) > 0 && len(p.series(p.all())) == 1 && len(p.values(p.all(), p.axes()[0])) <= linesMax {
		p.By = p.axes()[0] // one load has one line: those of an axis can be compared on one sheet
	}
	shown := []string{p.By}
	if several := len(p.values(p.all(), byVariant)) > 1; several && p.By == byLoad && p.panels() <= panelsMax {
		shown = append(shown, byVariant)
	}
	for _, f := range p.alikeStruck(p.facets(shown...)) {
		// A scenario whose runs are longer has longer parts of time.
		for _, alike := range grouping.By(p.series(f.points), func(s experiments.Series) time.Duration { return s.Bucket }) {
			p.timeline(f, alike)
		}
	}
}

// alikeStruck divides facets in which each variant has a panel of its own, for a
// shade is that of all panels: what a fault spares has a sheet of its own.
func (p *picture) alikeStruck(facets []facet) (divided []facet) {
	for _, f := range facets {
		groups := [][]int{f.points}
		if p.By == byLoad {
			groups = grouping.By(f.points, func(point int) string { return fmt.Sprint(p.shade([]int{point}).bands) })
		}
		for _, points := range groups {
			part := facet{points: points, label: f.label, words: f.words}
			if len(groups) > 1 {
				var variants []string
				for _, variant := range p.values(points, byVariant) {
					variants = append(variants, p.style.Name(variant))
				}
				part.words = p.style.List(append(variants, f.words)...)
				part.label = strings.Trim(strings.Join(p.values(points, byVariant), ", ")+", "+f.label, ", ")
			}
			divided = append(divided, part)
		}
	}
	return divided
}

// panels returns how many panels there are if each variant has its own.
func (p *picture) panels() int {
	measures := grouping.By(p.series(p.all()), func(s experiments.Series) string {
		rest, _ := unloaded(s.Expression)
		return rest
	})
	return len(measures) * len(p.values(p.all(), byVariant))
}

// series returns what the picture draws of some points, each once.
func (p *picture) series(points []int) (all []experiments.Series) {
	for _, name := range p.Y {
		for _, point := range points {
			if i := p.indexOf(point, name); i >= 0 {
				all = append(all, p.scenario(point).Series[i])
				break
			}
		}
	}
	return all
}

// track is a line of a panel: a series at one point.
type track struct {
	panel    string
	measures []experiments.Expression // of the whole panel
	variant  string                   // that has the panel to itself, if any
	name     string
	pool     pool
}

// tracks finds out which panel each series belongs to, and what it is called.
func (p *picture) tracks(f facet, series []experiments.Series) (all []track) {
	add := func(point int, s experiments.Series, t track) {
		t.pool = p.pool(point, s.Name)
		if len(t.pool.buckets) > 0 {
			all = append(all, t)
		}
	}
	if p.By != byLoad {
		for _, s := range series {
			for _, point := range f.points {
				add(point, s, track{panel: s.Expression.Text, measures: []experiments.Expression{s.Expression}, name: p.group(point, nil)})
			}
		}
		return all
	}
	ofPanel := make(map[string][]experiments.Expression)
	for _, s := range series {
		what, _ := unloaded(s.Expression)
		ofPanel[what] = append(ofPanel[what], s.Expression)
	}
	for _, point := range f.points {
		for _, s := range series {
			what, load := unloaded(s.Expression)
			t := track{panel: what, measures: ofPanel[what], name: p.loadLine(load)}
			if len(f.points) > 1 {
				t.variant = p.at(point, byVariant)
				t.panel = t.variant + ": " + what
			}
			add(point, s, t)
		}
	}
	return all
}

// unloaded parts the load from the rest of a measure.
func unloaded(m experiments.Expression) (rest, load string) {
	var others []string
	for _, arg := range m.Measure.Args {
		switch text := m.Args[arg.Name]; {
		case arg.Type == experiments.ArgLoads:
			load = text
		case text != "":
			others = append(others, text)
		}
	}
	if load == "" {
		return m.Text, m.Text
	}
	if rest = m.Measure.Name; len(others) > 0 {
		rest += "(" + strings.Join(others, ", ") + ")"
	}
	return rest, load
}

// timeline draws one sheet.
func (p *picture) timeline(f facet, series []experiments.Series) {
	var measures []experiments.Expression
	for _, s := range series {
		measures = append(measures, s.Expression)
	}
	var titles []string
	for _, alike := range grouping.By(measures, func(m experiments.Expression) string { return m.Measure.Name }) {
		titles = append(titles, chart.MidSentence(p.style.Subject(common(alike))))
	}
	s := sheet{facet: f, measures: measures, title: chart.Capital(p.say("{1} over time", p.style.List(titles...)))}
	window := p.scenario(f.points[0]).Window
	from, to := p.style.Period(window.From.Sub(sim.Start), window.To.Sub(sim.Start))
	isPart := to-from < window.To.Sub(window.From)
	var panels []plots.Panel
	for _, tracks := range grouping.By(p.tracks(f, series), func(t track) string { return t.panel }) {
		panels = append(panels, p.panel(&s, tracks))
		if isPart {
			within(panels[len(panels)-1].Series, from-series[0].Bucket+1, to-1)
		}
	}
	if len(panels) == 0 {
		return
	}
	bucket, shade := series[0].Bucket, p.shade(f.points)
	s.caption = []string{steps(bucket, s.runs), shade.caption}
	if s.runs < p.Replications {
		s.caption = append(s.caption, fmt.Sprintf("These are the first %d of %d runs.", s.runs, p.Replications))
	}
	title, caption, origin := p.heading(s)
	p.add(s, plots.Timeline{
		Title: title, Caption: caption, Provenance: origin, Bucket: bucket, Bands: shade.bands, Panels: panels,
		From: from, To: to,
	})
}

// panel draws the tracks of one panel, and notes what the caption says of them.
func (p *picture) panel(s *sheet, tracks []track) plots.Panel {
	measures := tracks[0].measures
	u := measures[0].Unit()
	q := chart.Quantity{Label: p.headline(measures), TableLabel: label(measures), Dimension: axes.DimensionOf(u)}
	if p.By != byLoad {
		q.TableLabel = measures[0].Label()
	}
	inBaseUnit := 1.0
	if u.Time() {
		inBaseUnit = float64(time.Second) // samples are in seconds
	} else {
		q.Usual = axes.Linear // a time line shows the depth of a dip
	}
	var panel plots.Panel
	var all []plots.Estimate
	for _, t := range tracks {
		line, methods := t.pool.line(t.name, u, inBaseUnit*factorOf(u))
		for _, point := range line.Points {
			all = append(all, plots.Estimate{Value: point.Value / factorOf(u)})
		}
		panel.Series = append(panel.Series, line)
		s.runs, s.methods = max(s.runs, t.pool.runs), append(s.methods, methods...)
		s.lines = words.Once(s.lines, t.name)
	}
	y := p.style.YAxis(p.style.Y(q, all).Axis)
	panel.Label, panel.TableLabel, panel.Scale, panel.Durations, panel.Percents, panel.Range = y.Label, y.TableLabel, y.Scale, y.Durations, y.Percents, y.Range
	if u.Percent() && y.Scale == plots.Linear {
		panel.High = 100
	}
	if variant := tracks[0].variant; variant != "" {
		panel.Label, panel.TableLabel = p.say("{1}: {2}", p.style.Name(variant), chart.MidSentence(y.Label)), p.style.Rename(variant)+": "+y.TableLabel
	}
	return panel
}

// within leaves out the points of some lines that do not begin between two instants.
func within(lines []plots.Series, first, last time.Duration) {
	for i, s := range lines {
		from, _ := slices.BinarySearchFunc(s.Points, first, func(p plots.Point, t time.Duration) int { return cmp.Compare(p.At, t) })
		to := from
		for to < len(s.Points) && s.Points[to].At <= last {
			to++
		}
		lines[i].Points = s.Points[from:to]
		if s.Low != nil {
			lines[i].Low, lines[i].High = s.Low[from:to], s.High[from:to]
		}
	}
}

// steps says what a value of a time line is.
func steps(bucket time.Duration, runs int64) string {
	text := "Each step is " + sim.FormatDuration(bucket) + " of simulated time"
	switch {
	case runs == 1:
		return text + ", in one run: no confidence intervals."
	case runs < bandsFrom:
		return text + fmt.Sprintf(", pooled over the runs. No confidence intervals: there are fewer than %d runs.", bandsFrom)
	}
	return text + ", pooled over the runs."
}
