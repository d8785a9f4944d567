package cli

import (
	"fmt"
	"go/format"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/platform/atomicfile"
)

// concernDefault is the folder under nodes in which a new protocol begins.
const concernDefault = "replication"

// systemName is what a package, a kind of system and its folders can be called.
var systemName = regexp.MustCompile(`^[a-z][a-z0-9]{1,30}$`)

// systemsList is the file with the list of the kinds of systems.
const systemsList = "experiments/systems/systems.go"

// initializeSystem writes the two folders of a new kind of system into the source
// of nines, and its line into the list.
func (a *app) initializeSystem(name, source string) error {
	concern := concernDefault
	if before, after, isPath := strings.Cut(name, "/"); isPath {
		concern, name = before, after
	}
	if !systemName.MatchString(name) || !systemName.MatchString(concern) {
		return misused("--system %s: want a lower-case name, optionally after a protocol category, such as coordination/lock", name)
	}
	source, err := findSource(source, ".") // it must not change a clone that the user has not chosen
	if err != nil {
		return err
	}
	if a.registry.System(name) != nil {
		return misused("there is already a kind of system called %q: choose another name", name)
	}
	lesson := name
	for slices.Contains(a.registry.Shipped(experiments.Lessons), lesson) {
		lesson = "my-" + lesson
	}
	protocol, kind := path.Join("nodes", concern, name), path.Join("experiments/systems", name)
	files := make(map[string][]byte)
	for from, to := range map[string]string{"protocol": protocol, "kind": kind} {
		if _, err := os.Stat(filepath.Join(source, to)); err == nil {
			return misused("there is a folder %s already: choose another name", to)
		}
		for file, text := range embedded("starter/system/" + from) {
			file = strings.ReplaceAll(file, "sample", name)
			if file == "lesson.yaml" {
				file = "lessons/" + lesson + ".yaml"
			}
			filled := strings.NewReplacer("CONCERN", concern, "LESSON", lesson, "sample", name).Replace(string(text))
			files[path.Join(to, file)] = []byte(filled)
		}
	}
	if files[systemsList], err = listed(source, name); err != nil {
		return err
	}
	for name, text := range files {
		if strings.HasSuffix(name, ".go") {
			if text, err = format.Source(text); err != nil {
				return fmt.Errorf("%s: %w", name, err)
			}
		}
		file := filepath.Join(source, filepath.FromSlash(name))
		if err := os.MkdirAll(filepath.Dir(file), 0o777); err != nil {
			return misused("%w", err)
		}
		if err := atomicfile.Write(file, text); err != nil {
			return misused("%w", err)
		}
	}
	return a.tellSystem(name, lesson, protocol, kind)
}

// listed returns the list of kinds with one more. That goes last, because the laws take the first
// kind that fits as the helper of another.
func listed(source, name string) ([]byte, error) {
	raw, err := os.ReadFile(filepath.Join(source, filepath.FromSlash(systemsList)))
	if err != nil {
		return nil, misused("%w", err)
	}
	const firstImport, end = "\t\"nines/experiments/systems/", "\t\t},\n\t\tFaults:"
	text := strings.Replace(string(raw), firstImport, firstImport+name+"\"\n"+firstImport, 1)
	text = strings.Replace(text, end, name+".Kind(),\n"+end, 1)
	return []byte(text), nil
}

// tellSystem says what was written, and what to do with it.
func (a *app) tellSystem(name, lesson, protocol, kind string) error {
	p := newPage(a.out)
	p.Paragraphs(strings.NewReplacer("NAME", name, "LESSON", lesson, "PROTOCOL", protocol, "KIND", kind, "LIST", systemsList).Replace(`
# a kind of system called NAME
  PROTOCOL  the protocol (a state machine that exchanges messages) and its test
  KIND      the kind's scenario keys, measures and lesson, and a test that runs the lesson
  LIST      has a new line that registers the kind

# next
  go test ./PROTOCOL ./KIND  both folders
  go run . run LESSON        the lesson
  go run . explain NAME      the generated documentation
  docs/extending/kinds.md    what else the tests of the project need`))
	if lesson != name {
		p.Line("")
		p.Paragraphs(fmt.Sprintf("The lesson is called %s, because there is a lesson %s already.", lesson, name))
	}
	return p.Print()
}
