package cli

import (
	"errors"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/find"
	"nines/experiments/internal/answer"
	"nines/experiments/internal/course"
	"nines/experiments/internal/present"
	"nines/experiments/report"
	"nines/experiments/year"
	"nines/sim"
	"nines/sim/dist"

	"github.com/spf13/cobra"
)

// checkMost refuses the flags that mean nothing beside --most.
func (f *searching) checkMost(command *cobra.Command) error {
	if f.most == "" && f.options.WithoutRisks {
		return misused("--without-risks requires --most")
	} else if f.most == "" {
		return nil
	}
	for _, name := range []string{"vary", "cost", "rescue"} {
		if command.Flags().Changed(name) {
			return misused("--%s cannot be combined with --most, which changes one number of one design: choose the design with --set or --variant", name)
		}
	}
	if !command.Flags().Changed("zone") {
		f.options.Zone = 0 // a tenth of the latency can be a tenth of the rate
	}
	return nil
}

// completeMost offers the rates and the numbers of clients of a scenario.
func (a *app) completeMost(settings *[]string) cobra.CompletionFunc {
	return func(_ *cobra.Command, args []string, _ string) (paths []cobra.Completion, _ cobra.ShellCompDirective) {
		if len(args) == 0 || args[0] == stdin {
			return nil, cobra.ShellCompDirectiveNoFileComp
		}
		if file, err := a.load(args[0], *settings); err == nil {
			for _, l := range file.Variants[0].Loads {
				if l.Open != nil {
					paths = append(paths, "load."+l.Name+".open")
				} else if l.Closed != nil {
					paths = append(paths, "load."+l.Name+".closed.clients")
				}
			}
		}
		return paths, cobra.ShellCompDirectiveNoFileComp
	}
}

// doMost answers find --most.
func (f *searching) doMost(file *experiments.File) error {
	all, err := f.searchMost(file)
	if err != nil {
		return err
	}
	out := &answer.Capacity{Stamp: stamp(file), Scenario: file.Name, Seed: report.Seed(f.options.Seed), Zone: f.options.Zone, Interrupted: f.code == Interrupted}
	highest := out.Take(all, present.MeasureLabel)
	out.Label = f.labelOf(highest)
	out.Qualify(file)
	record := keptFile{answer.MostFile, report.Encode(out)}
	var design *experiments.File
	if out.Results = f.folder.dir; highest.Best != nil {
		design = highest.Best.File
	}
	return f.finish(out, record, report.Encode(out), answer.BestFile, design, file)
}

// usersFault makes an error one of usage, unless it has a place in a scenario.
func usersFault(err error) error {
	if _, placed := errors.AsType[*document.Errors](err); placed {
		return err
	}
	return misused("%w", err)
}

// searchMost searches in the variants one after another, with progress.
func (f *searching) searchMost(file *experiments.File) (all []*find.Limit, err error) {
	variants, err := variantsOf(file, f.options.Variant)
	if err != nil {
		return nil, err
	}
	f.interrupt.beWaitedFor()
	stop := f.catchInterrupts()
	defer stop.release()
	defer collectFor(0)()
	p := f.newBudgetProgress()
	defer p.end()
	for i, s := range variants {
		o := f.options
		o.Registry, o.Workers, o.Interrupted = f.registry, f.workers, stop.wanted
		o.Progress = func(done, most int64) { p.update((100*int64(i)+min(99, 100*done/most))/int64(len(variants)), 100) }
		if f.budget > 0 {
			o.Work = max(1, dist.Saturate(f.budget.Seconds()*year.WorkPerSecond)/int64(len(variants)))
		}
		climb, err := find.Most(file, s, f.most, o)
		if err != nil {
			return nil, usersFault(err)
		}
		l, err := climb.Run()
		known := answer.HasMeasured(l) || l.Unmodelled()
		if known {
			all = append(all, l)
		}
		switch {
		case errors.Is(err, sim.ErrInterrupted) && all != nil:
			f.code = Interrupted
			return all, nil
		case err != nil:
			return nil, err
		case !known:
			return nil, misused("no value can be evaluated. With %s, %w", l.Probes[0], l.Probes[0].Err)
		}
	}
	return all, nil
}

// labelOf says in words what a search has varied, as the axis of a study would. It is empty if that fails.
func (f *searching) labelOf(l *find.Limit) string {
	if len(l.Probes) == 0 {
		return ""
	}
	tried := l.Probes[0].Candidate
	axes := document.NewMap(document.NewEntry(l.Path, document.NewList(document.NewText(tried.Settings[0].Text))))
	study, err := decode.Tree(tried.File.Name, course.With(tried.File.Tree, "study.axes", axes), f.registry)
	if err != nil {
		return ""
	}
	return study.Study.Axes[0].Label
}
