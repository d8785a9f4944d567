package promises

import (
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// TestNoNameIsRemoved looks for the exported names of the releases, which names.txt
// lists with one package a line. Methods, fields and signatures are left to .ci/api.
func TestNoNameIsRemoved(t *testing.T) {
	list, err := os.ReadFile("testdata/_frozen/names.txt")
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(list)) {
		dir, names, _ := strings.Cut(line, " ")
		declared := declaredIn(t, filepath.Join("../../../..", dir))
		for name := range strings.FieldsSeq(names) {
			if !declared[name] {
				t.Errorf("%s.%s is gone: keep it in %[1]s/deprecated.go", dir, name)
			}
		}
	}
}

// declaredIn returns the names at the top level of a package.
func declaredIn(t *testing.T, dir string) map[string]bool {
	declared := make(map[string]bool)
	files, _ := filepath.Glob(filepath.Join(dir, "*.go")) // the pattern is valid
	for _, name := range files {
		if strings.HasSuffix(name, "_test.go") {
			continue
		}
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		ast.Inspect(file, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.File, *ast.GenDecl:
				return true
			case *ast.FuncDecl:
				if n.Recv == nil {
					declared[n.Name.Name] = true
				}
			case *ast.TypeSpec:
				declared[n.Name.Name] = true
			case *ast.ValueSpec:
				for _, each := range n.Names {
					declared[each.Name] = true
				}
			}
			return false
		})
	}
	return declared
}
