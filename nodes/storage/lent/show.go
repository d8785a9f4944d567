package lent

import (
	"slices"

	"nines/nodes"
	"nines/nodes/view"
)

// Holds tells whether the broker lists a piece of a key's file on a device that still has it.
func (c *Cluster) Holds(id nodes.ID, key uint64) bool {
	s, f := c.storeOf(id), c.catalog.files[key]
	return s != nil && f != nil && slices.ContainsFunc(f.pieces, func(p *piece) bool {
		if p == nil || p.holder.who != s.who {
			return false
		}
		_, held := s.held[p.ticket]
		return held
	})
}

// Show tells the value of the file of which the device has a piece, and how many pieces it has in all.
func (d *device) Show(v *view.View) {
	if f := d.catalog.files[v.Key]; v.Copy && f != nil {
		v.HoldFile(f.value)
	}
	v.Count(int64(len(d.store.held)), "{} piece", "{} pieces")
}

// Show tells how many files the broker lists.
func (b *broker) Show(v *view.View) { v.Count(int64(len(b.catalog.files)), "{} file", "{} files") }
