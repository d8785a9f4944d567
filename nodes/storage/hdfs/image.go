package hdfs

import (
	"iter"
	"slices"

	"nines/sim"
)

// layOut places the first files by the rule that a NameNode uses.
func (c *Cluster) layOut(key sim.Key) {
	c.image = make([]uint16, c.options.Files*c.stride)
	p, nobody := newPlacer(c.options.Placement, c.racks), uint16(len(c.stores))
	for i := range p.nodes {
		p.nodes[i].open, p.nodes[i].free = true, c.stores[i].free()
	}
	p.count()
	var chosen []int
	w := placementRequest{fresh: true}
	for file := range uint64(c.options.Files) {
		s, slots := c.schemeOf(file), c.image[int64(file)*c.stride:][:c.stride]
		w.draws = key.At(0, file)
		for index := range s.blocks {
			size, width := s.replicaSize(index), s.at(index).width()
			w.scheme, w.size = s.at(index), size
			chosen = p.choose(&w, chosen[:0], width)
			if len(chosen) < width {
				w.size = -unlimited // the last gaps are too small: the image overfills a little
				chosen = p.choose(&w, chosen, width-len(chosen))
			}
			for i, node := range chosen {
				slots[i] = uint16(node)
				p.nodes[node].free -= size
			}
			slots = slots[width:]
			if c.carried > 0 {
				c.preload(block{id: c.id(file, index), key: file}, chosen)
			}
		}
		for i := range slots {
			slots[i] = nobody
		}
	}
	for i := range c.stores {
		s := &c.stores[i]
		each := (s.free() - p.nodes[i].free) / int64(len(s.volumes)) // the disks of a DataNode fill evenly
		for disk := range s.volumes {
			s.volumes[disk].used = each
		}
	}
}

// preload puts the real bytes of a block on the disks.
func (c *Cluster) preload(b block, holders []int) {
	s := c.schemeOfBlock(b)
	pieces := s.encode(c.content(b, 0))
	for i, node := range holders {
		store, data := &c.stores[node], pieces[i/s.copies]
		x := store.allocate(c.diskOf(b.id, node), data)
		store.volumes[x.disk].Put(x.offset, data)
		store.extents[b.id] = x
	}
}

// holders returns the DataNodes that had a block at first, piece by piece.
func (c *Cluster) holders(id blockID) []uint16 {
	file, index := c.split(id)
	if file >= uint64(c.options.Files) || index >= c.schemeOf(file).blocks {
		return nil
	}
	s := c.schemeOf(file)
	return c.image[int64(file)*c.stride+index*int64(s.width()):][:s.at(index).width()]
}

// original returns the replica that the holder of a place had at first.
func (c *Cluster) original(id blockID, place, node int) replica {
	file, _ := c.split(id)
	return replica{block: id, piece: uint8(place / c.schemeOf(file).copies), disk: c.diskOf(id, node), state: sound}
}

// diskOf returns the disk on which a DataNode had a block at first.
func (c *Cluster) diskOf(id blockID, node int) uint8 {
	disks := uint64(len(c.stores[node].volumes))
	if disks == 1 {
		return 0
	}
	draws := sim.Key(id).At(0, uint64(node))
	return uint8(draws.Below(disks))
}

// marks returns a list in which DataNodes can be marked for affected.
func (c *Cluster) marks() []bool { return make([]bool, len(c.stores)+1) }

// affected lists the blocks that the marked DataNodes had at first, and some others, each once.
// It reads the whole image, which is far cheaper than to keep a list for each DataNode.
func (c *Cluster) affected(marked []bool, others []blockID) iter.Seq[blockID] {
	slices.Sort(others)
	others = slices.Compact(others)
	return func(yield func(blockID) bool) {
		image, last := c.image, ^blockID(0)
		if !slices.Contains(marked, true) {
			image = nil
		}
		for i, node := range image {
			if !marked[node] {
				continue
			}
			file := uint64(int64(i) / c.stride)
			id := c.id(file, int64(i)%c.stride/int64(c.schemeOf(file).width()))
			if _, other := slices.BinarySearch(others, id); id != last && !other && !yield(id) {
				return
			}
			last = id
		}
		for _, id := range others {
			if !yield(id) {
				return
			}
		}
	}
}
