package plots

import (
	"math"
	"slices"
	"strings"
)

// The measures of the sides of a chart, in points of its layout.
const (
	dataShareMin   = 0.7 // of the width, for the frame
	outerMargin    = 3   // beside the name of an upright axis
	uprightMax     = 2   // lines of such a name; a longer one stands above the frame
	edgeWordsApart = 7   // from an edge, so that its markers have room
	chartPadding   = 9   // between the frame and the ends of the scales, likewise
)

// yearMinutes includes the leap days, as the budget of a goal does.
const yearMinutes = 365.25 * 24 * 60

// dayAbbreviated keeps the right side narrow.
var dayAbbreviated = strings.NewReplacer(" days", " d", " day", " d")

// side is what stands to the left or to the right of a frame.
type side struct {
	name  []string // lines, which run upwards
	ticks []tick
}

// width returns what a side takes. A wider font makes ticks grow to the right.
func (s side) width(isRight bool) float64 {
	if isRight && s.ticks == nil {
		return margin
	}
	ticks := labelsWidth(s.ticks)
	if isRight {
		ticks = float64(1.2 * ticks)
	}
	return outerMargin + float64(float64(len(s.name))*named.line()) + 2 + ticks + 5
}

// sides are what stands around a frame.
type sides struct {
	left, right side
	heading     string // the name of the upright axis, if it is too long for the left side
	countsNines bool
}

// sides chooses the fullest labelling that leaves the data their share of the width. downtime names
// the right side, which reads unavailabilities as time a year; it is the first to be given up.
func (c *chart) sides(downtime string, height float64) (s sides) {
	notations := []bool{false}
	if a := c.y.axis; a.Scale == Nines {
		switch {
		case c.y.needsCounting():
			notations = []bool{true}
		case !strings.Contains(a.Label, "%"):
			notations = []bool{false, true}
		}
	}
	for _, linesMax := range []int{uprightMax, 0} {
		for _, right := range slices.Compact([]string{downtime, ""}) {
			for _, countsNines := range notations {
				s = c.labelled(countsNines, right, linesMax, height)
				if s.left.width(false)+s.right.width(true) <= (1-dataShareMin)*c.width {
					return s
				}
			}
		}
	}
	return s
}

// labelled returns one way to label the sides of a frame of a height.
func (c *chart) labelled(countsNines bool, downtime string, linesMax int, height float64) sides {
	y, s := c.y, sides{countsNines: countsNines}
	y.axis.countsNines = countsNines
	unit, ticks := y.ticks(6)
	name := y.axis.title(unit)
	s.left = side{named.balanced(name, height), ticks}
	if len(s.left.name) > linesMax {
		s.left.name, s.heading = nil, name
	}
	if downtime == "" || y.axis.Scale == Logarithmic {
		return s
	}
	s.right.name = named.balanced(downtime, height)
	for _, t := range ticks {
		share := 1 - t.value/100
		if y.axis.Scale == Nines {
			share = power(-t.value)
		}
		label := durationName(share*yearMinutes*60e9, func(v float64) string { return exponential(roundedTo(v, 2)) })
		label = dayAbbreviated.Replace(label)
		if share <= 0 || t.value == y.to && y.above {
			label = "0"
		}
		s.right.ticks = append(s.right.ticks, tick{t.value, label})
	}
	return s
}

// frameHeight returns the height of a frame that suits the width of a sheet.
func frameHeight(width float64) float64 { return max(170, min(240, float64(0.38*width))) }

// divide shares the width between the frame and what stands beside it, and returns the latter.
// The rulers must be set.
func (c *chart) divide(downtime string, height float64) sides {
	s := c.sides(downtime, height)
	c.y.axis.countsNines = s.countsNines
	c.frame.left, c.frame.right = s.left.width(false), c.width-s.right.width(true)-c.key.widthBeside(c.width)
	c.x = c.x.between(c.frame.left+chartPadding, c.frame.right-chartPadding)
	return s
}

