package present

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"nines/experiments/internal/present/language"
	"nines/experiments/internal/present/layout"
	"nines/experiments/internal/verdicts/caveat"

	"github.com/jedib0t/go-pretty/v6/table"
)

// This file prints nines review on a terminal. A remedy is a recommended change, and a limit is a problem
// that remains after all remedies. BadMinutes is the yearly downtime. An Unmodelled design has an
// architecture that nines has no model of.

// reviewLines leaves room for the names of the files and a prompt on a screen of 24 lines.
const reviewLines = 20

// detailLevel is how many failure modes, remedies and remaining limits the terminal output lists.
type detailLevel struct{ modes, remedies, limits int }

// detailLevels is ordered from most to least detailed. Tell uses the first level that fits the screen.
var detailLevels = []detailLevel{{4, 5, 2}, {3, 4, 1}, {3, 3, 1}, {2, 3, 1}, {2, 2, 1}, {2, 1, 1}, {1, 1, 1}, {0, 1, 1}, {0, 1, 0}}

// overflowDetail is used if no level fits. The output scrolls anyway, so it keeps the causes.
var overflowDetail = detailLevel{2, 1, 1}

// Tell prints as much of the review as fits on one screen. With several variants, it compares them all and
// gives details of the best.
func (r *Review) Tell(p *Page) {
	at := func(d detailLevel) string {
		draft := &Page{Style: p.Style, Language: p.Language}
		draft.review(r, d)
		return draft.String()
	}
	for _, d := range detailLevels {
		if text := at(d); strings.Count(text, "\n") <= reviewLines {
			p.Verbatim(text)
			return
		}
	}
	p.Verbatim(at(overflowDetail))
}

// laterCaveats returns the reasons why the real system may do worse for which the opening has no room. They
// matter even if the design misses its goal, because the remedies are judged in the same model.
func (v yearView) laterCaveats() caveat.List {
	_, later := v.caveats.Split()
	return later.MayBeWorse()
}

// isOnScreen tells whether the screen already makes the point of a caveat in other words.
func (v reviewView) isOnScreen(c caveat.Caveat) bool {
	switch c.Code {
	case caveat.Difference: // after the remedies
		return true
	case caveat.Guessed: // with the capacity
		return v.unmeasured() != ""
	case caveat.NoFailureRate: // see qualification
		isUnnamed := func(part string) bool { return !slices.Contains(v.neverCrash, part) }
		return !v.year.Missed && !slices.ContainsFunc(c.Parts, isUnnamed)
	}
	return false
}

// listItem prints a text with a hanging indent.
func (p *Page) listItem(marker, text string) {
	indent := strings.Repeat(" ", len(marker))
	p.Line("%s%s", marker, strings.ReplaceAll(p.Wrap(text, p.Style.Width-len(marker)), "\n", "\n"+indent))
}

// Opening returns the verdict on one variant, to be shown while remedies and capacity are still being
// computed.
func (r *Review) Opening(l language.Language) string {
	v := r.view(l)
	v.unfinished = false // the rest is under way, and not interrupted
	return v.opening()
}

// opening is the verdict with its numbers and leading caveats.
func (v yearView) opening() string {
	text := paragraph(v.headline(), v.numbersInWords(), v.qualification(), v.whyUndecided())
	if v.year.Unmodelled() { // the numbers would not describe the user's architecture
		text = paragraph(v.headline(), v.qualification())
	}
	if v.year.Variant == "" {
		return text
	}
	return v.say("Variant {1}: {2}", v.quote(v.year.Variant), text)
}

// NoImprovedFile says why the results folder has no improved.yaml.
func (r *Review) NoImprovedFile(l language.Language) string {
	w := wording{l}
	if r.Unfinished {
		return w.say("none so far")
	}
	return w.say("none, because no change is recommended")
}

