package plots

import (
	"cmp"
	"slices"
)

// Heatmap sorts the combinations of two settings into a few classes. They differ in lightness,
// so that they stay apart in grey.
type Heatmap struct {
	Title      string
	Caption    string
	Provenance Provenance
	X, Y       Axis // of Categories
	// Ordered says that the categories of X are rising numbers, so that not each needs its name.
	Ordered bool
	Classes [4]string // the darkest first
	Measure string    // what the values are; only the table says it
	Cells   []Cell    // a combination without one is struck out
	// Legend replaces the names of Classes in the picture, but not in the table.
	Legend [4]string
	Note   string // follows the legend, and says what the numbers in the cells are
}

// Cell is one combination of a Heatmap.
type Cell struct {
	X, Y, Class int // indices
	Value       Estimate
	Text        string // is written if all cells have room for theirs
}

func (h Heatmap) table() [][]string {
	rows := [][]string{{"x", "y", "class", "value", "low", "high", "n", "measure", "x_axis", "y_axis"}}
	for _, c := range h.Cells {
		where := []string{h.X.Categories[c.X], h.Y.Categories[c.Y], h.Classes[c.Class]}
		rows = append(rows, slices.Concat(where, c.Value.cells(h.Provenance), []string{h.Measure, cmp.Or(h.X.TableLabel, h.X.Label), cmp.Or(h.Y.TableLabel, h.Y.Label)}))
	}
	return rows
}

// tile returns the area of a class around a place.
func tile(class int, at point, width, height float64) path {
	fill := blue
	fill.A = [...]uint8{255, 140, 55, 0}[class]
	corners := rectangle(at.x-width/2, at.y-height/2, at.x+width/2, at.y+height/2)
	return path{points: append(corners, corners[0]), fill: fill, stroke: edge, width: 0.4}
}

func (h Heatmap) compose(width float64) *sheet {
	p := newPage(h.Title, h.Provenance, width)
	var entries []keyEntry
	for class, name := range h.Classes {
		entries = append(entries, keyEntry{cmp.Or(h.Legend[class], name), func(p *page, at point) { p.add(tile(class, at, keyWidth, 9)) }})
	}
	p.keyAcross(key{Legend{Note: h.Note}, entries}, LegendTop, margin)
	p.paragraph(headed, bracketed(h.Y.Label))
	var names [][]string
	rows, columns := float64(len(h.Y.Categories)), float64(len(h.X.Categories))
	left, high := 0.0, min(30, frameHeight(width)/rows)
	_, upward := h.Y.ticks(0, 0, 0)
	for i, t := range upward {
		names = append(names, rowName(t.label, float64(categoryShare*width)))
		for k, line := range names[i] {
			left, high = max(left, named.room(line)), max(high, float64(float64(k+1)*named.line()))
		}
	}
	f := frame{margin + left + 4, p.y + 3, p.right(), p.y + 3 + float64(rows*high)}
	x, y, wide := scale{-0.5, columns - 0.5, f.left, f.right}, scale{-0.5, rows - 0.5, f.bottom, f.top}, (f.right-f.left)/columns
	isTight, note := slices.ContainsFunc(h.Cells, func(c Cell) bool { return named.room(c.Text) > wide-2 }), ""
	for row, name := range names {
		for k, line := range name {
			p.write(named, line, margin, y.at(float64(row))+float64((float64(k)-float64(len(name))/2)*named.line())+named.ascent(), 0)
		}
		for column := range h.X.Categories {
			at, style := point{x.at(float64(column)), y.at(float64(row))}, named
			i := slices.IndexFunc(h.Cells, func(c Cell) bool { return c.X == column && c.Y == row })
			if i < 0 {
				struck := tile(len(h.Classes)-1, at, wide, high)
				struck.points, note = append(struck.points, struck.points[2], struck.points[1], struck.points[3]), "A cell that is struck out has no estimate."
				p.add(struck)
				continue
			}
			if p.add(tile(h.Cells[i].Class, at, wide, high)); h.Cells[i].Class == 0 {
				style.colour = white
			}
			if !isTight {
				p.write(style, h.Cells[i].Text, at.x, at.y+float64(named.size*0.35), 0.5)
			}
		}
	}
	if _, ticks := h.X.ticks(0, 0, 0); h.Ordered {
		p.foot(f, notches(ticks, x), h.X.Label)
	} else {
		p.slots(f, notches(ticks, x), h.X.Label)
	}
	return p.close(h.Provenance, note, h.Caption)
}
