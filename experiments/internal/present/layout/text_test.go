package layout

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"nines/experiments/report"
)

func narrowly(width int, blocks ...Block) string {
	var out strings.Builder
	style := report.Style{Width: width}
	_ = style.Print(&out, Document{Sections: []Section{{Blocks: blocks}}}.Text(style)) // a builder does not fail
	return out.String()
}

func TestEachWriterStopsAtItsPriority(t *testing.T) {
	table := Table{HasFindings: true, Columns: []Column{{Title: "name"}, {Title: "extra", Priority: Detail}}, More: func(n int) string { return fmt.Sprint(n, " hidden") }}
	for _, p := range []Priority{Essential, Summary, Detail} {
		table.Rows = append(table.Rows, Row{Priority: p, Cells: []Cell{{Text: fmt.Sprint("row", p)}, {Text: "x"}}})
	}
	d := Document{Sections: []Section{
		{Blocks: []Block{Verdict{Headline: "verdict"}, At(Summary, Paragraph("long")).Or(Paragraph("short")), table}},
		{Priority: Detail, Blocks: []Block{Paragraph("appendix")}},
	}}
	parts := regexp.MustCompile(`verdict|long|short|extra|row\d+|\d hidden|appendix`)
	_, page, _ := strings.Cut(string(d.HTML()), "<h2>")
	brief := d.Brief()
	for want, text := range map[string]string{
		"verdict short row0 2 hidden":                                    d.Text(report.Style{}),
		"verdict long row0 row10 1 hidden":                               string(d.Markdown()),
		"verdict row0 row10 long 1 hidden":                               fmt.Sprint(brief.Headline, brief.Findings, brief.Texts),
		"verdict long extra row0 extra row10 extra row11 extra appendix": page,
	} {
		if got := strings.Join(parts.FindAllString(text, -1), " "); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestAScreenLosesTheLeastImportantFirst(t *testing.T) {
	blocks := []Block{Paragraph("a"), At(Screen, Paragraph("d")), At(Important, Paragraph("b")), At(Important+1, Paragraph("c")), Paragraph("z")}
	for lines, want := range map[int]string{0: "adbcz", 4: "abcz", 2: "az", 1: "abz"} {
		d := Document{Lines: lines, Sections: []Section{{Blocks: blocks}}}
		if got := strings.ReplaceAll(d.Text(report.Style{}), "\n", ""); got != want {
			t.Errorf("%d lines have %q, want %q", lines, got, want)
		}
	}
}

func TestATableFitsItsTerminal(t *testing.T) {
	table := Table{Columns: []Column{{Title: "Fault", Holds: Words}, {Title: "Times a year", Holds: Numbers, Priority: Screen}, {Title: "Minutes", Holds: Numbers}}}
	table.Add(Cell{Text: "wear", Detail: "the leader of db"}, Cell{Text: "12"}, Cell{Text: "730"})
	for width, want := range map[int]string{
		46: "Fault                    Times a year  Minutes\nwear (the leader of db)            12      730\n",
		40: "Fault                     Times  Minutes\n                         a year\nwear (the leader of db)      12      730\n",
		33: "Fault              Times  Minutes\n                  a year\nwear (the leader      12      730\n  of db)\n",
		26: "Fault             Minutes\nwear (the leader      730\n  of db)\n",
		24: "Fault\n    Minutes\nwear (the leader of db)\n    730\n",
	} {
		if got := narrowly(width, table); got != want {
			t.Errorf("at %d columns, got\n%swant\n%s", width, got, want)
		}
	}
}

func TestATableContinuesWithItsFirstColumn(t *testing.T) {
	table := Table{Continues: true, Columns: []Column{{Title: "x"}, {Title: "one"}, {Title: "ref.", Attached: true}, {Title: "two"}, {Title: "ref.", Attached: true}}}
	table.Add(Cell{Text: "1"}, Cell{Text: "2 ±1"}, Cell{Text: "3"}, Cell{Text: "4"}, Cell{Text: "5"})
	if got, want := narrowly(20, table), "x  one    ref.\n1  2 +-1  3\n\nx  two  ref.\n1  4    5\n"; got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
}
