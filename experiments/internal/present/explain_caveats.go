package present

import (
	"nines/experiments"

	"github.com/jedib0t/go-pretty/v6/table"
)

// This file prints the limitations of a kind: a type of system, such as raft.

// caveats prints how a kind differs from real products, and its exceptions to the laws that are
// tested for every kind.
func (p *Page) caveats(s *experiments.System) {
	var differences, exceptions []table.Row
	for _, d := range s.Differences {
		differences = append(differences, table.Row{"  " + d.Product, differenceText(d)})
	}
	for _, e := range s.Exceptions {
		exceptions = append(exceptions, table.Row{"  " + string(e.Law) + ": " + e.Case, e.Reason})
	}
	p.titledTable("Differences from real products:", differences)
	p.titledTable("Exceptions to the laws that hold for every kind (see nines explain laws):", exceptions)
}

// differenceText describes a difference from a real product. A difference with a condition (When)
// is also detected during runs.
func differenceText(d experiments.Difference) string {
	if d.When == "" {
		return d.Text
	}
	return d.Text + " nines warns if this affects a run."
}

// titledTable prints rows below a title, or nothing if there are no rows.
func (p *Page) titledTable(title string, rows []table.Row) {
	if len(rows) > 0 {
		p.Line("")
		p.Paragraphs(title)
		p.Table(nil, rows)
	}
}
