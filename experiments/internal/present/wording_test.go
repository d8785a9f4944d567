package present

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"nines/experiments/internal/answer"
	"nines/experiments/internal/failure/modes"
	"nines/experiments/internal/present/language"
)

// templates returns the first argument of each call of say or Format in a folder.
func templates(t *testing.T, folder string) (all []string) {
	names, _ := filepath.Glob(filepath.Join(folder, "*.go")) // the pattern is well formed
	for _, name := range slices.DeleteFunc(names, func(name string) bool { return strings.HasSuffix(name, "_test.go") }) {
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		for n := range ast.Preorder(file) {
			if template, ok := templateOf(n); ok {
				all = append(all, template)
			}
		}
	}
	return all
}

func templateOf(n ast.Node) (template string, ok bool) {
	call, isCall := n.(*ast.CallExpr)
	if !isCall || len(call.Args) == 0 {
		return "", false
	}
	method, isMethod := call.Fun.(*ast.SelectorExpr)
	literal, isLiteral := call.Args[0].(*ast.BasicLit)
	if !isMethod || !isLiteral || !slices.Contains([]string{"say", "Format"}, method.Sel.Name) {
		return "", false
	}
	if receiver, _ := method.X.(*ast.Ident); receiver != nil && receiver.Name == "p" { // Page.say looks up a whole text
		return "", false
	}
	template, err := strconv.Unquote(literal.Value)
	return template, err == nil
}

func TestEachTemplateIsTranslated(t *testing.T) {
	all, values := slices.Concat(templates(t, "."), templates(t, "layout")), strings.Fields("a b c d e f")
	if !slices.Contains(all, "The design meets its goal of {1}.") {
		t.Errorf("the templates were not found: %q", all)
	}
	for _, e := range []modes.Extent{modes.NoPods, modes.CrowdedPods, modes.OnlyPod, modes.GatheredPods} {
		all = append(all, e.Template()) // say gets these in a variable
	}
	for _, template := range all {
		if language.Chinese.Format(template, values...) == language.English.Format(template, values...) {
			t.Errorf("the section [format] of zh lacks:\n< %s", template)
		}
	}
}

// hasEnglish matches words that are no names.
var hasEnglish = regexp.MustCompile(`\b(the|of|is|and|minutes|year|fault)\b`)

// saysInBoth demands that a text has a part in English, and is translated whole.
func saysInBoth(t *testing.T, text func(language.Language) string, part string) {
	t.Helper()
	if got := text(language.English); !strings.Contains(got, part) {
		t.Errorf("got %q, want %q in it", got, part)
	}
	if got := text(language.Chinese); got == "" || hasEnglish.MatchString(got) {
		t.Errorf("not translated: %q", got)
	}
}

// viewed makes a text of the view of a year, in any language.
func viewed(y answer.OneYear, text func(yearView) string) func(language.Language) string {
	return func(l language.Language) string { return text(newYearView(y, nil, Source{Language: l})) }
}
