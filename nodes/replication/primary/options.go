package primary

import (
	"fmt"
	"time"

	"nines/nodes"
	"nines/nodes/detection"
	"nines/sim"
	"nines/sim/dist"
)

// Ack says which backups must have a write on disk before its client is told.
type Ack uint8

const (
	// AckOne waits for one backup: semi-synchronous.
	AckOne Ack = iota
	// AckAll waits for all of them: synchronous. One that is down stops all.
	AckAll
	// AckNone waits for none: asynchronous. What was still to be shipped when
	// the primary dies is lost, though its clients were told.
	AckNone
)

// Hear says whom a candidate must have heard before it is promoted.
type Hear uint8

const (
	// HearQuorum needs a majority, so that no two win, and as many as it takes
	// to meet every write that was acknowledged.
	HearQuorum Hear = iota
	// HearReachable takes whoever answers in time: two sides of a cut will
	// each have a primary.
	HearReachable
	// HearNone asks nobody: whoever suspects is promoted.
	HearNone
)

// Defects are mistakes that protocols of this kind have made. They are here to
// be caught.
type Defects struct {
	VolatileVotes   bool // a vote is forgotten in a crash
	AnyBackup       bool // voters do not ask whether the candidate is as advanced as they are
	UncheckedEpochs bool // voters do not ask whether they have promised a later epoch

	VolatileIdentities bool // a new primary does not remember which operations are done
	EarlyComparison    bool // the primary compares when it is asked, and not when all writes before are done
}

// Options choose a member of the family. The zero value waits for one backup,
// never falls back, promotes with a quorum, and fences, but has no lease.
type Options struct {
	Ack      Ack
	Fallback time.Duration // go on without backups after waiting so long; 0 is never, MySQL's default is 10 s
	Hear     Hear
	Lease    time.Duration // serve only so long after a majority was heard; 0 is for ever
	Unfenced bool          // backups take what any primary ships, deposed or not
	ReadAny  bool          // backups answer reads from what they have
	Manual   bool          // nobody stands for election but the first member
	Defects  Defects

	// Reads is the level of reads that have none; 0 is what is committed, where ReadAny says.
	Reads Level
	// Arbiters are the members that vote and keep no data.
	Arbiters []nodes.ID
	// Votes makes a majority enough for HearQuorum, if it has at least so many members. It need
	// not meet every acknowledged write. 0: it must.
	Votes  int64
	Stages Stages
	// StepDown is how long a primary stays one without a majority, or without a Manager that decides; 0 is for ever.
	StepDown time.Duration
	Manager  *Manager  // nil: none
	LagLimit *LagLimit // nil: a backup is promoted however far it is behind
	Plan     *Plan     // nil: there are no switchovers

	Persistence  Persistence
	PersistEvery time.Duration // between two write-backs or snapshots; 0 is 1 s
	// SavePoints, if there are any, leave out each snapshot at whose time none of them is reached.
	SavePoints []SavePoint

	// Groups say who must have a write, in the place of Ack. It waits for each of them.
	Groups []Group
	// InSync makes a write wait also for each backup that was up to date within this time: the
	// in-sync set. 0 is none. Elections rely only on Ack or Groups.
	InSync time.Duration
	// Refuse fails a write at once while the in-sync set is too small to acknowledge it.
	Refuse bool
	// MinBackups fails a write at once unless so many backups have answered a heartbeat that
	// was sent within MaxLag, as in Redis. The write does not wait for them. 0 is none.
	MinBackups int64
	MaxLag     time.Duration // 0 is 10 s
	// Preferred members stand for election before the others; nil is all.
	Preferred []nodes.ID

	// Candidates are the members that may stand for election; nil is all. The others only vote.
	Candidates []nodes.ID

	// Elect returns a member's part in a lock that all members share, and calls changed with
	// a token other than 0 while the member holds it. Only the holder stands for election or
	// serves. nil: the failure detectors decide.
	Elect func(env *nodes.Env, changed func(token uint64)) Lock

	// Deduplicate is how many operations the store remembers, the latest to be done. A
	// further attempt of one of them has no effect, and the first one's answer; clients
	// must speak with Codec.Retryable. 0 is none: what a retry repeats is done twice. It
	// is enough if fewer operations are done from an operation's first attempt to the
	// arrival of its last, however late the network delivers that.
	Deduplicate int64

	Interval time.Duration // between heartbeats; 0 is 100 ms
	Patience time.Duration // of a candidate for votes, at least: it waits longer where answers do; 0 is IntervalDefault
	// Detector makes the failure detector of a backup, of a primary whose heartbeats
	// are sent at start and at whole intervals after it; nil is a time-out of four
	// intervals.
	Detector func(start sim.Time) detection.Detector

	// Lag is how long a write is kept by the primary before it is shipped, as
	// a busy or a batching shipper does; nil is no time.
	Lag dist.Distribution

	// Operator returns the machine that gets an Alarm while data is missing; nil is nobody.
	Operator func() nodes.ID
	// Founded tells whether the store has ever served, as the configuration of a new machine
	// says whether it founds a store or joins one. If it has, a primary without a log serves
	// nothing until a Restore. nil: it serves an empty store.
	Founded func() bool

	// Acts is called when a member has acted as the primary, by a heartbeat or an
	// answer to a client, and when it is deposed: whoever looks for two primaries
	// at one time must look then. It must not act on the world; it may be nil.
	Acts func()

	// Demotion is what becomes of the connections to a former primary.
	Demotion Demotion
}

