package cli

import (
	"os"
	"slices"
	"strconv"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/kinds"
	"nines/experiments/report"
	"nines/experiments/results"
	"nines/experiments/validate"

	"github.com/spf13/cobra"
)

// validating is one execution of the validate command.
type validating struct {
	*app
	seed    uint64
	mutants bool
	quick   bool
	kinds   []string
	folder  string
}

func (a *app) validateCommand() *cobra.Command {
	v := &validating{app: a, seed: 1}
	command := &cobra.Command{
		Use:   "validate [NAME]...",
		Short: "Check the simulator against formulas and published results",
		Long: `Run scenarios whose results are known, and report which simulations agree. Each
test case is a row of a table. A row agrees if the whole 95% confidence interval
of the simulated value is within the tolerance. An undecided row is simulated
further, up to eight times as long.

Each expected value has an origin: a formula, a publication, a measurement of the
real system, a separate model written for nines, or fitted. Fitted means that the
simulator's parameters were tuned to that value, so such rows are counted
separately.

NAME is a table, one row (such as majority/of3-p90), or the path of your own
scenario with reference values. Without NAME, all tables are run, which can take
an hour. --quick runs a sample of the rows in a few minutes.
--mutants injects deliberate errors, to show that each row can fail.`,
		Example: `  nines validate --quick
  nines validate --kind primary
  nines validate majority skew --seed 7
  nines validate majority/of3-p90 --json
  nines validate --mutants -o out`,
		ValidArgsFunction: v.complete,
		RunE:              func(_ *cobra.Command, args []string) error { return v.do(args) },
	}
	flags := command.Flags()
	flags.SortFlags = false
	flags.BoolVar(&v.quick, "quick", false, "run only a few rows of each kind")
	flags.StringSliceVar(&v.kinds, "kind", nil, "run only the rows with a system of these kinds; a product counts as its kind")
	flags.Var(seedFlag(&v.seed), "seed", "random seed; the checks should pass with any seed")
	flags.BoolVar(&v.mutants, "mutants", false, "also run each row with deliberate errors (mutants), and print which ones it detects")
	flags.VarP(folderFlag(&v.folder), "out", "o", "save an HTML report and the numbers in this folder, which must be empty or new")
	flags.BoolVar(&v.json, "json", false, "print one JSON document and nothing else")
	flags.BoolVarP(&v.quiet, "quiet", "q", false, "no progress on standard error, only warnings")
	flags.VarP(countFlag(&v.workers), "workers", "j", "number of parallel runs (default: one per core); does not affect results")
	a.completeFlags(command, nil)
	return command
}

// complete completes the name of a table, or of a scenario's file.
func (v *validating) complete(_ *cobra.Command, args []string, word string) ([]cobra.Completion, cobra.ShellCompDirective) {
	left := func(name string) bool { return slices.Contains(args, name) }
	return withFiles(slices.DeleteFunc(v.registry.Shipped(experiments.References), left), word)
}

func (v *validating) do(names []string) error {
	tables, err := v.selected(names)
	if err != nil {
		return err
	}
	if err := v.vacant(); err != nil {
		return err
	}
	rows, err := v.check(tables)
	if err != nil {
		return v.rowsSoFar(tables, rows, err)
	}
	if err := v.keep(rows, names); err != nil {
		return err
	}
	t := validate.Count(rows)
	v.code = codeFor(t.Differ+t.Survived, t.Undecided)
	if v.json {
		return v.document(validate.NewDocument(rows, v.seed, v.folder))
	}
	p, pagePath := newPage(v.out), ""
	if v.folder != "" {
		pagePath = v.folder + "/" + rowsPage
	}
	p.Validation(tables, rows, v.mutants, pagePath, v.again(names))
	return p.Print()
}

// selected returns the rows that the names and flags ask for. There is at least one for each kind of --kind.
func (v *validating) selected(names []string) ([]*validate.Table, error) {
	selection, err := kinds.Select(v.registry, v.kinds...)
	switch {
	case err != nil:
		return nil, misused("%w", err)
	case v.kinds != nil && len(selection) == 0:
		return nil, misused("--kind needs a kind, such as primary")
	case v.quick && len(names) > 0:
		return nil, misused("--quick chooses the rows itself: leave out %s, or --quick", names[0])
	case v.quick:
		names = kinds.Sample(v.registry)
	case len(names) == 0:
		names = v.registry.Shipped(experiments.References)
	}
	tables, err := v.tables(names)
	if err != nil {
		return nil, err
	}
	for _, kind := range selection {
		if len(rowsWith(kinds.Selection{kind}, tables)) == 0 {
			return nil, misused("none of these rows has a system of the kind %s", kind)
		}
	}
	return rowsWith(selection, tables), nil
}

