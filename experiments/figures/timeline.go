package figures

import (
	"fmt"
	"math"
	"strings"
	"time"

	"nines/experiments"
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
		for _, alike := range grouped(p.series(f.points), func(s experiments.Series) time.Duration { return s.Bucket }) {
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
			groups = grouped(f.points, func(point int) string { return fmt.Sprint(p.shade([]int{point}).bands) })
		}
		for _, points := range groups {
			part := facet{points: points, label: f.label}
			if len(groups) > 1 {
				part.label = strings.Trim(strings.Join(p.values(points, byVariant), ", ")+", "+f.label, ", ")
			}
			divided = append(divided, part)
		}
	}
	return divided
}

// panels returns how many panels there are if each variant has its own.
func (p *picture) panels() int {
	measures := grouped(p.series(p.all()), func(s experiments.Series) string {
		rest, _ := unloaded(s.Expression)
		return rest
	})
	return len(measures) * len(p.values(p.all(), byVariant))
}

// grouped parts a list by a key; groups come in the order of their first
// elements.
func grouped[T any, K comparable](all []T, key func(T) K) (groups [][]T) {
	at := make(map[K]int)
	for _, one := range all {
		k := key(one)
		i, known := at[k]
		if !known {
			i = len(groups)
			at[k], groups = i, append(groups, nil)
		}
		groups[i] = append(groups[i], one)
	}
	return groups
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
	panel, label string // the panel, and what is beside its axis
	name         string
	unit         experiments.Unit
	pool         pool
}

// tracks finds out which panel each series belongs to, and what it is called.
func (p *picture) tracks(f facet, series []experiments.Series) (all []track) {
	add := func(point int, s experiments.Series, panel, label, name string) {
		if pool := p.pool(point, s.Name); len(pool.buckets) > 0 {
			all = append(all, track{panel, label, name, s.Expression.Unit(), pool})
		}
	}
	if p.By != byLoad {
		for _, s := range series {
			for _, point := range f.points {
				add(point, s, s.Expression.Text, p.yLabel(named(s.Expression.Label(), s.Expression.Unit())), p.line(point))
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
			words := p.yLabel(named(label(ofPanel[what]), s.Expression.Unit()))
			if variant := p.at(point, byVariant); variant != "" && len(f.points) > 1 {
				what, words = variant+": "+what, p.rename(variant)+": "+words
			}
			add(point, s, what, words, load)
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
	s := sheet{facet: f, what: short(measures), title: words.Capital(strings.Join(titleNames(measures), ", ")) + " over time" + p.byAxis()}
	all := p.tracks(f, series)
	if len(all) == 0 {
		return
	}
	var panels []plots.Panel
	for _, tracks := range grouped(all, func(t track) string { return t.panel }) {
		panels = append(panels, s.panel(tracks))
	}
	bucket, shade := series[0].Bucket, p.shade(f.points)
	s.caption = []string{steps(bucket, s.runs), shade.caption}
	if s.runs < p.Replications {
		s.caption = append(s.caption, fmt.Sprintf("These are the first %d of %d runs.", s.runs, p.Replications))
	}
	window := p.scenario(f.points[0]).Window
	title, caption, origin := p.heading(s)
	p.add(s, plots.Timeline{
		Title: title, Caption: caption, Provenance: origin, Bucket: bucket, Bands: shade.bands, Panels: panels,
		From: window.From.Sub(sim.Start), To: window.To.Sub(sim.Start),
	})
}

// panel draws the tracks of one panel, and notes what the caption says of them.
func (s *sheet) panel(tracks []track) plots.Panel {
	u, factor := tracks[0].unit, factorOf(tracks[0].unit)
	panel := plots.Panel{Label: tracks[0].label, Durations: u.Time()}
	if u.Time() {
		factor = float64(time.Second) // samples are in seconds
		panel.Scale = scaleFor(tracks)
	}
	if u.Percent() {
		panel.High = 100
	}
	for _, t := range tracks {
		line, methods := t.pool.line(t.name, u, factor)
		panel.Series = append(panel.Series, line)
		s.runs, s.methods = max(s.runs, t.pool.runs), append(s.methods, methods...)
		s.lines = words.Once(s.lines, t.name)
	}
	return panel
}

// scaleFor returns the scale on which durations can be told apart.
func scaleFor(tracks []track) plots.Scale {
	least, most := math.Inf(1), 0.0
	for _, t := range tracks {
		for _, b := range t.pool.buckets {
			least, most = min(least, b.ratio()), max(most, b.ratio())
		}
	}
	if least > 0 && most >= least*wide {
		return plots.Logarithmic
	}
	return plots.Linear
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
