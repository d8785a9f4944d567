package sharded

import (
	"slices"

	"nines/nodes/ask"
)

// lock is who may change a key. No statement takes it while it has another holder, or readers. A
// holder that was there before the readers cannot vote to write the key. So a key does not change
// between the vote of a transaction that has read it and that transaction's end.
type lock struct {
	key     uint64
	holder  *branch   // that has written or locked it
	readers []*branch // that have voted yes, and rely on its version
	queue   []*task   // first come, first served
}

func (s *shard) lock(key uint64) *lock {
	l := s.locks[key]
	if l == nil {
		l = &lock{key: key}
		s.locks[key] = l
	}
	return l
}

// blocks tells whether a statement must wait; l may be nil. A plain read waits only for a
// transaction that may have committed already. That is one which has voted to write the key, at a
// stamp that the read would see.
func (l *lock) blocks(t *task) bool {
	switch {
	case l == nil || l.holder != nil && l.holder == t.branch:
		return false
	case t.action == ask.Get:
		return l.promised(nil) && l.holder.at <= t.sees()
	}
	return l.holder != nil || len(l.readers) > 0
}

// promised tells whether another branch than b has voted to write the key; l may be nil.
func (l *lock) promised(b *branch) bool {
	heldByOther := l != nil && l.holder != nil && l.holder != b
	return heldByOther && l.holder.state != running && slices.Contains(l.holder.keys, l.key)
}

// share keeps writers from the keys that a branch has read.
func (s *shard) share(b *branch) {
	for _, key := range b.reads {
		l := s.lock(key)
		l.readers = append(l.readers, b)
	}
}

// wait puts a statement in the queue of a lock.
func (s *shard) wait(t *task, l *lock) {
	if s.LockTimeout == NoWait {
		s.fail(t, LockTimeout)
		return
	}
	if t.lock == nil {
		limit, why := s.patience(t.left), Timeout
		if s.LockTimeout > 0 && s.LockTimeout < limit {
			limit, why = s.LockTimeout, LockTimeout
		}
		t.wait, t.expiry = s.Ledger.waits(s.env.ID()), s.env.After(limit, func() { s.fail(t, why) })
		if t.action != ask.Get {
			t.search = s.env.After(s.DeadlockTimeout, func() { s.search(t) })
		}
		if t.branch != nil {
			t.branch.waiting = t
		}
		s.env.Log("%v waits for key %d", t.id, l.key)
	}
	t.leave()
	t.lock, l.queue = l, append(l.queue, t)
}

func (t *task) leave() {
	if l := t.lock; l != nil {
		l.queue = slices.DeleteFunc(l.queue, func(other *task) bool { return other == t })
	}
}

func (s *shard) stopWaiting(t *task) {
	if t.lock == nil {
		return
	}
	t.leave()
	t.lock = nil
	t.expiry.Stop()
	t.search.Stop()
	s.Ledger.waited(t.wait)
	if t.branch != nil {
		t.branch.waiting = nil
	}
}

// release forgets a branch, and lets those go on who waited for it.
func (s *shard) release(b *branch) {
	if s.branches[b.id] != b {
		return
	}
	b.idle.Stop()
	delete(s.branches, b.id)
	for _, key := range b.held {
		s.lock(key).holder = nil
	}
	for _, key := range b.reads {
		l := s.lock(key)
		l.readers = slices.DeleteFunc(l.readers, func(other *branch) bool { return other == b })
	}
	for _, key := range slices.Concat(b.held, b.reads) {
		s.wake(s.lock(key))
	}
}

// wake runs the statements of a queue that need not wait any more. One that fails frees other locks meanwhile.
func (s *shard) wake(l *lock) {
	for _, t := range slices.Clone(l.queue) {
		if t.lock == l && !l.blocks(t) {
			s.within(t.request.Cause(), func() { s.run(t) })
		}
	}
	unused := l.holder == nil && len(l.readers) == 0 && len(l.queue) == 0
	if unused && s.locks[l.key] == l {
		delete(s.locks, l.key)
	}
}
