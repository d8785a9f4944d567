package plots

import (
	"math"
	"slices"
)

// Legend says where the lines of a figure are named, and what they are called there.
type Legend struct {
	Place LegendPlace
	// Title stands before the names, and says what they are values of: "MTTF". Note follows them.
	Title, Note string
	// Names replace names in the picture, but not in the table. A line whose name becomes
	// empty has no entry. They also replace the words of LegendWords.
	Names map[string]string
}

// LegendPlace is where a legend stands.
type LegendPlace int

// The places of a legend. Those in a corner are inside of the frame, and may hide data.
const (
	LegendTop LegendPlace = iota
	LegendBottom
	LegendRight
	LegendTopLeft
	LegendTopRight
	LegendBottomLeft
	LegendBottomRight
	LegendNone
)

// What a figure calls the marks that are no lines of its data.
const (
	goalWord      = "goal"
	referenceWord = "reference"
	allowanceWord = "with unobserved failures"
	noFailureWord = "no failure observed"
	noEventWord   = "none observed"
)

// LegendWords returns the English words by which a curve or a frontier explains its marks.
func LegendWords() []string {
	return []string{goalWord, referenceWord, allowanceWord, noFailureWord, noEventWord}
}

// name returns what the picture shows in the place of a name.
func (l Legend) name(name string) string {
	if shown, ok := l.Names[name]; ok {
		return shown
	}
	return name
}

// key is a legend with its entries.
type key struct {
	Legend
	entries []keyEntry
}

// keyEntry is a name, and draws its sample around a place. The title and the note have no sample.
type keyEntry struct {
	name   string
	sample func(*page, point)
}

// The measures of a legend, in points.
const (
	keyWidth   = 22   // of a sample
	keyGap     = 4    // between a sample and its name
	entryGap   = 12   // between two entries
	keyShare   = 0.36 // of the width, for a legend of one column, at most
	keyPadding = 4    // around such a legend
)

// add appends an entry, unless its name is empty in the picture.
func (k *key) add(name string, sample func(*page, point)) {
	name = k.name(name)
	if len(rowName(name, math.Inf(1))) > 0 {
		k.entries = append(k.entries, keyEntry{name, sample})
	}
}

// addLine appends the entry of the i-th line.
func (k *key) addLine(i int, name string, hasData bool) {
	before, style := len(k.entries), styleOf(i)
	k.add(name, lineSample(style, style.marker))
	if len(k.entries) > before && !hasData {
		k.entries[before].name += " (no data)"
	}
}

// lineSample returns what draws a piece of a line, with a marker in its middle unless that is nil.
func lineSample(style lineStyle, marker func(point) path) func(*page, point) {
	return func(p *page, at point) {
		p.add(style.line([]point{{at.x - keyWidth/2, at.y}, {at.x + keyWidth/2, at.y}}))
		if marker != nil {
			p.add(marker(at))
		}
	}
}

func (k key) isEmpty() bool { return len(k.entries) == 0 && k.Note == "" }

// equals tells whether two legends have the same names.
func (k key) equals(other key) bool {
	return slices.EqualFunc(k.entries, other.entries, func(a, b keyEntry) bool { return a.name == b.name })
}

// keyCell is one line of an entry's name, at its place in a legend.
type keyCell struct {
	keyEntry
	x, textX float64
	row      int
}

// keyBlock is a legend that has been laid out, from its upper left corner.
type keyBlock struct {
	cells         []keyCell
	width, height float64
}

// rows lays the entries out across a width. If that takes several rows, they stand in columns, unless
// those would take more.
func (k key) rows(width float64) keyBlock {
	flowing := k.block(width, nil)
	if flowing.height <= named.line() {
		return flowing
	}
	for columns := 2; columns <= len(k.entries); columns++ {
		widths := make([]float64, columns)
		for i, e := range k.entries {
			widths[i%columns] = max(widths[i%columns], keyWidth+keyGap+named.room(e.name)+keyGap)
		}
		tabs := []float64{0}
		for i, w := range widths {
			tabs = append(tabs, tabs[i]+w)
		}
		if tabs[columns]-keyGap > width {
			continue
		}
		aligned := k.block(width, tabs[:columns])
		if aligned.height <= flowing.height {
			return aligned
		}
	}
	return flowing
}

