package quorum

import "nines/nodes"

// The sizes of the messages between machines. An entry is three numbers. A call and its
// reply also carry the number of the call.

func (query) Size() int64      { return nodes.WireSize(3) }
func (report) Size() int64     { return nodes.WireSize(4) }
func (m store) Size() int64    { return nodes.WireSize(2 + 3*int64(len(m.entries))) }
func (stored) Size() int64     { return nodes.WireSize(1) }
func (ping) Size() int64       { return nodes.WireSize(1) }
func (pong) Size() int64       { return nodes.WireSize(1) }
func (m compare) Size() int64  { return nodes.WireSize(2 * int64(len(m.branches))) }
func (m exchange) Size() int64 { return nodes.WireSize(int64(3*len(m.entries) + len(m.leaves))) }
