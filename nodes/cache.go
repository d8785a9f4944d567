package nodes

import (
	"encoding/binary"
	"time"

	"nines/nodes/disk"
	"nines/sim"
)

// PageCache is a file of records that the operating system writes to the disk later. It belongs to
// the machine, so Kill leaves it alone, and Crash loses what was not written yet. It has no bound:
// a slow disk delays only Flush.
//
// Pages reach the disk in order, and stored <= begun <= len(pages). A page that the disk has been
// given never changes. So what survives a crash of a sound disk is a prefix of the records.
type PageCache struct {
	node   *Node
	log    *disk.Log
	pages  [][]byte // all of the file; each has whole records behind their lengths
	begun  int      // pages that the disk has been given
	stored int      // those of them that it has synced
	waits  []flush

	period time.Duration
	phase  sim.Time // of a write-back
	due    bool     // the next one is scheduled
}

// flush waits until so many pages are stored.
type flush struct {
	pages int
	env   *Env
	done  func()
}

// RecoverCached is Recover for a protocol that writes through a page cache, and not with Keep.
// The operating system writes back every period. After a kill the records come from memory, at once.
func (env *Env) RecoverCached(period time.Duration, replay func(record []byte), ready func(*PageCache)) {
	n := env.node
	if c := n.cache; c != nil {
		for _, page := range c.pages {
			unpack(page, replay)
		}
		ready(c)
		return
	}
	c := &PageCache{node: n, period: period, phase: n.cluster.engine.Now().Add(env.Phase("write-back", period))}
	env.Recover(func(page []byte) {
		c.pages = append(c.pages, append([]byte(nil), page...))
		unpack(page, replay)
	}, func() {
		c.log, c.begun, c.stored, n.cache = env.log, len(c.pages), len(c.pages), c
		ready(c)
	})
}

// SurveyCached is disk.Disk.Survey for the records that RecoverCached would find.
func (n *Node) SurveyCached(each func(record []byte)) disk.Health {
	if n.cache == nil {
		return n.disk.Survey(func(page []byte) { unpack(page, each) })
	}
	for _, page := range n.cache.pages {
		unpack(page, each)
	}
	return disk.Intact
}

func unpack(page []byte, each func(record []byte)) {
	for len(page) > 0 {
		length, read := binary.Uvarint(page)
		each(page[read:][:length])
		page = page[read:][length:]
	}
}

// Write copies a record to the end of the file. It takes no time. The record must be some
// bytes shorter than disk.RecordMax.
func (c *PageCache) Write(record []byte) {
	if n := len(c.pages); n == c.begun || len(c.pages[n-1])+binary.MaxVarintLen32+len(record) > disk.RecordMax {
		c.pages = append(c.pages, nil)
	}
	page := &c.pages[len(c.pages)-1]
	*page = append(binary.AppendUvarint(*page, uint64(len(record))), record...)
	if c.due {
		return
	}
	c.due = true
	e := c.node.cluster.engine
	e.At(e.Now().Add(c.period-e.Now().Add(c.period).Sub(c.phase)%c.period), func() {
		c.due = false
		c.writeBack()
	})
}

// Flush calls done when all that was written will survive a crash, which may be at once.
// It is not called if the process ends before.
func (c *PageCache) Flush(done func()) {
	if c.stored == len(c.pages) {
		done()
		return
	}
	c.waits = append(c.waits, flush{len(c.pages), c.node.env, done})
	c.writeBack()
}

func (c *PageCache) writeBack() {
	for ; c.node.cache == c && c.begun < len(c.pages); c.begun++ {
		c.log.Append(c.pages[c.begun], c.written)
	}
}

// written hears of the next page. An error of the disk loses all later ones, and halts the process.
func (c *PageCache) written(err error) {
	if err != nil {
		c.node.dropCache()
		if env := c.node.env; env != nil {
			env.Halt("disk: " + err.Error())
		}
		return
	}
	for c.stored++; len(c.waits) > 0 && c.waits[0].pages <= c.stored; {
		w := c.waits[0]
		if c.waits = c.waits[1:]; w.env.live {
			w.done()
		}
	}
}

// dropCache forgets the page cache. If a process runs, its end cuts off the disk.
func (n *Node) dropCache() {
	if n.cache != nil && n.env == nil {
		n.disk.Crash()
	}
	n.cache = nil
}
