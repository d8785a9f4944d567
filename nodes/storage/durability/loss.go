package durability

import (
	"slices"
	"time"

	"nines/nodes/storage/erasure"
	"nines/sim"
	"nines/sim/dist"
)

// lack counts a disk as missing, and renews the array if that loses data.
func (m *Mission) lack(disk int32) {
	array, place := m.takeOut(disk)
	lost := false
	for _, g := range m.groups[place] {
		if m.miss(array, g, place) || m.inspect(array, g) {
			lost = true
		}
	}
	if lost && m.options.Renew {
		m.renew(array)
	}
}

// takeOut notes that a disk is down, and returns its home.
func (m *Mission) takeOut(disk int32) (array, place int64) {
	m.result.Failures++
	s := &m.disks[disk]
	s.down, s.failed = true, m.now
	array, place = m.home(disk)
	m.tell(Event{Kind: Failed, Array: array, Which: place})
	return array, place
}

// miss counts a missing disk of a group and tells whether it is the one too many.
func (m *Mission) miss(array, g, disk int64) bool {
	m.missing[array*int64(len(m.options.Shape.Groups))+g]++
	switch {
	case !m.loses(array, g):
	case m.loses(array, g, disk): // even with this disk
		m.tell(Event{Kind: Worsened, Array: array, Which: g, Disk: disk})
	default:
		m.lose(Event{Array: array, Which: g, Disk: disk})
		return true
	}
	return false
}

// inspect tells whether a group that has just lost disks loses data to an unreadable sector.
func (m *Mission) inspect(array, g int64) bool {
	hasRedundancy := m.missing[array*int64(len(m.options.Shape.Groups))+g] < m.options.Shape.Tolerates
	if hasRedundancy || m.loses(array, g) {
		return false
	}
	spoilt, found := m.defective(array, g)
	if found {
		m.lose(Event{Array: array, Which: g, Disk: spoilt, Defect: true})
	}
	return found
}

// loses tells whether a group lacks too many disks for its data. It supposes that the
// flipped disks of the group are missing if they work, and work if they are missing.
func (m *Mission) loses(array, g int64, flipped ...int64) bool {
	shape := &m.options.Shape
	disks := m.disks[array*shape.Disks:]
	missing := m.missing[array*int64(len(shape.Groups))+g]
	for _, d := range flipped {
		if disks[d].down {
			missing--
		} else {
			missing++
		}
	}
	if missing <= shape.Tolerates || m.options.Code == nil {
		return missing > shape.Tolerates
	}
	var present erasure.Set
	for piece, d := range shape.Groups[g] {
		if disks[d].down == slices.Contains(flipped, d) {
			present.Add(piece)
		}
	}
	return !m.options.Code.Decodable(present)
}

// lose notes a loss.
func (m *Mission) lose(e Event) {
	m.result.Losses++
	if e.Defect {
		m.result.Defects++
	}
	m.result.FirstLoss = min(m.result.FirstLoss, time.Duration(m.now))
	e.Kind = Lost
	m.tell(e)
}

// defective returns the first remaining disk of a group that the data cannot do
// without, and that has a sector which cannot be read.
func (m *Mission) defective(array, g int64) (first int64, found bool) {
	o := &m.options
	if o.Latent == nil && o.Unreadable == 0 {
		return 0, false
	}
	for _, d := range o.Shape.Groups[g] {
		disk := int32(array*o.Shape.Disks + d)
		if m.disks[disk].down || !m.loses(array, g, d) {
			continue
		}
		// Each of them is asked, for draws must not depend on what others say.
		unreadable := o.Unreadable > 0 && m.cannotRead(disk)
		defect := o.Latent != nil && m.hasDefect(disk)
		if !found && (unreadable || defect) {
			first, found = d, true
		}
	}
	return first, found
}

// cannotRead draws whether a disk fails to be read as a whole.
func (m *Mission) cannotRead(disk int32) bool {
	s := &m.disks[disk]
	stream := m.reading.At(sim.Cause(disk), uint64(s.life)<<32|uint64(s.readings))
	s.readings++
	return stream.Float64() < m.options.Unreadable
}

// hasDefect brings the latent errors of a disk up to now. Nothing happens at
// them, so that they need no events.
func (m *Mission) hasDefect(disk int32) bool {
	s := &m.disks[disk]
	s.read = m.now
	for s.to <= m.now {
		s.mended = s.to
		// Two draws an error; 2^31 of a life, which has fewer hours.
		position := uint64(s.life)<<32 | uint64(s.defects)<<1
		s.defects++
		stream := m.latent.At(sim.Cause(disk), position)
		s.from = int64(sim.Time(s.to).Add(max(1, dist.Delay(m.options.Latent, &stream))))
		s.to = never
		if m.options.Scrub != nil {
			stream = m.latent.At(sim.Cause(disk), position|1)
			s.to = int64(sim.Time(s.from).Add(dist.Delay(m.options.Scrub, &stream)))
		}
	}
	return s.from <= m.now
}
