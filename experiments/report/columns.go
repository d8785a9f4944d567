package report

import (
	"cmp"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/fates"
	"nines/experiments/run"

	"github.com/jedib0t/go-pretty/v6/text"
)

// column is one measure of the table of numbers.
type column struct {
	expression experiments.Expression
	scale      Scale
	cells      []string // one a variant
	head, sub  string   // "yield(left), %" and "before"
}

// columns returns the numbers of all variants, those that lead first.
func (a *answer) columns() []column {
	var columns []column
	for i := range a.result.Variants {
		for _, m := range a.result.Variants[i].Metrics {
			known := func(c column) bool { return c.expression.Text == m.Expression.Text }
			if m.Expression.Unit() != experiments.Judgement && m.Runs > 0 && !slices.ContainsFunc(columns, known) && (a.style.Verbose || !a.isRedundant(m.Expression)) {
				columns = append(columns, a.column(m.Expression))
			}
		}
	}
	if len(columns) == 0 {
		return nil
	}
	oneFault := len(faultsOf(columns)) == 1
	for i := range columns {
		columns[i].head, columns[i].sub = columns[i].headings(oneFault)
	}
	leads, hidden := a.leading(columns), Unfulfilled(a.result) != ""
	beside := a.beside()
	order := func(c column) int {
		if leads(c) {
			return 0
		}
		if slices.Contains(beside, c.expression.Text) || hidden && (fates.IsFulfilled(c.expression) || c.expression.Measure.Name == "yield") {
			return 1
		}
		return 2
	}
	slices.SortStableFunc(columns, func(x, y column) int { return order(x) - order(y) })
	return columns
}

// leading tells which columns come first: those that the conclusion is made of, with the
// others below their headings, or else the family of the primary measure.
func (a *answer) leading(columns []column) func(column) bool {
	primary := columns[0].expression
	var said []string // headings
	for _, c := range columns {
		if slices.ContainsFunc(a.result.File.Conclusion, func(p experiments.Passage) bool { return p.Measure == c.expression.Text }) {
			said = append(said, c.head)
		}
		if a.isPrimary(c.expression) {
			primary = c.expression
		}
	}
	return func(c column) bool {
		return slices.Contains(said, c.head) || said == nil && distance(primary, c.expression) == 0
	}
}

// squeeze leaves out blanks, for the primary measure stands as it was written.
func squeeze(text string) string { return strings.ReplaceAll(text, " ", "") }

// distance is 0 for measures that ask the same as the primary of some load and
// some part of the run, 1 for the others.
func distance(primary, e experiments.Expression) int {
	same := primary.Measure == e.Measure && (primary.Args["when"] == "") == (e.Args["when"] == "") &&
		primary.Args["kind"] == e.Args["kind"] && primary.Args["percentile"] == e.Args["percentile"]
	if same {
		return 0
	}
	return 1
}

// column collects the cells of a measure.
func (a *answer) column(e experiments.Expression) column {
	c := column{expression: e}
	metrics := make([]run.Metric, len(a.result.Variants))
	for i := range a.result.Variants {
		metrics[i], _ = a.result.Variants[i].Metric(e.Text)
		metrics[i].Expression = e
	}
	c.scale = ScaleFor(metrics...)
	for _, m := range metrics {
		c.cells = append(c.cells, a.style.cell(c.scale, m))
	}
	return c
}

// headings splits an expression in two lines: what is measured, and of which
// part. Where there is one fault only, that of "before cut" stands in the
// footnote.
func (c column) headings(oneFault bool) (head, sub string) {
	name, rest, _ := strings.Cut(strings.TrimSuffix(c.expression.Text, ")"), "(")
	first, rest, more := strings.Cut(rest, ", ")
	head = name + "(" + first + ")"
	unit := strings.TrimSpace(c.scale.Unit)
	if denominator, isRate := strings.CutPrefix(unit, "a "); isRate {
		unit = "per " + denominator
	}
	if unit != "" && unit != name {
		head += ", " + unit
	}
	if more {
		rest = cmp.Or(withoutDefaults(c.expression, rest), "overall")
	}
	if when := c.expression.Args["when"]; when != "" && oneFault {
		part, _, _ := strings.Cut(when, " ")
		rest = strings.TrimSuffix(rest, when) + part
	}
	part := func(arg experiments.Arg) bool { return arg.Type == experiments.ArgWhen }
	if !more && slices.ContainsFunc(c.expression.Measure.Args, part) {
		rest = "overall"
	}
	return head, rest
}

// withoutDefaults rewrites a list of arguments for a heading, where a bare "2s, 3" explains nothing.
// It omits durations and counts that have their default, and names those that override one: "tau=2s".
func withoutDefaults(e experiments.Expression, list string) string {
	texts := strings.Split(list, ", ")
	for _, arg := range e.Measure.Args {
		switch i := slices.Index(texts, e.Args[arg.Name]); {
		case !isThreshold(arg) || i < 0:
		case texts[i] == arg.Default:
			texts = slices.Delete(texts, i, i+1)
		default:
			texts[i] = arg.Name + "=" + texts[i]
		}
	}
	return strings.Join(texts, ", ")
}

// isThreshold tells whether an argument is a duration or a count that has a default.
func isThreshold(arg experiments.Arg) bool {
	return arg.Default != "" && (arg.Type == experiments.ArgSpan || arg.Type == experiments.ArgCount)
}

// width is what the column takes in the table.
func (c column) width() int {
	widest := text.StringWidth(c.sub)
	for _, cell := range c.cells {
		widest = max(widest, text.StringWidth(cell))
	}
	return widest + padding
}

// choose returns the columns that fit, and the room that they leave: groups with one
// heading stay together if at all possible.
func (a *answer) choose(columns []column) (shown []column, room int) {
	room = a.style.Columns() - max(a.nameWidth, padding) // the column of names is there without names, too
	for len(columns) > 0 {
		size := 1
		for size < len(columns) && columns[size].head == columns[0].head {
			size++
		}
		group := columns[:size]
		if len(shown) == 0 && together(group) > room+2 {
			group = a.onlyPrimary(group)
		}
		if needed := together(group); needed <= room+2 || len(shown) == 0 {
			shown = append(shown, group...)
			room -= needed
		}
		columns = columns[size:]
	}
	return shown, max(0, room)
}

// together is what columns with one heading take, as spread has it.
func together(group []column) (width int) {
	for _, c := range group {
		width += c.width()
	}
	return max(width, text.StringWidth(group[0].head)+1+len(group)*(padding-1))
}

// onlyPrimary returns the primary measure, or the first, of a group that does
// not fit as a whole; it is shown on the narrowest terminal.
func (a *answer) onlyPrimary(group []column) []column {
	for _, c := range group {
		if a.isPrimary(c.expression) {
			return []column{c}
		}
	}
	return group[:1]
}

// isPrimary tells whether a measure is the one that the study declared.
func (a *answer) isPrimary(e experiments.Expression) bool {
	return squeeze(e.Text) == squeeze(a.result.File.Study.Primary)
}

// faultsOf returns the faults whose before, during or after is measured.
func faultsOf(columns []column) []string {
	var faults []string
	for _, c := range columns {
		if _, fault, ok := strings.Cut(c.expression.Args["when"], " "); ok && !slices.Contains(faults, fault) {
			faults = append(faults, fault)
		}
	}
	return faults
}
