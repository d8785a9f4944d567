package durability

import (
	"slices"
	"time"
)

// Batch is the disks that have failed at one instant, by Strike.
type Batch struct{ disks []struckDisk }

// struckDisk says which failure of a disk was due to a Batch.
type struckDisk struct{ disk, life, epoch int32 }

// Strike lets disks fail at one instant, whatever their lifetimes: nobody repairs them until Relieve.
// They are counted from 0 through all arrays, and given in ascending order. A disk that is missing is
// no part of the batch.
//
// Unlike a series of Fail, it is one blow. Each group loses data at most once, and an array is renewed
// only after all its disks are counted, so that no new disk is struck.
func (m *Mission) Strike(at time.Duration, disks []int64) (b Batch) {
	m.now = int64(at)
	for len(disks) > 0 {
		array := disks[0] / m.options.Shape.Disks
		count, _ := slices.BinarySearch(disks, (array+1)*m.options.Shape.Disks)
		m.strikeArray(array, disks[:count], &b)
		disks = disks[count:]
	}
	return b
}

func (m *Mission) strikeArray(array int64, disks []int64, b *Batch) {
	losses := m.result.Losses
	var weakened []int64 // groups
	for _, number := range disks {
		disk := int32(number)
		s := &m.disks[disk]
		if s.down {
			continue
		}
		s.life++ // what was to happen to it does not
		b.disks = append(b.disks, struckDisk{disk, s.life, m.shops[array].epoch})
		if m.rebuilds {
			m.queue(array, disk)
		}
		_, place := m.takeOut(disk)
		for _, g := range m.groups[place] {
			m.miss(array, g, place)
			weakened = append(weakened, g)
		}
	}
	slices.Sort(weakened)
	for _, g := range slices.Compact(weakened) {
		m.inspect(array, g)
	}
	if m.result.Losses > losses && m.options.Renew {
		m.renew(array)
	}
	m.work(array)
}

// Relieve puts new disks in the places of a batch. Where a spare has come first, the new one becomes a
// spare. An array that has been renewed needs none.
func (m *Mission) Relieve(at time.Duration, b Batch) {
	m.now = int64(at)
	var spares []int64 // by array; they come last, or they would go to disks of the batch that wait
	for _, d := range b.disks {
		array, _ := m.home(d.disk)
		s := &m.disks[d.disk]
		switch {
		case m.shops[array].epoch != d.epoch:
		case s.life != d.life || s.filling:
			spares = append(spares, array)
		default:
			if m.rebuilds {
				m.leave(array, d.disk)
			}
			m.restore(d.disk)
		}
	}
	for _, array := range spares {
		m.delivered(array)
	}
}
