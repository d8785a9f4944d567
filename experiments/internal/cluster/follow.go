package cluster

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"nines/sim/words"
)

// A scheduler serves many, so it is asked ever more rarely.
const (
	pauseFirst = 3 * time.Second
	pauseMax   = 30 * time.Second
)

// patience is how long a state may last that often passes: a scheduler that does not answer,
// an image that cannot be pulled, a shard that NFS does not show yet.
const patience = 2 * time.Minute

// Refusal is the error of a sweep that the scheduler did not take.
type Refusal struct {
	Err     error
	Nothing bool // it is certain that this process has started no task
}

// Error returns what the scheduler said.
func (r *Refusal) Error() string { return r.Err.Error() }

// ErrNoMerge is among the errors of a Follow that was interrupted before it had submitted the merge.
var ErrNoMerge = errors.New("the merge is not submitted")

// follower sees a sweep through.
type follower struct {
	Scheduler
	Order

	needsMerge bool // no merge is queued behind all shards

	pause time.Duration
	told  map[string]bool // of failures
	line  string          // of progress, as it was last said
}

// Sleep waits, unless the context ends first.
func Sleep(ctx context.Context, d time.Duration) error {
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(d):
		return nil
	}
}

// Follow submits what is neither complete nor under way, and waits for the results. It
// submits nothing twice: a task that fails is an error, once all others have ended.
func Follow(ctx context.Context, s Scheduler, o Order) error {
	f := &follower{Scheduler: s, Order: o, told: make(map[string]bool)}
	// The queue comes first. A task that ends between the two is then seen in both, not in neither.
	tasks, err := f.Look(ctx)
	if err != nil {
		return &Refusal{err, true}
	}
	stock, err := f.Stock(ctx)
	if err != nil {
		return &Refusal{err, true}
	}
	if !stock.Merged {
		if err := f.finish(ctx, tasks, stock.Missing(f.Sweep.Shards)); err != nil {
			if ctx.Err() != nil && f.needsMerge {
				return errors.Join(err, ErrNoMerge)
			}
			return err
		}
	}
	return f.Fetch(ctx)
}

// finish gets the missing shards made, and then the merge.
func (f *follower) finish(ctx context.Context, tasks []Task, missing []int64) error {
	q := newQueue(tasks)
	absent := slices.DeleteFunc(slices.Clone(missing), func(i int64) bool { return q[i].State.isActive() })
	if complete := f.Sweep.Shards - int64(len(missing)); int64(len(absent)) < f.Sweep.Shards {
		f.Say("of %s, %d complete and %d under way", words.Count(f.Sweep.Shards, "shard"), complete, len(missing)-len(absent))
	}
	// A merge that is queued does not wait for shards that are added now.
	f.needsMerge = len(absent) > 0 || !q[merge].State.isActive()
	if len(absent) > 0 {
		if err := f.Submit(ctx, absent); err != nil {
			now, unknown := f.Look(ctx) // a job may be accepted although the answer was lost
			return &Refusal{err, unknown == nil && len(activeJobs(now)) == 0}
		}
		f.Say("submitted %s %s", words.Agree(len(absent), "shard", "shards"), Ranges(absent))
	}
	if f.needsMerge && f.Chains() && len(missing) > 0 {
		err := f.submitMerge(ctx)
		if _, refused := errors.AsType[*Refusal](err); refused && ctx.Err() == nil { // the shards may fill the user's share of the queue
			f.Say("%v\nit is submitted again when the shards are complete", err)
		} else if err != nil {
			return err
		}
	}
	if err := f.await(ctx, missing); err != nil {
		return err
	}
	if f.needsMerge {
		if err := f.retry(ctx, f.submitMerge, queueIsFull.MatchString); err != nil {
			return err
		}
	}
	return f.await(ctx, []int64{merge})
}

// queueIsFull matches the refusals of sbatch and kubectl that pass when other jobs end.
var queueIsFull = regexp.MustCompile(`SubmitJob|job submit limit|queue full|temporarily|exceeded quota`)

func (f *follower) submitMerge(ctx context.Context) error {
	tasks, err := f.look(ctx)
	if err != nil {
		return err
	}
	if err := f.Merge(ctx, activeJobs(tasks)); err != nil {
		return &Refusal{Err: fmt.Errorf("the merge was not submitted: %w", err)}
	}
	f.needsMerge = false
	return nil
}

// look asks until the scheduler answers.
func (f *follower) look(ctx context.Context) (tasks []Task, err error) {
	err = f.retry(ctx, func(ctx context.Context) (err error) {
		tasks, err = f.Look(ctx)
		return err
	}, func(string) bool { return true })
	return tasks, err
}

