package experiments

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"nines/nodes"
	"nines/sim"
	"nines/sim/words"
	"nines/workloads/measure"
)

// Expression is a measure with its arguments, as in "yield(left, during cut)".
type Expression struct {
	Text    string // canonical: however it was written, one measure has one text
	Measure *Measure
	Args    Arguments
	Event   *nodes.Event // what the argument "event" names; nil without one
}

// Unit returns how values of the measure are printed and pooled. What has a
// percentile of times is their mean without one.
func (e Expression) Unit() Unit {
	timed := func(a Arg) bool { return a.Type == ArgPercentile }
	switch mean := e.Args["percentile"] == ""; {
	case e.Measure.Once && !mean:
		return Recovery
	case !e.Measure.Once && mean && e.Measure.Unit == Span && slices.ContainsFunc(e.Measure.Args, timed):
		return Average
	}
	return e.Measure.Unit
}

// IsMeanLife tells whether the value is the mean of a Recovery, and no quantile.
func (e Expression) IsMeanLife() bool {
	return e.Measure != nil && e.Measure.Lifetime && e.Args["percentile"] == ""
}

// Quantile returns which quantile of a Recovery is meant: 0.99 for p99, and 0.5 if
// the expression has no percentile.
func (e Expression) Quantile() float64 {
	if e.Args["percentile"] == "" {
		return 0.5
	}
	return float64(e.Args.Percentile("percentile")) / measure.ShareWhole
}

// Arguments are the texts of an expression's arguments, by their names.
// Arguments that may be left out, and were, have their default or are absent.
type Arguments map[string]string

// Loads returns the names of the load groups that an expression is about.
func (a Arguments) Loads() []string { return strings.Split(a["load"], "+") }

// Endpoint returns the name of the endpoint that an expression is about; empty: all of them.
func (a Arguments) Endpoint() string {
	if kind := a["kind"]; kind != "" && kind != "reads" && kind != "writes" {
		return kind
	}
	return a["endpoint"]
}

// DemandBiased tells whether an expression is a share of what closed clients
// offered, who offer less while they wait: the same outage costs it far less
// than one of an open load, and the two must not be compared.
func (e *Expression) DemandBiased(s *Scenario) bool {
	if !e.Measure.Offered {
		return false
	}
	biased := func(name string) bool { return s.Load(name).Closed != nil && s.Load(name).DemandBiased() }
	return slices.ContainsFunc(e.Args.Loads(), biased)
}

// ParsePercentile reads p50, p99.9 and so on, exactly, in thousandths of a per
// cent.
func ParsePercentile(text string) (share int64, err error) {
	whole, fraction, _ := strings.Cut(strings.TrimPrefix(text, "p"), ".")
	digits := whole + (fraction + "000")[:max(3, len(fraction))]
	share, err = strconv.ParseInt(digits, 10, 64)
	if err != nil || !strings.HasPrefix(text, "p") || whole == "" || len(fraction) > 3 || strings.Trim(digits, "0123456789") != "" || share < 1 || share > measure.ShareWhole {
		return 0, fmt.Errorf("%.64q is not %v", text, ArgPercentile)
	}
	return share, nil
}

// Count returns an argument of ArgCount.
func (a Arguments) Count(name string) int64 { return checked(strconv.ParseInt(a[name], 10, 64)) }

// Span returns an argument of ArgSpan.
func (a Arguments) Span(name string) time.Duration { return checked(sim.ParseDuration(a[name])) }

// Percentile returns an argument of ArgPercentile, counted in thousandths of a
// per cent: 99900 of p99.9. It must have been given.
func (a Arguments) Percentile(name string) int64 { return checked(ParsePercentile(a[name])) }

// Share returns an argument of ArgShare, counted as a percentile is.
func (a Arguments) Share(name string) int64 {
	return checked(ParsePercentile("p" + strings.TrimSuffix(a[name], "%")))
}

// checked returns a value that the decoder has let pass.
func checked[T any](value T, err error) T {
	if err != nil {
		panic("experiments: an argument was not checked: " + err.Error())
	}
	return value
}

