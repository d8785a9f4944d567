package year

import (
	"cmp"
	"errors"
	"math"
	"slices"
	"time"

	"nines/experiments"
	"nines/sim"
)

// episode is the simulation of the last of some incidents, which meets the others.
type episode struct {
	draft
	hour        float64 // the time of the calendar at which the first one begins
	replication uint64

	// depth is how much work each wait may take, if that is more than Study.shallow. With a
	// depth, an episode also lets a backlog grow for as long as it can.
	depth int64
	// lingers tells that it takes a long sample while its last incident is in force. That bounds
	// rare failures with less work than further episodes do.
	lingers bool
	outcome
	sales []stockUse // of one without a fault, until the study has added them up
}

// change is the beginning or the end of a blow.
type change struct {
	at       time.Duration // since the first one
	place    int           // among all of the episode
	incident int
	number   uint64 // of the blow in the episode
	ends     bool
	errs     bool // the operator does
	experiments.Blow
}

func (e *episode) changes() (all []change) {
	for i, in := range e.incidents {
		for place, b := range in.blows {
			at, number := sim.Time(span(in.from-e.incidents[0].from)).Add(b.After), uint64(len(all)/2)
			errs := slices.Contains(in.errs, place)
			all = append(all, change{time.Duration(at), 0, i, number, false, errs, b}, change{time.Duration(at.Add(b.For)), 0, i, number, true, errs, b})
		}
	}
	slices.SortStableFunc(all, func(a, b change) int { return cmp.Compare(a.at, b.at) })
	for i := range all {
		all[i].place = i
	}
	return all
}

// simulate finds the outcome of an episode. If that takes too much work, all of it is unknown.
func (s *Study) simulate(e *episode) error {
	simulate := s.strike
	if len(e.incidents) == 0 {
		simulate = s.watchCalm
	}
	err := simulate(e)
	if limit, ok := errors.AsType[*sim.LimitError](err); ok && limit.Limit == "events" {
		unknown := seconds
		if n := len(e.incidents); n > 0 {
			unknown = e.incidents[n-1].to - e.incidents[n-1].from + s.Rescue.Seconds() + e.incidents[n-1].risk.restore
		}
		e.outcome = outcome{work: e.work, mayLose: true, tally: tally{doubt: doubt{more: unknown, why: tooLongWhy, wants: 2 * e.work}}}
		return nil
	}
	return err
}

// strike finds what the last incident of an episode adds to the others.
func (s *Study) strike(e *episode) (err error) {
	type term struct {
		from, to int // the incidents that strike
		sign     float64
	}
	n := len(e.incidents)
	terms := []term{{0, 0, -1}}
	if n > 1 {
		terms = []term{{0, n - 1, -1}, {n - 1, n, -1}, {0, 0, +1}}
	}
	// The other runs are shorter than the first, but some of the work is theirs.
	e.outcome, err = s.play(e, 0, n, s.episodeMax()/int64(min(n, 2)))
	for _, t := range terms {
		if err == nil && (t.from < t.to || e.flawed) {
			var o outcome
			o, err = s.play(e, t.from, t.to, s.episodeMax()-e.work)
			e.include(o.tally, t.sign)
			e.undone.include(o.undone.tally, t.sign)
			for i, r := range o.rulings {
				e.rulings[i].include(r.tally, t.sign)
				e.rulings[i].all += float64(t.sign * r.all)
				e.rulings[i].length += float64(t.sign * r.length)
				if r.Broken > 0 {
					e.rulings[i].Evidence = r.Evidence
				}
			}
			e.lost, e.work = e.lost+float64(t.sign*o.lost), e.work+o.work
			e.collapsed, e.elastic = max(e.collapsed, o.collapsed), e.elastic && o.elastic && o.extended == 0
			for _, one := range o.timings {
				e.timings = append(e.timings, timing{from: one.from, to: one.to, steady: one.steady, bad: t.sign * one.bad})
			}
		}
	}
	s.doubtPlaces(e)
	e.elastic = e.elastic && e.more+e.less == 0 && e.collapsed == 0
	e.round()
	return err
}

// round removes what is left of bad seconds that cancel.
func (o *outcome) round() {
	for _, bad := range []*float64{&o.bad, &o.undone.bad} {
		if math.Abs(*bad) < 1e-9 {
			*bad = 0
		}
	}
}

