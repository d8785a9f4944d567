package cli

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"nines/experiments/figures"
	"nines/experiments/internal/cluster"
	"nines/experiments/internal/present"
	"nines/experiments/internal/present/language"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/internal/vocabulary/theory"
	"nines/experiments/report"
	"nines/experiments/results"
	"nines/experiments/run"
	"nines/experiments/year"
	"nines/sim"
	"nines/sim/words"
)

// running is one execution of the run or the sweep command.
type running struct {
	*app
	seed         uint64
	seeded       *bool // whether --seed was given
	replications int64
	settings     []string
	into         string // the folder of -o
	junit        junitFile
	resume       bool
	verbose      bool
	strict       bool
	shard        run.Shard // of --shard

	name    string // of the scenario, as typed
	study   bool   // sweep, not run
	plan    run.Plan
	options run.Options
	folder  *results.Folder
	lost    error // why a run could not be kept

	years   yearFlags
	year    string       // these as text; "" unless years are estimated in place of runs
	groups  []year.Group // of the whole study
	instead alternative  // to these years

	merged    *results.Shards // what a merge has read
	shardDirs []string        // and from where
}

// flags declares the flags of a command.
func (r *running) flags(command *cobra.Command, each string) {
	flags := command.Flags()
	flags.SortFlags = false
	flags.Var(seedFlag(&r.seed), "seed", "random seed, which overrides study.seed; another seed gives other random delays and faults")
	r.seeded = &flags.Lookup("seed").Changed
	flags.Var(countFlag(&r.replications), "replications", "number of runs of each "+each+" (default: as the scenario says)")
	flags.Var(settingsFlag(&r.settings), "set", "override a scenario value, as in systems.db.replicas=5; may be repeated")
	r.resultFlags(command, "run")
	flags.VarP(countFlag(&r.workers), "workers", "j", "number of parallel runs (default: one per core); does not affect results")
	r.completeFlags(command, &r.settings)
}

// resultFlags declares where the results go and how they are told.
func (r *running) resultFlags(command *cobra.Command, work string) {
	flags := command.Flags()
	flags.VarP(folderFlag(&r.into), "out", "o", "save the results in this folder, which must be empty or new")
	flags.BoolVar(&r.resume, "resume", false, "resume an interrupted "+work+" in the folder given by -o")
	r.declareJUnit(flags, &r.junit, "the expectations")
	flags.BoolVar(&r.strict, "strict", false, "mark an expectation undecided if there were too few requests to show it, a fault never occurred, or a check tested nothing; exit with code 3 if a yearly or computed configuration has no estimate")
	flags.BoolVar(&r.json, "json", false, "print one JSON document and nothing else")
	flags.BoolVarP(&r.quiet, "quiet", "q", false, "no progress and no remarks on standard error, only warnings")
	flags.BoolVarP(&r.verbose, "verbose", "v", false, "print all measures, verdicts and details")
}

func (a *app) runCommand() *cobra.Command {
	r := &running{app: a, seed: 1}
	command := &cobra.Command{
		Use:   "run SCENARIO",
		Short: "Run a scenario and report the results",
		Long: `Run every variant of a scenario a few times, and report whether its expectations
were met. The output has the measures with their 95% confidence intervals, any
analytical results to compare with, a timeline of the first run, and a
counterexample if a consistency check failed.

SCENARIO is the name of a built-in scenario, the path of a file, or - for standard
input. The results are saved in a new folder under results/, or in the folder
given by -o.`,
		Example: `  nines run cap
  nines run cap --seed 7 --replications 30
  nines run cap --set faults.cut.for=5s
  nines run ./mine.yaml --json -o out`,
		Args:              exactly("a scenario"),
		ValidArgsFunction: a.completeScenario,
		RunE: func(_ *cobra.Command, args []string) error {
			r.name = args[0]
			return r.do()
		},
	}
	r.flags(command, "variant")
	return command
}

func (r *running) do() error {
	if err := r.prepare(); err != nil {
		return err
	}
	if r.year != "" {
		return r.doYears(estimates{})
	}
	if err := r.weigh(); err != nil {
		return err
	}
	defer collectAsItGrows(uint64(needOf(r.plan).garbage()))()
	switch err := r.openFolder(); {
	case errors.Is(err, results.ErrComplete) && r.isShard():
		r.say("%v: nothing was run", err)
		return r.answerShard()
	case errors.Is(err, results.ErrComplete):
		return r.again(err)
	case err != nil:
		return err
	}
	result, err := r.execute()
	if err != nil {
		return err
	}
	if r.isShard() {
		return r.finishShard()
	}
	return r.finish(result)
}

