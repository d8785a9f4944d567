package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"
)

// symbol is a declaration of a package. A type includes its methods. A local variable of the same
// name counts as a use, which at worst runs a test needlessly.
type symbol struct {
	folder, name string
	inTest       bool // only test files see it
}

// sibling returns another symbol that the same file could declare.
func (s symbol) sibling(name string) symbol { return symbol{s.folder, name, s.inTest} }

// variable is the symbol of an environment variable.
func variable(name string) symbol { return symbol{name: name} }

// graph tells which declarations use which.
type graph struct {
	users map[symbol][]symbol
	tests []symbol
}

// leftOut are the folders that name the long tier's variable, and do no more work with it.
var leftOut = []string{"sim/tier", "experiments/internal/testsupport/slowtests"}

var testName = regexp.MustCompile(`^(Test|Fuzz|Example)`)

func readGraph(tree fs.FS) (*graph, error) {
	g := &graph{users: make(map[symbol][]symbol)}
	return g, fs.WalkDir(tree, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || name == "." {
			return err
		}
		ignoredByGo := entry.Name() == "testdata" || strings.ContainsAny(entry.Name()[:1], "._")
		if entry.IsDir() && (ignoredByGo || slices.Contains(leftOut, name)) {
			return fs.SkipDir
		}
		if ignoredByGo || path.Ext(name) != ".go" {
			return nil
		}
		text, err := fs.ReadFile(tree, name)
		if err != nil {
			return err
		}
		return g.addFile(name, text)
	})
}

func (g *graph) addFile(name string, text []byte) error {
	file, err := parser.ParseFile(token.NewFileSet(), name, text, parser.SkipObjectResolution)
	if err != nil {
		return err
	}
	here := symbol{folder: path.Dir(name), inTest: strings.HasSuffix(name, "_test.go")}
	imports := importedFolders(file)
	ast.Inspect(file, func(node ast.Node) bool {
		switch declared := node.(type) {
		case *ast.FuncDecl:
			owner := here.sibling(ownerOf(declared))
			g.addUses(owner, declared, imports)
			if here.inTest && declared.Recv == nil && testName.MatchString(owner.name) {
				g.tests = append(g.tests, owner)
			}
		case *ast.ValueSpec:
			for _, each := range declared.Names {
				g.addUses(here.sibling(each.Name), declared, imports)
			}
		case *ast.TypeSpec:
			g.addUses(here.sibling(declared.Name.Name), declared, imports)
		default:
			return true
		}
		return false
	})
	return nil
}

// importedFolders returns the folders of a file's imports, by the names that they have there.
func importedFolders(file *ast.File) map[string]string {
	folders := make(map[string]string)
	for _, spec := range file.Imports {
		folder := strings.TrimPrefix(strings.Trim(spec.Path.Value, `"`), module)
		name := path.Base(folder)
		if spec.Name != nil {
			name = spec.Name.Name
		}
		folders[name] = folder
	}
	return folders
}

// ownerOf returns the name of a function, or of a method's type.
func ownerOf(function *ast.FuncDecl) string {
	if function.Recv != nil {
		for node := range ast.Preorder(function.Recv.List[0].Type) {
			if name, ok := node.(*ast.Ident); ok {
				return name.Name
			}
		}
	}
	return function.Name.Name
}

func (g *graph) addUses(user symbol, declaration ast.Node, imports map[string]string) {
	add := func(used symbol) {
		g.users[used] = append(g.users[used], user)
		if user.inTest {
			used.inTest = true
			g.users[used] = append(g.users[used], user)
		}
	}
	for node := range ast.Preorder(declaration) {
		switch node := node.(type) {
		case *ast.BasicLit:
			add(variable(strings.Trim(node.Value, "\"`")))
		case *ast.Ident:
			add(symbol{folder: user.folder, name: node.Name})
		case *ast.SelectorExpr:
			if qualifier, ok := node.X.(*ast.Ident); ok && imports[qualifier.Name] != "" {
				add(symbol{folder: imports[qualifier.Name], name: node.Sel.Name})
			}
		}
	}
}

// testsThatReach returns the tests that use a symbol, however indirectly.
func (g *graph) testsThatReach(target symbol) []symbol {
	reaches := make(map[symbol]bool)
	for pending := []symbol{target}; len(pending) > 0; pending = pending[1:] {
		if next := pending[0]; !reaches[next] {
			reaches[next] = true
			pending = append(pending, g.users[next]...)
		}
	}
	return slices.DeleteFunc(slices.Clone(g.tests), func(test symbol) bool {
		inSetUp := reaches[test.sibling("TestMain")] || reaches[test.sibling("init")]
		return test.name == "TestMain" || !reaches[test] && !inSetUp
	})
}
