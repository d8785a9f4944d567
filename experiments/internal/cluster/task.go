package cluster

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"time"
)

// Order is what any scheduler is asked for.
type Order struct {
	Sweep   Sweep
	Folder  Folder   // an absolute path on this machine
	Options []string // for sbatch or kubectl, an argument each
	Program string   // the path of the nines binary on the cluster; "" lets the scheduler choose
	Workers int64    // runs at a time in a task; 0 is one for each core that it has
	AtOnce  int64    // tasks at a time; 0 is no limit
	Strict  bool     // the merge judges with --strict

	Call  Caller
	Say   func(format string, args ...any)
	Sleep func(context.Context, time.Duration) error
}

// command returns the words that begin the command of a task.
func (o Order) command(program, folder string) []string {
	words := []string{program, "task", folder, "--sweep", o.Sweep.Name}
	if o.Strict {
		words = append(words, "--strict")
	}
	if o.Workers > 0 {
		words = append(words, "--workers", strconv.FormatInt(o.Workers, 10))
	}
	return words
}

// Scheduler is Slurm or Kubernetes.
type Scheduler interface {
	// Check refuses options that cannot work. It calls nothing.
	Check() error
	// Needs names the programs that it calls.
	Needs() []string
	// Describe returns the scripts or manifests for some shards and the merge.
	Describe(ctx context.Context, shards []int64) (string, error)
	// Submit starts a task for each of the shards.
	Submit(ctx context.Context, shards []int64) error
	// Merge starts the merge. If Chains, it waits for the given jobs. Otherwise there are none.
	Merge(ctx context.Context, after []string) error
	// Chains tells whether a job can wait for other jobs.
	Chains() bool
	// Look returns the tasks of the sweep that the scheduler still knows, older ones first.
	Look(ctx context.Context) ([]Task, error)
	// Log returns the end of what a task has printed, and where the rest is.
	Log(Task) string
	// Stock says what is complete.
	Stock(ctx context.Context) (Stock, error)
	// Fetch brings the merged results to this machine, unless they are here.
	Fetch(ctx context.Context) error
	// Cancel returns the command that ends all tasks of the sweep.
	Cancel() string
}

// State is what became of a task.
type State uint8

// A task that the scheduler does not know is Gone.
const (
	Gone State = iota
	Failed
	Succeeded
	Stuck // it waits for somebody to mend something
	Waiting
	Running
)

// isActive tells whether the task may still write something.
func (s State) isActive() bool { return s >= Stuck }

// merge stands for the merge among the numbers of shards.
const merge = 0

// Task is one attempt to make a shard, or the merge.
type Task struct {
	Shard  int64 // from 1; 0 is the merge
	Job    string
	State  State
	Reason string // why it waits or has failed, in the scheduler's words

	// On Kubernetes:
	pod, said   string
	scheduled   bool // its pod has a node, or may get one at any moment
	sidecarRuns bool // it has ended, and a sidecar keeps its pod running
}

// String names the task.
func (t Task) String() string {
	if t.Shard == merge {
		return "the merge"
	}
	return fmt.Sprintf("shard %d", t.Shard)
}

// queue has the task that counts for each shard: an active one, or else the latest.
type queue map[int64]Task

func newQueue(tasks []Task) queue {
	q := make(queue)
	for _, t := range tasks {
		if t.State.isActive() || !q[t.Shard].State.isActive() {
			q[t.Shard] = t
		}
	}
	return q
}

// task returns the task of a shard, which may be Gone.
func (q queue) task(shard int64) Task {
	t := q[shard]
	t.Shard = shard
	return t
}

// activeJobs returns the jobs that have an active task.
func activeJobs(tasks []Task) []string {
	jobs := make(map[string]bool)
	for _, t := range tasks {
		if t.State.isActive() {
			jobs[t.Job] = true
		}
	}
	return slices.Sorted(maps.Keys(jobs))
}
