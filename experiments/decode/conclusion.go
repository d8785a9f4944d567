package decode

import (
	"errors"
	"slices"
	"strings"
	"unicode/utf8"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/scenarios/mistake"
)

// quote is a passage of the conclusion, and where it stands in it.
type quote struct {
	experiments.Passage
	node   *document.Node
	column int // runes before the measure
}

// conclusion parts a text such as "{abd: yield(left)} were answered." into words and
// measures. Where there are variants, each measure says whose it is.
func (d *decoder) conclusion(n *document.Node) {
	text := d.String(n)
	for rest := text; rest != ""; {
		before, inside, opened := strings.Cut(rest, "{")
		d.quotes = append(d.quotes, quote{Passage: experiments.Passage{Words: before}})
		if !opened {
			return
		}
		column := utf8.RuneCountInString(text[:len(text)-len(inside)])
		measure, after, closed := strings.Cut(inside, "}")
		variant := ""
		if colon := strings.Index(measure, ":") + 1; colon > 0 && (len(d.variants) > 0 || !strings.Contains(measure[:colon], "(")) {
			variant = strings.TrimSpace(measure[:max(0, colon-1)])
			measure = strings.Repeat(" ", colon) + measure[colon:]
		}
		var wrong error
		switch {
		case !closed:
			wrong = errors.New("the brace is not closed")
		case variant == "" && len(d.variants) > 0:
			wrong = errors.New("name the variant, as in {" + d.variants[0] + ": " + strings.TrimSpace(measure) + "}")
		case variant != "" && !slices.Contains(d.variants, variant):
			wrong = mistake.Unknown("variant", variant, d.variants)
		}
		if wrong != nil {
			d.Check(n, "", func(string) error { return atColumn(column, wrong) })
			return
		}
		d.quotes = append(d.quotes, quote{experiments.Passage{Measure: measure, Variant: variant}, n, column})
		rest = after
	}
}

// quoted reads the measures of a variant that the conclusion quotes.
func (d *decoder) quoted(s *experiments.Scenario) {
	for i := range d.quotes {
		q := &d.quotes[i]
		if q.Measure == "" || q.Variant != s.Name {
			continue
		}
		e := document.Read(d.Reader.Reader, q.node, document.Text.String(), func(string) (experiments.Expression, error) {
			return d.expression(s, strings.Repeat(" ", q.column)+q.Measure)
		})
		if e.Measure != nil {
			s.AddMeasure(e)
			q.Measure = e.Text
		}
	}
}

// concluded returns the conclusion with its measures as their metrics are called.
func (d *decoder) concluded() (all []experiments.Passage) {
	for _, q := range d.quotes {
		all = append(all, q.Passage)
	}
	return all
}
