package present

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"nines/experiments/systems"
	"nines/sim/golden"
)

const regionEnd = "<!-- end -->\n"

var (
	regionStart = regexp.MustCompile(`^<!-- explain: (\S+) (\S+) -->\n`)
	pageHeading = regexp.MustCompile(`^(#+) `)
)

// TestManualHasTheTexts keeps the generated regions of the manual current. A region begins
// with <!-- explain: KIND NAME --> or <!-- explain: each KIND -->, and -rewrite fills it.
func TestManualHasTheTexts(t *testing.T) {
	all := Catalog{Registry: systems.Builtin()}.Subjects()
	for _, pattern := range []string{"*/*.md"} {
		pages, err := filepath.Glob("../../../docs/" + pattern)
		if err != nil || len(pages) == 0 {
			t.Fatalf("no page is called %s: %v", pattern, err)
		}
		for _, page := range pages {
			t.Run(filepath.Base(page), func(t *testing.T) {
				raw, err := os.ReadFile(page)
				if err != nil {
					t.Fatal(err)
				}
				golden.Equal(t, page, filled(t, string(raw), all))
			})
		}
	}
}

// filled returns a page with its regions made anew, each below the heading before it.
func filled(t *testing.T, page string, all []Subject) string {
	var b strings.Builder
	level, inRegion, inCode := 1, false, false
	for line := range strings.Lines(page) {
		if strings.HasPrefix(line, "<!-- explain") && (inRegion || !regionStart.MatchString(line)) {
			t.Fatalf("this line is malformed, or the region before it has no end: %s", line)
		}
		if inRegion = inRegion && line != regionEnd; inRegion {
			continue
		}
		b.WriteString(line)
		inCode = inCode != strings.HasPrefix(line, "```")
		if m := pageHeading.FindStringSubmatch(line); m != nil && !inCode {
			level = len(m[1])
		}
		if m := regionStart.FindStringSubmatch(line); m != nil {
			b.WriteString(region(t, all, m[1], m[2], level+1) + "\n")
			inRegion = true
		}
	}
	if inRegion {
		t.Fatal("a region has no end")
	}
	return b.String()
}

func region(t *testing.T, all []Subject, kind, name string, level int) string {
	if i := slices.IndexFunc(all, func(s Subject) bool { return s.Kind == kind && s.Name == name }); i >= 0 {
		return "\n" + all[i].Markdown(level)
	}
	groups := grouped(ofKind(name, all), func(s Subject) string { return s.Name })
	if kind != "each" || len(groups) == 0 {
		t.Fatalf("explain knows no %s %s", kind, name)
	}
	var links []string
	var b strings.Builder
	for _, g := range groups {
		links = append(links, "["+g.name+"](#"+strings.ToLower(g.name)+")")
		b.WriteString("\n" + strings.Repeat("#", level) + " " + g.name + "\n")
		for _, s := range g.subjects {
			b.WriteString("\n" + s.Markdown(level+1))
		}
	}
	return "\n" + strings.Join(links, " · ") + "\n" + b.String()
}

func TestMarkdownKeepsPlainTextPlain(t *testing.T) {
	s := Subject{tell: func(p *Page) {
		p.Paragraphs("# Costs\na * b * c\n<d>\n  term  one | two\n        three\n\n  x:\n    y: a * b")
	}}
	want := "### Costs\n\na \\* b \\* c \\<d>\n\n- **term**: one \\| two three\n\n```\nx:\n  y: a * b\n```\n"
	if got := s.Markdown(3); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}