// drawFrame writes the legend above the frame, and draws the frame with its sides.
func (c *chart) drawFrame(s sides, height float64) {
	c.keyAcross(c.key, LegendTop, c.frame.left)
	c.paragraph(named, s.heading)
	c.frame.top = c.page.y + 2
	c.frame.bottom = c.frame.top + max(height, c.key.heightBeside(c.width))
	f := c.frame
	foot, head := f.bottom-chartPadding, f.top+chartPadding
	if c.hasValueAt(math.Inf(1)) {
		head = f.top + noted.size + edgeWordsApart
	}
	if c.hasValueAt(math.Inf(-1)) {
		foot = f.bottom - noted.line() - edgeWordsApart
	}
	c.y = c.y.between(foot, head)
	c.taken = append(c.taken, c.boxBeside(c.key, f))
	c.rows(f, notches(s.left.ticks, c.y.scale))
	c.breaks(c.y, func(y float64) point { return point{f.left, y} })
	c.upright(s.left.name, outerMargin, f)
	if s.right.ticks != nil {
		c.add(path{points: []point{{f.right, f.top}, {f.right, f.bottom}}, stroke: edge, width: 0.7})
		for _, n := range apart(notches(s.right.ticks, c.y.scale)) {
			c.write(ticked, n.name, f.right+5, n.at+float64(ticked.size*0.35), 0)
		}
		c.breaks(c.y, func(y float64) point { return point{f.right, y} })
		c.upright(s.right.name, f.right+s.right.width(true)-outerMargin-float64(float64(len(s.right.name))*named.line()), f)
	}
	c.labelEdge(math.Inf(1), head-edgeWordsApart-1)
	c.labelEdge(math.Inf(-1), foot+edgeWordsApart+float64(0.8*noted.size))
}

// hasValueAt tells whether a marker stands on the upper or on the lower edge.
func (c *chart) hasValueAt(infinity float64) bool {
	return slices.ContainsFunc(slices.Concat(c.spots...), func(s spot) bool { return s.y.at == infinity && c.shows(s) })
}

// labelEdge says what the markers on an edge mean, if there are any.
func (c *chart) labelEdge(infinity, baseline float64) {
	if c.hasValueAt(infinity) {
		left := c.frame.left + chartPadding
		words := noted.shorten(c.key.name(c.y.edgeWords()), c.frame.right-left)
		c.write(noted, words, left, baseline, 0)
		c.taken = append(c.taken, box{left, baseline - noted.size, left + noted.room(words), baseline + 2})
	}
}

// upright writes lines that run upwards, beside each other from a place on, in the middle of a frame's height.
func (p *page) upright(lines []string, left float64, f frame) {
	for i, line := range lines {
		start := min(f.bottom, max((f.top+f.bottom+named.width(line))/2, f.top+named.room(line)))
		x := left + float64(float64(i)*named.line()) + named.size*0.9
		p.add(text{x: x, baseline: start, words: line, style: named, isUpright: true})
	}
}

// drawFoot writes what stands below the frame, and a legend that is not above it.
func (c *chart) drawFoot(unit string, ticks []tick) {
	if at := notches(ticks, c.x.scale); c.x.axis.Categories != nil {
		c.categories(c.frame, at, c.x.axis.Label)
	} else {
		c.foot(c.frame, at, c.x.axis.name(unit))
		c.breaks(c.x, func(x float64) point { return point{x, c.frame.bottom} })
	}
	c.keyBeside(c.key, c.frame)
	c.keyAcross(c.key, LegendBottom, c.frame.left)
}

var goalStyle = lineStyle{colour: ink, width: 0.8, dashes: dashes[3]}

// goalWords returns the label of the goal's line.
func (c *chart) goalWords() string {
	a, value := c.y.axis, ""
	switch {
	case a.hasUnavailabilities():
		value = plain(100-float64(100*a.Goal)) + " %"
	case a.Scale == Nines:
		value = plain(a.Goal) + " %"
	case a.Durations:
		value = durationName(a.Goal, exponential)
	case strings.Contains(a.Label, "%"):
		value = exponential(a.Goal) + " %"
	default:
		value = exponential(a.Goal)
	}
	return c.key.name(goalWord) + " " + value
}

// hasGoal tells whether the upright axis has a goal within its range.
func (c *chart) hasGoal() bool {
	return c.y.axis.Goal != 0 && c.y.holds(c.y.axis.coordinate(c.y.axis.Goal))
}

// goal draws the goal of the upright axis, with its label where that hides the least.
func (c *chart) goal() {
	if !c.hasGoal() {
		return
	}
	f, level := c.frame, c.y.place(c.y.axis.coordinate(c.y.axis.Goal))
	c.add(goalStyle.line([]point{{f.left, level}, {f.right, level}}))
	const positions, apart = 8, 2
	words := beside.shorten(c.goalWords(), f.right-f.left-2*chartPadding)
	var corners []point
	for k := range positions + 1 {
		left := f.right - 1 - beside.room(words) - float64(float64(k)/positions*(f.right-f.left-chartPadding-beside.room(words)))
		corners = append(corners, point{left, level - apart - beside.size}, point{left, level + apart})
	}
	b := c.obstacles().leastHidden(corners, words)
	c.taken = append(c.taken, b)
	c.write(beside, words, b.left, b.bottom-float64(0.2*beside.size), 0)
}
