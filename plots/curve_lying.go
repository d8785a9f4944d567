package plots

import (
	"slices"
	"strings"
)

// The measures of a curve whose categories stand one below the other, in points.
const (
	categoryShare = 0.42 // of the width, for names, at most
	lineApart     = 8    // between two lines in one category
)

// drawHorizontal draws the categories one below the other, where there is room for any name.
func (c Curve) drawHorizontal(width float64) *sheet {
	d := curveDraw{Curve: c, chart: newChart(c.Title, width, c.Provenance, c.X, c.Y, c.trails())}
	var values []float64
	for _, s := range slices.Concat(d.spots...) {
		values = append(values, s.y.at, s.y.low, s.y.high)
	}
	low, high := c.Y.valueSpan(values)
	unit, ticks := c.Y.ticks(low, high, 5)
	d.paragraph(headed, c.Y.name(unit))
	d.legend()
	d.paragraph(ticked, c.X.Label)
	var names [][]string
	nameWidth, edges := 0.0, []float64{d.page.y + 2} // of the rows
	for i, category := range c.X.Categories {
		names = append(names, rowName(category, float64(categoryShare*width)))
		for _, line := range names[i] {
			nameWidth = max(nameWidth, named.room(line))
		}
		edges = append(edges, edges[i]+max(float64(float64(len(names[i]))*named.line()), float64(len(d.spots)*lineApart))+rowGap)
	}
	f := frame{margin + nameWidth + 6, edges[0], d.right() - 2*margin, edges[len(names)]}
	x := scale{low, high, f.left + panelPadding, f.right - panelPadding}
	d.columns(f, notches(ticks, x))
	for i, name := range names {
		d.add(path{points: []point{{margin, edges[i]}, {f.right, edges[i]}}, stroke: grid, width: 0.5})
		top := (edges[i] + edges[i+1] - float64(float64(len(name))*named.line())) / 2
		for k, line := range name {
			d.write(named, line, margin, top+float64(float64(k)*named.line())+named.ascent(), 0)
		}
	}
	if c.Y.Goal != 0 {
		at := x.within(c.Y.coordinate(c.Y.Goal))
		d.add(path{points: []point{{at, f.top}, {at, f.bottom}}, stroke: ink, width: 0.9, dashes: dashes[1]})
	}
	for i := range d.spots {
		d.across(i, x, edges)
	}
	d.foot(f, notches(ticks, x), "")
	return d.end()
}

// across draws the values of a line in the rows of their categories.
func (d *curveDraw) across(i int, x scale, edges []float64) {
	style, shift := evenStyle(i), float64((float64(i)-float64(len(d.spots)-1)/2)*lineApart)
	for _, s := range d.spots[i] {
		if !s.isDrawn() {
			continue
		}
		row := int(s.x.at)
		place := func(v float64) point { return point{x.within(v), (edges[row]+edges[row+1])/2 + shift} }
		if s.y.hasInterval() {
			d.whisker(style, s.y, capWidth-1, place)
		}
		if s.isBound() {
			d.add(style.pointing(place(s.y.at), s.y.beyond, 0))
		} else {
			d.add(style.marker(place(s.y.at)))
		}
	}
}

// legend names the markers of the lines, in as many rows as that takes.
func (d *curveDraw) legend() {
	const marker, gap = 12, 8
	x := float64(margin)
	for i, l := range d.Lines {
		name := named.shorten(l.Name, d.right()-margin-marker)
		if x > margin && x+marker+named.room(name) > d.right() {
			x, d.page.y = margin, d.page.y+named.line()
		}
		d.add(evenStyle(i).marker(point{x + markerRadius + 1, d.page.y + named.line()/2 + 1}))
		d.write(named, name, x+marker, d.page.y+named.ascent(), 0)
		x += marker + named.room(name) + gap
	}
	d.page.y += named.line() + 2
}

// rowName breaks a name into the lines of its row. A word that is too long is broken too,
// because names often differ only at their ends.
func rowName(name string, width float64) []string {
	var words []string
	for word := range strings.FieldsSeq(name) {
		words = append(words, broken(word, width)...)
	}
	lines := named.wrap(strings.Join(words, " "), width)
	if len(lines) > rowLinesMax {
		lines = lines[:rowLinesMax]
		lines[rowLinesMax-1] = named.shorten(lines[rowLinesMax-1]+" …", width)
	}
	return lines
}

// broken cuts a word into parts of at most a width, after a hyphen or the like if it can.
func broken(word string, width float64) (parts []string) {
	letters := []rune(word)
	for len(parts) <= rowLinesMax && named.room(string(letters)) > width {
		end, mark := 1, 0
		for ; end < len(letters) && named.room(string(letters[:end+1])) <= width; end++ {
			if strings.ContainsRune("-_./,(=", letters[end]) {
				mark = end + 1
			}
		}
		if mark > end/3 {
			end = mark
		}
		parts, letters = append(parts, string(letters[:end])), letters[end:]
	}
	return append(parts, string(letters))
}
