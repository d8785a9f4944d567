package cli

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"nines/experiments/internal/cluster"

	"github.com/spf13/cobra"
)

const slurm, kubernetes = "slurm", "kubernetes"

// clusterFlags is what the flags of sweep say about a cluster.
type clusterFlags struct {
	on             string
	shards, atOnce int64
	options        []string
	program        string

	image, volume, mountedAt, patch string
}

func (h *clusterFlags) flags(command *cobra.Command) {
	schedulers := []string{slurm, kubernetes}
	flags := command.Flags()
	flags.Var(flagValue{"NAME", "", func(text string) error {
		if h.on = text; !slices.Contains(schedulers, text) {
			return unknown("scheduler", text, schedulers)
		}
		return nil
	}}, "on", "run the sweep on a cluster: slurm or kubernetes")
	flags.Var(numberFlag(&h.shards, 1, cluster.ShardsMax), "shards", "with --on: number of tasks among which the runs are divided")
	flags.Var(countFlag(&h.atOnce), "at-once", "with --on: maximum number of parallel tasks (default: all)")
	flags.Var(flagValue{"OPTION", "", func(text string) error {
		if h.options = append(h.options, text); !strings.HasPrefix(text, "-") || strings.Trim(text, "-") == "" {
			return errors.New("want an option with its value in one word, such as --time=30 or --namespace=lab")
		}
		return nil
	}}, "option", "with --on: pass this to sbatch or kubectl; may be repeated")
	flags.Var(textFlag(&h.program, "PATH", "", "the path of nines"), "program", "with --on: the path of the nines binary on the cluster")
	flags.Var(nameFlag(&h.image), "image", "on Kubernetes: an image with this version of nines")
	flags.Var(textFlag(&h.volume, "CLAIM", "", "the name of a PersistentVolumeClaim"), "volume", "on Kubernetes: a PersistentVolumeClaim that all pods can write to")
	flags.Var(folderFlag(&h.mountedAt), "mounted-at", "on Kubernetes: the local mount point of that volume, if there is one")
	flags.Var(textFlag(&h.patch, "FILE", "", "the name of a file"), "patch", "on Kubernetes: change the Jobs, as kubectl patch does")
	_ = command.RegisterFlagCompletionFunc("on", cobra.FixedCompletions(schedulers, cobra.ShellCompDirectiveNoFileComp)) // the flag is there
	for _, name := range []string{"shards", "at-once", "option", "image", "volume"} {
		_ = command.RegisterFlagCompletionFunc(name, nothing)
	}
}

// isWanted tells whether any of the flags was given.
func (h *clusterFlags) isWanted() bool { return len(h.args()) > 0 }

// args returns the flags as they can be typed again.
func (h *clusterFlags) args() (args []string) {
	add := func(flag, value string) {
		if value != "" {
			args = append(args, "--"+flag, value)
		}
	}
	number := func(flag string, n int64) {
		if n != 0 {
			add(flag, strconv.FormatInt(n, 10))
		}
	}
	add("on", h.on)
	number("shards", h.shards)
	number("at-once", h.atOnce)
	for _, option := range h.options {
		add("option", option)
	}
	add("program", h.program)
	add("image", h.image)
	add("volume", h.volume)
	add("mounted-at", h.mountedAt)
	add("patch", h.patch)
	return args
}

// check refuses flags that lack another, or would do nothing.
func (h *clusterFlags) check() error {
	switch {
	case h.on == "" && h.shards > 0:
		return misused("--shards needs a cluster: --on slurm or --on kubernetes\nto run one shard on this machine:  --shard I/N")
	case h.on == "":
		return misused("%s needs a cluster: --on slurm or --on kubernetes", h.args()[0])
	case h.shards == 0:
		return misused("--on needs the number of tasks: --shards N")
	case h.on == slurm && h.image+h.volume+h.mountedAt+h.patch != "":
		return misused("--image, --volume, --mounted-at and --patch are for --on kubernetes")
	case h.on == kubernetes && (h.image == "" || h.volume == ""):
		return misused("--on kubernetes needs an image with nines, and a PersistentVolumeClaim that all pods can write to: --image NAME --volume CLAIM")
	case h.mountedAt != "" && !isFolder(h.mountedAt):
		return misused("--mounted-at: there is no folder %s", h.mountedAt)
	}
	if _, err := os.Stat(h.patch); h.patch != "" && err != nil {
		return misused("--patch: %w", err)
	}
	return nil
}

// place says where the jobs are. A sweep that went on in another place would submit them twice.
func (h *clusterFlags) place() string {
	if h.on == slurm {
		return slurm
	}
	place := strings.Join(append([]string{kubernetes, "--volume=" + h.volume}, cluster.Place(h.options)...), " ")
	if h.mountedAt != "" {
		place += " (mounted)"
	}
	return place
}

// scheduler returns the scheduler for an order.
func (h *clusterFlags) scheduler(o cluster.Order) (cluster.Scheduler, error) {
	var s cluster.Scheduler = &cluster.Slurm{Order: o}
	if h.on == kubernetes {
		k := &cluster.Kubernetes{Order: o, Image: h.image, Claim: h.volume, Patch: h.patch}
		if h.mountedAt != "" {
			k.MountedAt, _ = filepath.Abs(h.mountedAt) // Check refuses a path that is not absolute
		}
		s = k
	}
	if err := s.Check(); err != nil {
		return nil, misused("%w", err)
	}
	return s, nil
}
