package cluster

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
)

// moment is what a scheduler and a folder show until somebody sleeps.
type moment struct {
	queue    string // as squeue prints it, with spaces between the lines; "!" is no answer
	complete string
	merged   bool
	refusal  string // of a merge
}

// played is a Slurm that goes through moments, and stays at the last.
type played struct {
	*Slurm
	moments   []moment
	chains    bool
	submitted []string
	slept     time.Duration
}

func (p *played) Chains() bool { return p.chains }

func (p *played) Stock(context.Context) (Stock, error) {
	shards, err := ParseRanges(p.moments[0].complete)
	return Stock{shards, p.moments[0].merged}, err
}

func (p *played) Submit(_ context.Context, shards []int64) error {
	p.submitted = append(p.submitted, Ranges(shards))
	p.next()
	return nil
}

func (p *played) Merge(_ context.Context, after []string) error {
	if refusal := p.moments[0].refusal; refusal != "" {
		return errors.New(refusal)
	}
	p.submitted = append(p.submitted, fmt.Sprint("merge", after))
	p.next()
	return nil
}

func (p *played) next() {
	if len(p.moments) > 1 {
		p.moments = p.moments[1:]
	}
}

func (p *played) squeue(_ context.Context, c Call) error {
	if p.moments[0].queue == "!" {
		return errors.New("socket timed out")
	}
	_, err := fmt.Fprintln(c.Out, strings.ReplaceAll(p.moments[0].queue, " ", "\n"))
	return err
}

func (p *played) sleep(_ context.Context, d time.Duration) error {
	if p.slept += d; p.slept > time.Hour {
		return errors.New("it waits forever")
	}
	p.next()
	return nil
}

func TestFollow(t *testing.T) {
	const running, merging = "9|1|RUNNING|None 9|2|PENDING|Resources ", "10|0|PENDING|Dependency "
	const full = "QOSMaxSubmitJobPerUserLimit"
	done := moment{complete: "1-2", merged: true}
	for _, c := range []struct {
		name, submitted, err string
		unchained            bool
		moments              []moment
	}{
		{name: "afresh", submitted: "1-2 merge[9]", moments: []moment{{}, {queue: running}, {queue: running + merging}, done}},
		{name: "under way", moments: []moment{{queue: "CLUSTER:other " + running + merging}, done}},
		{name: "a state that is new", moments: []moment{{queue: "9|1-2%1|EXPEDITING|None " + merging}, done}},
		{name: "the merge was lost", submitted: "merge[9]", moments: []moment{{queue: running}, done}},
		{name: "one failed, one runs", submitted: "1 merge[10 11 9]", moments: []moment{
			{queue: "9|1|TIMEOUT|TimeLimit 9|2|RUNNING|None " + merging},
			{queue: "11|1|PENDING|None 9|1|TIMEOUT|TimeLimit 9|2|RUNNING|None " + merging}, done,
		}},
		{name: "no answer for a while", moments: []moment{{queue: running + merging}, {queue: "!"}, {queue: "!"}, done}},
		{name: "no answer any more", err: "socket timed out", moments: []moment{{queue: running + merging}, {queue: "!"}}},
		{name: "the latest failure counts", err: "shard 2 failed (OUT_OF_MEMORY)", moments: []moment{
			{queue: running + merging}, {queue: "11|2|OUT_OF_MEMORY|None 8|2|TIMEOUT|None", complete: "1"},
		}},
		{name: "held", err: "shard 2 cannot start, and is still queued (JobHeldAdmin)", moments: []moment{{queue: "9|2|PENDING|JobHeldAdmin " + merging, complete: "1"}}},
		{name: "NFS is late", moments: []moment{{queue: running + merging}, {queue: "9|2|COMPLETED|None", complete: "1"}, {queue: "10|N/A|COMPLETED|None", complete: "1-2"}, done}},
		{name: "no shared folder", err: "do all machines share the same folder?", moments: []moment{{queue: running + merging}, {queue: "9|2|COMPLETED|None", complete: "1"}}},
		{name: "the merge fails", err: "the merge failed (FAILED)", moments: []moment{{queue: merging, complete: "1-2"}, {queue: "10|N/A|FAILED|NonZeroExitCode", complete: "1-2"}}},
		{name: "the shards fill the queue", submitted: "1-2 merge[]", moments: []moment{{}, {queue: running, refusal: full}, {complete: "1-2"}, done}},
		{name: "other jobs fill the queue", submitted: "merge[]", moments: []moment{{complete: "1-2", refusal: full}, {complete: "1-2"}, done}},
		{name: "the queue stays full", err: full, moments: []moment{{complete: "1-2", refusal: full}}},
		{name: "the merge is refused", err: "invalid partition", moments: []moment{{complete: "1-2", refusal: "invalid partition"}, done}},
		{name: "the merge is on a sibling", moments: []moment{{queue: "10|N/A|REVOKED|None", complete: "1-2"}, done}},
		{name: "the merge comes last", unchained: true, submitted: "1-2 merge[]", moments: []moment{{}, {queue: running}, {complete: "1-2"}, done}},
		{name: "no merge after a failure", unchained: true, submitted: "1-2", err: "is not complete: 2", moments: []moment{{}, {queue: running}, {complete: "1"}}},
	} {
		p := &played{moments: c.moments, chains: !c.unchained}
		o := Order{Sweep: Sweep{Shards: 2}, Folder: "none", Call: p.squeue, Sleep: p.sleep, Say: func(string, ...any) {}}
		p.Slurm = &Slurm{o}
		err := Follow(t.Context(), p, o)
		if (err == nil) != (c.err == "") || err != nil && !strings.Contains(err.Error(), c.err) {
			t.Errorf("%s: %v, want %q", c.name, err, c.err)
		}
		if got := strings.Join(p.submitted, " "); got != c.submitted {
			t.Errorf("%s: submitted %q, want %q", c.name, got, c.submitted)
		}
	}
}

