package figures

import (
	"cmp"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/present/chart"
	"nines/nodes"
	"nines/sim/words"
)

// A picture has words, which package chart chooses. Its table and the name of its file have the names
// of the scenario, which this file composes, because scripts read them.

// label says in a table what some measures of one axis are, without the unit of shares and times.
func label(measures []experiments.Expression) string {
	first := measures[0]
	alike := func(m experiments.Expression) bool { return m.Measure == first.Measure }
	switch u := first.Unit(); {
	case u == experiments.Judgement && len(measures) == 1:
		return "runs that violate " + first.Text
	case u == experiments.Judgement:
		return "runs that violate " + strings.Join(short(measures), ", ")
	case !slices.ContainsFunc(measures, func(m experiments.Expression) bool { return !alike(m) }):
		return common(measures).Label()
	case u.Percent():
		return "share"
	case u.Time():
		return "time"
	}
	var counted []string
	for _, m := range measures {
		counted = words.Once(counted, cmp.Or(m.Measure.Counts, m.Measure.Name))
	}
	return joined(counted, ", ")
}

// common returns a measure with the arguments that all of some have, and with "each load"
// and the like in the place of those that differ.
func common(measures []experiments.Expression) experiments.Expression {
	m := measures[0]
	args := experiments.Arguments{"percentile": m.Args["percentile"]} // withoutPercentile sets it for any measure
	for _, arg := range m.Measure.Args {
		args[arg.Name] = m.Args[arg.Name]
		switch differs := unlike(measures, arg.Name); {
		case differs && arg.Type == experiments.ArgPercentile:
			args[arg.Name] = " "
		case differs && arg.Type == experiments.ArgEvent:
			args[arg.Name], m.Event = "event", &nodes.Event{Unit: "cases"}
		case differs && arg.Optional:
			args[arg.Name] = ""
		case differs:
			args[arg.Name] = "each " + strings.Replace(arg.Name, "load", "workload", 1)
		}
	}
	m.Args = args
	return m
}

// unlike tells whether an argument is not the same in all of some measures.
func unlike(measures []experiments.Expression, arg string) bool {
	return slices.ContainsFunc(measures, func(m experiments.Expression) bool { return m.Args[arg] != measures[0].Args[arg] })
}

// apart says what tells a measure from some others: "left", "failover promotion".
func apart(m experiments.Expression, measures []experiments.Expression) string {
	var parts []string
	namesakes := slices.DeleteFunc(slices.Clone(measures), func(other experiments.Expression) bool { return other.Measure.Name != m.Measure.Name })
	if len(namesakes) < len(measures) {
		parts = append(parts, m.Measure.Name)
	}
	for _, arg := range m.Measure.Args {
		if unlike(namesakes, arg.Name) && m.Args[arg.Name] != "" {
			parts = append(parts, m.Args[arg.Name])
		}
	}
	if len(parts) == 0 && len(measures) > 1 {
		return "overall"
	}
	return strings.Join(parts, " ")
}

// name is what one of several measures of something is called.
func name(value string, m experiments.Expression, measures []experiments.Expression) string {
	if text := joined([]string{value, apart(m, measures)}, ": "); text != "" {
		return text
	}
	return m.Measure.Name
}

// short returns the names of some measures without their arguments.
func short(measures []experiments.Expression) (names []string) {
	for _, m := range measures {
		names = words.Once(names, m.Measure.Name)
	}
	return names
}

// headline says in words what some measures of one axis are, without the unit of shares and times.
func (p *picture) headline(measures []experiments.Expression) string {
	if len(short(measures)) == 1 {
		return p.style.Measure(common(measures), measures)
	}
	switch u := measures[0].Unit(); {
	case u == experiments.Judgement:
		return p.say("Runs that fail the check")
	case u == experiments.Chance:
		return p.say("Probability")
	case strings.Contains(label(measures), ","): // they count different things, which their names say
		return p.say("Number")
	}
	return chart.Capital(p.style.Language.Text(label(measures)))
}

// say translates a text, and fills in its placeholders {1}, {2} and so on.
func (p *picture) say(english string, values ...string) string {
	return p.style.Language.Format(english, values...)
}

// against returns a title of the usual labels of two axes, or of the author's.
func (p *picture) against(y, x string) string {
	if len(p.Labels.Y) == 1 && len(p.Y) == 1 {
		y = p.style.Language.Text(p.Labels.Y[0])
	}
	return p.say("{1} against {2}", y, chart.MidSentence(cmp.Or(p.style.Language.Text(p.Labels.X), x)))
}

// titleBy adds to a title what the lines or bars are.
func (p *picture) titleBy(title string) string {
	if p.By == byVariant || p.By == byLoad {
		return p.say("{1} by variant", title)
	}
	return p.say("{1} by {2}", title, p.style.AxisLabel(p.By))
}

// seriesAt returns what a point is in some of its dimensions.
func (a *artist) seriesAt(point int, dimensions []string) (s chart.Series) {
	for _, d := range dimensions {
		if value := a.at(point, d); d == byVariant {
			s.Variant = value
		} else if value != "" {
			s.Settings = append(s.Settings, experiments.Setting{Path: d, Text: value})
		}
	}
	return s
}

// label names a point by some of its dimensions, each as long as called has it.
func (a *artist) label(point int, dimensions []string, called func(path string) string) string {
	var words []string
	for _, d := range dimensions {
		word := a.at(point, d)
		if d != byVariant && word != "" {
			word = called(d) + "=" + word
		}
		words = append(words, word)
	}
	return joined(words, ", ")
}

// lastSteps shortens a path to its last two steps, as "db.replicas".
func lastSteps(path string) string {
	steps := strings.Split(path, ".")
	return strings.Join(steps[max(0, len(steps)-2):], ".")
}

// group names the line that a point is on, by what the figure has lines of and by some other dimensions.
func (p *picture) group(point int, also []string) string {
	dimensions := append([]string{p.By}, also...)
	return p.style.Series(p.label(point, dimensions, lastSteps), p.seriesAt(point, dimensions))
}

// line is group for one of some measures.
func (p *picture) line(point int, also []string, m experiments.Expression, measures []experiments.Expression) string {
	dimensions := append([]string{p.By}, also...)
	of := p.seriesAt(point, dimensions)
	of.Part, of.PartWords = apart(m, measures), p.style.Apart(m, measures)
	return p.style.Series(name(p.label(point, dimensions, lastSteps), m, measures), of)
}

// loadLine names the line of a workload.
func (p *picture) loadLine(load string) string {
	return p.style.Series(load, chart.Series{Part: load, PartWords: p.style.Loads(load)})
}
