package figures

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/platform/grouping"
	"nines/experiments/internal/present/chart"
	"nines/experiments/internal/present/language"
	"nines/experiments/internal/scenarios/activity"
	"nines/nodes/ask"
	"nines/plots"
	"nines/sim/words"
)

// histories draws a sheet for each facet and each workload or system that is checked.
func (p *picture) histories() {
	for _, f := range p.facets(byVariant) {
		for _, checks := range grouping.By(p.series(f.points), activity.Subject) {
			p.history(f, checks)
		}
	}
}

// history draws one sheet, with a panel for each variant whose first run has a small history.
func (p *picture) history(f facet, checks []experiments.Series) {
	subject := activity.Subject(checks[0])
	s := sheet{facet: f, subject: subject, title: p.say("The history of {1}", p.style.Name(subject)), runs: 1}
	figure := plots.Histories{
		Axis: p.style.XLabel(chart.Capital(p.style.Language.Text("simulated time"))), Mark: p.historyWords(p.style.Language).Mark(),
		Names: make(map[string]string),
	}
	var told []string
	for _, point := range f.points {
		h, name := p.firstHistory(point, checks), p.group(point, nil)
		who := joined([]string{"the first run", joined([]string{name, f.label}, ", ")}, " of ")
		switch {
		case h.All > activity.OperationsMax:
			p.miss(fmt.Sprintf("not drawn, because %s has %s in the history of %q, and a diagram has room for %d: check a workload with a short script and keys of its own",
				who, counted(h.All, "operation"), subject, activity.OperationsMax))
		case len(h.Operations) == 0:
			p.miss(fmt.Sprintf("not drawn, because %s has no operations in the history of %q", who, subject))
		default:
			panel := p.historyPanel(name, h, figure.Names)
			figure.Panels, told = append(figure.Panels, panel), append(told, p.toldHistory(panel, figure.Names))
		}
	}
	if len(figure.Panels) == 0 {
		return
	}
	s.lines = told
	s.caption = []string{
		words.Agree(len(figure.Panels), "The first run.", "The first run of each variant."),
		"A bar lasts from the request to the response.", "A verdict is about this history, and not about the store.",
	}
	figure.Title, figure.Caption, figure.Provenance = p.heading(s)
	p.add(s, figure)
}

// firstHistory reads what some checks recorded in the first run of a point.
func (p *picture) firstHistory(point int, checks []experiments.Series) activity.History {
	var all []activity.Judged
	for _, check := range checks {
		if i, runs := p.indexOf(point, check.Name), p.Of(point); i >= 0 && len(runs) > 0 && i < len(runs[0].Series) {
			all = append(all, activity.Judged{Rule: check.Expression.Measure.Name, Samples: runs[0].Series[i]})
		}
	}
	return activity.ReadHistory(all)
}

func (p *picture) historyWords(l language.Language) language.HistoryWords {
	return language.HistoryWords{Language: l, Rename: p.style.Rename}
}

// historyPanel words a history in English, which the table of the data keeps. It adds the words
// of the picture to shown.
func (p *picture) historyPanel(name string, h activity.History, shown map[string]string) plots.History {
	english, local := p.historyWords(language.English), p.historyWords(p.style.Language)
	panel := plots.History{Name: name}
	for _, user := range h.Users {
		text := english.User(h, user)
		panel.Users, shown[text] = append(panel.Users, text), local.User(h, user)
	}
	for _, op := range h.Operations {
		bar := plots.Operation{Lane: op.User, From: op.From, To: op.To, Failed: op.Outcome != ask.OK, Label: english.Operation(op)}
		if op.IsMarked {
			bar.Thread = 1
		}
		panel.Operations, shown[bar.Label] = append(panel.Operations, bar), local.Operation(op)
	}
	for _, check := range h.Checks {
		verdict := plots.Verdict{Text: english.Check(check), IsMarked: check.IsMarked}
		panel.Verdicts, shown[verdict.Text] = append(panel.Verdicts, verdict), local.Check(check)
	}
	return panel
}

// toldHistory describes a panel for those who do not see it: the operations in order of time, and the verdicts.
func (p *picture) toldHistory(panel plots.History, shown map[string]string) string {
	var parts []string
	for _, op := range slices.SortedStableFunc(slices.Values(panel.Operations), func(a, b plots.Operation) int { return cmp.Compare(a.From, b.From) }) {
		parts = append(parts, shown[panel.Users[op.Lane]]+" "+shown[op.Label])
	}
	for _, verdict := range panel.Verdicts {
		parts = append(parts, shown[verdict.Text])
	}
	return joined([]string{p.style.Name(panel.Name), "(" + strings.Join(parts, "; ") + ")"}, " ")
}
