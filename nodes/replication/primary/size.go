package primary

import "nines/nodes"

// The sizes of the messages between machines. An epoch is two numbers, a position three.

func (connection) Size() int64     { return nodes.WireSize(0) }
func (shipped) Size() int64        { return nodes.WireSize(3) }
func (missing) Size() int64        { return nodes.WireSize(3) }
func (heartbeat) Size() int64      { return nodes.WireSize(9) }
func (heartbeatHeard) Size() int64 { return nodes.WireSize(4) }
func (fenced) Size() int64         { return nodes.WireSize(2) }
func (canvass) Size() int64        { return nodes.WireSize(5) }
func (resignation) Size() int64    { return nodes.WireSize(4) }
func (vote) Size() int64           { return nodes.WireSize(8) }

func (m shipment) Size() int64 {
	numbers := int64(6)
	for i := range m.entries {
		numbers += 5 // epoch, key, value and id
		if e := &m.entries[i]; e.change != writes || e.more != nil {
			numbers += 2 + int64(len(e.more))
		}
	}
	return nodes.WireSize(numbers)
}
