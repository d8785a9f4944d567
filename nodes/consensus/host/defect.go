package host

import (
	"nines/nodes"
	"nines/nodes/consensus/raft"
)

// Defect is a deliberate bug, which checks should find. Each is added from outside, so
// package raft has only the right rules.
type Defect uint8

const (
	NoDefect         Defect = iota
	VolatileVotes           // a restart erases the vote
	EarlyAck                // members answer before their disks have synced
	AnyLog                  // voters do not compare logs; only with the core Raft
	UnconfirmedReads        // a leader answers reads without asking anybody; only with the core Raft
)

func (f Defect) wrap(d *driver) Core {
	switch f {
	case AnyLog:
		return anyLog{d}
	case UnconfirmedReads:
		return unconfirmedReads{d}
	}
	return d
}

type anyLog struct{ *driver }

func (d anyLog) Step(m nodes.Message) bool {
	if p, ok := m.(*packet); ok && (p.Type == raft.Vote || p.Type == raft.PreVote) {
		forged := *p
		forged.Log.Term = p.Term
		m = &forged
	}
	return d.driver.Step(m)
}

type unconfirmedReads struct{ *driver }

func (d unconfirmedReads) Read(number uint64) bool {
	d.member.Confirm(number, 0)
	return d.member.leading
}
