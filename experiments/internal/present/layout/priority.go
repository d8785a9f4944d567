package layout

import "slices"

// Priority says which outputs show a part of a document. A smaller number is more important. The numbers
// between Essential and Screen rank what a terminal leaves out first.
type Priority int

// The priorities that writers know.
const (
	Essential Priority = 0
	Important Priority = 3 // a terminal shows this much if even the essential parts do not fit its screen
	Screen    Priority = 9
	Summary   Priority = 10
	Detail    Priority = 11
)

// Optional is a group of blocks that some outputs leave out.
type Optional struct {
	Priority  Priority
	Blocks    []Block
	Otherwise []Block // a shorter stand-in, for the outputs that leave out the Blocks
}

// At gives blocks a priority.
func At(p Priority, blocks ...Block) Optional { return Optional{Priority: p, Blocks: blocks} }

// Or returns the group with a stand-in.
func (o Optional) Or(blocks ...Block) Optional {
	o.Otherwise = blocks
	return o
}

// cut returns the sections that have something to show down to a priority. They have no Optional blocks.
func (d Document) cut(lowest Priority) (shown []Section) {
	for _, s := range d.Sections {
		s.Blocks = cutBlocks(s.Blocks, lowest)
		if s.Priority <= lowest && len(s.Blocks) > 0 {
			shown = append(shown, s)
		}
	}
	return shown
}

func cutBlocks(all []Block, lowest Priority) (shown []Block) {
	for _, b := range all {
		switch b := b.(type) {
		case Optional:
			if b.Priority > lowest {
				b.Blocks = b.Otherwise
			}
			shown = append(shown, cutBlocks(b.Blocks, lowest)...)
		case Card:
			b.Blocks = cutBlocks(b.Blocks, lowest)
			shown = append(shown, b)
		case Folded:
			b.Blocks = cutBlocks(b.Blocks, lowest)
			shown = append(shown, b)
		case Terms:
			shown = append(shown, slices.DeleteFunc(slices.Clone(b), func(t Term) bool { return t.Priority > lowest || t.Text == "" }))
		case Table:
			shown = append(shown, b.cut(lowest))
		default:
			shown = append(shown, b)
		}
	}
	return shown
}

// cut returns the table with the rows and columns down to a priority, and without empty columns.
func (t Table) cut(lowest Priority) Table {
	all, hidden := t.Rows, 0
	t.Rows = nil
	for _, row := range all {
		if row.Priority <= lowest {
			t.Rows = append(t.Rows, row)
		} else if !row.IsPart {
			hidden++
		}
	}
	if hidden > 0 && t.More != nil {
		t.more = t.More(hidden)
	}
	return t.withColumns(func(i int) bool {
		isFilled := slices.ContainsFunc(t.Rows, func(row Row) bool { return row.Cells[i] != Cell{} })
		return isFilled && t.Columns[i].Priority <= lowest
	})
}

// withColumns returns the table with only some of its columns.
func (t Table) withColumns(keeps func(i int) bool) Table {
	kept := t
	kept.Columns, kept.Rows = nil, slices.Clone(t.Rows)
	for k := range kept.Rows {
		kept.Rows[k].Cells = nil
	}
	for i, column := range t.Columns {
		if !keeps(i) {
			continue
		}
		kept.Columns = append(kept.Columns, column)
		for k, row := range t.Rows {
			kept.Rows[k].Cells = append(kept.Rows[k].Cells, row.Cells[i])
		}
	}
	return kept
}
