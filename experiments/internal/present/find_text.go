package present

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/figures"
	"nines/experiments/find"
	"nines/experiments/internal/answer"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/platform/digits"
	"nines/experiments/internal/present/chart"
	"nines/experiments/internal/present/language"
	"nines/experiments/internal/present/layout"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/report"
	"nines/experiments/stats"
	"nines/experiments/year"
	"nines/sim/words"
)

// This file words the answer of nines find. Best is the cheapest design known to meet the goals, Open the
// cheapest undecided one, and Next the runner-up or the nearest miss. An Unpriced design has a cost that is
// not measured yet.
//
// In an estimate, LongRun is the verdict over a year or in steady state, Unseen is the allowance for
// unobserved failures, and Computed means that more runs would not refine it. The Slack of a goal (--zone)
// is the margin by which a design too close to call may miss it and still pass. The unit Judgement is the
// verdict of a consistency check. stats.Nine prints nine significant digits.

// searchView words the answer of find.
type searchView struct{ *answer.Search }

func (s searchView) document() layout.Document {
	verdict := layout.Verdict{Tone: toneOf(s.Verdict()), Headline: s.headline(), Text: leadingCaveats(s.RankedCaveats).In(language.English)}
	blocks, texts := []layout.Block{verdict, candidatesTable(s.Result)}, s.notes()
	for i, text := range texts {
		if !slices.Contains(texts[:i], text) {
			blocks = append(blocks, layout.Paragraph(text))
		}
	}
	return plain(blocks...)
}

// headline is the answer in a sentence or two.
func (s searchView) headline() string {
	text := findAnswer(s.Result)
	if c, _ := answer.Chosen(s.Result); c != s.Result.Best && missingCallsSentence(s.Result) == "" {
		text += " " + cmp.Or(s.Result.Open, c).Why()
	}
	for _, c := range append([]*find.Candidate{s.Result.Best, s.Result.Open, s.Result.Next}, s.Result.Candidates...) {
		if c != nil && c.Collapse != "" {
			text = strings.TrimSpace(text) + " " + c.NamedCollapse
			break
		}
	}
	if s.Interrupted {
		text = english.interrupted() + " " + text
	}
	return strings.TrimSpace(text)
}

// figure draws the goal that decides against the cost.
func (s searchView) figure() figures.Drawn {
	f := s.AsStored(MeasureLabel).Figure(s.headline(), find.Options{Cost: s.Cost, Seed: s.Seed})
	f.Title, f.Provenance.Caveat = addTopCaveat(s.RankedCaveats, f.Title)
	return figures.Drawn{Name: "frontier", Figure: f}
}

// MeasureLabel says a measure in words. One that was read from a folder has only those that were stored.
func MeasureLabel(e experiments.Expression) string {
	if e.Measure.Name == "" {
		return e.Measure.Label
	}
	return chart.NewStudy(nil, language.English).Style(experiments.Labels{}, experiments.View{}).Measure(e, nil)
}

// notes returns the texts below the table. Some may be empty or repeated.
func (s searchView) notes() []string {
	r := s.Result
	notes := []string{capacitySearchHint(r), runnerUp(r), oneNineMore(r)}
	if r.Open != nil && s.Interrupted {
		notes = append(notes, "An interrupted search accepts no design, whatever its estimates are. Let the search finish to get a verdict.")
	} else if r.Open != nil && !r.Open.Unpriced() {
		notes = append(notes, whyOpen(r.Answer))
	}
	c, _ := answer.Chosen(r)
	if i := slices.Index(r.Candidates, r.Best); i > 0 {
		if cheaper := r.Candidates[i-1]; cheaper.Status == find.Missed && cheaper.Why() != "" {
			notes = append(notes, fmt.Sprintf("%s misses the goal. %s", cheaper.Quoted(), cheaper.Why()))
		}
	}
	shown, places := answer.ShownGoals(r.Goals, r.Candidates)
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
	notes = slices.Concat(notes, english.assumedNotes(s.Assumed), laterCaveats(s.RankedCaveats).Strings(), unsoakedNote(r))
	notes = append(notes, english.hiddenGoalsNote(len(r.Goals)-len(shown)))
	notes = slices.Concat(notes, costNotes(r, c), leftOut(r), []string{zones(shown)})
	if s.Cost == "" {
		notes = append(notes, "The cost is the number of machines.")
	}
	return append(notes, "Ranges are 95% confidence intervals. More: nines explain finding")
}

