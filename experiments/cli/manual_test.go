package cli_test

import (
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"nines/experiments/decode"
	"nines/experiments/systems"
)

// project has README.md and docs. Pages are named from there.
var project = os.DirFS("../..")

func projectFile(t testing.TB, name string) string {
	t.Helper()
	raw, err := fs.ReadFile(project, name)
	if err != nil {
		t.Fatal(err)
	}
	return string(raw)
}

// manualPages returns README.md and all pages of the manual.
func manualPages(t testing.TB) []string {
	t.Helper()
	pages := []string{"README.md"}
	if err := fs.WalkDir(project, "docs", func(name string, _ fs.DirEntry, err error) error {
		if path.Ext(name) == ".md" {
			pages = append(pages, name)
		}
		return err
	}); err != nil {
		t.Fatal(err)
	}
	return pages
}

var (
	fenced      = regexp.MustCompile("(?ms)^```(\\w*)\n(.*?)^```$")
	linkTarget  = regexp.MustCompile(`\]\(([^)\s]+)\)`)
	headingLine = regexp.MustCompile(`(?m)^#+ (.*)$`)
	notInAnchor = regexp.MustCompile(`[^\pL\pN_ -]`)
)

type codeBlock struct{ language, text string }

func codeBlocks(page string) (all []codeBlock) {
	for _, m := range fenced.FindAllStringSubmatch(page, -1) {
		all = append(all, codeBlock{m[1], m[2]})
	}
	return all
}

// oneLine makes texts comparable that are wrapped or indented differently.
func oneLine(text string) string { return " " + strings.Join(strings.Fields(text), " ") + " " }

// anchors returns what links call the headings of a page.
func anchors(page string) (all []string) {
	for _, m := range headingLine.FindAllStringSubmatch(fenced.ReplaceAllString(page, ""), -1) {
		all = append(all, strings.ReplaceAll(notInAnchor.ReplaceAllString(strings.ToLower(m[1]), ""), " ", "-"))
	}
	return all
}

func TestManualLinks(t *testing.T) {
	t.Parallel()
	index := projectFile(t, "docs/README.md")
	headings := map[string][]string{}
	for _, page := range manualPages(t) {
		// The page of a kind is listed by the page of all kinds.
		isListed := path.Base(page) == "README.md" || path.Dir(page) == "docs/reference/kinds"
		if !isListed && !strings.Contains(index, "]("+strings.TrimPrefix(page, "docs/")+")") {
			t.Errorf("docs/README.md lacks %s", page)
		}
		for _, m := range linkTarget.FindAllStringSubmatch(fenced.ReplaceAllString(projectFile(t, page), ""), -1) {
			if strings.Contains(m[1], "://") {
				continue
			}
			file, anchor, _ := strings.Cut(m[1], "#")
			target := page
			if file != "" {
				target = path.Join(path.Dir(page), file)
			}
			if _, err := fs.Stat(project, target); err != nil {
				t.Errorf("%s: %v", page, err)
				continue
			}
			if anchor != "" && headings[target] == nil {
				headings[target] = anchors(projectFile(t, target))
			}
			if anchor != "" && !slices.Contains(headings[target], anchor) {
				t.Errorf("%s: %s has no heading %s", page, target, anchor)
			}
		}
	}
}

// A reader of docs/manual is led from each page to the next, in the order of the index.
func TestManualIsReadInOrder(t *testing.T) {
	t.Parallel()
	var order []string
	for _, m := range regexp.MustCompile(`(?m)^\d+\. \[.*\]\(manual/(\S+)\)`).FindAllStringSubmatch(projectFile(t, "docs/README.md"), -1) {
		order = append(order, m[1])
	}
	if pages, _ := fs.Glob(project, "docs/manual/*.md"); len(pages) != len(order) { // the pattern is well formed
		t.Fatalf("the index numbers %v, but the pages are %v", order, pages)
	}
	for i, page := range order {
		text := projectFile(t, "docs/manual/"+page)
		if i+1 < len(order) {
			if next := captured(t, `\nNext: \[.*\]\((\S+)\)`, text); next != order[i+1] {
				t.Errorf("%s leads to %s, and the index to %s", page, next, order[i+1])
			}
		}
		if page != "installing.md" && !strings.Contains(text, "\n![") {
			t.Errorf("%s shows no figure", page)
		}
	}
}

// A block with both required keys is a whole scenario. Others show a part of one.
func TestManualScenariosDecode(t *testing.T) {
	t.Parallel()
	required, found := regexp.MustCompile(`(?m)^(systems|measure):`), 0
	for _, page := range manualPages(t) {
		for _, b := range codeBlocks(projectFile(t, page)) {
			if b.language == "go" || len(required.FindAllString(b.text, -1)) < 2 && b.fileName() == "" {
				continue
			}
			imports := regexp.MustCompile("(--with|nines import) " + regexp.QuoteMeta(b.fileName()))
			if b.fileName() != "" && imports.MatchString(projectFile(t, page)) { // TestManualCommands imports with it
				continue
			}
			found++
			if _, err := decode.File(page, []byte(b.text), nil, systems.Builtin()); err != nil {
				t.Error(err)
			}
		}
	}
	if found == 0 {
		t.Error("the manual has no scenario")
	}
}

// The library page quotes ExampleExecute. The tutorial has tests of its own.
func TestManualQuotesTestedGo(t *testing.T) {
	starter := projectFile(t, "experiments/cli/starter/main.go.txt")
	if lines := strings.Count(starter, "\n"); lines >= 60 {
		t.Errorf("the student's program takes %d lines, want under 60", lines)
	}
	tested := oneLine(projectFile(t, "experiments/run/example_test.go"))
	for _, b := range codeBlocks(projectFile(t, "docs/extending/library.md")) {
		if b.language == "go" && !strings.Contains(tested, oneLine(b.text)) {
			t.Errorf("no tested program has:\n%s", b.text)
		}
	}
}
