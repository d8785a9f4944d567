package lent

import (
	"slices"
	"time"

	"nines/nodes"
	"nines/sim/deque"
	"nines/sim/dist"
)

// repairQueue has the broker's repairs. A crash forgets them, and the next check finds them again.
type repairQueue struct {
	queues  []deque.Deque[*job] // by rank; a job that has moved up leaves an entry behind
	running []*job
	pending int64  // jobs that wait or run, without those that are stalled
	parked  []*job // have stalled since a device last came
}

// job is the repair of one file, from the check until enough pieces count. A file has at most one
// job, so no two repairs write the same index.
type job struct {
	*file
	pause   time.Duration // before the last try
	queued  bool
	stalled bool  // no device can take a piece
	parked  bool  // it is in repairQueue.parked
	rank    int64 // the pieces that counted when it was queued
}

// pauseMax bounds the time between two tries.
const pauseMax = time.Hour

func (b *broker) startRepairs() {
	b.queues = make([]deque.Deque[*job], b.code.pieces+1)
	for _, f := range b.catalog.all() {
		f.job = nil
	}
	every := b.options.Repair.Every
	if every == 0 {
		b.checkAll()
		return
	}
	var timer *nodes.Timer
	timer = b.env.NewTimer("check", func() {
		b.catalog.checked = b.env.Monotonic()
		timer.Reset(every)
		b.checkAll()
	})
	timer.Reset(b.catalog.checked.Add(every).Sub(b.env.Monotonic()))
}

// Crashed tells the observer that the files under repair are no longer in the broker's memory.
func (b *broker) Crashed() {
	for _, j := range b.running {
		b.observer.hold(j.file, false)
	}
}

func (b *broker) checkAll() {
	for _, f := range b.catalog.all() {
		b.check(f)
	}
}

// changed checks the files of some pieces, unless checks are periodic.
func (b *broker) changed(pieces ...*piece) {
	if b.options.Repair.Every == 0 {
		for _, p := range pieces {
			b.check(p.file)
		}
	}
}

func (b *broker) check(f *file) {
	if j := f.job; j != nil && j.queued && f.counted < j.rank {
		b.enqueue(j)
	} else if j != nil {
		b.resume(j)
	}
	if f.job != nil || !b.repairable(f) {
		return
	}
	var delay time.Duration
	if d := b.options.Repair.Delay; d != nil {
		draws := b.env.Draw("repair delay")
		delay = dist.Delay(d, &draws)
	}
	f.job = &job{file: f}
	b.pending++
	b.schedule(f.job, delay)
}

// repairable tells whether a file needs a repair, and enough of its holders are there for one.
func (b *broker) repairable(f *file) bool {
	needsRepair := !f.retired && f.counted < b.options.Repair.Below
	return needsRepair && f.counted >= b.options.Needed && len(f.places(b.present)) >= b.code.needed
}

func (b *broker) schedule(j *job, after time.Duration) {
	b.env.After(after, func() {
		b.enqueue(j)
		b.dispatch()
	})
}

func (b *broker) enqueue(j *job) {
	j.queued, j.rank = true, j.counted
	b.queues[j.rank].Push(j)
}

// dispatch begins repairs, those with the fewest pieces first.
func (b *broker) dispatch() {
	for i := range b.queues {
		for q := &b.queues[i]; q.Len() > 0 && int64(len(b.running)) < b.options.Repair.Parallel; {
			switch j := q.Pop(); {
			case !j.queued || j.rank != int64(i):
			case j.counted > j.rank: // a holder has returned
				b.enqueue(j)
			default:
				j.queued = false
				b.repair(j)
			}
		}
	}
}

// conclude ends a job, or tries again after a pause that doubles.
func (b *broker) conclude(j *job) {
	if b.repairable(j.file) {
		j.pause = min(max(b.options.Timeout, 2*j.pause), pauseMax)
		b.schedule(j, j.pause)
		return
	}
	j.file.job = nil
	b.pending--
}

// stall sets a job aside until its file changes, or a device comes.
func (b *broker) stall(j *job) {
	j.stalled = true
	b.pending--
	if !j.parked {
		j.parked, b.parked = true, append(b.parked, j)
	}
}

func (b *broker) resume(j *job) {
	if j.stalled {
		j.stalled = false
		b.pending++
		b.schedule(j, 0)
	}
}

func (b *broker) resumeAll() {
	for _, j := range b.parked {
		j.parked = false
		b.resume(j)
	}
	b.parked = nil
}

// hasRoom tells whether the broker believes that a member can take a piece.
func (b *broker) hasRoom(m *member) bool { return b.present(m) && !m.full }

// vacancies returns the pieces of a file that do not count, and members to take them. There are
// spares, in case one has just gone.
func (b *broker) vacancies(f *file) (indexes []int, targets []place) {
	var taken []*member
	var absent []int // they come last, because they may return
	for i, p := range f.pieces {
		switch {
		case p == nil:
			indexes = append(indexes, i)
		case p.holder.writtenOff:
			absent = append(absent, i)
		default:
			taken = append(taken, p.holder)
		}
	}
	indexes = append(indexes, absent...)
	draws := b.env.Draw("placement")
	return indexes, b.catalog.choose(&draws, 2*len(indexes)+2, taken, b.hasRoom)
}

// repair reads a file and writes the pieces that do not count. It reads nothing unless there is
// somebody to write to, and a database to note that in.
func (b *broker) repair(j *job) {
	if !b.repairable(j.file) || b.env.Disk().Dead() {
		b.conclude(j)
		return
	}
	if _, targets := b.vacancies(j.file); targets == nil {
		b.stall(j)
		return
	}
	b.running = append(b.running, j)
	b.observer.hold(j.file, true)
	t := &task{Cluster: b.Cluster, env: b.env, repair: true}
	sources, draws := j.places(b.present), b.env.Draw("sources")
	for i := range sources {
		other := draws.Below(uint64(i + 1))
		sources[i], sources[other] = sources[other], sources[i]
	}
	checked := func(at place, good bool) {
		if p := j.pieces[at.index]; p != nil && p.ticket == at.ticket {
			b.assess(p, good, true)
		}
	}
	t.download(j.hashes, sources, checked, func(whole content, ok bool) {
		if !ok || j.retired {
			b.finish(j, nil)
			return
		}
		indexes, targets := b.vacancies(j.file)
		t.upload(b.code.encode(whole), indexes, targets, 0, func(stored []place) { b.finish(j, stored) })
	})
}

// finish lists the pieces that a repair has stored. If the file was replaced or deleted meanwhile,
// it discards them instead, so a repair never brings an old version back.
func (b *broker) finish(j *job, stored []place) {
	for _, at := range stored {
		if j.retired {
			b.catalog.discard(at)
		} else {
			b.catalog.list(j.file, at)
		}
	}
	if stored != nil && !j.retired {
		b.env.Tell(Repaired, int64(len(stored)))
	}
	b.running = slices.DeleteFunc(b.running, func(other *job) bool { return other == j })
	b.observer.hold(j.file, false)
	b.conclude(j)
	b.dispatch()
}
