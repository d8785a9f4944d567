package present

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/find"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/report"
	"nines/experiments/run"
	"nines/experiments/stats"
	"nines/experiments/year"
	"nines/sim/words"

	"github.com/jedib0t/go-pretty/v6/table"
)

// This file prints the result of nines find. Best is the cheapest design known to meet the goals, Open the
// cheapest undecided one, and Next the runner-up or the nearest miss. An Unpriced design has a cost that is
// not measured yet.
//
// In an estimate, LongRun is the verdict over a year or in steady state, Unseen is the allowance for
// unobserved failures, and Computed means that more runs would not refine it. The Slack of a goal (--zone)
// is the margin by which a design too close to call may miss it and still pass. The unit Judgement is the
// verdict of a consistency check. stats.Nine prints nine significant digits.

// candidatesAndNotes prints the table of candidates and the notes below it.
func (p *Page) candidatesAndNotes(s *Search) {
	r := s.Result
	p.Line("")
	p.candidates(r)
	p.Line("")
	notes := []string{capacitySearchHint(r), runnerUp(r), oneNineMore(r)}
	if r.Open != nil && s.Interrupted {
		notes = append(notes, "An interrupted search accepts no design, whatever its estimates are. Let the search finish to get a verdict.")
	} else if r.Open != nil && !r.Open.Unpriced() {
		notes = append(notes, whyOpen(r.Answer))
	}
	c, _ := Chosen(r)
	if i := slices.Index(r.Candidates, r.Best); i > 0 {
		if cheaper := r.Candidates[i-1]; cheaper.Status == find.Missed && cheaper.Why() != "" {
			notes = append(notes, fmt.Sprintf("%s misses the goal. %s", cheaper.Quoted(), cheaper.Why()))
		}
	}
	shown, places := shownGoals(r.Goals, r.Candidates)
	for i, e := range c.Estimates {
		if e.Mode != nil {
			countsAsyncWork := slices.Contains(places, i) && strings.HasPrefix(r.Goals[i].Text, "fulfilled(")
			harm := "downtime"
			if countsAsyncWork {
				harm = "unfulfilled work"
			}
			notes = append(notes, fmt.Sprintf("The top cause of %s with %s is %s.", harm, c.Quoted(), describeModeWithImpact(*e.Mode, countsAsyncWork)))
		} else if e.Risk != "" {
			notes = append(notes, fmt.Sprintf("The fault that causes most downtime with %s is %q.", c.Quoted(), e.Risk))
		}
		if e.LongRun == find.Met && slices.Contains(places, i) {
			notes = append(notes, e.Why)
		}
	}
	notes = slices.Concat(notes, assumedNotes(s.Assumed), caveatsBelowTable(s.RankedCaveats), hiddenGoalsNote(r.Goals, places))
	notes = slices.Concat(notes, costNotes(r, c), leftOut(r), []string{zones(shown)})
	if s.Cost == "" {
		notes = append(notes, "The cost is the number of machines.")
	}
	notes = append(notes, "Ranges are 95% confidence intervals. More: nines explain finding")
	for i, note := range notes {
		if note != "" && !slices.Contains(notes[:i], note) {
			p.Verbatim(p.Wrap(note, p.Style.Width))
		}
	}
}

const bestFile, nearestFile = "best.yaml", "nearest.yaml"

// Chosen returns the design that is kept as a scenario, and the name of its file.
func Chosen(r *find.Result) (*find.Candidate, string) {
	if r.Best == nil {
		return r.Next, nearestFile
	}
	return r.Best, bestFile
}

func goalsText(goals []find.Goal) string {
	var texts []string
	for _, g := range goals {
		texts = append(texts, g.Text)
	}
	return strings.Join(texts, " and ")
}

