package mapreduce

import (
	"time"

	"nines/nodes"
	"nines/nodes/storage/hdfs"
	"nines/sim/dist"
)

// Options describe a cluster and the job that it runs on each file. None has a default.
type Options struct {
	Dial func(*nodes.Env) *hdfs.Session

	Program *Program // nil: bytes are only counted, and nothing is computed
	Text    string   // of each file; its lines are sampled for ranges, and the observer judges by it
	Unasked bool     // the master runs one job on file 0 by itself

	ProgramSize         int64
	Reduces             int64             // 0: the maps write the output
	Shuffle, Output     int64             // millionths of the input, without a Program
	Skew                int64             // millionths of the shuffle that the first reduce gets beyond its share
	Copies              int64             // of the output
	Speed               int64             // bytes that a task computes on in a second
	MapTime, ReduceTime dist.Distribution // that an attempt computes besides

	Slots, ReduceSlots int64 // of each worker
	Locality           bool  // the master prefers workers near the data
	Delay              int64 // offers that a job declines at each level of locality
	SlowStart          int64 // millionths of the maps that are finished before reduces begin
	Fetches            int64 // that a reduce makes at a time
	Backups            Backups
	// Others is how long other users keep a slot for maps that no job takes; nil: it stays free.
	Others dist.Distribution

	Heartbeat time.Duration
	Expiry    time.Duration // a worker that is silent so long is lost
	Timeout   time.Duration // for a transfer from another worker, or a disk, that stands still
	Attempts  int64         // a task that fails so often ends its job
}

// Backups say when a task gets further attempts.
type Backups struct {
	Rule   Rule
	After  time.Duration // for which it must have run
	Copies int64         // backups of one task
	Most   int64         // tasks of a job and phase with backups at a time; 0: as in Hadoop
	Pause  time.Duration // after a backup that was ordered by Estimate
}

// Rule is how the master finds stragglers.
type Rule uint8

const (
	NoBackups Rule = iota
	Estimate       // the attempt that a new one would beat by most, judged by its progress
	Age            // all that have run for some time
)

const (
	million = 1_000_000
	whole   = 10_000 // the progress of an attempt that is finished
)

// What the machines tell of themselves.
var (
	WorkerLost = &nodes.Event{Name: "worker-lost", Noun: "lost worker",
		Doc: "the master declared a worker lost, because it stopped sending heartbeats, restarted, or had a failed disk"}
	Recomputed = &nodes.Event{Name: "map-lost", Unit: "lost map outputs", Frequent: true, Doc: "the output of finished map tasks was lost, so they had to run again"}
	BackedUp   = &nodes.Event{Name: "backup", Unit: "backup attempts", Frequent: true, Doc: "the master started speculative attempts of tasks that were still running"}
	TaskFailed = &nodes.Event{Name: "attempt-failed", Unit: "failed attempts", Frequent: true, Doc: "task attempts could not read their input, or could not write or deliver their output"}
	JobFailed  = &nodes.Event{Name: "job-failed", Noun: "failed job", Doc: "the master ended a job that could not finish, or whose client had given up"}

	// Events lists them.
	Events = []*nodes.Event{WorkerLost, Recomputed, BackedUp, TaskFailed, JobFailed}
)

// scaled returns so many millionths of an amount.
func scaled(amount, millionths int64) int64 {
	return amount/million*millionths + amount%million*millionths/million
}

// progress returns the part of a total that is done, from 0 to whole.
func progress[T ~int64](done, total T) int64 {
	switch {
	case done >= total:
		return whole
	case total > 1<<40:
		return int64(done / (total/whole + 1))
	}
	return int64(done * whole / total)
}
