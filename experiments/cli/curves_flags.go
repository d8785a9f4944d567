package cli

import (
	"math/big"
	"strconv"
	"time"

	"nines/experiments/year"
	"nines/sim"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// yearFlags are what sweep --year adds to the flags of sweep.
type yearFlags struct {
	wanted  bool
	options year.Options
	budget  time.Duration
	spend   bool // the whole budget, even if the answers are clear before

	assumeRates bool
}

func (f *yearFlags) declare(command *cobra.Command) {
	f.budget, f.options.Rescue = yearBudget, yearRescue
	flags := command.Flags()
	flags.BoolVar(&f.wanted, "year", false, "estimate the yearly availability of each configuration, as nines year does")
	flags.Var(goalFlag(&f.options.Goal), "goal", "with --year: the availability to reach (default: what the scenario expects)")
	flags.Var(budgetFlag(&f.budget), "budget", "with --year: simulation limit for the whole study, as approximate time on two fast cores")
	flags.Var(budgetFlag(&f.options.Rescue), "rescue", "with --year: "+rescueHelp)
	flags.Var(budgetFlag(&f.options.Watch), "watch", "with --year: minimum simulated time to observe each failure and repair")
	flags.Var(soakFlag(&f.options.Soak), "soak", "with --year: "+soakHelp)
	flags.BoolVar(&f.assumeRates, "assume-rates", false, "with --year: "+assumeRatesUsage)
	for _, name := range []string{"goal", "budget", "rescue", "watch"} {
		_ = command.RegisterFlagCompletionFunc(name, nothing) // the flag is there
	}
}

// take refuses flags that would do nothing, and returns the others as text; "" without --year.
func (f *yearFlags) take(flags *pflag.FlagSet) (string, error) {
	for _, name := range []string{"goal", "budget", "rescue", "watch", "soak", "assume-rates"} {
		if !f.wanted && flags.Changed(name) {
			return "", misused("--%s needs --year: without it, a sweep runs the scenario and checks its expectations", name)
		}
	}
	switch f.spend = flags.Changed("budget"); {
	case !f.wanted:
		return "", nil
	case flags.Changed("replications"):
		return "", misused("--replications does not apply with --year: a larger --budget narrows the confidence intervals")
	}
	return f.String(), nil
}

// String returns the flags as they can be typed again. Equal values give the same text, and
// the text gives the very same values, because shards and tasks must agree on them.
func (f *yearFlags) String() string {
	text, o := "--year", f.options
	if o.Goal > 0 {
		percent, _ := new(big.Rat).SetString(strconv.FormatFloat(o.Goal, 'f', -1, 64) + "e2")
		digits, _ := percent.FloatPrec()
		text += " --goal " + percent.FloatString(digits) + "%"
	}
	if f.spend {
		text += " --budget " + sim.FormatDuration(f.budget)
	}
	if o.Rescue != yearRescue {
		text += " --rescue " + sim.FormatDuration(o.Rescue)
	}
	if o.Watch > 0 {
		text += " --watch " + sim.FormatDuration(o.Watch)
	}
	if o.Soak > 0 {
		text += " --soak " + sim.FormatDuration(o.Soak)
	}
	if f.assumeRates {
		text += " --assume-rates"
	}
	return text
}
