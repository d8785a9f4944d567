package find

import (
	"cmp"
	"errors"
	"slices"

	"nines/experiments"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/report"
	"nines/experiments/run"
	"nines/experiments/stats"
	"nines/experiments/year"
)

const (
	wrongMax = 0.05 // the chance that any verdict of a search is wrong
	looksMax = 14   // of a candidate, for one goal
	few      = 12   // candidates
)

// trial measures one candidate for one goal.
type trial interface {
	// look about doubles the work done so far. The bounds have the given confidence.
	look(g Goal, confidence float64) (Estimate, error)
	// minus returns the paired difference to a trial of the same goal.
	minus(other trial) stats.Interval
}

// Estimate is what is known of one measure of a candidate.
type Estimate struct {
	stats.Interval            // at 95%; N counts runs or episodes
	Unseen         float64    // the share of the requests that failures could cost which were never seen
	Risk           string     // the row of a year that costs most; may be empty
	Mode           *year.Mode // the failure mode that costs most; may be nil
	Computed       bool       // as in run.Metric: more runs tell no more
	Remarks        []string   // what the number leaves out

	// LongRun is the verdict over a year, or under a steady load, where the number is that of
	// shorter runs. It is empty if there is none.
	LongRun Status
	Why     string // the reason for a verdict that the number does not show

	bounds      stats.Interval // by which it is judged
	work, looks int64
	borrowed    int64       // work minus what this goal has cost
	remarks     caveat.List // Remarks as values
	caveat      caveat.List // the harm that no goal counts
	collapse    *run.Collapse
	waits       bool // its verdict depends on work that had not ended when the runs did
	final       bool // no further look can decide it
	unjudged    bool // its verdict is withheld
	unsoaked    bool // a year has had no soak test, as when it was made for one more nine and missed that
}

func (e Estimate) status(g Goal) Status {
	own := g.judge(e.bounds)
	if e.unjudged || e.unsoaked && own == Met {
		return Undecided
	}
	if own == Missed || e.LongRun == "" || e.LongRun == Met {
		return own
	}
	return e.LongRun
}

// Candidate is one design.
type Candidate struct {
	Settings  []experiments.Setting // the path of a variant is "variant"; an axis that its variant lacks has no Text
	File      *experiments.File
	Cost      float64 // minus infinity while it is Unpriced, because it may be the lowest
	Price     *Price  // nil unless the cost has measures in it
	Status    Status
	Err       error      // why it is invalid or refused
	Estimates []Estimate // one for each goal; nil if it has no numbers
	Caveat    string     // what the goals do not count: lost data, unfulfilled work, or what goes on when the runs end
	Collapse  string     // that some of its runs collapsed, in a sentence

	// NamedCollapse is Collapse with the name of the candidate in it, for an answer about several.
	NamedCollapse string

	// Caveats are Caveat and all Remarks as values, the most important first.
	Caveats caveat.List

	uncounted caveat.List // Caveat as values
	trials    []trial
	meter     meter // nil if Price is
}

// Why gives the reason for a Status that the numbers do not show. It may be empty.
func (c *Candidate) Why() string {
	for _, e := range c.Estimates {
		if e.Why != "" && (e.LongRun == c.Status || c.Status == Undecided && e.LongRun != Met) {
			return e.Why
		}
	}
	return ""
}

func (c *Candidate) judge(goals []Goal) Status {
	switch {
	case c.Err != nil:
		return Refused
	case c.Estimates == nil:
		return Untried
	}
	status := Met
	for i, g := range goals {
		switch c.Estimates[i].status(g) {
		case Missed:
			return Missed
		case Undecided:
			status = Undecided
		}
	}
	return status
}

// open returns the goal that needs the next look; -1 if no look can help.
func (c *Candidate) open(goals []Goal) int {
	least := -1
	for i, e := range c.Estimates {
		if e.status(goals[i]) == Undecided && !e.final && !e.Computed && e.looks < looksMax && (least < 0 || e.work < c.Estimates[least].work) {
			least = i
		}
	}
	return least
}

// Search is a set of candidates with their goals.
type Search struct {
	options        Options
	goals          []Goal
	skipped        []string
	valid, invalid []*Candidate
	done, answered int64 // work so far, and until the answer was first known
}

// Answer says which candidate is the cheapest that meets some goals.
type Answer struct {
	Goals  []Goal
	Status Status     // Met, Missed or Undecided
	Best   *Candidate // the cheapest that is known to meet them; may be nil
	Open   *Candidate // the cheapest that still may, if it costs less than Best
}

// Result is what a search found.
type Result struct {
	Answer
	Narrow     bool           // the 95% interval of Best reaches into the zone of indifference
	Next       *Candidate     // the cheapest other that may meet the goals, or else the nearest to the first goal; may be nil
	Difference stats.Interval // Next minus Best, in the measure of the first goal
	Nine       *Answer        // with one nine more in the first goal; nil if it has no nines, or there is no Best
	Candidates []*Candidate   // by cost, then by the first goal; invalid ones last
	Work       int64          // that was done
	Rivals     []*Candidate   // may meet the goals too, at a measured cost that cannot be told from that of Best
	Skipped    []string       // the scenario's own rules that were not judged
}

