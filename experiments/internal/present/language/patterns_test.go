package language

import (
	"fmt"
	"maps"
	"os"
	"path"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// permittedPatterns has a line for each file of the catalog that has patterns: its name and their number.
// The numbers may only fall.
const permittedPatterns = "testdata/patterns.txt"

// A pattern parses finished English, so it breaks when a sentence is reworded or a value is unusual.
func TestNoNewPatterns(t *testing.T) {
	text, err := os.ReadFile(permittedPatterns)
	if err != nil {
		t.Fatal(err)
	}
	permitted := make(map[string]int)
	for line := range strings.Lines(string(text)) {
		file, number, _ := strings.Cut(strings.TrimSpace(line), " ")
		permitted[file], err = strconv.Atoi(number)
		if err != nil {
			t.Fatalf("%s: %v", permittedPatterns, err)
		}
	}
	for _, complaint := range miscounted(entries(), permitted) {
		t.Error(complaint)
	}
}

// miscounted demands the exact number, so that a pattern that is removed leaves no room for a new one.
func miscounted(all []entry, permitted map[string]int) (complaints []string) {
	excess := make(map[string]int)
	for file, n := range permitted {
		excess[file] = -n
	}
	for _, e := range all {
		if newPattern(e).placeholders != nil {
			excess[path.Base(e.file)]++
		}
	}
	for _, file := range slices.Sorted(maps.Keys(excess)) {
		switch n := excess[file]; {
		case n > 0:
			complaints = append(complaints, fmt.Sprintf("zh/%s has a new pattern (%d too many): make the sentence with Language.Format, "+
				"and translate it in the section [format], with {1} and {2} for its values", file, n))
		case n < 0:
			complaints = append(complaints, fmt.Sprintf("zh/%s has fewer patterns now: lower its number in %s to %d", file, permittedPatterns, permitted[file]+n))
		}
	}
	return complaints
}

func TestMiscountedPatternsAreFound(t *testing.T) {
	const pattern = "< {name} fails\n> {name} 失效\n"
	const templates = "[format]\n< {1} fails\n> {1} 失效\n[caveat]\n< {names} fail\n> {names} 失效\n"
	for _, c := range []struct {
		catalog   string
		permitted map[string]int
		want      string
	}{
		{pattern + templates, map[string]int{"x.txt": 1}, ""},
		{pattern + pattern, map[string]int{"x.txt": 1}, "Language.Format"},
		{pattern, nil, "Language.Format"},
		{templates, map[string]int{"x.txt": 1}, "patterns.txt to 0"},
	} {
		all, err := read("zh/x.txt", c.catalog)
		got := strings.Join(miscounted(all, c.permitted), "\n")
		if err != nil || !strings.Contains(got, c.want) || c.want == "" && got != "" {
			t.Errorf("%q with %v: got %q, want %q; error %v", c.catalog, c.permitted, got, c.want, err)
		}
	}
}
