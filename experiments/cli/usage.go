package cli

import (
	"errors"
	"fmt"
	"os"
	"strings"

	"nines/experiments/internal/present"
	"nines/sim/words"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// flagError says what is wrong with a flag.
func flagError(command *cobra.Command, err error) error {
	hint := fmt.Sprintf("\n%s --help lists the flags", command.CommandPath())
	var invalid *pflag.InvalidValueError
	var missing *pflag.ValueRequiredError
	var stranger *pflag.NotExistError
	switch {
	case errors.As(err, &invalid) && invalid.GetFlag().Value.Type() == "bool":
		return misused("--%s %s: want true or false", invalid.GetFlag().Name, invalid.GetValue())
	case errors.As(err, &invalid):
		return misused("--%s %s: %w", invalid.GetFlag().Name, invalid.GetValue(), invalid.Unwrap())
	case errors.As(err, &missing):
		return misused("--%s needs a value%s", missing.GetSpecifiedName(), hint)
	case errors.As(err, &stranger):
		var names []string
		command.Flags().VisitAll(func(f *pflag.Flag) { names = append(names, "--"+f.Name) })
		name := "--" + stranger.GetSpecifiedName()
		if len(stranger.GetSpecifiedName()) == 1 {
			name = name[1:]
		}
		if near := words.Nearest(name, names); near != "" {
			hint = "; did you mean " + near + "?"
		}
		return misused("%s has no flag %s%s", command.Name(), name, hint)
	}
	return misused("%w%s", err, hint)
}

// unknown says that there is no such thing, and what was probably meant.
func unknown(what, name string, names []string) error {
	if near := words.Nearest(name, names); near != "" {
		return misused("no %s %q; did you mean %s?", what, name, near)
	}
	return misused("no %s %q; there are: %s", what, name, strings.Join(names, ", "))
}

// exactly demands one argument.
func exactly(what string) cobra.PositionalArgs {
	return func(command *cobra.Command, args []string) error {
		if len(args) == 0 {
			return misused("%s needs %s\n%s --help shows the usage", command.Name(), what, command.CommandPath())
		}
		return atMost(what)(command, args)
	}
}

// atMost allows one argument.
func atMost(what string) cobra.PositionalArgs {
	return func(command *cobra.Command, args []string) error {
		if len(args) > 1 {
			return misused("%s takes %s; %q is one too many", command.Name(), what, args[1])
		}
		return nil
	}
}

// noArgument allows none.
func noArgument(command *cobra.Command, args []string) error {
	if len(args) > 0 {
		return misused("%s takes no argument, but got %q", command.Name(), args[0])
	}
	return nil
}

// twoSides demands two arguments.
func twoSides(command *cobra.Command, args []string) error {
	if len(args) != 2 {
		return misused("compare needs two results, A and B: folders, or variants of folders, as in out:abd\n%s --help shows the usage", command.CommandPath())
	}
	return nil
}

// commandLine prints a command that a shell understands.
func commandLine(args ...string) string { return invoked().Command(args...) }

// invoked is how the program is called. Who has no binary but uses "go run",
// whose binaries lie in the build cache, is told that.
func invoked() present.Program {
	if isGoRun() {
		return "go run ."
	}
	return "nines"
}

// isGoRun tells whether "go run" has started the program.
func isGoRun() bool {
	return strings.Contains(os.Args[0], "go-build") && !strings.HasSuffix(os.Args[0], ".test")
}
