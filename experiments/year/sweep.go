package year

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"math"
	"slices"
	"sync/atomic"

	"nines/experiments"
	"nines/experiments/internal/failure/plan"
	"nines/experiments/internal/failure/trial"
	"nines/experiments/internal/scenarios/faultrate"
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
		fmt.Fprintln(h, f.Name, faultrate.Has(f), f.Off(), f.Life != nil)
		if faultrate.Has(f) || f.Follows != "" {
			f.Life, f.Every, f.Mend, f.Lasts, f.Together, f.Chance = nil, nil, nil, false, 0, nil
			f.Availability = 0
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

	Imprecise *Imprecision // nil if the interval of its downtime spans at most half a nine
}

// sweep is the work on the points of a group.
type sweep struct {
	Options
	points   []Point
	done     atomic.Int64
	surveyed *trial.Stage
	archives map[string]*archive // by the setting of their stages
	gaveUp   bool                // on a point, so the curve will have a gap whatever the others get
}

// Sweep estimates the years of the scenarios of one Group, with o.Work for all of them together.
// They share episodes, so their errors are not independent. Unless it is to spend all of the work,
// it ends when the answers are clear and no interval spans more than half a nine. An unavailability
// below 3e-7 counts as 3e-7 for that. After sim.ErrInterrupted the points have what was known,
// and those not yet begun are empty. After any other error there are no points.
func Sweep(scenarios []*experiments.Scenario, o Options, spend bool) ([]Point, error) {
	w := &sweep{Options: o, points: make([]Point, len(scenarios)), archives: make(map[string]*archive)}
	err := w.run(scenarios, spend)
	if err == nil {
		err = w.soakAll()
	}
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
	// A curve needs narrow intervals first, because a verdict near the goal could take all of the
	// work. Far within the goal and within four nines, half a nine is narrow enough.
	const precision, width = 0.145, 0.05
	curve := plan.Goal{Thorough: true, HalfNine: true, Precision: precision, Width: float64(width * allowed(max(w.Goal, fourNines)))}
	if err := w.refine(w.Work/3*2, curve, false); err != nil {
		return err
	}
	// Half a nine leaves room for neighbours in the wrong order. Where trials are cheap, small
	// downtimes get the precision of large ones.
	const cheapPart = 16 // of the work
	fine := curve
	fine.Width = min(curve.Width, plan.DowntimeMin)
	if err := w.refine(w.Work/cheapPart, fine, false); err != nil {
		return err
	}
	verdict := curve
	verdict.Allowed = allowed(w.Goal)
	if err := w.conclude(verdict, false); err != nil || !spend {
		return err
	}
	return w.conclude(verdict, true)
}

// conclude refines the points with all of the work that is left, and notes which stay imprecise.
func (w *sweep) conclude(goal plan.Goal, all bool) error {
	for {
		before := w.done.Load()
		if err := w.refine(w.Work, goal, all); err != nil {
			return err
		}
		// A point that was done may be wide again, because it has taken the later trials of the others.
		if !w.noteImprecisions() || w.done.Load() == before {
			return nil
		}
	}
}

// noteImprecisions tells whether any point has one.
func (w *sweep) noteImprecisions() (found bool) {
	for i := range w.points {
		if p := &w.points[i]; p.Study != nil {
			p.Imprecise = p.Study.imprecision()
			found = found || p.Imprecise != nil
		}
	}
	return found
}

// open makes the first trials of a point. Only the first one watches the system without faults.
func (w *sweep) open(i int, scenario *experiments.Scenario) error {
	if err := w.stopped(); err != nil {
		return err
	}
	s, err := prepare(scenario, w.Options, &w.done)
	if err != nil {
		return err
	}
	if w.surveyed != nil {
		s.stage.Adopt(w.surveyed)
	} else if err := s.stage.Survey(); err != nil {
		return public(err)
	}
	w.surveyed, w.Work = cmp.Or(w.surveyed, s.stage), s.stage.Work
	setting := s.stage.Setting()
	w.archives[setting] = cmp.Or(w.archives[setting], newArchive(true))
	s.points, w.points[i].Study = int64(len(w.points)), s
	return s.start(w.archives[setting])
}

