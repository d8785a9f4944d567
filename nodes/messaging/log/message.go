package log

import (
	"sort"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/sim"
)

// record is one entry of a partition.
type record struct {
	value       ask.Value
	key, client uint64
	producer    uint64
	sequence    int64    // among those of its producer for the partition, from 1
	epoch       int64    // of the leader that appended it
	at          sim.Time // by the clock of that leader
}

// records are a log, or a part of one. Messages share their memory with logs, so no record is ever overwritten.
type records []record

// fold lets the last record stand for all.
func (r records) fold(d *sim.Digest, numbers ...int64) {
	if d.Word(uint64(len(r))); len(r) > 0 {
		d.Word(uint64(r[len(r)-1].value))
	}
	for _, n := range numbers {
		d.Word(uint64(n))
	}
}

func (r records) size() int64 { return nodes.WireSize(4 + 7*int64(len(r))) }

// position is a place in a log, with the epoch of the record before it.
type position struct{ offset, epoch int64 }

func (r records) position(offset int64) position {
	if offset == 0 {
		return position{}
	}
	return position{offset, r[offset-1].epoch}
}

// endOf returns where the latest epoch ends that is not after a given one.
func (r records) endOf(epoch int64) position {
	return r.position(int64(sort.Search(len(r), func(i int) bool { return r[i].epoch > epoch })))
}

// problem is why a request was not served.
type problem uint8

const (
	noProblem     problem = iota
	notLeader             // nothing was done
	tooFew                // replicas are in sync, and nothing was done
	outOfOrder            // the producer's earlier records are missing, and nothing was done
	deposed               // after the append
	tooFewAfter           // the append
	diverged              // the asker has records that the leader has not
	rebalancing           // the consumer must join again
	unknownMember         // the group has no such member, or is in another generation
)

func (p problem) String() string {
	return [...]string{"fine", "not the leader", "not enough replicas", "out of order", "leadership lost",
		"not enough replicas after the append", "diverged", "rebalancing", "unknown member"}[p]
}

// appended tells whether the records of a request are in the leader's log in spite of the problem.
func (p problem) appended() bool { return p == deposed || p == tooFewAfter }

// Between producers and brokers.
type (
	// produce is a request on a connection, which keeps its order.
	produce struct {
		partition int64
		producer  uint64
		number    int64 // counts the requests of the producer for the partition
		follows   int64 // the number of the request before it, if that is unanswered
		after     int64 // the last sequence number of that request
		records   records
	}
	produced struct{ problem problem }

	// keepAlive asks whether the broker is still at a request.
	keepAlive struct {
		partition int64
		producer  uint64
		number    int64
	}
	alive struct{ open bool }

	// describe is answered by the metadata.
	describe struct{}
)

func (m produce) Fold(d *sim.Digest) { m.records.fold(d, m.partition, m.number, m.follows, m.after) }
func (m produce) Size() int64        { return m.records.size() }

// Between a leader and those who read from it.
type (
	fetch struct {
		partition   int64
		from        position
		replica     int64    // nobody: a consumer asks
		epoch       int64    // of the leader, as a follower knows it
		incarnation sim.Time // of the follower
		latest      bool     `trace:"omitzero"` // a consumer wants the end if its position has expired
		adrift      bool     `trace:"omitzero"` // it has no position, and wants the end
	}
	fetched struct {
		problem   problem
		from      position // of the records; if diverged, the end of the leader's matching epoch
		watermark int64
		records   records
	}
)

func (m fetch) Fold(d *sim.Digest) {
	records(nil).fold(d, m.partition, m.from.offset, m.from.epoch, m.replica, m.epoch)
}
func (m fetched) Fold(d *sim.Digest) { m.records.fold(d, int64(m.problem), m.from.offset, m.watermark) }
func (m fetched) Size() int64        { return m.records.size() }

// Between brokers and the controller. Both are answered by the metadata, or by a refusal.
type (
	brokerHeartbeat struct {
		broker      int64
		incarnation sim.Time
		version     int64 // of its metadata
	}
	alterPartition struct {
		partition, version int64
		inSync             set
		joiner             sim.Time // the incarnation of the replica that is added, if any
	}
)

// Between consumers and their coordinator. All are answered by a groupAnswer.
type (
	// member names a consumer from its joining until it leaves or restarts.
	member struct {
		group   int64
		machine nodes.ID
		since   sim.Time
	}
	joinGroup      struct{ member member }
	leaveGroup     struct{ member member }
	groupHeartbeat struct {
		member     member
		generation int64
	}
	commitOffsets struct {
		member             member
		generation, number int64
		offsets            []offset
	}
	groupAnswer struct {
		problem    problem
		generation int64
		offsets    []offset // of a join: the member's partitions
	}
	offset struct {
		partition int64
		position
	}
)

// These are sent again if they are lost, as TCP does. The answer to a producer is not: its loss
// stands for a connection that breaks.
func (produce) ResentIfLost()       {}
func (fetch) ResentIfLost()         {}
func (fetched) ResentIfLost()       {}
func (joinGroup) ResentIfLost()     {}
func (commitOffsets) ResentIfLost() {}
func (groupAnswer) ResentIfLost()   {}
