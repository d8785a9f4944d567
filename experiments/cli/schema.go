package cli

import (
	"nines/experiments/internal/schema"

	"github.com/spf13/cobra"
)

func (a *app) schemaCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "schema",
		Short: "Print a JSON Schema of scenarios, for editors",
		Long: `Print a JSON Schema (draft 7) with which an editor completes, explains and checks
the keys of a scenario. Save it, and begin the scenario with this line:

  # yaml-language-server: $schema=nines.schema.json`,
		Example:           `  nines schema > nines.schema.json`,
		Args:              noArgument,
		ValidArgsFunction: nothing,
		RunE: func(*cobra.Command, []string) error {
			_, err := a.out.Write(schema.JSON(a.registry))
			return err
		},
	}
}
