package present

import (
	"fmt"
	"io"
	"regexp"
	"strings"

	"nines/experiments/internal/present/language"
	"nines/experiments/internal/present/layout"
	"nines/experiments/report"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/jedib0t/go-pretty/v6/text"
)

// Page accumulates human-readable output, formatted for a terminal or as Markdown for the manual.
type Page struct {
	strings.Builder
	out     io.Writer
	Style   report.Style
	program Program

	Language  language.Language // of titles, lessons and conclusions
	Verbose   bool              // tell all of a product, and not only what fits on a screen
	OneScreen bool              // stop after the first screen of list and of a kind, so that it does not scroll away

	markdownLevel int // the level of headings, if the text is for the manual; 0: for a terminal
}

// NewPage begins a text that Print writes to out.
func NewPage(out io.Writer, style report.Style, program Program) *Page {
	style.Width = min(max(style.Columns(), ColumnsLeast), columnsMost)
	return &Page{out: out, Style: style, program: program}
}

// Texts are wrapped to the terminal, but never to columns too narrow for a
// table nor to lines too long to be read.
const (
	ColumnsLeast = 40
	columnsMost  = 100
)

// Print writes the accumulated text to the output.
func (p *Page) Print() error { return p.Style.Print(p.out, p.String()) }

// Line prints one line.
func (p *Page) Line(format string, args ...any) { fmt.Fprintf(p, format+"\n", args...) }

// Heading prints a line that stands out.
func (p *Page) Heading(words string) {
	if p.markdownLevel > 0 {
		p.Line("\n%s %s\n", strings.Repeat("#", p.markdownLevel), escaped(words))
		return
	}
	p.Line("%s", p.Style.Bold(words))
}

// Verbatim prints lines as they are.
func (p *Page) Verbatim(block string) { p.Line("%s", strings.TrimRight(block, "\n")) }

// Paragraphs prints a text as wide as the page:
//
//	# A heading
//	Lines of a paragraph, which is wrapped.
//
//	  term   its meaning, beside it and wrapped there; a line
//	         indented further goes on with it
//
//	  any other indented lines stay as they are
func (p *Page) Paragraphs(words string) {
	lines := strings.Split(strings.Trim(words, "\n"), "\n")
	for len(lines) > 0 {
		first := kindOf(lines[0])
		end := 1
		for end < len(lines) && kindOf(lines[end]) == first {
			end++
		}
		p.block(first, lines[:end])
		lines = lines[end:]
	}
}

// say prints paragraphs in the language of the page.
func (p *Page) say(english string) { p.Paragraphs(p.Language.Text(english)) }

// lesson prints a scenario author's text with its original line breaks, or rewraps it if any line is too
// wide.
func (p *Page) lesson(words string) {
	words = p.Language.Text(words)
	for line := range strings.Lines(words) {
		if text.StringWidth(strings.TrimSpace(line)) > p.Style.Width {
			p.Paragraphs(words)
			return
		}
	}
	p.Verbatim(words)
}

// The kinds of lines in a text.
const (
	emptyLine kind = iota
	headingLine
	indentedLine
	proseLine
)

type kind int

const headingMark = "# "

// kindOf classifies a line of the markup that Paragraphs accepts.
func kindOf(line string) kind {
	switch {
	case strings.TrimSpace(line) == "":
		return emptyLine
	case strings.HasPrefix(line, headingMark):
		return headingLine
	case strings.HasPrefix(line, " "), definition.MatchString(line):
		return indentedLine
	}
	return proseLine
}

// block prints lines of one kind that follow each other.
func (p *Page) block(of kind, lines []string) {
	switch of {
	case emptyLine:
		p.Line("")
	case headingLine:
		for _, line := range lines {
			p.Heading(strings.TrimPrefix(line, headingMark))
		}
	case proseLine:
		if p.markdownLevel > 0 {
			p.Line("\n%s\n", escaped(strings.Join(lines, " ")))
			return
		}
		p.Verbatim(p.Wrap(strings.Join(lines, " "), p.Style.Width))
	case indentedLine:
		if rows := definitions(lines); rows != nil {
			p.Table(nil, rows)
			return
		}
		p.code(lines...)
	}
}

// Wrap collapses white space and breaks the text into lines no wider than columns.
func (p *Page) Wrap(words string, columns int) string { return layout.Wrap(p.Language, words, columns) }

// Tell prints a document.
func (p *Page) Tell(d layout.Document) { p.WriteString(d.Text(p.Style)) }

// A definition is a term and its meaning, separated by at least two spaces. A continuation is an
// indented line that extends the meaning.
var (
	definition   = regexp.MustCompile(`^( *\S+(?: \S+)*) {2,}(\S+(?: \S+)*)$`)
	continuation = regexp.MustCompile(`^ {2,}(\S+(?: \S+)*)$`)
)

// definitions parses lines as rows of a term and its meaning. It returns nil if any line does not fit that
// form.
func definitions(lines []string) (rows []table.Row) {
	for _, line := range lines {
		if parts := definition.FindStringSubmatch(line); parts != nil {
			rows = append(rows, table.Row{parts[1], parts[2]})
			continue
		}
		more := continuation.FindStringSubmatch(line)
		if more == nil || len(rows) == 0 {
			return nil
		}
		last := rows[len(rows)-1]
		last[1] = language.Rejoin(fmt.Sprint(last[1]), more[1])
	}
	return rows
}

// Table prints rows whose last column is wrapped where the terminal ends.
func (p *Page) Table(header table.Row, rows []table.Row) {
	if p.markdownLevel > 0 {
		p.markdownTable(header, rows)
		return
	}
	t := layout.Table{Columns: make([]layout.Column, len(rows[0]))}
	for i, title := range header {
		t.Columns[i].Title = fmt.Sprint(title)
	}
	t.Columns[len(t.Columns)-1].Holds = layout.Words
	for _, row := range rows {
		cells := make([]layout.Cell, len(t.Columns))
		for i, cell := range row {
			cells[i].Text = fmt.Sprint(cell)
		}
		t.Add(cells...)
	}
	d := plain(t)
	d.Language = p.Language
	p.Tell(d)
}
