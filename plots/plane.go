package plots

import (
	"cmp"
	"math"
)

// Plane shows what a fault does to each variant: how many requests still get an
// answer, and how many answers are still right. An open marker is before, a
// filled one during the fault. Crosses are the intervals.
type Plane struct {
	Title      string
	Caption    string // what is shown, and what was run; wrapped
	Provenance Provenance
	// Before and During name the two times.
	Before, During string
	// Yield names the axis to the right, and Wrong is what answers at the foot are:
	// "stale".
	Yield, Wrong string
	Arrows       []Arrow
	// Heading names the upright axis, with its unit. The corners have no words then.
	Heading string
	// The Names of the Legend also replace Before, During and Yield.
	Legend Legend

	translate func(string) string // of what a plane writes by itself; nil: it stays English
}

// Arrow is one variant.
type Arrow struct {
	Name           string
	Before, During Position
}

// Position is a place in the plane; both are shares, from 0 to 1. It is missing
// if one of them is not.
type Position struct{ Yield, Consistency Estimate }

// isShare tells whether an estimate can be a share.
func (e Estimate) isShare() bool { return e.Value >= 0 && e.Value <= 1 }

func (p Position) isDrawn() bool { return p.Yield.isShare() && p.Consistency.isShare() }

// estimates returns all shares.
func (p Plane) estimates() (all []Estimate) {
	for _, a := range p.Arrows {
		all = append(all, a.Before.Yield, a.Before.Consistency, a.During.Yield, a.During.Consistency)
	}
	return all
}

// table returns one row for each share.
func (p Plane) table() [][]string {
	rows := [][]string{{"name", "when", "axis", "share", "low", "high", "n"}}
	for _, a := range p.Arrows {
		for i, at := range []Position{a.Before, a.During} {
			when := []string{p.Before, p.During}[i]
			rows = append(rows, append([]string{a.Name, when, p.Yield}, at.Yield.cells(p.Provenance)...))
			rows = append(rows, append([]string{a.Name, when, "not " + p.Wrong}, at.Consistency.cells(p.Provenance)...))
		}
	}
	return rows
}

// The measures of a plane, in points of its layout.
const (
	planeHeight  = 150
	planePadding = 12  // around the shares, for markers in the corners
	headLength   = 5.5 // of an arrow's head, and half its width
)

// planeDraw is a plane while it is laid out.
type planeDraw struct {
	Plane
	*page
	key   key
	frame frame
	x, y  scale // of shares in percent
}

func (p Plane) compose(width float64) *sheet {
	d := planeDraw{Plane: p, page: newPage(p.Title, p.Provenance, width), key: p.key()}
	d.keyAcross(d.key, LegendTop, margin)
	d.paragraph(headed, bracketed(cmp.Or(d.Heading, d.say("Responses that are not "+d.Wrong+", %"))))
	xTicks := d.axes()
	for i := range p.Arrows {
		d.arrow(i)
	}
	d.foot(d.frame, notches(xTicks, d.x), "")
	d.corners("", "available, but "+d.Wrong)
	d.axisName(d.frame, Axis{Label: p.Legend.name(d.Yield)}.name("%"))
	d.keyBeside(d.key, d.frame)
	d.keyAcross(d.key, LegendBottom, margin)
	return d.close(p.Provenance, p.Caption, p.Provenance.note(p.estimates()...))
}

// key names the arrows, and their open and filled ends.
func (p Plane) key() key {
	k := key{Legend: p.Legend}
	for i, a := range p.Arrows {
		k.addLine(i, a.Name, a.During.isDrawn())
	}
	if grey := (lineStyle{colour: pale, shape: shapes[0]}); len(p.Arrows) > 0 {
		k.add(p.Before, func(p *page, at point) { p.add(grey.hollow(at)) })
		k.add(p.During, func(p *page, at point) { p.add(grey.marker(at)) })
	}
	return k
}

// say returns words of the plane's own in its language.
func (p Plane) say(english string) string {
	if p.translate == nil {
		return english
	}
	return p.translate(english)
}

