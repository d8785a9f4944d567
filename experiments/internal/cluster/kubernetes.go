package cluster

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"nines/sim/words"

	"nines/experiments/internal/present"
)

// Kubernetes makes the shards in an Indexed Job, and merges them in another.
type Kubernetes struct {
	Order
	Image     string
	Claim     string // of a volume that all pods can write to
	MountedAt string // where this machine has that volume, as an absolute path; "" if it has not
	Patch     string // a file with a strategic merge patch for the Jobs

	jobs      []string // the names that were taken at the last look
	lingering []string // those of them with a pod that only a sidecar keeps running
	told      string   // why a ferry waits, as it was last said
}

// Place returns the options that choose a cluster and a namespace.
func Place(options []string) []string {
	return slices.DeleteFunc(slices.Clone(options), func(option string) bool {
		starts := func(name string) bool { return strings.HasPrefix(option, name) }
		return !slices.ContainsFunc([]string{"-n", "--namespace=", "--context=", "--cluster="}, starts)
	})
}

// Check demands that the pods can reach the folder.
func (k *Kubernetes) Check() error {
	if k.MountedAt != "" {
		if inside, err := filepath.Rel(k.MountedAt, string(k.Folder)); err != nil || inside == "." || !filepath.IsLocal(inside) {
			return fmt.Errorf("%s is not inside %s, so the pods cannot see it", k.Folder, k.MountedAt)
		}
	}
	if !utf8.ValidString(strings.Join(k.task(), " ")) {
		return errors.New("a manifest cannot hold a path that is not UTF-8")
	}
	return nil
}

// task returns the words that begin the command of a pod. Paths start at the root of the volume.
func (k *Kubernetes) task() []string {
	folder := k.Sweep.Name + "/results"
	if k.MountedAt != "" {
		folder, _ = filepath.Rel(k.MountedAt, string(k.Folder)) // see Check
	}
	return k.command(cmp.Or(k.Program, "nines"), "./"+filepath.ToSlash(folder))
}

// Needs names kubectl.
func (k *Kubernetes) Needs() []string { return []string{"kubectl"} }

// Chains is false: a Job cannot wait for another.
func (k *Kubernetes) Chains() bool { return false }

func (k *Kubernetes) selector() string { return "--selector=" + sweepLabel + "=" + k.Sweep.Name }

// Cancel returns a call of kubectl.
func (k *Kubernetes) Cancel() string { return k.line("delete", "jobs", k.selector()) }

func (k *Kubernetes) line(args ...string) string {
	return present.Program("kubectl").Command(slices.Concat(k.Options, args)...)
}

func (k *Kubernetes) kubectl(ctx context.Context, in string, args ...string) (string, error) {
	return k.Call.output(ctx, Call{Program: "kubectl", Args: slices.Concat(k.Options, args), In: in})
}

// freeName numbers the Jobs of a kind. Two processes that submit at once choose the same
// name, and one of them is refused.
func (k *Kubernetes) freeName(kind string) string {
	prefix, highest := k.Sweep.Name+"-"+kind+"-", 0
	for _, name := range k.jobs {
		if number, err := strconv.Atoi(strings.TrimPrefix(name, prefix)); err == nil {
			highest = max(highest, number)
		}
	}
	return prefix + strconv.Itoa(highest+1)
}

func (k *Kubernetes) create(ctx context.Context, j job) error {
	text, err := k.manifest(ctx, j)
	if err == nil {
		_, err = k.kubectl(ctx, text, "create", "--filename=-")
	}
	if err == nil {
		k.jobs = append(k.jobs, j.name)
	}
	return err
}

// delete does not wait, which would need the rights to get and watch Jobs.
func (k *Kubernetes) delete(ctx context.Context, job string) error {
	_, err := k.kubectl(ctx, "", "delete", "job", job, "--wait=false")
	return err
}

// Submit creates an Indexed Job.
func (k *Kubernetes) Submit(ctx context.Context, shards []int64) error {
	return k.create(ctx, k.shardsJob(k.freeName("shards"), shards))
}

// Merge creates a Job with one pod, unless somebody who follows the same sweep has done so.
func (k *Kubernetes) Merge(ctx context.Context, active []string) error {
	if slices.ContainsFunc(active, func(job string) bool { return strings.Contains(job, "-merge-") }) {
		return nil
	}
	k.endSidecars(ctx)
	return k.create(ctx, mergeJob(k.freeName("merge")))
}

// Look asks for the Jobs and their pods. It replaces a Job that sidecars have blocked.
func (k *Kubernetes) Look(ctx context.Context) ([]Task, error) {
	tasks, err := k.look(ctx)
	if err == nil {
		tasks, err = k.unblock(ctx, tasks)
	}
	return slices.DeleteFunc(tasks, func(t Task) bool { return t.Shard == ferry }), err
}

func (k *Kubernetes) look(ctx context.Context) ([]Task, error) {
	out, err := k.kubectl(ctx, "", "get", "jobs,pods", k.selector(), "--output=json")
	if err != nil {
		return nil, err
	}
	var list struct{ Items []object }
	if err := json.Unmarshal([]byte(out), &list); err != nil {
		return nil, fmt.Errorf("kubectl get printed no JSON: %w", err)
	}
	tasks := tasksOf(list.Items)
	k.jobs, k.lingering = nil, nil
	for _, t := range tasks {
		k.jobs = append(k.jobs, t.Job)
		if t.sidecarRuns {
			k.lingering = words.Once(k.lingering, t.Job)
		}
	}
	return tasks, nil
}

// Log returns what the status of the pod has of its log.
func (k *Kubernetes) Log(t Task) string {
	if t.pod == "" {
		return ""
	}
	return strings.TrimSpace(tail(t.said) + "\nthe log:  " + k.line("logs", t.pod, "--container=nines"))
}
