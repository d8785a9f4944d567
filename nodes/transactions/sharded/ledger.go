package sharded

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/sim"
)

// The events that coordinators tell of.
var (
	Aborted    = &nodes.Event{Name: "abort", Unit: "aborted transactions", Frequent: true, Doc: "coordinators aborted transactions that had not requested a rollback"}
	Deadlocked = &nodes.Event{Name: "deadlock", Unit: "deadlocks", Frequent: true, Doc: "transactions waited for each other's locks, and the youngest was aborted"}
)

// Ledger sees all machines of a store, in true time, and outlives their crashes. No machine
// reads it. Its lists are in the order of their beginnings, unless they say otherwise.
type Ledger struct {
	Ends      []End   // of transactions
	Doubts    []Doubt // of each shard, from its yes until it hears the outcome
	Waits     []Spell // of statements for locks
	Decisions []Spell // of two-phase commits, from the first prepare until the decision is durable; in the order of their ends
	Rounds    []Spell // the same until all shards have acknowledged it, if the coordinator lived that long
	Work      []Work  // of shards
	Writes    []Write // kept only if it is not nil
	Forced    int64   // records of transactions that were forced to a log

	// Split tells of the first transaction that was committed and aborted too; it is empty if there is none.
	Split string

	// Led is called when a machine of a coordinator begins or ceases to serve, but not at a crash. It may be nil.
	Led func(coordinator int64, machine nodes.ID, leads bool)

	now     func() sim.Time
	fates   map[id]*fate
	doubts  map[branchID]openDoubt // those that are not over
	heard   map[branchID]uint64    // the term in which a shard heard the outcome
	waiting map[int]nodes.ID       // the machine of each wait that is not over
	lockers map[uint64]id          // the latest of each key; nil unless somebody watches
}

// Spell is a stretch of time. To is sim.Never while it lasts.
type Spell struct{ From, To sim.Time }

// End is how a transaction ended.
type End struct {
	At    sim.Time
	Cause Cause // NoCause: it committed
}

// Doubt is the time in which a shard could neither commit nor abort a transaction.
type Doubt struct {
	Spell
	Operation          ask.ID
	Shard, Coordinator int64
}

// Work is a statement that arrived at a shard.
type Work struct {
	At          sim.Time
	Shard, Keys int32
}

// branchID is a transaction at a shard.
type branchID struct {
	id
	shard int64
}

// openDoubt is a place in Ledger.Doubts, and the latest term of the shard that has the doubt.
type openDoubt struct {
	place int
	term  uint64
}

// party is a shard, counted from 1, or the coordinator. The zero party is nobody.
type party int64

const itsCoordinator party = -1

func (p party) String() string {
	if p == itsCoordinator {
		return "its coordinator"
	}
	return fmt.Sprint("shard ", int64(p))
}

// fate is what is known of a transaction that came to a vote or was aborted.
type fate struct {
	committer, aborter party   // the first of each
	committed          []int64 // shards
	writes             []int   // in Ledger.Writes
	ended              bool
}

// NewLedger returns an empty ledger. now tells the true time.
func NewLedger(now func() sim.Time) *Ledger {
	return &Ledger{now: now, fates: make(map[id]*fate), doubts: make(map[branchID]openDoubt), heard: make(map[branchID]uint64), waiting: make(map[int]nodes.ID)}
}

// Closed returns what the ledger has when the run is over. It does not keep the world alive.
func (l *Ledger) Closed() *Ledger {
	return &Ledger{Ends: l.Ends, Doubts: l.Doubts, Waits: l.Waits, Decisions: l.Decisions, Rounds: l.Rounds, Work: l.Work, Writes: l.Writes, Forced: l.Forced, Split: l.Split}
}

// Crashed ends the waits at a machine.
func (l *Ledger) Crashed(machine nodes.ID) {
	for _, wait := range slices.Sorted(maps.Keys(l.waiting)) {
		if l.waiting[wait] == machine {
			l.waited(wait)
		}
	}
}

// Waiting returns how many statements wait for a lock.
func (l *Ledger) Waiting() int64 { return int64(len(l.waiting)) }

func (l *Ledger) served(shard, keys int64) {
	l.Work = append(l.Work, Work{l.now(), int32(shard), int32(keys)})
}

