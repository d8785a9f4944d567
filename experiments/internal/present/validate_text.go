package present

import (
	"slices"
	"strings"

	"nines/experiments/report"
	"nines/experiments/stats"
	"nines/experiments/validate"
	"nines/sim/words"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/jedib0t/go-pretty/v6/text"
)

// This file prints nines validate, which compares simulations with known results. A row is one
// configuration, and a claim compares one of its measures with the expected value. A mutant is Red if the
// row detected it.

// Validation prints the results of validate table by table, followed by a summary. With mutants, it
// adds which deliberate errors each row detected. pagePath is empty if no HTML report was saved,
// and again is the command that repeats the validation.
func (p *Page) Validation(tables []*validate.Table, rows []validate.Row, mutants bool, pagePath, again string) {
	p.validatedTables(tables, rows, mutants)
	for _, sentence := range validate.Summary(rows) {
		p.Paragraphs(sentence)
	}
	if pagePath != "" {
		p.Line("report   %s", pagePath)
	}
	p.Line("rerun    %s", again)
}

// RowsSoFar prints the rows of an interrupted validation, without a summary. rows must not be
// empty.
func (p *Page) RowsSoFar(tables []*validate.Table, rows []validate.Row, mutants bool) {
	p.Paragraphs(english.interrupted())
	last := slices.IndexFunc(tables, func(t *validate.Table) bool { return t.Name == rows[len(rows)-1].Table })
	p.validatedTables(tables[:last+1], rows, mutants)
}

func (p *Page) validatedTables(tables []*validate.Table, rows []validate.Row, mutants bool) {
	for _, t := range tables {
		of := slices.DeleteFunc(slices.Clone(rows), func(r validate.Row) bool { return r.Table != t.Name })
		p.Heading(t.Name)
		p.Paragraphs(t.File.Title)
		p.claims(of)
		if mutants {
			p.kills(t, of)
		}
		p.Line("")
	}
}

// verdictMarks are the symbols that are printed before the verdicts.
var verdictMarks = map[stats.Agreement]report.Mark{stats.Agrees: report.Good, stats.Differs: report.Bad, stats.Undecided: report.Doubtful}

// claims prints simulated and expected values side by side, followed by their sources. Each measure
// gets its own table, so that a row fits on one line.
func (p *Page) claims(rows []validate.Row) {
	var measures, sources []string
	for i := range rows {
		for _, c := range rows[i].Claims {
			measures = words.Once(measures, c.Measure)
			sources = words.Once(sources, c.Provenance())
		}
	}
	for _, measure := range measures {
		p.Paragraphs(measure)
		p.claimsOf(measure, rows)
	}
	for _, source := range sources {
		p.Paragraphs(source)
	}
}

// claimsOf prints the table of one measure. On a narrow terminal, each row takes three lines.
func (p *Page) claimsOf(measure string, rows []validate.Row) {
	t := report.NewTable()
	t.AppendHeader(table.Row{"", "row", "expected", "simulated", "origin"})
	var narrow []string
	for i := range rows {
		for _, c := range rows[i].Claims {
			if c.Measure != measure {
				continue
			}
			expected, simulated := c.Texts()
			verdict := p.Style.Mark(verdictMarks[c.Verdict]) + " " + c.Verdict.String()
			t.AppendRow(table.Row{verdict, rows[i].Name, expected, simulated, c.OriginText()})
			narrow = append(narrow, verdict+"  "+rows[i].Name, "    expected   "+expected+", "+c.OriginText(), "    simulated  "+simulated)
		}
	}
	p.fitting(t.Render(), narrow)
}

// fitting prints wide if it fits the page, and otherwise the lines of narrow.
func (p *Page) fitting(wide string, narrow []string) {
	if text.LongestLineLen(wide) > p.Style.Width {
		wide = strings.Join(narrow, "\n")
	}
	p.Verbatim(wide)
}

// kills prints the matrix of mutation testing: for each row and each mutant (a deliberate error in
// the scenario), whether the row detected it.
func (p *Page) kills(t *validate.Table, rows []validate.Row) {
	p.Line("")
	if len(t.File.Mutants) == 0 {
		p.Paragraphs("no mutant (deliberate error) is defined, so nothing shows that these rows can fail")
		return
	}
	kills, header := report.NewTable(), table.Row{"row, by mutant"}
	for _, m := range t.File.Mutants {
		header = append(header, m.Name)
	}
	kills.AppendHeader(header)
	narrow := []string{"mutants that each row detects"}
	for i := range rows {
		cells := table.Row{rows[i].Name}
		for _, m := range rows[i].Mutants {
			cells = append(cells, map[bool]string{true: "detected", false: "survives"}[m.Red])
		}
		kills.AppendRow(cells)
		narrow = append(narrow, p.Wrap(rows[i].Name+": "+rows[i].Noticed(), p.Style.Width))
	}
	p.fitting(kills.Render(), narrow)
}
