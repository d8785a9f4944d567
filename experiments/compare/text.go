package compare

import (
	"fmt"
	"io"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/jedib0t/go-pretty/v6/text"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/verdicts/method"
	"nines/experiments/report"
	"nines/experiments/run"
	"nines/sim/words"
)

// Write prints the comparison for people: what that changed in which the sides differ; then
// a table a point, and what there is to know about it below. Measures that do not differ,
// and how all was computed, are for those who want to know everything.
func (c *Comparison) Write(w io.Writer, style report.Style) error {
	var b strings.Builder
	leading, rest := c.caveats().Split()
	b.WriteString(style.Bold(text.WrapSoft(leading.After(strings.Join(append(c.collapses(), c.conclusion()), " ")), style.Columns())) + "\n\n")
	fmt.Fprintf(&b, "A  %s\nB  %s\n", c.A.title(), c.B.title())
	changes := c.changes()
	for _, change := range changes[:min(len(changes), changesMax)] {
		b.WriteString("   " + text.Trim(change.String(), style.Columns()-3) + "\n")
	}
	if more := len(changes) - changesMax; more > 0 {
		b.WriteString("   and " + words.Count(more, "more change") + "\n")
	}
	var alike []string
	for _, p := range c.Points {
		if !style.Verbose {
			if p.Measures = slices.DeleteFunc(slices.Clone(p.Measures), c.idle); len(p.Measures) == 0 {
				alike = append(alike, p.Name)
				continue
			}
		}
		b.WriteString("\n")
		if p.Name != "" {
			b.WriteString(style.Bold(p.Name) + "\n")
		}
		b.WriteString(c.table(p, style) + "\n")
	}
	b.WriteString("\n")
	notes := c.Notes()
	if !style.Verbose {
		notes = c.brief(alike)
	}
	for _, note := range append(notes, rest.Strings()...) {
		b.WriteString(text.WrapSoft(note, style.Columns()) + "\n")
	}
	return style.Print(w, b.String())
}

// collapses tells of one compared point of each side whose mean hides a collapse, tipping points first.
func (c *Comparison) collapses() (sentences []string) {
	for i, side := range []Side{c.A, c.B} {
		var told *run.Collapse
		where := ""
		for _, p := range c.Points {
			if found := side.Result.Variants[[]int{p.a, p.b}[i]].Collapse; found != nil && (told == nil || found.Tipping && !told.Tipping) {
				told, where = found, strings.TrimSuffix(" in "+"AB"[i:i+1]+" with "+strconv.Quote(p.Name), ` with ""`)
			}
		}
		if told != nil {
			sentences = append(sentences, report.Collapsed(told, where))
		}
	}
	return sentences
}

// idle tells whether a measure shows no difference, and was not chosen to show one.
// One that lacks an estimate is shown, because it may well differ.
func (c *Comparison) idle(m Measure) bool {
	isWithheld := m.A.Withheld()+m.B.Withheld() != ""
	return !m.differs() && !isWithheld && (!m.IsPrimary || len(c.Points) > 1)
}

// differs tells whether a difference is no chance, or the same in all runs.
func (m Measure) differs() bool {
	return m.Difference.Significant() || m.Difference.Unvaried() && math.Abs(m.Difference.Difference.Value) > blurOf(m.A, m.B)
}

// brief says what the tables leave out, and what their signs mean.
func (c *Comparison) brief(alike []string) (notes []string) {
	hidden := 0
	for _, p := range c.Points {
		for _, m := range p.Measures {
			if c.idle(m) && !slices.Contains(alike, p.Name) {
				hidden++
			}
		}
	}
	if len(alike) > 0 && alike[0] != "" {
		names := strings.Join(words.Quoted(alike[:min(len(alike), namesMax)]), "; ") // which may have commas
		if more := len(alike) - namesMax; more > 0 {
			names += fmt.Sprintf("; %d more", more)
		}
		notes = append(notes, "No difference found in "+names+".")
	}
	if hidden > 0 {
		notes = append(notes, words.Count(hidden, "more measure")+" "+words.Agree(hidden, "does", "do")+" not differ: see -v.")
	}
	notes = append(notes, c.paired()+" ~ means not statistically significant.")
	notes = append(notes, c.resolution()...)
	notes = append(notes, c.unconfirmed()...)
	return append(notes, c.strangers()...)
}