// IntervalDefault is the time between heartbeats unless Options say otherwise.
const IntervalDefault = 100 * time.Millisecond

// timeoutIntervals is how many heartbeats the default detector does without.
const timeoutIntervals = 4

// orDefault fills in what the zero value stands for.
func (o Options) orDefault() Options {
	if o.Interval == 0 {
		o.Interval = IntervalDefault
	}
	if o.Patience == 0 {
		o.Patience = IntervalDefault
	}
	if o.PersistEvery == 0 {
		o.PersistEvery = time.Second
	}
	if o.MaxLag == 0 {
		o.MaxLag = 10 * time.Second
	}
	if o.Detector == nil {
		timeout := timeoutIntervals * o.Interval
		o.Detector = func(start sim.Time) detection.Detector { return detection.NewFixedTimeout(timeout, start) }
	}
	return o
}

// Validate returns what is wrong with the options, or nil.
func (o Options) Validate() error {
	for _, span := range []struct {
		name  string
		value time.Duration
	}{{"fallback", o.Fallback}, {"lease", o.Lease}, {"in-sync", o.InSync}, {"max-lag", o.MaxLag}, {"interval", o.Interval}, {"patience", o.Patience}} {
		if span.value < 0 {
			return fmt.Errorf("%s = %v is negative", span.name, span.value)
		}
	}
	if o.Plan != nil && o.Plan.Timeout <= 0 {
		return fmt.Errorf("invalid switchover timeout: %v", o.Plan.Timeout)
	}
	if o.Deduplicate < 0 {
		return fmt.Errorf("a memory of %d operations", o.Deduplicate)
	}
	if o.Lease > 0 && o.Hear != HearQuorum {
		return fmt.Errorf("a lease of %v cannot prevent a second primary unless a candidate needs the votes of a quorum", o.Lease)
	}
	return nil
}

// Acks returns how many backups of so many members a write waits for, apart from Groups.
func (o Options) Acks(members int64) int64 {
	members -= int64(len(o.Arbiters))
	switch {
	case o.Ack == AckNone || o.Groups != nil:
		return 0
	case o.Ack == AckAll:
		return members - 1
	}
	return min(1, members-1)
}

// Quorum returns how many members, itself included, a candidate must hear: a
// majority, and more than there are without a copy of an acknowledged write.
// Where nobody waits for copies there is no such number.
func (o Options) Quorum(members int64) int64 {
	majority := members/2 + 1
	if o.Votes > 0 {
		return max(majority, o.Votes)
	}
	if acks := o.Acks(members); acks > 0 {
		return max(majority, members-acks)
	}
	return majority
}
