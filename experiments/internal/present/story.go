package present

import (
	"github.com/jedib0t/go-pretty/v6/table"

	"nines/experiments/trace"
)

// Story prints sentences beside their times, as wide as the page.
func (p *Page) Story(story []trace.Sentence) {
	var rows []table.Row
	for _, sentence := range story {
		rows = append(rows, table.Row{"  " + sentence.Time(), trace.Printable(sentence.Text)})
	}
	p.Table(nil, rows)
}