// retry repeats a call for a while, as long as its error is one that may pass.
func (f *follower) retry(ctx context.Context, call func(context.Context) error, mayPass func(message string) bool) error {
	for waited := time.Duration(0); ; waited += pauseMax {
		err := call(ctx)
		if err == nil || ctx.Err() != nil || waited >= patience || !mayPass(err.Error()) {
			return err
		}
		if waited == 0 {
			f.Say("retrying: %v", err)
		}
		if err := f.Sleep(ctx, pauseMax); err != nil {
			return err
		}
	}
}

// await waits until the shards are complete, or the merge, or until no task can bring that about.
func (f *follower) await(ctx context.Context, shards []int64) error {
	f.pause = pauseFirst
	for idle := time.Duration(0); len(shards) > 0; f.pause = min(pauseMax, 2*f.pause) {
		tasks, err := f.look(ctx)
		if err != nil {
			return err
		}
		q := newQueue(tasks)
		switch {
		case shards[0] == merge && q[merge].State == Waiting && f.Folder.IsMerged():
			return nil // an earlier merge has done it, or one that this scheduler does not see
		case q.has(shards, Waiting, Running):
			idle = 0
		case q.has(shards, Stuck) && idle < patience:
			idle += f.pause
		default:
			if shards, err = f.lacking(ctx, shards); err != nil || len(shards) == 0 {
				return err
			}
			if idle >= patience || !q.has(shards, Succeeded) {
				return f.failure(q, shards)
			}
			idle += f.pause
		}
		f.tell(q, shards)
		if err := f.Sleep(ctx, f.pause); err != nil {
			return err
		}
	}
	return nil
}

// has tells whether the task of one of the shards is in one of the states.
func (q queue) has(shards []int64, states ...State) bool {
	return slices.ContainsFunc(shards, func(i int64) bool { return slices.Contains(states, q[i].State) })
}

// lacking returns those of the shards that are not in the folder.
func (f *follower) lacking(ctx context.Context, shards []int64) ([]int64, error) {
	stock, err := f.Stock(ctx)
	if err != nil || stock.Merged {
		return nil, err
	}
	if shards[0] == merge {
		return shards, nil
	}
	return stock.Missing(f.Sweep.Shards), nil
}

// reportedMax is how many tasks are reported with their logs.
const reportedMax = 3

// tell says what has changed.
func (f *follower) tell(q queue, shards []int64) {
	var count [Running + 1]int64
	var reasons []string
	for _, i := range shards {
		t := q.task(i)
		count[t.State]++
		if t.State.isActive() && t.Reason != "" && len(reasons) < reportedMax {
			reasons = words.Once(reasons, t.Reason)
		}
		if t.State == Failed && !f.told[t.String()] && len(f.told) < reportedMax {
			f.told[t.String()] = true
			f.Say("%s\nwaiting for the other shards", f.report(t))
		}
	}
	waiting := count[Waiting] + count[Stuck]
	line := fmt.Sprintf("%d of %s ended, %d running, %d waiting", f.Sweep.Shards-count[Running]-waiting, words.Count(f.Sweep.Shards, "shard"), count[Running], waiting)
	switch {
	case shards[0] == merge && waiting > 0:
		line = "the merge is waiting"
	case shards[0] == merge:
		line = "merging"
	}
	if len(reasons) > 0 {
		line += " (" + strings.Join(reasons, "; ") + ")"
	}
	if line != f.line {
		f.line = line
		f.Say("%s", line)
	}
}

// failure is the error about shards that no task will complete.
func (f *follower) failure(q queue, shards []int64) error {
	var lines []string
	if shards[0] != merge {
		lines = append(lines, fmt.Sprintf("%d of %s %s not complete: %s", len(shards), words.Count(f.Sweep.Shards, "shard"), words.Agree(len(shards), "is", "are"), Ranges(shards)))
	}
	for _, i := range shards[:min(len(shards), reportedMax)] {
		lines = append(lines, f.report(q.task(i)))
	}
	return errors.New(strings.Join(lines, "\n"))
}

// report says what became of a task that has left no result.
func (f *follower) report(t Task) string {
	text := fmt.Sprintf("%v failed (%s)", t, t.Reason)
	switch t.State {
	case Stuck:
		return fmt.Sprintf("%v cannot start, and is still queued (%s)", t, t.Reason)
	case Succeeded:
		text = fmt.Sprintf("%v succeeded, but its folder is missing: do all machines share the same folder?", t)
	case Gone:
		text = fmt.Sprintf("%v is not in the queue any more: it was cancelled, or it failed a while ago", t)
	}
	if log := f.Log(t); log != "" {
		text += "\n  " + strings.ReplaceAll(log, "\n", "\n  ")
	}
	return text
}
