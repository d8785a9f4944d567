package cli

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"

	"nines/experiments/document"
	"nines/experiments/figures"
	"nines/experiments/internal/cluster"
	"nines/experiments/internal/platform/tool"
	"nines/experiments/results"
	"nines/experiments/run"
	"nines/sim"
	"nines/sim/words"
)

// clusterSweep is one execution of sweep --on.
type clusterSweep struct {
	*running
	flags     *clusterFlags
	order     cluster.Order
	scheduler cluster.Scheduler
	isNew     bool // nothing was submitted for the folder before
}

// delegate lets a cluster make the sweep.
func (r *running) delegate(h *clusterFlags, dry bool) error {
	d := &clusterSweep{running: r, flags: h}
	if err := d.makeOrder(); err != nil {
		return err
	}
	if r.resume && !dry && d.order.Folder.IsMerged() {
		return d.conclude()
	}
	if err := d.recall(dry); err != nil {
		return err
	}
	var err error
	if d.scheduler, err = h.scheduler(d.order); err != nil {
		return err
	}
	if dry {
		return d.describe()
	}
	if err := d.begin(); err != nil {
		return err
	}
	if err := d.follow(); err != nil {
		return err
	}
	r.say("the shards are not needed any more: %s can be removed", d.typed().Work())
	return d.conclude()
}

// typed is the folder as the user has named it.
func (d *clusterSweep) typed() cluster.Folder { return cluster.Folder(filepath.Clean(d.into)) }