// resolution says that percentiles are not exact, if some are not.
func (c *Comparison) resolution() []string {
	if !c.any(func(m Measure) bool { return blurOf(m.A, m.B) > 0 }) {
		return nil
	}
	return []string{fmt.Sprintf("In long runs, percentiles are accurate to within %g%%: differences within that error are ignored.", 100*experiments.Resolution)}
}

// conclusion says what became of the first measure, the primary one if there is one.
func (c *Comparison) conclusion() string {
	if len(c.Points) == 0 || len(c.Points[0].Measures) == 0 {
		return "A and B have no measure in common."
	}
	p, m := c.telling()
	a, b := m.said(m.A), m.said(m.B)
	told := m.Expression.Clause(a) + " in result A, and " + b + " in result B"
	if a == b {
		told = m.Expression.Clause(a) + " in both results"
	}
	if p.Name != "" {
		told = fmt.Sprintf("With %q, %s", p.Name, told)
	} else if !strings.HasPrefix(told, m.Expression.Text) { // a name stays as it is
		told = words.Capital(told)
	}
	switch {
	case a == b || m.Difference.Significant():
		return told + "."
	case m.differs() && c.Paired:
		return told + ", in each of " + words.Count(c.Worlds, "run") + ". " + c.confirmation(m)
	}
	return told + ". The difference is not statistically significant."
}

// isUnanimous tells whether all pairs of runs differ alike, but are too few for the sign test.
func (c *Comparison) isUnanimous(m Measure) bool {
	return c.Paired && m.differs() && !m.Difference.Significant()
}

// confirmation says how many runs that all differ alike are significant. The sign test
// gives n of them 2/2ⁿ, and Holm multiplies that by the size of the family at most.
func (c *Comparison) confirmation(m Measure) string {
	family, runs := max(1, c.Family), int64(1)
	if m.IsPrimary {
		family = len(c.Points)
	}
	for p := float64(family); p >= 1-run.Confidence; p /= 2 {
		runs++
	}
	return fmt.Sprintf("With %d such runs, the difference would be statistically significant.", max(runs, c.Worlds+1))
}

// unconfirmed explains inEachRun, if a table says it of another measure than the conclusion's.
func (c *Comparison) unconfirmed() []string {
	if c.Worlds < 2 || !c.any(c.isUnanimous) {
		return nil
	}
	_, told := c.telling()
	for _, p := range c.Points {
		for _, m := range p.Measures {
			if c.isUnanimous(m) && m.Expression.Text != told.Expression.Text {
				return []string{fmt.Sprintf("%q means that no run contradicts the difference. %s", inEachRun, c.confirmation(m))}
			}
		}
	}
	return nil
}

// inEachRun stands for a difference that all runs agree on, but that is not significant.
const inEachRun = "in each run"

// telling returns the first measure that differs, the primary one if it does at any point;
// if none does, the first of all.
func (c *Comparison) telling() (Point, Measure) {
	for _, p := range c.Points {
		if p.Measures[0].differs() {
			return p, p.Measures[0]
		}
	}
	for _, p := range c.Points {
		if i := slices.IndexFunc(p.Measures, Measure.differs); i >= 0 {
			return p, p.Measures[i]
		}
	}
	return c.Points[0], c.Points[0].Measures[0]
}

// changesMax is how many changes are listed.
const changesMax = 8

