package present

import (
	"cmp"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/find"
	"nines/experiments/internal/answer"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/present/layout"
)

// candidatesShown is the number of table rows around the chosen design, so that the output fits a
// screen.
const candidatesShown = 12

// candidatesTable has the designs around the chosen one. The runner-up and the cheapest undecided design are
// always shown.
func candidatesTable(r *find.Result) layout.Table {
	titles := append([]string{"cost"}, r.Candidates[0].Labels()...)
	shown, places := answer.ShownGoals(r.Goals, r.Candidates)
	for _, g := range shown {
		titles = append(titles, columnOf(g, shown))
	}
	t := layout.Table{Columns: titled(append(titles, "goal")...), More: moreIn(answer.FindFile)}
	middle := slices.Index(r.Candidates, cmp.Or(r.Best, r.Next))
	from := max(0, min(middle-candidatesShown/2, len(r.Candidates)-candidatesShown))
	for i, c := range r.Candidates {
		t.Add(cells(candidateTexts(r, c, places)...)...)
		nearChosen := i >= from && i < from+candidatesShown
		namedInText := c == r.Next || c == r.Open
		if !nearChosen && !namedInText {
			t.Rows[i].Priority = layout.Detail
		}
	}
	return t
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

func candidateTexts(r *find.Result, c *find.Candidate, goals []int) []string {
	texts, status := []string{costOf(c)}, string(c.Status)
	if c.Status == find.Invalid {
		texts[0] = ""
	}
	for _, s := range c.Settings {
		texts = append(texts, s.Text)
	}
	if c == r.Best {
		status = "met, best"
	}
	return slices.Concat(texts, estimateTexts(r.Goals, c, goals), []string{status})
}

// estimateTexts returns a candidate's estimates for the goals at some places. They are empty if it has none.
func estimateTexts(goals []find.Goal, c *find.Candidate, places []int) []string {
	texts := make([]string, len(places))
	for k, i := range places {
		if c.Estimates != nil {
			texts[k] = estimateText(goals[i], c.Estimates[i])
		}
	}
	return texts
}

func estimateText(g find.Goal, e find.Estimate) string {
	isCheck := g.Expression.Unit() == experiments.Judgement && e.Method != judge.NoValue
	switch {
	case e.LongRun == find.Missed: // the estimate from short runs would contradict the verdict
		return "missed in the long run"
	case isCheck && e.Value > 0:
		return "violated"
	case isCheck:
		return "no violation found"
	}
	return answer.FormatGoal(g, e)
}
