package cli

import (
	"cmp"
	"errors"
	"fmt"
	"net/url"
	"path/filepath"
	"slices"
	"strconv"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/figures"
	"nines/experiments/internal/answer"
	"nines/experiments/internal/failure/spof"
	"nines/experiments/internal/present"
	"nines/experiments/report"
	"nines/sim"

	"github.com/spf13/cobra"
)

// spofExecution is one execution of the spof command.
type spofExecution struct {
	*app
	options  spof.Options
	settings []string
	variant  string
	strict   bool
	folder   answerFolder
	junit    junitFile
	stages   []keptFile // one for each variant
	studies  []*spof.Study
}

func (a *app) spofCommand() *cobra.Command {
	w := &spofExecution{app: a, options: spof.Options{Seed: 1}, folder: answerFolder{formats: figures.Kept}}
	command := &cobra.Command{
		Use:   "spof SCENARIO",
		Short: "Find single points of failure",
		Long: `Crash each machine, system, site and region in turn, without repair, and rank these
failures by their impact on requests. The scenario's own faults are ignored.

The exit code is 1 if the failure of one machine or site causes a lasting outage, 0 if
none does, and 3 if that is undecided. With --strict, region failures count too.
nines explain spof tells how to read the answer.`,
		Example: `  nines spof ./mine.yaml
  nines spof three-tier --variant web-spread`,
		Args:              exactly("a scenario"),
		ValidArgsFunction: a.completeScenario,
		RunE:              func(_ *cobra.Command, args []string) error { return w.do(args[0]) },
	}
	flags := command.Flags()
	flags.SortFlags = false
	flags.Var(nameFlag(&w.variant), "variant", "only this variant")
	flags.Var(numberFlag(&w.options.Replications, 1, 200), "replications", "runs per failure (default: 1 to 6, more where the outcome is uncertain)")
	flags.Var(flagValue{"TIME", "", budgetFlag(&w.options.Watch).take}, "watch", "simulated time to observe each failure (default: until the systems reach a steady state)")
	flags.BoolVar(&w.strict, "strict", false, "also exit with code 1 if the failure of one of several regions causes a lasting outage")
	w.declareJUnit(flags, &w.junit, "the verdict on each variant")
	a.answerFlags(command, &w.options.Seed, &w.settings, &w.folder)
	return command
}

// variantsOf returns the variant of a name, or all if it is empty.
func variantsOf(file *experiments.File, name string) ([]*experiments.Scenario, error) {
	i := slices.IndexFunc(file.Variants, func(s *experiments.Scenario) bool { return s.Name == name })
	switch {
	case name == "":
		return file.Variants, nil
	case i < 0:
		return nil, misused("%s has no variant %q", file.Name, name)
	}
	return file.Variants[i : i+1], nil
}

func (w *spofExecution) do(name string) error {
	file, err := w.endless(name, w.settings)
	if err != nil {
		return err
	}
	if err := cmp.Or(needsMessages("spof", chosenVariants(file, w.variant)...), w.folder.choose(file, "spof")); err != nil {
		return err
	}
	w.printRemarks(file, answer.RemarksWithoutWindow(file))
	all, err := w.examine(file)
	if err != nil {
		return err
	}
	out := &answer.Weaknesses{Stamp: stamp(file), Scenario: file.Name, Hash: document.Hash(file.Tree), Seed: report.Seed(w.options.Seed), Interrupted: w.code == Interrupted}
	out.Strict = w.strict
	out.Take(all)
	out.Qualify(file)
	w.conclude(out)
	var worst *experiments.Observation
	if len(out.Losses) > 0 && !out.Interrupted {
		worst, _ = w.studies[slices.Index(all, out.Result)].Observe(out.Losses[0]) // a run that is too large has no picture
	}
	html := present.Document(out, present.Source{File: file, Worst: worst}).HTML()
	_, lost := w.folder.keep(present.Figure(out), append(w.stages, keptFile{answer.PageFile, html}, keptFile{answer.SpofFile, report.Encode(out)})...)
	if lost == nil {
		out.Results = w.folder.dir
	}
	lost = cmp.Or(lost, w.junit.write(present.JUnit(out)))
	if w.json {
		return cmp.Or(lost, w.document(out))
	}
	page := w.told(out)
	if out.Results != "" {
		page.Line("report  %s", filepath.Join(w.folder.dir, answer.PageFile))
	}
	return cmp.Or(page.Print(), lost)
}

// examine studies the variants one after another, with progress.
func (w *spofExecution) examine(file *experiments.File) (all []*spof.Result, err error) {
	variants, err := variantsOf(file, w.variant)
	if err != nil {
		return nil, err
	}
	w.interrupt.beWaitedFor()
	stop := w.catchInterrupts()
	defer stop.release()
	defer collectAsItGrows(searchGarbage)()
	p := w.newPercentProgress("runs")
	defer p.end()
	for i, s := range variants {
		o := w.options
		o.Registry, o.Workers, o.Interrupted = w.registry, w.workers, stop.wanted
		o.Progress = func(done, total int64) { p.update((100*int64(i)+min(99, 100*done/total))/int64(len(variants)), 100) }
		study, err := spof.New(file, s, o)
		if err != nil {
			return nil, usersFault(err)
		}
		r, err := study.Run()
		all, w.studies = append(all, r), append(w.studies, study)
		w.repeatable(study, r, len(variants) > 1)
		if errors.Is(err, sim.ErrInterrupted) && (i > 0 || len(r.Losses) > 0) {
			w.code = Interrupted
			return all, nil
		} else if err != nil {
			return nil, err
		}
	}
	return all, nil
}

// repeatable keeps the scenario of a study, and gives each loss the command that runs it.
func (w *spofExecution) repeatable(study *spof.Study, r *spof.Result, several bool) {
	name, worst := answer.ScenarioFile, ""
	if several {
		name = "scenario-" + url.PathEscape(r.Variant) + ".yaml"
	}
	for _, l := range r.Losses {
		args := []string{"run", filepath.Join(w.folder.dir, name), "--set", "faults." + spof.FaultName + ".crash=" + l.Target}
		prelude, delay := study.Prelude(l)
		for _, change := range prelude {
			args = append(args, "--set", change.Key.Text+"="+change.Value.String())
		}
		if late := l.Cost().Value < l.Failing/2; late || delay > 0 || l.Outcome == spof.Recovers && l.Recovered > r.Horizon {
			args = append(args, "--set", fmt.Sprintf("measure.to=%.0fs", float64(r.At+l.Watched)+delay.Seconds()))
		}
		if w.options.Seed != 1 {
			args = append(args, "--seed", strconv.FormatUint(w.options.Seed, 10))
		}
		l.Command, worst = commandLine(append(args, "--replications", strconv.FormatInt(max(1, l.Runs), 10))...), cmp.Or(worst, l.Target)
	}
	w.stages = append(w.stages, keptFile{name, document.Print(study.Scenario(worst))})
}
