package present

import (
	"fmt"
	"regexp"
	"strings"

	"nines/experiments/internal/vocabulary/intro"

	"github.com/jedib0t/go-pretty/v6/table"
)

// Markdown returns the output of explain for a subject, for the manual. Its headings have
// the given level, which is at least 1.
func (s Subject) Markdown(level int) string {
	p := &Page{markdownLevel: level}
	s.tell(p)
	return strings.Trim(emptyLines.ReplaceAllString(p.String(), "\n\n"), "\n") + "\n"
}

var emptyLines = regexp.MustCompile(`\n{3,}`)

// escaped returns text as one line of Markdown, in which only backticks are markup.
func escaped(text string) string { return intro.Markdown(text) }

// markdownTable prints a table. Rows without a header are terms with their definitions. They
// become a list, because a table in Markdown needs a header.
func (p *Page) markdownTable(header table.Row, rows []table.Row) {
	p.Line("")
	if header != nil {
		p.Line("| %s |\n%s|", strings.Join(escapedCells(header), " | "), strings.Repeat("|---", len(header)))
	}
	for _, row := range rows {
		if header != nil {
			p.Line("| %s |", strings.Join(escapedCells(row), " | "))
			continue
		}
		var definition []string
		for _, cell := range row[1:] {
			definition = append(definition, escaped(fmt.Sprint(cell)))
		}
		p.Line("- **%s**: %s", escaped(fmt.Sprint(row[0])), strings.Join(definition, "; "))
	}
	p.Line("")
}

func escapedCells(row table.Row) (cells []string) {
	for _, cell := range row {
		cells = append(cells, intro.MarkdownCell(fmt.Sprint(cell)))
	}
	return cells
}

// code prints lines without wrapping them. Callers indent them by two spaces for the terminal;
// in Markdown, a fenced block replaces that indentation.
func (p *Page) code(lines ...string) {
	if p.markdownLevel == 0 {
		p.Verbatim(strings.Join(lines, "\n"))
		return
	}
	p.Line("\n```")
	for _, line := range lines {
		p.Line("%s", strings.TrimPrefix(line, "  "))
	}
	p.Line("```\n")
}
