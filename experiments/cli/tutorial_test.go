package cli_test

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"nines/experiments/scenariotest"
	"nines/sim/tier"
)

const tutorialSteps = 4

// tutorialSections returns the blocks of each section of the tutorial. The steps come first.
func tutorialSections(t *testing.T) (sections [][]codeBlock) {
	for _, section := range strings.Split(projectFile(t, "docs/manual/protocol.md"), "\n## ")[1:] {
		sections = append(sections, codeBlocks(section))
	}
	if len(sections) < tutorialSteps {
		t.Fatalf("the tutorial has %d sections, want its %d steps", len(sections), tutorialSteps)
	}
	return sections
}

func tutorialStep(t *testing.T, step int) string {
	return projectFile(t, fmt.Sprintf("experiments/internal/course/tutorial/step%d/main.go", step))
}

// declarations are a Go file: the text of each import, type and function, by name.
type declarations map[string]string

// add does what the tutorial asks of its reader: a declaration replaces that of the same name.
func (all declarations) add(t *testing.T, code string) {
	t.Helper()
	code = "package main\n" + strings.TrimPrefix(code, "package main\n")
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, "", code, parser.ParseComments|parser.SkipObjectResolution)
	if err != nil {
		t.Fatalf("%v in\n%s", err, code)
	}
	for _, spec := range file.Imports {
		all[spec.Path.Value] = "import " + spec.Path.Value
	}
	put := func(name *ast.Ident, doc *ast.CommentGroup, d ast.Decl) {
		from := d.Pos()
		if doc != nil {
			from = doc.Pos()
		}
		all[name.Name] = code[files.Position(from).Offset:files.Position(d.End()).Offset]
	}
	for _, d := range file.Decls {
		switch d := d.(type) {
		case *ast.FuncDecl:
			put(d.Name, d.Doc, d)
		case *ast.GenDecl:
			if d.Tok == token.TYPE && len(d.Specs) == 1 {
				put(d.Specs[0].(*ast.TypeSpec).Name, d.Doc, d)
			} else if d.Tok != token.IMPORT {
				t.Fatalf("want only imports, single types and functions in\n%s", code)
			}
		}
	}
}

func (all declarations) String() string {
	text := "package main\n"
	for _, name := range slices.Sorted(maps.Keys(all)) { // imports first, because of their quotes
		text += "\n" + all[name] + "\n"
	}
	return text
}

// Whoever types the blocks of the page has the program of each step, with nothing left out.
func TestTutorialQuotesItsSteps(t *testing.T) {
	typed := declarations{}
	for i, blocks := range tutorialSections(t)[:tutorialSteps] {
		for _, b := range blocks {
			if b.language == "go" {
				typed.add(t, b.text)
			}
		}
		kept := declarations{}
		kept.add(t, tutorialStep(t, i+1))
		both := maps.Clone(kept)
		maps.Copy(both, typed)
		for name := range both {
			if typed[name] != kept[name] {
				t.Errorf("step %d: the page gives\n%s\nbut the program has\n%s", i+1, cmp.Or(typed[name], "nothing"), cmp.Or(kept[name], "nothing"))
			}
		}
	}
}

// student follows the tutorial.
type student struct {
	desk
	t       *testing.T
	program declarations
	printed string // by the last sh block
}

func newStudent(t *testing.T) *student {
	for _, program := range []string{"go", "sh"} {
		if _, err := exec.LookPath(program); err != nil {
			t.Skip("the tutorial needs", program)
		}
	}
	return &student{desk: desk{t, t.TempDir()}, t: t, program: declarations{}}
}

