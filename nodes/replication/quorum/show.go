package quorum

import (
	"math"

	"nines/nodes/ask"
	"nines/nodes/view"
)

// Show tells what the member holds as an owner, and the hints that it keeps for others.
func (m *Member) Show(v *view.View) {
	e := m.Owned(v.Key)
	v.Hold(e.Visible())
	v.Version = m.version(e)
	if e.Tombstone {
		v.Note = "tombstone"
	}
	v.Count(int64(m.hints.Len()), "{} hint", "{} hints")
	for _, owner := range m.ring.Owners(v.Key) {
		h, isKept := m.hints.Get(hint{owner, Entry{Key: v.Key}})
		if isKept {
			var shown view.View
			shown.Hold(h.Visible())
			v.Hints = append(v.Hints, view.Hint{For: owner, Value: shown.Value})
		}
	}
}

// version orders entries as wants does, apart from tombstones of one time, which look alike.
func (m *Member) version(e Entry) [3]int64 {
	switch {
	case e.Value == ask.Nil:
		return [3]int64{}
	case m.options.TiesByArrival:
		return [3]int64{1, int64(e.Time)}
	case e.Tombstone:
		return [3]int64{1, int64(e.Time), math.MaxInt64}
	}
	return [3]int64{1, int64(e.Time), int64(e.Value - 1<<63)}
}