// prepare reads the scenario and makes the plan.
func (r *running) prepare() error {
	if err := r.spareResumed(); err != nil {
		return err
	}
	if r.year != "" {
		return r.prepareYears()
	}
	file, err := r.load(r.name, r.settings)
	if err != nil {
		return err
	}
	r.remark(file)
	if remark := theory.Remark(file, r.verbose); remark != "" {
		r.say("%s", remark)
	}
	if !*r.seeded {
		r.seed = file.Study.Seed
	}
	r.options = run.Options{
		Seed: r.seed, Study: r.study, Replications: r.replications, Workers: r.workers,
	}
	r.plan = run.NewPlan(file, r.options)
	compact(r.plan)
	if err := r.plan.Check(); err != nil {
		return misused("%w", err)
	}
	return r.checkShard()
}

// spareResumed keeps outputs away from what --resume reads: a finished folder, an unfinished one,
// or the shards of a cluster.
func (r *running) spareResumed() error {
	if !r.resume || r.into == "" {
		return nil
	}
	dir := filepath.Clean(r.into)
	return cmp.Or(r.spareResults(dir), r.spareResults(dir+".partial"), r.spareBelow(cluster.Folder(dir).Work()))
}

// openFolder makes the results folder, or goes on with one, before anything is
// run.
func (r *running) openFolder() (err error) {
	open := results.Create
	if r.resume {
		open = results.Resume
	}
	o := results.Options{Dir: r.into, Plan: r.plan, Tool: "nines " + version(), Program: fingerprint(), Host: r.host(), Language: r.language, Year: r.year}
	o.Shard, o.Typed = r.shard, results.Typed{Scenario: r.name, Settings: r.settings, Replications: r.replications}
	if r.merged != nil {
		o.Tool = r.merged.First.Sweep.Tool // which made the runs
	}
	if r.resume && o.Dir == "" {
		return resumeWhat(results.Unfinished(o))
	}
	if r.folder, err = open(o); err == nil {
		r.ifAbandoned(func() error { return sim.ErrInterrupted })
	}
	switch {
	case err == nil || errors.Is(err, results.ErrComplete):
		return err
	case r.resume:
		return misused("cannot resume: %w", err)
	case r.into == "":
		return misused("cannot save the results: %w\nuse -o DIR to save them elsewhere", err)
	}
	return misused("cannot save the results: %w", err)
}

// ifAbandoned adds to the error of a command that does not stop in time where its results are.
func (r *running) ifAbandoned(soFar func() error) {
	partial, whole, resumption := r.folder.Partial(), r.folder.Path(), r.resumption()
	r.interrupt.ifAbandoned(func() error {
		if !isThere(partial) {
			return fmt.Errorf("%w\nthe results are in %s", soFar(), whole)
		}
		return resumable(soFar(), partial, resumption)
	})
}

// resumeWhat is the error of going on with no folder in particular.
func resumeWhat(unfinished string) error {
	if unfinished == "" {
		return misused("--resume needs the folder of the interrupted run: -o DIR")
	}
	return misused("--resume needs the folder of the interrupted run: -o DIR\nthe most recent unfinished folder:  -o %s", present.Argument(unfinished))
}

// again answers from a folder in which everything is done.
func (r *running) again(complete error) error {
	stored, err := results.Read(r.into, r.registry)
	if err != nil {
		return misused("%w", err)
	}
	r.say("%v: nothing was run", complete)
	r.warn(stored)
	result := r.strictly(stored.Result())
	if err := r.answer(result, r.into); err != nil {
		return err
	}
	err = r.judge(result, r.into)
	if r.merged == nil { // only a merge repeats its verdict, because a scheduler may start it twice
		r.code = Met
	}
	return err
}

// host collects what a manifest says about here and now. What the system does
// not tell stays empty.
func (r *running) host() results.Host {
	name, _ := os.Hostname()
	directory, _ := os.Getwd()
	return results.Host{
		Go: runtime.Version(), System: runtime.GOOS + "/" + runtime.GOARCH, Name: name, Directory: directory,
		Command: append([]string{"nines"}, r.args...), Workers: cmp.Or(r.workers, int64(runtime.GOMAXPROCS(0))), Started: time.Now(),
	}
}

// execute makes the runs and keeps each as soon as it is over. A shard has no result.
func (r *running) execute() (result *run.Result, err error) {
	stop := r.catchInterrupts()
	defer stop.release()
	kept := int64(len(r.folder.Kept))
	total := r.shard.Runs(r.plan)
	if kept > 0 {
		r.say("kept %d of %s", kept, words.Count(max(kept, total), "run"))
	}
	if program, runs := r.folder.BegunBy(); runs > 0 {
		r.say("another build of nines started this folder, %s: repeating its %s to verify that the results match", program, words.Count(runs, "run"))
	}
	p := r.newProgress("runs", max(0, total-kept))
	defer p.end()
	soFar := func() error { return p.interrupted(kept, "run") }
	r.ifAbandoned(soFar)
	o := r.options
	o.Kept, o.Progress = r.folder.Kept, p.update
	o.Interrupted = stop.wanted
	o.Finished = func(one run.Run) {
		if err := r.folder.Append(one); err != nil && r.lost == nil {
			r.lost = err
			stop.want()
		}
	}
	if r.isShard() {
		err = run.ExecuteShard(r.plan.File, o, r.shard)
	} else {
		o.First = r.folder.Recording.For(r.plan.File)
		result, err = run.Execute(r.plan.File, o)
	}
	p.end()
	switch {
	case errors.Is(r.lost, results.ErrOtherRuns):
		r.folder.Close() // nothing was written
		return nil, misused("cannot resume: %w", r.lost)
	case r.lost != nil:
		return nil, r.unfinished(notKept(r.lost))
	case errors.Is(err, sim.ErrInterrupted), err == nil && r.interrupt.raised():
		return nil, r.unfinished(soFar())
	case err != nil:
		return nil, r.unfinished(err)
	}
	return result, nil
}

