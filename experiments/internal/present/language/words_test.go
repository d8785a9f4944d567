package language_test

import (
	"bytes"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/internal/course"
	"nines/experiments/internal/present/language"
	"nines/experiments/systems"
	"nines/nodes"

	"github.com/jedib0t/go-pretty/v6/text"
)

func events() []*nodes.Event {
	all := append(slices.Clone(experiments.CallerEvents), nodes.TooManyConnections)
	for _, kind := range systems.Builtin().Systems {
		all = append(all, kind.Events...)
	}
	return all
}

func TestEventsAreTranslated(t *testing.T) {
	var names []string
	for _, e := range events() {
		if names = append(names, e.Name); zh.Event(e.Name) == e.Name {
			t.Errorf("add these two lines under [event] in experiments/internal/present/language/zh/events.txt:\n< %s\n> THE CHINESE", e.Name)
		}
	}
	for _, e := range language.Entries() {
		if e.Section == "event" && !slices.Contains(names, e.English) {
			t.Errorf("no kind has the event %s: delete its two lines from experiments/internal/present/language/zh/events.txt", e.English)
		}
	}
	if got := [3]string{zh.Event("mistake"), zh.Event("leader"), language.English.Event("mistake")}; got != [3]string{"误判", "leader", "mistake"} {
		t.Errorf("got %q", got)
	}
}

// measures returns those of the course, and those that the lab may draw in any of its lessons.
func measures(t *testing.T) (all []experiments.Expression) {
	more := map[string]string{
		"base":       "divergent(store), divergent(store, after cut), latency(readers, p99, reads, during cut), amount(hinted), count(read-repair, store, after cut)",
		"three-tier": "calls(web, failed, db), calls(web, succeeded, db, during power-cut), queue(web, during power-cut), sojourn(web, p50)",
		"breaker":    "calls(users, refused, during outage), amount(refused, users)",
		"raid":       "lost(array), ios(array), iops(array, writes)",
		"hdfs":       "under-replicated(fs), under-replicated(fs, during rack), amount(replica-made)",
	}
	for _, name := range course.Lessons {
		variants := lesson(t, name).Variants
		if more[name] != "" {
			list := `["` + strings.ReplaceAll(more[name], "), ", `)", "`) + `"]`
			variants = slices.Concat(variants, lesson(t, name, "measure.report="+list).Variants)
		}
		for _, s := range variants {
			all = append(all, s.Measures...)
			for _, series := range s.Series {
				all = append(all, series.Expression)
			}
		}
	}
	return all
}

func TestMeasuresAreTranslated(t *testing.T) {
	titles := make(map[string][2]string)
	for _, e := range measures(t) {
		title := [2]string{language.English.Measure(e), zh.Measure(e)}
		if titles[e.Text] = title; title[0] == title[1] {
			t.Errorf("[label] lacks, for %s:\n< %s", e.Text, e.Label())
		}
	}
	for text, want := range map[string][2]string{
		"yield(left, during cut)":              {"Availability for requests from \"left\" during \"cut\"", "cut 期间，left 的请求可用性"},
		"linearizable(store)":                  {"Runs that violate linearizable(store)", "违反 linearizable(store) 的运行比例"},
		"count(read-repair, store, after cut)": {"Bursts of read repairs in \"store\" after \"cut\"", "cut 之后，store 中“读修复”的次数"},
	} {
		if titles[text] != want {
			t.Errorf("%s is %q, want %q", text, titles[text], want)
		}
	}
}

// meanings returns what a story says at the first occurrence of each event.
func meanings() (all []string) {
	for _, e := range events() {
		all = append(all, "[meaning]"+regexp.MustCompile(`[;.] .*`).ReplaceAllString(e.Doc, ""))
	}
	return all
}

// drawn returns the words of a file that supplies shapes to the lab: its strings, but for
// those of imports, tags and panics, formats, identifiers, and the parts of a name.
func drawn(t *testing.T, name string) (all []string) {
	source, _ := fs.ReadFile(project, name)
	file, err := parser.ParseFile(token.NewFileSet(), name, source, 0)
	if err != nil {
		t.Fatal(err)
	}
	if file.Name.Name != "view" && !bytes.Contains(source, []byte(`"nines/nodes/view"`)) {
		return nil
	}
	isWords := regexp.MustCompile(`^[a-z]{2}(?:[a-z-]*|[^%]* [^%]*[^ ])$|^[A-Z][^%]* [^%]*[^ ]$`)
	ast.Inspect(file, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.ImportSpec, *ast.Field:
			return false
		case *ast.BinaryExpr:
			return n.Op != token.ADD
		case *ast.CallExpr:
			called := types.ExprString(n.Fun)
			return called != "panic" && !strings.HasPrefix(called, "fmt.") && !strings.HasPrefix(called, "strings.")
		case *ast.BasicLit:
			if text, _ := strconv.Unquote(n.Value); isWords.MatchString(text) {
				all = append(all, text)
			}
		}
		return true
	})
	return all
}

func TestShapesAreTranslated(t *testing.T) {
	found := 0
	for _, folder := range []string{"nodes", "experiments"} {
		err := fs.WalkDir(project, folder, func(name string, _ fs.DirEntry, err error) error {
			if !strings.HasSuffix(name, "draw.go") {
				return err
			}
			for _, text := range drawn(t, name) {
				found++
				if _, whole := zh.Lookup(text); !whole {
					t.Errorf("zh lacks, for %s:\n< %s", name, text)
				}
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	if found == 0 {
		t.Error("no words of shapes were found")
	}
}

// What is laid out in columns is shown as it is, so its translation must be laid out too.
func TestColumns(t *testing.T) {
	laidOut, term := regexp.MustCompile(`(?m)^ |\S  `), regexp.MustCompile(`^(?:[a-z][\w-]*)? +`)
	for _, name := range course.Lessons {
		for paragraph := range strings.SplitSeq(strings.TrimSpace(lesson(t, name).Lesson), "\n\n") {
			said := zh.Text(paragraph)
			if laidOut.MatchString(said) != laidOut.MatchString(paragraph) {
				t.Errorf("%s: the layout differs:\n%s\n%s", name, paragraph, said)
			}
			for line := range strings.SplitSeq(said, "\n") {
				isTerms := said[0] != ' ' && laidOut.MatchString(said)
				if laidOut.MatchString(said) && text.StringWidth(line) > 82 || isTerms && len(term.FindString(line)) != len(term.FindString(said)) {
					t.Errorf("%s: too wide, or out of line:\n%s", name, line)
				}
			}
		}
	}
}

func TestRejoin(t *testing.T) {
	for _, c := range [][3]string{{"多数", "派", "多数派"}, {"应答。", "B 的", "应答。B 的"}, {"站点", "A", "站点 A"}, {"a", "cut", "a cut"}} {
		if got := language.Rejoin(c[0], c[1]); got != c[2] {
			t.Errorf("got %q, want %q", got, c[2])
		}
	}
}
