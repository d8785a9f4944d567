package raid

import (
	"slices"

	"nines/nodes/disk"
	"nines/nodes/storage/erasure"
	"nines/sim"
	"nines/sim/dist"
)

// work is the rebuild of one place of the array.
type work struct {
	place int64
	disk  *disk.Disk
	begun sim.Time // of the present row
	flaw  int64    // the offset at which it meets its next read error
}

// Fail takes a disk out of the array, as an operator does; a disk that answers
// that it is dead, or refuses a write, is taken out by itself.
func (a *Array) Fail(place int64) { a.fail(place, a.members[place].disk) }

// fail takes a disk out and lets a spare take its place. A complaint about a
// disk that is no longer there says nothing about the new one.
func (a *Array) fail(place int64, d *disk.Disk) {
	m := a.members[place]
	if m.failed || m.disk != d {
		return
	}
	rows := m.frontier
	m.failed, m.frontier = true, 0
	a.counts.DisksFailed++
	a.markFutile()
	if a.options.Out != nil {
		a.options.Out(place, rows)
	}
	if a.rebuilds != nil && a.rebuilds.place == place {
		a.rebuilds = nil
	}
	a.rebuild()
}

// AddSpare hands the array an empty disk, which it rebuilds at once if one is
// missing.
func (a *Array) AddSpare(d *disk.Disk) {
	a.spares = append(a.spares, d)
	a.check()
	a.rebuild()
}

// Replace puts an empty disk in a place of the array, whatever was there, and
// rebuilds it when its turn comes.
func (a *Array) Replace(place int64, d *disk.Disk) {
	a.Fail(place)
	a.swap(a.members[place], d)
	if w := a.rebuilds; w != nil && w.place == place {
		a.rebuilds = nil
	}
	a.check()
	a.rebuild()
}

// swap puts an empty disk in the place of one that has failed.
func (a *Array) swap(m *member, d *disk.Disk) {
	a.retired = slices.DeleteFunc(append(a.retired, m.disk), func(old *disk.Disk) bool { return old.Queue() == 0 })
	m.disk, m.failed, m.frontier = d, false, 0
}

// rebuild begins or goes on with one rebuild; there is one at a time.
func (a *Array) rebuild() {
	if a.rebuilds != nil || a.down {
		return
	}
	for i, m := range a.members {
		if m.failed && len(a.spares) > 0 {
			a.swap(m, a.spares[0])
			a.spares = a.spares[1:]
		}
		if !m.failed && m.frontier < a.layout.Rows {
			a.rebuilds = &work{place: int64(i), disk: m.disk}
			a.drawFlaw(a.rebuilds, m.frontier*a.layout.Chunk)
			a.rebuildRow(a.rebuilds)
			return
		}
	}
}

// rebuildRow makes the next chunk of a new disk.
func (a *Array) rebuildRow(w *work) {
	m := a.members[w.place]
	a.engine.SetCause(sim.NewCause(a.source, a.counts.RowsRebuilt))
	w.begun = a.engine.Now()
	stripe, piece, used := a.layout.At(w.place, m.frontier)
	if !used { // the few chunks at the end that make no stripe
		a.rebuilt(w, nil)
		return
	}
	if to := a.blankUntil(m.frontier, w.flaw/a.layout.Chunk); to > m.frontier {
		a.rebuildBlank(w, stripe, int(piece), to)
		return
	}
	b := band{stripe, 0, a.layout.Chunk, 0, a.layout.Data() - 1}
	a.begin(&operation{array: a, band: b, exclusive: true, run: func(op *operation) { op.remake(int(piece), w) }})
}

// rebuildBlank goes on over blank rows, from a stripe up to a row.
func (a *Array) rebuildBlank(w *work, stripe int64, piece int, to int64) {
	reached := func(row int64) {
		if a.advance(w, row) {
			a.rebuildRow(w)
		}
	}
	if a.options.SkipBlank {
		reached(to)
		return
	}
	var places []int64
	for p := range a.busyWith(stripe, piece).All {
		place, _ := a.layout.Place(stripe, int64(p))
		places = append(places, place)
	}
	a.cross(a.members[w.place].frontier, to, places, reached)
}

