package decode

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/scenarios/mistake"
	"nines/experiments/param"
	"nines/sim/dist"
)

// reference is an entry under reference, as it is read.
type reference struct {
	measure, expected, formula, tolerance, relative, source, origin, fitted, variants *document.Node
}

// Params returns the keys of a reference.
func (r *reference) Params() []param.Param {
	return []param.Param{
		{Name: "measure", Value: param.Node(&r.measure, "measure"), Needed: true, Doc: "the measure that is compared"},
		{Name: "expected", Value: param.Node(&r.expected, "number in the measure's unit"), Doc: "the expected value, such as 97.2%, 8 or 1.2s"},
		{Name: "formula", Value: param.Node(&r.formula, "formula"), Doc: "replaces `expected`: a formula that computes the expected value from the parameters of the scenario, so that it changes with them"},
		{Name: "tolerance", Value: param.Node(&r.tolerance, "number in the measure's unit"), Doc: "how far the simulated value may be from the expected value; for a share, 0.5% is half a percentage " +
			"point. It can be a formula with the variable `expected`, such as 10% * (1 - expected)"},
		{Name: "relative", Value: param.Node(&r.relative, "share"), Doc: "replaces `tolerance`: the allowed difference, as a share of the expected value"},
		{Name: "source", Value: param.Node(&r.source, "text"), Doc: "where the expected value comes from; default: the source of the function that the formula calls"},
		{Name: "origin", Value: param.Node(&r.origin, "word"), Doc: "the type of source, which nines validate shows: `closed-form` (an analytical result), `published`, " +
			"`measured` (on the real system) or `own-model` (a separate program of your own)"},
		{Name: "fitted", Value: param.Node(&r.fitted, "text"), Doc: "replaces `origin`: the parameters that were tuned to make the measure agree. nines validate counts such references separately"},
		{Name: "variants", Value: param.Node(&r.variants, "variant, or list of them"), Doc: "the variants that are compared; default: all"},
	}
}

// references reads what a book, a paper, another program or a formula says of
// measures. The measures are reported.
func (d *decoder) references(s *experiments.Scenario, list *document.Node) {
	for _, n := range d.List(list) {
		before := d.Reports()
		f, r := d.Map(n), new(reference)
		f.Choose("expected", "formula")
		f.Choose("tolerance", "relative")
		d.Read(f, r.Params(), "")
		f.Done()
		if d.Reports() > before || r.variants != nil && !d.isAmong(r.variants, s.Name) {
			continue
		}
		e := d.measured(s, r.measure)
		switch {
		case e.Measure == nil: // which is reported already
			continue
		case e.Unit() == experiments.Judgement:
			d.Report(r.measure, e.Text+" is a pass/fail check, so it cannot be compared with a number", "put it under `expect` instead")
			continue
		}
		if closed := d.closed(s, n, r, e); possible(closed.Expected, e.Unit()) {
			s.References = append(s.References, closed)
		}
	}
}

// closed reads what is expected of a measure, and how far off it may be.
func (d *decoder) closed(s *experiments.Scenario, n *document.Node, r *reference, e experiments.Expression) experiments.Closed {
	closed, unit := experiments.Closed{Measure: e.Text, Source: strings.TrimSpace(d.String(r.source))}, e.Unit()
	if r.formula != nil {
		result := d.formula(s, r.formula, unit, nil)
		closed.Expected, closed.Source = result.Value, cmp.Or(closed.Source, result.Source)
		if result.Settling > 0 { // a formula with impossible parameters has none
			closed.Settling = time.Duration(dist.Saturate(result.Settling * float64(time.Second)))
		}
	} else {
		closed.Expected = d.quantity(r.expected, unit, "the expected value")
	}
	if closed.Source == "" && r.source == nil && !math.IsNaN(closed.Expected) {
		d.ReportError(n, mistake.Lacks("source", "`source` is optional only for a formula that calls a named function, such as erlang-c"))
	}
	closed.Tolerance = d.tolerance(s, r, unit, closed.Expected)
	closed.Origin, closed.Fitted = d.origin(r)
	return closed
}

