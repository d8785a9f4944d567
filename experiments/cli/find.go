package cli

import (
	"cmp"
	"errors"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/figures"
	"nines/experiments/find"
	"nines/experiments/formula"
	"nines/experiments/internal/answer"
	"nines/experiments/internal/present"
	"nines/experiments/internal/scenarios/yamledit"
	"nines/experiments/report"
	"nines/experiments/stats"
	"nines/experiments/year"
	"nines/sim"
	"nines/sim/dist"

	"github.com/spf13/cobra"
)

// searching is one execution of the find command.
type searching struct {
	*app
	options  find.Options
	settings []string
	most     string
	budget   time.Duration
	folder   answerFolder
}

func (a *app) findCommand() *cobra.Command {
	f := &searching{app: a, folder: answerFolder{formats: figures.Kept}, options: find.Options{Seed: 1, Zone: 0.1, Rescue: yearRescue}}
	command := &cobra.Command{
		Use:   "find SCENARIO",
		Short: "Find the cheapest design, or the highest load, that meets a goal",
		Long: `Try designs from the cheapest upwards, until one meets every goal. If faults
have failure rates, the goals apply to a whole year. You get the best design as
a scenario file, the runner-up, the cost of one more nine, and a figure.

The exit code is 0 if a design was found, 1 if none meets the goal, and 3 if that is
undecided. nines explain finding has a complete example.

With --most, find the highest load that meets every goal, and its bottleneck. See nines
explain most.`,
		Example: `  nines find ./mine.yaml --goal 99.95% --vary systems.db.replicas=3,5
  nines find ./mine.yaml --goal 'latency(users, p99) < 200ms' \
    --vary systems.web.machines=2,3,4 --vary systems.web.cores=2,4 \
    --cost 'systems.web.machines * (20 + 15 * systems.web.cores)'
  nines find ./mine.yaml --goal 'latency(users, p99) < 200ms' \
    --most load.users.open`,
		Args:              exactly("a scenario"),
		ValidArgsFunction: a.completeScenario,
		RunE: func(command *cobra.Command, args []string) error {
			if err := f.checkMost(command); err != nil {
				return err
			}
			return f.do(args[0])
		},
	}
	flags, o := command.Flags(), &f.options
	flags.SortFlags = false
	flags.Var(flagValue{"GOAL", "", settingsFlag(&o.Goals).take}, "goal", "an expectation, or an availability target such as 99.95%; may be repeated (default: what the scenario expects)")
	flags.Var(flagValue{"PATH=a,b", "", settingsFlag(&o.Vary).take}, "vary", "a dotted path and its values; may be repeated (default: the axes of the study)")
	flags.Var(textFlag(&f.most, "PATH", "", "a dotted path"), "most", "find the highest value of this path, such as load.users.open; replaces --vary")
	assumeRatesFlag(command, &o.AssumeRates)
	flags.BoolVar(&o.WithoutRisks, "without-risks", false, "with --most: exclude faults that occur less than once per run on average")
	flags.Var(textFlag(&o.Cost, "FORMULA", "", "a formula"), "cost", "what a design costs, from dotted paths and measures (default: the number of machines)")
	flags.Var(flagValue{"TIME", "", budgetFlag(&f.budget).take}, "budget", "simulation limit, as approximate time on two fast cores (default: 8s per design, at least 48s; with --most, 48s per variant)")
	flags.Var(zoneFlag(&o.Zone), "zone", "tolerance for designs too close to a goal to decide, as a share of its error budget or limit")
	flags.Var(nameFlag(&o.Variant), "variant", "only this variant")
	flags.Var(budgetFlag(&o.Rescue), "rescue", rescueHelp)
	flags.Var(soakFlag(&o.Soak), "soak", soakHelp)
	a.answerFlags(command, &o.Seed, &f.settings, &f.folder)
	return command
}

