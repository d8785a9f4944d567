package present

import (
	"strings"

	"nines/experiments/internal/vocabulary/intro"

	"github.com/jedib0t/go-pretty/v6/table"
)

// An introduction must fit a terminal of 80 columns and 24 lines. The heading takes two of those
// lines, and the shell prompt one.
const screenColumns, screenLines = 80, 21

// screen prints the parts of an introduction, separated by empty lines. If that would exceed
// screenLines, it omits empty lines, starting from the bottom. It never omits text.
func (p *Page) screen(parts ...func(*Page)) {
	var texts []string
	spareLines := screenLines
	for _, part := range parts {
		draft := &Page{Style: p.Style, program: p.program, Language: p.Language, markdownLevel: p.markdownLevel}
		if part(draft); draft.Len() > 0 {
			texts = append(texts, draft.String())
			spareLines -= strings.Count(draft.String(), "\n")
		}
	}
	for i, text := range texts {
		if i > 0 && i <= spareLines {
			p.Line("")
		}
		p.WriteString(text)
	}
}

// runnable prints a whole scenario, and how to run it.
func (p *Page) runnable(name, scenario string) {
	if p.markdownLevel > 0 {
		p.Paragraphs("For example:")
	} else {
		file := name + ".yaml"
		p.Paragraphs("Save this as " + file + ", then run `" + p.program.Command("run", file) + "`:")
	}
	p.indented(scenario)
}

// glossExample defines the two words of an example that a newcomer cannot guess. The screen of a product
// has no line to spare for it.
func (p *Page) glossExample(scenario string) {
	if p.markdownLevel == 0 && strings.Contains(scenario, "open:") && strings.Contains(scenario, "yield(") {
		p.indented("# open: an open-loop request rate; yield: requests that succeed in time")
	}
}

// mainKeys prints a table whose first column has the given heading.
func (p *Page) mainKeys(heading string, keys []intro.MainKey) {
	var rows []table.Row
	for _, k := range keys {
		rows = append(rows, table.Row{k.Name, k.Default, k.Meaning})
	}
	if len(rows) > 0 {
		p.Table(table.Row{heading, "default", "meaning"}, rows)
	}
}

// indented prints a piece of a scenario.
func (p *Page) indented(yaml string) {
	p.code(strings.Split("  "+strings.ReplaceAll(strings.TrimSpace(yaml), "\n", "\n  "), "\n")...)
}
