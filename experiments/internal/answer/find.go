package answer

import (
	"cmp"
	"errors"
	"math"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/find"
	"nines/experiments/internal/failure/rates"
	"nines/experiments/internal/verdicts/caveat"
)

// This file holds the result of nines find, and restores it from its JSON form, Searched. Best is the
// cheapest design known to meet the goals, Open the cheapest undecided one, and Next the runner-up or the
// nearest miss. Nine is the answer for a goal with one more nine. Zone (--zone) is the margin by which a
// design too close to call may miss a goal and still pass, and Narrow says that Best needed that
// margin. Rivals cost about as much as Best. LongRun is the verdict over a year or in steady
// state. Collapse is a sentence on an overload collapse, and NamedCollapse the same with the name of the
// design.

// Search is the answer of find, with all that its text and its figure need.
type Search struct {
	Stamp
	Result      *find.Result
	Scenario    string
	Seed        uint64
	Cost        string // the formula; empty: the number of machines
	Zone        float64
	Interrupted bool

	Assumed       []rates.Assumption // of the design that the answer names
	RankedCaveats caveat.List
}

// Interrupt marks the search as interrupted. Every "met" becomes "undecided", so that a partial
// result can never pass for a success.
func (s *Search) Interrupt() {
	r := s.Result
	s.Interrupted = true
	for _, c := range r.Candidates {
		withdrawMet(c)
	}
	if r.Best != nil {
		r.Status, r.Open, r.Next = find.Undecided, cmp.Or(r.Open, r.Best), r.Best
		r.Best, r.Nine, r.Narrow, r.Rivals = nil, nil, false, nil
	}
}

// withdrawMet leaves a candidate of an interrupted search undecided, unless it has missed a goal.
func withdrawMet(c *find.Candidate) {
	if c.Status == find.Met {
		c.Status = find.Undecided
	}
	for i := range c.Estimates {
		if e := &c.Estimates[i]; e.LongRun == find.Met {
			e.LongRun, e.Why = find.Undecided, ""
		}
	}
}

// Chosen returns the design that is kept as a scenario, and the name of its file.
func Chosen(r *find.Result) (*find.Candidate, string) {
	if r.Best == nil {
		return r.Next, nearestFile
	}
	return r.Best, BestFile
}

// GoalsText joins goals as --goal would take them.
func GoalsText(goals []find.Goal) string {
	var texts []string
	for _, g := range goals {
		texts = append(texts, g.Text)
	}
	return strings.Join(texts, " and ")
}

// ShownGoals returns the goals to display, and their indexes. It hides a goal on fulfilled that
// follows the same goal on yield, if both would print the same for every candidate.
func ShownGoals(goals []find.Goal, candidates []*find.Candidate) (shown []find.Goal, places []int) {
	for i, g := range goals {
		differs := func(c *find.Candidate) bool {
			e := c.Estimates
			return e != nil && (!looksAlike(g, e[i], e[i-1]))
		}
		bound, onFulfilled := strings.CutPrefix(g.Text, "fulfilled(")
		repeatsYield := i > 0 && onFulfilled && goals[i-1].Text == "yield("+bound
		if !repeatsYield || slices.ContainsFunc(candidates, differs) {
			shown, places = append(shown, g), append(places, i)
		}
	}
	return shown, places
}

// HasDifference reports whether the difference between the runner-up and the best design can be
// shown. Mean times between failures have none, because they are compared by a ratio.
func HasDifference(r *find.Result) bool {
	d := r.Difference
	estimated := r.Best != nil && r.Next != nil && d.High-d.Low < math.Inf(1)
	const meanTimeBetweenEvents = experiments.Between
	return estimated && r.Goals[0].Expression.Unit() != meanTimeBetweenEvents
}

// RejectionReason says in one line why a candidate is invalid or refused.
func RejectionReason(c *find.Candidate) string {
	if all, ok := errors.AsType[*document.Errors](c.Err); ok {
		return all.List[0].Message
	} else if c.Err != nil {
		return c.Err.Error()
	}
	return ""
}

// looksAlike reports whether a reader could not tell two estimates of a share apart.
func looksAlike(g find.Goal, a, b find.Estimate) bool {
	hidesNumbers := a.LongRun == find.Missed
	return a.LongRun == b.LongRun && (hidesNumbers || FormatGoal(g, a) == FormatGoal(g, b))
}

// Verdict is Met if the cheapest design that meets the goals was found.
func (s *Search) Verdict() Status {
	return StatusOf(s.Result.Status == find.Met, s.Result.Status == find.Missed)
}

// AsStored returns the result with its goals as a folder has them, so that a fresh search and a stored one
// draw the same figure.
func (s *Search) AsStored(label MeasureLabel) *find.Result {
	stored := *s.Result
	stored.Goals = nil
	for _, g := range storedGoals(s.Result.Goals, label) {
		stored.Goals = append(stored.Goals, g.goal())
	}
	return &stored
}
