package plots

import (
	"cmp"
	"math"
	"slices"
	"strconv"
)

// The measures of bars, in points of their layout.
const (
	barsHeight   = 150 // of standing bars
	barWidthMax  = 34
	barSlotMin   = 50   // of a standing bar, with the space around it
	rowGap       = 8    // between two lying bars
	rowLinesMax  = 3    // of a name
	rowNameShare = 0.36 // of the width, for names, at most
)

// bar is a row while it is laid out.
type bar struct {
	name, words string // words are the value, for the margin
	reach
	isDifference bool // a point, without a bar from 0
	isOpen       bool // not significant
	isBound      bool // an outline up to what the value is at most
	isCut        bool // a bound that goes on beyond the axis
}

// bar returns what of an estimate has a place on an axis.
func (a Axis) bar(name string, e Estimate, p Provenance) bar {
	b := bar{name: name, words: "no data", reach: missing}
	if b.at = a.coordinate(e.Value); !b.isDrawn() {
		return b
	}
	// 99.97 must not read as the 100 that the axis reaches.
	b.words = significant(e.Value, digitsBeside(e.Value, []float64{a.High}))
	if e.hasInterval(p) {
		b.low, b.high = a.interval(e)
	}
	return b
}

// three prints a number with the first three of its digits.
func three(v float64) string { return significant(v, 3) }

// significant prints a number with so many of its digits.
func significant(v float64, digits int) string {
	short := roundedTo(v, digits)
	if digits > 6 { // more than readable keeps
		return exponents.Replace(strconv.FormatFloat(short, 'g', digits, 64))
	}
	return exponential(short)
}

func (b Bars) compose(width float64) *sheet {
	b.Axis.demandMeasure()
	if b.Axis.Scale != Linear || b.Axis.Range != (Range{}) {
		return b.asPoints().compose(width)
	}
	p := newPage(b.Title, b.Provenance, width)
	var bars []bar
	var values []Estimate
	for _, r := range b.Rows {
		bars, values = append(bars, b.Axis.bar(cmp.Or(b.Names[r.Name], r.Name), r.Value, b.Provenance)), append(values, r.Value)
	}
	if b.Axis.Durations {
		b.Axis.inOneUnit(bars)
	}
	if !p.standing(b.Axis, bars) {
		p.lying(b.Axis, bars, bar{})
	}
	return p.close(b.Provenance, b.Provenance.note(values...), b.Caption)
}

// inOneUnit prints the durations of some bars in the unit of their axis.
func (a Axis) inOneUnit(bars []bar) {
	low, high := a.barSpan(bars)
	name, _ := a.ticks(low, high, 5)
	size := float64(units[slices.IndexFunc(units, func(u unit) bool { return u.name == name })].size)
	for i, b := range bars {
		if b.isDrawn() {
			bars[i].words = three(b.at / size)
		}
	}
}

// asPoints returns the values without their bars, whose lengths would mean nothing on an axis that
// does not begin at 0.
func (b Bars) asPoints() Curve {
	c := Curve{Title: b.Title, Caption: b.Caption, Provenance: b.Provenance, X: Axis{Categories: []string{}}, Y: b.Axis, Lines: []Line{{}}}
	for i, r := range b.Rows {
		c.X.Categories = append(c.X.Categories, cmp.Or(b.Names[r.Name], r.Name))
		c.Lines[0].Points = append(c.Lines[0].Points, Sample{float64(i), r.Value})
	}
	return c
}

// heading names the axis.
func (d Differences) heading() string {
	if d.Baseline != "" {
		d.Label += ": difference to " + d.Baseline
	}
	return cmp.Or(d.Heading, d.Label)
}

func (d Differences) compose(width float64) *sheet {
	p, axis := newPage(d.Title, d.Provenance, width), Axis{Label: cmp.Or(d.Shown, d.heading())}
	var bars []bar
	var values []Estimate
	note := ""
	for _, r := range d.Rows {
		b := axis.bar(cmp.Or(d.Names[r.Name], r.Name), r.Value, d.Provenance)
		switch b.isDifference = true; {
		case !b.isDrawn():
		case !r.IsSignificant:
			b.isOpen, b.words, note = true, "~", "~ means not significant."
		case b.at > 0:
			b.words = "+" + b.words
		}
		bars, values = append(bars, b), append(values, r.Value)
	}
	p.lying(axis, bars, bar{})
	return p.close(d.Provenance, note, d.Provenance.note(values...), d.Caption)
}

// barSpan returns the coordinates that bars reach, 0 among them.
func (a Axis) barSpan(bars []bar) (low, high float64) {
	coordinates := []float64{0}
	for _, b := range bars {
		coordinates = append(coordinates, b.at, b.low, b.high)
	}
	low, high = a.span(coordinates)
	room := (high - low) / 8 // an open interval must reach beyond all closed ones
	if slices.Contains(coordinates, math.Inf(1)) {
		high += room
	}
	if slices.Contains(coordinates, math.Inf(-1)) {
		low -= room
	}
	return low, high
}

