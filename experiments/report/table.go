package report

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/verdicts/method"
	"nines/experiments/run"
	"nines/sim/words"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/jedib0t/go-pretty/v6/text"
)

// numbers prints a table: a row a variant, a column a measure. The primary
// measure comes first, with those that ask the same of other loads and other
// parts of the run; whole groups as long as they fit.
func (a *answer) numbers() {
	columns := a.columns()
	if len(columns) == 0 {
		return
	}
	a.gap()
	switch {
	case a.style.Verbose:
		a.allNumbers()
		a.WriteString(a.glossaryLines(a.nameDefinitions(a.String())))
		return
	case a.result.Study:
		a.points()
		return
	}
	shown, room := a.choose(columns)
	t := a.table(shown, room)
	AlignRight(t, 2, len(shown))
	a.lines(t.Render())
	a.footnote(shown, len(columns)-len(shown))
	a.glossary.offset = a.Len()
	for _, c := range shown {
		a.glossary.measures = append(a.glossary.measures, c.expression)
		a.glossary.hasEmptyCell = a.glossary.hasEmptyCell || slices.Contains(c.cells, a.style.glyphs().none)
	}
}

// table puts the columns side by side under their headings. The names may take the room
// that is left.
func (a *answer) table(shown []column, room int) table.Writer {
	t := NewTable()
	head, sub := table.Row{""}, table.Row{""}
	for i, below := range spread(shown) {
		head, sub = append(head, shown[i].head), append(sub, below)
	}
	t.AppendHeader(head, table.RowConfig{AutoMerge: true, AutoMergeAlign: text.AlignLeft})
	t.AppendHeader(sub)
	for _, same := range a.rows(shown, room) {
		row := table.Row{a.together(same, room)}
		for _, c := range shown {
			row = append(row, c.cells[same[0]])
		}
		t.AppendRow(row)
	}
	return t
}

// alike groups the variants that have the same numbers in all columns.
func alike(variants int, shown []column) (groups [][]int) {
	for i := range variants {
		same := func(group []int) bool {
			return !slices.ContainsFunc(shown, func(c column) bool { return c.cells[i] != c.cells[group[0]] })
		}
		if k := slices.IndexFunc(groups, same); k >= 0 {
			groups[k] = append(groups[k], i)
		} else {
			groups = append(groups, []int{i})
		}
	}
	return groups
}

// rows groups the variants that share a row, if the column of names has room for that.
func (a *answer) rows(shown []column, room int) (rows [][]int) {
	for _, same := range alike(len(a.result.Variants), shown) {
		if len(same) == 1 || text.StringWidth(a.together(same, room)) <= a.nameWidth+room-padding {
			rows = append(rows, same)
			continue
		}
		for _, i := range same {
			rows = append(rows, []int{i})
		}
	}
	return rows
}

// together names variants that share a row, as far as the column of names goes.
func (a *answer) together(variants []int, room int) string {
	var names []string
	for _, i := range variants {
		names = append(names, a.result.Variants[i].Scenario.Name)
	}
	return a.fit(names, a.style.Columns()-max(0, a.nameWidth+room-padding))
}

// spread returns the second line of the headings, with blanks in front where
// the columns below one heading are narrower together than it is. The table
// library would widen them, but divides by zero if less than one character a
// column is missing.
func spread(shown []column) (subs []string) {
	for first := 0; first < len(shown); {
		next := first + 1
		for next < len(shown) && shown[next].head == shown[first].head {
			next++
		}
		missing := text.StringWidth(shown[first].head) - (next - first - 1) // a separator goes with the heading
		for _, c := range shown[first:next] {
			missing -= c.width() - padding
		}
		for i, c := range shown[first:next] {
			share := max(0, missing) / (next - first - i)
			missing -= share
			subs = append(subs, c.padded(share))
		}
		first = next
	}
	return subs
}

// padded is the second heading, to make the column so many blanks wider.
func (c column) padded(blanks int) string {
	if blanks == 0 {
		return c.sub
	}
	return strings.Repeat(" ", c.width()-padding-text.StringWidth(c.sub)+blanks) + c.sub
}

// padding is how many blanks part columns.
const padding = 2

// NewTable returns a table without lines: blanks part its columns.
func NewTable() table.Writer {
	t := table.NewWriter()
	style := table.StyleDefault
	style.Options = table.OptionsNoBordersAndSeparators
	style.Box.PaddingLeft, style.Box.PaddingRight = "", strings.Repeat(" ", padding)
	style.Format = table.FormatOptions{}
	t.SetStyle(style)
	return t
}

// AlignRight sets so many columns from some column on, counted from 1, to the
// right.
func AlignRight(t table.Writer, first, numbers int) {
	var configs []table.ColumnConfig
	for i := range numbers {
		configs = append(configs, table.ColumnConfig{Number: first + i, Align: text.AlignRight, AlignHeader: text.AlignRight})
	}
	t.SetColumnConfigs(configs)
}

// lines adds a text of several lines.
func (a *answer) lines(block string) {
	for line := range strings.SplitSeq(block, "\n") {
		a.line("%s", line)
	}
}

