package raid

import (
	"slices"
	"strconv"

	"nines/nodes/storage/erasure"
	"nines/nodes/view"
)

// What a picture has room for.
const (
	rowsShown   = 5
	disksShown  = 22
	sparesShown = 2
)

// Picture is the state of an array as it is drawn.
type Picture struct {
	Layout Layout  // with its defaults filled in
	Name   string  // tells it from other arrays
	Before int64   // disks that are numbered before its first
	Rows   []int64 // by place: how many of its first rows the disk has; -1 if it is dead
	Spares int64   // disks that wait for a place

	array *Array // nil: it has no bytes
}

// Draw adds some stripes, the rebuild, and the latest write that has succeeded.
func (a *Array) Draw(d *view.Drawing) {
	a.picture().Draw(d)
	if a.latest != nil {
		d.Grids = append(d.Grids, a.latest.grid())
	}
}

func (a *Array) picture() *Picture {
	p := &Picture{Layout: a.layout, Rows: a.Rows(), Spares: int64(len(a.spares)), array: a}
	for i, m := range a.members {
		if m.failed || m.disk.Dead() {
			p.Rows[i] = -1
		}
	}
	return p
}

// Draw adds some stripes and the rebuild.
func (p *Picture) Draw(d *view.Drawing) {
	l, g := &p.Layout, view.Grid{Title: view.Label{Words: "stripes on the disks", Name: p.Name}}
	columns := p.columns()
	for _, c := range columns {
		g.Columns = append(g.Columns, c.Heading)
	}
	// The rows are spread over the disks, so that a rebuild passes them one by one. They are one
	// more than a multiple of the disks apart, so that parity moves as it does from row to row.
	step := max(0, (l.Rows-1)/(rowsShown-1)-1)/l.Disks*l.Disks + 1
	for i := range min(rowsShown, l.Rows) {
		h, cells := p.row(columns, i*step)
		g.Rows, g.Cells = append(g.Rows, h), append(g.Cells, cells)
	}
	d.Grids = append(d.Grids, g)
	p.drawRebuild(d)
}

func (p *Picture) drawRebuild(d *view.Drawing) {
	place := int64(slices.IndexFunc(p.Rows, p.partial))
	if p.array != nil && p.array.rebuilds != nil {
		place = p.array.rebuilds.place
	}
	if place >= 0 && p.rebuilding(place) {
		title := view.Label{Words: "rebuild of", Name: "disk" + decimal(p.Before+place+1)}
		d.Gauges = append(d.Gauges, view.Gauge{Title: title, Value: p.Rows[place], Most: p.Layout.Rows, Unit: view.Percent})
	}
}

// partial tells whether a disk with so many rows is being filled.
func (p *Picture) partial(rows int64) bool { return rows >= 0 && rows < p.Layout.Rows }

// column is a disk in the picture.
type column struct {
	view.Heading
	place int64 // -1: it is a spare that waits for one
}

// columns returns the disks, and then the spares. A dead disk keeps its column until a spare has
// all its data. Of a wide array they begin with the first disk that is not whole.
func (p *Picture) columns() []column {
	l, spare := &p.Layout, view.Label{Words: "spare"}
	first := int64(max(0, slices.IndexFunc(p.Rows, func(rows int64) bool { return rows < l.Rows })))
	first = max(0, min(first, l.Disks-disksShown))
	var disks, spares []column
	for place := first; place < min(l.Disks, first+disksShown); place++ {
		number := p.Before + place + 1
		h := view.Heading{Label: view.Label{Name: "disk" + decimal(number)}, Disk: number, Bad: p.Rows[place] < l.Rows}
		disks = append(disks, column{h, place})
		if p.partial(p.Rows[place]) {
			spares = append(spares, column{view.Heading{Label: spare}, place})
		}
	}
	for range min(p.Spares, sparesShown) {
		spares = append(spares, column{view.Heading{Label: spare}, -1})
	}
	return append(disks, spares[:min(len(spares), sparesShown)]...)
}

