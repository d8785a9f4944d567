package layout

import (
	"regexp"
	"slices"
	"strings"

	"nines/experiments/report"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/jedib0t/go-pretty/v6/text"
)

// This file fits a table to a terminal. It tries these steps in order, and stops at the first that suffices:
// break the titles of numbers, wrap the columns of words, continue in another table or leave out a column,
// and finally stack the cells of each row.

const (
	columnGap = 2

	// The narrowest columns in which wrapped names and wrapped sentences are still readable (heuristics).
	namesWidthMin, sentencesWidthMin = 16, 20
)

// grid has the texts of a table, row by row. The first row has the titles, if any column has one.
type grid [][]string

func (t *terminal) table(tab Table) {
	if tab.Columns == nil {
		return
	}
	g := t.gridOf(tab)
	widths, excess := t.fit(tab, g)
	split, spare := t.splitAt(tab, widths), spareColumn(tab)
	hasWords := slices.ContainsFunc(tab.Columns, func(c Column) bool { return c.Holds == Words })
	switch {
	case excess > 0 && split > 0:
		t.table(tab.withColumns(func(i int) bool { return i < split }))
		tab.Caption = ""
		t.table(tab.withColumns(func(i int) bool { return i == 0 || i >= split }))
		return
	case excess > 0 && spare >= 0:
		t.table(tab.withColumns(func(i int) bool { return i != spare }))
		return
	}
	t.wantsGap = true
	t.item("", tab.Caption)
	if excess > 0 && hasWords {
		t.stacked(tab, g)
	} else {
		t.aligned(tab, g, widths)
	}
	t.item("", tab.more)
	t.wantsGap = true
}

func (t *terminal) gridOf(tab Table) (g grid) {
	if tab.hasTitles() {
		g = make(grid, 1)
		for _, column := range tab.Columns {
			g[0] = append(g[0], column.Title)
		}
	}
	for _, row := range tab.Rows {
		var texts []string
		for _, cell := range row.Cells {
			text := cell.String()
			if !t.Unicode { // Style.Print would widen it after the columns are aligned
				text = strings.ReplaceAll(text, "±", "+-")
			}
			texts = append(texts, text)
		}
		g = append(g, texts)
	}
	return g
}

func (t Table) hasTitles() bool {
	return slices.ContainsFunc(t.Columns, func(c Column) bool { return c.Title != "" })
}

func (g grid) width(column int) (width int) {
	for _, row := range g {
		width = max(width, text.LongestLineLen(row[column]))
	}
	return width
}

// fit returns the width of each column, and by how much the table is still too wide.
func (t *terminal) fit(tab Table, g grid) (widths []int, excess int) {
	excess = -columnGap - t.Columns()
	for i := range tab.Columns {
		widths, excess = append(widths, g.width(i)), excess+g.width(i)+columnGap
	}
	for i, column := range tab.Columns {
		if excess > 0 && column.Holds == Numbers && !tab.Continues {
			narrower := max(g[1:].width(i), halfWidth(column.Title))
			excess, widths[i] = excess-(widths[i]-narrower), narrower
		}
	}
	for ; excess > 0; excess-- {
		i := widestWrappable(tab, widths)
		if i < 0 {
			break
		}
		widths[i]--
	}
	return widths, excess
}

// halfWidth returns the least width at which a title takes two lines, with no word broken.
func halfWidth(title string) int {
	least := text.LongestLineLen(title)
	for i, r := range title {
		if r == ' ' {
			least = min(least, text.LongestLineLen(title[:i]+"\n"+title[i+1:]))
		}
	}
	return least
}

// widestWrappable returns the widest column that can still become narrower, or -1.
func widestWrappable(tab Table, widths []int) int {
	widest := -1
	for i, column := range tab.Columns {
		least := sentencesWidthMin
		if i == 0 {
			least = namesWidthMin
		}
		canShrink := column.Holds == Words && widths[i] > least
		if canShrink && (widest < 0 || widths[i] > widths[widest]) {
			widest = i
		}
	}
	return widest
}

// splitAt returns the first column that must go into another table, or 0 if the table cannot be divided.
func (t *terminal) splitAt(tab Table, widths []int) (split int) {
	used := 0
	for i, column := range tab.Columns {
		mayBegin := tab.Continues && i > 1 && !column.Attached
		if mayBegin && (split == 0 || used-columnGap <= t.Columns()) {
			split = i
		}
		used += widths[i] + columnGap
	}
	return split
}

// spareColumn returns the last of the least important columns, or -1 if all are essential.
func spareColumn(tab Table) int {
	spare := -1
	for i, column := range tab.Columns {
		if column.Priority > Essential && (spare < 0 || column.Priority >= tab.Columns[spare].Priority) {
			spare = i
		}
	}
	return spare
}

func (t *terminal) aligned(tab Table, g grid, widths []int) {
	out := report.NewTable()
	for _, row := range g {
		var cells table.Row
		for i, cell := range row {
			cells = append(cells, t.wrapped(cell, i, widths[i]))
		}
		out.AppendRow(cells)
	}
	var configs []table.ColumnConfig
	for i, column := range tab.Columns {
		if column.Holds == Numbers {
			configs = append(configs, table.ColumnConfig{Number: i + 1, Align: text.AlignRight})
		}
	}
	out.SetColumnConfigs(configs)
	t.lines(out.Render())
}

// padding matches the blanks with which Wrap fills a line. They would undo an alignment to the right.
var padding = regexp.MustCompile(`(?m) +$`)

// wrapped fits a cell to its column. In the first one, further lines are indented, or they would look like
// rows of their own.
func (t *terminal) wrapped(cell string, column, width int) string {
	const indent = "  "
	if text.LongestLineLen(cell) <= width {
		return cell
	}
	lines := padding.ReplaceAllString(Wrap(t.language, cell, width), "")
	if column > 0 {
		return lines
	}
	first, rest, _ := strings.Cut(lines, "\n")
	return first + strings.ReplaceAll("\n"+Wrap(t.language, rest, width-len(indent)), "\n", "\n"+indent)
}

// stacked prints the last cell of each row below the others if that holds words, and else all below the first.
func (t *terminal) stacked(tab Table, g grid) {
	below := 1
	if last := len(tab.Columns) - 1; tab.Columns[last].Holds == Words {
		below = last
	}
	for _, row := range g {
		t.lines(t.wrapped(strings.Join(row[:below], "  "), 0, t.Columns()))
		t.item("    ", strings.Join(row[below:], " "))
	}
}
