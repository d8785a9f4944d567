package multi

import (
	"cmp"
	"slices"
)

// pendingChange is a change for the next round of anti-entropy. It is noted once, however many
// peers are to get it.
type pendingChange struct {
	change
	peer   int    // an index of the peers, or nobody
	only   bool   // it is only for that peer; otherwise for all but that one
	serial uint64 // changes of one key are merged in the order of their serials
}

// arrears are the changes of a message that a peer has not acknowledged. Those of a dead peer
// come back in every round and keep growing, so they stay one list.
type arrears struct {
	changes changeList
	peer    int
	serial  uint64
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

// changesByPeer returns what each peer is to get, merged by key. It reorders the changes. A peer
// has at most one list of arrears.
func changesByPeer(data Data, changes []pendingChange, owed []arrears, peers int) []changeList {
	s := fanOut{data: data, lists: make([][]change, peers)}
	slices.SortFunc(changes, byKeyAndSerial)
	var ofKey []pendingChange
	for len(changes) > 0 {
		key, n := changes[0].key, 1
		for n < len(changes) && changes[n].key == key {
			n++
		}
		ofKey, changes = append(ofKey[:0], changes[:n]...), changes[n:]
		for _, a := range owed {
			if c, found := a.changes.find(key); found {
				ofKey = append(ofKey, pendingChange{c, a.peer, true, a.serial})
			}
		}
		slices.SortFunc(ofKey, byKeyAndSerial)
		s.share(ofKey, 0, peers)
	}
	// Arrears of the other keys go again as they are.
	lists := make([]changeList, peers)
	for _, a := range owed {
		lists[a.peer] = a.changes
	}
	for i := range lists {
		lists[i] = lists[i].with(s.lists[i])
	}
	return lists
}

func byKeyAndSerial(a, b pendingChange) int {
	return cmp.Or(cmp.Compare(a.key, b.key), cmp.Compare(a.serial, b.serial))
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
		for i := low; i < high; i++ {
			s.lists[i] = append(s.lists[i], left[0].change)
		}
	case len(left) > 0:
		s.share(left, low, (low+high)/2)
		s.share(left, (low+high)/2, high)
	}
	s.stack = s.stack[:bottom]
}
