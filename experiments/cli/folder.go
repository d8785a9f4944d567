package cli

import (
	"cmp"
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"nines/experiments"
	"nines/experiments/figures"
	"nines/experiments/internal/answer"
	"nines/plots"

	"github.com/spf13/cobra"
)

// answerFolder is where a command without stored runs leaves a figure and a few files.
type answerFolder struct {
	dir     string
	formats []figures.Format // of the figure
}

// choose names the folder, and refuses one that holds something or cannot be written. It creates nothing.
func (f *answerFolder) choose(file *experiments.File, command string) error {
	f.dir = cmp.Or(f.dir, newFolder(file, command))
	if there, err := os.ReadDir(f.dir); len(there) > 0 || err != nil && !errors.Is(err, fs.ErrNotExist) {
		return misused("%s is not an empty folder: remove it, or name another with -o", f.dir)
	}
	return canKeep(f.dir)
}

// keep writes the figure and then the files, or nothing. It returns the path of the figure.
func (f *answerFolder) keep(figure figures.Drawn, files ...keptFile) (path string, err error) {
	drawn, err := drawFiles(figure, f.formats, plots.Style{})
	if err == nil {
		err = keepAll(f.dir, append(drawn, files...))
	}
	if err != nil {
		return "", misused("the results were not saved: %w", err)
	}
	return filepath.Join(f.dir, drawn[0].name), nil
}

// stamp is what this program records in an answer, of itself and of the files that it has read.
func stamp(file *experiments.File) answer.Stamp {
	return answer.StampOf(file, "nines "+version())
}

// answerFlags adds the flags of a command that leaves an answerFolder.
func (a *app) answerFlags(command *cobra.Command, seed *uint64, settings *[]string, folder *answerFolder) {
	flags := command.Flags()
	flags.Var(seedFlag(seed), "seed", "random seed; the same seed gives the same results")
	flags.Var(settingsFlag(settings), "set", "override a scenario value, as in systems.db.replicas=5; may be repeated")
	flags.VarP(folderFlag(&folder.dir), "out", "o", "write the results to this folder (default: a new one in results/)")
	flags.Var(formatsFlag(&folder.formats), "format", "formats of the figure: svg, pdf, png, csv")
	flags.BoolVar(&a.json, "json", false, "print one JSON document and nothing else")
	flags.BoolVarP(&a.quiet, "quiet", "q", false, "no progress on standard error, only warnings")
	flags.VarP(countFlag(&a.workers), "workers", "j", "number of parallel runs (default: one per core); does not affect results")
	a.completeFlags(command, settings)
}