// Run searches until the answer is known or the work is done. After an error, such as
// sim.ErrInterrupted, the result has what was known before. A *year.Shortfall tells that the work
// does not buy a look at the first candidate.
func (s *Search) Run() (*Result, error) {
	for {
		c, look := s.toPrice(), s.price
		if c == nil {
			var goals []Goal
			c, goals = s.choose()
			look = func(c *Candidate) error { return s.look(c, goals) }
		}
		if c == nil || c.Estimates == nil && s.room() <= 0 {
			return s.result(), cmp.Or(s.options.stopped(), s.onlyPriced())
		}
		err := look(c)
		if short, ok := errors.AsType[*year.Shortfall](err); ok {
			return s.shortOf(short)
		}
		if refused, ok := errors.AsType[refusal](err); ok {
			c.Err, c.Estimates = refused.error, nil
			s.done += s.options.Work / int64(8*min(len(s.valid), few)) // the real work until an error depends on the workers
		} else if err != nil {
			return s.result(), err
		}
	}
}

func (s *Search) left() int64 { return s.options.Work - s.done }

// room returns how much work is left for first looks.
func (s *Search) room() int64 { return max(s.options.Work, year.WorkMin) - s.done }

// shortOf ends a search whose work does not buy the next first look. If there has been none, the
// error says what a first look at each candidate needs.
func (s *Search) shortOf(short *year.Shortfall) (*Result, error) {
	if s.done > 0 {
		return s.result(), cmp.Or(s.options.stopped(), s.onlyPriced())
	}
	return s.result(), &year.Shortfall{Needs: short.Needs * int64(min(len(s.valid), few))}
}

// choose returns the candidate for the next look. It starts from the top each time, because
// a look for one nine more may show that the best candidate collapses.
func (s *Search) choose() (*Candidate, []Goal) {
	ranked, left := s.ranked(), s.left()
	// A close call must not use up the work before any design is known to meet the goals.
	if c := first(ranked, s.goals, left/8); c != nil {
		return c, s.goals
	}
	a := answer(ranked, s.goals)
	if a.Status != Met {
		return first(ranked, s.goals, left), s.goals
	}
	if left <= 0 {
		return nil, nil
	}
	// The runner-up and one nine more must not cost much. A large search has many close
	// calls for them, so it gives them little beyond first looks.
	s.answered = cmp.Or(s.answered, s.done)
	extra := s.options.Work - s.options.Work/4
	if len(ranked) > few {
		extra = s.answered / 10
	}
	left = min(left, s.answered+extra-s.done)
	if c := first(ranked[slices.Index(ranked, a.Best)+1:], s.goals, left/4); c != nil {
		return c, s.goals
	}
	if c := vague(ranked, a.Best, s.goals, left/8); c != nil && len(ranked) <= few {
		return c, s.goals
	}
	if goals, ok := s.withNine(); ok {
		return first(ranked, goals, left/2), goals
	}
	return nil, nil
}

// first returns the first candidate that needs a look, up to one that meets the goals. Only
// a first look may take more than the given work.
func first(ranked []*Candidate, goals []Goal, work int64) *Candidate {
	for _, c := range ranked {
		switch c.judge(goals) {
		case Met:
			return nil
		case Untried:
			return c
		case Undecided:
			if i := c.open(goals); i >= 0 && c.Estimates[i].work <= work {
				return c
			}
		}
	}
	return nil
}

// vague returns the candidate with the least work among those that have no verdict, or that
// cost as much as the best and cannot be told from it. Looks at them break ties, and complete
// the figure.
func vague(ranked []*Candidate, best *Candidate, goals []Goal, work int64) (least *Candidate) {
	consider := func(c *Candidate) {
		if e := c.Estimates[max(0, c.open(goals))]; e.work < work && !e.final && !e.Computed && e.looks < looksMax/2 {
			least, work = c, e.work
		}
	}
	for _, c := range ranked {
		switch c.judge(goals) {
		case Untried:
			return c
		case Undecided:
			if c.open(goals) >= 0 {
				consider(c)
			}
		case Met:
			if a, b := c.Estimates[0], best.Estimates[0]; c != best && c.Cost == best.Cost && a.Low < b.High && b.Low < a.High {
				consider(c)
				consider(best)
			}
		}
	}
	return least
}

// ranked sorts by cost, and then by the first goal. An untried candidate comes first among
// its equals, because it may be the best of them.
func (s *Search) ranked() []*Candidate {
	return slices.SortedStableFunc(slices.Values(s.valid), func(a, b *Candidate) int {
		if a.Cost != b.Cost || a.Estimates == nil || b.Estimates == nil {
			return cmp.Or(cmp.Compare(a.Cost, b.Cost), len(a.Estimates)-len(b.Estimates))
		}
		return s.compare(a, b)
	})
}