// play runs an episode in which only some incidents strike. The others still mark the time, so
// that all runs of the episode meet the same weather.
func (s *Study) play(e *episode, from, to int, most int64) (outcome, error) {
	w, changes := s.newWatch(e.replication, e.depth, most), e.changes()
	w.begin(e.hour)
	if r := e.incidents[0].risk; len(e.incidents) == 1 && e.incidents[0].rotates() {
		// Machines take turns from the leader on, so that it is hit as often as any other.
		for i := range changes {
			changes[i].Turn = w.fromLeader(r, changes[i].Turn)
		}
	}
	strikes := func(c change) bool { return c.incident >= from && c.incident < to }
	matters := func(c change) bool { return !isRescue(c.Fault) && (strikes(c) && !w.cutShort(c) || w.flawed) }
	over := span(slices.MaxFunc(e.incidents, func(a, b incident) int { return cmp.Compare(a.to, b.to) }).to - e.incidents[0].from)
	w.lasts, w.elastic = over, s.retimable()
	ends := make([]func(), len(changes)/2)
	whole := to-from == len(e.incidents)
	if !whole && !s.needsSameWeather(e) {
		changes = slices.DeleteFunc(changes, func(c change) bool { return !strikes(c) })
	}
	for i, c := range changes {
		w.lingers = whole && e.lingers && !w.flawed && w.lingered == 0 && c.incident == to-1 && !c.ends
		if whole && i == slices.IndexFunc(changes, func(c change) bool { return c.incident == to-1 }) {
			w.controlVariate = w.controlVariateOf(e, changes)
		}
		w.make(c, strikes(c), &ends[c.number])
		w.draws = w.world.Engine.Key("year.phase", sim.NoEntity).At(0, uint64(c.place+1))
		p, rest := phase{watch: w, left: experiments.Endless}, changes[i+1:]
		p.pending = func() bool {
			return slices.ContainsFunc(rest, func(c change) bool { return matters(c) || isRescue(c.Fault) })
		}
		p.awaited = slices.ContainsFunc(rest, func(c change) bool { return !c.ends && strikes(c) && s.canEnd(c.Fault) })
		if len(rest) > 0 {
			p.left, p.later = min(rest[0].at-c.at, experiments.Endless-1), max(0, over-rest[0].at)
			p.worse = slices.ContainsFunc(rest, func(c change) bool { return !c.ends && !isRescue(c.Fault) })
			w.phaseLength, w.timings = p.left, append(w.timings, timing{from: c.place, to: rest[0].place, steady: experiments.Endless})
		}
		quiet := w.passHours(p, e.hour+c.at.Seconds())
		if w.elastic && !p.last() && p.left > 0 { // longer faults could reach what has not run out yet
			w.elastic = w.prospect(w.changed).ExpiresTo <= w.now()
		}
		if quiet && !slices.ContainsFunc(rest, matters) {
			break
		}
		if w.relieved { // however long the repairs would have taken
			w.settled = true
			w.passHours(phase{watch: w, left: experiments.Endless}, w.hour)
			break
		}
	}
	w.endShift()
	if w.cold > 0 { // a colder cache can only do worse
		w.doubt.add(doubt{less: max(0, min(w.bad, float64(2*w.cold*over.Seconds()))), why: coldWhy, wants: 4 * w.warming})
	}
	if w.young.wants > 0 {
		w.young.more = max(0, over.Seconds()-w.bad)
		w.doubt.add(w.young)
	}
	return w.close()
}

// needsSameWeather tells whether the runs of an episode must stay in step, once that of all its
// incidents is known. Sampled shares must cancel, and so must all of one risk if another is harmless.
func (s *Study) needsSameWeather(e *episode) bool {
	sampled := e.flawed || e.partial || s.followed != nil || s.mistakes != nil || s.day > 0
	return sampled || !e.settled || e.incidents[0].risk.among(e.incidents) < len(e.incidents)
}

// make lets a blow begin or end.
func (w *watch) make(c change, strikes bool, end *func()) {
	w.as(c, func() {
		_, load := c.Fault.Harm.(surge)
		switch {
		case *end != nil:
			(*end)()
			w.inForce = slices.DeleteFunc(w.inForce, func(begun change) bool { return begun.number == c.number })
			return
		case !strikes || c.ends:
			return
		case load:
			*end = func() {}
		default:
			if *end = w.world.Strike(c.Blow, c.number); *end != nil {
				w.assign(c)
			}
		}
		if *end != nil {
			w.inForce, w.rescued = append(w.inForce, c), w.rescued || isRescue(c.Fault)
		}
	})
	w.noteChange()
}

// noteChange begins the time in which the systems react to something.
func (w *watch) noteChange() {
	w.changed = w.now()
	clear(w.failed)
	for i := range w.gaps {
		w.gaps[i].until = min(w.gaps[i].until, w.changed)
	}
}

// passHours lets a phase go by that begins at a time of the calendar. Under a curve it has parts,
// each with the load of a drawn instant in it.
func (w *watch) passHours(p phase, hour float64) (quiet bool) {
	const partsPerDay, partsMax = 24, 48
	parts := time.Duration(1)
	if w.day > 0 && !p.last() {
		parts = min(p.left/(w.day/partsPerDay)+1, partsMax)
	}
	length := p.left / parts
	for part := range parts {
		one := p
		if w.hour = hour; !p.last() {
			one.left, one.later = length, p.later+(parts-1-part)*length
			w.hour += (part*length + w.part(length)).Seconds()
		}
		w.pace(1)
		if quiet = one.passActs(); w.relieved {
			break
		}
	}
	return quiet
}

// as makes a change now, in an event that has its fault as the cause.
func (w *watch) as(c change, do func()) {
	if e := w.world.Engine; w.err == nil {
		cause := sim.NewCause(e.Source("fault "+c.Fault.Name, sim.NoEntity), c.number)
		e.ScheduleAs(cause, e.Now(), experiments.Calling(do), sim.Event{Kind: e.Kind("fault changes")})
		w.advance(0)
	}
}