// row returns the chunks of the disks at one offset. Its heading is bad if data of it is lost.
func (p *Picture) row(columns []column, row int64) (view.Heading, []view.Cell) {
	h, cells := view.Heading{Label: view.Label{Words: "stripe", Name: decimal(row)}}, make([]view.Cell, len(columns))
	for i, disk := range columns {
		if disk.place < 0 {
			continue
		}
		stripe, piece, used := p.Layout.At(disk.place, row)
		if !used {
			continue
		}
		c, absent := p.Layout.chunkCell(stripe, piece), p.absent(disk.place, row)
		switch {
		case p.lost(stripe, piece) || p.spoilt(disk.place, row):
			c.Look, c.Says, h.Bad = view.Bad, "cannot be rebuilt", true
		case disk.Bad:
			c.Look, c.Says = view.Bad, "on a failed disk"
		case absent:
			c.Look, c.Says = view.Tentative, "not rebuilt yet"
		}
		cells[i] = c
	}
	return h, cells
}

// absent tells whether a place lacks a chunk, or a part of it.
func (p *Picture) absent(place, row int64) bool { return row >= p.Rows[place] || p.spoilt(place, row) }

// lost tells whether a piece of a stripe is absent and cannot be computed.
func (p *Picture) lost(stripe, piece int64) bool {
	var absent erasure.Set
	for other := range p.Layout.Pieces() {
		if p.absent(p.Layout.Place(stripe, other)) {
			absent.Add(int(other))
		}
	}
	return absent.Has(int(piece)) && p.Layout.irreparable(absent).Has(int(piece))
}

// rebuilding tells whether a place is getting its data back.
func (p *Picture) rebuilding(place int64) bool {
	return p.partial(p.Rows[place]) && !p.futile(place)
}

// futile tells whether a place lacks data that cannot be computed. A rebuild reaches the last stripe last.
func (p *Picture) futile(place int64) bool {
	if p.array != nil && p.array.members[place].futile {
		return true
	}
	last, piece, used := p.Layout.At(place, p.Layout.Rows-1)
	return used && p.Rows[place] < p.Layout.Rows && p.lost(last, piece)
}

// markFutile remembers a loss, which the rows no longer tell once one of the spares is full.
func (a *Array) markFutile() {
	p := a.picture()
	for place, m := range a.members {
		m.futile = p.futile(int64(place))
	}
}

// spoilt tells whether a rebuild has lost a sector of a chunk.
func (p *Picture) spoilt(place, row int64) bool {
	a := p.array
	if a == nil || a.counts.SectorsLost == 0 {
		return false
	}
	sectors := a.layout.Chunk / a.sector
	for i := range sectors {
		if a.members[place].sums.at(row*sectors + i).lost {
			return true
		}
	}
	return false
}

// chunkCell returns a sound piece of a stripe. A mirror has the text of its original.
func (l Layout) chunkCell(stripe, piece int64) view.Cell {
	_, row := l.Place(stripe, piece)
	first, _, _ := l.At(0, row)
	nth := stripe - first // mirrors have several stripes in a row
	switch check := piece - l.Data(); {
	case check < 0:
		return view.Cell{Look: view.Solid, Text: lettered("D", nth+piece+1), Says: "data"}
	case l.Level == Level1 || l.Level == Level10:
		return view.Cell{Look: view.Striped, Text: lettered("D", nth+1), Says: "mirror copy"}
	case check < l.LocalGroups:
		return view.Cell{Look: view.Striped, Text: lettered("L", check+1), Says: "local parity"}
	case l.local():
		return view.Cell{Look: view.Striped, Text: lettered("G", check-l.LocalGroups+1), Says: "global parity"}
	case l.Tolerates() <= 2:
		return view.Cell{Look: view.Striped, Text: "PQ"[check : check+1], Says: "parity"}
	default:
		return view.Cell{Look: view.Striped, Text: lettered("P", check+1), Says: "parity"}
	}
}

// lettered returns a letter with a number, if a cell has room for that.
func lettered(letter string, n int64) string {
	if n > 99 {
		return letter
	}
	return letter + decimal(n)
}

func decimal(n int64) string { return strconv.FormatInt(n, 10) }
