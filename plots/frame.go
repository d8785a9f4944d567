package plots

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
)

// frame is the rectangle that lines are drawn in.
type frame struct{ left, top, right, bottom float64 }

// notch is a place on one side of a frame that has a name.
type notch struct {
	at   float64
	name string
}

// notches returns where ticks lie on a scale.
func notches(ticks []tick, on scale) []notch {
	var all []notch
	for _, t := range ticks {
		all = append(all, notch{on.at(t.value), t.label})
	}
	return all
}

// labelsWidth returns what the names of ticks take beside a frame.
func labelsWidth(ticks []tick) (width float64) {
	for _, t := range ticks {
		width = max(width, ticked.width(t.label))
	}
	return width
}

// apart leaves out each value that is too near to the one below. Values come from the lowest place up.
func apart(values []notch) (kept []notch) {
	for _, v := range values {
		if len(kept) == 0 || kept[len(kept)-1].at-v.at >= ticked.size {
			kept = append(kept, v)
		}
	}
	return kept
}

// rows draws a thin line across the frame for each value that is named, and
// the left and lower sides.
func (p *page) rows(f frame, values []notch) {
	p.beside = point{}
	for _, v := range apart(values) {
		if p.beside.y < v.at {
			p.beside = point{f.left - 5 - ticked.width(v.name) + ticked.room(v.name), v.at + float64(ticked.size*0.55)}
		}
		p.add(path{points: []point{{f.left, v.at}, {f.right, v.at}}, stroke: grid, width: 0.5})
		p.write(ticked, v.name, f.left-5, v.at+float64(ticked.size*0.35), 1)
	}
	p.add(path{points: []point{{f.left, f.top}, {f.left, f.bottom}, {f.right, f.bottom}}, stroke: edge, width: 0.7})
}

// nameBelow returns where the name of a value begins: centred, or so far left that the sheet has room for it.
func (p *page) nameBelow(v notch) float64 {
	return min(v.at-ticked.width(v.name)/2, p.width-ticked.room(v.name)-0.01)
}

// withRoom returns the values whose names have room in one row, from a place on.
func (p *page) withRoom(values []notch, end float64) (kept []notch) {
	const gap = 2
	for _, v := range values {
		left := p.nameBelow(v)
		if left >= end && left+ticked.width(v.name) > v.at {
			kept, end = append(kept, v), left+ticked.room(v.name)+gap
		}
	}
	return kept
}

// allFit tells whether the ticks of a ruler have room below a frame.
func (p *page) allFit(ticks []tick, on ruler) bool {
	return len(p.withRoom(notches(ticks, on.scale), 0)) == len(ticks)
}

// fittingTicks returns as many round ticks as have room below a frame. With areWhole, none is a fraction.
func (p *page) fittingTicks(on ruler, areWhole bool) (unit string, ticks []tick) {
	isFraction := func(t tick) bool { return areWhole && t.value != math.Trunc(t.value) }
	for steps := 7; ; steps-- {
		unit, ticks = on.ticks(steps)
		if steps <= 2 || p.allFit(ticks, on) && !slices.ContainsFunc(ticks, isFraction) {
			return unit, ticks
		}
	}
}

// foot writes the values below a frame, as many as there is room for, and the
// name of the axis.
func (p *page) foot(f frame, values []notch, name string) {
	end := 0.0 // of a label beside the frame that reaches down here
	if p.beside.y > f.bottom+4+ticked.ascent()-float64(ticked.size*0.75) {
		end = p.beside.x
	}
	for _, v := range p.withRoom(values, end) {
		p.add(path{points: []point{{v.at, f.bottom}, {v.at, f.bottom + 3}}, stroke: edge, width: 0.7})
		p.write(ticked, v.name, p.nameBelow(v), f.bottom+4+ticked.ascent(), 0)
	}
	p.y = f.bottom + 4 + ticked.line()
	p.axisName(f, name)
}

// axisName writes the name of the lower axis in the middle, if it has one.
func (p *page) axisName(f frame, name string) {
	middle := (f.left + f.right) / 2
	for _, line := range named.balanced(bracketed(name), float64(1.7*min(middle, p.width-middle))) { // a wider font grows to the right
		p.write(named, line, middle, p.y+named.ascent(), 0.5)
		p.y += named.line()
	}
}

// slots names categories below a frame. Names that have no room there are numbered and listed.
func (p *page) slots(f frame, names []notch, axis string) {
	if fitting(names, slotRoom((f.right-f.left)/float64(len(names))), rowLinesMax) {
		p.categories(f, names, axis)
		return
	}
	var list []string
	for i, n := range names {
		list, names[i].name = append(list, fmt.Sprintf("(%d) %s", i+1, n.name)), fmt.Sprintf("(%d)", i+1)
	}
	p.foot(f, names, axis)
	p.paragraph(ticked, strings.Join(list, "; "))
}

// categories writes the names of categories below a frame, wrapped. They must be fitting.
func (p *page) categories(f frame, names []notch, axis string) {
	room := slotRoom((f.right - f.left) / float64(max(1, len(names))))
	if len(names) > 1 {
		room = slotRoom(names[1].at - names[0].at)
	}
	height := 0.0
	for _, n := range names {
		for i, line := range ticked.wrap(n.name, room) {
			p.write(ticked, line, n.at, f.bottom+4+float64(float64(i)*ticked.line())+ticked.ascent(), 0.5)
			height = max(height, float64(float64(i+1)*ticked.line()))
		}
	}
	p.y = f.bottom + 4 + height
	p.axisName(f, axis)
}

// slotRoom returns what a name in the middle of a slot may take. A wider font
// grows to the right, and beyond the last slot the margin is all there is.
func slotRoom(slot float64) float64 {
	return min(slot-4, float64((slot/2+margin)*12/7))
}

// fitting tells whether each name fits into some lines of a width.
func fitting(names []notch, width float64, lines int) bool {
	return !slices.ContainsFunc(names, func(n notch) bool {
		isLong := func(word string) bool { return ticked.room(word) > width }
		return slices.ContainsFunc(strings.Fields(n.name), func(word string) bool { return slices.ContainsFunc(parted(word), isLong) }) || len(ticked.wrap(n.name, width)) > lines
	})
}

// spread moves places apart until neighbours differ by at least gap and all
// are within [low, high], as little as possible in the sum of squares. Places
// keep their order; equal ones take the order of their indices. There must be
// room for all.
//
// With i·gap taken off the i-th place, "apart by gap" becomes "not falling",
// and the best such sequence is found by pooling adjacent violators: whoever
// is above its successor is averaged with it.
func spread(want []float64, gap, low, high float64) []float64 {
	order := make([]int, len(want))
	for i := range order {
		order[i] = i
	}
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(want[a], want[b]) })
	var pools []pool
	for rank, i := range order {
		pools = append(pools, pool{want[i] - float64(float64(rank)*gap), 1})
		for n := len(pools); n > 1 && pools[n-2].mean() > pools[n-1].mean(); n-- {
			pools[n-2] = pool{pools[n-2].sum + pools[n-1].sum, pools[n-2].count + pools[n-1].count}
			pools = pools[:n-1]
		}
	}
	highest := high - float64(float64(len(want)-1)*gap)
	places := make([]float64, len(want))
	rank := 0
	for _, p := range pools {
		for range p.count {
			places[order[rank]] = max(low, min(highest, p.mean())) + float64(float64(rank)*gap)
			rank++
		}
	}
	return places
}

// pool is a run of places that move as one.
type pool struct {
	sum   float64
	count int
}

func (p pool) mean() float64 { return p.sum / float64(p.count) }