// shownGoals returns the goals to display, and their indexes. It hides a goal on fulfilled that
// follows the same goal on yield, if both would print the same for every candidate.
func shownGoals(goals []find.Goal, candidates []*find.Candidate) (shown []find.Goal, places []int) {
	for i, g := range goals {
		differs := func(c *find.Candidate) bool {
			e := c.Estimates
			return e != nil && (estimateCell(g, e[i]) != estimateCell(g, e[i-1]) || e[i].LongRun != e[i-1].LongRun)
		}
		bound, onFulfilled := strings.CutPrefix(g.Text, "fulfilled(")
		repeatsYield := i > 0 && onFulfilled && goals[i-1].Text == "yield("+bound
		if !repeatsYield || slices.ContainsFunc(candidates, differs) {
			shown, places = append(shown, g), append(places, i)
		}
	}
	return shown, places
}

// hiddenGoalsNote says why some goals are not shown.
func hiddenGoalsNote(goals []find.Goal, shown []int) []string {
	if len(shown) == len(goals) {
		return nil
	}
	return []string{"The share of requests completed, including asynchronous work (fulfilled), was also checked. It equals the availability (yield)."}
}

func nameWithCost(c *find.Candidate) string {
	return fmt.Sprintf("%s (cost %s)", c.Quoted(), costOf(c))
}

// findAnswer returns the first sentence of the output: the verdict and the design that it names.
func findAnswer(r *find.Result) string {
	shown, _ := shownGoals(r.Goals, r.Candidates)
	goal := goalsText(shown)
	if r.Narrow { // Best passes only thanks to the Slack
		goal += ", within the tolerance of --zone,"
	}
	switch {
	case r.Status == find.Met && r.Rivals != nil:
		return closeCosts(r, goal)
	case r.Status == find.Met:
		return fmt.Sprintf("The cheapest design that meets %s is %s.", goal, nameWithCost(r.Best))
	case r.Status == find.Missed:
		return fmt.Sprintf("No design meets %s. The nearest is %s.", goal, nameWithCost(r.Next))
	case r.Best != nil && r.Open.Unpriced():
		return fmt.Sprintf("Undecided: %s meets %s but %s was not tried, and may cost less.", nameWithCost(r.Best), goal, r.Open.Quoted())
	case missingCallsSentence(r) != "":
		return fmt.Sprintf("%s The cheapest design that may meet %s is %s.", missingCallsSentence(r), goal, nameWithCost(r.Open))
	case r.Best == nil:
		return fmt.Sprintf("Undecided: no design is known to meet %s. The cheapest that may meet it is %s.", goal, nameWithCost(r.Open))
	}
	return fmt.Sprintf("Undecided: %s meets %s but the cheaper %s may meet it too.", nameWithCost(r.Best), goal, nameWithCost(r.Open))
}

// missingCallsSentence explains an undecided search whose imported scenario may lack calls. It returns ""
// in every other case.
func missingCallsSentence(r *find.Result) string {
	if r.Best != nil || r.Open == nil {
		return ""
	}
	return undecidedBecause(judge.NoAllClearWith(r.Open.Caveats))
}

// candidatesShown is the number of table rows around the chosen design, so that the output fits a
// screen.
const candidatesShown = 12

// candidates prints the table. The runner-up and the cheapest undecided design are always included.
func (p *Page) candidates(r *find.Result) {
	t, header := report.NewTable(), table.Row{"cost"}
	for _, label := range r.Candidates[0].Labels() {
		header = append(header, label)
	}
	shown, places := shownGoals(r.Goals, r.Candidates)
	for _, g := range shown {
		header = append(header, columnOf(g, shown))
	}
	t.AppendHeader(append(header, "goal"))
	middle := slices.Index(r.Candidates, cmp.Or(r.Best, r.Next))
	from := max(0, min(middle-candidatesShown/2, len(r.Candidates)-candidatesShown))
	for i, c := range r.Candidates {
		nearChosen := i >= from && i < from+candidatesShown
		namedInText := c == r.Next || c == r.Open
		if nearChosen || namedInText {
			t.AppendRow(candidateRow(r, c, places))
		}
	}
	p.Verbatim(t.Render())
	if more := len(r.Candidates) - t.Length(); more > 0 {
		p.Line("and %d more in find.json", more)
	}
}