// compare is negative if a is better than b in the first goal in which they differ.
func (s *Search) compare(a, b *Candidate) (order int) {
	for i, g := range s.goals {
		order = cmp.Or(order, cmp.Compare(g.excess(a.Estimates[i].Value), g.excess(b.Estimates[i].Value)))
	}
	return order
}

func (s *Search) look(c *Candidate, goals []Goal) error {
	confidence := 1 - 2*wrongMax/float64(len(s.valid)*len(goals)*looksMax) // only one end can mislead
	estimates, open := make([]Estimate, len(goals)), max(0, c.open(goals))
	copy(estimates, c.Estimates)
	for turn := range estimates { // the others may share the new episodes of the open goal
		i := (open + turn) % len(goals)
		before := estimates[i]
		if shared, ok := c.trials[i].(interface{ stale() bool }); before.looks > 0 && i != open && !(ok && shared.stale()) {
			continue
		}
		e, err := c.trials[i].look(goals[i], confidence)
		// An interrupted year still knows something, if the other goals have their numbers.
		if err != nil && (e.work == 0 || before.looks == 0 && i < len(goals)-1) {
			return err
		}
		e.looks = before.looks + 1
		if why := c.whyWithheld(e.status(s.goals[i])); why != "" {
			e.unjudged, e.final, e.LongRun, e.Why = true, true, "", why
		}
		if estimates[i], s.done = e, s.done+(e.work-e.borrowed)-(before.work-before.borrowed); err != nil {
			c.Estimates = estimates
			return err
		}
	}
	c.Estimates, c.uncounted = estimates, nil
	var collapse *run.Collapse
	for _, e := range estimates {
		c.uncounted = joinCaveats(c.uncounted, e.caveat)
		collapse = cmp.Or(collapse, e.collapse)
	}
	c.setCollapse(collapse, c.Quoted())
	return nil
}

// setCollapse tells of a collapse, which may be nil.
func (c *Candidate) setCollapse(collapse *run.Collapse, name string) {
	c.Collapse, c.NamedCollapse = report.Collapsed(collapse, ""), report.Collapsed(collapse, " with "+name)
}

func (s *Search) withNine() (goals []Goal, ok bool) {
	goals = slices.Clone(s.goals)
	goals[0], ok = goals[0].withNine()
	raised := 1
	if ok && len(goals) > 1 && sameTarget(s.goals[0], goals[1]) {
		goals[1], _ = goals[1].withNine()
		raised++
	}
	// A verdict of the long run is about the goal as it was given.
	return goals, ok && !slices.ContainsFunc(s.valid, func(c *Candidate) bool {
		return c.Estimates != nil && slices.ContainsFunc(c.Estimates[:raised], func(e Estimate) bool { return e.LongRun == Met })
	})
}

func answer(ranked []*Candidate, goals []Goal) Answer {
	a := Answer{Goals: goals, Status: Missed}
	for _, c := range ranked {
		switch c.judge(goals) {
		case Undecided, Untried:
			a.Status, a.Open = Undecided, cmp.Or(a.Open, c)
		case Met:
			if a.Best = c; a.Open == nil || a.Open.Cost == c.Cost {
				a.Status, a.Open = Met, nil
			}
			return a
		}
	}
	return a
}

func (s *Search) result() *Result {
	ranked := s.ranked()
	r := &Result{Answer: answer(ranked, s.goals), Candidates: slices.Concat(ranked, s.invalid), Work: s.done, Skipped: s.skipped}
	for _, c := range ranked {
		c.Status = c.judge(s.goals)
		c.gatherCaveats()
	}
	others := slices.DeleteFunc(slices.Clone(ranked), func(c *Candidate) bool { return c == r.Best || c.Estimates == nil })
	if len(others) > 0 {
		next := answer(others, s.goals)
		r.Next = cmp.Or(next.Open, next.Best, slices.MinFunc(others, s.compare))
	}
	if r.Best == nil {
		return r
	}
	inRuns := func(g Goal) bool { return !g.Yearly && !g.own }
	if r.Best.File != nil && slices.ContainsFunc(s.goals, inRuns) && !r.Best.Estimates[0].Computed {
		r.Best.uncounted = joinCaveats(r.Best.uncounted, unfinished(*r.Best.File.Variants[0], s.goals, s.options))
		r.Best.gatherCaveats()
	}
	r.Rivals = s.rivals(r.Best)
	for i, e := range r.Best.Estimates {
		r.Narrow = r.Narrow || max(s.goals[i].excess(e.Low-e.Unseen), s.goals[i].excess(e.High)) > 0
	}
	if r.Next != nil {
		r.Difference = r.Next.trials[0].minus(r.Best.trials[0])
	}
	if goals, ok := s.withNine(); ok {
		r.Nine = new(answer(ranked, goals))
	}
	return r
}