// review prints the verdict, the largest causes of downtime, the remedies and the capacity at one level of
// detail.
func (p *Page) review(r *Review, d detailLevel) {
	if len(r.All()) > 1 {
		p.cells(r.variantsOnScreen(wording{p.Language}))
	}
	best := r.Best()
	v := best.view(p.Language)
	p.Heading(p.Wrap(v.opening(), p.Style.Width))
	for _, text := range slices.DeleteFunc(v.laterCaveats(), v.isOnScreen).EachIn(v) {
		p.listItem("- ", text)
	}
	p.Line("")
	p.cells(v.largestModes(d.modes))
	advice := v.advice()
	shown := advice.Remedies[:min(d.remedies, len(advice.Remedies))]
	for i, one := range shown {
		text := paragraph(v.say("{1}.", one.Title), one.Saves, one.Machines, paragraph(one.Drawbacks...))
		p.listItem(fmt.Sprintf("%d. ", i+1), text)
	}
	var more, differs, points, margin, losses string
	if hidden := len(advice.Remedies) - len(shown); hidden > 0 {
		more = v.say("The report has {1} more.", strconv.Itoa(hidden))
	}
	if best.Met && v.singlePointMachines() != nil { // no remedy or limit names them then
		points = v.singlePoints(nil)
	}
	if v.newProductDifferences() != nil || v.laterCaveats().Only(caveat.Difference) != nil { // too long for the screen
		differs = v.say("The real products may behave differently; see the report.")
	}
	if best.Met {
		margin = v.assumedBreakEven() // how far the assumed failure rates are from changing the verdict
	}
	storesData, sawLoss := v.year.LossInterval != nil, v.year.Losses > 0 || losingStores(v.year.Modes) != nil
	if best.Met && storesData && !sawLoss {
		losses = v.say("No data loss was seen, which does not rule it out.")
	}
	limits := advice.Limits[:min(d.limits, len(advice.Limits))]
	p.notes([]string{paragraph(more, advice.Summary, margin, losses, differs, points, paragraph(limits...)), v.capacityOnScreen()})
	p.notes(v.caveats.Only(caveat.RulesNotJudged).EachIn(v))
}

// variantsOnScreen compares the variants, or counts their verdicts if there are too many.
func (r *Review) variantsOnScreen(w wording) layout.Table {
	const rowsMax = 6
	views := r.yearViews(w.Language)
	if len(views) <= rowsMax {
		return w.comparison(views)
	}
	t := layout.Table{Columns: []string{w.say("Verdict"), w.say("Variants")}}
	for _, alike := range groupedBy(views, func(v yearView) string { return string(v.tone()) }) {
		t.Rows = append(t.Rows, []layout.Cell{alike[0].verdictCell(), {Text: strconv.Itoa(len(alike))}})
	}
	return t
}

// largestModes tabulates the failure modes with the most downtime, in no more than most rows. The heading
// says so if others that matter are left out.
func (v yearView) largestModes(most int) layout.Table {
	t := layout.Table{Columns: []string{v.say("Largest causes"), v.say("Downtime, min/year (95% CI)")}}
	causes := 0
	for _, m := range v.year.Modes {
		if matters := m.Tried && m.BadMinutes.Value > minorShare*v.year.BadMinutes.Value; !matters {
			continue
		}
		if causes++; causes <= most {
			name := v.Part("mode", m.RiskName) // the fault's name, translated
			if v.target(m) != "" {
				name = v.say("{1}: {2}", name, v.target(m))
			}
			t.Rows = append(t.Rows, []layout.Cell{{Text: name}, {Text: v.withInterval(v.downtime(clampSmallNegative(m.BadMinutes, v.year.Result)))}})
		}
	}
	if causes > most {
		t.Columns[0] = v.say("Largest causes ({1} of {2})", strconv.Itoa(most), strconv.Itoa(causes))
	}
	return t
}

// cells prints a report table on the terminal, without its empty columns, detail lines and bars.
func (p *Page) cells(t layout.Table) {
	columns := t.Filled()
	if columns == nil {
		return
	}
	rows := make([]table.Row, 1+len(t.Rows))
	for _, column := range columns {
		rows[0] = append(rows[0], t.Columns[column])
		for i, row := range t.Rows {
			rows[1+i] = append(rows[1+i], row[column].Text)
		}
	}
	p.fitTable(rows)
}
