package report

import (
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/run"

	"pgregory.net/rapid"
)

// TestHeadings: whatever the widths of headings and cells, a table comes out,
// with every heading and every cell in it.
func TestHeadings(t *testing.T) {
	word := func(least, most int) *rapid.Generator[string] {
		return rapid.StringOfN(rapid.SampledFrom([]rune("a1±")), least, most, -1)
	}
	rapid.Check(t, func(t *rapid.T) {
		var shown []column
		for _, head := range rapid.SliceOfN(word(6, 24), 1, 4).Draw(t, "heads") {
			for range rapid.IntRange(1, 4).Draw(t, "columns") {
				shown = append(shown, column{head: head, sub: word(0, 5).Draw(t, "sub"), cells: []string{word(4, 6).Draw(t, "cell")}})
			}
		}
		variants := []run.Variant{{Scenario: &experiments.Scenario{Name: "abd"}}}
		a := &answer{result: &run.Result{Variants: variants}}
		numbers := a.table(shown, 0)
		AlignRight(numbers, 2, len(shown))
		told := numbers.Render()
		if lines := strings.Count(told, "\n") + 1; lines != 3 {
			t.Fatalf("%d lines:\n%s", lines, told)
		}
		for _, c := range shown {
			if !strings.Contains(told, c.head) || !strings.Contains(told, c.cells[0]) {
				t.Fatalf("%v is missing:\n%s", c, told)
			}
		}
	})
}

// TestTablesFit: no line of a table is wider than the terminal, or it would be broken
// and no column stand below its heading. Variants may have no names.
func TestTablesFit(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var columns []column
		for i := range rapid.IntRange(1, 12).Draw(t, "columns") {
			cell := strings.Repeat("1", rapid.IntRange(4, 16).Draw(t, "width"))
			head := strings.Repeat(string(rune('a'+i)), rapid.IntRange(1, 20).Draw(t, "heading"))
			if i > 0 && rapid.Bool().Draw(t, "below the same") {
				head = columns[i-1].head
			}
			columns = append(columns, column{head: head, cells: []string{cell, cell}})
		}
		name := rapid.SampledFrom([]string{"", "abd"}).Draw(t, "variant")
		variants := []run.Variant{{Scenario: &experiments.Scenario{Name: name}}}
		if name != "" && rapid.Bool().Draw(t, "another with the same numbers") {
			variants = append(variants, run.Variant{Scenario: &experiments.Scenario{Name: "one"}})
		}
		a := &answer{result: &run.Result{File: new(experiments.File), Variants: variants}}
		if name != "" {
			a.nameWidth = len(name) + padding
		}
		shown, room := a.choose(columns)
		numbers := a.table(shown, room)
		AlignRight(numbers, 2, len(shown))
		for line := range strings.Lines(numbers.Render()) {
			if width := len(strings.TrimRight(line, " \n")); width > a.style.Columns() {
				t.Fatalf("%d columns:\n%s", width, line)
			}
		}
	})
}

// TestNothingToJudge: a judgement that no run could make is named, or it would be missed
// among those that hold.
func TestNothingToJudge(t *testing.T) {
	judgement := experiments.Expression{Text: "linearizable(db)", Measure: &experiments.Measure{Unit: experiments.Judgement}}
	told := unexpected([]run.Variant{{Metrics: []run.Metric{{Expression: judgement}}}}, true)
	if want := "linearizable(db): nothing to check"; len(told) != 1 || told[0] != want {
		t.Errorf("%q, want %q", told, want)
	}
}
