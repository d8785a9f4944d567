package present

import (
	"nines/experiments/internal/scenarios/fleet"

	"github.com/jedib0t/go-pretty/v6/table"
)

// fleets returns a subject for each published fleet.
func fleets() (all []Subject) {
	for _, f := range fleet.All() {
		all = append(all, Subject{"fleet", "", f.Name, firstSentence(f.About), func(p *Page) { p.fleet(f) }})
	}
	return all
}

// fleet prints the fits of a published fleet, and their source.
func (p *Page) fleet(f fleet.Published) {
	p.Paragraphs(f.About)
	rows := fitRows("the whole log", f.Fit)
	if f.Replaced != nil {
		rows = append(rows, fitRows("longest: 1h", f.Replaced)...)
	}
	p.Line("")
	p.Table(table.Row{"fitted to", "life", "repair", "shock every", "hits"}, rows)
	if f.Fit.Halves == nil {
		p.Line("")
		p.Paragraphs("No fit is known for the halves of its log, or with `longest`.")
	}
	p.example("faults: {wear: {crash: each(db), records: %s}}", f.Name)
	p.Line("")
	p.Paragraphs("Source: " + f.Source + "\n\nAll times are means. See `nines explain records`.")
}

// fitRows returns a row for a whole log, and one for each half.
func fitRows(name string, f *fleet.Fit) []table.Row {
	row := func(name string, m fleet.Model) table.Row {
		if !m.HasShock() {
			return table.Row{name, m.Life.String(), m.Repair.String(), "no shock", ""}
		}
		return table.Row{name, m.Life.String(), m.Repair.String(), m.Every.String(), m.Hits.String()}
	}
	rows := []table.Row{row(name, f.Whole)}
	if f.Halves != nil {
		rows = append(rows, row("  first half", f.Halves[0]), row("  second half", f.Halves[1]))
	}
	return rows
}
