package present

import (
	"github.com/jedib0t/go-pretty/v6/table"

	"nines/experiments/trace"
)

// Story prints the timeline of a run: each sentence beside its simulated time.
func (p *Page) Story(story []trace.Sentence) {
	var rows []table.Row
	for _, sentence := range story {
		rows = append(rows, table.Row{"  " + sentence.Time(), trace.Printable(sentence.Text)})
	}
	p.Table(nil, rows)
}