// changes returns what differs between the scenarios, or between two variants of one.
func (c *Comparison) changes() (all []document.Change) {
	if len(c.Points) == 0 {
		return nil
	}
	a, b := c.A.Result.Variants[c.Points[0].a].Scenario.Resolved, c.B.Result.Variants[c.Points[0].b].Scenario.Resolved
	for _, change := range document.Differences(a, b) {
		switch part, _, _ := strings.Cut(change.Path, "."); part {
		case "sites", "links", "clocks", "systems", "load", "faults", "measure":
			all = append(all, change)
		}
	}
	return all
}

// title names a side, and the one point of it.
func (s Side) title() string {
	what := fmt.Sprintf("%s: %s", s.Name, s.Result.File.Name)
	if len(s.points) == 1 {
		if name := s.Result.Variants[s.points[0]].Name(); name != "" {
			what += ", " + name
		}
	}
	if s.Result.Computed() {
		return fmt.Sprintf("%s; computed with seed %d", what, s.Result.Seed)
	}
	return fmt.Sprintf("%s; seed %d, %s", what, s.Result.Seed, words.Count(s.Result.Replications, "run"))
}

// table has a line a measure. Columns that do not fit are left out, the last ones first,
// unless everything is asked for.
func (c *Comparison) table(p Point, style report.Style) string {
	for columns := 6; ; columns-- {
		told := c.columns(p, columns)
		if style.Verbose || columns == 4 || text.LongestLineLen(told) <= style.Columns() {
			return told
		}
	}
}

// columns renders the first columns of the table.
func (c *Comparison) columns(p Point, columns int) string {
	t := report.NewTable()
	t.AppendHeader(table.Row{"", "A", "B", "B − A", "95% CI", "p"}[:columns])
	for _, m := range p.Measures {
		row := table.Row{m.Expression.Text, m.value(m.A), m.value(m.B)}
		if m.IsPrimary {
			row[0] = m.Expression.Text + " *"
		}
		difference, interval := m.difference()
		if difference == "~" && c.isUnanimous(m) && c.Worlds > 1 {
			difference = inEachRun
		}
		t.AppendRow(append(row, difference, interval, probability(m.Difference.Adjusted))[:columns])
	}
	report.AlignRight(t, 2, columns-1)
	return t.Render()
}

// value prints what one side has.
func (m Measure) value(side run.Metric) string {
	if isVerdict(m) && side.Runs > 0 {
		return fmt.Sprintf("%d of %d violate", side.Violated, side.Holds+side.Violated)
	}
	return report.ScaleFor(m.A, m.B).Metric(side)
}

// said prints what one side has for a clause, which says itself what a plain number counts.
func (m Measure) said(side run.Metric) string {
	if scale := report.ScaleFor(m.A, m.B); scale.Unit == " "+m.Expression.Measure.Counts {
		scale.Unit = ""
		return scale.Metric(side)
	}
	return m.value(side)
}

// difference prints B minus A with its interval, or ~ and how large it may be.
func (m Measure) difference() (difference, interval string) {
	d := m.Difference
	if math.IsNaN(d.Difference.Value) || m.A.Runs == 0 || m.B.Runs == 0 {
		return "–", ""
	}
	if m.isQuotient() {
		return m.quotient()
	}
	scale, h := report.ScaleFor(m.A, m.B).Differences(), report.Half(d.Difference)
	signed := func(x float64) string {
		words := scale.Number(x, h)
		if x > 0 {
			words = "+" + words
		}
		return strings.Replace(words, "-", "−", 1)
	}
	difference = "~"
	if d.Significant() {
		difference = signed(d.Difference.Value) + scale.Unit
	}
	if h > 0 && !isVerdict(m) {
		interval = "[" + signed(d.Difference.Low) + ", " + signed(d.Difference.High) + "]"
	}
	return difference, interval
}

// isQuotient tells whether the sides are compared by how many times as much one
// has, not by how much more.
func (m Measure) isQuotient() bool { return m.Expression.Unit() == experiments.Between }