// makeOrder reads the scenario, and finds out what is asked for.
func (d *clusterSweep) makeOrder() error {
	h := d.flags
	switch err := h.check(); {
	case err != nil:
		return err
	case d.isShard():
		return misused("--shard runs one shard on this machine, and --on runs all shards on a cluster: choose one")
	case d.into == "":
		return misused("--on needs a folder for the results: -o DIR")
	case strings.Trim(filepath.Base(string(d.typed())), `./\`) == "":
		return misused("%s cannot be replaced by a results folder: name one inside it", d.into)
	}
	if err := d.spare(h.patch, h.program); err != nil {
		return err
	}
	d.shard = run.Shard{Index: 1, Count: h.shards} // what a task would refuse is refused now
	err := d.prepare()
	if d.shard = (run.Shard{}); err != nil {
		return err
	}
	if runs := d.shard.Runs(d.plan); d.year == "" && h.shards > runs {
		return misused("--shards %d: the sweep has only %s", h.shards, words.Count(runs, "run"))
	}
	if d.year != "" && h.shards > int64(len(d.groups)) {
		d.say("--shards %d: the sweep has only %s of configurations, so some tasks have nothing to do", h.shards, words.Count(len(d.groups), "group"))
	}
	dir, err := filepath.Abs(d.into)
	if err != nil {
		return misused("%w", err)
	}
	file, folder := d.plan.File, cluster.Folder(dir)
	sweep := cluster.Sweep{
		Tool: tool.Name, Scenario: file.BaseName(), Hash: textHash(file.Tree),
		Seed: d.seed, Replications: d.plan.Replications, Shards: h.shards, Cluster: h.place(), Year: d.year,
	}
	d.order = cluster.Order{
		Sweep: sweep.Named(folder), Folder: folder, Options: h.options, Program: h.program, Workers: d.workers, AtOnce: h.atOnce,
		Call: cluster.Execute, Say: d.say, Sleep: cluster.Sleep, Strict: d.strict,
	}
	return nil
}

// textHash is of a scenario as it is printed. Unlike document.Hash it covers the order of
// keys, which can change the runs.
func textHash(tree *document.Node) string {
	return fmt.Sprintf("%x", sha256.Sum256(document.Print(tree)))
}

// recall holds the order against what was submitted before.
func (d *clusterSweep) recall(dry bool) error {
	there, err := d.order.Folder.Sweep()
	switch work := d.typed().Work(); {
	case dry && !d.resume, errors.Is(err, fs.ErrNotExist) && !isThere(work):
		d.isNew = true
		return nil
	case errors.Is(err, fs.ErrNotExist):
		return misused("%s is in the way: the tasks need that name, so move it or choose another folder", work)
	case err != nil:
		return misused("%w", err)
	case !d.resume:
		return misused("%s already exists: a sweep was submitted for %s; resume it (--resume), or choose another folder", work, d.into)
	}
	if differences := d.order.Sweep.Differences(there); differences != nil {
		if there.Hash != d.order.Sweep.Hash {
			differences = append(differences, "the scenario as it was submitted, with its settings, is "+d.typed().Scenario(there))
		}
		return misused("cannot resume: %s holds another sweep:\n  %s", d.typed().Work(), strings.Join(differences, "\n  "))
	}
	d.order.Sweep = there // its name stays, by whichever path the folder is reached
	return nil
}

// described is what sweep --on --dry-run --json prints.
type described struct {
	On   string `json:"on"`
	Name string `json:"name"` // of the jobs
	Text string `json:"text"`
}

// describe prints the scripts or manifests. It asks no scheduler what is under way.
func (d *clusterSweep) describe() error {
	if _, err := exec.LookPath("kubectl"); err != nil && d.flags.patch != "" {
		return misused("--patch needs kubectl also in a dry run, and it is not on the PATH")
	}
	var stock cluster.Stock
	if !d.isNew {
		stock, _ = d.order.Folder.Stock() // what cannot be seen counts as missing
	}
	text, err := d.scheduler.Describe(context.Background(), stock.Missing(d.flags.shards))
	switch {
	case err != nil:
		return misused("%w", err)
	case d.json:
		return d.document(described{d.flags.on, d.order.Sweep.Name, text})
	}
	d.say("%s", d.size())
	_, err = io.WriteString(d.out, text)
	return err
}

// begin makes sure that the sweep can be submitted, and makes the folder that the tasks share.
func (d *clusterSweep) begin() error {
	for _, program := range d.scheduler.Needs() {
		if _, err := exec.LookPath(program); err != nil {
			return misused("--on %s needs %s, which is not on the PATH\nrun nines on a machine that can submit jobs; --dry-run prints what would be submitted", d.flags.on, program)
		}
	}
	dir := string(d.typed())
	if _, err := os.Lstat(dir); err == nil && !isThere(dir) {
		return misused("%s is a broken symbolic link: create its target folder, or name another", dir)
	}
	if there, err := os.ReadDir(dir); len(there) > 0 || err != nil && !errors.Is(err, fs.ErrNotExist) {
		return misused("%s is not an empty folder, and results are never overwritten: name another", dir)
	}
	if !d.isNew {
		return nil
	}
	if isThere(dir + ".partial") {
		return misused("%s.partial already exists: resume it without --on, remove it or choose another folder", dir)
	}
	return d.freeze()
}

// freeze writes the scenario with its settings and files in it, so that no later edit reaches a task.
func (d *clusterSweep) freeze() error {
	folder, sweep := d.order.Folder, d.order.Sweep
	if err := folder.Create(sweep, document.Print(d.plan.File.Tree)); err != nil {
		return misused("cannot save the results: %w", err)
	}
	file, err := d.load(folder.Scenario(sweep), nil) // it may have become too large
	if err == nil && document.Hash(file.Tree) != document.Hash(d.plan.File.Tree) {
		err = errors.New("its hash differs")
	}
	if err != nil {
		return misused("the tasks cannot use their copy of the scenario: %v", errors.Join(err, os.RemoveAll(folder.Work())))
	}
	return nil
}

// follow waits for the cluster. Every error says how to go on.
func (d *clusterSweep) follow() error {
	ctx := d.interrupt.context
	d.interrupt.beWaitedFor()
	err := cluster.Follow(ctx, d.scheduler, d.order)
	var refusal *cluster.Refusal
	switch {
	case err == nil:
		return nil
	case ctx.Err() != nil:
		rest := "the submitted jobs keep running"
		if !d.scheduler.Chains() || errors.Is(err, cluster.ErrNoMerge) {
			rest += ", and the merge starts when you reattach"
		}
		return fmt.Errorf("%w: %s\nto reattach:   %s\nto cancel:     %s", sim.ErrInterrupted, rest, d.comeBack(), d.scheduler.Cancel())
	case errors.As(err, &refusal) && refusal.Nothing && d.isNew && d.isBarren():
		return misused("%w\nnothing was submitted", errors.Join(err, os.RemoveAll(d.order.Folder.Work())))
	}
	code := Internal
	if refusal != nil {
		code = Misused
	}
	return failure{fmt.Errorf("%w\nto resubmit the missing shards:  %s\nto cancel any queued jobs:       %s", err, d.comeBack(), d.scheduler.Cancel()), code}
}

// isBarren tells whether no task has completed anything in the shared folder.
func (d *clusterSweep) isBarren() bool {
	stock, err := d.order.Folder.Stock()
	return err == nil && len(stock.Shards) == 0
}

// comeBack is the command that follows the sweep again.
func (d *clusterSweep) comeBack() string {
	r := *d.running
	if r.name == stdin {
		r.name, r.settings = d.typed().Scenario(d.order.Sweep), nil
	}
	r.name = noFlag(r.name)
	more := d.flags.args()
	if r.junit.path != "" {
		more = append(more, "--junit", r.junit.path)
	}
	if r.workers > 0 {
		more = append(more, "-j", strconv.FormatInt(r.workers, 10))
	}
	return r.commandTo(append(more, "-o", r.into, "--resume")...)
}

// conclude answers from the merged folder, as the sweep would have on this machine. The exit code
// is the sweep's also if the merge ended long ago, because nobody has seen it yet.
func (d *clusterSweep) conclude() error {
	d.resume = true
	if !d.order.Folder.IsMerged() {
		return notKept(fmt.Errorf("%s has no manifest.json", d.into))
	}
	if err := d.openFolder(); !errors.Is(err, results.ErrComplete) { // which demands this very sweep
		return err
	}
	if d.year != "" {
		d.warnOfBuilds(d.order.Folder.Builds(), tool.Name)
		return d.answerStoredYears()
	}
	stored, err := results.Read(d.into, d.registry)
	if err != nil {
		return misused("%w", err)
	}
	d.warn(stored)
	// The folder knows neither the path of the scenario, nor how it differs from a shipped one.
	stored.Plan.File.Name, stored.Plan.File.Changed = d.plan.File.Name, d.plan.File.Changed
	dir, result := string(d.typed()), d.strictly(stored.Result())
	if d.name == stdin {
		d.name, d.settings = filepath.Join(dir, "scenario.yaml"), nil
	}
	if err := d.answer(result, dir); err != nil {
		return err
	}
	// What the merge has said is in a log that nobody reads after a success.
	d.warnOfBuilds(d.order.Folder.Builds(), tool.Name)
	_, undrawn := figures.Draw(result)
	for _, remark := range append(figures.Remarks(undrawn), result.Unsent()...) {
		d.say("%s", remark)
	}
	return d.judge(result, dir)
}
