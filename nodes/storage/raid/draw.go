package raid

import (
	"slices"
	"strconv"

	"nines/nodes/view"
)

// What a picture has room for.
const (
	rowsShown  = 5
	disksShown = 24
)

// trace is the requests that a write has made of the disks.
type trace struct {
	stripe   int64      // its first
	requests [2][]int64 // reads and writes, by place
}

// Record lets the array keep the disk requests of its latest write, for Draw.
func (a *Array) Record() { a.recording = true }

// newTrace returns nil unless the request is a write that somebody watches.
func (a *Array) newTrace(write bool, offset int64) *trace {
	if !a.recording || !write {
		return nil
	}
	return &trace{offset / a.layout.width(), [2][]int64{make([]int64, a.layout.Disks), make([]int64, a.layout.Disks)}}
}

// The sorts of requests of a trace.
const (
	reading = iota
	writing
)

// ask counts a request of the disk in a place.
func (op *operation) ask(sort int, place int64) {
	if *op.asked++; op.trace != nil {
		op.trace.requests[sort][place]++
	}
}

// Picture is the state of an array as it is drawn.
type Picture struct {
	Layout Layout  // with its defaults filled in
	Name   string  // tells it from other arrays
	Before int64   // disks that are numbered before its first
	Rows   []int64 // by place: how many of its first rows the disk has; -1 if it is dead

	array *Array // nil: it has no bytes
}

// Draw adds some stripes, the latest write that has succeeded, and the rebuild.
func (a *Array) Draw(d *view.Drawing) {
	p := Picture{Layout: a.layout, Rows: a.Rows(), array: a}
	for i, m := range a.members {
		if m.failed || m.disk.Dead() {
			p.Rows[i] = -1
		}
	}
	p.Draw(d)
}

// Draw adds some stripes and the rebuild. Of a wide array it shows the disks from the first
// one that is not whole.
func (p *Picture) Draw(d *view.Drawing) {
	l, g := &p.Layout, view.Grid{Title: view.Label{Words: "stripes on the disks", Name: p.Name}}
	first := int64(max(0, slices.IndexFunc(p.Rows, func(rows int64) bool { return rows < l.Rows })))
	first = max(0, min(first, l.Disks-disksShown))
	end := min(l.Disks, first+disksShown)
	for place := first; place < end; place++ {
		number := p.Before + place + 1
		g.Columns = append(g.Columns, view.Heading{Label: view.Label{Name: "disk" + decimal(number)}, Disk: number, Bad: p.Rows[place] < 0})
	}
	add := func(h view.Heading, cells []view.Cell) {
		g.Rows, g.Cells = append(g.Rows, h), append(g.Cells, cells[first:end])
	}
	// The rows are spread over the disks, so that a rebuild passes them one by one. They are one
	// more than a multiple of the disks apart, so that parity moves as it does from row to row.
	step := max(0, (l.Rows-1)/(rowsShown-1)-1)/l.Disks*l.Disks + 1
	for i := range min(rowsShown, l.Rows) {
		add(p.row("stripe", i*step))
	}
	if p.array != nil && p.array.latest != nil {
		t, count := p.array.latest, int64(0)
		_, row := l.Place(t.stripe, 0)
		add(p.row("last write, to stripe", row))
		add(requestRow(t.requests[reading], "its disk reads", &count))
		add(requestRow(t.requests[writing], "its disk writes", &count))
	}
	d.Grids = append(d.Grids, g)
	if i := slices.IndexFunc(p.Rows, func(rows int64) bool { return rows >= 0 && rows < l.Rows }); i >= 0 {
		if p.array != nil && p.array.rebuilds != nil {
			i = int(p.array.rebuilds.place)
		}
		if last, _, used := l.At(int64(i), l.Rows-1); used && p.lost(last) {
			return // what is left cannot be computed, so progress would mislead
		}
		title := view.Label{Words: "rebuild of", Name: "disk" + decimal(p.Before+int64(i)+1)}
		d.Gauges = append(d.Gauges, view.Gauge{Title: title, Value: max(0, p.Rows[i]), Most: l.Rows, Unit: view.Percent})
	}
}

// row returns the chunks of all disks at one offset. Its heading is bad if data of it is lost.
func (p *Picture) row(words string, row int64) (view.Heading, []view.Cell) {
	l, h := &p.Layout, view.Heading{Label: view.Label{Words: words, Name: decimal(row)}}
	cells := make([]view.Cell, l.Disks)
	first, _, _ := l.At(0, row)
	for place, rows := range p.Rows {
		stripe, piece, used := l.At(int64(place), row)
		if !used {
			continue
		}
		c := l.chunkCell(stripe-first, piece)
		switch {
		case rows < 0:
			c.Look, c.Says, h.Bad = view.Bad, "on a dead disk", h.Bad || p.lost(stripe)
		case row >= rows && !p.lost(stripe):
			c.Look, c.Says = view.Tentative, "not rebuilt yet"
		case row >= rows || p.array != nil && p.array.spoilt(place, row):
			c.Look, c.Says, h.Bad = view.Bad, "cannot be rebuilt", true
		}
		cells[place] = c
	}
	return h, cells
}

// lost tells whether a stripe lacks more pieces than it can.
func (p *Picture) lost(stripe int64) bool {
	absent := int64(0)
	for piece := range p.Layout.Pieces() {
		if place, row := p.Layout.Place(stripe, piece); row >= p.Rows[place] {
			absent++
		}
	}
	return absent > p.Layout.Tolerates()
}

// spoilt tells whether a rebuild has lost a sector of a chunk.
func (a *Array) spoilt(place int, row int64) bool {
	sectors := a.layout.Chunk / a.sector
	for i := int64(0); a.counts.SectorsLost > 0 && i < sectors; i++ {
		if a.members[place].sums.at(row*sectors + i).lost {
			return true
		}
	}
	return false
}

// chunkCell returns a sound piece of the nth stripe of its row. A mirror has the text of its original.
func (l Layout) chunkCell(nth, piece int64) view.Cell {
	switch check := piece - l.Data(); {
	case check < 0:
		return view.Cell{Look: view.Solid, Text: lettered("D", nth+piece+1), Says: "data"}
	case l.Level == Level1 || l.Level == Level10:
		return view.Cell{Look: view.Striped, Text: lettered("D", nth+1), Says: "mirror copy"}
	case l.Tolerates() <= 2:
		return view.Cell{Look: view.Striped, Text: "PQ"[check : check+1], Says: "parity"}
	default:
		return view.Cell{Look: view.Striped, Text: lettered("P", check+1), Says: "parity"}
	}
}

// requestRow numbers requests from count on. A disk that got several says how many.
func requestRow(byPlace []int64, words string, count *int64) (view.Heading, []view.Cell) {
	cells, before := make([]view.Cell, len(byPlace)), *count
	for place, n := range byPlace {
		if *count += n; n == 1 {
			cells[place] = view.Cell{Look: view.Active, Text: lettered("", *count), Says: "disk request"}
		} else if n > 1 {
			cells[place] = view.Cell{Look: view.Active, Text: lettered("×", n), Says: "disk request"}
		}
	}
	return view.Heading{Label: view.Label{Words: words, Name: "×" + decimal(*count-before)}}, cells
}

// lettered returns a letter with a number, if a cell has room for that.
func lettered(letter string, n int64) string {
	if n > 99 {
		return letter
	}
	return letter + decimal(n)
}

func decimal(n int64) string { return strconv.FormatInt(n, 10) }
