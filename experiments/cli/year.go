package cli

import (
	"cmp"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/figures"
	"nines/experiments/internal/answer"
	"nines/experiments/internal/present"
	"nines/experiments/report"
	"nines/experiments/year"
	"nines/sim"

	"github.com/spf13/cobra"
)

// The defaults of --budget and --rescue.
const yearBudget, yearRescue = answer.YearBudget, answer.Rescue

// rescueHelp describes --rescue for every command that has it.
const rescueHelp = "time an operator needs to end an overload collapse (metastable failure) or restart a stuck service; used to bound the downtime from collapses too rare to appear in the simulation"

// soakHelp describes --soak for every command that has it.
const soakHelp = "minimum simulated time of the soak test, which holds each state that matters at the real load; its work comes on top of --budget"

// yearly is one execution of the year command. The review command begins in the same way.
type yearly struct {
	*app
	options  year.Options
	settings []string
	variant  string
	folder   answerFolder
	junit    junitFile
	budget   time.Duration
	spend    bool // the whole budget, even if the answer is clear before

	assumeRates bool
	ledger      string // names the failure modes whose evidence is shown
	instead     alternative
}

func (a *app) newYearly() *yearly {
	y := &yearly{app: a, budget: yearBudget, options: year.Options{Seed: 1, Rescue: yearRescue}}
	y.folder.formats = figures.Kept
	return y
}

func (a *app) yearCommand() *cobra.Command {
	y := a.newYearly()
	command := &cobra.Command{
		Use:   "year SCENARIO",
		Short: "Estimate yearly availability, and the downtime from each fault",
		Long: `Estimate availability over a year, and the downtime that each failure mode causes.
Only faults with a failure rate count: those with the key life (MTTF) or every (period).
Their duration is the value of "repair" (MTTR) or "for". Use the real rates and the real load.
If you do not know the rates, add --assume-rates.
Write an uncertain value as a range, such as repair: 1h..4h, to learn whether it matters.
The values to sweep (study.axes) are ignored: nines sweep --year estimates each configuration.
A goal is met only after a soak test, a long run at the real load; --soak makes it longer.
The results folder has an HTML report; nines review adds remedies and the capacity.

The exit code is 0 if the goal and the scenario's expectations on data loss are met,
1 if one of them is missed, and 3 if that is undecided.
nines explain risks has an example, and explains the output.`,
		Example: `  nines year ./mine.yaml --goal 99.95%
  nines year ./mine.yaml --goal 99.99% --budget 5m`,
		Args:              exactly("a scenario"),
		ValidArgsFunction: a.completeScenario,
		RunE: func(command *cobra.Command, args []string) error {
			y.spend = command.Flags().Changed("budget")
			return y.do(args[0])
		},
	}
	y.declareFlags(command)
	command.Flags().Var(nameFlag(&y.ledger), "ledger", "also show where each second of downtime comes from, in the failure modes of this fault; "+answer.NoFault+" is the time without faults")
	return command
}

func (y *yearly) declareFlags(command *cobra.Command) {
	flags := command.Flags()
	flags.SortFlags = false
	flags.Var(goalFlag(&y.options.Goal), "goal", "availability to reach, including asynchronous work (default: what the scenario expects)")
	assumeRatesFlag(command, &y.assumeRates)
	flags.Var(budgetFlag(&y.budget), "budget", "simulation limit, as approximate time on two fast cores; more narrows the confidence intervals")
	flags.Var(nameFlag(&y.variant), "variant", "only this variant")
	flags.Var(budgetFlag(&y.options.Rescue), "rescue", rescueHelp)
	flags.Var(budgetFlag(&y.options.Watch), "watch", "minimum simulated time to observe each failure and repair before skipping the time in which nothing changes")
	flags.Var(soakFlag(&y.options.Soak), "soak", soakHelp)
	y.declareJUnit(flags, &y.junit, "the verdicts on the goal and the expectations")
	y.answerFlags(command, &y.options.Seed, &y.settings, &y.folder)
}

// soakFlag has no default to show, because that follows from the goal and the budget.
func soakFlag(to *time.Duration) flagValue { return flagValue{"TIME", "", budgetFlag(to).take} }

// goalFlag takes a percentage.
func goalFlag(to *float64) flagValue {
	return flagValue{"PERCENT", "", func(text string) (err error) {
		number, ok := strings.CutSuffix(text, "%")
		if i := strings.LastIndexAny(text, ">="); i >= 0 && ok {
			return fmt.Errorf("want only the percentage here: --goal %s; put a full expression under expect in the scenario", strings.TrimSpace(text[i+1:]))
		}
		if *to, err = strconv.ParseFloat(strings.TrimSpace(number)+"e-2", 64); err != nil || !ok || !(*to > 0 && *to < 1) {
			return errors.New("want a percentage above 0% and below 100%, such as 99.95%")
		}
		return nil
	}}
}

// endless loads a scenario that need not say when a run ends, because episodes end by
// themselves. It then gets an end, so that the copy in the folder also suits nines run.
func (a *app) endless(name string, settings []string) (*experiments.File, error) {
	raw, err := a.read(name)
	if err != nil {
		return nil, err
	}
	return a.decodeEndless(name, raw, settings)
}