// standing draws upright bars, if there is room for their names below them and their
// values above.
func (p *page) standing(axis Axis, bars []bar) bool {
	low, high := axis.barSpan(bars)
	unit, ticks := axis.ticks(low, high, 5)
	f := frame{left: margin + labelsWidth(ticks) + 6, right: p.right()}
	slot := (f.right - f.left) / float64(max(1, len(bars)))
	names := make([]notch, len(bars))
	isWide := false // a value
	for i, b := range bars {
		names[i] = notch{f.left + float64((float64(i)+0.5)*slot), b.name}
		isWide = isWide || ticked.room(b.words) > slotRoom(slot)
	}
	if slot < barSlotMin || isWide || !fitting(names, slotRoom(slot), 2) {
		return false
	}
	p.paragraph(headed, axis.title(unit))
	f.top = p.y + 3
	f.bottom = f.top + barsHeight + ticked.line() + 2*panelPadding
	y := scale{low, high, f.bottom, f.top + panelPadding + ticked.line()}
	if low < 0 {
		y.low -= panelPadding
	}
	p.rows(f, notches(ticks, y))
	p.add(path{points: []point{{f.left, y.at(0)}, {f.right, y.at(0)}}, stroke: ink, width: 0.8})
	half := min(barWidthMax, float64(slot*0.6)) / 2
	for i, b := range bars {
		p.bar(b, rectangle(names[i].at-half, y.at(b.at), names[i].at+half, y.at(0)), func(v float64) point {
			return point{names[i].at, y.within(v)}
		})
		top := 0.0 // of what is drawn
		for _, v := range []float64{b.at, b.high} {
			if !math.IsNaN(v) {
				top = max(top, v)
			}
		}
		p.write(ticked, b.words, names[i].at, y.within(top)-markerRadius-3, 0.5)
	}
	p.categories(f, names, "")
	return true
}

// bar draws what there is of a bar: its area, its interval and its point.
func (p *page) bar(b bar, area []point, place func(v float64) point) {
	style := styleOf(0)
	if !b.isDrawn() {
		return
	}
	if b.isBound {
		p.add(path{points: append(area, area[0]), stroke: style.colour, width: 0.8, dashes: dashes[2]})
		if b.isCut {
			p.add(style.onward(place(b.at)))
		}
		return
	}
	if !b.isDifference {
		p.add(style.area(area))
	}
	if !b.isOpen {
		p.add(style.marker(place(b.at)))
	}
	// Over the marker, for a narrow interval would be hidden by it.
	if b.hasInterval() {
		p.whisker(style, b.reach, capWidth, place)
	}
	if b.isOpen {
		p.add(style.hollow(place(b.at)))
	}
}

// lying draws bars one below the other, with their values to the right. Their names stand to the left
// if that leaves the bars their share of the width, and otherwise above them. A budget above 0 is drawn
// if the axis reaches it.
func (p *page) lying(axis Axis, bars []bar, budget bar) {
	low, high := axis.barSpan(bars)
	unit, ticks := axis.ticks(low, high, 5)
	var nameWidth, valueWidth float64
	for _, b := range bars {
		nameWidth, valueWidth = max(nameWidth, named.room(b.name)), max(valueWidth, named.room(b.words))
	}
	p.paragraph(headed, axis.title(unit))
	hasBudget := budget.at > 0 && budget.at <= high
	if hasBudget {
		p.y += named.line()
	}
	f := frame{left: margin + nameWidth + 6, top: p.y + 4, right: p.right() - valueWidth - 8}
	areAbove := f.right-f.left < dataShareMin*p.width
	if areAbove {
		f.left = margin
	}
	var names []string
	for _, b := range bars {
		names = append(names, b.name)
	}
	words, middles, bottom := rowsOf(names, f, areAbove, named.line()+rowGap)
	f.bottom = bottom
	x := scale{low, high, f.left + panelPadding, f.right - panelPadding}
	p.columns(f, notches(ticks, x))
	p.add(path{points: []point{{x.at(0), f.top}, {x.at(0), f.bottom}}, stroke: ink, width: 0.8})
	if hasBudget {
		p.budgetLine(f, x, budget)
	}
	for _, t := range words {
		p.haloed(t)
	}
	for i, b := range bars {
		half := named.line() / 2
		p.bar(b, rectangle(x.at(0), middles[i]-half, x.at(b.at), middles[i]+half), func(v float64) point { return point{x.within(v), middles[i]} })
		p.write(named, b.words, f.right+8, middles[i]+float64(named.size*0.35), 0)
	}
	p.foot(f, notches(ticks, x), "")
}

// rowsOf lays out rows of a height from the top of a frame on, with their names above them or to the
// left of the frame. The names are returned, to be written on top of the grid.
func rowsOf(names []string, f frame, areAbove bool, height float64) (words []text, middles []float64, bottom float64) {
	bottom = f.top
	for _, name := range names {
		if areAbove {
			left := f.left + 2*panelPadding
			for _, line := range rowName(name, f.right-left) {
				words, bottom = append(words, text{x: left, baseline: bottom + named.ascent(), words: line, style: named}), bottom+named.line()
			}
			bottom -= rowGap / 3 // a name belongs to the row below it
		} else { // it begins at the margin, because a viewer's wider font makes it grow to the right
			words = append(words, text{x: margin, baseline: bottom + height/2 + float64(named.size*0.35), words: name, style: named})
		}
		middles, bottom = append(middles, bottom+height/2), bottom+height
	}
	return words, middles, bottom
}

// columns draws a thin line up a frame for each value that is named.
func (p *page) columns(f frame, values []notch) {
	for _, v := range values {
		p.add(path{points: []point{{v.at, f.top}, {v.at, f.bottom}}, stroke: grid, width: 0.5})
	}
	p.add(path{points: []point{{f.left, f.bottom}, {f.right, f.bottom}}, stroke: edge, width: 0.7})
}
