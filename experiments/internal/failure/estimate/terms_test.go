package estimate

import (
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"slices"
	"strings"
	"testing"
)

func TestEachTermIsAFunctionThatTheMethodNames(t *testing.T) {
	page, err := os.ReadFile("../../../../docs/evidence/year-method.md")
	if err != nil {
		t.Fatal(err)
	}
	file, err := parser.ParseFile(token.NewFileSet(), "terms.go", nil, 0)
	if err != nil {
		t.Fatal(err)
	}
	var functions, audited []string
	for _, d := range file.Decls {
		if f, ok := d.(*ast.FuncDecl); ok && f.Name.Name != "addTerms" {
			functions = append(functions, f.Name.Name)
		}
	}
	for _, term := range new(Line).terms() {
		audited = append(audited, term.Name)
		if !strings.Contains(string(page), "`"+term.Name+"`") {
			t.Errorf("the method's page does not name %s", term.Name)
		}
	}
	if !slices.Equal(functions, audited) {
		t.Errorf("terms.go has %q, and a ledger shows %q", functions, audited)
	}
}
