package cluster

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"nines/sim/words"
)

// Slurm makes the shards in a job array, whose indices are their numbers.
type Slurm struct{ Order }

// ownOptions are those of sbatch that nines sets, or under which it would lose sight of its jobs.
var ownOptions = []struct{ long, short, advice string }{
	{"--array", "-a", "--shards and --at-once set it"},
	{"--job-name", "-J", "nines finds its jobs by their name"},
	{"--output", "-o", "the logs are beside the shards"},
	{"--error", "-e", "the logs are beside the shards"},
	{"--clusters", "-M", "set SLURM_CLUSTERS, which squeue also reads"},
	{"--wrap", "", "nines writes the script"},
	{"--wait", "-W", "nines does the waiting"},
	{"--test-only", "", "--dry-run prints the scripts"},
}

// Check refuses the options that nines sets. sbatch also takes the beginning of a name.
func (s *Slurm) Check() error {
	for _, option := range s.Options {
		name, _, _ := strings.Cut(option, "=")
		for _, own := range ownOptions {
			if len(name) > 2 && strings.HasPrefix(own.long, name) || own.short != "" && strings.HasPrefix(name, own.short) {
				return fmt.Errorf("%s cannot be passed to sbatch: %s", own.long, own.advice)
			}
		}
	}
	return nil
}

// Needs names sbatch and squeue.
func (s *Slurm) Needs() []string { return []string{"sbatch", "squeue"} }

// Chains is true: the merge is queued with the shards.
func (s *Slurm) Chains() bool { return true }

// Cancel returns a call of scancel.
func (s *Slurm) Cancel() string { return "scancel --name=" + s.Sweep.Name }

// Stock looks into the folder, which the nodes share with this machine.
func (s *Slurm) Stock(context.Context) (Stock, error) { return s.Folder.Stock() }

// Fetch has nothing to do.
func (s *Slurm) Fetch(context.Context) error { return nil }

func (s *Slurm) logs() string { return filepath.Join(s.Folder.Work(), "logs") }

// program is a copy by default, because the original may be rebuilt while tasks wait, or lie
// where the nodes do not see it.
func (s *Slurm) program() string { return cmp.Or(s.Program, filepath.Join(s.Folder.Work(), "nines")) }

// script has no text of the user's in an #SBATCH line, where quoting follows rules of its own.
func (s *Slurm) script(directive, log, arguments string) string {
	command := shellLine(s.command(s.program(), string(s.Folder))...)
	if s.Workers == 0 { // not every cluster hides the cores of other jobs
		command += ` --workers "${SLURM_CPUS_ON_NODE:-1}"`
	}
	return fmt.Sprintf(`#!/bin/sh
#SBATCH --job-name=%s
%s#SBATCH --nodes=1
#SBATCH --requeue
#SBATCH --open-mode=append
#SBATCH --kill-on-invalid-dep=yes
exec %s %s >>%s/%s.log 2>&1
`, s.Sweep.Name, directive, command, arguments, shellLine(s.logs()), log)
}

