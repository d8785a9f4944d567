package lab

import (
	"slices"
	"strconv"

	"nines/nodes/view"
)

// numberedMax is how many columns numbered rows have room for.
const numberedMax = 18

// stretch is the numbers from first to last, which share a column.
type stretch struct{ first, last int64 }

// lay fills the lines of a panel with its rows.
func (s *panelBuilder) lay(d *draft) {
	var columns []stretch
	if slices.ContainsFunc(d.rows, func(r view.Row) bool { return r.First > 0 }) {
		columns = align(d.rows)
		for _, c := range columns {
			text := strconv.FormatInt(c.first, 10)
			if c.last > c.first {
				text = "+" + strconv.FormatInt(c.last-c.first+1, 10)
			}
			d.Columns = append(d.Columns, Heading{Text: Text{text, text}})
		}
	}
	for i, r := range d.rows {
		own, line := columns, &d.Lines[i]
		if r.First == 0 {
			own = nil
			for n := range min(lastOf(r)+1, cellsMax) {
				own = append(own, stretch{n, n})
			}
		}
		if r.MarkSays != "" {
			line.Mark, d.Marked = 0, s.translated(r.MarkSays)
		}
		for _, c := range own {
			told := s.cell(d, cellAt(r, c.first))
			if c.last > c.first && told.Look != view.Blank {
				told.Text = "…"
			}
			if line.Cells = append(line.Cells, told); r.MarkSays != "" && c.last <= r.Mark {
				line.Mark++
			}
		}
	}
}

func lastOf(r view.Row) int64 {
	last := r.First - 1
	for _, c := range r.Cells {
		last += max(1, c.Count)
	}
	return last
}

// cellAt returns a blank cell beyond the ends of the row.
func cellAt(r view.Row, number int64) view.Cell {
	next := r.First
	for _, c := range r.Cells {
		if next += max(1, c.Count); number >= r.First && number < next {
			return c
		}
	}
	return view.Cell{}
}

// align returns the columns for numbered rows. No row changes within a column, and no mark lies
// within one, so that a column of many cells hides nothing. If there are too many changes, the
// earliest ones are left out.
func align(rows []view.Row) (columns []stretch) {
	var changes []int64 // numbers at which something begins
	for _, r := range rows {
		next := r.First
		if len(r.Cells) == 0 {
			continue
		}
		changes = append(changes, next)
		for _, c := range r.Cells {
			next += max(1, c.Count)
			changes = append(changes, next)
		}
		if r.MarkSays != "" && r.Mark >= r.First && r.Mark < next {
			changes = append(changes, r.Mark+1)
		}
	}
	slices.Sort(changes)
	changes = slices.Compact(changes)
	changes = changes[max(0, len(changes)-numberedMax-1):]
	// Each end of a stretch gets as many columns of its own as there is room for.
	for ends := int64(0); ends <= numberedMax; ends++ {
		var tried []stretch
		for i := 1; i < len(changes); i++ {
			tried = append(tried, split(stretch{changes[i-1], changes[i] - 1}, ends/2, ends-ends/2)...)
		}
		if len(tried) > numberedMax {
			break
		}
		columns = tried
	}
	return columns
}

// split gives some numbers at the beginning and at the end of a stretch their own columns.
func split(s stretch, head, tail int64) (columns []stretch) {
	for n := s.first; n <= s.last; n++ {
		c := stretch{n, n}
		if n == s.first+head {
			c.last = max(n, s.last-tail)
			n = c.last
		}
		columns = append(columns, c)
	}
	return columns
}
