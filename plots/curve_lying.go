package plots

import (
	"math"
	"strings"
)

// The measures of categories that stand one below the other, in points.
const (
	categoryShare = 0.2 // of the width, for names to the left, at most
	lineApart     = 8   // between two lines in one category
)

// lie draws the categories one below the other. Short names stand to the left. Long ones stand above
// their rows, so that the data keep their share of the width.
func (d *curveDraw) lie(names []tick) {
	nameWidth := 0.0
	for _, n := range names {
		nameWidth = max(nameWidth, named.room(n.label))
	}
	areAbove := nameWidth > categoryShare*d.width
	f := frame{left: margin + nameWidth + 6, right: d.right() - margin - d.key.widthBeside(d.width)}
	if areAbove {
		f.left = margin
	}
	d.keyAcross(d.key, LegendTop, f.left)
	d.paragraph(headed, d.X.Label)
	d.y = d.y.between(f.left+chartPadding, f.right-chartPadding)
	d.headLying(f)
	f.top = d.page.y + 2

	var labels []string
	for _, n := range names {
		labels = append(labels, n.label)
	}
	height := max(named.line(), 2*d.offset(len(d.spots)-1, lineApart)+lineApart) + rowGap
	words, middles, bottom := rowsOf(labels, f, areAbove, height)
	f.bottom = max(bottom, f.top+d.key.heightBeside(d.width))
	for _, middle := range middles {
		d.add(path{points: []point{{f.left, middle + height/2}, {f.right, middle + height/2}}, stroke: grid, width: 0.5})
	}
	d.frame = f
	d.place = func(i int, x, y float64) point { return point{d.y.place(y), middles[int(x)] + d.offset(i, lineApart)} }
	d.across = func(y float64) []point { return []point{{d.y.place(y), f.top}, {d.y.place(y), f.bottom}} }
	unit, ticks := d.fittingTicks(d.y, false)
	d.columns(f, notches(ticks, d.y.scale))
	if d.hasGoal() {
		d.add(goalStyle.line(d.across(d.Y.coordinate(d.Y.Goal))))
	}
	for _, t := range words {
		d.haloed(t)
	}
	d.drawData()
	d.foot(f, notches(ticks, d.y.scale), d.y.axis.name(unit))
	d.breaks(d.y, func(x float64) point { return point{x, f.bottom} })
	d.keyBeside(d.key, f)
	d.keyAcross(d.key, LegendBottom, f.left)
}

// headLying labels the edges and the goal above a frame whose values grow to the right, each in a row of its own.
func (d *curveDraw) headLying(f frame) {
	label := func(words string, at float64) {
		words = noted.shorten(words, d.right()-margin)
		left := max(margin, min(at-noted.width(words)/2, f.right+margin-noted.room(words)))
		d.write(noted, words, left, d.page.y+noted.ascent(), 0)
		d.page.y += noted.line()
	}
	for _, infinity := range []float64{math.Inf(-1), math.Inf(1)} {
		if d.hasValueAt(infinity) {
			label(d.key.name(d.y.edgeWords()), d.y.place(infinity))
		}
	}
	if d.hasGoal() {
		label(d.goalWords(), d.y.place(d.Y.coordinate(d.Y.Goal)))
	}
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
