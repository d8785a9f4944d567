package cli

import (
	"embed"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strings"

	"nines/experiments/internal/present"
	"nines/experiments/results"

	"github.com/spf13/cobra"
)

func (a *app) initCommand() *cobra.Command {
	var source, system, template string
	command := &cobra.Command{
		Use:   "init [DIR | FILE]",
		Short: "Create a scenario from a template, or a Go module for a protocol",
		Long: `With --template, write a starter scenario to a new file, with comments that say
what to change. The templates are web-shop, pipeline, two-regions and
replicated-store.

Without flags, create a small Go module in DIR, which must be empty or new. It has
a short protocol with a deliberate bug, a scenario that exposes the bug, and a
test. Its first build downloads the dependencies of nines, unless Go has cached
them.

With --system, add a new kind of system to the clone of nines that contains the
current folder. This creates two packages: one for the protocol, and one that
makes it available to scenarios.`,
		Example: `  nines init --template web-shop shop.yaml
  nines init mystore
  nines init --system coordination/lock
  cd mystore
  go run . run scenario.yaml`,
		Args:              atMost("the name of a folder"),
		ValidArgsFunction: folders,
		RunE: func(_ *cobra.Command, args []string) error {
			if template != "" && (system != "" || source != "") {
				return misused("--template writes only a scenario, so it takes neither --system nor --nines")
			} else if template != "" {
				return a.writeTemplate(template, args)
			}
			if system != "" && len(args) == 0 {
				return a.initializeSystem(system, source)
			} else if system != "" {
				return misused("--system writes into the source of nines, not into %s: use --nines to name the source folder", args[0])
			}
			dir := "."
			if len(args) > 0 {
				dir = args[0]
			}
			return a.initialize(dir, source)
		},
	}
	command.Flags().Var(nameFlag(&template), "template", "write the starter scenario of this name to FILE (default file: NAME.yaml)")
	command.Flags().Var(nameFlag(&system), "system", "add a kind of system of this name to the source of nines")
	command.Flags().Var(folderFlag(&source), "nines", "folder with the source of nines (default: detected automatically)")
	_ = command.RegisterFlagCompletionFunc("template", a.completeTemplate) // the flag is there
	a.completeFlags(command, nil)
	return command
}

// initialize writes the module.
func (a *app) initialize(dir, source string) error {
	if err := vacant(dir); err != nil {
		return err
	}
	source, err := findSource(source, startingPoints()...)
	if err != nil && Source != nil {
		source = filepath.Join(dir, "nines")
		isNew := !isThere(source)
		if err = os.CopyFS(source, Source); err != nil {
			if isNew {
				_ = os.RemoveAll(source) // or the next try would find the folder taken
			}
			return misused("%w", err)
		}
	}
	if err != nil {
		return err
	}
	files, err := newModule(dir, source)
	if err != nil {
		return err
	}
	for name, text := range files {
		if err := results.Write(dir, name, text); err != nil {
			return misused("%w", err)
		}
	}
	return a.tellModule(dir)
}

// vacant demands a folder with nothing in it, or nothing but the beginning of
// a repository; or no folder at all.
func vacant(dir string) error {
	entries, err := os.ReadDir(dir)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil
	case err != nil:
		return misused("%w", err)
	}
	for _, entry := range entries {
		if entry.Name() != ".git" {
			return misused("%s is not empty (%s), and nothing is overwritten: name a new folder, as in nines init mystore", dir, entry.Name())
		}
	}
	return nil
}

// newModule returns the texts of a module's files by their names.
func newModule(dir, source string) (map[string][]byte, error) {
	path, err := filepath.Abs(dir)
	if err != nil {
		return nil, misused("%w", err)
	}
	name := moduleName(filepath.Base(path))
	files := embedded("starter")
	files[".gitignore"] = []byte("/results/\n/" + name + "\n")
	mod, err := os.ReadFile(filepath.Join(source, "go.mod"))
	if err != nil {
		return nil, misused("%w", err)
	}
	replacement := source
	if inside, err := filepath.Rel(dir, source); err == nil && filepath.IsLocal(inside) {
		replacement = "./" + filepath.ToSlash(inside)
	}
	files["go.mod"] = moduleText(name, replacement, string(mod))
	// The sums of all that nines depends on; more than a module needs is no
	// error.
	if files["go.sum"], err = os.ReadFile(filepath.Join(source, "go.sum")); err != nil {
		return nil, misused("%w", err)
	}
	return files, nil
}

// tellModule says what was written, and what to do with it.
func (a *app) tellModule(dir string) error {
	p := newPage(a.out)
	p.Heading("a module with a protocol of your own in " + dir)
	p.Paragraphs(`
  main.go        a store with one primary, added to the nines commands
  scenario.yaml  a crash that exposes the store's bug
  main_test.go   runs the scenario
  README.md      what to do next
  go.mod         the module
  go.sum         its dependencies
  .gitignore     keeps results and the program out of the repository`)
	if isThere(filepath.Join(dir, "nines")) {
		p.Line("  nines/         the source of nines, on which it builds")
	}
	p.Line("")
	p.Heading("next")
	if filepath.Clean(dir) != "." {
		p.Line("  cd %s", present.Argument(dir))
	}
	p.Paragraphs(`
  go build .                  a program like nines, with this store
  go test .                   run the scenario and check its expectations
  go run . run scenario.yaml  show what the clients observed`)
	p.Line("")
	p.Paragraphs("For a design in one file, without Go:\n\n  nines init --template web-shop design.yaml")
	return p.Print()
}

// moduleName makes the name of a module from that of a folder.
func moduleName(folder string) string {
	name := strings.Trim(regexp.MustCompile(`[^a-zA-Z0-9_-]`).ReplaceAllString(folder, "-"), "-_")
	if name == "" || name == modulePath {
		return "my" + name + "lab"
	}
	return name
}

// The language version and the requirements in a go.mod as the go command formats
// it.
var (
	languageLine = regexp.MustCompile(`(?m)^go .*$`)
	requirement  = regexp.MustCompile(`(?m)^(?:require |\t)(\S+ v\S+)(?: //.*)?$`)
)

// moduleText writes a go.mod for a module that builds on the source of nines
// in a folder. What nines requires, it requires too: so the go command has
// nothing to look for.
func moduleText(name, source, ninesMod string) []byte {
	var b strings.Builder
	fmt.Fprintf(&b, "module %s\n\n%s\n\nrequire %s v0.0.0\n\nrequire (\n", name, languageLine.FindString(ninesMod), modulePath)
	for _, found := range requirement.FindAllStringSubmatch(ninesMod, -1) {
		fmt.Fprintf(&b, "\t%s // indirect\n", found[1])
	}
	fmt.Fprintf(&b, ")\n\nreplace %s => %s\n", modulePath, modQuote(source))
	return []byte(b.String())
}

// modQuote quotes a path where a go.mod would take it apart.
func modQuote(path string) string {
	if strings.ContainsAny(path, " \t\"'`(),[]{}") || strings.Contains(path, "//") {
		return fmt.Sprintf("%q", path)
	}
	return path
}

// contents are what init writes.
//
//go:embed starter
var contents embed.FS

// embedded returns the files of a folder by their names, without the ending .txt.
func embedded(folder string) map[string][]byte {
	entries, err := contents.ReadDir(folder)
	if err != nil {
		panic(err) // it is embedded
	}
	texts := make(map[string][]byte)
	for _, entry := range entries {
		if text, err := contents.ReadFile(path.Join(folder, entry.Name())); err == nil { // not a folder
			texts[strings.TrimSuffix(entry.Name(), ".txt")] = text
		}
	}
	return texts
}
