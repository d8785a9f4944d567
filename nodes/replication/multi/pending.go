package multi

import (
	"cmp"
	"slices"
)

// pendingChange is a change for the next round of anti-entropy. It is noted once, however many
// peers are to get it.
type pendingChange struct {
	change
	peer int  // an index of the peers, or nobody
	only bool // it is only for that peer; otherwise for all but that one
}

const nobody = -1

// isFor tells whether the change is for some of the peers from low up to high, and for all.
func (d *pendingChange) isFor(low, high int) (some, all bool) {
	among, alone := low <= d.peer && d.peer < high, high-low == 1
	if d.only {
		return among, among && alone
	}
	return !(among && alone), !among
}

// fanOut turns pending changes into one list of changes for each peer.
type fanOut struct {
	data  Data
	lists [][]change // by peer, in the order of the keys
	stack []pendingChange
}

// changesByPeer returns what each peer is to get, merged by key. It reorders the changes.
func changesByPeer(data Data, changes []pendingChange, peers int) [][]change {
	s := fanOut{data: data, lists: make([][]change, peers)}
	slices.SortStableFunc(changes, func(a, b pendingChange) int { return cmp.Compare(a.key, b.key) })
	for len(changes) > 0 {
		n := 1
		for n < len(changes) && changes[n].key == changes[0].key {
			n++
		}
		s.share(changes[:n], 0, peers)
		changes = changes[n:]
	}
	return s.lists
}

// share gives the changes of one key to the peers from low up to high. Peers get nearly
// the same, so it merges once what all of them get, and then takes each half of them. It
// merges only neighbours, because with ClientVectors the order decides between two values.
func (s *fanOut) share(changes []pendingChange, low, high int) {
	bottom, common := len(s.stack), false
	for _, d := range changes {
		some, all := d.isFor(low, high)
		switch {
		case all && common:
			last := &s.stack[len(s.stack)-1]
			last.delta = &delta{State: s.data.Merge(last.delta.State, d.delta.State)}
		case some:
			s.stack, common = append(s.stack, d), all
		}
	}
	switch left := s.stack[bottom:]; {
	case len(left) == 1 && common:
		left[0].delta.seal()
		for i := low; i < high; i++ {
			s.lists[i] = append(s.lists[i], left[0].change)
		}
	case len(left) > 0:
		s.share(left, low, (low+high)/2)
		s.share(left, (low+high)/2, high)
	}
	s.stack = s.stack[:bottom]
}
