package year

import (
	"cmp"
	"math"
	"slices"
	"time"

	"nines/experiments"
	"nines/sim"
)

// episode is the simulation of the last of some incidents, which meets the others.
type episode struct {
	incidents   []incident
	length      float64 // for which all are in force
	replication uint64
	doubted     bool          // an outage must last especially long before the rest of it is skipped
	settle      time.Duration // how long after its faults have come together they can still begin to do harm
	outcome
}

// change is the beginning or the end of a blow.
type change struct {
	at       time.Duration // since the first one
	incident int
	number   uint64 // of the blow in the episode
	ends     bool
	experiments.Blow
}

func (e *episode) changes() (all []change) {
	for i, in := range e.incidents {
		for _, b := range in.blows {
			at, number := sim.Time(span(in.from-e.incidents[0].from)).Add(b.After), uint64(len(all)/2)
			all = append(all, change{time.Duration(at), i, number, false, b}, change{time.Duration(at.Add(b.For)), i, number, true, b})
		}
	}
	slices.SortStableFunc(all, func(a, b change) int { return cmp.Compare(a.at, b.at) })
	return all
}

// simulate finds the outcome of an episode.
func (s *Study) simulate(e *episode) (err error) {
	n := len(e.incidents)
	if n == 0 {
		w := s.newWatch(e.replication)
		w.run(s.warmUp + s.lag)
		w.bad = float64(w.run(s.patience).share() * seconds)
		e.outcome, err = w.close()
		e.lost = e.lost * seconds / s.patience.Seconds()
		return err
	}
	type term struct {
		from, to int // the incidents that strike
		sign     float64
	}
	terms := []term{{0, 0, -1}}
	if n > 1 {
		terms = []term{{0, n - 1, -1}, {n - 1, n, -1}, {0, 0, +1}}
	}
	e.outcome, err = s.playLongEnough(e, 0, n)
	for _, t := range terms {
		if err == nil && (t.from < t.to || s.normal.bad > 0) {
			var o outcome
			o, err = s.playLongEnough(e, t.from, t.to)
			e.bad, e.lost, e.work = e.bad+float64(t.sign*o.bad), e.lost+float64(t.sign*o.lost), e.work+o.work
			e.collapsed, e.woke = e.collapsed || o.collapsed, max(e.woke, o.woke)
		}
	}
	if math.Abs(e.bad) < 1e-9 { // left by rounding
		e.bad = 0
	}
	return err
}

// playLongEnough plays an episode. If the recovery takes long, it may take still longer after
// a fault of the full length, because a backlog has grown. Then less is skipped, until the
// recovery stops growing or nothing is skipped.
func (s *Study) playLongEnough(e *episode, from, to int) (outcome, error) {
	p := pace{failing: s.patience, collapse: s.collapse()}
	if e.doubted {
		p.failing = max(s.doubt, s.patience)
	}
	for _, in := range e.incidents {
		p.serving = max(p.serving, in.risk.settle)
	}
	first, err := s.play(e, from, to, p)
	o, work, grown := first, first.work, 0
	for ; err == nil && o.skipped && !o.collapsed && o.tail > 2*s.step; grown++ {
		before := o.tail
		p = pace{4 * p.serving, 4 * p.failing, 4 * p.collapse}
		o, err = s.play(e, from, to, p)
		if work += o.work; o.tail < 2*before {
			break
		}
	}
	if grown < 2 && o.skipped { // once may be chance, and to prefer the longer recovery would be a bias
		o = first
	}
	o.work = work
	return o, err
}

// collapse returns for how long requests must still fail after all faults to count as a collapse.
func (s *Study) collapse() time.Duration { return max(30*time.Minute, 4*s.doubt) }

// play runs an episode in which only some incidents strike. The others still mark the time, so
// that all runs of the episode meet the same weather.
func (s *Study) play(e *episode, from, to int, p pace) (outcome, error) {
	w, changes := s.newWatch(e.replication), e.changes()
	phase := w.world.Engine.Key("year.phase", sim.NoEntity).At(0, 0)
	w.run(s.warmUp + s.lag + time.Duration(phase.Below(uint64(s.period))))
	w.bad = 0
	strikes := func(c change) bool { return c.incident >= from && c.incident < to }
	matters := func(c change) bool { return !isRescue(c.Fault) && (strikes(c) || s.normal.bad > 0) }
	var inForce []change
	marked := 0 // blows that would be in force if all incidents struck
	ends := make([]func(), len(changes)/2)
	for i, c := range changes {
		w.as(c, func() {
			if end := ends[c.number]; end != nil {
				end()
				inForce = slices.DeleteFunc(inForce, func(begun change) bool { return begun.number == c.number })
			} else if strikes(c) && !c.ends {
				if ends[c.number] = w.world.Strike(c.Blow, c.number); ends[c.number] != nil {
					inForce, w.rescued = append(inForce, c), w.rescued || isRescue(c.Fault)
				}
			}
		})
		if c.ends {
			marked--
		} else {
			marked++
		}
		p, left := p, experiments.Endless
		if marked >= min(2, len(e.incidents)) {
			p.serving = max(p.serving, e.settle)
		}
		if i+1 < len(changes) {
			left = min(changes[i+1].at-c.at, left-1)
		}
		if slices.ContainsFunc(inForce, func(c change) bool { return c.Fault.Kind.Gradual }) {
			w.run(left)
		} else if w.pass(left, p, len(inForce) == 0) && !slices.ContainsFunc(changes[i+1:], matters) {
			break
		}
	}
	return w.close()
}

// as makes a change now, in an event that has its fault as the cause.
func (w *watch) as(c change, do func()) {
	if e := w.world.Engine; w.err == nil {
		cause := sim.NewCause(e.Source("fault "+c.Fault.Name, sim.NoEntity), c.number)
		e.ScheduleAs(cause, e.Now(), experiments.Calling(do), sim.Event{Kind: e.Kind("fault changes")})
		w.run(0)
	}
}
