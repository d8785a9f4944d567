package hdfs

import (
	"maps"
	"slices"

	"nines/nodes/ask"
	"nines/sim"
)

// edit is one record of the edit log.
type edit struct {
	txid      uint64
	change    change
	operation ask.ID
	key       uint64
	number    uint64
	index     int64
	stamp     uint32
	value     ask.Value
}

type change uint8

const (
	segmentBegun change = iota
	fileCreated
	blockSealed
	fileDeleted
	fileAbandoned
)

// file is one that was written during the run.
type file struct {
	key, number uint64
	value       ask.Value
	stamps      []uint32 // of the blocks that are sealed
	touched     sim.Time // by its writer, as the active NameNode saw it; no part of the log
}

// namespace is what the edits make of the image.
type namespace struct {
	cluster *Cluster
	last    uint64           // txid
	keys    map[uint64]*file // that differ from the image; nil: deleted
	files   map[uint64]*file // by number, also those that are being written
	open    map[uint64]*file
	done    map[ask.ID]bool // operations that have taken effect, because clients ask again
	blocks  int64           // that are sealed
}

func (c *Cluster) newNamespace() *namespace {
	blocks, _, _, _ := c.options.Size()
	return &namespace{cluster: c, keys: map[uint64]*file{}, files: map[uint64]*file{}, open: map[uint64]*file{}, done: map[ask.ID]bool{}, blocks: blocks}
}

// replay returns what a log makes of the image.
func (c *Cluster) replay(log []segment) *namespace {
	n := c.newNamespace()
	for _, s := range log {
		for _, e := range s.edits {
			n.apply(e)
		}
	}
	return n
}

// lookUp returns the file of a key; nil if there is none.
func (n *namespace) lookUp(key uint64) *file {
	f, changed := n.keys[key]
	if !changed && key < uint64(n.cluster.options.Files) {
		return &file{key: key, number: key}
	}
	return f
}

// sealed returns how many blocks a file has so far.
func (n *namespace) sealed(f *file) int64 {
	if f.number < uint64(n.cluster.options.Files) {
		return n.cluster.schemeOf(f.key).blocks
	}
	return int64(len(f.stamps))
}

// apply makes an edit, and returns the file that it has done away with, if any. It depends on
// nothing but the edits, so every NameNode that replays a log gets the same namespace. A file
// replaces the former one of its key with the edit that seals its last block, so a reader never
// finds half a file. An operation takes effect at most once.
func (n *namespace) apply(e edit) (dropped *file) {
	n.last = e.txid
	f := n.open[e.number]
	switch {
	case e.change == fileCreated:
		f = &file{key: e.key, number: uint64(n.cluster.options.Files) + e.txid, value: e.value}
		n.files[f.number], n.open[f.number] = f, f
	case e.change == fileDeleted && !n.done[e.operation]:
		dropped = n.lookUp(e.key)
		n.keys[e.key], n.done[e.operation] = nil, true
	case e.change == fileAbandoned && f != nil:
		dropped = f
	case e.change == blockSealed && f != nil && e.index == n.sealed(f):
		f.stamps, n.blocks = append(f.stamps, e.stamp), n.blocks+1
		switch {
		case n.sealed(f) < n.cluster.schemeOf(f.key).blocks:
		case n.done[e.operation]: // another attempt was faster
			dropped = f
		default:
			dropped = n.lookUp(f.key)
			n.keys[f.key], n.done[e.operation] = f, true
			delete(n.open, f.number)
		}
	}
	if dropped != nil {
		n.blocks -= n.sealed(dropped)
		delete(n.files, dropped.number)
		delete(n.open, dropped.number)
	}
	return dropped
}

// blockStatus is what a block is to the namespace. Only garbage may be deleted outright. An unsealed
// block must be left alone.
type blockStatus uint8

const (
	unsealed blockStatus = iota // it is being written, or its file is newer than this namespace
	current
	garbage
)

func (n *namespace) describe(id blockID) (block, blockStatus) {
	number, index := n.cluster.split(id)
	first := uint64(n.cluster.options.Files)
	if number < first {
		if _, replaced := n.keys[number]; replaced {
			return block{id: id}, garbage
		}
		return block{id: id, key: number}, current
	}
	switch f := n.files[number]; {
	case f != nil && index < n.sealed(f):
		return block{id, f.key, f.stamps[index]}, current
	case f != nil || number > first+n.last:
		return block{id: id}, unsealed
	}
	return block{id: id}, garbage
}

// changed lists the blocks that were written during the run, and those of the image that are garbage.
func (n *namespace) changed() (ids []blockID) {
	c := n.cluster
	replaced := slices.DeleteFunc(slices.Sorted(maps.Keys(n.keys)), func(key uint64) bool { return key >= uint64(c.options.Files) })
	for _, number := range append(replaced, slices.Sorted(maps.Keys(n.files))...) {
		f := n.files[number]
		if f == nil {
			f = &file{key: number, number: number}
		}
		for index := int64(0); index < n.sealed(f); index++ {
			ids = append(ids, c.id(number, index))
		}
	}
	return ids
}
