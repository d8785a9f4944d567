package log

import (
	"slices"
	"sort"

	"nines/nodes"
	"nines/sim"
	"nines/sim/deque"
)

// leader is a replica for the time of one epoch in which it leads.
type leader struct {
	*replica
	begin int64 // where its epoch begins
	// stored is the end of the leader's own log, as far as that counts. Followers get nothing
	// beyond it, and the watermark never passes it.
	stored    int64
	retained  int64 // consumers get nothing before it
	checked   int64 // by the ledger
	followers []follower
	sequences map[uint64]int64 // the last of each idempotent producer

	// altering says that a request to change the in-sync set is open. There is at most one at a
	// time.
	altering bool
	// joining has the follower that the controller was asked to add. It counts for the watermark
	// from the request on, because the controller may add it and elect it before the leader hears
	// of that.
	joining set

	waiters deque.Deque[waiter]
	delayed []*delayedFetch
	groups  []*coordinator // of the partition with the offsets
}

// follower is what a leader knows of another replica.
type follower struct {
	incarnation sim.Time
	end         int64
	current     sim.Time // until then it counts as caught up
	asked       sim.Time // its last fetch
	leaderEnd   int64    // at that time
}

// waiter is told when the log is committed up to an offset, or that it may never be.
type waiter struct {
	offset int64
	done   func(problem)
}

// delayedFetch is a fetch that waits for records.
type delayedFetch struct {
	fetch
	request nodes.Request
	alarm   nodes.Alarm
}

func (r *replica) lead() {
	l := &leader{replica: r, begin: r.end(), stored: r.watermark, sequences: make(map[uint64]int64)}
	r.leader = l
	for i := range int64(len(r.Replicas[r.partition])) {
		f := follower{end: -1, leaderEnd: 1 << 62}
		if r.state.inSync.has(i) {
			f.current = r.env.Monotonic().Add(r.LagTime)
		}
		l.followers = append(l.followers, f)
	}
	if r.partition == r.Partitions() {
		l.load()
	} else if r.Idempotent {
		for i := range r.log {
			l.sequences[r.log[i].producer] = r.log[i].sequence
		}
	}
	r.Ledger.led(l)
	l.publish(nil)
}

func (l *leader) resign() {
	l.release(deposed)
	for _, p := range l.delayed {
		p.alarm.Stop()
		p.request.Reply(l.env, fetched{problem: notLeader})
	}
	for _, g := range l.groups {
		g.resign()
	}
}

// release gives up all who wait.
func (l *leader) release(why problem) {
	for l.waiters.Len() > 0 {
		l.waiters.Pop().done(why)
	}
}

func (l *leader) tooFew() bool { return l.state.inSync.size() < l.minInSync(l.partition) }

// changed hears of new metadata in the same epoch.
func (l *leader) changed(altered bool) {
	if altered {
		l.altering, l.joining = false, 0
	}
	if l.tooFew() {
		l.release(tooFewAfter)
	}
	l.advance()
}

// produce appends the records of a request that the log does not have yet. With idempotence, it
// skips the sequence numbers that it has seen, and refuses a request whose predecessor is missing.
// With AcksAll even a mere repetition waits for the watermark, because the first copy may not be
// committed yet.
func (l *leader) produce(m produce, reply func(problem)) {
	last := l.sequences[m.producer]
	switch {
	case l.Acks == AcksAll && l.tooFew():
		reply(tooFew)
		return
	case l.Idempotent && m.after > last:
		reply(outOfOrder)
		return
	}
	fresh := m.records
	for l.Idempotent && len(fresh) > 0 && fresh[0].sequence <= last {
		fresh = fresh[1:]
	}
	if l.Idempotent && len(fresh) > 0 {
		l.sequences[m.producer] = fresh[len(fresh)-1].sequence
	}
	if l.Acks == AcksAll {
		l.commit(fresh, reply)
		return
	}
	l.append(fresh)
	l.publish(func() { reply(noProblem) })
}

// commit appends records, and tells done when they and all before them are committed.
func (l *leader) commit(fresh records, done func(problem)) {
	l.append(fresh)
	l.waiters.Push(waiter{l.end(), done})
	l.publish(nil)
}

func (l *leader) append(fresh records) {
	if len(fresh) == 0 {
		return
	}
	from := l.end()
	l.log = append(l.log, fresh...)
	for i := from; i < l.end(); i++ {
		l.log[i].epoch, l.log[i].at = l.state.epoch, l.env.Now()
	}
	l.write(l.replica, from)
	l.Ledger.appended(l, from)
}

// publish lets the followers have the log as soon as it is stored. done may be nil.
func (l *leader) publish(done func()) {
	end := l.end()
	l.store(func() {
		if done != nil {
			done()
		}
		if l.leader == l {
			l.stored = end
			l.advance()
		}
	})
}

