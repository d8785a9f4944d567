package cli

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"runtime/debug"
	"slices"
	"sync/atomic"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/present/language"
	"nines/experiments/report"
	"nines/experiments/systems"
	"nines/sim"

	"github.com/spf13/cobra"
)

// The exit codes of the program; `nines explain exit-codes` tells them.
const (
	Met         = 0   // every expectation was met
	Failed      = 1   // an expectation failed
	Misused     = 2   // wrong usage, a wrong scenario, or no place for the results
	Undecided   = 3   // none failed, but the runs do not tell for all, or not all that was asked for
	Diverged    = 4   // a run is not as it was kept
	Internal    = 70  // an error of the program, or results that could not be kept
	Interrupted = 130 // by Ctrl-C or SIGTERM
)

// Main runs the command line with the systems, faults and measures that nines
// ships, and returns the exit code.
func Main(args []string, in io.Reader, out, err io.Writer) int {
	return Run(systems.Builtin(), args, in, out, err)
}

// Run runs the command line with a vocabulary of one's own: a program that
// appends a system to systems.Builtin() has all commands for it. Run handles Ctrl-C and
// SIGTERM, and ends the process if the command does not stop soon after one of them.
func Run(registry *experiments.Registry, args []string, in io.Reader, out, err io.Writer) (code int) {
	a := &app{registry: withoutShadowed(registry), args: args, in: in, out: out, err: err, interrupt: newInterruption()}
	defer a.watchSignals()()
	return a.invoke(registry)
}

// invoke runs the command with the vocabulary as it was given.
func (a *app) invoke(registry *experiments.Registry) (code int) {
	defer func() {
		if thrown := recover(); thrown != nil {
			code = a.fail(fmt.Errorf("panic: %v\n%s", thrown, debug.Stack()))
		}
	}()
	if err := registry.Check(); err != nil {
		return a.fail(failure{fmt.Errorf("this program registers an invalid kind, fault or measure: %w", err), Internal})
	}
	root := a.rootCommand()
	root.SetArgs(a.args)
	root.SetIn(a.in)
	root.SetOut(a.out)
	root.SetErr(a.err)
	if err := root.Execute(); err != nil {
		return a.fail(err)
	}
	// A script must stop even if the signal came too late to cut the work short.
	if a.interrupt.raised() && !a.serving && a.code != Internal {
		return Interrupted
	}
	return a.code
}

// app is one invocation of the program.
type app struct {
	registry *experiments.Registry
	args     []string
	in       io.Reader
	out, err io.Writer
	code     int          // of a command that did what it should
	shortage atomic.Int64 // of memory: how much there was for runs that needed more

	outputs []*string // the values of all output flags; those that were not given are empty

	interrupt *interruption
	serving   bool // a signal is the normal end of the command

	hasPrintedJSON atomic.Bool // standard output takes one document, so a later error goes to standard error

	// Flags that several commands have.
	json    bool
	quiet   bool
	workers int64

	language language.Language // of texts for people; see --lang
}

// failure is an error that the program is prepared for.
type failure struct {
	error
	code int
}

func (f failure) Unwrap() error { return f.error }

// misused is an error of whoever typed the command.
func misused(format string, args ...any) error { return failure{fmt.Errorf(format, args...), Misused} }

// notKept says that results could not be kept.
func notKept(err error) error {
	return failure{fmt.Errorf("the results could not be saved: %w", err), Internal}
}

// codeOf returns the exit code of an error.
func codeOf(err error) int {
	var known failure
	var scenario *document.Errors
	var limit *sim.LimitError
	switch {
	case errors.Is(err, sim.ErrInterrupted):
		return Interrupted
	case errors.As(err, &scenario), errors.As(err, &limit):
		return Misused
	case errors.As(err, &known):
		return known.code
	}
	return Internal
}

// fail tells an error, as JSON if that was asked for, and returns its code.
func (a *app) fail(err error) int {
	a.interrupt.beginReport()
	return a.tellError(err)
}

func (a *app) tellError(err error) int {
	code := codeOf(err)
	if limit := a.shortage.Load(); limit > 0 && code == Interrupted {
		code, err = Misused, fmt.Errorf("%s\n%w", outOfMemory(limit), err)
	}
	if slices.Contains(a.args, "--json") && !a.hasPrintedJSON.Load() {
		// A broken standard output is beyond help.
		_, _ = a.out.Write(report.NewFailure(code, err).JSON())
		return code
	}
	fmt.Fprintf(a.err, "nines: %s\n", document.Printable(inWords(err)))
	if code == Internal && !errors.As(err, new(failure)) && !a.isOutput(err) {
		fmt.Fprintf(a.err, "\nThis should not have happened. Please report it, with the text above and the command:\n  %s\n", a.command())
	}
	return code
}

