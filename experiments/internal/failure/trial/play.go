package trial

import (
	"cmp"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/failure/modes"
	"nines/experiments/internal/failure/steady"
	"nines/sim"
)

// change is the beginning or the end of a blow.
type change struct {
	at       time.Duration // since the first one
	place    int           // among all of the trial
	incident int
	number   uint64 // of the blow in the trial
	ends     bool
	errs     bool // the operator does
	experiments.Blow
}

func (e *Trial) changes() (all []change) {
	for i, in := range e.Incidents {
		for place, b := range in.Blows {
			at, number := sim.Time(steady.Span(in.From-e.Incidents[0].From)).Add(b.After), uint64(len(all)/2)
			errs := slices.Contains(in.Errs, place)
			all = append(all, change{time.Duration(at), 0, i, number, false, errs, b}, change{time.Duration(at.Add(b.For)), 0, i, number, true, errs, b})
		}
	}
	slices.SortStableFunc(all, func(a, b change) int { return cmp.Compare(a.at, b.at) })
	for i := range all {
		all[i].place = i
	}
	return all
}

// aim moves the target of a trial to where the leader is now.
func (w *watch) aim(t *Trial, changes []change) {
	if t.FromLeader {
		changes[0].Turn = w.fromLeader(t.Incidents[0].Risk, changes[0].Turn)
	}
}

// play makes a run in which only some incidents strike. The others still mark the time, so
// that all runs of the trial meet the same weather.
func (s *Stage) play(t *Trial, from, to int, most int64) (Response, error) {
	w, changes := s.newWatch(t.Replication, t.Effort, most), t.changes()
	w.begin(&t.Spec)
	w.aim(t, changes)
	strikes := func(c change) bool { return c.incident >= from && c.incident < to }
	matters := func(c change) bool { return !modes.IsRescue(c.Fault) && (strikes(c) && !w.cutShort(c) || w.out.flawed) }
	over := steady.Span(slices.MaxFunc(t.Incidents, func(a, b modes.Incident) int { return cmp.Compare(a.To, b.To) }).To - t.Incidents[0].From)
	lastOnset := steady.Span(t.Incidents[len(t.Incidents)-1].From - t.Incidents[0].From)
	w.lasts = over
	w.world.AwaitEvictionsUpTo(max(tolerationMax, over))
	ends := make([]func(), len(changes)/2)
	if whole := to-from == len(t.Incidents); !whole && !s.needsSameWeather(t) {
		changes, w.brief = slices.DeleteFunc(changes, func(c change) bool { return !strikes(c) }), true
	}
	for i, c := range changes {
		w.make(c, strikes(c), &ends[c.number])
		w.draws = w.world.Engine.Key("year.phase", sim.NoEntity).At(0, uint64(c.place+1))
		p, rest := phase{watch: w, left: experiments.Endless, cancels: c.at < lastOnset, repairs: c.ends}, changes[i+1:]
		p.pending = func() bool {
			return slices.ContainsFunc(rest, func(c change) bool { return matters(c) || modes.IsRescue(c.Fault) })
		}
		p.awaited = slices.ContainsFunc(rest, func(c change) bool { return !c.ends && strikes(c) && s.canEnd(c.Fault) })
		if len(rest) > 0 {
			p.left, p.later = min(rest[0].at-c.at, experiments.Endless-1), max(0, over-rest[0].at)
			p.worse = slices.ContainsFunc(rest, func(c change) bool { return !c.ends && !modes.IsRescue(c.Fault) })
		}
		if quiet := w.passHours(p, t.Hour+c.at.Seconds()); quiet && !slices.ContainsFunc(rest, matters) {
			break
		}
		if w.relieved { // however long the repairs would have taken
			w.out.Settled = true
			w.passHours(phase{watch: w, left: experiments.Endless, repairs: true}, w.hour)
			break
		}
	}
	w.endShift()
	w.doubtBeginning(over)
	w.doubt(w.leaked(w.now().Sub(w.changed)))
	w.out.Linear = w.out.Settled && len(ends) == 1 && len(w.assigned) == 0 && w.out.Backlog.Share == 0
	return w.close()
}

// doubtBeginning allows for caches that were not as the year has them, under faults of some length.
func (w *watch) doubtBeginning(length time.Duration) {
	const coldMargin = 2 // the share of the misses is itself a rough one
	y := w.harm()
	if w.stage.horizon > 0 && w.stage.inStep > 0 && !w.out.partial { // after that, all values have expired anyway
		length = min(length, w.stage.horizon)
	}
	if w.cold > 0 { // a colder cache can only do worse
		w.doubt(ledger.Doubt{Less: max(0, min(y.Seconds, float64(coldMargin*w.cold*length.Seconds()))), Why: ledger.WhyCold, Wants: ledger.FarMoreWork * w.warming})
	}
	if w.young.Wants > 0 {
		w.young.More = max(0, w.lasts.Seconds()-y.Seconds)
		w.doubt(w.young)
	}
}

// needsSameWeather tells whether the runs of a trial must stay in step, once that of all its
// incidents is known. Sampled shares must cancel, and so must all of one risk if another is harmless.
func (s *Stage) needsSameWeather(e *Trial) bool {
	sampled := e.flawed || e.partial || s.followed != nil || s.Mistakes != nil || s.day > 0
	return sampled || !e.Settled || e.Incidents[0].Risk.Among(e.Incidents) < len(e.Incidents)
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
			*end = w.world.Strike(c.Blow, c.number)
			if *end != nil {
				w.assign(c)
			}
		}
		if *end != nil {
			w.data.struck = true
			w.inForce, w.out.Rescued = append(w.inForce, c), w.out.Rescued || modes.IsRescue(c.Fault)
		}
	})
	w.noteChange()
	w.change = c.place
}

// noteChange begins the time in which the systems react to something.
func (w *watch) noteChange() {
	w.changed, w.strode, w.untilChange = w.now(), false, w.ledger
	w.changes++
	w.restartGauges()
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
	if w.stage.day > 0 && !p.last() {
		parts = min(p.left/(w.stage.day/partsPerDay)+1, partsMax)
	}
	length := p.left / parts
	for part := range parts {
		one := p
		w.hour = hour
		if !p.last() {
			one.left, one.later = length, p.later+(parts-1-part)*length
			w.hour += (part*length + w.part(length)).Seconds()
		}
		w.pace(1)
		if len(w.inForce) > 0 && !p.last() {
			w.faulty, w.faultyWorth = w.faulty+length.Seconds(), w.faultyWorth+w.worth(length)
		}
		quiet = one.passActs()
		if w.relieved {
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
