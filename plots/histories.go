package plots

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"time"
)

// Histories shows what the users of a store saw, as textbooks on consistency draw it: a lane for
// each user, and a bar for each operation from its invocation to its response. The histories
// stand one below the other, on one time axis. No label is left out, so they should be small.
type Histories struct {
	Title, Caption string
	Provenance     Provenance
	Axis           string // what the time axis is called; "" is "simulated time"; the unit is added
	Mark           string // what the legend calls marked operations; "" is "witness"
	Panels         []History
	Names          map[string]string // replace the texts of Panels in the picture, but not in the table
}

// History is the operations of one run.
type History struct {
	Name  string
	Users []string // a lane each
	// Operations with a Thread are marked. Note and Cause are not drawn.
	Operations []Operation
	Verdicts   []Verdict
}

// Verdict is what a check says of a history.
type Verdict struct {
	Text     string // "causal: no"
	IsMarked bool   // the marked operations are its witness
}

// The measures of a history, in points of its layout.
const (
	callHeight   = 5  // of the bar of an operation
	callWidthMin = 2  // so that the shortest operation stays visible
	tierHeight   = 21 // a label and its bar
	markWidth    = 11 // a mark, and the space behind it
	verdictGap   = 14
)

var witnessColour = colours[1]

// table returns one row for each operation and each verdict.
func (h Histories) table() [][]string {
	rows := [][]string{{"panel", "what", "user", "text", "from_ns", "to_ns", "marked"}}
	is := map[bool]string{true: "yes", false: "no"}
	nano := func(t time.Duration) string { return strconv.FormatInt(int64(t), 10) }
	for _, panel := range h.Panels {
		for _, op := range panel.Operations {
			rows = append(rows, []string{panel.Name, "operation", panel.Users[op.Lane], op.Label, nano(op.From), nano(op.To), is[op.Thread > 0]})
		}
		for _, v := range panel.Verdicts {
			rows = append(rows, []string{panel.Name, "verdict", "", v.Text, "", "", is[v.IsMarked]})
		}
	}
	return rows
}

func (h Histories) shown(text string) string { return cmp.Or(h.Names[text], text) }

func (h Histories) compose(width float64) *sheet {
	p := newPage(h.Title, h.Provenance, width)
	from, to, names, hasMarks := time.Duration(math.MaxInt64), time.Duration(1), 0.0, false
	for _, panel := range h.Panels {
		for _, op := range panel.Operations {
			if op.From < 0 || op.To < op.From || op.Lane < 0 || op.Lane >= len(panel.Users) {
				panic(fmt.Sprintf("plots: an operation that cannot be: %+v on %d lanes", op, len(panel.Users)))
			}
			from, to, hasMarks = min(from, op.From), max(to, op.To), hasMarks || op.Thread > 0
		}
		for _, user := range panel.Users {
			names = max(names, min(ticked.room(h.shown(user)), float64(rowNameShare*width)))
		}
	}
	if from >= to {
		from = 0
	}
	if hasMarks {
		p.witnessMark(margin, p.y+named.ascent())
		p.write(named, named.shorten(cmp.Or(h.Mark, "witness"), p.right()-margin-markWidth), margin+markWidth, p.y+named.ascent(), 0)
		p.y += named.line()
	}
	x := newTimeScale(from, to, margin+names+4, p.right()-panelPadding)
	unit, ticks := timeTicks(from, to, 7)
	for _, panel := range h.Panels {
		p.y += 8
		p.paragraph(headed, h.shown(panel.Name))
		h.verdicts(p, panel.Verdicts)
		h.lanes(p, panel, x, notches(ticks, x.scale))
	}
	p.foot(frame{x.low, p.y, x.high, p.y}, notches(ticks, x.scale), cmp.Or(h.Axis, "simulated time")+", "+unit)
	return p.close(h.Provenance, h.Caption)
}

// witnessMark draws a diamond that stands on a line of text.
func (p *page) witnessMark(left, baseline float64) {
	p.add(path{points: placed(shapes[3], point{left + 4, baseline - 3.5}, markerRadius), fill: witnessColour})
}