// columnOf returns the column heading of a goal. To save width, a pair of yield and fulfilled over
// several workloads omits their names, which the headline has.
func columnOf(g find.Goal, all []find.Goal) string {
	text := g.Expression.Text
	name, loads, _ := strings.Cut(text, "(")
	twin := map[string]string{"yield": "fulfilled(", "fulfilled": "yield("}[name] + loads
	if slices.ContainsFunc(all, func(other find.Goal) bool { return other.Expression.Text == twin }) && strings.Contains(loads, "+") {
		text = name
	}
	if g.Yearly {
		return text + " over a year"
	}
	return text
}

func candidateRow(r *find.Result, c *find.Candidate, goals []int) table.Row {
	row := table.Row{costOf(c)}
	if c.Status == find.Invalid {
		row[0] = ""
	}
	for _, s := range c.Settings {
		row = append(row, s.Text)
	}
	for _, i := range goals {
		if row = append(row, ""); c.Estimates != nil {
			row[len(row)-1] = estimateCell(r.Goals[i], c.Estimates[i])
		}
	}
	if c == r.Best {
		return append(row, "met, best")
	}
	return append(row, c.Status)
}

// estimateCell formats an estimate for the table, with enough digits that rounding never moves it onto
// or across a limit of the goal.
func estimateCell(g find.Goal, e find.Estimate) string {
	i := e.Interval
	switch rule := g.Expression.Unit() == experiments.Judgement; {
	case e.LongRun == find.Missed: // the estimate from short runs would contradict the verdict
		return "missed in the long run"
	case e.Method == judge.NoValue:
		return judge.NoValue
	case g.Yearly:
		return formatAvailability(year.Estimate{Value: i.Value, Low: i.Low, High: i.High}, g.Limits()...)
	case rule && i.Value > 0:
		return "violated"
	case rule:
		return "no violation found"
	}
	m := run.Metric{Expression: g.Expression, Interval: i, Runs: max(1, i.N), Computed: e.Computed, Exact: i.Low == i.High, Limits: g.Limits()}
	return report.ScaleFor(m).Metric(m)
}

// hasDifference reports whether the difference between the runner-up and the best design can be
// shown. Mean times between failures have none, because they are compared by a ratio.
func hasDifference(r *find.Result) bool {
	d := r.Difference
	estimated := r.Best != nil && r.Next != nil && d.High-d.Low < math.Inf(1)
	const meanTimeBetweenEvents = experiments.Between
	return estimated && r.Goals[0].Expression.Unit() != meanTimeBetweenEvents
}

// runnerUp returns the note that compares the next design with the best, in the first goal's
// measure.
func runnerUp(r *find.Result) string {
	if r.Best == nil || r.Next == nil {
		return ""
	}
	text := "The runner-up is " + nameWithCost(r.Next) + "."
	if r.Next.Status == find.Missed {
		text = "All other designs that were tried miss the goal. The nearest is " + nameWithCost(r.Next) + "."
	}
	g, d, way := r.Goals[0], r.Difference, 0
	if d.Value < 0 {
		d.Value, d.Low, d.High, way = -d.Value, 0-d.High, 0-d.Low, 1 // 0-x avoids printing -0
	}
	switch {
	case !hasDifference(r):
		return text
	case d.Low == 0 && d.High == 0:
		return text + " Runs with the same requests and faults showed no difference."
	case g.Yearly:
		bad := year.Estimate{Value: d.Value * year.Minutes, Low: d.Low * year.Minutes, High: d.High * year.Minutes}
		text += fmt.Sprintf(" Under the same faults it has %s %s minutes of downtime a year", formatEstimate(bad), [...]string{"fewer", "more"}[way])
	default:
		c, half := report.ScaleOf(g.Expression, d.High).Differences(), report.Half(d)
		its := "With the same requests and faults, its"
		if r.Best.Estimates[0].Computed || r.Next.Estimates[0].Computed {
			its = "Its"
		}
		text += fmt.Sprintf(" %s %s is %s [%s, %s]%s %s", its, g.Expression.Text,
			c.Number(d.Value, half), c.Number(d.Low, half), c.Number(d.High, half), c.Unit, [...]string{"higher", "lower"}[way])
	}
	if d.Low <= 0 {
		return text + ", which is not statistically significant."
	}
	return text + "."
}

