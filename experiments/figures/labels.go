package figures

import (
	"cmp"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/report"
	"nines/nodes"
	"nines/sim/words"
)

// What stands in a figure is said in words, with a unit. Measures are written as in
// a scenario only where the figure is to be found again: in files and tables.

// named puts the unit of shares behind a label. Times have theirs from the figure, and
// the labels of plain numbers hold it.
func named(label string, u experiments.Unit) string {
	if u.Percent() {
		return label + ", %"
	}
	return label
}

// label says what some measures of one axis are, without the unit of shares and times.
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
	args := make(experiments.Arguments)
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

// titleNames is like short, but calls the measure yield by its common name.
func titleNames(measures []experiments.Expression) []string {
	names := short(measures)
	if i := slices.Index(names, "yield"); i >= 0 {
		names[i] = "availability"
	}
	return names
}

// headline begins a title with some measures.
func headline(measures []experiments.Expression) string {
	text := strings.Join(short(measures), ", ")
	if len(text) == len(measures[0].Measure.Name) || measures[0].Unit() == experiments.Judgement {
		text = label(measures)
	}
	return words.Capital(text)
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

// line names the line that a point is on: by a variant, or by the last two steps of a
// path, as "db.replicas=3", for there is little room.
func (p *picture) line(point int, also ...string) string {
	return p.label(point, append([]string{p.By}, also...), func(path string) string {
		steps := strings.Split(path, ".")
		return strings.Join(steps[max(0, len(steps)-2):], ".")
	})
}

// byAxis says in a title what the lines are, where they are no names.
func (p *picture) byAxis() string {
	if p.By == byVariant || p.By == byLoad {
		return ""
	}
	return " by " + report.ShortPath(p.By)
}
