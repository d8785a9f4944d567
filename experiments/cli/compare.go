package cli

import (
	"path/filepath"
	"strings"

	"nines/experiments/compare"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/internal/answer"
	"nines/experiments/internal/platform/tool"
	"nines/experiments/internal/present"
	"nines/experiments/results"

	"github.com/spf13/cobra"
)

func (a *app) compareCommand() *cobra.Command {
	var verbose bool
	command := &cobra.Command{
		Use:   "compare A B",
		Short: "Compare two results",
		Long: `Compare two results. For each measure, print its value in A, its value in B, and
the difference with a confidence interval. A ~ means that the difference is not
statistically significant. "in each run" means that all runs agree on a
difference, but there are too few runs for the statistical test to confirm it.

A and B are results folders. Write DIR:VARIANT to select one variant or
configuration of a folder. Runs with the same seed have the same random delays and
faults, so they are compared in pairs, which detects a difference with fewer runs.
The scenario's primary measure (study.primary) is tested on its own. All other measures are
corrected for multiple comparisons.

For two folders written by sweep --year, compare the minutes of downtime per year.`,
		Example: `  nines compare out before
  nines compare out:abd out:one
  nines compare 'out:abd, faults.cut.for=20s' 'out:abd, faults.cut.for=0s'`,
		Args:              twoSides,
		ValidArgsFunction: folders,
		RunE: func(_ *cobra.Command, args []string) error {
			if isCurves(args[0]) || isCurves(args[1]) {
				return a.compareCurves(args)
			}
			first, firstFolder, err := a.side(args[0])
			if err != nil {
				return err
			}
			second, secondFolder, err := a.side(args[1])
			if err != nil {
				return err
			}
			a.warnOfVersions(firstFolder, secondFolder)
			comparison, err := compare.Compare(first, second)
			if err != nil {
				return misused("%w", err)
			}
			if a.json {
				return a.document(comparison.Document())
			}
			style := styleOf(a.out)
			style.Verbose = verbose
			return comparison.Write(a.out, style)
		},
	}
	command.Flags().BoolVar(&a.json, "json", false, "print one JSON document and nothing else")
	command.Flags().BoolVarP(&verbose, "verbose", "v", false, "print all measures, and how they were compared")
	return command
}

// splitSide splits DIR:VARIANT. Both may have colons.
func splitSide(name string) (dir, point string) {
	dir = name
	for i := strings.LastIndex(dir, ":"); i > 0 && !isFolder(dir); i = strings.LastIndex(dir, ":") {
		dir, point = name[:i], name[i+1:]
	}
	return results.Followed(dir), point
}

// asStored returns a point such as "a, faults.cut.duration=2s" in the words of a results folder, which has no synonyms.
func (a *app) asStored(dir, point string) string {
	raw, _ := filesOf(dir)(answer.ScenarioFile) // a damaged folder has been reported
	doc, err := document.Parse("", raw)
	terms := strings.Split(point, ", ")
	for i, term := range terms {
		if path, value, ok := strings.Cut(term, "="); ok && err == nil {
			_, meant, _ := decode.Respell(doc.Root, a.registry, document.NewEntry(path, document.NewText(value)))
			terms[i] = meant[0].Key.Text + "=" + meant[0].Value.Text
		}
	}
	return strings.Join(terms, ", ")
}

func isCurves(side string) bool {
	dir, _ := splitSide(side)
	return answered(dir) == sweepYear
}

// compareCurves compares the years in two folders of sweep --year.
func (a *app) compareCurves(names []string) error {
	var sides [2]present.YearSide
	var makers [2]string
	for i, name := range names {
		dir, point := splitSide(name)
		if !isCurves(name) {
			if answered(dir) == "" && !isThere(filepath.Join(dir, "manifest.json")) {
				return noResults(dir)
			}
			return misused("%s holds results of sweep --year, and %s does not: make both with sweep --year to compare them", names[1-i], name)
		}
		c, err := answer.ReadCurves(filesOf(dir))
		if err != nil {
			return misused("%s: %w", dir, err)
		}
		if sides[i], err = present.SideOf(c, name, a.asStored(dir, point)); err != nil {
			return misused("%w", err)
		}
		a.printWarnings(c.Warnings...)
		makers[i] = c.Maker()
	}
	if makers[0] != makers[1] {
		a.say(otherVersions, names[0], makers[0], names[1], makers[1])
	}
	comparison, err := present.CompareYears(sides[0], sides[1])
	if err != nil {
		return misused("%w", err)
	}
	if a.json {
		return a.document(comparison)
	}
	page := newPage(a.out)
	page.Tell(comparison.Document())
	return page.Print()
}

// side reads what stands for one side: DIR or DIR:VARIANT.
func (a *app) side(name string) (side compare.Side, stored *results.Stored, err error) {
	dir, point := splitSide(name)
	stored, err = a.stored(dir)
	if err != nil {
		return side, nil, err
	}
	side = compare.Of(name, stored.Result())
	if point != "" {
		if side, err = side.Only(a.asStored(dir, point)); err != nil {
			return side, nil, misused("%w", err)
		}
	}
	return side, stored, nil
}

const otherVersions = "%s was made by %s, and %s by %s: a difference may come from the version"

// warnOfVersions says if two folders are not known to be of one version.
func (a *app) warnOfVersions(first, second *results.Stored) {
	one, other := tool.Describe(first.Manifest.Tool), tool.Describe(second.Manifest.Tool)
	if first.Dir != second.Dir && (one != other || one == tool.Unknown) {
		a.say(otherVersions, first.Dir, one, second.Dir, other)
	}
}
