package present

import (
	"nines/experiments/internal/present/language"
	"nines/experiments/internal/present/layout"
)

// Page returns the review of each variant as HTML. It may be unfinished.
func (r *Review) Page(src Source) []byte {
	d := r.document(src)
	for i, one := range r.All() {
		v, s := one.view(src.Language), src.variant(one.Variant)
		verdict, advice := v.verdictSection(s, v.firstStep()), v.adviceSection()
		verdict.ID = variantID(i)
		advice.Add(v.rejectedTable())
		d.Sections = append(d.Sections, verdict, v.architectureSection(s), advice, v.modesSection(), v.capacitySection(), v.assumptionsSection(s))
	}
	d.Sections = append(d.Sections, src.scenarioSection())
	return d.HTML()
}

// Markdown returns a summary of the page, for a pull request.
func (r *Review) Markdown(src Source) []byte {
	d := r.document(src)
	for _, one := range r.All() {
		v, s := one.view(src.Language), src.variant(one.Variant)
		_, later := v.caveats.Split() // those that the verdict section does not show
		points := layout.Paragraph(v.singlePoints(v.singlePointSites(s)))
		d.Sections = append(d.Sections, v.verdictSection(s), v.adviceSection(),
			layout.Section{Title: v.say("Failure modes"), Blocks: []layout.Block{points, v.modesTable(usualModeRows)}},
			layout.Section{Title: v.say("Capacity"), Blocks: []layout.Block{layout.Paragraph(v.capacity())}},
			layout.Section{Title: v.say("Assumptions"), Blocks: []layout.Block{v.faultsTable(s), append(v.workloadList(s), later.EachIn(v)...)}},
		)
	}
	return d.Markdown()
}

// document starts the report with its title and the table that compares the variants.
func (r *Review) document(src Source) layout.Document {
	d := src.document(wording{src.Language}.say("Design review"), r.Stamp, r.Seed)
	d.Sections = append(d.Sections, src.comparisonSection(r.yearViews(src.Language)))
	return d
}

func (r *Review) yearViews(l language.Language) (views []yearView) {
	for _, one := range r.All() {
		views = append(views, one.view(l).yearView)
	}
	return views
}
