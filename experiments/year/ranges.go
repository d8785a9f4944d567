package year

import (
	"cmp"
	"errors"
	"math"
	"slices"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/stats"
)

// Range is what a guessed input does to a year, while the other guesses keep their middles.
type Range struct {
	Path   string    `json:"path"`
	Text   string    `json:"range"`
	Low    Trial     `json:"low"`
	Middle Trial     `json:"middle"`
	High   Trial     `json:"high"`
	Flip   *Crossing `json:"flip"` // nil if the three are on the same side of the budget, or none can be told from it
}

// Trial is the year at one value of a range, or with one half of a log.
type Trial struct {
	Value      string    `json:"value"`
	BadMinutes *Estimate `json:"badMinutes"`    // nil if there is no estimate
	Why        string    `json:"why,omitempty"` // there is none
	Met        bool      `json:"met"`
	Missed     bool      `json:"missed"`

	Unfulfilled *Estimate `json:"unfulfilledMinutes,omitempty"` // nil unless these decide the goal

	place float64
}

// Judged returns the bad minutes that decide the goal.
func (t Trial) Judged() *Estimate { return cmp.Or(t.Unfulfilled, t.BadMinutes) }

// Crossing is the value at which the bad minutes equal the budget. Low and High are where the
// ends of their interval do, within the range. If the search did not get close, they are the
// nearest values tried on both sides. Collapses that were never seen do not count.
type Crossing struct {
	Value       string `json:"value"`
	Low         string `json:"low"`
	High        string `json:"high"`
	MissedAbove bool   `json:"missedAbove"` // larger values exceed the budget; otherwise smaller ones do
}

// ranging is the work on the ranges of a study, or on the halves of its logs.
type ranging struct {
	study             *Study
	each, done, limit int64 // work: for one trial, so far, and in all
	concludes         bool  // a trial ends as soon as it is clear
	err               error
}

// Ranges estimates the year at both ends of each range of the scenario, and looks for the value
// at which it crosses the budget. It begins no further estimate after so much work. After an
// error it returns what it has.
func (s *Study) Ranges(work int64) ([]Range, error) {
	inputs := s.stage.Scenario.Ranges
	g := &ranging{study: s, limit: work, each: work / int64(3*len(inputs)+1)}
	all, middle := []Range{}, s.Result(stats.Confidence)
	for _, in := range inputs {
		all = append(all, Range{Path: in.Path, Text: in.Text, Low: g.try(in, 0), Middle: trialOf(in.Value(0.5), middle).at(0.5), High: g.try(in, 1)})
	}
	for i, r := range all {
		if s.Goal > 0 && s.canPass() {
			all[i].Flip = g.cross(inputs[i], []Trial{r.Low, r.Middle, r.High}, middle.Budget)
		}
	}
	s.done.Add(g.done)
	return all, g.err
}

func (t Trial) at(place float64) Trial {
	t.place = place
	return t
}

func trialOf(value string, r *Result) Trial {
	t := Trial{Value: value, BadMinutes: &r.BadMinutes, Met: r.Met, Missed: r.Missed}
	if work := r.Judged(); work != r {
		t.Unfulfilled = &work.BadMinutes
	}
	return t
}

func (g *ranging) try(in experiments.Range, place float64) Trial {
	return g.estimate(in.Value(place), func() (*experiments.Scenario, error) { return in.At(place) }).at(place)
}

