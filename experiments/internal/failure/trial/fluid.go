package trial

import (
	"cmp"
	"math"
	"slices"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/fates"
	"nines/sim"
)

// fluid is the backlog that skipped time would have left, on top of the simulated one.
// Work is done in the order in which it came. So it is late for
// as long as more waits than has come within the limit, and the same holds for a retention.
type fluid struct {
	*demand
	affected          float64 // share of the requests that go through the backlog
	spared            float64 // share of these that are not held up while it is worked off, as those of a cold partition
	capacity          float64 // jobs a second without a fault
	within, retention float64 // seconds
	forfeit           bool    // see contract.Retention

	hour, size    float64
	late, expired float64 // requests
}

// newFluid returns an empty one, for the place at which a flow of a load piles up.
func (s *Stage) newFluid(load int, f *flow) fluid {
	r := retention(s.staged.System(f.backlog.System))
	return fluid{
		demand: &s.demands[load], affected: f.affected(), capacity: float64((f.affected() - f.growth()) * f.rate),
		within:    cmp.Or(s.staged.Loads[load].FulfilWithin, experiments.Endless).Seconds(),
		retention: r.Age.Seconds(), forfeit: r.Forfeit,
	}
}

func (f *fluid) inflow() float64 { return float64(f.affected * f.rate * f.level(f.hour)) }

// levelBefore returns that of the load so many seconds ago.
func (f *fluid) levelBefore(ago float64) float64 {
	if f.curve == nil {
		return 1
	}
	period := f.curve.Period.Seconds()
	return f.level(f.hour + period - math.Mod(ago, period))
}

// arrived returns how much work has come in the last so many seconds.
func (f *fluid) arrived(length float64) float64 {
	const samples = 8 // of the curve: one for every three hours of a day, or more
	level := 1.0
	if c := f.curve; c != nil && length >= c.Period.Seconds() {
		level = meanLevel(c)
	} else if c != nil {
		level = 0
		for i := range samples {
			level += float64(f.levelBefore(float64(length*(float64(i)+0.5)/samples)) / samples)
		}
	}
	return float64(f.affected * f.rate * level * length)
}

// pass lets the fluid grow at some rate for some time, on top of a simulated backlog. While the
// two together are too old, a share of the requests that reach their limit is late.
func (f *fluid) pass(length, growth, simulated, exposed float64) {
	from, to := f.size, f.size+float64(growth*length)
	edge, room := f.arrived(f.within)-simulated, max(0, f.arrived(f.retention)-simulated)
	over := oneIf(min(from, to) > edge)
	if from > edge != (to > edge) {
		over = (max(from, to) - edge) / math.Abs(to-from)
	}
	if f.within < f.retention {
		f.late += float64(exposed * f.rate * f.levelBefore(f.within) * over * length)
	}
	if f.forfeit && to > room && growth > 0 {
		f.size, f.expired = 0, f.expired+to+simulated
		return
	}
	f.size, f.expired = max(0, min(to, room)), f.expired+max(0, to-room)
}

// work lets time go by at the full capacity.
func (f *fluid) work(length float64) {
	f.pass(length, f.inflow()-f.capacity, 0, f.affected*(1-f.spared))
	f.hour += length
}

// harmed returns how many requests were late or have expired. The first include the second.
func (f *fluid) harmed() float64 { return max(f.late, f.expired) }

// spare returns by how much a backlog shrinks in a second, on average over the day.
func (f *fluid) spare() float64 { return f.capacity - f.arrived(seconds)/seconds }

// steps is into how many parts the fluid divides a day, or the simulated time between two gaps.
// The load changes little within a quarter of an hour.
const steps = 96

// drain works the fluid off. It returns how long that takes, or a year.
func (f *fluid) drain() (took float64) {
	const empty = 1e-6 // jobs, which rounding may leave
	step := min(seconds, f.size/max(f.spare(), divisorMin))
	for length := step / steps; f.size > empty && took < seconds && step > 0; took += length {
		length = max(length, took/steps/steps) // a small backlog may grow again at a peak
		f.work(length)
	}
	return took
}

