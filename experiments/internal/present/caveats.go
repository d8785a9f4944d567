package present

import (
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/verdicts/caveat"
)

// Each answer has a method Qualify, which gives it the ranked list that its text, JSON, page and figure
// show. The folders of 1.0.0 and before lack the list, so it is made from their sentences when they are read.

// ranked joins the caveats of a scenario's file with those of its results.
func ranked(lists ...caveat.List) caveat.List { return slices.Concat(lists...).Ranked() }

// onlyOfRuns are the caveats about a scenario's measurement window, which year and spof do not use.
var onlyOfRuns = []caveat.Code{caveat.MissedPeak, caveat.TooManyOperations}

// WithoutWindow returns the caveats of a file, except those about its measurement window.
func WithoutWindow(file *experiments.File) caveat.List { return file.Caveats.Without(onlyOfRuns...) }

// RemarksWithoutWindow returns the warnings of a freshly decoded file, except those about its measurement
// window. It relies on the order of file.Remarks: first the remarks on data files and ranges, then one
// warning for each other caveat.
func RemarksWithoutWindow(file *experiments.File) []string {
	others := file.Caveats.Without(caveat.DoubtfulData)
	ofInputs := file.Remarks[:len(file.Remarks)-len(others.Warnings())]
	return slices.Concat(ofInputs, others.Without(onlyOfRuns...).Warnings())
}

// withLeadingCaveats is an answer with the caveats that could overturn it.
func withLeadingCaveats(answer string, all caveat.List) string {
	leading, _ := all.Split()
	return leading.After(answer)
}

// caveatsBelowTable returns the texts of the caveats that are printed below the table.
func caveatsBelowTable(all caveat.List) []string {
	_, rest := all.Split()
	return rest.Strings()
}

// addTopCaveat adds the most important caveat to a figure whose title states a verdict, and returns the
// new title and the caveat of its provenance. The caveat goes into the title if it could reverse the verdict.
func addTopCaveat(all caveat.List, title string) (string, string) {
	if leading, _ := all.Split(); len(leading) > 0 {
		return withFirstCaveat(title, all), ""
	}
	return title, withFirstCaveat("", all)
}

// withFirstCaveat appends the most important caveat, if any, without its remedy.
func withFirstCaveat(text string, all caveat.List) string {
	if len(all) == 0 {
		return text
	}
	return strings.TrimSpace(text + " " + all[0].Statement())
}

// notes prints each text on lines of its own.
func (p *Page) notes(texts []string) {
	for _, text := range texts {
		p.Verbatim(p.Wrap(text, p.Style.Width))
	}
}

// unanimous returns the verdict that all variants have, or else Open.
func unanimous[T any](variants []T, verdict func(T) caveat.Verdict) caveat.Verdict {
	first := verdict(variants[0])
	if slices.ContainsFunc(variants, func(v T) bool { return verdict(v) != first }) {
		return caveat.Open
	}
	return first
}
