package cache

import (
	"fmt"
	"time"

	"nines/nodes"
	"nines/sim"
	"nines/sim/dist"
)

// purgeInterval is how often a machine repeats the purges that were not confirmed.
const purgeInterval = time.Second

// purge tells a peer to forget keys.
type purge struct {
	keys []uint64
	sent sim.Time // by the sender's monotonic clock, which a restart does not set back
}

// purged confirms a purge.
type purged struct{ purge }

func (p purge) Fold(d *sim.Digest) {
	d.Word(uint64(p.sent))
	for _, key := range p.keys {
		d.Word(key)
	}
}

func (p purge) Size() int64     { return nodes.WireSize(1 + int64(len(p.keys))) }
func (p purge) String() string  { return fmt.Sprint("purge keys ", p.keys) }
func (p purged) String() string { return fmt.Sprint("purged keys ", p.keys) }

// purgePeers tells all peers to forget a key, each after a delay of its own.
func (c *Cache) purgePeers(key uint64) {
	if c.options.Purge == nil {
		return
	}
	for peer := range c.env.Peers() {
		draws := c.env.Draw("purge delay")
		c.env.After(dist.Duration(c.options.Purge, &draws), func() {
			c.unconfirmedBy(peer).add(key, c.env.Monotonic())
			c.env.Send(peer, purge{[]uint64{key}, c.env.Monotonic()})
		})
	}
}

// repeatPurges sends each peer one message with all keys that are overdue. It leaves
// recent ones out, because a needless purge costs a miss.
func (c *Cache) repeatPurges() {
	now := c.env.Monotonic()
	for peer := range c.env.Peers() {
		keys := c.unconfirmedBy(peer).repeat(now)
		if len(keys) > 0 {
			c.env.Send(peer, purge{keys, now})
		}
	}
}

// obey does what a purge says, and confirms it.
func (c *Cache) obey(peer nodes.ID, p purge) {
	for _, key := range p.keys {
		c.forget(key)
	}
	c.env.Tell(Purged, int64(len(p.keys)))
	c.env.Send(peer, purged{p})
}

// confirm stops repeating a purge, except for keys that were written again since.
func (c *Cache) confirm(peer nodes.ID, p purged) {
	u := c.unconfirmedBy(peer)
	for _, key := range p.keys {
		u.confirm(key, p.sent)
	}
}

func (c *Cache) unconfirmedBy(peer nodes.ID) *unconfirmed {
	if c.unconfirmed[peer] == nil {
		c.unconfirmed[peer] = new(unconfirmed)
	}
	return c.unconfirmed[peer]
}
