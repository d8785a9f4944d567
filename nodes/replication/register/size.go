package register

import "nines/nodes"

// The sizes of the messages between machines. A version is two numbers.

func (query) Size() int64  { return nodes.WireSize(2) }
func (report) Size() int64 { return nodes.WireSize(4) }
func (store) Size() int64  { return nodes.WireSize(5) }
func (stored) Size() int64 { return nodes.WireSize(1) }