// isOutput tells whether an error is that of standard output: a full disk is
// nothing to report.
func (a *app) isOutput(err error) bool {
	file, ok := a.out.(*os.File)
	var path *fs.PathError
	return ok && errors.As(err, &path) && path.Op == "write" && path.Path == file.Name()
}

// inWords puts a heading above the errors of a scenario.
func inWords(err error) string {
	var scenario *document.Errors
	if !errors.As(err, &scenario) {
		return err.Error()
	}
	return report.Headline(scenario) + "\n" + err.Error()
}

// document prints a value for programs.
func (a *app) document(value any) error {
	a.interrupt.beginReport()
	a.hasPrintedJSON.Store(true)
	_, err := a.out.Write(report.Encode(value))
	return err
}

// command is what was typed.
func (a *app) command() string { return commandLine(a.args...) }

// rootCommand builds the tree of commands.
func (a *app) rootCommand() *cobra.Command {
	root := &cobra.Command{
		Use:   "nines",
		Short: "A laboratory for distributed systems",
		Long: `nines is a laboratory for distributed systems. It runs real protocol logic on
simulated machines, injects faults, and measures what clients observe. The same
scenario and seed give identical results on every computer.`,
		Example: `  nines list              the built-in lessons and building blocks
  nines explain cap       what a scenario teaches
  nines run cap           run it
  nines lab               watch lessons and draw designs in a browser
  nines init --template web-shop shop.yaml
  nines review shop.yaml  what breaks, and what to change first
  nines spof shop.yaml    its single points of failure
  nines year shop.yaml    its availability over a year`,
		Version:       version() + " " + platform(),
		SilenceErrors: true,
		SilenceUsage:  true,
		Args:          cobra.ArbitraryArgs,
		RunE: func(root *cobra.Command, args []string) error {
			if len(args) > 0 {
				return unknownCommand(root, args[0])
			}
			return a.help(root)
		},
	}
	root.SetVersionTemplate("nines {{.Version}}\n")
	root.SetFlagErrorFunc(flagError)
	root.AddCommand(a.listCommand(), a.explainCommand(), a.runCommand(), a.sweepCommand(), a.mergeCommand(), a.huntCommand(), a.yearCommand(), a.findCommand(), a.spofCommand(), a.reviewCommand())
	root.AddCommand(a.importCommand(), a.replayCommand(), a.traceCommand(), a.checkCommand())
	root.AddCommand(a.labCommand(), a.gradeCommand())
	root.AddCommand(a.doctorCommand(), a.initCommand(), a.completionCommand(), a.schemaCommand())
	root.AddCommand(a.compareCommand(), a.plotCommand(), a.validateCommand(), a.taskCommand())
	root.SetHelpCommand(a.helpCommand())
	a.declareLanguage(root)
	root.SetHelpFunc(func(command *cobra.Command, _ []string) {
		if err := a.help(command); err != nil {
			a.code = a.fail(err)
		}
	})
	return root
}

// helpCommand is cobra's, except that an unknown command is an error.
func (a *app) helpCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "help [COMMAND]",
		Short: "Show the flags and examples of a command",
		RunE: func(help *cobra.Command, args []string) error {
			if len(args) == 0 {
				return a.help(help.Root())
			}
			command, _, err := help.Root().Find(args)
			if err != nil || command == help.Root() {
				return unknownCommand(help.Root(), args[0])
			}
			return a.help(command)
		},
	}
}

func unknownCommand(root *cobra.Command, name string) error {
	var names []string
	for _, command := range root.Commands() {
		if !command.Hidden {
			names = append(names, command.Name())
		}
	}
	return unknown("command", name, names)
}

// withoutShadowed leaves out the kinds whose names a program has given to later ones of its own.
func withoutShadowed(r *experiments.Registry) *experiments.Registry {
	own := *r
	own.Systems = slices.DeleteFunc(slices.Clone(r.Systems), func(s *experiments.System) bool { return r.System(s.Kind) != s })
	return &own
}
