package cli

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"nines/experiments/internal/platform/tool"
	"nines/experiments/internal/vocabulary/fates"
	"nines/experiments/internal/vocabulary/theory"
	"nines/experiments/results"
	"nines/experiments/run"
	"nines/sim"

	"github.com/spf13/cobra"
)

func (a *app) mergeCommand() *cobra.Command {
	r := &running{app: a, study: true}
	command := &cobra.Command{
		Use:   "merge DIR...",
		Short: "Merge the shards of a sweep into one results folder",
		Long: `Merge the N folders written by sweep --shard I/N, given in any order. The results
folder, the output and the exit code are the same as for an unsharded sweep.

merge needs only these folders, and does not change them. If any shards are
missing, unfinished, duplicated, damaged or from another sweep, it lists them all
and writes nothing.`,
		Example: `  nines sweep cap --shard 1/2 -o parts/1
  nines sweep cap --shard 2/2 -o parts/2
  nines merge parts/1 parts/2 -o out`,
		ValidArgsFunction: folders,
		RunE: func(command *cobra.Command, args []string) error {
			if len(args) == 0 {
				return exactly("the folders of the shards")(command, args)
			}
			return r.merge(args)
		},
	}
	command.Flags().SortFlags = false
	r.resultFlags(command, "merge")
	command.Flags().VarP(countFlag(&r.workers), "workers", "j", "number of parallel rare-event estimates (default: one per core); does not affect results")
	r.completeFlags(command, &r.settings)
	return command
}

// merge makes the folder of a sweep from those of its shards.
func (r *running) merge(dirs []string) error {
	if r.resume { // a pattern such as parts/* may match what the last merge has left
		dirs = slices.DeleteFunc(dirs, r.isOwn)
	}
	if err := cmp.Or(r.stayOutside(dirs), r.spareBelow(dirs...), r.spareResumed()); err != nil {
		return err
	}
	shards, err := results.ReadShards(dirs, r.registry)
	if err != nil {
		return misused("%w", err)
	}
	for _, dir := range dirs {
		r.shardDirs = append(r.shardDirs, noFlag(dir))
	}
	if r.adopt(shards); r.year != "" {
		return r.mergeYears()
	}
	switch err := r.openFolder(); {
	case errors.Is(err, results.ErrComplete):
		return r.again(err)
	case err != nil:
		return err
	}
	result, err := r.sumUp()
	if err != nil {
		return err
	}
	return r.finish(result)
}

// noFlag keeps a path in a printed command from being read as a flag.
func noFlag(path string) string {
	if strings.HasPrefix(path, "-") {
		return "./" + path
	}
	return path
}

// isOwn tells whether a folder is that of -o, finished or not, and no shard.
func (r *running) isOwn(dir string) bool {
	out, dir := filepath.Clean(r.into), filepath.Clean(dir)
	return r.into != "" && (dir == out || dir == out+".partial") && !isShardFolder(dir)
}

// stayOutside refuses to write into one of the folders that are merged.
func (r *running) stayOutside(dirs []string) error {
	var given []os.FileInfo
	var names []string
	for _, dir := range dirs {
		if info, err := os.Stat(dir); err == nil {
			given, names = append(given, info), append(names, dir)
		}
	}
	out := filepath.Clean(cmp.Or(r.into, "results"))
	for _, target := range []string{out, out + ".partial", r.junit.path} {
		for _, place := range enclosing(target) {
			if i := slices.IndexFunc(given, func(dir os.FileInfo) bool { return os.SameFile(dir, place) }); i >= 0 {
				return misused("%s is at or inside %s, one of the folders to merge, and these are never changed: name a place outside of them", target, names[i])
			}
		}
	}
	return nil
}

// enclosing returns what is at a path and all folders above it, wherever links lead.
func enclosing(path string) (places []os.FileInfo) {
	if path == "" {
		return nil
	}
	path = realPath(path)
	for below := ""; path != below; path, below = filepath.Dir(path), path {
		if info, err := os.Stat(path); err == nil {
			places = append(places, info)
		}
	}
	return places
}

// adopt takes from the shards what a sweep takes from its command line.
func (r *running) adopt(s *results.Shards) {
	typed, file := s.First.Typed, s.Plan.File
	r.merged, r.plan, r.seed, r.year = s, s.Plan, s.Plan.Seed, s.First.Sweep.Year
	r.name, r.settings, r.replications = typed.Scenario, typed.Settings, typed.Replications
	r.options = run.Options{Seed: r.seed, Study: s.Plan.Study, Replications: s.Plan.Replications, Workers: r.workers}
	if r.name != stdin && r.name != "" {
		file.Name = r.name
	}
	if r.year != "" {
		r.instead = r.alternativeTo(file, "sweep", r.name, r.settings)
		r.warnOfBuilds(s.Builds, s.First.Sweep.Tool)
		r.remark(file)
		return
	}
	if made := s.First.Sweep.Tool; made != tool.Name {
		r.say("the runs were made by %s; confidence intervals, verdicts and figures are computed by %s", tool.Describe(made), tool.Name)
	}
	if !s.KnowsGaps() && slices.ContainsFunc(file.Variants, fates.Defers) {
		r.say("these runs did not record pending or lost asynchronous work, so a verdict may be too optimistic; run the sweep again")
	}
	r.warnOfBuilds(s.Builds, s.First.Sweep.Tool)
	r.remark(file)
	if remark := theory.Remark(file, r.verbose); remark != "" {
		r.say("%s", remark)
	}
}

// warnOfBuilds says, also with -q, if several programs of a version have made the shards.
func (r *running) warnOfBuilds(builds int64, version string) {
	advice := "check the result with nines replay"
	if r.year != "" {
		advice = "run them again with a single build"
	}
	if builds > 1 {
		_, _ = fmt.Fprintf(r.err, "nines: the shards were made by %d different builds of %s; unless these differ only in their platform, %s\n",
			builds, tool.Describe(version), advice)
	}
}

// sumUp keeps the runs of the shards in the folder, and finds what they come to.
func (r *running) sumUp() (result *run.Result, err error) {
	stop := r.catchInterrupts()
	defer stop.release()
	switch err = r.folder.Fill(r.merged, stop.wanted); {
	case errors.Is(err, results.ErrOtherRuns):
		r.folder.Close() // nothing was added
		return nil, misused("cannot resume: %w", err)
	case err == nil:
		r.options.Kept, r.options.Interrupted = r.folder.Kept, stop.wanted
		result, err = run.Execute(r.plan.File, r.options)
	case !errors.Is(err, sim.ErrInterrupted):
		err = notKept(err)
	}
	if err != nil {
		return nil, r.unfinished(err)
	}
	return result, nil
}