func (l *Ledger) waits(machine nodes.ID) int {
	l.waiting[len(l.Waits)] = machine
	l.Waits = append(l.Waits, Spell{l.now(), sim.Never})
	return len(l.Waits) - 1
}

func (l *Ledger) waited(wait int) {
	l.Waits[wait].To = l.now()
	delete(l.waiting, wait)
}

func (l *Ledger) fate(t id) *fate {
	f := l.fates[t]
	if f == nil {
		f = new(fate)
		l.fates[t] = f
	}
	return f
}

// ended notes what a client is told.
func (l *Ledger) ended(t id, why Cause) {
	if why == NoCause || !l.fate(t).ended {
		l.Ends = append(l.Ends, End{l.now(), why})
	}
	if why != NoCause {
		l.fate(t).ended = true
		l.noteOutcome(t, itsCoordinator, false)
	}
}

// presumed counts an abort that a shard carries out, if no coordinator has told a client of it.
func (l *Ledger) presumed(t id) {
	if f := l.fate(t); !f.ended {
		f.ended, l.Ends = true, append(l.Ends, End{l.now(), Presumed})
	}
}

func (l *Ledger) decided(t id, prepared sim.Time) {
	l.Decisions = append(l.Decisions, Spell{prepared, l.now()})
	l.noteOutcome(t, itsCoordinator, true)
}

// prepared notes that a shard has voted yes, or has found that in its log. A leader that was paused
// may do so long after its successor has heard the outcome.
func (l *Ledger) prepared(t id, s *shard) {
	at := branchID{t, s.number}
	if d, doubts := l.doubts[at]; doubts {
		l.doubts[at] = openDoubt{d.place, max(d.term, s.term())}
	} else if l.heard[at] <= s.term() {
		l.doubts[at] = openDoubt{len(l.Doubts), s.term()}
		l.Doubts = append(l.Doubts, Doubt{Spell{l.now(), sim.Never}, t.operation, s.number, t.coordinator})
	}
}

// recovered ends the doubts that a shard has lost with its disk.
func (l *Ledger) recovered(s *shard) {
	for _, at := range slices.SortedFunc(maps.Keys(l.doubts), func(a, b branchID) int { return cmp.Compare(l.doubts[a].place, l.doubts[b].place) }) {
		if at.shard == s.number && s.branches[at.id] == nil {
			l.resolve(at)
		}
	}
}

func (l *Ledger) resolve(at branchID) {
	if d, doubts := l.doubts[at]; doubts {
		l.Doubts[d.place].To = l.now()
		delete(l.doubts, at)
	}
}

// outcome notes that a shard commits, aborts or votes no. A leader that was replaced ends no doubt of its successor.
func (l *Ledger) outcome(t id, s *shard, commits bool) {
	f, shard := l.fate(t), s.number
	if b := s.branches[t]; b != nil && b.state >= prepared && s.term() >= l.doubts[branchID{t, shard}].term {
		l.resolve(branchID{t, shard})
		l.heard[branchID{t, shard}] = max(l.heard[branchID{t, shard}], s.term())
	}
	if commits {
		f.committed = append(f.committed, shard)
	}
	l.noteOutcome(t, party(shard+1), commits)
}

func (l *Ledger) noteOutcome(t id, who party, commits bool) {
	f := l.fate(t)
	if commits && f.committer == 0 {
		f.committer = who
	} else if !commits && f.aborter == 0 {
		f.aborter = who
	}
	if f.committer != 0 && f.aborter != 0 {
		l.split(fmt.Sprintf("%v committed %v, and %v aborted it", f.committer, t, f.aborter))
	}
}

// forgotten notes that a coordinator takes a commit for complete at the shards that voted yes.
func (l *Ledger) forgotten(t id, prepared sim.Time, shards []int64) {
	if prepared != 0 {
		l.Rounds = append(l.Rounds, Spell{prepared, l.now()})
	}
	for _, shard := range shards {
		if !slices.Contains(l.fate(t).committed, shard) {
			l.split(fmt.Sprintf("%v committed, but shard %d, which had voted yes, lost it", t, shard+1))
		}
	}
}

func (l *Ledger) split(how string) {
	l.Split = cmp.Or(l.Split, how)
}
