package plots

import (
	"cmp"
	"fmt"
	"math"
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
	isCut        bool // a bound that goes on beyond the axis
}

// bar returns what of an estimate has a place on an axis.
func (a Axis) bar(name string, e Estimate, p Provenance) bar {
	b := bar{name: name, words: "no data", reach: missing}
	if b.at = a.coordinate(e.Value); !b.isDrawn() {
		return b
	}
	if b.words = three(e.Value); a.Durations {
		b.words = durationName(e.Value, three)
	}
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
	if b.Axis.Scale != Linear || b.Axis.Categories != nil {
		panic(fmt.Sprintf("plots: bars on an axis of scale %d and categories %q", b.Axis.Scale, b.Axis.Categories))
	}
	p := newPage(b.Title, width)
	var bars []bar
	var values []Estimate
	for _, r := range b.Rows {
		bars, values = append(bars, b.Axis.bar(cmp.Or(b.Names[r.Name], r.Name), r.Value, b.Provenance)), append(values, r.Value)
	}
	if !p.standing(b.Axis, bars) {
		p.lying(b.Axis, bars, bar{})
	}
	return p.close(b.Caption, b.Provenance.note(values...), b.Provenance.String())
}

// heading names the axis.
func (d Differences) heading() string {
	if d.Baseline != "" {
		d.Label += ": difference to " + d.Baseline
	}
	return cmp.Or(d.Heading, d.Label)
}

func (d Differences) compose(width float64) *sheet {
	p, axis := newPage(d.Title, width), Axis{Label: d.heading()}
	var bars []bar
	var values []Estimate
	note := ""
	for _, r := range d.Rows {
		b := axis.bar(r.Name, r.Value, d.Provenance)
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
	return p.close(d.Caption, note, d.Provenance.note(values...), d.Provenance.String())
}

// barSpan returns the coordinates that bars reach, 0 among them.
func (a Axis) barSpan(bars []bar) (low, high float64) {
	coordinates := []float64{0}
	for _, b := range bars {
		coordinates = append(coordinates, b.at, b.low, b.high)
	}
	return a.span(coordinates)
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
	p.paragraph(headed, axis.name(unit))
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
	style := styleOf(0, 1)
	if !b.isDrawn() {
		return
	}
	if b.isBound() {
		p.add(path{points: append(area, area[0]), stroke: style.colour, width: 0.8, dashes: dashes[2]})
		if b.isCut {
			p.add(style.pointing(place(b.at), 1, 0))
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

// lying draws bars one below the other, with their names to the left and their
// values to the right. A budget above 0 is drawn if the axis reaches it.
func (p *page) lying(axis Axis, bars []bar, budget bar) {
	low, high := axis.barSpan(bars)
	unit, ticks := axis.ticks(low, high, 5)
	nameMax := float64(rowNameShare * p.width)
	var names [][]string
	var nameWidth, valueWidth, height float64
	for _, b := range bars {
		lines := rowName(b.name, nameMax)
		for _, line := range lines {
			nameWidth = max(nameWidth, named.room(line))
		}
		names = append(names, lines)
		valueWidth = max(valueWidth, named.room(b.words))
		height += float64(float64(max(1, len(lines)))*named.line()) + rowGap
	}
	p.paragraph(headed, axis.name(unit))
	hasBudget := budget.at > 0 && budget.at <= high
	if hasBudget {
		p.y += named.line()
	}
	f := frame{margin + nameWidth + 6, p.y + 4, p.right() - valueWidth - 8, 0}
	f.bottom = f.top + height + rowGap
	x := scale{low, high, f.left + panelPadding, f.right - panelPadding}
	p.columns(f, notches(ticks, x))
	p.add(path{points: []point{{x.at(0), f.top}, {x.at(0), f.bottom}}, stroke: ink, width: 0.8})
	y := f.top + rowGap
	for i, b := range bars {
		y += p.row(b, names[i], f, x, y) + rowGap
	}
	if hasBudget {
		p.budgetLine(f, x, budget)
	}
	p.foot(f, notches(ticks, x), "")
}

// columns draws a thin line up a frame for each value that is named.
func (p *page) columns(f frame, values []notch) {
	for _, v := range values {
		p.add(path{points: []point{{v.at, f.top}, {v.at, f.bottom}}, stroke: grid, width: 0.5})
	}
	p.add(path{points: []point{{f.left, f.bottom}, {f.right, f.bottom}}, stroke: edge, width: 0.7})
}

// row draws a lying bar between its name and its value, and returns its height.
func (p *page) row(b bar, name []string, f frame, x scale, top float64) float64 {
	height := float64(float64(max(1, len(name))) * named.line())
	middle := top + height/2
	// Names begin at the margin, because a viewer's wider font makes them grow to the right.
	for i, line := range name {
		p.write(named, line, margin, top+float64(float64(i)*named.line())+named.ascent(), 0)
	}
	p.bar(b, rectangle(x.at(0), middle-named.line()/2, x.at(b.at), middle+named.line()/2), func(v float64) point {
		return point{x.within(v), middle}
	})
	p.write(named, b.words, f.right+8, middle+float64(named.size*0.35), 0)
	return height
}
