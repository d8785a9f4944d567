package present

import (
	"slices"
	"strings"
	"testing"

	"nines/experiments/report"
	"nines/experiments/systems"
)

func TestListNamesEverythingOnce(t *testing.T) {
	c := Catalog{Registry: systems.Builtin()}
	p := &Page{Style: report.Style{Width: 1000}} // so that no row is wrapped
	p.ListCategory(c, "all")
	listed := map[string][]string{}
	for section := range strings.SplitSeq(p.String(), "\n\n") {
		heading, rows, _ := strings.Cut(section, "\n")
		kind := strings.TrimSuffix(strings.Fields(heading)[0], "s")
		for row := range strings.Lines(rows) {
			names, _, _ := strings.Cut(strings.TrimSpace(row), "  ")
			if _, own, ok := strings.Cut(names, ": "); ok {
				names = own
			}
			listed[kind] = append(listed[kind], strings.Split(names, ", ")...)
		}
	}
	want := map[string][]string{}
	for _, s := range c.Subjects() {
		want[s.Kind] = append(want[s.Kind], s.Name)
	}
	for _, m := range c.Registry.AllMeasures() {
		want["measure"] = append(want["measure"], m.Name)
	}
	for _, kind := range kinds {
		slices.Sort(want[kind])
		slices.Sort(listed[kind])
		if once := slices.Compact(want[kind]); !slices.Equal(listed[kind], once) {
			t.Errorf("%ss: got %q, want %q", kind, listed[kind], once)
		}
	}
}

func TestListBeginsWithAScreen(t *testing.T) {
	c := Catalog{Registry: systems.Builtin()}
	screen := firstScreen(t, func(p *Page) { p.List(c) })
	all := c.Subjects()
	for _, kind := range kinds {
		_, examples, _ := strings.Cut(strings.TrimSuffix(categorySummaries[kind], ", ..."), ": ")
		for name := range strings.SplitSeq(examples, ", ") {
			if !strings.Contains(screen, name) || !slices.ContainsFunc(ofKind(kind, all), func(s Subject) bool { return s.Name == name }) {
				t.Errorf("%q is not shown, or is no %s", name, kind)
			}
		}
	}
}