// axes lays out and draws the frame.
func (d *planeDraw) axes() []tick {
	ticks := valueTicks(0, 100, 5)
	d.frame = frame{left: margin + labelsWidth(ticks) + 6, right: d.right() - d.key.widthBeside(d.width)}
	d.corners("not available", "available, and not "+d.Wrong)
	d.frame.top = d.page.y + 3
	d.frame.bottom = d.frame.top + max(planeHeight, d.key.heightBeside(d.width)) + 2*planePadding
	d.x = scale{0, 100, d.frame.left + planePadding, d.frame.right - planePadding}
	d.y = scale{0, 100, d.frame.bottom - planePadding, d.frame.top + planePadding}
	d.rows(d.frame, notches(ticks, d.y))
	d.columns(d.frame, notches(ticks, d.x))
	return ticks
}

// corners writes what it means to be in the left and in the right corner. It names
// behaviours, not systems: what is in a corner was there in these runs.
func (d *planeDraw) corners(left, right string) {
	if d.Heading != "" {
		return
	}
	half, height := (d.frame.right-d.frame.left)/2-4, 0.0
	for i, words := range []string{left, right} {
		x := d.frame.left
		for k, line := range noted.wrap(d.say(words), half) {
			if i == 1 {
				x = min(d.frame.right-noted.width(line), d.right()-noted.room(line))
			}
			d.write(noted, line, x, d.page.y+float64(float64(k)*noted.line())+noted.ascent(), 0)
			height = max(height, float64(float64(k+1)*noted.line()))
		}
	}
	d.page.y += height
}

// place returns where shares lie.
func (d *planeDraw) place(yield, consistency float64) point {
	return point{d.x.at(max(d.x.from, 100*yield)), d.y.at(max(d.y.from, 100*consistency))}
}

func (d *planeDraw) at(p Position) point { return d.place(p.Yield.Value, p.Consistency.Value) }

// arrow draws one variant.
func (d *planeDraw) arrow(i int) {
	a, style := d.Arrows[i], styleOf(i)
	for _, at := range []Position{a.Before, a.During} {
		if at.isDrawn() {
			d.cross(style, at)
		}
	}
	if a.Before.isDrawn() && a.During.isDrawn() {
		from, to := d.at(a.Before), d.at(a.During)
		d.add(style.line([]point{from, to}))
		d.head(style, from, to)
	}
	if a.Before.isDrawn() {
		d.add(style.outlined(style.shape, d.at(a.Before), 1.3))
	}
	if a.During.isDrawn() {
		var later []point
		for _, other := range d.Arrows[i+1:] {
			if other.During.isDrawn() {
				later = append(later, d.at(other.During))
			}
		}
		d.add(style.sized(d.at(a.During), style.beneath(d.at(a.During), later)))
	}
}

// head draws the head of an arrow in its middle, for its end is a marker. A
// short arrow has room for the markers only.
func (d *planeDraw) head(style lineStyle, from, to point) {
	dx, dy := to.x-from.x, to.y-from.y
	length := math.Sqrt(float64(dx*dx) + float64(dy*dy))
	if length < 6*headLength {
		return
	}
	dx, dy = float64(dx/length*headLength), float64(dy/length*headLength)
	tip := point{(from.x+to.x)/2 + dx, (from.y+to.y)/2 + dy}
	back := point{tip.x - float64(2*dx), tip.y - float64(2*dy)}
	d.add(path{points: []point{tip, {back.x - dy, back.y + dx}, {back.x + dy, back.y - dx}, tip}, fill: style.colour, stroke: white, width: 0.8})
}

// cross draws the intervals of both shares.
func (d *planeDraw) cross(style lineStyle, p Position) {
	stroke := func(a, b point) { d.add(path{points: []point{a, b}, stroke: style.colour, width: 1.1}) }
	x, y := p.Yield, p.Consistency
	if x.hasInterval(d.Provenance) {
		stroke(d.place(x.Low, y.Value), d.place(min(1, x.High), y.Value))
	}
	if y.hasInterval(d.Provenance) {
		stroke(d.place(x.Value, y.Low), d.place(x.Value, min(1, y.High)))
	}
}