// note keeps a refusal with its point, and returns any other error.
func (w *sweep) note(i int, err error) error {
	if _, refused := errors.AsType[Refusal](err); refused {
		w.points[i], err = Point{Refused: err}, nil
	}
	return err
}

// turn is where a point stands in the order of the work.
type turn struct {
	point          int
	paid, nextLook int64
	excess         float64 // as in plan.Goal, when the sweep had done the work seen
	seen           int64
}

// refine gives rounds to the points, until all have reached a goal or the work a limit. With all, no
// point is ever done.
func (w *sweep) refine(limit int64, goal plan.Goal, all bool) error {
	var open []*turn
	for i, p := range w.points {
		if p.Study != nil {
			open = append(open, &turn{point: i, excess: math.Inf(1), seen: -1})
		}
	}
	for len(open) > 0 && w.done.Load() < nearly(limit) && !w.gaveUp {
		next := nextTurn(open, limit/int64(len(open))/urgentPart)
		done, err := w.serve(next, limit, goal, all)
		if err := w.note(next.point, err); err != nil {
			return err
		}
		if done || w.points[next.point].Study == nil {
			open = slices.DeleteFunc(open, func(t *turn) bool { return t == next })
		}
		w.gaveUp = slices.ContainsFunc(open, func(t *turn) bool { return w.points[t.point].Study.givesUp(w.done.Load() - t.seen) })
	}
	return w.shareAll()
}

// urgentPart limits the precedence of a point to half of its even share of the work, so that one
// whose interval never narrows does not starve the others.
const urgentPart = 2

// nextTurn returns the point with the widest interval, because its trials often suffice for the
// others. Among those that are narrow enough, or have paid more than urgentMax, the least paid comes first.
func nextTurn(open []*turn, urgentMax int64) *turn {
	urgency := func(t *turn) float64 {
		if t.paid > urgentMax {
			return 1
		}
		return max(1, t.excess)
	}
	return slices.MinFunc(open, func(a, b *turn) int {
		return cmp.Or(cmp.Compare(urgency(b), urgency(a)), cmp.Compare(a.paid, b.paid))
	})
}

// serve brings a point up to date with the trials of the others. If it was, it gets a round, or is done.
func (w *sweep) serve(t *turn, limit int64, goal plan.Goal, all bool) (done bool, err error) {
	s, before := w.points[t.point].Study, w.done.Load()
	if t.seen != before {
		s.takeArchived()
		e, own := s.focus(goal)
		t.excess, t.seen = own.Excess(e), before
		return false, w.stopped()
	}
	if !all && before >= t.nextLook {
		if s.isDone(goal) {
			return true, nil
		} else if goal.Allowed > 0 { // plan.Looks of these span a factor of 86
			t.nextLook = before + before/roundsPerDoubling
		}
	}
	err = s.roundAndSoak(goal, limit)
	t.paid += s.Work() - before
	return false, err
}

// isDone tells whether a point has reached a goal, or all of it but a verdict that is beyond the budget.
func (s *Study) isDone(goal plan.Goal) bool {
	const beyond = 16 // times the budget, because the guess is rough
	e, goal := s.focus(goal)
	if work, _ := s.toDecide(e, goal.Allowed, plan.Safe); work == 0 || work/beyond > s.Options.Work {
		goal.Allowed = 0
	}
	return goal.Ready(e) && goal.Decided(e)
}

// shareAll gives each point the trials that others have made since, which cost it nothing.
func (w *sweep) shareAll() error {
	for _, p := range w.points {
		if err := w.stopped(); err != nil {
			return err
		}
		if p.Study != nil {
			p.Study.takeArchived()
		}
	}
	return nil
}

// soakAll makes the soaks that some points still lack. Each takes those of the others first.
func (w *sweep) soakAll() error {
	for before := int64(-1); before != w.soaks(); {
		before = w.soaks()
		for i, p := range w.points {
			if p.Study == nil {
				continue
			}
			p.Study.takeArchived()
			if err := w.note(i, p.Study.soak()); err != nil {
				return err
			}
		}
	}
	w.noteImprecisions()
	return nil
}

// soaks counts those of all points.
func (w *sweep) soaks() (count int64) {
	for _, a := range w.archives {
		for _, some := range a.soaks {
			count += int64(len(some))
		}
	}
	return count
}
