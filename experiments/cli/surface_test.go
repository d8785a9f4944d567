package cli

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/formula"
	"nines/experiments/internal/vocabulary/product"
	"nines/experiments/param"
	"nines/experiments/systems"
	"nines/sim/dist"
	"nines/sim/golden"
)

// TestSurface holds what users can rely on against the lists in .ci/surface. The flag -rewrite
// only adds lines, so nobody can take a promise back by recording the lists again.
func TestSurface(t *testing.T) {
	registry := systems.Builtin()
	for list, lines := range map[string][]string{
		"go.txt":       exportedNames(t),
		"flags.txt":    commandsAndFlags((&app{registry: registry}).rootCommand()),
		"scenario.txt": scenarioWords(registry),
	} {
		file := "../../.ci/surface/" + list
		recorded, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		slices.Sort(lines)
		var gone []string
		for line := range strings.Lines(string(recorded)) {
			line = strings.TrimSpace(line)
			if _, found := slices.BinarySearch(lines, line); !found {
				gone = append(gone, line)
				t.Errorf(".ci/surface/%s promises %q, which is gone or changed. If no release had it, delete this line from the file; otherwise bring it back", list, line)
			}
		}
		lines = append(lines, gone...)
		slices.Sort(lines)
		golden.Equal(t, file, strings.Join(slices.Compact(lines), "\n")+"\n")
	}
}

// exportedNames lists the names, methods and fields of all public packages. Their types are left to .ci/api.
func exportedNames(t *testing.T) (lines []string) {
	err := fs.WalkDir(os.DirFS("../.."), ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil || name == ".":
			return err
		case entry.IsDir() && (entry.Name() == "internal" || entry.Name() == "testdata" || entry.Name()[0] == '.'):
			return fs.SkipDir
		case path.Ext(name) != ".go" || strings.HasSuffix(name, "_test.go"):
			return nil
		}
		file, err := parser.ParseFile(token.NewFileSet(), "../../"+name, nil, parser.SkipObjectResolution)
		if err != nil || file.Name.Name == "main" {
			return err
		}
		for _, declared := range declaredNames(file) {
			if owner, member, is := strings.Cut(declared, "."); token.IsExported(owner) && (!is || token.IsExported(member)) {
				lines = append(lines, path.Dir(name)+" "+declared)
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return lines
}

// declaredNames returns the top-level names of a file, and the members of its types as Type.Member.
func declaredNames(file *ast.File) (names []string) {
	ast.Inspect(file, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.File, *ast.GenDecl:
			return true
		case *ast.FuncDecl:
			owner := ""
			if n.Recv != nil {
				owner = bareName(n.Recv.List[0].Type) + "."
			}
			names = append(names, owner+n.Name.Name)
		case *ast.ValueSpec:
			for _, name := range n.Names {
				names = append(names, name.Name)
			}
		case *ast.TypeSpec:
			names = append(names, n.Name.Name)
			for _, member := range memberNames(n.Type) {
				names = append(names, n.Name.Name+"."+member)
			}
		}
		return false
	})
	return names
}

func memberNames(of ast.Expr) (names []string) {
	var members []*ast.Field
	switch of := of.(type) {
	case *ast.StructType:
		members = of.Fields.List
	case *ast.InterfaceType:
		members = of.Methods.List
	}
	for _, member := range members {
		if member.Names == nil {
			names = append(names, bareName(member.Type))
		}
		for _, name := range member.Names {
			names = append(names, name.Name)
		}
	}
	return names
}

// bareName returns T for *p.T[X].
func bareName(of ast.Expr) string {
	name, _, _ := strings.Cut(types.ExprString(of), "[")
	return name[strings.LastIndexAny(name, "*.")+1:]
}

func commandsAndFlags(command *cobra.Command) []string {
	name := command.CommandPath()
	lines := []string{name}
	for _, alias := range command.Aliases {
		lines = append(lines, name+" is also "+alias)
	}
	command.LocalFlags().VisitAll(func(flag *pflag.Flag) {
		lines = append(lines, name+" --"+flag.Name)
		if flag.Shorthand != "" {
			lines = append(lines, name+" --"+flag.Name+" is also -"+flag.Shorthand)
		}
	})
	for _, below := range command.Commands() {
		lines = append(lines, commandsAndFlags(below)...)
	}
	return lines
}

// scenarioWords lists the words that a scenario may use.
func scenarioWords(registry *experiments.Registry) (lines []string) {
	for _, part := range decode.Parts() {
		lines = append(lines, keyLines("part "+part.Name, part.Keys)...)
	}
	for _, kind := range registry.Systems {
		lines = append(append(lines, "kind "+kind.Kind), keyLines("kind "+kind.Kind, kind.New().Params())...)
		for _, measure := range kind.Measures {
			lines = append(lines, "measure "+measure.Name+" of "+kind.Kind)
		}
		for _, event := range kind.Events {
			lines = append(lines, "event "+event.Name+" of "+kind.Kind)
		}
	}
	for _, p := range product.All(registry) { // without defaults, which may be corrected
		lines = append(lines, "product "+p.Name)
		for _, s := range p.Settings {
			for _, name := range append([]string{s.Name}, s.Also...) {
				lines = append(lines, "product "+p.Name+" setting "+name)
			}
		}
	}
	for _, fault := range registry.Faults {
		lines = append(append(lines, "fault "+fault.Name), keyLines("fault "+fault.Name, fault.New().Params())...)
	}
	for _, measure := range registry.Measures {
		lines = append(lines, "measure "+measure.Name)
		for _, name := range measure.Synonyms {
			lines = append(lines, "measure "+measure.Name+" is also "+name)
		}
	}
	for _, distribution := range dist.Descriptions() {
		lines = append(lines, "distribution "+distribution.Name)
	}
	for _, function := range formula.Functions() {
		lines = append(lines, "formula "+function.Name)
	}
	for _, figure := range decode.FigureKinds() {
		lines = append(lines, "figure "+figure.Name)
	}
	return lines
}

// keyLines lists keys at any depth with their defaults. Each choice has a line of its own, so
// that a new one is an addition.
func keyLines(prefix string, table []param.Param) (lines []string) {
	for _, p := range table {
		key := prefix + "." + p.Name
		lines = append(lines, strings.TrimSuffix(key+" = "+p.Default, " = "))
		for _, s := range p.SynonymsIn(table) {
			lines = append(lines, key+" is also "+s.Name)
		}
		for _, choice := range p.Value.Choices {
			if choice != "true" && choice != "false" {
				lines = append(lines, key+" may be "+choice)
			}
		}
		if p.Value.Named {
			key += ".NAME"
		}
		lines = append(lines, keyLines(key, p.Value.Inner)...)
	}
	return lines
}