// advance moves the watermark to the least end of those in sync, and answers whom it can. It also
// waits for a follower that is about to join, because under load that one would never reach it.
//
// Every replica of the in-sync set has all records below the watermark, unless it has lost its page
// cache or its disk. That is why any of them may be elected. The watermark of a leader never falls,
// and stands still while fewer than MinInSync replicas are in sync.
func (l *leader) advance() {
	reached, now := l.stored, l.env.Monotonic()
	counted, live := l.state.inSync|l.joining, l.metadata.live(l.Replicas[l.partition])
	for i := range int64(len(l.followers)) {
		aboutToJoin := live.has(i) && now < l.followers[i].current
		if i != l.place && (counted.has(i) || aboutToJoin) {
			reached = min(reached, l.followers[i].end)
		}
	}
	if reached > l.watermark && !l.tooFew() {
		l.Ledger.committed(l, reached)
		l.watermark = reached
	}
	for l.waiters.Len() > 0 && l.waiters.First().offset <= l.watermark {
		l.waiters.Pop().done(noProblem)
	}
	l.delayed = slices.DeleteFunc(l.delayed, func(p *delayedFetch) bool {
		due := p.from.offset < l.visible(p.fetch)
		if due {
			p.alarm.Stop()
			l.serve(p)
		}
		return due
	})
}

// visible returns how far somebody may read. Consumers get only committed records.
func (l *leader) visible(m fetch) int64 {
	if m.replica == nobody {
		return l.watermark
	}
	return l.stored
}

// fetch answers at once if there are records, or if the asker's log is no prefix of this one. Only
// one leader appends in an epoch, so two logs with the same epoch at an offset are equal up to
// there.
func (l *leader) fetch(r nodes.Request, m fetch) {
	if m.from.epoch > l.state.epoch || m.replica != nobody && m.epoch != l.state.epoch {
		r.Reply(l.env, fetched{problem: notLeader})
		return
	}
	if m.from.offset > l.end() || l.log.position(m.from.offset) != m.from {
		r.Reply(l.env, fetched{problem: diverged, from: l.match(m.from)})
		return
	}
	if m.replica != nobody {
		l.heard(m)
	}
	p := &delayedFetch{fetch: m, request: r}
	if m.from.offset < l.visible(m) {
		l.serve(p)
		return
	}
	l.delayed = append(l.delayed, p)
	p.alarm = l.env.After(fetchWait, func() {
		l.delayed = slices.DeleteFunc(l.delayed, func(other *delayedFetch) bool { return other == p })
		l.serve(p)
	})
}

// match returns up to where another log can be the same as this one.
func (l *leader) match(other position) position {
	return l.log.position(min(other.offset, l.log.endOf(other.epoch).offset))
}

func (l *leader) serve(p *delayedFetch) {
	from := p.from.offset
	if p.replica == nobody {
		if l.expire(); p.adrift || p.latest && from < l.retained {
			from = l.watermark
		}
		from = max(from, l.retained)
	}
	to := max(from, min(l.visible(p.fetch), from+batchMax))
	p.request.Reply(l.env, fetched{from: l.log.position(from), watermark: l.watermark, records: l.log[from:to:to]})
}

// expire drops the committed records that are older than the retention.
func (l *leader) expire() {
	kept, now := l.log[l.retained:l.watermark], l.env.Now()
	if len(kept) > 0 && now.Sub(kept[0].at) > l.Retention {
		l.retained += int64(sort.Search(len(kept), func(i int) bool { return now.Sub(kept[i].at) <= l.Retention }))
	}
}

// heard notes what a follower has. It was caught up when the leader had no more than that. It may
// join when it has all that is committed, in this epoch or an earlier one. A new leader's watermark
// may lag behind what its predecessor committed, so the follower must also have reached the
// beginning of the epoch. The caller must have checked that the follower's log is a prefix of this
// one.
func (l *leader) heard(m fetch) {
	f, now := &l.followers[m.replica], l.env.Monotonic()
	if m.incarnation < f.incarnation { // a late message of a process whose log may be gone
		return
	}
	if f.incarnation = m.incarnation; m.from.offset >= l.stored {
		f.current = now.Add(l.LagTime)
	} else if m.from.offset >= f.leaderEnd {
		f.current = max(f.current, f.asked.Add(l.LagTime))
	}
	f.end, f.asked, f.leaderEnd = m.from.offset, now, l.stored
	admitted := l.metadata.brokers[l.Replicas[l.partition][m.replica]] == registration{incarnation: m.incarnation}
	mayJoin := admitted && f.end >= max(l.watermark, l.begin)
	if mayJoin && !l.altering && !l.state.inSync.has(m.replica) {
		l.joining = only(m.replica)
		l.alter(alterPartition{l.partition, l.state.version, l.state.inSync | l.joining, m.incarnation})
	}
	l.advance()
}

// shrink asks the controller to remove the followers that lag. They count until it has. A leader
// that left one out on its own could commit a record which the next leader lacks.
func (l *leader) shrink() {
	inSync := l.state.inSync
	for i, f := range l.followers {
		if int64(i) != l.place && f.end < l.stored && l.env.Monotonic() > f.current {
			inSync &^= only(int64(i))
		}
	}
	if inSync != l.state.inSync && !l.altering {
		l.alter(alterPartition{partition: l.partition, version: l.state.version, inSync: inSync})
	}
	l.advance()
}

// alter asks until the state of the partition changes.
func (l *leader) alter(m alterPartition) {
	l.altering = true
	l.askController(m, func(bool) {
		l.env.After(min(backoff(2), l.Heartbeat), func() {
			if l.leader == l && l.state.version == m.version {
				l.alter(m)
			}
		})
	})
}
