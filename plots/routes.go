package plots

import (
	"cmp"
	"image/color"
	"math"
	"slices"
	"strconv"
	"strings"
)

// Routes shows where bytes went: a panel for each of some runs, one below the
// other. Ribbons lead from the senders above to the receivers below. Their width
// is their bytes, on one scale in all panels.
type Routes struct {
	Title, Caption string
	Provenance     Provenance
	Reaches        [Reaches]string // what they are called; "" is the name of the Reach
	From, To       string          // what senders and receivers are called; "" is "from" and "to"
	Panels         []Traffic
	Names          map[string]string // replace those of Panels in the picture, but not in the table
}

// Traffic is the bytes of one run.
type Traffic struct {
	Name   string
	Places []Place // from left to right; those of a site stand together
	Hauls  []Haul
}

// Haul is bytes that went from one place to another, or stayed at one.
type Haul struct {
	From, To int // in Traffic.Places
	Reach    Reach
	Bytes    int64 // not negative
}

// Reach is how far bytes went. Places do not tell it if they stand for several machines.
type Reach int

// The reaches, and their number.
const (
	SameMachine Reach = iota
	SameSite
	OtherSite
	Reaches
)

func (r Reach) String() string { return [Reaches]string{"same machine", "same site", "other site"}[r] }

// Totals returns the bytes of each reach, and of all.
func (t Traffic) Totals() (each [Reaches]int64, all int64) {
	for _, h := range t.Hauls {
		each[h.Reach] += h.Bytes
		all += h.Bytes
	}
	return each, all
}

// Share says how many of the bytes had a reach: "94 %, 12.1 GB". It is 0 % only of none,
// and 100 % only of all.
func (t Traffic) Share(r Reach) string {
	each, all := t.Totals()
	percent := strconv.Itoa(int(math.Round(100 * (float64(each[r]) / float64(max(all, 1))))))
	switch {
	case percent == "0" && each[r] > 0:
		percent = "<1"
	case percent == "100" && each[r] < all:
		percent = ">99"
	}
	size, units := float64(each[r]), []string{"B", "kB", "MB", "GB", "TB", "PB", "EB"}
	for ; size >= 999.5; size /= 1000 {
		units = units[1:]
	}
	return percent + " %, " + three(size) + " " + units[0]
}

// The measures of routes, in points of their layout.
const (
	ribbonsHeight = 76
	placeHeight   = 4
	placeShare    = 0.84 // of its slot that a place takes
	sitesApart    = 0.35 // between two sites, in slots
)

var reachColours = [Reaches]color.NRGBA{colours[3], colours[6], colours[1]}

func (r Routes) name(reach Reach) string { return cmp.Or(r.Reaches[reach], reach.String()) }

// table returns one row for each ribbon.
func (r Routes) table() [][]string {
	rows := [][]string{{"panel", "from", "from_site", "to", "to_site", "reach", "bytes"}}
	for _, t := range r.Panels {
		for _, h := range t.Hauls {
			from, to := t.Places[h.From], t.Places[h.To]
			rows = append(rows, []string{t.Name, from.Name, from.Site, to.Name, to.Site, r.name(h.Reach), strconv.FormatInt(h.Bytes, 10)})
		}
	}
	return rows
}

func (r Routes) compose(width float64) *sheet {
	p := newPage(r.Title, r.Provenance, width)
	from, to := ticked.shorten(cmp.Or(r.From, "from"), width/5), ticked.shorten(cmp.Or(r.To, "to"), width/5)
	left := margin + max(ticked.room(from), ticked.room(to)) + 2
	most, perByte := int64(1), math.Inf(1) // the busiest place of all panels is filled
	for _, t := range r.Panels {
		_, all := t.Totals()
		_, room := t.slots(left, p.right())
		sent, received := t.loads()
		most, perByte = max(most, all), min(perByte, room/float64(slices.Max(slices.Concat(sent, received, []int64{1}))))
	}
	for _, t := range r.Panels {
		p.y += 6
		p.paragraph(headed, cmp.Or(r.Names[t.Name], t.Name))
		r.totals(p, t, scale{0, float64(most), margin, p.right()})
		f := frame{left, p.y + 8 + placeHeight, p.right(), p.y + 8 + placeHeight + ribbonsHeight}
		p.write(ticked, from, margin, f.top+1, 0)
		p.write(ticked, to, margin, f.bottom+placeHeight+1, 0)
		p.ribbons(t, f, perByte)
		p.places(t, f)
	}
	return p.close(r.Provenance, r.Caption)
}

// totals draws a bar of all bytes, and says what its three parts are.
func (r Routes) totals(p *page, t Traffic, x scale) {
	each, _ := t.Totals()
	column, before := (x.high-x.low)/float64(Reaches), int64(0)
	for reach := range Reaches {
		left, top := x.low+float64(float64(reach)*column), p.y+2
		p.add(path{points: rectangle(left, top+3, left+7, top+named.line()+headed.line()-1), fill: reachColours[reach]})
		p.write(named, named.shorten(r.name(reach), column-11), left+10, top+named.ascent(), 0)
		p.write(headed, t.Share(reach), left+10, top+named.line()+headed.ascent(), 0)
		top += named.line() + headed.line() + 3
		p.add(path{points: rectangle(x.at(float64(before)), top, x.at(float64(before+each[reach])), top+7), fill: reachColours[reach]})
		before += each[reach]
	}
	p.y += named.line() + headed.line() + 12
}