// Clause says a value of the measure in words: "0% of the reads of left were answered in
// time during cut".
func (e Expression) Clause(value string) string {
	// A judgement's clause without its value would say that the rule holds, also where it is violated.
	if e.Measure.Clause == "" || e.Unit() == Judgement && !strings.Contains(e.Measure.Clause, "VALUE") {
		return strings.TrimSpace(e.Text + " was " + value + " " + e.Measure.Counts)
	}
	text := e.Measure.Clause
	if e.Unit() == Recovery && e.Args["percentile"] == "" && !e.IsMeanLife() {
		text = strings.ReplaceAll(text, "PERCENTILE", "median")
	}
	if value == "1" {
		text = counted.ReplaceAllString(text, "$1")
	}
	return e.fill(text, "VALUE", value)
}

// counted is a value before what it counts: "VALUE messages".
var counted = regexp.MustCompile(`\b(VALUE [a-z]+)s\b`)

// Label says what the values of the measure are: "reads of left answered in time during
// cut".
func (e Expression) Label() string {
	if e.Measure.Label == "" {
		return e.Text
	}
	return e.fill(e.Measure.Label)
}

// fill puts the arguments into a text, in the place of their names in capitals. An event
// also fills AN-EVENT, EVENTS and UNITS.
func (e Expression) fill(text string, pairs ...string) string {
	for _, a := range e.Measure.Args {
		word := e.argWords(a)
		switch {
		case word == "" && a.Type == ArgKind && e.Args["load"] != "":
			word = "requests"
		case word == "" && a.Type == ArgKind:
			word = "operations"
		case word != "" && a.Type == ArgKind && e.Args.Endpoint() != "":
			word += " requests"
		case word != "" && a.Type == ArgEndpoint:
			word = "for " + word
		case word != "" && a.Name == "callee" && a.Optional:
			word = "to " + word
		case word == "" && a.Type == ArgPercentile && (e.Unit() != Recovery || e.IsMeanLife()):
			word = "mean"
		case a.Type == ArgEvent:
			var units string
			word, units = e.eventWords(word)
			pairs = append(pairs, "AN-EVENT", words.A(word), "EVENTS", words.Plural(word), "UNITS", units)
		case word == "p50":
			word = "median"
		}
		pairs = append(pairs, strings.ToUpper(a.Name), word)
	}
	filled := strings.Join(strings.Fields(strings.NewReplacer(pairs...).Replace(text)), " ")
	return strings.ReplaceAll(filled, " ,", ",") // what stood before the comma was left out
}

// argWords returns an argument as it appears in a sentence. Names that the user chose are quoted,
// so that a workload called "one" is not read as a word.
func (e Expression) argWords(a Arg) string {
	text := e.Args[a.Name]
	if phase, fault, ok := strings.Cut(text, " "); ok && a.Type == ArgWhen && phase != "each" {
		return phase + " " + quotedNames(fault)
	}
	if e.isName(a) {
		return quotedNames(text)
	}
	return words.List(strings.Split(text, "+"), "and")
}

// namingTexts are the arguments of type ArgText that hold names.
var namingTexts = []string{"alert", "group", "of"}

// isName reports whether an argument holds names that the user chose, rather than a keyword or a number.
func (e Expression) isName(a Arg) bool {
	switch a.Type {
	case ArgLoads, ArgSystem, ArgPart, ArgFault, ArgEndpoint:
		return true
	case ArgKind:
		return e.Args[a.Name] == e.Args.Endpoint()
	}
	return a.Type == ArgText && slices.Contains(namingTexts, a.Name)
}

// quotedNames turns left+right into `"left" and "right"`. A text with a space is not a name but a
// description, such as "each workload" in a figure, and is returned unchanged.
func quotedNames(text string) string {
	if text == "" || strings.Contains(text, " ") {
		return text
	}
	return words.List(words.Quoted(strings.Split(text, "+")), "and")
}

// eventWords returns the noun for one occurrence of an event, and what its amounts count.
func (e Expression) eventWords(name string) (noun, units string) {
	if name == "" {
		return "outage of " + quotedNames(e.Args["load"]), ""
	}
	event, where := cmp.Or(e.Event, &nodes.Event{}), ""
	if e.Args["system"] != "" {
		where = " in " + quotedNames(e.Args["system"])
	}
	noun = cmp.Or(event.Noun, name)
	units = cmp.Or(event.Unit, "cases of "+name)
	if event.Frequent {
		noun = "burst of " + units
	}
	return noun + where, units + where
}
