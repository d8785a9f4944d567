package present

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/present/language"
	"nines/experiments/internal/present/layout"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/report"
)

// Source is what an HTML report needs besides the results.
type Source struct {
	File     *experiments.File // the scenario that was simulated
	Language language.Language
}

// variant returns the scenario of the named variant, which must exist.
func (src Source) variant(name string) *experiments.Scenario {
	all := src.File.Variants
	return all[slices.IndexFunc(all, func(s *experiments.Scenario) bool { return s.Name == name })]
}

// document returns an empty report with its title, and a footer that says how to reproduce it.
func (src Source) document(kind string, by Stamp, seed report.Seed) layout.Document {
	w := wording{src.Language}
	hash := fmt.Sprintf("%.8s", document.Hash(src.File.Tree))
	return layout.Document{
		Language: w.Tag(), Kind: kind, Title: cmp.Or(w.Text(src.File.Title), src.File.BaseName()),
		Footer: w.say("Simulated by {1}, with seed {2}. The scenario has the hash {3}.", by.Tool, strconv.FormatUint(uint64(seed), 10), hash),
	}
}

// scenarioSection shows what was simulated: the scenario with its settings and assumed rates.
func (src Source) scenarioSection() layout.Section {
	w := wording{src.Language}
	s := layout.Section{Title: w.say("Scenario")}
	s.Add(scenarioCode(src.File.Written), layout.Note(w.say("All other settings, such as the timers of failovers, have the defaults of their kind or product.")))
	return s
}

// scenarioCode prints a scenario without the contents of its data files, which may be huge.
func scenarioCode(tree *document.Node) layout.Code {
	isFiles := func(e document.Entry) bool { return e.Key.Text == "files" }
	return layout.Code(document.Print(document.NewMap(slices.DeleteFunc(slices.Clone(tree.Entries), isFiles)...)))
}

// comparisonSection opens a report with a table that compares the variants, if there are several. It also
// names the variants that were not simulated.
func (src Source) comparisonSection(views []yearView) (s layout.Section) {
	w := wording{src.Language}
	if len(views) > 1 {
		opening := w.say("This table compares the variants. The details of each follow.")
		var assumed caveat.List
		for _, v := range views {
			assumed = append(assumed, v.caveats.Only(caveat.AssumedRates)...)
		}
		s.Add(layout.Paragraph(paragraph(opening, assumed[:min(1, len(assumed))].In(w))), w.comparison(views))
	}
	var others []string
	for _, variant := range src.File.Variants {
		if !slices.ContainsFunc(views, func(v yearView) bool { return v.year.Variant == variant.Name }) {
			others = append(others, variant.Name)
		}
	}
	if others != nil {
		s.Add(layout.Note(w.say("Variants that were not simulated: {1}.", w.list(others))))
	}
	return s
}

// variantID returns the HTML anchor of the variant with the given index.
func variantID(place int) string { return "variant-" + strconv.Itoa(place+1) }

// Page returns the year of each variant as HTML.
func (y *AllYears) Page(src Source) []byte {
	var views []yearView
	for _, one := range y.All() {
		alone := AllYears{OneYear: one, AxesLeftOut: y.AxesLeftOut}
		alone.Qualify(src.File) // sets RankedCaveats for this variant alone
		views = append(views, newYearView(one, alone.RankedCaveats, src.Language))
	}
	d := src.document(wording{src.Language}.say("Availability over a year"), y.Stamp, y.Seed)
	d.Sections = append(d.Sections, src.comparisonSection(views))
	for i, v := range views {
		s := src.variant(v.year.Variant)
		verdict := v.verdictSection(s)
		verdict.ID = variantID(i)
		d.Sections = append(d.Sections, verdict, v.architectureSection(s), v.modesSection(), v.assumptionsSection(s))
	}
	d.Sections = append(d.Sections, src.scenarioSection())
	return d.HTML()
}