// origin reads what sort of source a reference has, and what was fitted to it.
func (d *decoder) origin(r *reference) (origin, fitted string) {
	const advice = "replace `origin` with the parameters that were tuned, as in fitted: the latency of a link"
	switch {
	case r.fitted != nil:
		fitted = strings.TrimSpace(d.String(r.fitted))
		if slices.Contains([]string{"", "true", "false", "yes", "no"}, strings.ToLower(fitted)) {
			d.Report(r.fitted, "this does not say what was fitted", advice)
		}
		if r.origin != nil && r.origin.Text != "fitted" {
			d.Report(r.origin, `"origin" and "fitted" exclude each other`, "leave out origin")
		}
		return "fitted", fitted
	case r.origin == nil:
	case r.origin.Text == "fitted":
		d.Report(r.origin, "this does not say what was fitted", advice)
	default:
		origin = d.OneOf(r.origin, "closed-form", "published", "measured", "own-model")
	}
	return origin, ""
}

// isAmong tells whether a variant is one of those that are named.
func (d *decoder) isAmong(names *document.Node, variant string) (found bool) {
	for _, n := range d.oneOrMore(names) {
		found = d.OneOf(n, d.variants...) == variant || found
	}
	return found
}

// possible tells whether a measure can have a value. A formula gives none where
// it does not hold, such as the mean wait in a queue that grows for ever.
func possible(value float64, unit experiments.Unit) bool {
	return !math.IsNaN(value) && !math.IsInf(value, 0) && !(unit.Percent() && value > 1)
}

// tolerance reads how far off a measure may be: a number, a share of what is
// expected, or a formula that says "expected".
func (d *decoder) tolerance(s *experiments.Scenario, r *reference, unit experiments.Unit, expected float64) float64 {
	switch {
	case r.relative != nil:
		return float64(d.Percent(r.relative) * math.Abs(expected))
	case r.tolerance != nil && strings.Contains(r.tolerance.Text, "expected"):
		return d.formula(s, r.tolerance, unit, &expected).Value
	}
	return d.quantity(r.tolerance, unit, "the tolerance")
}

// quantity reads a number of a unit; what names it in errors.
func (d *decoder) quantity(n *document.Node, unit experiments.Unit, what string) float64 {
	return document.Read(d.Reader.Reader, n, what+" such as "+exampleOf(unit), func(text string) (float64, error) {
		value, err := parseQuantity(unit, text)
		return value, prefixed(what, err)
	})
}

// mutants reads each variant with each of the changes that must be noticed. It
// comes last, when all that they are laid over is right.
func (d *decoder) mutants(f *experiments.File, tree *document.Node, n *document.Node, s *draft) {
	if n == nil || d.Err() != nil || d.stored != nil {
		return
	}
	variants := s.variants
	if len(variants) == 0 {
		variants = []document.Entry{document.NewEntry("", document.NewMap())}
	}
	entries := d.Named(n)
	if size := pointSize(tree) * int64(len(entries)*len(variants)); len(entries) > variantsMax || size > decodedMax {
		d.Errorf(n, "%d mutants of %d variants are too many", len(entries), len(variants))
		return
	}
	defer func() { d.Scope = "" }()
	d.scopes, d.drawn = 1, nil // there is nothing to be seen of them
	for _, entry := range entries {
		d.Map(entry.Value)
		for _, change := range entry.Value.Entries {
			d.changeable(change.Key, "a mutant")
		}
		mutant := experiments.Mutant{Name: entry.Key.Text}
		for _, v := range variants {
			d.Scope = fmt.Sprintf("mutant %q of variant %q", mutant.Name, v.Key.Text)
			changed := d.overlay(d.overlay(tree, v.Value.Entries...), entry.Value.Entries...)
			mutant.Scenarios = append(mutant.Scenarios, d.variant(v.Key.Text, changed, asked{reference: s.of(v.Key.Text).reference}))
		}
		f.Mutants = append(f.Mutants, mutant)
	}
}
