package present

import (
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"nines/sim/golden"
	"nines/sim/words"
)

const (
	docs      = "../../../docs/"
	regionEnd = "<!-- end -->\n"
)

var (
	regionStart = regexp.MustCompile(`^<!-- explain: (\S+) (\S+) -->\n`)
	pageHeading = regexp.MustCompile(`^(#+) `)
)

// manual returns the text of each page by its path, except for the pages of the kinds.
func manual(t *testing.T) map[string]string {
	pages := map[string]string{}
	for _, pattern := range []string{"*.md", "*/*.md"} {
		names, err := filepath.Glob(docs + pattern)
		if err != nil || len(names) == 0 {
			t.Fatalf("no page is called %s: %v", pattern, err)
		}
		for _, name := range names {
			raw, err := os.ReadFile(name)
			if err != nil {
				t.Fatal(err)
			}
			pages[name] = string(raw)
		}
	}
	return pages
}

// TestManualHasTheTexts keeps the generated regions of the manual current. A region begins
// with <!-- explain: KIND NAME --> or <!-- explain: each KIND -->, and -rewrite fills it.
func TestManualHasTheTexts(t *testing.T) {
	r, pages := newReference(), manual(t)
	for _, page := range slices.Sorted(maps.Keys(pages)) {
		t.Run(filepath.Base(page), func(t *testing.T) { golden.Equal(t, page, filled(t, pages[page], r)) })
	}
}

func TestManualTellsEachTopicOnce(t *testing.T) {
	pages := manual(t)
	for _, topic := range topics() {
		var places []string
		for page, text := range pages {
			for range strings.Count(text, "\n<!-- explain: topic "+topic.name+" -->\n") {
				places = append(places, strings.TrimPrefix(page, docs))
			}
		}
		if slices.Sort(places); len(places) > 1 {
			t.Errorf("the topic %s stands in %s: keep one, and link to it", topic.name, words.List(places, "and"))
		}
	}
}

// filled returns a page with its regions made anew, each below the heading before it.
func filled(t *testing.T, page string, r reference) string {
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
			b.WriteString(region(t, r, m[1], m[2], level+1) + "\n")
			inRegion = true
		}
	}
	if inRegion {
		t.Fatal("a region has no end")
	}
	return b.String()
}

func region(t *testing.T, r reference, kind, name string, level int) string {
	switch kind + " " + name {
	case "each system": // each has a page of its own
		return r.kindTable()
	case "each policy":
		return policies(r.policies, level)
	case "key connections":
		return "\n" + keyTable(r.connections.rows)
	}
	all := r.subjects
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
			b.WriteString("\n" + linkShared(s.Markdown(level+1), r.shared("")))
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
