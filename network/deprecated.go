package network

import (
	"fmt"
	"slices"
	"time"
)

// Undone tells whether the change has ended.
//
// Deprecated: [Change.Undo] may be called twice.
func (c *Change) Undone() bool { return !slices.Contains(c.network.changes, c) }

// Healed tells whether the cut has ended.
//
// Deprecated: [Cut.Heal] may be called twice.
func (c *Cut) Healed() bool { return !slices.Contains(c.network.cuts, c) }

// Partition returns what was cut.
//
// Deprecated: Keep the partition that the cut was made from.
func (c *Cut) Partition() Partition { return c.partition }

// RoundTrip returns the time from one region to another and back: the mean of
// what was measured from either end. Regions are named by name or alias.
// Within a region it is 0: the matrix does not tell.
//
// Deprecated: Use [Topology.SetMatrix].
func (m *Matrix) RoundTrip(a, b string) (time.Duration, error) {
	for _, name := range []string{a, b} {
		if !slices.Contains(m.Regions(), name) {
			return 0, fmt.Errorf("%q is not a region: there are %q", name, m.Regions())
		}
	}
	return m.between(a, b), nil
}

// Counts returns what became of all packets so far.
//
// Deprecated: Use [Network.CountsByKind].
func (n *Network) Counts() Counts {
	var total Counts
	for i := range n.kinds {
		total.add(n.kinds[i].counts)
	}
	return total
}

func (c *Counts) add(d Counts) {
	c.Sent += d.Sent
	c.Duplicated += d.Duplicated
	c.Delivered += d.Delivered
	c.Lost += d.Lost
	c.Cut += d.Cut
	c.Overflowed += d.Overflowed
	c.Corrupted += d.Corrupted
	c.Damaged += d.Damaged
	c.Held += d.Held
	c.Retransmitted += d.Retransmitted
	c.Bytes += d.Bytes
	c.Loopback += d.Loopback
}

// Holding returns the number of packets that partitions hold now.
//
// Deprecated: Use [Cut.Effect].
func (n *Network) Holding() uint64 {
	var total uint64
	for _, c := range n.cuts {
		total += uint64(len(c.held))
	}
	return total
}

// InSite returns the endpoints of a site, in the order of Attach.
//
// Deprecated: Keep the IDs that [Network.Attach] returns.
func (n *Network) InSite(site string) []ID {
	var ids []ID
	i, known := n.siteOf[site]
	for id := range n.endpoints {
		if known && n.endpoints[id].site == i {
			ids = append(ids, ID(id))
		}
	}
	return ids
}

// Lookup returns the endpoint of a name, if there is one.
//
// Deprecated: Keep the IDs that [Network.Attach] returns.
func (n *Network) Lookup(name string) (id ID, ok bool) {
	id, ok = n.byName[name]
	return id, ok
}