func TestPollsAreRareAndAnInterruptNamesTheMerge(t *testing.T) {
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	var pauses []time.Duration
	p := &played{chains: true, moments: []moment{{queue: "9|1|RUNNING|None", refusal: "AssocMaxSubmitJobLimit"}}}
	o := Order{Sweep: Sweep{Shards: 1}, Folder: "none", Call: p.squeue, Say: t.Logf, Sleep: func(_ context.Context, d time.Duration) error {
		if pauses = append(pauses, d); len(pauses) == 6 {
			interrupt()
		}
		return ctx.Err()
	}}
	p.Slurm = &Slurm{o}
	if err := Follow(ctx, p, o); !errors.Is(err, ErrNoMerge) || fmt.Sprint(pauses) != "[3s 6s 12s 24s 30s 30s]" {
		t.Errorf("%v after pauses of %v", err, pauses)
	}
}

// The origin shows a job as revoked also after it has ended on a sibling.
func TestResultsEndTheWaitForAMerge(t *testing.T) {
	dir := t.TempDir()
	p := &played{chains: true, moments: []moment{{queue: "10|N/A|REVOKED|None", complete: "1"}}}
	o := Order{Sweep: Sweep{Shards: 1}, Folder: Folder(dir), Call: p.squeue, Say: t.Logf, Sleep: func(ctx context.Context, d time.Duration) error {
		return errors.Join(p.sleep(ctx, d), os.WriteFile(filepath.Join(dir, "manifest.json"), nil, 0o666))
	}}
	p.Slurm = &Slurm{o}
	if err := Follow(t.Context(), p, o); err != nil || p.slept != pauseFirst {
		t.Errorf("%v after %v", err, p.slept)
	}
}

func TestSqueueIsAskedForThoseWhoSubmitted(t *testing.T) {
	var args []string
	mine := Slurm{Order{Folder: Folder(filepath.Join(t.TempDir(), "out")), Program: "nines", Call: func(_ context.Context, c Call) error {
		args = c.Args
		return nil
	}}}
	theirs := mine
	theirs.Options = []string{"--uid=ada"}
	me := fmt.Sprint("--user=", os.Getuid())
	for _, c := range []struct {
		submitter Slurm
		want      string
	}{{mine, me}, {theirs, me + ",ada"}} {
		if err := c.submitter.Submit(t.Context(), []int64{1}); err != nil {
			t.Fatal(err)
		}
		if _, err := mine.Look(t.Context()); err != nil || !slices.Contains(args, c.want) {
			t.Errorf("squeue %q: %v; want %s", args, err, c.want)
		}
	}
}

func TestPendingReasons(t *testing.T) {
	for want, reasons := range map[State][]string{
		Stuck: {
			"QOSMaxWallDurationPerJobLimit", "AssocMaxCpuPerJobLimit", "QOSMaxMemoryPerJob", "AssocMaxMemPerNode", "QOSMaxGRESMinutesPerJob",
			"QOSMinCpuNotSatisfied", "QOSMinGRES", "MaxMemPerLimit", "PartitionTimeLimit", "QOSNotAllowed", "AccountNotAllowed",
			"ReservationInvalid", "Reservation class was deleted", "launch failed requeued held", "job requeued in held state",
			"Job's QOS not permitted to use this partition (all allows long not normal)",
		},
		Waiting: {
			"Resources", "Priority", "JobHeldUser", "JobArrayTaskLimit", "Reservation", "PartitionDown", "ReqNodeNotAvail, Reserved for maintenance",
			"QOSMaxJobsPerUserLimit", "QOSMaxNodePerUserLimit", "AssocMaxJobsLimit", "MaxCpuPerAccount", "QOSGrpCpuLimit", "AssocGrpCPUMinutesLimit",
		},
	} {
		for _, reason := range reasons {
			if got, _ := slurmState("PENDING", reason); got != want {
				t.Errorf("%s gives state %d, want %d", reason, got, want)
			}
		}
	}
}