// quotient prints B over A with its interval.
func (m Measure) quotient() (quotient, interval string) {
	times := func(x float64) string {
		if math.IsInf(x, 1) {
			return "∞"
		}
		return strconv.FormatFloat(x, 'g', 3, 64)
	}
	d := m.Difference
	quotient = "~"
	if d.Significant() {
		quotient = "×" + times(d.Difference.Value)
	}
	return quotient, "[×" + times(d.Difference.Low) + ", ×" + times(d.Difference.High) + "]"
}

// probability prints a p to three decimals.
func probability(p float64) string {
	switch {
	case math.IsNaN(p):
		return ""
	case p < 0.001:
		return "<0.001"
	}
	return strconv.FormatFloat(p, 'f', 3, 64)
}

// Notes says what the numbers are, and what there is to beware of.
func (c *Comparison) Notes() (notes []string) {
	notes = append(notes, c.pairing()...)
	primary := "* is the primary measure"
	if len(c.Points) > 1 {
		primary += ", whose p is adjusted only for the number of configurations (Holm)"
	}
	judged := fmt.Sprintf("p is adjusted for %d comparisons (Holm)", c.Family)
	if c.Family < 2 {
		judged = "p is not adjusted, because there is only one comparison"
	}
	switch {
	case c.primary() == "" && c.A.Result.File.Study.Primary != c.B.Result.File.Study.Primary:
		notes = append(notes, "No primary measure: A and B declare different ones.")
		fallthrough
	case c.primary() == "":
		notes = append(notes, judged+".")
	default:
		notes = append(notes, primary+"; for the other measures, "+judged+".")
	}
	notes = append(notes, "~ means not statistically significant; there may still be a difference.")
	notes = append(notes, c.resolution()...)
	notes = append(notes, c.unconfirmed()...)
	notes = append(notes, c.tests()...)
	if how := c.methods(); how != "" {
		notes = append(notes, "Confidence intervals of differences: "+method.Display(how)+".")
	}
	if a, b := c.A.Hash(), c.B.Hash(); a != b {
		notes = append(notes, fmt.Sprintf("The scenarios differ: their hashes are A %.8s, B %.8s.", a, b))
	}
	return append(notes, c.strangers()...)
}

// tests names the tests that are not Student's, where there are such.
func (c *Comparison) tests() (notes []string) {
	even, verdicts := "Fisher's exact test", "Fisher's test (exact)"
	if c.Paired {
		even, verdicts = "the exact sign test", "McNemar's test (exact)"
	}
	isEven := func(m Measure) bool { return !m.Expression.Unit().OfRuns() && m.Difference.Unvaried() }
	if c.any(isEven) {
		notes = append(notes, "A difference that is the same in every run has no confidence interval: its p comes from "+even+".")
	}
	if c.any(isVerdict) {
		notes = append(notes, "Verdicts are compared by "+verdicts+".")
	}
	if c.any(hasUnit(experiments.Chance)) {
		notes = append(notes, "Probabilities are compared by "+verdicts+".")
	}
	if c.any(hasUnit(experiments.Between)) {
		notes = append(notes, "Times between failures are compared by the ratio B/A, pooled over all runs and unpaired. The confidence interval and p are exact (binomial) if failure rates are constant.")
	}
	isCensoredMean := func(m Measure) bool { return m.Expression.IsMeanLife() && m.A.Censored+m.B.Censored > 0 }
	if c.any(isCensoredMean) {
		notes = append(notes, "Where a run had no outage, mean times to an outage are compared by their confidence intervals, unpaired. If one is only a lower bound, p comes from the log-rank test.")
	}
	isLifeQuantile := func(m Measure) bool { return m.Expression.Measure.Lifetime && !m.Expression.IsMeanLife() }
	if c.any(isLifeQuantile) {
		notes = append(notes, "Percentiles of the time to an outage are compared unpaired. For the median, p comes from the log-rank test, and otherwise from the two confidence intervals.")
	}
	isRecovery := func(m Measure) bool { return hasUnit(experiments.Recovery)(m) && !m.Expression.Measure.Lifetime }
	if c.any(isRecovery) {
		notes = append(notes, "Recovery times are compared by their medians, pooled over all runs and unpaired; p comes from the log-rank test. For another percentile, p comes from the two confidence intervals. If a run has several recoveries, p is never smaller than those intervals imply.")
	}
	return notes
}