func zoneFlag(to *float64) flagValue {
	return flagValue{"PERCENT", stats.Nine(100**to) + "%", func(text string) error {
		share, ok := formula.Quantity(text)
		if *to = share; !ok || !strings.HasSuffix(text, "%") || share < 0 || share > 0.5 {
			return errors.New("want a percentage from 0% to 50%")
		}
		return nil
	}}
}

// finish keeps an answer with its record, and prints it, or asJSON. Unless the design that it
// chose is nil, that is kept too, under a name.
func (f *searching) finish(found answer.Answer, record keptFile, asJSON []byte, name string, design, file *experiments.File) error {
	f.conclude(found)
	files := []keptFile{record}
	if design != nil {
		headline := present.Document(found, present.Source{}).Brief().Headline
		head := yamledit.Comment("#", headline+"\n"+f.command())
		files = []keptFile{{name, append([]byte(head), document.Print(design.Written)...)}, record}
	}
	figure, lost := f.folder.keep(present.Figure(found), files...)
	if f.json && lost == nil {
		_, lost = f.out.Write(asJSON)
	}
	if f.json {
		return lost
	}
	page := f.told(found)
	if design != nil && cmp.Or(design.Renamed, file.Renamed) != "" {
		page.Line("%s", cmp.Or(design.Renamed, file.Renamed)) // what the answer calls the synonyms in the goals
	}
	if lost == nil {
		page.Line("\nfigure    %s", figure)
	}
	if lost == nil && design != nil {
		page.Line("scenario  %s", filepath.Join(f.folder.dir, name))
	}
	return cmp.Or(page.Print(), lost)
}

func (f *searching) do(name string) error {
	file, err := f.load(name, f.settings)
	if err != nil {
		return err
	}
	if err := weighKept(file.Variants, false); err != nil {
		return err
	}
	if err := f.folder.choose(file, "find"); err != nil {
		return err
	}
	if f.remark(file); f.most != "" {
		refusal := needsMessages("find --most", chosenVariants(file, f.options.Variant)...)
		if refusal != nil {
			return refusal
		}
		if file, err = f.withRates(file, f.options.AssumeRates); err != nil {
			return err
		}
		return f.doMost(file)
	}
	r, err := f.search(file)
	if err != nil {
		return err
	}
	found := &answer.Search{Stamp: stamp(file), Result: r, Scenario: file.Name, Seed: f.options.Seed, Cost: f.options.Cost, Zone: f.options.Zone}
	if f.code == Interrupted {
		found.Interrupt()
	}
	found.Qualify(file)
	out := found.Document(present.MeasureLabel)
	c, kept := answer.Chosen(r)
	record := keptFile{answer.FindFile, report.Encode(out)}
	out.Results = f.folder.dir
	return f.finish(found, record, report.Encode(out), kept, c.File, file)
}

// search runs with progress.
func (f *searching) search(file *experiments.File) (*find.Result, error) {
	f.interrupt.beWaitedFor()
	stop := f.catchInterrupts()
	defer stop.release()
	defer collectAsItGrows(searchGarbage)()
	p := f.newBudgetProgress()
	defer p.end()
	o := f.options
	o.Registry, o.Workers, o.Interrupted = f.registry, f.workers, stop.wanted
	o.Progress = func(done, most int64) { p.update(min(99, 100*done/most), 100) }
	if f.budget > 0 {
		o.Work = max(1, dist.Saturate(f.budget.Seconds()*year.WorkPerSecond))
	}
	search, err := find.New(file, o)
	if err != nil {
		return nil, usersFault(err)
	}
	r, err := search.Run()
	known := slices.ContainsFunc(r.Candidates, func(c *find.Candidate) bool { return c.Estimates != nil })
	switch _, short := errors.AsType[*year.Shortfall](err); {
	case short:
		return nil, misused("%w", err)
	case errors.Is(err, sim.ErrInterrupted) && known:
		f.code = Interrupted
	case err != nil:
		return nil, err
	case !known:
		return nil, misused("no design can be evaluated. With %s, %w", r.Candidates[0], r.Candidates[0].Err)
	}
	return r, nil
}
