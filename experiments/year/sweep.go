package year

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"math"
	"slices"

	"nines/experiments"
	"nines/experiments/stats"
	"nines/sim"
)

// Group is some points of a study that differ only in how often and for how long their risks strike.
type Group struct {
	Points []int   // indices, rising
	Share  float64 // of the budget of the study
}

// Groups divides the points of a study. It simulates nothing. The share of a group follows its
// machines, because these make episodes costly and let more faults meet.
func Groups(points []experiments.Point) (groups []Group) {
	var all float64
	places := make(map[string]int)
	for i, p := range points {
		key := withoutRates(p.Scenario)
		if _, known := places[key]; !known || p.Scenario.Resolved == nil {
			share := 0.0
			for _, system := range p.Scenario.Systems {
				share += float64(max(1, system.Options.Places().At("")))
			}
			places[key], groups, all = len(groups), append(groups, Group{Share: share}), all+share
		}
		g := &groups[places[key]]
		g.Points = append(g.Points, i)
	}
	for i := range groups {
		groups[i].Share /= all
	}
	return groups
}

// withoutRates returns a hash of all that an episode depends on, given its incidents.
func withoutRates(s *experiments.Scenario) string {
	h := sha256.New()
	if s.Resolved != nil {
		for _, e := range s.Resolved.Entries {
			if !slices.Contains([]string{"faults", "study", "reference", "expect"}, e.Key.Text) {
				fmt.Fprintln(h, e.Key.Text, e.Value)
			}
		}
	}
	for _, f := range s.Faults {
		fmt.Fprintln(h, f.Name, isRisk(f), f.Off(), f.Life != nil)
		if isRisk(f) || f.Follows != "" {
			f.Life, f.Every, f.Mend, f.Lasts, f.Together, f.Chance = nil, nil, nil, false, 0, nil
		}
		fmt.Fprintln(h, &f)
	}
	for _, x := range s.Expectations {
		fmt.Fprintln(h, x.Text)
	}
	return string(h.Sum(nil))
}

// Point is the year of one scenario of a Sweep.
type Point struct {
	Study   *Study // nil if it is refused; its Work is that of the whole Sweep
	Refused error  // a Refusal; the Needs of a *Shortfall are those of the whole Sweep
}

// sweep is the work on the points of a group.
type sweep struct {
	Options
	points  []Point
	results []*Result // nil where a point has changed
	paid    []int64   // the work of each point's own rounds
	account *account
	model   *Study // a point before its first episode
	caches  map[string]*cache
}

// Sweep estimates the years of the scenarios of one Group, with o.Work for all of them together.
// They share episodes, so their errors are not independent. Unless it is to spend all of the work,
// it ends when the answers are clear. After sim.ErrInterrupted the points have what was known, and
// those not yet begun are empty. After any other error there are no points.
func Sweep(scenarios []*experiments.Scenario, o Options, spend bool) ([]Point, error) {
	n := len(scenarios)
	w := &sweep{Options: o, points: make([]Point, n), results: make([]*Result, n), paid: make([]int64, n), account: new(account), caches: make(map[string]*cache)}
	err := w.run(scenarios, spend)
	if err != nil && !errors.Is(err, sim.ErrInterrupted) {
		return nil, err
	}
	return w.points, err
}

func (w *sweep) run(scenarios []*experiments.Scenario, spend bool) error {
	for i, scenario := range scenarios {
		if withoutRates(scenario) != withoutRates(scenarios[0]) {
			return errors.New("year: the scenarios of a sweep must be those of one group")
		}
		if err := w.note(i, w.open(i, scenario)); err != nil {
			return err
		}
	}
	// A curve needs narrow intervals first. A verdict near the goal could take all of the work.
	const narrow = 0.14
	for _, stage := range []struct {
		work int64
		aim  aim
		need func(*Result) float64
	}{
		{w.Work / 3 * 2, forInterval, func(r *Result) float64 { return oneIf(width(r) > narrow) * width(r) }},
		{w.Work / 4, forInterval, widthFromZero},
		{w.Work / 10, forUnseen, func(r *Result) float64 { return max(0, r.Judged().Omitted.BadMinutes/scale(r)-1) }},
		{w.Work, forVerdict, w.nearVerdict},
		{w.Work, forInterval, func(r *Result) float64 { return oneIf(spend || width(r) > narrow) * width(r) }},
	} {
		if err := w.refine(min(w.Work, w.account.done.Load()+stage.work), stage.aim, stage.need); err != nil {
			return err
		}
	}
	return nil
}

