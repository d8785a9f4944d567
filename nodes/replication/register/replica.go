package register

import (
	"encoding/binary"
	"fmt"

	"nines/nodes"
)

// Member is one machine of the store: a replica that keeps values, and a
// coordinator for the clients that ask it. It implements nodes.Protocol.
type Member struct {
	options Options
	members []nodes.ID // the replicas
	values  map[uint64]cell
	record  [recordSize]byte // a buffer
	coordinator
}

// cell is a replica's value of one key. Without Options.Unsynced it is on disk.
type cell struct {
	version Version
	value   uint64
}

// New returns a member for one incarnation of a machine. A machine that knows
// the members without being one coordinates and holds no data.
func New(o Options) *Member {
	if o.QuorumTimeout == 0 {
		o.QuorumTimeout = QuorumTimeoutDefault
	}
	return &Member{options: o, values: make(map[uint64]cell)}
}

// join panics if the options are impossible on so many members.
func (m *Member) join(members []nodes.ID) {
	if err := m.options.Validate(int64(len(members))); err != nil {
		panic("register: " + err.Error())
	}
	if m.options.Factor == 0 {
		m.options.Factor = int64(len(members))
	}
	m.members = members
}

// Start reads back what survived on the disk. Operations are numbered from a
// random number on, because an answer to an operation of the last incarnation
// must not count for one of this.
func (m *Member) Start(env *nodes.Env) {
	m.join(env.Members())
	numbers := env.Draw("register.operations")
	m.last = numbers.Uint64()
	env.Recover(m.replay, nil)
}

// Receive handles one message.
func (m *Member) Receive(env *nodes.Env, from nodes.ID, message nodes.Message) {
	switch v := message.(type) {
	case Read:
		m.begin(env, operation{key: v.Key})
	case Write:
		m.begin(env, operation{key: v.Key, write: true, value: v.Value, id: v.ID})
	case query:
		c := m.values[v.key]
		env.Send(from, report{v.operation, c.version, c.value})
	case store:
		m.keep(env, from, v)
	case report:
		m.reported(env, from, v)
	case stored:
		m.acknowledged(env, from, v)
	default:
		panic(fmt.Sprintf("register: unknown message %T from %d", message, from))
	}
}

// keep stores a value unless a newer one is there, and acknowledges when it is
// durable. A value becomes visible only then: what a reader has seen cannot be
// lost by a crash.
func (m *Member) keep(env *nodes.Env, from nodes.ID, s store) {
	if m.values[s.key].version.Compare(s.version) >= 0 {
		env.Send(from, stored{s.operation})
		return
	}
	if m.options.Unsynced {
		m.apply(s)
		env.Send(from, stored{s.operation})
		env.Keep(encode(m.record[:0], s), func() {})
		return
	}
	env.Keep(encode(m.record[:0], s), func() {
		m.apply(s)
		env.Send(from, stored{s.operation})
	})
}

func (m *Member) apply(s store) {
	if m.values[s.key].version.Compare(s.version) < 0 {
		m.values[s.key] = cell{s.version, s.value}
		if o := m.options.Observer; o != nil {
			o.Stored(s.key, s.version)
		}
	}
}

const recordSize = 32

func encode(record []byte, s store) []byte {
	record = binary.LittleEndian.AppendUint64(record, s.key)
	record = binary.LittleEndian.AppendUint64(record, uint64(s.version.Counter))
	record = binary.LittleEndian.AppendUint64(record, s.version.Writer)
	return binary.LittleEndian.AppendUint64(record, s.value)
}

func (m *Member) replay(record []byte) {
	if len(record) != recordSize {
		panic(fmt.Sprintf("register: log record of %d bytes, want %d", len(record), recordSize))
	}
	word := func(i int) uint64 { return binary.LittleEndian.Uint64(record[8*i:]) }
	m.apply(store{key: word(0), version: Version{int64(word(1)), word(2)}, value: word(3)})
}
