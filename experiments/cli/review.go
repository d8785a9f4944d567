package cli

import (
	"cmp"
	"errors"
	"slices"
	"strconv"

	"nines/experiments"
	"nines/experiments/internal/answer"
	"nines/experiments/internal/failure/rates"
	"nines/experiments/internal/lab/sketch"
	"nines/experiments/internal/present"
	"nines/sim"

	"github.com/spf13/cobra"
)

// reviewing is one execution of the review command.
type reviewing struct {
	*yearly
	markdown bool
	progress *progress
}

func (a *app) reviewCommand() *cobra.Command {
	r := &reviewing{yearly: a.newYearly()}
	command := &cobra.Command{
		Use:   "review SCENARIO",
		Short: "Review a design: its availability, and what to change first",
		Long: `Write a design review report: the availability over a year, the weak points,
what to change first, the failure modes, the capacity, and every assumption.
Each change is simulated before it is recommended. improved.yaml in the results
folder has the recommended changes applied; your scenario file is never modified.
If no fault of the scenario has a failure rate, typical failure rates are assumed.

The exit code is that of nines year for the unchanged design: 0 if the goal and the
data-loss expectations, such as lost(db) = 0, are met, 1 if one of them is missed,
and 3 if that is undecided.`,
		Example: `  nines review ./mine.yaml --goal 99.95%
  nines review ./mine.yaml --goal 99.95% --markdown --junit review.xml`,
		Args:              exactly("a scenario"),
		ValidArgsFunction: a.completeScenario,
		RunE: func(command *cobra.Command, args []string) error {
			r.spend = command.Flags().Changed("budget")
			return r.do(args[0])
		},
	}
	r.declareFlags(command)
	command.Flags().Lookup("budget").Usage = "simulation limit for the verdict, as approximate time on two fast cores; remedies and capacity take extra time"
	command.Flags().BoolVar(&r.markdown, "markdown", false, "print a summary in Markdown, for a pull request")
	return command
}

func (r *reviewing) do(name string) error {
	if r.json && r.markdown {
		return misused("--json and --markdown both print to standard output: choose one; the folder always has %s", answer.ReviewFile)
	}
	raw, err := r.read(name)
	if err != nil {
		return err
	}
	file, err := r.decodeEndless(name, raw, r.settings)
	if err != nil {
		return err
	}
	refusal := needsMessages("review", chosenVariants(file, r.variant)...)
	if refusal != nil {
		return refusal
	}
	lacksRisk := func(s *experiments.Scenario) bool {
		return (r.variant == "" || r.variant == s.Name) && !rates.HasRisk(s)
	}
	if file, err = r.withRates(file, r.assumeRates || slices.ContainsFunc(file.Variants, lacksRisk)); err != nil {
		return err
	}
	variants, err := r.prepare(file, "review")
	if err != nil {
		return err
	}
	each, err := r.reviewAll(answer.Reviewer{Registry: r.registry, File: file, Text: string(raw), Redesign: sketch.Redesign, Label: present.MeasureLabel}, variants)
	if each == nil {
		return err
	}
	return cmp.Or(err, r.answer(file, each))
}

// reviewAll divides the budget among the variants. Verdicts are returned
// even if a later step fails.
func (r *reviewing) reviewAll(how answer.Reviewer, variants []*experiments.Scenario) ([]*answer.Review, error) {
	r.interrupt.beWaitedFor()
	stop := r.catchInterrupts()
	defer stop.release()
	defer collectAsItGrows(searchGarbage)()
	r.progress = r.newBudgetProgress()
	defer r.progress.end()
	how.Estimator = r.estimator(len(variants), stop)
	each, err := r.verdicts(how, variants)
	if err == nil {
		err = r.advise(how, variants, each)
	} else if !errors.Is(err, sim.ErrInterrupted) {
		return nil, err
	}
	if errors.Is(err, sim.ErrInterrupted) && each != nil {
		r.code, err = Interrupted, nil
	}
	return each, err
}

// verdicts estimates the year of each variant. As in the year command, none is met unless all are finished.
func (r *reviewing) verdicts(how answer.Reviewer, variants []*experiments.Scenario) (each []*answer.Review, err error) {
	for _, s := range variants {
		how.Advanced = r.progressOf(s)
		one, err := how.Verdict(s)
		if one != nil {
			one.Stamp = stamp(how.File)
			each = append(each, one)
		}
		if err != nil {
			for _, one := range each {
				one.Interrupt()
			}
			return each, yearError(err, s, len(variants))
		}
	}
	return each, nil
}

// advise adds the remedies and capacities. These take longer, so it first tells the verdicts, which
// are final: an interruption from here on does not withdraw them.
func (r *reviewing) advise(how answer.Reviewer, variants []*experiments.Scenario, each []*answer.Review) error {
	for _, one := range each {
		one.Qualify(how.File)
		r.progress.interject(present.Opening(one, r.language))
	}
	for i, s := range variants {
		how.Advanced = r.progressOf(s)
		if err := how.Advise(s, each[i]); err != nil {
			return yearError(err, s, len(variants))
		}
	}
	return nil
}

func (r *reviewing) progressOf(s *experiments.Scenario) func(answer.Step, float64) {
	of := ""
	if s.Name != "" {
		of = " of variant " + strconv.Quote(s.Name)
	}
	return func(step answer.Step, share float64) { r.progress.advance(string(step)+of, share) }
}
