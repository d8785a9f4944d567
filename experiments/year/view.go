package year

import (
	"slices"

	"nines/experiments/internal/verdicts/judge"
)

// The same episodes serve for several shares: the yield, the fulfilled work, and those of rules.
// A view is a copy of the study whose episodes have the bad seconds of another share, so that all
// of them have the same estimator and the same bounds.

// Subject is the share that a goal is about.
type Subject uint8

// The subjects. Work that is not answered in time is not fulfilled, so Both and Fulfilled agree.
const (
	Both      Subject = iota // a bare percentage
	Yield                    // requests that are answered in time
	Fulfilled                // requests whose work ends well, of those that are not declined
)

// tally is an amount of harm, with what was not seen of it.
type tally struct {
	bad float64
	doubt
}

// include adds another run of the episode, or subtracts it.
func (t *tally) include(other tally, sign float64) {
	if sign < 0 {
		other.more, other.less = other.less, other.more
	}
	t.bad += float64(sign * other.bad)
	t.add(other.doubt)
}

func (t tally) times(factor float64) tally {
	t.bad, t.more, t.less = float64(t.bad*factor), float64(t.more*factor), float64(t.less*factor)
	return t
}

func (s *Study) view(goal float64, change func(*episode)) *Study {
	v := *s
	v.Goal, v.rows = goal, nil
	for _, r := range s.rows {
		copied := *r
		copied.episodes = slices.Clone(r.episodes)
		for i := range copied.episodes {
			change(&copied.episodes[i])
		}
		v.rows = append(v.rows, &copied)
	}
	return &v
}

// mean returns that of something over the episodes of a row.
func (r *row) mean(of func(*episode) float64) (mean float64) {
	for i := range r.episodes {
		mean += of(&r.episodes[i]) / float64(len(r.episodes))
	}
	return mean
}

// fulfilled returns the view of the work that ends well.
func (s *Study) fulfilled() *Study {
	judged := 1 - s.row(sort{}).mean(func(e *episode) float64 { return e.undone.declined })
	if judged < judge.TestedMin { // all is in doubt anyway
		judged = 1
	}
	var behind float64
	for _, r := range s.rows {
		if r.alone() {
			behind += float64(s.perYear(r) * r.mean(func(e *episode) float64 { return e.undone.behind }))
		}
	}
	covered, _ := s.scarcest()
	return s.view(s.Goal, func(e *episode) {
		if e.include(e.undone.tally, 1); behind > seconds/2 {
			e.add(doubt{more: e.undone.piled, why: neverDrainedWhy, wants: never})
		}
		// A somewhat longer fault would have let the backlog become too old.
		if ripens := s.ripens.Seconds(); e.undone.piled > 0 && e.length < ripens && ripens < 4*e.length {
			e.settled = false
		}
		e.tally = e.times(1 / judged)
		e.addStockDoubt(covered)
	})
}

// judged returns the view that decides the goal.
func (s *Study) judged() *Study {
	if s.followed == nil || s.Of == Yield {
		return s
	}
	return s.fulfilled()
}

// nextView returns the view that further work should serve: the first whose goal is undecided.
func (s *Study) nextView() *Study {
	judged := s.judged()
	for i := range s.Rules {
		if v := s.ruleView(i); v != nil && v.open() && !judged.open() {
			return v
		}
	}
	return judged
}