// open makes the first estimate of a point. Only the first one watches the system without faults.
func (w *sweep) open(i int, scenario *experiments.Scenario) error {
	if err := w.stopped(); err != nil {
		return err
	}
	s, err := prepare(scenario, w.Options)
	if err != nil {
		return err
	}
	s.account, s.points = w.account, int64(len(w.points))
	work := w.Work / s.points
	if w.model == nil {
		own := len(s.remarks)
		if err := s.survey(); err != nil {
			return err
		}
		w.model, w.Work, work = new(*s), s.Options.Work, s.Options.Work
		w.model.remarks = slices.Clone(s.remarks[own:])
	} else {
		m := w.model
		s.Options, s.faultFree, s.leadership, s.shallow, s.remarks = m.Options, m.faultFree, m.leadership, m.shallow, s.remarks.With(m.remarks...)
		s.leaderRisks = nil
		for _, one := range m.leaderRisks {
			r := s.riskOf(one.risk)
			s.leaderRisks = append(s.leaderRisks, leaderRisk{r, one.turn, r.perYear / float64(r.sources)})
		}
	}
	setting := s.setting()
	w.caches[setting] = cmp.Or(w.caches[setting], newCache())
	s.cache, s.aim, w.points[i].Study = w.caches[setting], forInterval, s
	return s.start(work, s.Work()+min(work/8, 4*WorkPerSecond))
}

// note keeps a refusal with its point, and returns any other error.
func (w *sweep) note(i int, err error) error {
	if _, refused := errors.AsType[Refusal](err); refused {
		w.points[i], err = Point{Refused: err}, nil
	}
	w.results[i] = nil
	return err
}

// scale returns the bad minutes against which a doubt is measured. Far within the goal and within
// four nines, it matters less.
func scale(r *Result) float64 {
	const fourNines = Minutes / 1e4
	return max(r.Judged().BadMinutes.Value, min(cmp.Or(r.Budget, fourNines), fourNines)/3)
}

// width returns that of the interval, by the scale.
func width(r *Result) float64 {
	bad := r.Judged().BadMinutes
	return max(1e-9, (bad.High-bad.Low)/scale(r))
}

// widthFromZero is the width of an interval that begins at 0 although its estimate matters, or else 0.
func widthFromZero(r *Result) float64 {
	bad := r.Judged().BadMinutes
	return oneIf(bad.Low == 0 && bad.Value >= scale(r)) * width(r)
}

// nearVerdict is 0 unless the budget may decide something of a point. It is larger the less that takes.
func (w *sweep) nearVerdict(r *Result) float64 {
	if slices.ContainsFunc(r.Rules, func(x Rule) bool { return !x.Met && !x.Missed && !x.Final }) {
		return 1
	}
	if r.WorkToDecide == 0 || r.WorkToDecide/16 > w.Work {
		return 0
	}
	return float64(r.Work) / float64(r.WorkToDecide)
}

// refine gives round after round to the point with the greatest need, until none has any or the
// work has reached a limit. A point that has had much work must need more.
func (w *sweep) refine(limit int64, purpose aim, need func(*Result) float64) error {
	for {
		best, most, done := -1, 0.0, w.account.done.Load()
		for i, p := range w.points {
			if err := w.stopped(); err != nil {
				return err
			}
			if p.Study == nil {
				continue
			}
			if changed, err := p.Study.adoptShared(); changed {
				if err := w.note(i, err); err != nil {
					return err
				}
			}
			if w.points[i].Study == nil {
				continue
			}
			if w.results[i] == nil {
				w.results[i] = p.Study.interim()
			}
			if gain := need(w.results[i]) / math.Sqrt(float64(w.paid[i]+w.Work/p.Study.points/4)); gain > most {
				best, most = i, gain
			}
		}
		if best < 0 || done >= limit-limit/50 {
			return nil
		}
		s := w.points[best].Study
		s.aim = purpose
		if err := w.note(best, s.round(min(max(s.unshared()/2, 4*s.shortEpisode()), w.Work/8, max(limit-done, w.Work/32)), limit)); err != nil {
			return err
		}
		w.paid[best] += s.Work() - done
	}
}

// interim returns the result that guides the work. An interval that is narrow only because few
// targets have met must not end it.
func (s *Study) interim() *Result {
	result, v := s.Result(stats.Confidence), s.judged()
	for _, r := range v.rows {
		result.Judged().BadMinutes.High += v.unexplored(r)
	}
	return result
}

// unshared returns the work that the episodes of a study would have taken without other points.
func (s *Study) unshared() (work int64) {
	for _, r := range s.rows {
		for i := range r.episodes {
			work += r.episodes[i].work
		}
	}
	return work
}