// submission returns the call of sbatch. Slurm writes to the log too, to say why it ended a task.
func (s *Slurm) submission(script, log string, more ...string) Call {
	output := filepath.Join(strings.ReplaceAll(s.logs(), "%", "%%"), log+".log")
	if strings.Contains(output, `\`) { // Slurm drops it, and then replaces no pattern
		output = os.DevNull
	}
	return Call{Program: "sbatch", Args: slices.Concat(s.Options, []string{"--output=" + output}, more), In: script, Env: slurmEnv()}
}

func (s *Slurm) array(shards []int64) Call {
	indices := Ranges(shards)
	if s.AtOnce > 0 {
		indices += fmt.Sprintf("%%%d", s.AtOnce)
	}
	const index = `"$SLURM_ARRAY_TASK_ID"`
	return s.submission(s.script("#SBATCH --array="+indices+"\n", index, "--shard "+index), "%a")
}

// merge follows failed tasks too, and then says what is missing. With afterok it could stay queued.
// It is an array of one task, because a federation may move other jobs to a cluster that lacks the folder.
func (s *Slurm) merge(after []string) Call {
	var dependency []string
	if len(after) > 0 {
		dependency = []string{"--dependency=afterany:" + strings.Join(after, ":")}
	}
	return s.submission(s.script(fmt.Sprintf("#SBATCH --array=%d\n", merge), "merge", "--merge"), "merge", dependency...)
}

// slurmEnv leaves out the variables that override #SBATCH lines of nines, or hide jobs from squeue.
func slurmEnv() []string {
	own := []string{"SBATCH_ARRAY_INX", "SBATCH_JOB_NAME", "SBATCH_ERROR", "SBATCH_OPEN_MODE", "SBATCH_WAIT"}
	env := slices.DeleteFunc(os.Environ(), func(variable string) bool {
		name, _, _ := strings.Cut(variable, "=")
		return strings.HasPrefix(name, "SQUEUE_") || slices.Contains(own, name)
	})
	if clusters := os.Getenv("SBATCH_CLUSTERS"); clusters != "" {
		env = append(env, "SLURM_CLUSTERS="+clusters)
	}
	return env
}

// Describe prints each script with the command that takes it, as a comment in its second line.
func (s *Slurm) Describe(_ context.Context, shards []int64) (string, error) {
	calls := []Call{s.merge(nil)}
	if len(shards) > 0 {
		calls = []Call{s.array(shards), s.merge([]string{"ARRAY"})}
	}
	var scripts []string
	for _, c := range calls {
		comment := strings.ReplaceAll("\nsbatch "+shellLine(c.Args...), "\n", "\n# ")
		scripts = append(scripts, strings.Replace(c.In, "\n", comment+"\n", 1))
	}
	return strings.Join(scripts, "\n"), nil
}

// Submit submits a job array.
func (s *Slurm) Submit(ctx context.Context, shards []int64) error {
	err := s.submit(ctx, s.array(shards))
	if err != nil && strings.Contains(err.Error(), "Invalid job array specification") {
		return fmt.Errorf("%w\n%s", err, s.arrayLimit(ctx))
	}
	return err
}

// Merge submits a job that follows others.
func (s *Slurm) Merge(ctx context.Context, after []string) error {
	return s.submit(ctx, s.merge(after))
}

func (s *Slurm) submit(ctx context.Context, c Call) error {
	// Slurm accepts a job whose log has no folder, and fails it later.
	err := os.MkdirAll(s.logs(), 0o777)
	if err == nil {
		err = os.WriteFile(filepath.Join(s.Folder.Work(), userPrefix+s.user()), nil, 0o666)
	}
	if err == nil && s.Program == "" {
		var self string
		if self, err = os.Executable(); err == nil {
			err = copyOnce(self, s.program())
		}
	}
	if err == nil {
		_, err = s.Call.output(ctx, c)
	}
	return err
}

// userPrefix begins the name of an empty file for each user who has submitted jobs of a sweep.
const userPrefix = "user-"

// user returns whom new jobs belong to. Root may submit them for somebody else.
func (s *Slurm) user() string {
	for _, option := range slices.Backward(s.Options) {
		if user, ok := strings.CutPrefix(option, "--uid="); ok {
			return user
		}
	}
	return strconv.Itoa(os.Getuid())
}

// users returns all who may have jobs of the sweep, because a colleague can resume it.
func (s *Slurm) users() string {
	users := []string{s.user()}
	entries, _ := os.ReadDir(s.Folder.Work()) // Stock reports a folder that cannot be read
	for _, entry := range entries {
		if user, ok := strings.CutPrefix(entry.Name(), userPrefix); ok {
			users = words.Once(users, user)
		}
	}
	return strings.Join(users, ",")
}

var maxArraySize = regexp.MustCompile(`(?m)^MaxArraySize\s*=\s*(\d+)`)

// arrayLimit says how many shards there may be. The highest index is one below MaxArraySize.
func (s *Slurm) arrayLimit(ctx context.Context) string {
	config, _ := s.Call.output(ctx, Call{Program: "scontrol", Args: []string{"show", "config"}, Env: slurmEnv()})
	if m := maxArraySize.FindStringSubmatch(config); m != nil {
		if size, _ := strconv.ParseInt(m[1], 10, 64); size > 1 && size <= s.Sweep.Shards {
			return fmt.Sprintf("MaxArraySize is %d on this cluster: use --shards %d or fewer", size, size-1)
		}
	}
	return "the cluster limits the size of job arrays (MaxArraySize, max_array_tasks): use fewer shards"
}

// Look asks squeue, which also knows the jobs that ended in the last minutes. Not every cluster has sacct.
// Unless one user is named, the controller sends all its jobs, and squeue picks those with the name.
func (s *Slurm) Look(ctx context.Context) (tasks []Task, err error) {
	out, err := s.Call.output(ctx, Call{Program: "squeue", Env: slurmEnv(), Args: []string{
		"--name=" + s.Sweep.Name, "--user=" + s.users(), "--all", "--array", "--states=all", "--noheader", "--format=%F|%K|%T|%r",
	}})
	if err != nil {
		return nil, err
	}
	for line := range strings.Lines(out) {
		if fields := strings.SplitN(strings.TrimSpace(line), "|", 4); len(fields) == 4 {
			tasks = append(tasks, slurmTasks(fields[0], fields[1], fields[2], fields[3])...)
		}
	}
	slices.SortStableFunc(tasks, func(a, b Task) int { return cmp.Or(len(a.Job)-len(b.Job), strings.Compare(a.Job, b.Job)) })
	return tasks, nil
}

// slurmTasks reads a line of squeue. Tasks that were cancelled together may share one.
func slurmTasks(job, indices, state, reason string) (tasks []Task) {
	shards := []int64{merge}
	if indices != "N/A" {
		indices, _, _ = strings.Cut(indices, "%")
		shards, _ = ParseRanges(indices) // tasks that are not understood count as gone
	}
	t := Task{Job: job}
	t.State, t.Reason = slurmState(state, reason)
	for _, t.Shard = range shards {
		tasks = append(tasks, t)
	}
	return tasks
}

// slurmState takes an unknown state for one of the many that pass, so that nothing is submitted twice.
// REVOKED is such a state: another cluster of a federation has the job.
func slurmState(state, reason string) (State, string) {
	if reason == "None" {
		reason = ""
	}
	switch state {
	case "COMPLETED":
		return Succeeded, ""
	case "BOOT_FAIL", "CANCELLED", "DEADLINE", "FAILED", "NODE_FAIL", "OUT_OF_MEMORY", "PREEMPTED", "TIMEOUT":
		return Failed, state
	case "SPECIAL_EXIT", "REQUEUE_HOLD", "RESV_DEL_HOLD":
		return Stuck, state
	case "RUNNING", "COMPLETING":
		return Running, ""
	case "PENDING":
		if permanentReason.MatchString(reason) {
			return Stuck, reason
		}
		return Waiting, reason
	}
	return Waiting, state
}

// permanentReason matches the reasons that waiting does not remove. A job that its owner holds is waited for.
// So is one at a limit of a user, account or group, which other jobs may be using up.
var permanentReason = regexp.MustCompile(strings.Join([]string{
	`^(JobHeldAdmin|JobHoldMaxRequeue|DependencyNeverSatisfied|BadConstraints|BurstBufferOperation)$`,
	`^(Invalid(Account|QOS)|(Account|QOS)NotAllowed|Reservation(Deleted|Invalid))$`,
	// The job alone breaks a limit. Slurm accepts it, unless the site has DenyOnLimit or EnforcePartLimits.
	`^((QOS|Assoc)Max\w+Per(Job|Node)(Limit)?|QOSMin\w+|MaxMemPerLimit|Partition(Config|NodeLimit|TimeLimit))$`,
	// squeue prints a sentence in the place of some reasons.
	`requeued.(in.)?held|use.this.partition|^Reservation.+was.deleted`,
}, "|"))

// Log reads the file of the task.
func (s *Slurm) Log(t Task) string {
	name := filepath.Join(s.logs(), fmt.Sprintf("%d.log", t.Shard))
	if t.Shard == merge {
		name = filepath.Join(s.logs(), "merge.log")
	}
	log, err := tailOf(name)
	if err != nil {
		return "it has left no log: it never started, or its node cannot write to " + s.logs()
	}
	return strings.TrimSpace(log + "\nthe log is " + name)
}