// estimate returns the year of another form of the study's scenario.
func (g *ranging) estimate(value string, form func() (*experiments.Scenario, error)) Trial {
	none := func(why string) Trial { return Trial{Value: value, Why: why} }
	switch {
	case g.err != nil:
		return none(g.err.Error())
	case g.done >= g.limit:
		return none("the simulation limit was reached; use a larger --budget")
	}
	scenario, err := form()
	if wrong, ok := errors.AsType[*document.Errors](err); ok {
		return none(wrong.List[0].Message)
	}
	o, before := g.study.Options, g.study.Work()+g.done
	o.Rules, o.Work = nil, min(max(g.each, g.study.stage.Costs().Least), g.limit-g.done)
	o.Soak = 0 // the user's is for the verdict itself
	if o.Progress != nil {
		o.Progress = func(done int64) { g.study.Progress(before + done) }
	}
	study, err := New(scenario, o)
	if err == nil && g.concludes {
		err = study.Conclude(nil)
	} else if err == nil {
		err = study.Refine(min(g.each, g.limit-g.done))
	}
	if _, short := errors.AsType[*Shortfall](err); short {
		g.done = g.limit
		return g.estimate(value, form)
	}
	if err != nil {
		g.done += g.each // the work until an error depends on the number of workers
		if _, refused := errors.AsType[Refusal](err); !refused {
			g.err = err
		}
		return none(err.Error())
	}
	g.done += study.Work()
	return trialOf(value, study.Result(stats.Confidence))
}

// cross guesses where the bad minutes equal the budget and tries that value, until the
// result cannot be told from the budget.
func (g *ranging) cross(in experiments.Range, trials []Trial, budget float64) *Crossing {
	const triesMax = 6
	trials = slices.DeleteFunc(trials, func(t Trial) bool { return t.BadMinutes == nil })
	coarse := slices.Clone(trials)
	first, next := root(coarse, budget)
	decided := func(t Trial) bool { return t.Judged().High < budget || t.Judged().Low > budget }
	if next == 0 || !slices.ContainsFunc(trials, decided) {
		return nil
	}
	near := func(t Trial) bool { return t.Judged().Low <= 1.01*budget && 0.99*budget <= t.Judged().High }
	place, rises := first, trials[next].Judged().Value > budget
	for range triesMax {
		t := g.try(in, place)
		if t.BadMinutes == nil {
			break
		}
		trials = slices.Insert(trials, next, t)
		if place, next = root(trials, budget); near(t) {
			break
		}
	}
	bounds := []float64{trials[next-1].place, trials[next].place}
	if trials = slices.DeleteFunc(trials, func(t Trial) bool { return !near(t) }); len(trials) > 0 {
		// The slope comes from the ends and the middle, because between close trials it is noise.
		t := slices.MinFunc(trials, func(a, b Trial) int { return cmp.Compare(math.Abs(a.place-place), math.Abs(b.place-place)) })
		bounds = []float64{place}
		for _, level := range []float64{t.Judged().Low, t.Judged().High} {
			bound := 0.0
			if at, found := root(coarse, budget*t.Judged().Value/level); found > 0 {
				bound = max(0, min(place+at-first, 1))
			} else if level < t.Judged().Value == rises {
				bound = 1
			}
			bounds = append(bounds, bound)
		}
	}
	return &Crossing{in.Value(place), in.Value(slices.Min(bounds)), in.Value(slices.Max(bounds)), rises}
}

// root returns the first place with so many bad minutes, and the index of the trial after it. Both
// are 0 if there is none. It lays (a+bx)/(c+dx) through three trials, which is exact for costs
// that grow like a repair time or fall like 1/lifetime (Jarratt and Nudds, 1965).
func root(trials []Trial, minutes float64) (place float64, next int) {
	f := func(e *Estimate) float64 { return e.Value - minutes }
	for i := 1; i < len(trials); i++ {
		x0, x1, y0, y1 := trials[i-1].place, trials[i].place, f(trials[i-1].Judged()), f(trials[i].Judged())
		if y0 > 0 == (y1 > 0) {
			continue
		}
		bend := 1.0
		if others := slices.Concat(trials[:i-1], trials[i+1:]); len(others) > 0 {
			third := slices.MinFunc(others, func(a, b Trial) int { return cmp.Compare(math.Abs(a.place-x0), math.Abs(b.place-x0)) })
			x2, y2 := third.place, f(third.Judged())
			if b := (y2 - y0) / (x2 - x0) / ((y2 - y1) / (x2 - x1)); b > 0 && b < math.Inf(1) {
				bend = b
			}
		}
		return x0 + (x1-x0)*y0/(y0-float64(bend*y1)), i
	}
	return 0, 0
}