func (s *student) do(b codeBlock) {
	switch b.language {
	case "go":
		s.program.add(s.t, b.text)
		write(s.t, filepath.Join(s.dir, "main.go"), s.program.String())
	case "yaml":
		for line := range strings.Lines(b.text) {
			key, _, _ := strings.Cut(line, ":")
			s.replaceLine("scenario.yaml", key+":", line)
		}
	case "sh":
		s.printed = ""
		for line := range strings.Lines(b.text) {
			s.printed += s.command(strings.TrimSpace(line))
		}
	default:
		if !strings.Contains(oneLine(s.printed), oneLine(b.text)) {
			s.Errorf("the tutorial shows\n%s\nbut its commands print\n%s", b.text, s.printed)
		}
	}
}

// replaceLine replaces the line of a file that begins with prefix.
func (s *student) replaceLine(name, prefix, line string) {
	name = filepath.Join(s.dir, name)
	text, err := os.ReadFile(name)
	old := regexp.MustCompile(`(?m)^` + regexp.QuoteMeta(prefix) + `.*\n`)
	if err != nil || !old.Match(text) {
		s.Fatalf("%s has no line %q: %v", name, prefix, err)
	}
	write(s.t, name, old.ReplaceAllLiteralString(string(text), line))
}

// command enters a line. The module builds on this source, with the modules that Go has already.
func (s *student) command(line string) string {
	if folder, ok := strings.CutPrefix(line, "cd "); ok {
		s.dir = filepath.Join(s.dir, folder)
		return ""
	}
	if strings.HasPrefix(line, "nines init ") {
		source, err := filepath.Abs("../..")
		if err != nil {
			s.Fatal(err)
		}
		line += " --nines '" + source + "'"
	}
	printed := s.enter("GOPROXY=off GOWORK=off GOGC=400 " + line) // most of the time is the linker's
	// go run ends with 1 whatever went wrong, also if the program did not compile.
	if m := exitComment.FindStringSubmatch(line); m != nil && !strings.HasSuffix(printed, "exit status "+m[1]+"\n") {
		s.Errorf("%s: want exit status %s of the program\n%s", line, m[1], printed)
	}
	return printed
}

// Each program takes seconds to link, so those of step 1 and after the steps run only in the long tier.
func TestTutorialCommands(t *testing.T) {
	tier.Middle(t)
	t.Parallel()
	s, sections := newStudent(t), tutorialSections(t)
	if !scenariotest.Long() {
		sections[0] = slices.DeleteFunc(sections[0], func(b codeBlock) bool {
			return b.language == "text" || strings.HasPrefix(b.text, "go run")
		})
	}
	for _, b := range slices.Concat(sections[:tutorialSteps]...) {
		s.do(b)
	}
	s.drew("found.svg", "docs/pictures/protocol.svg")
	if !scenariotest.Long() {
		return
	}
	s.replaceLine("main_test.go", "\tt.Skip(", "")
	s.command("go test .")
	for _, b := range slices.Concat(sections[tutorialSteps:]...) {
		s.do(b)
	}
}

func TestTutorialSurvives(t *testing.T) {
	if !scenariotest.Long() {
		t.Skip("takes minutes: NINES_LONG=1")
	}
	t.Parallel()
	s := newStudent(t)
	s.command("nines init mystore")
	s.command("cd mystore")
	for _, b := range tutorialSections(t)[0] {
		if b.language == "yaml" {
			s.do(b)
		}
	}
	write(t, filepath.Join(s.dir, "main.go"), tutorialStep(t, tutorialSteps))
	// Each world has the next seed, so these hunts share none.
	for _, flags := range []string{
		"--worlds 10000",
		"--worlds 500 --seed 100000 --set sites.A=4",
		"--worlds 500 --seed 200000 --set sites.A=5",
		"--worlds 500 --seed 300000 --set 'load.users.keys=uniform(1)'",
	} {
		want := "No invariant was violated in " + strings.Fields(flags)[1] + " fault schedules."
		if printed := s.command("go run . hunt scenario.yaml -q " + flags); !strings.Contains(strings.ReplaceAll(printed, ",", ""), want) {
			t.Errorf("%s:\n%s", flags, printed)
		}
	}
}
