package nodes

import (
	"nines/nodes/disk"
	"nines/sim/deque"
)

// Recover gives the protocol back what earlier incarnations kept: it calls
// replay with each record, in order, and then ready, which may be nil. A record
// is valid only during the call. Recover belongs in Start.
//
// Until then messages and timers wait, in order, as they do in a pause: no
// request meets a state that is half there. A node whose disk is dead, or has
// lost what was kept, halts.
func (env *Env) Recover(replay func(record []byte), ready func()) {
	n := env.node
	switch {
	case !env.live:
		return
	case n.disk == nil:
		panic("nodes: " + env.Name() + " has nothing to recover from: give its Spec a Disk")
	case env.log != nil:
		panic("nodes: " + env.Name() + " recovers twice: one log holds all that a node keeps")
	}
	n.recovering, n.direct = true, false
	n.cluster.engine.Cancel(n.backlog.next)
	env.log = disk.OpenLog(n.disk)
	env.log.Recover(replay, func(found disk.Recovery) {
		if found.Err != nil {
			env.Halt("disk: " + found.Err.Error())
			return
		}
		n.recovering = false
		n.scheduleBacklog()
		n.redirect()
		if ready != nil {
			ready()
		}
	})
}

// Recovered returns the protocol of a node that is up and has read its disk, and else nil.
func (n *Node) Recovered() Protocol {
	if n.recovering {
		return nil
	}
	return n.Protocol()
}

// Keep writes a record to the disk, and calls done when the record will survive
// a crash: answer then, not before. done runs in the cause in which Keep was
// called. If the disk fails, done is not called and the node halts, because it
// could promise nothing any more. done must not be nil.
func (env *Env) Keep(record []byte, done func()) {
	if env.mayKeep() {
		if env.keeping == nil {
			k := new(keeping)
			k.kept = env.orHalt(func() { k.waiting.Pop()() })
			env.keeping = k
		}
		env.keeping.waiting.Push(done)
		env.log.Append(record, env.keeping.kept)
	}
}

// keeping saves Keep a closure for each record: the log acknowledges them in order.
type keeping struct {
	waiting deque.Deque[func()]
	kept    func(error)
}

// Checkpoint is Keep for one or more records that hold the whole state. When it
// calls done, all earlier records are gone and their space is free. After a crash
// before that, Recover replays the earlier records and then none, some or all of
// these.
func (env *Env) Checkpoint(records [][]byte, done func()) {
	if env.mayKeep() {
		env.log.Checkpoint(records, env.orHalt(done))
	}
}

func (env *Env) mayKeep() bool {
	if env.live && (env.log == nil || env.node.recovering) {
		panic("nodes: " + env.Name() + " keeps a record before its state is back: call Recover in Start, and Keep from ready on")
	}
	return env.live
}

func (env *Env) orHalt(done func()) func(error) {
	return func(err error) {
		if err != nil {
			env.Halt("disk: " + err.Error())
			return
		}
		done()
	}
}