// oneNineMore returns the note on the cost of a goal with a tenth of the error budget.
func oneNineMore(r *find.Result) string {
	a := r.Nine // the search's answer for that goal
	if a == nil {
		return ""
	}
	text := "One more nine (" + stats.Nine(100*a.Goals[0].Value) + "%) "
	switch {
	case a.Status == find.Missed:
		return text + "is not reached by any of these designs."
	case a.Best == r.Best:
		return text + "costs nothing: the best design meets that too."
	case a.Best == nil:
		return text + "is undecided. The cheapest design that may meet it is " + nameWithCost(a.Open) + "."
	}
	text += fmt.Sprintf("costs %s more, with %s.", extraCost(a.Best, r.Best), a.Best.Quoted())
	if a.Open != nil {
		text += " The cheaper " + nameWithCost(a.Open) + " may meet it too."
	}
	return text
}

// whyOpen explains why the cheapest undecided design has no verdict, since its row in the table may
// look conclusive. It returns "" if the headline already gives the reason.
func whyOpen(a find.Answer) string {
	why := a.Open.Why()
	inHeadline := a.Best == nil && (why != "" || a.Open.Caveats.Only(caveat.MissingCall) != nil)
	if inHeadline {
		return ""
	}
	if why != "" {
		return fmt.Sprintf("%s is undecided. %s", a.Open.Quoted(), why)
	}
	if unknown := a.Open.Caveats.Only(caveat.NotSimulated); unknown != nil && a.Best != nil {
		return fmt.Sprintf("%s is undecided. %s", a.Open.Quoted(), unknown[0])
	}
	for i, e := range a.Open.Estimates {
		g := a.Goals[i]
		onlyUnsampledRisk := e.Low > g.Value && e.Low-e.Unseen < g.Value
		if g.Yearly && onlyUnsampledRisk {
			return fmt.Sprintf("With %s, outages too rare to have been sampled could add up to %s minutes of downtime a year. A larger --budget lowers this bound.", a.Open.Quoted(), rough(e.Unseen*year.Minutes))
		}
	}
	return "A larger --budget may decide it. A verdict needs a higher confidence level than the table's 95%, because the search makes many comparisons."
}

// zones returns the note that gives the worst value which may pass for each goal, or "" if there is
// no tolerance.
func zones(goals []find.Goal) string {
	var ends []string
	for _, g := range goals {
		end, way := g.Value+g.Tolerance+g.Slack(), "up" // Tolerance is the t of a goal "= x ± t"
		if g.AtLeast() {
			end, way = g.Value-g.Slack(), "down"
		}
		if c := report.ScaleOf(g.Expression, end); g.Slack() > 0 {
			ends = append(ends, fmt.Sprintf("%s %s to %s%s", g.Expression.Text, way, stats.Nine(end*c.Factor), c.Unit))
		}
	}
	if ends == nil {
		return ""
	}
	return "Tolerance (--zone): " + words.List(ends, "and") + " may pass, unless the design is shown to miss the goal."
}

// rejectionReason says in one line why a candidate is invalid or refused.
func rejectionReason(c *find.Candidate) string {
	if all, ok := errors.AsType[*document.Errors](c.Err); ok {
		return all.List[0].Message
	} else if c.Err != nil {
		return c.Err.Error()
	}
	return ""
}

// leftOut returns one note for each distinct reason why candidates are invalid or refused.
func leftOut(r *find.Result) (notes []string) {
	count := make(map[string]int64)
	for _, c := range r.Candidates {
		count[rejectionReason(c)]++
	}
	for _, c := range r.Candidates {
		why, who := rejectionReason(c), c.Quoted()+" is"
		if count[why] > 1 {
			who = fmt.Sprintf("%s and %d more are", c.Quoted(), count[why]-1)
		}
		if why != "" && count[why] > 0 {
			notes, count[why] = append(notes, fmt.Sprintf("%s %s: %s", who, c.Status, why)), 0
		}
	}
	return notes
}
