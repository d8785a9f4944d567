package present

import (
	"strings"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/internal/scenarios/intro"

	"github.com/jedib0t/go-pretty/v6/table"
)

// introduce prints an example of a kind, and the keys that matter most.
func (p *Page) introduce(c Catalog, s *experiments.System) {
	in, err := intro.Written(s)
	if err == nil {
		_, err = decode.File(s.Kind, []byte(in.Example), nil, c.Registry)
	}
	if err != nil {
		in = intro.Plain(s)
	}
	p.Paragraphs(firstSentence(s.Doc) + ". For example:")
	p.Line("")
	p.indented(in.Example)
	var rows []table.Row
	for _, k := range in.Keys {
		rows = append(rows, table.Row{k.Name, k.Default, intro.Gist(k)})
	}
	if len(rows) < len(paramRows("", s.New().Params())) { // or the table of all keys would repeat it
		p.Line("")
		p.Table(table.Row{"main key", "default", "meaning"}, rows)
	}
}

// indented prints a piece of a scenario.
func (p *Page) indented(yaml string) {
	p.code(strings.Split("  "+strings.ReplaceAll(strings.TrimSpace(yaml), "\n", "\n  "), "\n")...)
}
