package plots

import (
	"math"
	"slices"
)

// frontierTaller is how much higher a frontier is than a curve: it has words at its points.
const frontierTaller = 10

// frontierDraw is a frontier while it is laid out.
type frontierDraw struct {
	Frontier
	*chart
}

func (f Frontier) compose(width float64) *sheet {
	f.X.demandMeasure()
	f.Y.demandMeasure()
	d := frontierDraw{f, newChart(f.Title, width, f.Provenance, f.X, f.Y, f.Trails, f.Legend)}
	d.fillKey()
	xs, ys := d.coordinates()
	d.x, d.y = f.X.ruler(xs, Axis.valueSpan), f.Y.ruler(ys, Axis.valueSpan)
	height := frameHeight(width) + frontierTaller
	d.drawFrame(d.divide("", height), height)
	unit, ticks := d.fittingTicks(d.x, false)
	d.columns(d.frame, notches(ticks, d.x.scale))
	d.goal()
	for i := range d.spots {
		d.bars(i)
	}
	for _, t := range d.labels() {
		d.haloed(t)
	}
	for _, loose := range []bool{true, false} { // loose points must not hide those of a line
		for i, t := range d.Trails {
			if t.Loose == loose {
				d.trail(i)
			}
		}
	}
	d.drawFoot(unit, ticks)
	return d.close(f.Provenance, d.remarks(), f.Caption)
}

// fillKey names the trails, and the markers on an edge of the lower axis, which has no room for words.
func (d *frontierDraw) fillKey() {
	for i, t := range d.Trails {
		hasData := slices.ContainsFunc(d.spots[i], spot.isDrawn)
		if style := styleOf(i); hasData && (t.Loose || len(t.Stops) == 1) {
			d.key.add(t.Name, func(p *page, at point) { p.add(style.marker(at)) })
		} else {
			d.key.addLine(i, t.Name, hasData)
		}
	}
	if slices.ContainsFunc(slices.Concat(d.spots...), func(s spot) bool { return s.isDrawn() && math.IsInf(s.x.at, 0) }) {
		d.key.add(ruler{axis: d.X}.edgeWords(), func(p *page, at point) { p.add(lineStyle{colour: pale}.hollow(at)) })
	}
}

// bars draws the intervals of a trail.
func (d *frontierDraw) bars(i int) {
	for _, s := range d.shown(i) {
		d.whiskerUp(i, s, styleOf(i), 0)
		if r := d.x.interval(s.x); s.x.hasInterval() && r.low != r.high {
			d.whisker(styleOf(i), r, 0, func(v float64) point { return point{d.x.within(v), d.y.place(s.y.at)} })
		}
	}
}

// later returns the places of the markers that are drawn after those of a trail.
func (d *frontierDraw) later(i int) (places []point) {
	for k, t := range d.Trails {
		if isLater := k > i && t.Loose == d.Trails[i].Loose || !t.Loose && d.Trails[i].Loose; isLater {
			places = append(places, d.places(k, d.shown(k))...)
		}
	}
	return places
}

// trail draws a line with its markers.
func (d *frontierDraw) trail(i int) {
	for _, piece := range d.course(i) {
		if !d.Trails[i].Loose {
			d.add(styleOf(i).line(piece))
		}
	}
	later := d.later(i)
	for _, s := range d.shown(i) {
		d.marker(i, s, later, !s.isOnScale())
	}
}
