package promises

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"nines/sim/tier"
)

// mayTranslateComposed lists the functions that compose English and then have it translated. Each has
// its reason. The list may only shrink.
var mayTranslateComposed = map[string]string{
	"report.ConclusionIn":  "report.Language, which is public, takes finished English",
	"report.closing":       "report.Language, which is public, takes finished English",
	"report.say":           "report.Language, which is public, takes finished English",
	"report.timeline":      "report.Language, which is public, takes finished English",
	"figures.add":          "another program's report.Language gets the same English in DrawNamed",
	"figures.routes":       "figures.add needs the title in English",
	"figures.tasks":        "figures.add needs the title in English",
	"language.Measure":     "Expression.Label, which is public, fills the label of a measure in English",
	"cli.close":            "older than the rule: the last line of nines grade",
	"sketch.fields":        "older than the rule: the unit of a field",
	"sketch.roleLabel":     "older than the rule: a label of the designer",
	"sketch.routingForm":   "older than the rule: a label of the designer",
	"sketch.withEndpoints": "older than the rule: a label of the designer",
}

// TestTemplatesAreTranslatedBeforeTheyAreFilled goes by syntax alone, so it misses a text that another
// function has composed. Such a text needs a pattern, which TestNoNewPatterns of package language refuses.
func TestTemplatesAreTranslatedBeforeTheyAreFilled(t *testing.T) {
	tier.Middle(t)
	used := make(map[string]bool)
	eachSourceFile(t, func(name string, fset *token.FileSet, file *ast.File) {
		for _, declared := range file.Decls {
			place := path.Base(path.Dir(name))
			if function, ok := declared.(*ast.FuncDecl); ok {
				place += "." + function.Name.Name
			}
			for _, at := range composedLookups(declared) {
				used[place] = true
				if mayTranslateComposed[place] == "" {
					t.Errorf("%v: %s translates English that it has composed: use Language.Format instead", fset.Position(at), place)
				}
			}
		}
	})
	for place := range mayTranslateComposed {
		if !used[place] {
			t.Errorf("%s needs no exemption any more", place)
		}
	}
}

// lookups matches the functions that translate their last argument as finished English.
var lookups = regexp.MustCompile(`\.(Text|Lookup|Part)$|^language\.(All)?Both$|^Translated$`)

// composedLookups returns where a declaration translates a composed text, or a variable that was assigned one.
func composedLookups(root ast.Node) (found []token.Pos) {
	composed := make(map[string]bool) // the variables
	for n := range ast.Preorder(root) {
		switch n := n.(type) {
		case *ast.AssignStmt:
			for i, value := range n.Rhs {
				if n.Tok == token.ADD_ASSIGN || isComposed(value, composed) {
					composed[types.ExprString(n.Lhs[i])] = true
				}
			}
		case *ast.CallExpr:
			isLookup := lookups.MatchString(types.ExprString(n.Fun)) && len(n.Args) > 0
			if isLookup && isComposed(n.Args[len(n.Args)-1], composed) {
				found = append(found, n.Pos())
			}
		}
	}
	return found
}

// isComposed tells whether an expression is formatted, or concatenated from more than literals.
func isComposed(e ast.Expr, variables map[string]bool) bool {
	switch e := e.(type) {
	case *ast.BinaryExpr:
		return e.Op == token.ADD && !isLiteral(e)
	case *ast.CallExpr:
		name := types.ExprString(e.Fun)
		passesText := strings.HasPrefix(name, "strings.") || name == "cmp.Or" || name == "append"
		hasComposed := slices.ContainsFunc(e.Args, func(arg ast.Expr) bool { return isComposed(arg, variables) })
		return strings.HasPrefix(name, "fmt.Sprint") || passesText && hasComposed
	}
	return variables[types.ExprString(e)]
}

// isLiteral also accepts a long literal that is written in pieces.
func isLiteral(e ast.Expr) bool {
	if sum, ok := e.(*ast.BinaryExpr); ok {
		return isLiteral(sum.X) && isLiteral(sum.Y)
	}
	_, ok := e.(*ast.BasicLit)
	return ok
}

func TestComposedLookupsAreFound(t *testing.T) {
	for code, want := range map[string]int{
		`l.Text("Fault " + name)`:                                    1,
		`l.Lookup(fmt.Sprintf("%d runs", n))`:                        1,
		`l.Part("mode", strings.TrimSpace(name+" fails"))`:           1,
		`language.Both("Traffic to " + to)`:                          1,
		`func() { s := "Fault " + name; l.Text(s) }`:                 1,
		`func() { s := "Fault "; s += name; l.Text(s) }`:             1,
		`func() { s := append(s, a+" fails"); language.AllBoth(s) }`: 1,
		`l.Text("A long " + "sentence.")`:                            0,
		`l.Text(file.Title) + "."`:                                   0,
		`l.Format("Fault {1}", name+suffix)`:                         0,
	} {
		e, err := parser.ParseExpr(code)
		if err != nil {
			t.Fatal(err)
		}
		if got := len(composedLookups(e)); got != want {
			t.Errorf("%s: %d found, want %d", code, got, want)
		}
	}
}