// loads returns what each place has sent and received.
func (t Traffic) loads() (sent, received []int64) {
	sent, received = make([]int64, len(t.Places)), make([]int64, len(t.Places))
	for _, h := range t.Hauls {
		sent[h.From] += h.Bytes
		received[h.To] += h.Bytes
	}
	return sent, received
}

// slots returns where each place begins, and how wide they are.
func (t Traffic) slots(left, right float64) (lefts []float64, width float64) {
	at := 0.0
	for i, place := range t.Places {
		if i > 0 {
			if at++; place.Site != t.Places[i-1].Site {
				at += sitesApart
			}
		}
		lefts = append(lefts, at)
	}
	slot := (right - left) / (at + placeShare)
	for i := range lefts {
		lefts[i] = left + float64(lefts[i]*slot)
	}
	return lefts, float64(slot * placeShare)
}

// ribbons draws the hauls. At each place they lie in the order of their other ends, so
// that they cross as little as they can.
func (p *page) ribbons(t Traffic, f frame, perByte float64) {
	above, width := t.slots(f.left, f.right)
	below := slices.Clone(above)
	sent, received := t.loads()
	for i := range above {
		above[i] += (width - float64(float64(sent[i])*perByte)) / 2
		below[i] += (width - float64(float64(received[i])*perByte)) / 2
	}
	steps := max(6, min(20, 3500/max(1, len(t.Hauls)))) // many ribbons are thin, and coarser ones keep the file small
	var layers [Reaches][]mark
	inOrder := func(a, b Haul) int { return cmp.Or(a.From-b.From, a.To-b.To) }
	for _, h := range slices.SortedStableFunc(slices.Values(t.Hauls), inOrder) {
		wide := float64(float64(h.Bytes) * perByte)
		outline := bend(point{above[h.From], f.top}, point{below[h.To], f.bottom}, wide, steps)
		layers[h.Reach] = append(layers[h.Reach], path{points: outline, fill: translucent(reachColours[h.Reach], 190)})
		above[h.From] += wide
		below[h.To] += wide
	}
	p.add(slices.Concat(layers[:]...)...)
}

// bend returns the outline of a ribbon whose left side leads from one point down to another.
func bend(from, to point, width float64, steps int) []point {
	outline := make([]point, 2*(steps+1))
	for i := range steps + 1 {
		down := float64(i) / float64(steps)
		across := float64(float64(down*down) * (3 - float64(2*down)))
		at := point{from.x + float64(across*(to.x-from.x)), from.y + float64(down*(to.y-from.y))}
		outline[i], outline[len(outline)-1-i] = at, point{at.x + width, at.y}
	}
	return outline
}

// short returns what tells a machine from the others of its site: the 4 of fs.rack1.4. It is
// empty for a place whose name begins with its site and goes on with other words.
func (p Place) short() string {
	if strings.HasPrefix(p.Name, p.Site+" ") {
		return ""
	}
	return strings.TrimPrefix(p.Name[strings.LastIndexByte(p.Name, '.')+1:], p.Site)
}

// places draws senders and receivers, and names those machines and sites that there is room for.
func (p *page) places(t Traffic, f frame) {
	lefts, width := t.slots(f.left, f.right)
	p.y = f.bottom + placeHeight
	below := 0.0 // the height of the machines' names
	for i, place := range t.Places {
		p.add(path{points: rectangle(lefts[i], f.top-placeHeight, lefts[i]+width, f.top), fill: pale})
		p.add(path{points: rectangle(lefts[i], f.bottom, lefts[i]+width, p.y), fill: pale})
		if name := place.short(); name != "" && ticked.room(name) <= width/placeShare {
			p.write(ticked, name, lefts[i]+width/2, p.y+ticked.ascent(), 0.5)
			below = ticked.line()
		}
	}
	p.y += below + 2
	end := 0.0 // of the last name of a site
	for first, i := 0, 0; i < len(t.Places); i++ {
		if i+1 < len(t.Places) && t.Places[i+1].Site == t.Places[i].Site {
			continue
		}
		name, left, right := named.shorten(t.Places[i].Site, f.right-f.left), lefts[first], lefts[i]+width
		if i > first && name != "" {
			p.add(path{points: []point{{left, p.y - 3}, {left, p.y}, {right, p.y}, {right, p.y - 3}}, stroke: edge, width: 0.7})
		}
		if at := max(left, (left+right-named.width(name))/2); name != "" && at >= end && at+named.room(name) <= p.width {
			p.write(named, name, at, p.y+named.ascent(), 0)
			end = at + named.room(name)
		}
		first = i + 1
	}
	p.y += named.line()
}
