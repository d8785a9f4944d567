package multi

import "nines/nodes"

// The sizes of the messages. A dot is two numbers, and a version four. Messages between
// primaries also carry the actor and the number of the call.

func (merged) Size() int64     { return nodes.WireSize(2) }
func (r request) Size() int64  { return nodes.WireSize(8 + r.context.numbers()) }
func (r response) Size() int64 { return nodes.WireSize(8 + r.context.numbers() + int64(len(r.List))) }

func (m changes) Size() int64 {
	numbers := int64(2)
	for _, r := range m.all {
		numbers += r.numbers
	}
	return nodes.WireSize(numbers)
}

func (s State) numbers() int64 {
	return int64(4*len(s.Versions) + 2*(len(s.replaced)+len(s.up)+len(s.down)))
}
