package cli

import (
	"errors"
	"fmt"
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"nines/experiments/internal/answer"
	"nines/experiments/internal/platform/tool"
	"nines/experiments/internal/present"
	"nines/experiments/results"
	"nines/sim/words"

	"github.com/spf13/cobra"
)

// stored reads a complete results folder.
func (a *app) stored(dir string) (*results.Stored, error) {
	dir = results.Followed(filepath.Clean(dir))
	manifest, err := results.ReadManifest(dir)
	switch {
	case errors.Is(err, fs.ErrNotExist), err != nil && !isFolder(dir):
		return nil, noResults(dir)
	case err != nil:
		return nil, misused("%w", err)
	}
	if err := a.spareResults(dir); err != nil {
		return nil, err
	}
	s, err := results.Read(dir, a.registry)
	if err != nil {
		return nil, misused("%w\n%s was made by %s", err, dir, maker(manifest))
	}
	a.warn(s)
	a.remark(s.Plan.File)
	return s, nil
}

// warn tells which files of a folder are not those of the run. The runs themselves
// have been verified, so that what shows them can be made again.
func (a *app) warn(s *results.Stored) {
	const namedMax = 3
	if changed := s.Changed(); len(changed) > 0 {
		a.say("%s: %s %s changed after the run; do not trust what %s\nto draw the figures and the report again from the data:  %s",
			s.Dir, words.Some(changed, namedMax), words.Agree(len(changed), "was", "were"), words.Agree(len(changed), "it says", "they say"),
			commandLine("plot", s.Dir))
	}
}

// maker names the program and the machine that made a folder, as far as it
// says so.
func maker(m *results.Manifest) string {
	text := tool.Describe(m.Tool) + " " + m.Host.Go + " " + m.Host.System
	return strings.Join(strings.Fields(text), " ")
}

// repeatable returns an error if this version refuses to run the scenario of a folder.
func repeatable(s *results.Stored) error {
	if s.Plan.File.Unrepeatable == nil {
		return nil
	}
	return otherRun(s, "this version rejects the scenario of "+s.Dir+"; once the scenario is corrected,", s.Plan.File.Unrepeatable.Error())
}

// otherRun is the error of a stored run that cannot be made again. It names both versions.
func otherRun(s *results.Stored, why, more string) error {
	return failure{fmt.Errorf("%s %w\nit was made by %s\nthis is %s\n%s", why, present.ErrOtherRun, maker(&s.Manifest), here(), more), Diverged}
}

// noResults says what a folder without a manifest is.
func noResults(dir string) error {
	info, err := os.Stat(dir)
	switch {
	case errors.Is(err, fs.ErrNotExist) && isThere(dir+".partial"):
		return misused("%s is not complete: an interrupted run left %s.partial, or a run is still in progress; resume it first (-o %s --resume)", dir, dir, dir)
	case errors.Is(err, fs.ErrNotExist):
		return misused("there is no folder %s", dir)
	case err != nil:
		return misused("%w", err)
	case !info.IsDir():
		return misused("%s is a file, not a results folder", dir)
	case isShardFolder(dir):
		return onlyShard(dir)
	case answered(dir) != "":
		return answerKindOf(dir).noRuns(dir)
	case isThere(filepath.Join(dir, "plan.json")):
		return misused("%s is not complete: an interrupted run left it, or a run is still in progress; resume it first (--resume)", dir)
	}
	return misused("%s is not a results folder: it has no manifest.json", dir)
}

func isThere(name string) bool {
	_, err := os.Stat(name)
	return err == nil
}

// isFolder tells whether a name is that of a folder.
func isFolder(name string) bool {
	info, err := os.Stat(name)
	return err == nil && info.IsDir()
}

// choice are flags that choose runs of a folder.
type choice struct {
	variant     string
	point       int64 // from 1, as sweep --dry-run counts; 0: any
	replication int64 // -1: any
	verbose     bool  // of explain: all numbers are shown
}

func (c *choice) add(command *cobra.Command) {
	flags := command.Flags()
	flags.SortFlags = false
	c.replication = -1
	flags.Var(nameFlag(&c.variant), "variant", "only runs of this variant")
	flags.Var(countFlag(&c.point), "point", "only runs of this configuration, as numbered by sweep --dry-run")
	flags.Var(numberFlag(&c.replication, 0, math.MaxInt64), "replication", "only the run with this number, counted from 0")
}

// isMade tells whether anything was chosen.
func (c *choice) isMade() bool { return c.variant != "" || c.point != 0 || c.replication >= 0 }

// runs returns the indices of the runs that are chosen: all if none are.
func (c *choice) runs(s *results.Stored) (chosen []int, err error) {
	var variants []string
	for _, p := range s.Plan.Points {
		if p.Variant != "" && !slices.Contains(variants, p.Variant) {
			variants = append(variants, p.Variant)
		}
	}
	replications := int64(len(s.Runs) / len(s.Plan.Points))
	switch {
	case c.variant != "" && variants == nil:
		return nil, misused("--variant %s: the scenario of %s has no variants", c.variant, s.Dir)
	case c.variant != "" && !slices.Contains(variants, c.variant):
		return nil, unknown("variant", c.variant, variants)
	case c.point > int64(len(s.Plan.Points)):
		return nil, misused("--point %d: %s has %s", c.point, s.Dir, words.Count(len(s.Plan.Points), "configuration"))
	case c.replication >= replications:
		return nil, misused("--replication %d: %s has %s per configuration, counted from 0", c.replication, s.Dir, words.Count(replications, "run"))
	}
	for i, r := range s.Runs {
		isVariant := c.variant == "" || r.Variant == c.variant
		isPoint := c.point == 0 || int64(r.Point) == c.point-1
		if isVariant && isPoint && (c.replication < 0 || r.Replication == c.replication) {
			chosen = append(chosen, i)
		}
	}
	if chosen == nil {
		return nil, misused("--point %d does not belong to variant %q: it is %s", c.point, c.variant, s.Plan.Points[c.point-1])
	}
	return chosen, nil
}

// completeResults completes the name of a results folder.
func completeResults(command *cobra.Command, args []string, word string) ([]cobra.Completion, cobra.ShellCompDirective) {
	if len(args) > 0 {
		return nothing(command, args, word)
	}
	return folders(command, args, word)
}

// completeVariant completes the name of a variant that a folder has runs of.
func completeVariant(_ *cobra.Command, args []string, word string) ([]cobra.Completion, cobra.ShellCompDirective) {
	var names []cobra.Completion
	if len(args) > 0 {
		if m, err := results.ReadManifest(args[0]); err == nil {
			for _, r := range m.Runs {
				names = append(names, r.Variant)
			}
		} else if c, err := answer.ReadCurves(filesOf(args[0])); err == nil {
			for _, p := range c.Points {
				names = append(names, p.Variant)
			}
		}
	}
	slices.Sort(names)
	return beginning(slices.Compact(names), word), cobra.ShellCompDirectiveNoFileComp
}