// unsoakedNote names the designs whose year has had no soak test. Beside one that has, they may look better than they are.
func unsoakedNote(r *find.Result) []string {
	if !slices.ContainsFunc(r.Goals, func(g find.Goal) bool { return g.Yearly }) {
		return nil
	}
	var names []string
	var lists []caveat.List
	for _, c := range r.Candidates {
		if c.Estimates == nil {
			continue
		}
		var own caveat.List
		if c.Caveats.Only(caveat.Soaked, caveat.SoakedWithFaults) == nil {
			own = caveat.List{caveat.New(caveat.Unsoaked, nil)}
		}
		names, lists = append(names, c.String()), append(lists, own)
	}
	return caveat.Across(names, lists).Strings()
}

// hiddenGoalsNote says why so many goals are not shown. It is empty if all are.
func (w wording) hiddenGoalsNote(hidden int) string {
	if hidden == 0 {
		return ""
	}
	return w.say("The share of requests completed, including asynchronous work (fulfilled), was also checked. It equals the availability (yield).")
}

func nameWithCost(c *find.Candidate) string {
	return fmt.Sprintf("%s (cost %s)", c.Quoted(), costOf(c))
}

// findAnswer returns the first sentence of the output: the verdict and the design that it names.
func findAnswer(r *find.Result) string {
	shown, _ := answer.ShownGoals(r.Goals, r.Candidates)
	goal := answer.GoalsText(shown)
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
	return english.undecidedBecause(judge.NoAllClearWith(r.Open.Caveats))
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
	case !answer.HasDifference(r):
		return text
	case d.Low == 0 && d.High == 0:
		return text + " Runs with the same requests and faults showed no difference."
	case g.Yearly:
		bad := year.Estimate{Value: d.Value * year.Minutes, Low: d.Low * year.Minutes, High: d.High * year.Minutes}
		text += fmt.Sprintf(" Under the same faults it has %s %s minutes of downtime a year", answer.FormatEstimate(bad), [...]string{"fewer", "more"}[way])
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
			return fmt.Sprintf("With %s, outages too rare to have been sampled could add up to %s minutes of downtime a year. A larger --budget lowers this bound.", a.Open.Quoted(), digits.Rough(e.Unseen*year.Minutes))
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

// leftOut returns one note for each distinct reason why candidates are invalid or refused.
func leftOut(r *find.Result) (notes []string) {
	count := make(map[string]int64)
	for _, c := range r.Candidates {
		count[answer.RejectionReason(c)]++
	}
	for _, c := range r.Candidates {
		why, who := answer.RejectionReason(c), c.Quoted()+" is"
		if count[why] > 1 {
			who = fmt.Sprintf("%s and %d more are", c.Quoted(), count[why]-1)
		}
		if why != "" && count[why] > 0 {
			notes, count[why] = append(notes, fmt.Sprintf("%s %s: %s", who, c.Status, why)), 0
		}
	}
	return notes
}

// capacitySearchHint returns a hint to use --most if the search varies the amount of load, and otherwise
// "".
func capacitySearchHint(r *find.Result) string {
	if r.Candidates[0].Price != nil { // a measured cost may grow with the load
		return ""
	}
	for _, s := range r.Candidates[0].Settings {
		// An open-loop request rate, or a number of closed-loop clients.
		isAmount := strings.HasSuffix(s.Path, ".open") || strings.HasSuffix(s.Path, ".clients")
		if strings.HasPrefix(s.Path, "load.") && isAmount {
			return "This search minimises cost; it does not maximise load. To find the highest load, use --most " + s.Path + " instead of --vary."
		}
	}
	return ""
}
