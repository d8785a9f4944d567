package language

import (
	"cmp"
	"maps"
	"strings"

	"nines/experiments"
	"nines/sim/words"
)

// This file makes short titles for measures. A label is a template whose upper-case words, such as KIND,
// stand for arguments. The unit Judgement is the verdict of a consistency check, and an ArgSpan is a
// duration.

// briefs is the catalog section with the translations of Measure.Title.
const briefs = "brief"

// Brief returns a short title for the values of a measure: "Stale reads". It also returns the
// arguments that the title omits, such as the workload and the period, so that the caller can show them.
func (l Language) Brief(e experiments.Expression) (title string, omitted []experiments.Arg) {
	if e.Measure.Label == "" || e.Unit() == experiments.Judgement {
		return l.Measure(e), nil // this title has the whole expression, so nothing is omitted
	}
	// Expression.Label fills in the placeholders, so give it a copy whose label is the title.
	measure := *e.Measure
	measure.Label = cmp.Or(measure.Title, measure.Label)
	e.Measure, e.Args = &measure, maps.Clone(e.Args)
	for _, arg := range measure.Args {
		isWorthShowing := e.Args[arg.Name] != "" && !IsThreshold(arg)
		if isWorthShowing && !hasPlaceholder(measure.Label, arg) {
			omitted = append(omitted, arg)
			delete(e.Args, arg.Name)
		}
	}
	measure.Label = withPlainWords(e)
	if said := l.Part(briefs, e.Label()); said != e.Label() {
		return said, omitted
	}
	if e.Event != nil {
		return l.Measure(e), omitted // Measure can translate every event by its name
	}
	return words.Capital(e.Label()), omitted
}

// IsThreshold reports whether an argument only tunes a measure, such as the minimum length of an outage.
func IsThreshold(arg experiments.Arg) bool {
	isNumeric := arg.Type == experiments.ArgSpan || arg.Type == experiments.ArgCount
	return arg.Optional && isNumeric
}

// hasPlaceholder reports whether a label includes an argument. An event always is: as EVENT, UNITS or the like.
func hasPlaceholder(label string, arg experiments.Arg) bool {
	return arg.Type == experiments.ArgEvent || strings.Contains(label, strings.ToUpper(arg.Name))
}

// withPlainWords returns the label with the replacements of plainWords applied.
func withPlainWords(e experiments.Expression) string {
	var pairs []string
	for _, arg := range e.Measure.Args {
		pairs = append(pairs, plainWords[[2]string{arg.Name, e.Args[arg.Name]}]...)
	}
	return strings.NewReplacer(pairs...).Replace(e.Measure.Label)
}

// plainWords avoids awkward titles such as "p100 latency". It maps an argument's name and value to old/new pairs.
var plainWords = map[[2]string][]string{
	{"kind", ""}:              {" of KIND", "", " for KIND", "", " to KIND", "", "per KIND", "per operation", "KIND", "requests"},
	{"kind", "reads"}:         {"per KIND", "per read"},
	{"kind", "writes"}:        {"per KIND", "per write"},
	{"event", ""}:             {"AN-EVENT", "an outage", "EVENTS", "outages"},
	{"percentile", "p100"}:    {"PERCENTILE", "maximum"},
	{"state", "all"}:          {"STATE", ""},
	{"bytes", ""}:             {" for the BYTES", ""},
	{"result", "succeeded"}:   {"RESULT", "successful"},
	{"result", "too late"}:    {"RESULT calls", "calls that were RESULT"},
	{"result", "over budget"}: {"RESULT calls", "calls that were RESULT"},
}