// footnote says what the numbers are. How each interval was found is for those who want
// to know everything.
func (a *answer) footnote(shown []column, left int) {
	computed := false
	samples, intervals, doubtful := a.result.Replications, false, false
	for i := range a.result.Variants {
		for _, m := range a.result.Variants[i].Metrics {
			visible := func(c column) bool { return c.expression.Text == m.Expression.Text }
			if !slices.ContainsFunc(shown, visible) || !explained(m) {
				continue
			}
			if m.Computed {
				computed = true
				continue
			}
			intervals, doubtful = true, doubtful || m.Interval.Doubtful()
			if m.Expression.Unit().Repeats() {
				samples = max(samples, m.Interval.N) // of a single run its batches
			}
		}
	}
	a.wrapped(a.legend(shown))
	notes := a.biased(shown)
	repeats := func(c column) bool { return c.expression.Unit().Repeats() }
	if signs := a.signs(shown); intervals && signs == "" {
		notes = append(notes, "from "+a.sampleSize(samples))
	} else if intervals {
		note := fmt.Sprintf("%s: 95%% CI from %s", signs, a.sampleSize(samples))
		if doubtful {
			note += " (may be too narrow)"
		}
		notes = append(notes, note)
	} else if a.result.Replications > 1 && slices.ContainsFunc(shown, repeats) && !computed {
		notes = append(notes, fmt.Sprintf("the same in all %d runs", a.result.Replications))
	}
	if slices.ContainsFunc(shown, func(c column) bool { return a.isCensored(c.expression) }) {
		notes = append(notes, censoredNote)
	}
	if few := a.rarelySeen(shown); len(few) > 0 {
		notes = append(notes, "seen in fewer than five runs: "+strings.Join(few, ", "))
	}
	if left > 0 {
		notes = append(notes, "-v shows "+words.Count(left, "more measure"))
	}
	a.wrapped(strings.Join(notes, "; "))
	a.remarks(func(e experiments.Expression) bool {
		return slices.ContainsFunc(shown, func(c column) bool { return c.expression.Text == e.Text })
	})
}

// remarks say which of the numbers that are shown are computed, and which shares depend on
// how often clients ask.
func (a *answer) remarks(shown func(experiments.Expression) bool) {
	notes := a.computed(shown)
	for i := range a.result.Variants {
		for _, m := range a.result.Variants[i].Metrics {
			if m.Caveat != "" && shown(m.Expression) {
				for note := range strings.SplitSeq(m.Caveat, "; ") { // measures may share some of their notes
					notes = words.Once(notes, note)
				}
			}
			if m.Thin != "" && shown(m.Expression) {
				notes = words.Once(notes, method.Display(m.Thin))
			}
		}
	}
	a.wrapped(strings.Join(notes, "; "))
}

const censoredNote = ">: unfinished when the runs ended"

// isCensored tells whether a duration has only a lower bound in some variant.
func (a *answer) isCensored(e experiments.Expression) bool {
	return e.Unit() == experiments.Recovery && slices.ContainsFunc(a.result.Variants, func(v run.Variant) bool {
		m, _ := v.Metric(e.Text)
		return m.Runs > 0 && math.IsInf(m.Interval.Value, 1)
	})
}

// signs are those of the intervals that are shown.
func (a *answer) signs(shown []column) string {
	cells, plusMinus := "", a.style.glyphs().plusMinus
	for _, c := range shown {
		cells += strings.Join(c.cells, "")
	}
	switch {
	case !strings.Contains(cells, plusMinus) && !strings.ContainsAny(cells, "[<>"):
		return ""
	case !strings.Contains(cells, plusMinus):
		return "[ ]"
	case !strings.Contains(cells, "["):
		return plusMinus
	}
	return plusMinus + " and [ ]"
}

// explained tells whether a metric is shown with something that needs to be
// explained.
func explained(m run.Metric) bool {
	return half(m) > 0 || m.Runs > 0 && !m.Expression.Unit().Repeats()
}

// biased warns of shares that closed clients make look better than they are.
func (a *answer) biased(shown []column) (notes []string) {
	for _, c := range shown {
		for i := range a.result.Variants {
			v := &a.result.Variants[i] // it may lack the load of another variant's measure
			if _, measured := v.Metric(c.expression.Text); measured && c.expression.DemandBiased(v.Scenario) {
				return []string{c.expression.Text + " is " + run.DemandBiased + ": closed-loop clients send fewer requests while they wait, which hides outages"}
			}
		}
	}
	return nil
}

// wrapped adds a remark, if there is one, broken where the terminal ends.
func (a *answer) wrapped(remark string) {
	if remark == "" {
		return
	}
	for line := range strings.SplitSeq(a.language.Wrap(a.language.Text(remark), a.style.Columns()), "\n") {
		a.line("%s", a.style.paint(dim, strings.TrimRight(line, " ")))
	}
}

// allNumbers prints every measure of every variant in a line.
func (a *answer) allNumbers() {
	t := NewTable()
	for i := range a.result.Variants {
		v := &a.result.Variants[i]
		for _, m := range v.Metrics {
			if u := m.Expression.Unit(); u != experiments.Judgement && m.Runs > 0 {
				t.AppendRow(table.Row{v.Name(), m.Expression.Text, ScaleFor(m).long(m), method.Display(m.Interval.Method)})
			}
		}
	}
	a.lines(t.Render())
}