// hasUnit returns what tells whether a measure has a unit.
func hasUnit(u experiments.Unit) func(Measure) bool {
	return func(m Measure) bool { return m.Expression.Unit() == u && !m.A.Computed && !m.B.Computed }
}

func isVerdict(m Measure) bool { return m.Expression.Unit() == experiments.Judgement }

// any reports whether a measure at some point is of a kind.
func (c *Comparison) any(is func(Measure) bool) bool {
	return slices.ContainsFunc(c.Points, func(p Point) bool { return slices.ContainsFunc(p.Measures, is) })
}

// methods says how the intervals were found.
func (c *Comparison) methods() string {
	var all []method.Method
	for _, p := range c.Points {
		for _, m := range p.Measures {
			if !isVerdict(m) {
				all = append(all, m.Difference.Difference.How())
			}
		}
	}
	return method.Caption(all)
}

// pairing says whether runs were compared world by world, and what that was
// worth.
func (c *Comparison) pairing() (notes []string) {
	if !c.Paired {
		return []string{c.paired()}
	}
	notes = append(notes, c.paired())
	var helped, idle []string
	for _, p := range c.Points {
		for _, m := range p.Measures {
			d := m.Difference
			switch {
			case isVerdict(m) || math.IsNaN(d.P) || d.Correlation == 0 || math.IsInf(d.VarianceRatio, 1):
			case d.PairingHelped():
				helped = append(helped, fmt.Sprintf("%s ×%s (correlation %.2f)", p.called(m), strconv.FormatFloat(d.VarianceRatio, 'f', 1, 64), d.Correlation))
			default:
				idle = append(idle, fmt.Sprintf("%s (correlation %.2f)", p.called(m), d.Correlation))
			}
		}
	}
	if len(helped) > 0 {
		notes = append(notes, "Without pairing, the same precision would need more runs: "+words.Some(helped, namesMax)+".")
	}
	if len(idle) > 0 {
		notes = append(notes, "Pairing did not help: "+words.Some(idle, namesMax)+".")
	}
	return notes
}

// paired says whether the runs of both sides met the same delays and faults.
func (c *Comparison) paired() string {
	if c.A.Result.Computed() && c.B.Result.Computed() {
		return "The values are computed, and are compared by their confidence intervals."
	}
	if !c.Paired {
		return fmt.Sprintf("Unpaired, n = %d and %d: the seeds differ, and so do delays and faults. Use the same seed for both to detect a difference with fewer runs.",
			c.A.Result.Replications, c.B.Result.Replications)
	}
	return fmt.Sprintf("Paired, n = %d: each run of A is compared with the run of B that had the same random delays and faults.", c.Worlds)
}

// called names a measure among those of all points.
func (p Point) called(m Measure) string {
	if p.Name == "" {
		return m.Expression.Text
	}
	return p.Name + ": " + m.Expression.Text
}

// namesMax is how many names a note lists.
const namesMax = 4

// strangers says what the sides do not have in common.
func (c *Comparison) strangers() (notes []string) {
	if c.Paired && c.A.Result.Replications != c.B.Result.Replications {
		notes = append(notes, fmt.Sprintf("A has %s, B %d: the values use all runs, and the differences only the runs that both have.", words.Count(c.A.Result.Replications, "run"), c.B.Result.Replications))
	}
	for _, only := range []struct {
		side  string
		names []string
	}{{"A", c.OnlyA}, {"B", c.OnlyB}} {
		if len(only.names) > 0 {
			notes = append(notes, "Only in "+only.side+": "+words.Some(only.names, namesMax)+".")
		}
	}
	return notes
}