// busyWith returns the pieces whose disks work while a piece of blank rows is rebuilt. Where
// parity rotates, each disk has its turn within a few rows.
func (a *Array) busyWith(stripe int64, piece int) erasure.Set {
	if !a.layout.local() {
		return a.all()
	}
	made := erasure.SetOf(piece)
	repair, ok := a.code.Repair(made, a.all().Without(a.absent(stripe)))
	if !ok {
		return made
	}
	return made.Or(repair.Reads)
}

// drawFlaw draws where a rebuild meets its first read error from an offset on:
// at the end of the disk if nowhere. For each byte that it makes, it reads at
// most as many as a stripe has data pieces; spoil drops the errors of those not read.
func (a *Array) drawFlaw(w *work, from int64) {
	w.flaw = a.layout.Rows * a.layout.Chunk
	if a.options.Unreadable > 0 {
		s := a.flawStream(w, 0, from)
		bytes := -dist.Log(1-s.Float64()) / (float64(8*a.layout.Data()) * a.options.Unreadable)
		w.flaw = from + min(w.flaw-from, dist.Saturate(bytes))
	}
}

// flawStream addresses draws by the new disk and an offset on it.
func (a *Array) flawStream(w *work, purpose sim.Cause, offset int64) sim.Stream {
	return a.engine.Key("rebuild read error", sim.HashString(w.disk.Name())).At(purpose, uint64(offset))
}

// spoil puts the read errors of the present row on disks that are about to be read.
func (op *operation) spoil(piece int, w *work) {
	a := op.array
	for w.flaw/a.layout.Chunk == a.members[w.place].frontier {
		needed, _, _ := op.plan(erasure.SetOf(piece))
		s := a.flawStream(w, 1, w.flaw)
		nth := int(s.Below(uint64(a.layout.Data())))
		if nth < needed.Len() {
			m, _, offset := op.place(slices.Collect(needed.All)[nth])
			m.disk.Inject(disk.BadSector{Offset: offset + w.flaw%a.layout.Chunk})
			a.touch(op.stripe)
		}
		a.drawFlaw(w, w.flaw+1)
	}
}

// remake computes a piece and writes it to the new disk. Sectors that are lost
// are remembered as lost: the disk holds something there, but not the data.
func (op *operation) remake(piece int, w *work) {
	if op.array.rebuilds != w {
		op.end()
		return
	}
	op.spoil(piece, w)
	op.fetch(erasure.SetOf(piece), func(error) {
		m, _, offset := op.place(piece)
		if op.array.rebuilds != w {
			op.end()
			return
		}
		op.buffer(piece)
		op.remember(piece, m, offset)
		if op.array.options.Remade != nil {
			op.array.options.Remade(w.place)
		}
		op.put(erasure.SetOf(piece), func() { op.array.rebuilt(w, op) })
	})
}

// remember brings the checksums of a remade piece up to date.
func (op *operation) remember(piece int, m *member, offset int64) {
	sector := op.array.sector
	for at := int64(0); at < op.length(); at += sector {
		if slices.Contains(op.gone, at) {
			m.sums.lose(offset+at, sector)
			op.array.counts.SectorsLost++
			continue
		}
		m.sums.expect(offset+at, op.buffers[piece][at:at+sector])
		m.sums.settle(offset+at, sector)
	}
}

// rebuilt goes on to the next row, after a rest that leaves the disks their
// share of time for others.
func (a *Array) rebuilt(w *work, op *operation) {
	if op != nil {
		defer op.end()
	}
	if !a.advance(w, a.members[w.place].frontier+1) {
		return
	}
	a.rest(w.begun, a.layout.Chunk, func() {
		if a.rebuilds == w {
			a.rebuildRow(w)
		}
	})
}

// advance notes that a rebuild has reached a row, and reports whether it goes on.
func (a *Array) advance(w *work, row int64) bool {
	if a.rebuilds != w {
		return false
	}
	m := a.members[w.place]
	a.counts.RowsRebuilt += uint64(row - m.frontier)
	if m.frontier = row; row < a.layout.Rows {
		return true
	}
	a.rebuilds, m.futile = nil, false
	if a.options.Rebuilt != nil {
		a.options.Rebuilt(w.place)
	}
	a.engine.At(a.engine.Now(), a.rebuild)
	return false
}
