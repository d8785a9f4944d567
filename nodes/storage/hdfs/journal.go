package hdfs

import (
	"cmp"
	"fmt"
	"slices"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/consensus/host"
	"nines/sim"
)

// segment is a part of the edit log, as one journal has it.
type segment struct {
	first uint64 // txid
	epoch uint64 // in which it was written or recovered
	edits []edit
}

func (s *segment) end() uint64 { return s.edits[len(s.edits)-1].txid + 1 }

// What a NameNode asks a journal.
type (
	getEpoch struct{ tcp }
	getEdits struct{ tcp }
	newEpoch struct {
		tcp
		epoch uint64
	}
	// writeEdits appends to a segment. If the edits begin with it, they replace it.
	writeEdits struct {
		tcp
		segment
	}
)

func (w writeEdits) Size() int64 { return nodes.WireSize(2 + 6*int64(len(w.edits))) }
func (w writeEdits) Details() string {
	return fmt.Sprintf("epoch %d, up to txid %d", w.epoch, w.end()-1)
}

func (w writeEdits) Fold(d *sim.Digest) {
	d.Word(w.epoch)
	d.Word(w.end())
}

type journalAck struct {
	tcp
	ok       bool
	promised uint64
	segments []segment // for newEpoch and getEdits
}

func (a journalAck) Fold(d *sim.Digest) { d.Word(a.promised) }

// journal keeps the edit log on its disk: a JournalNode, or the only NameNode.
type journal struct {
	cluster *Cluster
	env     *nodes.Env
	// promised is the highest epoch that the journal has seen. It never falls, and is on the disk
	// before any acknowledgement that relies on it. Each epoch is promised at most once, and writes
	// of lower ones are refused. So at most one writer has a majority. Failover.NoEpochs switches
	// these checks off.
	promised uint64
	segments []segment // by their first txid; there may be gaps
	staged   []edit    // of a write whose last record has not been replayed
}

func (j *journal) Start(env *nodes.Env) {
	j.env = env
	if env.Disk().Wipes() > 0 { // it has forgotten its promises
		env.Halt("the edit log is not formatted")
		return
	}
	env.Recover(j.replay, func() { j.cluster.watchJournal(j) })
}

func (j *journal) Receive(env *nodes.Env, _ nodes.ID, m nodes.Message) {
	request := env.Request()
	unchecked := j.cluster.options.Failover.NoEpochs
	switch m := m.(type) {
	case getEpoch:
		env.Reply(journalAck{ok: true, promised: j.promised})
	case getEdits:
		env.Reply(journalAck{ok: true, segments: slices.Clone(j.segments)})
	case newEpoch:
		if m.epoch <= j.promised && !unchecked {
			env.Reply(journalAck{})
			return
		}
		j.promised = max(j.promised, m.epoch)
		ack := journalAck{ok: true, segments: slices.Clone(j.segments)}
		j.keep(segment{epoch: m.epoch}, func() { request.Reply(env, ack) })
	case writeEdits:
		if m.epoch < j.promised && !unchecked || !j.apply(m.segment) {
			env.Reply(journalAck{})
			return
		}
		j.promised = max(j.promised, m.epoch)
		j.keep(m.segment, func() { request.Reply(env, journalAck{ok: true}) })
	}
}

// apply takes edits into a segment, unless they would leave a hole. Only the epoch that has written
// a segment may append to it.
func (j *journal) apply(s segment) bool {
	i, found := slices.BinarySearchFunc(j.segments, s.first, func(have segment, first uint64) int { return cmp.Compare(have.first, first) })
	switch s.edits = slices.Clip(s.edits); {
	case s.edits[0].txid == s.first && found:
		j.segments[i] = s
	case s.edits[0].txid == s.first:
		j.segments = slices.Insert(j.segments, i, s)
	case !found || j.segments[i].end() != s.edits[0].txid:
		return false
	case j.segments[i].epoch != s.epoch && !j.cluster.options.Failover.NoEpochs:
		return false
	default:
		j.segments[i].edits = append(j.segments[i].edits, s.edits...)
	}
	return true
}

// editsPerRecord keeps a record below the limit of the disk's log.
const editsPerRecord = 500

// keep writes a promise, and any edits, to the disk. A write of several records counts only
// if the last one is there.
func (j *journal) keep(s segment, done func()) {
	for from := 0; ; from += editsPerRecord {
		edits := s.edits[from:min(from+editsPerRecord, len(s.edits))]
		record := host.Encode(nil, s.epoch, s.first, uint64(from), uint64(len(s.edits)))
		for _, e := range edits {
			record = host.Encode(record, e.txid, uint64(e.change), uint64(e.operation), e.key, e.number, uint64(e.index), uint64(e.stamp), uint64(e.value))
		}
		if from+len(edits) == len(s.edits) {
			j.env.Keep(record, done)
			return
		}
		j.env.Keep(record, func() {})
	}
}

func (j *journal) replay(record []byte) {
	d := host.Decoder(record)
	next := d.Number
	s := segment{epoch: next(), first: next()}
	from, total := next(), next()
	if j.promised = max(j.promised, s.epoch); from == 0 {
		j.staged = nil
	}
	for len(d) > 0 {
		j.staged = append(j.staged, edit{next(), change(next()), ask.ID(next()), next(), next(), int64(next()), uint32(next()), ask.Value(next())})
	}
	if s.edits = j.staged; total > 0 && uint64(len(s.edits)) == total {
		j.apply(s)
	}
}

func segmentsOf(acks []journalAck) (journals [][]segment) {
	for _, a := range acks {
		journals = append(journals, a.segments)
	}
	return journals
}

// recoverLog returns the log of which a majority of the journals have shown their segments. Of each
// segment the one of the highest epoch counts, and among those the longest. The epoch comes first,
// because a longer segment of an earlier epoch has edits that a recovery has already dropped.
func recoverLog(journals [][]segment) (log []segment) {
	best := make(map[uint64]segment)
	for _, segments := range journals {
		for _, s := range segments {
			if old, seen := best[s.first]; !seen || cmp.Or(cmp.Compare(s.epoch, old.epoch), cmp.Compare(s.end(), old.end())) > 0 {
				best[s.first] = s
			}
		}
	}
	for s, more := best[1]; more; s, more = best[s.end()] {
		log = append(log, s)
	}
	return log
}
