package cli

import (
	"nines/experiments"
	"nines/experiments/internal/failure/rates"

	"github.com/spf13/cobra"
)

const assumeRatesUsage = "give typical failure rates to the machines and zones that have none"

func assumeRatesFlag(command *cobra.Command, to *bool) {
	command.Flags().BoolVar(to, "assume-rates", false, assumeRatesUsage)
}

// withRates returns the file with typical failure rates, if they are wanted.
func (a *app) withRates(file *experiments.File, wanted bool) (*experiments.File, error) {
	if !wanted {
		return file, nil
	}
	file, err := rates.Assume(file, a.registry)
	if err != nil {
		return nil, usersFault(err)
	}
	return file, nil
}
