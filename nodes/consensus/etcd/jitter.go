package etcd

import (
	"reflect"

	"nines/sim"

	library "go.etcd.io/raft/v3"
)

// A jitter gives one node its election time-outs. The library draws them from crypto/rand,
// and has no option for another source. But it looks at the result only during a tick, so
// the jitter overwrites it before each.
type jitter struct {
	node     *library.RawNode
	field    *int // the node's time-out
	stream   sim.Stream
	shortest int // time-out, in ticks
	timeout  int // as drawn

	term uint64 // as of the last look
	role library.StateType
}

func newJitter(node *library.RawNode, shortest int, stream sim.Stream) *jitter {
	return &jitter{node: node, field: timeoutOf(node), stream: stream, shortest: shortest}
}

// tick ticks the node.
func (j *jitter) tick() {
	j.follow()
	*j.field = j.timeout
	j.node.Tick()
	j.follow()
}

// follow draws a new time-out if the library has. It does in each new term, and in each
// new role except that of a pre-candidate.
func (j *jitter) follow() {
	s := j.node.BasicStatus()
	if j.timeout == 0 || s.GetTerm() != j.term || s.RaftState != j.role && s.RaftState != library.StatePreCandidate {
		j.timeout = j.shortest + int(j.stream.Below(uint64(j.shortest)))
	}
	j.term, j.role = s.GetTerm(), s.RaftState
}

// timeoutOf returns the private field that holds a node's time-out.
func timeoutOf(node *library.RawNode) *int {
	return (*int)(privateField(node, "randomizedElectionTimeout").Addr().UnsafePointer())
}

// privateField returns an integer of a node's state.
func privateField(node *library.RawNode, name string) reflect.Value {
	field := reflect.ValueOf(node).Elem().Field(0).Elem().FieldByName(name)
	if field.Kind() != reflect.Int {
		panic("etcd: this version of go.etcd.io/raft/v3 has no field " + name + ": use the version in the go.mod of nines")
	}
	return field
}