// block lays the entries out in rows of a width. With tabs, the entries begin at these places, and the
// title and the note have rows of their own.
func (k key) block(width float64, tabs []float64) (b keyBlock) {
	x, row := 0.0, 0
	add := func(e keyEntry, beginsRow bool) {
		indent := float64(keyWidth + keyGap)
		if e.sample == nil {
			indent = 0
		}
		for i, line := range rowName(e.name, width-indent) {
			isFull := x+indent+named.room(line) > width
			if b.cells != nil && (beginsRow || isFull || i > 0) {
				x, row = 0, row+1
			}
			b.cells, e.sample = append(b.cells, keyCell{keyEntry{line, e.sample}, x, x + indent, row}), nil
			x += indent + named.room(line)
			b.width, b.height = max(b.width, x), float64(float64(row+1)*named.line())
			x += max(keyGap, entryGap-(named.room(line)-named.width(line)))
		}
	}
	if len(k.entries) > 0 {
		add(keyEntry{name: k.Title}, false)
	}
	for i, e := range k.entries {
		if tabs != nil {
			x = tabs[i%len(tabs)]
		}
		add(e, tabs != nil && i%len(tabs) == 0)
	}
	if x > 0 {
		x += keyWidth // the note is no part of the last name
	}
	add(keyEntry{name: k.Note}, tabs != nil)
	return b
}

// write draws a legend with its upper left corner at a place.
func (b keyBlock) write(p *page, at point) {
	for _, c := range b.cells {
		top := at.y + float64(float64(c.row)*named.line())
		if c.sample != nil {
			c.sample(p, point{at.x + c.x + keyWidth/2, top + named.line()/2 + 0.5})
		}
		p.write(named, c.name, at.x+c.textX, top+named.ascent(), 0)
	}
}

// keyAcross writes a legend that stands at a place above or below the frames. It begins at left if
// that takes no further row.
func (p *page) keyAcross(k key, place LegendPlace, left float64) {
	if k.Place != place || k.isEmpty() {
		return
	}
	b := k.rows(p.right() - margin)
	if place == LegendBottom {
		p.y += keyPadding
	}
	b.write(p, point{max(margin, min(left, p.right()-b.width)), p.y})
	p.y += b.height + keyPadding
}

// column returns the legend as one column, for a sheet of a width.
func (k key) column(width float64) keyBlock { return k.block(float64(keyShare*width), []float64{0}) }

// widthBeside returns what the legend takes to the right of a frame.
func (k key) widthBeside(width float64) float64 {
	if k.Place != LegendRight || k.isEmpty() {
		return 0
	}
	return k.column(width).width + 2*keyPadding
}

// heightBeside returns the least height of a frame that has the legend beside it or in a corner.
func (k key) heightBeside(width float64) float64 {
	if !k.isBeside() {
		return 0
	}
	return k.column(width).height + 4*keyPadding
}

// isBeside tells whether the legend stands to the right of a frame, or in one of its corners.
func (k key) isBeside() bool {
	return k.Place >= LegendRight && k.Place != LegendNone && !k.isEmpty()
}

// boxBeside returns what such a legend covers. That is empty for any other.
func (p *page) boxBeside(k key, f frame) box {
	if !k.isBeside() {
		return box{}
	}
	b := k.column(p.width)
	width, height := b.width+2*keyPadding, b.height+2*keyPadding
	left, top := f.left+keyPadding, f.top+keyPadding
	switch k.Place {
	case LegendRight:
		left, top = p.right()+keyPadding-width, (f.top+f.bottom-height)/2
	case LegendTopRight, LegendBottomRight:
		left = f.right - keyPadding - width
	}
	if k.Place == LegendBottomLeft || k.Place == LegendBottomRight {
		top = f.bottom - keyPadding - height
	}
	return box{left, top, left + width, top + height}
}

// keyBeside writes a legend that stands to the right of a frame, or in one of its corners.
func (p *page) keyBeside(k key, f frame) {
	if !k.isBeside() {
		return
	}
	b := p.boxBeside(k, f)
	if corners := rectangle(b.left, b.top, b.right, b.bottom); k.Place != LegendRight {
		p.add(path{points: append(corners, corners[0]), fill: halo, stroke: grid, width: 0.5})
	}
	k.column(p.width).write(p, point{b.left + keyPadding, b.top + keyPadding})
}
