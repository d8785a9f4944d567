package quorum

import (
	"slices"

	"nines/nodes"
	"nines/nodes/ask"
)

// A tree has a root and two levels below it.
const (
	fanout    = 16
	leaves    = fanout * fanout
	firstLeaf = 1 + fanout
)

// tree is a Merkle tree, stored like a heap. Each hash is the exclusive or of the hashes
// of all entries below it, so that a write updates one path and reads nothing else.
type tree [firstLeaf + leaves]uint64

// The messages of anti-entropy. If one is lost, the next round starts again at the root.
type (
	// compare carries hashes from one level of the sender's tree.
	compare struct{ branches []branch }
	branch  struct{ index, hash uint64 }
	// exchange carries entries, and asks for newer ones in some leaves.
	exchange struct {
		entries []Entry
		leaves  []uint64
	}
)

// rehash replaces an entry in the trees of the key's other owners.
func (m *Member) rehash(key uint64, old, e Entry) {
	leaf, change := hash(key)%leaves, old.hash()^e.hash()
	if old.Value == ask.Nil {
		m.keys[leaf] = append(m.keys[leaf], key)
	} else if e.Value == ask.Nil {
		m.keys[leaf] = slices.DeleteFunc(m.keys[leaf], func(k uint64) bool { return k == key })
	}
	for _, owner := range m.ring.Owners(key) {
		if owner != m.env.ID() {
			t := &m.peer(owner).tree
			t[0] ^= change
			t[1+leaf/fanout] ^= change
			t[firstLeaf+leaf] ^= change
		}
	}
}

func (e Entry) hash() uint64 {
	if e.Value == ask.Nil {
		return 0
	}
	return hash(e.Key, uint64(e.Value), uint64(e.Time))
}

// startAntiEntropy sends the root to one peer in each period, to each in turn.
func (m *Member) startAntiEntropy() {
	peers := slices.Collect(m.env.Peers())
	if _, onRing := m.ring.sites[m.env.ID()]; !onRing || peers == nil || m.options.AntiEntropy == 0 {
		return
	}
	draws := m.env.Draw("quorum.first peer")
	next := draws.Below(uint64(len(peers)))
	m.env.Every("anti-entropy", m.options.AntiEntropy, func() {
		next = (next + 1) % uint64(len(peers))
		m.env.Send(peers[next], compare{[]branch{{0, m.peer(peers[next]).tree[0]}}})
	})
}

// compare answers with what lies below the hashes that differ: more hashes, or entries.
func (m *Member) compare(from nodes.ID, c compare) {
	var children []branch
	var differing []uint64
	t := &m.peer(from).tree
	for _, b := range c.branches {
		switch {
		case t[b.index] == b.hash:
		case b.index >= firstLeaf:
			differing = append(differing, b.index-firstLeaf)
		default:
			for i := b.index*fanout + 1; i <= (b.index+1)*fanout; i++ {
				children = append(children, branch{i, t[i]})
			}
		}
	}
	if children != nil {
		m.env.Send(from, compare{children})
	}
	m.offer(from, exchange{m.shared(from, differing), differing})
}

// exchange keeps what is new to this member, and sends back what is new to the sender.
func (m *Member) exchange(from nodes.ID, x exchange) {
	theirs := make(map[uint64]Entry)
	for _, e := range x.entries {
		theirs[e.Key] = e
	}
	newer := slices.DeleteFunc(m.shared(from, x.leaves), func(e Entry) bool { return !e.Beats(theirs[e.Key]) })
	m.offer(from, exchange{entries: newer})
	m.keep(m.env.ID(), x.entries, func() {})
}

// offer sends an exchange, unless it is empty.
func (m *Member) offer(to nodes.ID, x exchange) {
	if len(x.entries) > 0 {
		m.env.Tell(exchanged, int64(len(x.entries)))
	}
	if len(x.entries)+len(x.leaves) > 0 {
		m.env.Send(to, x)
	}
}

// shared returns the entries in some leaves whose keys a peer owns too.
func (m *Member) shared(with nodes.ID, in []uint64) (entries []Entry) {
	for _, leaf := range in {
		for _, key := range m.keys[leaf] {
			if slices.Contains(m.ring.Owners(key), with) {
				entries = append(entries, m.entries[key])
			}
		}
	}
	return entries
}