// rowsWith limits tables to the rows that have a selected kind, and leaves out those without any.
func rowsWith(selection kinds.Selection, tables []*validate.Table) (limited []*validate.Table) {
	for _, t := range tables {
		var rows []string
		wanted := t.Rows()
		for _, s := range t.File.Variants {
			if slices.Contains(wanted, s.Name) && selection.Matches(s) {
				rows = append(rows, s.Name)
			}
		}
		if len(rows) > 0 {
			limited = append(limited, &validate.Table{Name: t.Name, File: t.File, Only: rows})
		}
	}
	return limited
}

// tables finds what was named; rows of the same table become one.
func (v *validating) tables(names []string) (tables []*validate.Table, err error) {
	for _, name := range names {
		t, err := v.table(name)
		if err != nil {
			return nil, err
		}
		known := slices.IndexFunc(tables, func(other *validate.Table) bool { return other.Name == t.Name })
		switch {
		case known < 0:
			tables = append(tables, t)
		case len(t.Only) == 0 || len(tables[known].Only) == 0:
			tables[known].Only = nil
		default:
			tables[known].Only = append(tables[known].Only, t.Only...)
		}
	}
	return tables, nil
}

// table finds a table by its name, or that of one of its rows, or a file.
func (v *validating) table(name string) (*validate.Table, error) {
	of, row, isRow := strings.Cut(name, "/")
	if _, shipped := v.registry.Open(experiments.References, of); shipped {
		t, err := validate.Shipped(of, v.registry)
		if err != nil || !isRow {
			return t, err
		}
		if !slices.Contains(t.Rows(), row) {
			return nil, unknown("row of "+of, row, t.Rows())
		}
		t.Only = []string{row}
		return t, nil
	}
	if !isPath(name) {
		return nil, unknown("table", name, v.registry.Shipped(experiments.References))
	}
	file, err := v.load(name, nil)
	if err != nil {
		return nil, err
	}
	v.remark(file)
	return &validate.Table{Name: name, File: file}, nil
}

// check runs the rows and tells how far it is.
func (v *validating) check(tables []*validate.Table) ([]validate.Row, error) {
	v.interrupt.beWaitedFor()
	stop := v.catchInterrupts()
	defer stop.release()
	total := int64(0)
	for _, t := range tables {
		total += int64(len(t.Rows()))
	}
	p := v.newProgress("rows", total)
	defer p.end()
	return validate.Check(tables, validate.Options{
		Seed: v.seed, Workers: v.workers, Mutants: v.mutants, Interrupted: stop.wanted, Progress: p.update,
	})
}

// vacant makes the folder for the page, and demands that nothing is in it.
func (v *validating) vacant() error {
	if v.folder == "" {
		return nil
	}
	if err := os.MkdirAll(v.folder, 0o777); err != nil {
		return misused("cannot save the results: %w", err)
	}
	entries, err := os.ReadDir(v.folder)
	switch {
	case err != nil:
		return misused("cannot save the results: %w", err)
	case len(entries) > 0:
		return misused("cannot save the results: %s is not empty", v.folder)
	}
	return nil
}

// The files of a folder that validate makes.
const (
	rowsPage     = "report.html"
	rowsDocument = "validate.json"
)

// keep writes the page and the document.
func (v *validating) keep(rows []validate.Row, names []string) error {
	if v.folder == "" {
		return nil
	}
	document := report.Encode(validate.NewDocument(rows, v.seed, ""))
	if err := results.Write(v.folder, rowsDocument, document); err != nil {
		return notKept(err)
	}
	var text strings.Builder
	origin := validate.Origin{Seed: v.seed, Again: v.again(names), Tool: "nines " + version()}
	if err := validate.WritePage(&text, rows, origin); err != nil {
		return err
	}
	if err := results.Write(v.folder, rowsPage, []byte(text.String())); err != nil {
		return notKept(err)
	}
	return nil
}

// again is the command that repeats it.
func (v *validating) again(names []string) string {
	args := append([]string{"validate"}, names...)
	if v.quick {
		args = append(args, "--quick")
	}
	if len(v.kinds) > 0 {
		args = append(args, "--kind", strings.Join(v.kinds, ","))
	}
	if v.mutants {
		args = append(args, "--mutants")
	}
	return commandLine(append(args, "--seed", strconv.FormatUint(v.seed, 10))...)
}