// unfinished says what is left of a run that ended early.
func (r *running) unfinished(err error) error {
	r.folder.Close() // what was written is what there is
	return r.misplaced(err)
}

// misplaced adds to an error where the runs so far are, if they still are there.
func (r *running) misplaced(err error) error {
	if r.folder.Present() != nil {
		return fmt.Errorf("%w\nthe runs so far are not in %s any more", err, r.folder.Partial())
	}
	return resumable(err, r.folder.Partial(), r.resumption())
}

func resumable(err error, partial, resumption string) error {
	return fmt.Errorf("%w\nthe runs so far are in %s\n%s  %s", err, partial, cluster.ResumeLabel, resumption)
}

// resumption is the command that goes on with the folder.
func (r *running) resumption() string {
	more := []string{"-o", r.folder.Path(), "--resume"}
	switch {
	case r.merged != nil:
		if r.strict {
			more = append(more, "--strict")
		}
		return commandLine(slices.Concat([]string{"merge"}, r.shardDirs, more)...)
	case r.isShard():
		more = append([]string{"--shard", r.shard.String()}, more...)
	}
	return r.commandTo(more...)
}

// finish keeps the results and prints the answer.
func (r *running) finish(result *run.Result) error {
	lost := r.folder.Finish(r.strictly(result))
	if lost != nil {
		lost = r.misplaced(notKept(lost))
	} else if err := r.folder.Point(); err != nil {
		r.say("results/latest points at an older run: %v", err)
	}
	// A reader of JSON expects one document, which is the error then.
	where := r.folder.Path()
	if lost != nil {
		where = ""
	}
	if lost == nil || !r.json {
		if err := r.answer(result, where); err != nil {
			return err
		}
	}
	for _, remark := range append(figures.Remarks(r.folder.Missing), result.Unsent()...) {
		r.say("%s", remark)
	}
	if lost != nil {
		return lost
	}
	return r.judge(result, r.folder.Path())
}

// strictly applies --strict to a result.
func (r *running) strictly(result *run.Result) *run.Result {
	if r.strict {
		result.Strictly()
	}
	return result
}

// judge sets the exit code, and writes the file of --junit.
func (r *running) judge(result *run.Result, folder string) error {
	t := report.Count(result)
	undecided := t.Undecided + int64(len(result.Unanswered()))
	if result.Strict {
		undecided += int64(len(report.Caveats(result).Only(caveat.NoEstimate)))
	}
	r.code = codeFor(t.Failed, undecided)
	if r.junit.path == "" {
		return nil // the document of a large study is costly
	}
	return r.junit.write(report.NewDocument(result, folder))
}

// answer prints what came out, and the folder that it lies in.
func (r *running) answer(result *run.Result, folder string) error {
	if r.json {
		return r.document(report.NewDocument(result, folder))
	}
	closing := report.Closing{Again: r.commandTo()}
	if folder != "" {
		closing.Page = filepath.Join(folder, results.PageFile)
	}
	style := r.style()
	style.Verbose = r.verbose
	return report.WriteIn(r.language, r.out, result, style, closing)
}

// codeFor returns the exit code that tells what became of what was expected.
func codeFor(failed, undecided int64) int {
	switch {
	case failed > 0:
		return Failed
	case undecided > 0:
		return Undecided
	}
	return Met
}

// commandTo is the command that repeats the run, with more arguments. What came
// from standard input is in the folder by now, with the settings in it.
func (r *running) commandTo(more ...string) string {
	args := []string{"run", r.name}
	if r.study {
		args[0] = "sweep"
	}
	settings := r.settings
	if r.name == stdin && r.folder != nil {
		args[1], settings = filepath.Join(r.folder.Path(), "scenario.yaml"), nil
	}
	if r.name == stdin && len(more) > 0 {
		args[1] = filepath.Join(r.folder.Partial(), "scenario.yaml")
	}
	args = append(args, strings.Fields(r.year)...)
	args = append(args, "--seed", strconv.FormatUint(r.seed, 10))
	if r.replications != 0 {
		args = append(args, "--replications", strconv.FormatInt(r.replications, 10))
	}
	for _, text := range settings {
		args = append(args, "--set", text)
	}
	if r.strict {
		args = append(args, "--strict")
	}
	if r.language == language.Chinese {
		args = append(args, "--lang", string(r.language))
	}
	return commandLine(append(args, more...)...)
}
