package present

import (
	"nines/experiments"

	"github.com/jedib0t/go-pretty/v6/table"
)

// caveats tells where a kind of system does not behave as a user may expect.
func (p *Page) caveats(s *experiments.System) {
	var differences, exceptions []table.Row
	for _, d := range s.Differences {
		differences = append(differences, table.Row{"  " + d.Product, differenceText(d)})
	}
	for _, e := range s.Exceptions {
		exceptions = append(exceptions, table.Row{"  " + string(e.Law) + ": " + e.Case, e.Reason})
	}
	p.titled("Differences from real products:", differences)
	p.titled("Exceptions to the laws that hold for every kind (see nines explain laws):", exceptions)
}

// differenceText describes a difference of a kind or a product.
func differenceText(d experiments.Difference) string {
	if d.When == "" {
		return d.Text
	}
	return d.Text + " nines warns if this affects a run."
}

func (p *Page) titled(title string, rows []table.Row) {
	if len(rows) > 0 {
		p.Line("")
		p.Paragraphs(title)
		p.Table(nil, rows)
	}
}
