package disk

import "slices"

// Health is what has become of the log on a disk.
type Health uint8

const (
	Intact  Health = iota // it has all records that were acknowledged
	Blank                 // none was acknowledged since the disk was new
	Damaged               // the disk is dead, or an acknowledged record cannot be read
)

// Survey calls each, unless it is nil, with the records that Log.Recover would find now. A record is
// valid only during the call. Survey makes no request, and is for whoever judges a run.
func (d *Disk) Survey(each func(record []byte)) Health {
	s := d.drive
	if s == nil {
		return Blank
	}
	at, last := s.origin.offset, s.origin.before
	for data := make([]byte, headerBytes); d.Peek(at, data[:headerBytes]) == nil; at += last.size() {
		h := decodeHeader(data)
		if !h.follows(last) || h.sequence != last.sequence+1 {
			break
		}
		data = slices.Grow(data[:0], int(h.size()))[:h.size()]
		err := d.Peek(at, data)
		record, ok := h.body(data, at)
		if err != nil || !ok {
			break
		}
		if last = h; each != nil {
			each(record)
		}
	}
	switch {
	case s.acknowledged == 0:
		return Blank
	case at < s.acknowledged || d.Dead():
		return Damaged
	}
	return Intact
}
