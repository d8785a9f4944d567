package figures

import (
	"fmt"
	"math"
	"time"

	"nines/experiments"
	"nines/experiments/internal/present/chart"
	"nines/experiments/internal/verdicts/method"
	"nines/experiments/run"
	"nines/experiments/stats"
	"nines/plots"
	"nines/sim/words"
)

// survival draws which share of what began lasts longer than a time, all runs
// together, where not all ends were seen.
func (p *picture) survival(f facet) {
	measures := p.expressions(p.Y, f.points)
	if len(measures) == 0 {
		return
	}
	subject := p.headline(withoutPercentile(measures))
	s := sheet{facet: f, measures: measures, runs: p.Replications, title: p.say("{1}: share that lasts longer than a given time", subject)}
	panel := plots.Panel{Label: "still ongoing after this time, %", High: 100}
	isLife := measures[0].Measure.Lifetime
	if isLife {
		s.title, panel.Label = p.say("Survival until the first outage"), "runs without an outage so far, %"
	}
	var spells, censored int64
	for _, point := range f.points {
		for _, m := range measures {
			if metric, ok := p.artist.Variants[point].Metric(m.Text); ok {
				spells, censored = spells+metric.Spells, censored+metric.Censored
				line := survivalLine(stats.KaplanMeier(run.Lifetimes(p.quantities(point, m.Text))...))
				line.Name = p.lasting(point, m, measures)
				panel.Series, s.lines = append(panel.Series, line), append(s.lines, line.Name)
			}
		}
	}
	if len(panel.Series) == 0 {
		return
	}
	axis := p.style.YAxis(plots.Axis{Label: chart.Capital(p.style.Language.Text(panel.Label)), TableLabel: panel.Label})
	panel.Label, panel.TableLabel = axis.Label, axis.TableLabel
	s.methods = []method.Method{method.Named("Kaplan-Meier, log-log")}
	s.caption = []string{fmt.Sprintf("Of %s cases in all runs, %s were still ongoing when their run ended.", words.Grouped(spells), words.Grouped(censored))}
	if isLife {
		subject = "time"
		s.caption = []string{p.say("{1} of {2} runs ended without an outage.", words.Grouped(censored), words.Grouped(spells))}
	}
	title, caption, origin := p.heading(s)
	p.add(s, plots.Timeline{Title: title, Caption: caption, Provenance: origin, Axis: subject, Panels: []plots.Panel{panel}})
}

// lasting is what one line of survival is called: by its load, or by what has a
// line of its own.
func (p *picture) lasting(point int, m experiments.Expression, measures []experiments.Expression) string {
	if p.By == byLoad {
		_, load := unloaded(m)
		return p.loadLine(load)
	}
	return p.line(point, nil, m, measures)
}

// finest is by how much a curve falls at least from one step that is drawn to
// the next: smaller ones would not be seen.
const finest = 0.002

// survivalLine draws a falling curve as steps, a nanosecond steep, up to the
// last time at which something was seen.
func survivalLine(s *stats.Survival) (line plots.Series) {
	add := func(at time.Duration, i stats.Interval) {
		line.Points = append(line.Points, plots.Point{At: at, Value: 100 * i.Value})
		line.Low, line.High = append(line.Low, 100*i.Low), append(line.High, 100*i.High)
	}
	now, last := s.At(0, run.Confidence), time.Duration(0)
	add(last, now)
	for _, step := range s.Steps {
		at := time.Duration(step.Time)
		if now.Value-step.Survival < finest && step.Survival > 0 || at < last+2 {
			continue
		}
		add(at-1, now)
		now, last = s.At(step.Time, run.Confidence), at
		add(at, now)
	}
	if end := time.Duration(math.Round(s.Longest())); end > last {
		add(end, s.At(float64(end), run.Confidence))
	}
	return line
}
