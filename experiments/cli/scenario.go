package cli

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"unicode/utf8"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/internal/platform/untrusted"
	"nines/experiments/internal/verdicts/caveat"
	"nines/sim/words"
)

// stdin is the SCENARIO that stands for standard input.
const stdin = "-"

// load reads and decodes a scenario: the name of a shipped one, a path, or "-".
func (a *app) load(name string, settings []string) (*experiments.File, error) {
	raw, err := a.read(name)
	if err != nil {
		return nil, err
	}
	return a.decode(name, raw, settings)
}

// decode decodes what read has returned.
func (a *app) decode(name string, raw []byte, settings []string) (*experiments.File, error) {
	if name == stdin {
		return decode.File("stdin", raw, settings, a.registry)
	}
	// The files that settings name for a shipped scenario lie in the current folder.
	if _, shipped := a.registry.Open(experiments.Lessons, name); shipped && len(settings) == 0 {
		return decode.File(name, raw, settings, a.registry)
	}
	root, err := os.OpenRoot(filepath.Dir(name)) // which no link leads out of
	if err != nil {
		return nil, misused("%w", err)
	}
	defer root.Close()
	if !utf8.ValidString(name) {
		name = untrusted.Path(name)
	}
	folder := &dataFolder{root: root}
	file, err := decode.FileIn(folder, name, raw, settings, a.registry)
	if err != nil {
		return nil, err
	}
	return file, a.spare(folder.opened...)
}

// remark says how the inputs of a scenario were understood.
func (a *app) remark(file *experiments.File) { a.printRemarks(file, file.Remarks) }

// printRemarks prints some of those of a file. A warning is printed with -q too, because the
// result may mislead without it.
func (a *app) printRemarks(file *experiments.File, remarks []string) {
	for _, remark := range remarks {
		if !a.quiet || slices.Contains(file.Warnings, remark) {
			a.printWarnings(remark)
		}
	}
}

// warnOfFiles prints the warnings about the files of a scenario, but not those about its design.
func (a *app) warnOfFiles(file *experiments.File) {
	ofDesign := file.Caveats.Without(caveat.DoubtfulData, caveat.GuessedEncoding).Warnings()
	for _, warning := range file.Warnings {
		if !slices.Contains(ofDesign, warning) {
			a.printWarnings(warning)
		}
	}
}

// printWarnings writes to standard error, with -q too.
func (a *app) printWarnings(warnings ...string) {
	for _, warning := range warnings {
		_, _ = fmt.Fprintf(a.err, "nines: %s\n", document.Printable(warning))
	}
}

func (a *app) read(name string) ([]byte, error) {
	if name == stdin {
		if err := a.spareStdin(); err != nil {
			return nil, err
		}
		return readScenario(name, a.in)
	}
	if raw, ok := a.registry.Open(experiments.Lessons, name); ok {
		return raw, nil
	}
	if !isPath(name) {
		return nil, a.unknownScenario(name)
	}
	if err := a.spare(name); err != nil {
		return nil, err
	}
	return readFile(name)
}

// readFile reads a scenario, or a part of one.
func readFile(name string) ([]byte, error) {
	info, err := os.Stat(name)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil, misused("there is no file %s", name)
	case err != nil:
		return nil, misused("%w", err)
	case isShardFolder(name):
		return nil, onlyShard(name)
	case info.IsDir():
		return nil, misused("%s is a folder, not a scenario", name)
	case info.Mode()&fs.ModeNamedPipe != 0 && !isShells(name):
		return nil, misused("%s is a pipe: a scenario is read from a file, or with - from standard input", name)
	}
	file, err := os.Open(name)
	if err != nil {
		return nil, misused("%w", err)
	}
	defer file.Close()
	return readScenario(name, file)
}

// isShells tells whether a pipe is what a shell makes of <(command).
func isShells(pipe string) bool {
	return strings.HasPrefix(pipe, "/dev/fd/") || strings.HasPrefix(pipe, "/proc/")
}

// isPath tells whether a name that is no shipped scenario's is that of a file.
func isPath(name string) bool {
	if strings.ContainsAny(name, "/.") || strings.ContainsRune(name, os.PathSeparator) {
		return true
	}
	_, err := os.Stat(name)
	return err == nil
}

// readScenario reads no more than a scenario may have, for what it reads may
// have no end; document.Parse refuses more.
func readScenario(name string, r io.Reader) ([]byte, error) {
	raw, err := io.ReadAll(io.LimitReader(r, document.BytesMax+1))
	if err != nil {
		return nil, misused("%w", err)
	}
	return raw, nil
}

func (a *app) unknownScenario(name string) error {
	names := a.registry.Shipped(experiments.Lessons)
	near := ""
	if found := words.Nearest(name, names); found != "" {
		near = "; did you mean " + found + "?"
	}
	return misused("no scenario %q%s\na scenario is one of %s, or the path of a file, such as ./%s.yaml", name, near, strings.Join(names, ", "), name)
}
