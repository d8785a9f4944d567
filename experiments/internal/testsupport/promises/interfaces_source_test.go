package promises

import (
	"bytes"
	"encoding/json"
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// source is the module, checked by go/types. Its own packages are read from their files, because
// the compiler's export data leaves private types out.
type source struct {
	files    *token.FileSet
	packages map[string]*types.Package
	others   types.Importer
	comments map[token.Pos]string // of types and methods, by the position of their names
	asked    []assertion
}

// assertion is a type assertion to an interface, or such a case of a type switch.
type assertion struct {
	in      string // the path of the package
	operand ast.Expr
	of, to  types.Type
}

type listedPackage struct {
	ImportPath, Dir, Export string
	GoFiles                 []string
}

func goList(t *testing.T, args ...string) (all []listedPackage) {
	command := exec.Command("go", append([]string{"list"}, args...)...)
	command.Stderr = os.Stderr
	out, err := command.Output()
	if err != nil {
		t.Fatalf("go list: %v", err)
	}
	for decoder := json.NewDecoder(bytes.NewReader(out)); decoder.More(); {
		var p listedPackage
		if err := decoder.Decode(&p); err != nil {
			t.Fatal(err)
		}
		all = append(all, p)
	}
	return all
}

func within(path, folder string) bool { return strings.HasPrefix(path+"/", folder+"/") }

// mayAsk tells whether the table covers the interfaces and assertions of a package.
func mayAsk(path string) bool {
	return path == "nines/nodes/view" || within(path, "nines/experiments") && !strings.Contains(path, "/testsupport/")
}

func loadSource(t *testing.T) *source {
	var own []listedPackage // each after those that it imports
	var others []string
	for _, p := range goList(t, "-deps", "-json=ImportPath,Dir,GoFiles", "nines/experiments/...") {
		if within(p.ImportPath, "nines") {
			own = append(own, p)
		} else {
			others = append(others, p.ImportPath)
		}
	}
	exports := map[string]string{}
	for _, p := range goList(t, append([]string{"-export", "-json=ImportPath,Export"}, others...)...) {
		exports[p.ImportPath] = p.Export
	}
	s := &source{files: token.NewFileSet(), packages: map[string]*types.Package{}, comments: map[token.Pos]string{}}
	s.others = importer.ForCompiler(s.files, "gc", func(path string) (io.ReadCloser, error) { return os.Open(exports[path]) })
	for _, p := range own {
		s.check(t, p)
	}
	return s
}

func (s *source) Import(path string) (*types.Package, error) {
	if p := s.packages[path]; p != nil {
		return p, nil
	}
	return s.others.Import(path)
}

func (s *source) check(t *testing.T, p listedPackage) {
	var files []*ast.File
	for _, name := range p.GoFiles {
		file, err := parser.ParseFile(s.files, filepath.Join(p.Dir, name), nil, parser.ParseComments|parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		files = append(files, file)
	}
	info := &types.Info{Types: map[ast.Expr]types.TypeAndValue{}}
	config := types.Config{Importer: s, IgnoreFuncBodies: !mayAsk(p.ImportPath)}
	checked, err := config.Check(p.ImportPath, s.files, files, info)
	if err != nil {
		t.Fatal(err)
	}
	s.packages[p.ImportPath] = checked
	for _, file := range files {
		ast.Inspect(file, func(n ast.Node) bool {
			s.noteComment(n)
			operand, targets := asserted(n)
			for _, target := range targets {
				if to := info.TypeOf(target); to != nil && isOpen(to) {
					s.asked = append(s.asked, assertion{p.ImportPath, operand, info.TypeOf(operand), types.Unalias(to)})
				}
			}
			return true
		})
	}
}

func (s *source) noteComment(n ast.Node) {
	switch n := n.(type) {
	case *ast.FuncDecl:
		s.comments[n.Name.Pos()] = n.Doc.Text()
	case *ast.GenDecl:
		for _, spec := range n.Specs {
			if spec, ok := spec.(*ast.TypeSpec); ok {
				s.comments[spec.Name.Pos()] = spec.Doc.Text() + n.Doc.Text()
			}
		}
	}
}

// asserted returns the operand and the types of a type assertion or a type switch.
func asserted(n ast.Node) (operand ast.Expr, targets []ast.Expr) {
	switch n := n.(type) {
	case *ast.TypeAssertExpr:
		if n.Type != nil {
			return n.X, []ast.Expr{n.Type}
		}
	case *ast.TypeSwitchStmt:
		for inner := range ast.Preorder(n.Assign) {
			if guard, ok := inner.(*ast.TypeAssertExpr); ok && guard.Type == nil {
				operand = guard.X
			}
		}
		for _, clause := range n.Body.List {
			targets = append(targets, clause.(*ast.CaseClause).List...)
		}
	}
	return operand, targets
}

// isOpen tells whether a type is an interface of the covered packages that another package can
// implement. One with a private method only tells the types of its own package apart.
func isOpen(of types.Type) bool {
	if named, ok := types.Unalias(of).(*types.Named); ok && (named.Obj().Pkg() == nil || !mayAsk(named.Obj().Pkg().Path())) {
		return false
	}
	methods, ok := of.Underlying().(*types.Interface)
	return ok && methods.NumMethods() > 0 &&
		!slices.ContainsFunc(slices.Collect(methods.Methods()), func(m *types.Func) bool { return !m.Exported() })
}

// Receivers are the values of a kind that are asked for interfaces.
const (
	onOptions  = "the options"
	onInstance = "the instance"
	onProtocol = "a protocol"
	onPart     = "a part of a protocol"
	onAccount  = "the account"
	onFault    = "a fault"
)

// receivers returns what the operand of an assertion may be. For other values that a kind can
// hand to the simulator, it returns the name of their type.
func (s *source) receivers(a assertion) (all []string) {
	operand := strings.ToLower(types.ExprString(a.operand))
	switch name := types.TypeString(a.of, (*types.Package).Name); {
	case name == "experiments.Options", a.in == traitsPackage:
		return []string{onOptions}
	case name == "experiments.Instance":
		return []string{onInstance}
	case name == "nodes.Protocol":
		return []string{onProtocol}
	case name == "param.Grouped" && operand == "options":
		return []string{onOptions, onFault}
	case name == "param.Grouped":
		return []string{onFault}
	case strings.Contains(operand, ".account("):
		return []string{onAccount}
	case a.in == "nines/nodes/view": // Ask takes any of them
		return []string{onInstance, onProtocol, onPart}
	case within(a.of.String(), "nines/nodes") || within(a.of.String(), "nines/sim") || name == "any":
		return []string{"a " + name}
	}
	for _, before := range s.asked { // the operand is the result of another assertion
		if types.Identical(before.to, a.of) && !types.Identical(before.of, a.of) {
			all = append(all, s.receivers(before)...)
		}
	}
	return all
}
