package primary

import (
	"slices"
	"time"

	"nines/nodes/internal/logrow"
	"nines/nodes/view"
	"nines/sim"
)

// Record makes the member remember which heartbeats have arrived, for Draw.
func (m *Member) Record() { m.pulse = new(pulse) }

// Draw adds the log, and the lease of a primary or the heartbeats and the time-out of a backup.
func (m *Member) Draw(d *view.Drawing) {
	if m.detector == nil { // it has not read its disk
		return
	}
	m.drawLog(d)
	if m.role == isPrimary {
		m.drawLease(d)
		return
	}
	if p := m.pulse; p != nil && p.known > 0 {
		d.Rows = append(d.Rows, p.row(m.overdue()))
	}
	if deadline := m.detector.Deadline(); deadline != sim.Never {
		left := deadline.Sub(m.env.Now())
		_, whole := m.suspicion.Left()
		if m.heard != (Epoch{}) {
			whole = left + m.env.Monotonic().Sub(m.lastBeat)
		}
		g := view.Countdown("heartbeat timeout", left, whole)
		if g.Bad = m.suspects; g.Bad { // a paused backup does not suspect yet
			g.Value = 0
		}
		d.Gauges = append(d.Gauges, g)
	}
}

// drawLog leaves out the entries that are packed, and a log to which no client has written.
func (m *Member) drawLog(d *view.Drawing) {
	hot, last := m.entries.hot, int64(m.entries.len())
	log := logrow.Log{First: last + 1 - int64(len(hot)), Last: last, Commit: int64(m.commit)}
	if log.First == 1 && !slices.ContainsFunc(hot, func(e entry) bool { return e.id != 0 }) {
		return
	}
	log.Term = func(index int64) int64 { return int64(hot[index-log.First].epoch.Round) }
	d.Rows = append(d.Rows, log.Row(logrow.Words{Certain: "acknowledged", Uncertain: "not acknowledged", Mark: "acknowledged up to here"}))
}

// drawLease adds for how long mayServe holds if no backup answers any more.
func (m *Member) drawLease(d *view.Drawing) {
	needed := len(m.members) / 2 // backups, for a majority
	if m.options.Lease == 0 || needed == 0 {
		return
	}
	lefts := make([]time.Duration, len(m.peers))
	for i := range m.peers {
		if p := &m.peers[i]; p.beats {
			lefts[i] = p.heard.Add(m.ownLease()).Sub(m.env.Monotonic())
		}
	}
	slices.Sort(lefts)
	d.Gauges = append(d.Gauges, view.Countdown("lease", lefts[len(lefts)-needed], m.ownLease()))
}

// pulse is which of the last heartbeats have reached a backup, over changes of the primary too.
type pulse struct {
	epoch           Epoch
	lowest, highest uint64   // numbers of that epoch's heartbeats
	at              sim.Time // when the highest arrived, on the monotonic clock
	arrived         uint64   // bit 0 is the highest, and bit 1 the one before it
	known           uint64   // how many bits mean something
}

const beatsShown = 12

// recordBeat notes a heartbeat. Those between it and the highest so far are missed, unless they come late.
func (m *Member) recordBeat(h heartbeat) {
	p := m.pulse
	steps := h.sequence - p.highest
	switch {
	case h.epoch != p.epoch:
		steps, p.epoch, p.lowest = m.overdue()+1, h.epoch, h.sequence
	case h.sequence <= p.highest:
		if h.sequence >= p.lowest {
			p.arrived |= 1 << (p.highest - h.sequence)
		}
		return
	}
	p.highest, p.at = h.sequence, m.env.Monotonic()
	p.arrived, p.known = p.arrived<<steps|1, min(p.known+steps, beatsShown)
}

// overdue returns how many heartbeats should have followed the highest. One may be late by half an
// interval, so that the picture does not flicker, unless the detector has less patience.
func (m *Member) overdue() uint64 {
	if m.pulse.known == 0 {
		return 0
	}
	silence := m.env.Monotonic().Sub(m.pulse.at)
	if !m.suspects {
		silence -= m.options.Interval / 2
	}
	return uint64(max(0, silence/m.options.Interval))
}

func (p *pulse) row(overdue uint64) view.Row {
	row := view.Row{Title: view.Label{Words: "heartbeats"}, Cells: make([]view.Cell, min(p.known+overdue, beatsShown))}
	for i := range row.Cells {
		row.Cells[i] = view.Cell{Look: view.Bad, Says: "did not arrive"}
		if p.arrived<<overdue>>(len(row.Cells)-1-i)&1 != 0 {
			row.Cells[i] = view.Cell{Look: view.Solid, Says: "arrived"}
		}
	}
	return row
}
