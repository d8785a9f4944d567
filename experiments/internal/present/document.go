package present

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/figures"
	"nines/experiments/internal/answer"
	"nines/experiments/internal/present/language"
	"nines/experiments/internal/present/layout"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/report"
)

// Source is what the wording of an answer needs besides the answer.
type Source struct {
	Language language.Language
	Running  bool // the work goes on, so what is missing has not been interrupted

	// Only the parts that a terminal leaves out may depend on these, because a stored answer is printed
	// without them, and must read the same.
	File     *experiments.File        // the scenario that was simulated
	Worst    *experiments.Observation // a run of the top-ranked failure of spof
	Pictures []layout.Block           // of the curves of sweep --year
}

// view words one sort of answer.
type view interface {
	document() layout.Document
	figure() figures.Drawn
}

func viewOf(a answer.Answer, src Source) view {
	w := wording{src.Language}
	switch a := a.(type) {
	case *answer.AllYears:
		return yearsView{w, src, a}
	case *answer.Review:
		return reviewsView{yearsView{w, src, a.AsYears()}, a}
	case *answer.Curves:
		return curvesView{w, src, a}
	case *answer.Weaknesses:
		return spofView{w, src, a}
	case *answer.Search:
		return searchView{a}
	case *answer.Capacity:
		return capacityView{w, src.Running, a}
	case *answer.Witness:
		return huntView{a}
	}
	panic(fmt.Sprintf("present: %T has no view", a))
}

// Document words an answer. It is the only wording: the terminal, the page, Markdown and the lab all show
// parts of it.
func Document(a answer.Answer, src Source) layout.Document {
	d := viewOf(a, src).document()
	d.Language = src.Language
	return d
}

// Figure draws an answer. If it has several figures, this is the first.
func Figure(a answer.Answer) figures.Drawn { return viewOf(a, Source{}).figure() }

// NotEvaluated stands for the answer about a design whose architecture is not modelled. Any number would be
// that of another design.
func NotEvaluated(reasons caveat.List, l language.Language) layout.Document {
	verdict := layout.Verdict{Tone: layout.Open, Gist: wording{l}.say("Undecided"), Text: reasons.In(l)}
	return layout.Document{Language: l, Sections: []layout.Section{{Topic: layout.OnVerdict, Blocks: []layout.Block{verdict}}}}
}

// plain returns a document of one section, for an answer that has no page.
func plain(blocks ...layout.Block) layout.Document {
	return layout.Document{Sections: []layout.Section{{Blocks: blocks}}}
}

// variant returns the scenario of the named variant, which must exist. It is nil without a File.
func (src Source) variant(name string) *experiments.Scenario {
	if src.File == nil {
		return nil
	}
	all := src.File.Variants
	return all[slices.IndexFunc(all, func(s *experiments.Scenario) bool { return s.Name == name })]
}

// document returns an empty report with its title, and a footer that says how to reproduce it.
func (src Source) document(kind string, by answer.Stamp, seed report.Seed) layout.Document {
	if src.File == nil {
		return layout.Document{Kind: kind}
	}
	w := wording{src.Language}
	hash := fmt.Sprintf("%.8s", document.Hash(src.File.Tree))
	return layout.Document{
		Kind: kind, Title: cmp.Or(w.Text(src.File.Title), src.File.BaseName()),
		Footer: w.say("Simulated by {1}, with seed {2}. The scenario has the hash {3}.", by.Tool, strconv.FormatUint(uint64(seed), 10), hash),
	}
}

// scenarioSection shows what was simulated: the scenario with its settings and assumed rates.
func (src Source) scenarioSection() layout.Section {
	w := wording{src.Language}
	s := layout.Section{Title: w.say("Scenario"), Priority: layout.Detail}
	if src.File != nil {
		s.Add(scenarioCode(src.File.Written), layout.Note(w.say("All other settings, such as the timers of failovers, have the defaults of their kind or product.")))
	}
	return s
}

// scenarioCode prints a scenario without the contents of its data files, which may be huge.
func scenarioCode(tree *document.Node) layout.Code {
	isFiles := func(e document.Entry) bool { return e.Key.Text == "files" }
	return layout.Code(document.Print(document.NewMap(slices.DeleteFunc(slices.Clone(tree.Entries), isFiles)...)))
}

// variantID returns the HTML anchor of the variant with the given index.
func variantID(place int) string { return "variant-" + strconv.Itoa(place+1) }

// ofVariant gives the sections on one variant their anchor. A terminal has room for those of one variant
// only, the one that leads.
func ofVariant(place int, leads bool, sections ...layout.Section) []layout.Section {
	sections[0].ID = variantID(place)
	for i := range sections {
		if !leads {
			sections[i].Priority = max(sections[i].Priority, layout.Summary)
		}
	}
	return sections
}

// ofOtherVariants returns the caveats that concern some variants, but not the one that leads.
func ofOtherVariants(all caveat.List, leading string) caveat.List {
	return slices.DeleteFunc(slices.Clone(all), func(c caveat.Caveat) bool { return c.Where == nil || slices.Contains(c.Where, leading) })
}

// toneOf returns the colour of a verdict, or "" if nothing was asked.
func toneOf(s answer.Status) layout.Tone {
	return [...]layout.Tone{answer.Met: layout.Good, answer.Undecided: layout.Open, answer.Missed: layout.Bad}[s]
}

// notes makes a paragraph of each text.
func notes(texts ...string) (blocks []layout.Block) {
	for _, text := range texts {
		blocks = append(blocks, layout.Paragraph(text))
	}
	return blocks
}

// titled returns columns of values.
func titled(titles ...string) (columns []layout.Column) {
	for _, title := range titles {
		columns = append(columns, layout.Column{Title: title})
	}
	return columns
}

// cells returns a cell for each text.
func cells(texts ...string) (all []layout.Cell) {
	for _, text := range texts {
		all = append(all, layout.Cell{Text: text})
	}
	return all
}

// moreIn returns the More of a table whose other rows are only in a file.
func moreIn(file string) func(int) string {
	return func(hidden int) string { return fmt.Sprintf("and %d more in %s", hidden, file) }
}