// verdicts writes verdicts side by side, on as many lines as they need.
func (h Histories) verdicts(p *page, verdicts []Verdict) {
	left := float64(margin)
	for _, v := range verdicts {
		text, indent := named.shorten(h.shown(v.Text), p.right()-margin-markWidth), 0.0
		if v.IsMarked {
			indent = markWidth
		}
		if left > margin && left+indent+named.room(text) > p.right() {
			left, p.y = margin, p.y+named.line()
		}
		if v.IsMarked {
			p.witnessMark(left, p.y+named.ascent())
		}
		p.write(named, text, left+indent, p.y+named.ascent(), 0)
		left += indent + named.room(text) + verdictGap
	}
	if len(verdicts) > 0 {
		p.y += named.line()
	}
}

// call is an operation with its place in a lane.
type call struct {
	Operation
	left, right float64 // of its bar
	labelLeft   float64 // of its label, with the mark
	tier        int     // the row within its lane
}

// calls lays out a lane, and returns how many tiers it needs. An operation whose bar or label would touch an
// earlier one moves to a lower tier, and never to another time.
func (h Histories) calls(panel History, lane int, x timeScale) (calls []call, tiers int) {
	var ends []float64 // of what each tier holds
	byTime := func(a, b Operation) int { return cmp.Compare(a.From, b.From) }
	for _, op := range slices.SortedStableFunc(slices.Values(panel.Operations), byTime) {
		if op.Lane != lane {
			continue
		}
		c := call{Operation: op, left: x.time(op.From)}
		c.right, c.Label = max(x.time(op.To), c.left+callWidthMin), named.shorten(h.shown(op.Label), x.high-x.low-markWidth)
		room := named.room(c.Label)
		if op.Thread > 0 {
			room += markWidth
		}
		c.labelLeft = min(c.left, x.high+panelPadding-room)
		c.tier = slices.IndexFunc(ends, func(end float64) bool { return end <= c.labelLeft })
		if c.tier < 0 {
			c.tier, ends = len(ends), append(ends, 0)
		}
		ends[c.tier], calls = max(c.right+callWidthMin, c.labelLeft+room), append(calls, c)
	}
	return calls, max(1, len(ends))
}

// lanes draws the operations of one history.
func (h Histories) lanes(p *page, panel History, x timeScale, ticks []notch) {
	p.y += 2
	for lane, user := range panel.Users {
		calls, tiers := h.calls(panel, lane, x)
		f := frame{x.low, p.y, x.high, p.y + float64(float64(tiers)*tierHeight) + 3}
		if lane%2 == 0 {
			p.add(path{points: rectangle(margin-2, f.top, p.right(), f.bottom), fill: translucent(black, 12)})
		}
		for _, tick := range ticks {
			p.add(path{points: []point{{tick.at, f.top}, {tick.at, f.bottom}}, stroke: grid, width: 0.5})
		}
		p.write(ticked, ticked.shorten(h.shown(user), x.low-margin-3.99), margin, (f.top+f.bottom)/2+float64(ticked.size*0.35), 0)
		for _, c := range calls {
			p.call(c, f.top+float64(float64(c.tier+1)*tierHeight))
		}
		p.y = f.bottom
	}
	p.add(path{points: []point{{margin - 2, p.y}, {p.right(), p.y}}, stroke: edge, width: 0.7})
}

// call draws a bar with its label above it. The bar of an operation that failed is hollow.
func (p *page) call(c call, bottom float64) {
	colour, left, baseline := blue, c.labelLeft, bottom-callHeight-4
	if c.Thread > 0 {
		p.witnessMark(left, baseline)
		colour, left = witnessColour, left+markWidth
	}
	bar := path{points: rectangle(c.left, bottom-callHeight, c.right, bottom), fill: colour}
	if c.Failed {
		bar.fill, bar.stroke, bar.width = white, colour, 0.8
	}
	p.add(bar)
	p.write(named, c.Label, left, baseline, 0)
}