// overload returns how many requests a second come to harm in the long run, if the capacity is
// too small for the peak of the day. What can never be worked off waits for ever.
func (f fluid) overload() float64 {
	const fineSteps = 10 * steps // the peak may exceed the capacity for only some minutes
	if f.spare() < 0 && f.within < f.retention {
		return f.capacity - f.spare()
	} else if f.curve == nil {
		return max(0, -f.spare())
	}
	day := f.curve.Period.Seconds()
	for range 2 { // the first day leaves its backlog to the second
		f.late, f.expired = 0, 0
		for range fineSteps {
			f.work(day / fineSteps)
		}
	}
	return max(f.harmed()/day, -f.spare())
}

// course is when the simulated work of a load came and ended, each in order.
type course struct{ came, ended []sim.Time }

func (c course) size(at sim.Time) float64 {
	came, _ := slices.BinarySearch(c.came, at+1)
	ended, _ := slices.BinarySearch(c.ended, at+1)
	return float64(came - ended)
}

// falls returns when the backlog is first down to some size, from one instant to another.
func (c course) falls(size float64, from, to sim.Time) sim.Time {
	for _, t := range c.ended {
		if t >= from && t < to && c.size(t) <= size {
			return t
		}
	}
	return to
}

// drain is how a part of a backlog was worked off.
type drain struct {
	seconds  float64
	capacity float64 // jobs a second
	waiting  float64 // the share of the new work that had to wait its turn, of that which the backlog affects
	losing   float64 // the share of the new work that was lost meanwhile
}

// limited tells that new work had to wait. Otherwise each job may have had a timer of its own.
func (d drain) limited() bool { return 2*d.waiting >= 1 }

// drainAfter returns how the backlog of a gap fell from one share of its size to another.
func (w *watch) drainAfter(load int, g *gap, c course, upper, lower float64) (d drain) {
	f, peak := g.flows[load], c.size(g.at)
	from := c.falls(upper*peak, g.at, w.known())
	to := c.falls(lower*peak, from, w.known())
	if from == w.known() {
		return d
	}
	var came, held, lost float64
	for sent, r := range w.answered(load) {
		if sent >= from && sent < to {
			came, held, lost = came+1, held+oneIf(r.At.Sub(sent) > w.stage.routines[load].takes), lost+oneIf(r.Fate >= fates.Failed)
		}
	}
	affected := float64(came * f.affected())
	d = drain{seconds: to.Sub(from).Seconds(), waiting: 1, losing: max(0, lost/max(1, came)-w.stage.wasted)}
	d.capacity = max(1, c.size(from)-c.size(to)+affected) / max(divisorMin, d.seconds)
	if held < affected {
		d.waiting = held / affected
	}
	return d
}

// integrate takes a fluid through a run. Gaps that may have healed add to it only if that is asked for.
// It returns for how long the fluid is worked off after the run.
func (w *watch) integrate(f *fluid, load int, c course, unsure bool) (behind float64) {
	at, normal, exposed := w.start, w.stage.routines[load].level, f.affected
	steady := func(length, simulated float64) {
		if simulated <= normal {
			f.work(length)
		} else if simulated <= f.arrived(f.within) { // otherwise the run has counted that time
			f.pass(length, 0, simulated, exposed)
		}
	}
	simulate := func(to sim.Time) {
		for i, step := 0, (to-at)/steps; i < steps && f.size > 0 && step > 0; i++ {
			steady(float64(step)/1e9, c.size(at+step*sim.Time(i)+step/2))
		}
		at = to
	}
	for _, g := range w.gaps {
		if g.thin {
			continue
		}
		simulate(g.at)
		seen := g.flows[load]
		f.hour = g.hour
		if !seen.grows() {
			steady(g.length, seen.waiting())
		} else if unsure || !g.heals {
			f.pass(g.length, seen.growth()*seen.rate, c.size(g.at), max(0, seen.affected()-seen.harm()))
		}
	}
	exposed *= 1 - f.spared
	simulate(w.known())
	if left := c.size(w.known()); left > normal && !w.rests[load].stands {
		f.size += left
	}
	f.hour = max(0, w.hour)
	return f.drain()
}
