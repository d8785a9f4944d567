package log

import (
	"nines/nodes/ask"
	"nines/sim"
)

// These are the parts of the ledger that groups write.

func (l *Ledger) reader(group int64, f *partitionState) *Reader {
	return &l.Books[f.partition].Readers[group]
}

// pass notes that a group will never come back to the records between two offsets.
func (l *Ledger) pass(group, partition, from, to int64, expired bool) {
	b := &l.Books[partition]
	r := &b.Readers[group]
	for i := max(from, r.passed); i < min(to, int64(len(b.Log))); i++ {
		if f := &b.Log[i].Fates[group]; f.Left == sim.Never {
			f.Left, f.Expired, r.Progressed = l.now(), expired, l.now()
		}
		if i == r.passed {
			r.passed++
		}
	}
}

func (l *Ledger) kept(group int64, offsets []offset) {
	for _, o := range offsets {
		r := &l.Books[o.partition].Readers[group]
		if r.committed = o.offset; r.owner == nil {
			l.pass(group, o.partition, 0, r.committed, false)
		}
	}
}

func (l *Ledger) assigned(group int64, f *partitionState) {
	r := l.reader(group, f)
	r.owner, r.Assigned, r.Fetched = f, [2]sim.Time{r.Assigned[1], l.now()}, 0
}

func (l *Ledger) revoked(group int64, f *partitionState) {
	if r := l.reader(group, f); r.owner == f {
		r.owner, r.Fetched = nil, 0
		l.pass(group, f.partition, 0, r.committed, false)
	}
}

// fetched notes that a consumer has asked for one offset, and has got records from another.
func (l *Ledger) fetched(group int64, f *partitionState, asked, got int64) {
	if r := l.reader(group, f); r.owner == f {
		if r.Fetched = f.fetched.offset; f.buffer.Len() <= f.fetched.offset-got { // it holds no earlier ones
			l.pass(group, f.partition, 0, min(asked, got), false)
		}
		l.pass(group, f.partition, asked, got, true)
	}
}

// began returns the number of a delivery of the partition's first record, and the cause of its publication.
func (l *Ledger) began(group int64, f *partitionState) (delivery int64, cause sim.Cause) {
	e, r := l.entry(f.buffer.First().record, f.partition), l.reader(group, f)
	fate := &e.Fates[group]
	fate.Deliveries++
	fate.Open++
	r.Open++
	r.Active, l.settled = l.now(), min(l.settled, e.number)
	return fate.Deliveries - 1, e.cause
}

// ended notes the outcome of a delivery. One that certainly had no effect does not count.
func (l *Ledger) ended(group int64, f *partitionState, delivery int64, outcome ask.Outcome, last bool) {
	e, r := l.entry(f.buffer.First().record, f.partition), l.reader(group, f)
	fate := &e.Fates[group]
	fate.Open--
	r.Open--
	if r.Active = l.now(); outcome == ask.Fail && fate.Deliveries == delivery+1 {
		fate.Deliveries--
	}
	if outcome == ask.OK && fate.Handled == sim.Never {
		e.Overtaken = e.Overtaken || e.sequence < r.sequences[e.producer]
		fate.Handled, r.sequences[e.producer] = l.now(), max(r.sequences[e.producer], e.sequence)
	}
	if (outcome == ask.OK || last) && fate.Left == sim.Never {
		fate.Left, r.Progressed = l.now(), l.now()
	}
}