func (a *app) decodeEndless(name string, raw []byte, settings []string) (*experiments.File, error) {
	return a.decode(name, raw, append(answer.Ending(name, raw, a.registry), settings...))
}

// prepare chooses the variants and the folder, and says how the scenario was understood.
func (y *yearly) prepare(file *experiments.File, command string) ([]*experiments.Scenario, error) {
	variants, err := variantsOf(file, y.variant)
	if err != nil {
		return nil, err
	}
	if err := y.folder.choose(file, command); err != nil {
		return nil, err
	}
	y.printRemarks(file, answer.RemarksWithoutWindow(file))
	return variants, nil
}

func (y *yearly) do(name string) error {
	file, err := y.endless(name, y.settings)
	if err != nil {
		return err
	}
	refusal := needsMessages("year", chosenVariants(file, y.variant)...)
	if refusal != nil {
		return refusal
	}
	if file, err = y.withRates(file, y.assumeRates); err != nil {
		return err
	}
	y.instead = y.alternativeTo(file, "run", name, y.settings)
	y.options.GiveUp = y.instead.giveUp(y.spend)
	variants, err := y.prepare(file, "year")
	if err != nil {
		return err
	}
	if err := answer.CheckLedger(y.ledger, variants); err != nil {
		return misused("--ledger: %w", err)
	}
	all, err := y.estimateAll(variants)
	if err != nil {
		return err
	}
	if y.code == Interrupted {
		for i := range all {
			all[i].Interrupt()
		}
	}
	out := answer.NewYears(file, stamp(file), y.options.Seed, all)
	y.conclude(out)
	figure, lost := y.folder.keep(present.Figure(out),
		keptFile{answer.ScenarioFile, document.Print(file.Tree)},
		keptFile{answer.PageFile, present.Document(out, present.Source{File: file, Language: y.language}).HTML()},
		keptFile{answer.YearFile, report.Encode(out)},
	)
	if lost == nil {
		out.Results = y.folder.dir
	}
	lost = cmp.Or(lost, y.junit.write(present.JUnit(out)))
	return cmp.Or(y.answer(out, figure), lost)
}

// answer prints the years, and another way to an answer if one of them has no estimate.
func (y *yearly) answer(out *answer.AllYears, figure string) error {
	lacksEstimate := func(one answer.OneYear) bool { return answer.LacksEstimate(one.Result) }
	if !slices.ContainsFunc(out.All(), lacksEstimate) {
		y.instead = ""
	}
	if y.ledger != "" && !out.HasLedgers() { // which modes a fault has is known only now
		y.printWarnings(fmt.Sprintf("--ledger: no failure mode is called %q; give only the name of its fault", y.ledger))
	}
	if y.json {
		y.warnOf(y.instead)
		return y.document(out)
	}
	page := y.told(out)
	if out.HasLedgers() {
		page.Line("")
		page.Tell(present.Ledgers(out))
	}
	if out.Results != "" {
		page.Line("\nfigure  %s\nreport  %s", figure, filepath.Join(out.Results, answer.PageFile))
	}
	y.instead.tell(page)
	return page.Print()
}

// estimateAll divides the budget among the variants.
func (y *yearly) estimateAll(variants []*experiments.Scenario) (all []answer.OneYear, err error) {
	y.interrupt.beWaitedFor()
	stop := y.catchInterrupts()
	defer stop.release()
	defer collectAsItGrows(searchGarbage)()
	p := y.newBudgetProgress()
	defer p.end()
	count := int64(len(variants))
	for i, s := range variants {
		o := y.estimator(len(variants), stop)
		work := o.Share()
		o.Progress = func(done int64) { p.update((100*int64(i)+min(99, 100*done/work))/count, 100) }
		one, err := o.Estimate(s)
		if err == nil {
			one.Shares, err = y.estimateShares(s, o, one)
		}
		if err == nil && stop.wanted() { // its last steps may have been cut short
			err = sim.ErrInterrupted
		}
		switch {
		case errors.Is(err, sim.ErrInterrupted) && one.Result != nil:
			y.code = Interrupted
			return append(all, one), nil
		case errors.Is(err, sim.ErrInterrupted) && all != nil:
			y.code = Interrupted
			return all, nil
		case err != nil:
			return nil, y.instead.after(yearError(err, s, len(variants)))
		}
		all = append(all, one)
	}
	return all, nil
}

// estimator says how each of so many variants is estimated.
func (y *yearly) estimator(variants int, stop *stopper) answer.Estimator {
	o := answer.Estimator{Options: y.options, Budget: y.budget, Variants: int64(variants), Spend: y.spend, Ledger: y.ledger}
	o.Workers, o.Interrupted, o.Memory = int(y.workers), stop.wanted, memory()
	return o
}

// yearError names the variant if there are several. A refusal is the user's fault.
func yearError(err error, s *experiments.Scenario, variants int) error {
	if variants > 1 {
		err = fmt.Errorf("variant %q: %w", s.Name, err)
	}
	if _, refused := errors.AsType[year.Refusal](err); refused {
		return misused("%w", err)
	}
	return err
}
