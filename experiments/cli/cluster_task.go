package cli

import (
	"cmp"
	"strconv"
	"strings"
	"time"

	"nines/experiments/internal/cluster"
	"nines/experiments/internal/platform/tool"

	"github.com/spf13/cobra"
)

// task is one execution of the command that sweep --on gives to a scheduler.
type task struct {
	*app
	folder cluster.Folder
	name   string // of the sweep
	shards string
	index  int64

	merge, idle, receive, send, strict bool
}

// taskCommand is hidden, because nobody types it, and it may change with any version.
func (a *app) taskCommand() *cobra.Command {
	t := &task{app: a}
	command := &cobra.Command{
		Use:    "task DIR",
		Short:  "Do a part of a sweep that was submitted with --on",
		Hidden: true,
		Args:   exactly("the folder of the results"),
		RunE: func(_ *cobra.Command, args []string) error {
			t.folder = cluster.Folder(args[0])
			return t.do()
		},
	}
	flags := command.Flags()
	flags.Var(nameFlag(&t.name), "sweep", "the name of its jobs")
	flags.Var(textFlag(&t.shards, "LIST", "", "numbers of shards"), "shard", "run one of these shards")
	flags.Var(numberFlag(&t.index, 0, cluster.ShardsMax), "index", "which one of the list, counted from 0")
	flags.Var(countFlag(&a.workers), "workers", "runs at a time")
	flags.BoolVar(&t.merge, "merge", false, "merge the shards")
	flags.BoolVar(&t.strict, "strict", false, "merge with --strict")
	flags.BoolVar(&t.idle, "idle", false, "only wait, for kubectl exec")
	flags.BoolVar(&t.receive, "receive", false, "take the sweep from standard input, and say what is complete")
	flags.BoolVar(&t.send, "send", false, "write the results to standard output")
	return command
}

func (t *task) do() error {
	var err error
	switch {
	case t.idle:
		time.Sleep(cluster.FerryLife)
	case t.receive:
		err = t.folder.Receive(t.in, t.out, t.check)
	case t.send:
		err = t.folder.Send(t.out)
	default:
		err = t.work()
	}
	if err != nil {
		return misused("%w", err)
	}
	return nil
}

// check refuses a folder that was given to another sweep while the task waited, and an image
// of another version.
func (t *task) check(s cluster.Sweep) error {
	switch {
	case s.Tool != tool.Name:
		return misused("the sweep was submitted by %s, and the task has %s: both must be the same", s.Tool, tool.Name)
	case s.Name != t.name:
		return misused("%s belongs to the sweep %s, and this task to %q", t.folder.Work(), s.Name, t.name)
	}
	return nil
}

// work runs the command that makes a shard or the merge, as one would type it.
func (t *task) work() error {
	s, err := t.folder.Sweep()
	if err != nil {
		return misused("%w\nall tasks must see the folder that the sweep was submitted for", err)
	}
	if err := t.check(s); err != nil {
		return err
	}
	args, err := t.arguments(s)
	if err != nil {
		return err
	}
	if t.workers > 0 {
		args = append(args, "-j", strconv.FormatInt(t.workers, 10))
	}
	inner := &app{registry: t.registry, args: append(args, "--resume"), in: t.in, out: t.out, err: t.err, interrupt: t.interrupt}
	// An expectation that is not met is a result. The scheduler would take it for a failure, and try again.
	if t.code = inner.invoke(t.registry); t.merge && (t.code == Failed || t.code == Undecided) {
		t.code = Met
	}
	return nil
}

func (t *task) arguments(s cluster.Sweep) ([]string, error) {
	if t.merge {
		args := []string{"merge", "-o", string(t.folder)}
		if t.strict {
			args = append(args, "--strict")
		}
		for i := range s.Shards {
			args = append(args, t.folder.Shard(i+1))
		}
		return args, nil
	}
	shards, err := cluster.ParseRanges(t.shards)
	if err != nil || t.index >= int64(len(shards)) {
		return nil, misused("--shard %q has no shard at index %d", t.shards, t.index)
	}
	number := func(n int64) string { return strconv.FormatInt(n, 10) }
	size := strings.Fields(cmp.Or(s.Year, "--replications "+number(s.Replications)))
	return append([]string{
		"sweep", t.folder.Scenario(s), "--seed", strconv.FormatUint(s.Seed, 10),
		"--shard", number(shards[t.index]) + "/" + number(s.Shards), "-o", t.folder.Shard(shards[t.index]),
	}, size...), nil
}
