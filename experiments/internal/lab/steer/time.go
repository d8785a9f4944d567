package steer

import (
	"fmt"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/document"
	"nines/nodes/ask"
	"nines/sim"
	"nines/workloads"
)

const (
	ticksLeast = 1000 // in a run
	tickMax    = 100 * time.Millisecond

	// momentTicks is so short a time that a click after it belongs to the click before.
	momentTicks = 10
	// patienceLeast outlasts the usual deadlines.
	patienceLeast = 2 * time.Second
)

// end returns when the first of the measurements on screen ends.
func (d *actionWriter) end() sim.Time {
	end := sim.Never
	for _, s := range d.shown() {
		end = min(end, s.Window.To)
	}
	return end
}

// tick returns the power of ten on whose multiples actions happen.
func (d *actionWriter) tick() time.Duration {
	tick := tickMax
	for tick > time.Microsecond && tick*ticksLeast > d.end().Sub(sim.Start) {
		tick /= 10
	}
	return tick
}

func (d *actionWriter) roundUp(length time.Duration) time.Duration {
	return (length + d.tick() - 1) / d.tick() * d.tick()
}

// patience returns how long an operation waits at most for the answer to the one before.
func (d *actionWriter) patience() time.Duration {
	return min(max(patienceLeast, 10*momentTicks*d.tick()), d.end().Sub(sim.Start)/10)
}

// wait finds the time of the action. If earlier actions are yet to happen, it replaces the worlds by
// runs in which they have, so that the action meets their effects. release ends these runs.
func (d *actionWriter) wait(forAnswers bool) (release func(), err error) {
	now, tick := d.at, d.tick()
	first := sim.Start.Add(d.roundUp(now.Sub(sim.Start) + 1))
	d.at, release = first, func() {}
	latest := first.Add(d.patience())
	asking := func(w *experiments.World) bool {
		// A fault waits only behind an operation that waits itself, so it can hit one that is under way.
		return (forAnswers || d.at > first && d.stepIn(d.at, latest)) && slices.ContainsFunc(w.Groups, func(g *workloads.Group) bool {
			return ByHand(g.Name()) && busy(g, w.Engine.Now(), now.Add(-momentTicks*tick))
		})
	}
	for d.at < d.end() && (d.taken(max(now, d.at.Add(-tick)), d.at) || d.at < latest && slices.ContainsFunc(d.worlds, asking)) {
		if d.at == first {
			release = d.replay()
		}
		for _, w := range d.worlds {
			if err := w.Engine.Run(d.at); err != nil {
				return release, err
			}
		}
		d.at = d.at.Add(tick)
	}
	if d.at >= d.end() {
		return release, fmt.Errorf("it is too late: the measurement ends at %s; go back first", instant(d.end()).Text)
	}
	return release, nil
}

// replay replaces the worlds by new ones at their start.
func (d *actionWriter) replay() (release func()) {
	var fresh []*experiments.World
	for _, w := range d.worlds {
		fresh = append(fresh, w.Scenario.Start(sim.Options{Seed: d.file.Study.Seed, Replication: w.Engine.Replication()}))
	}
	d.worlds = fresh
	return func() {
		for _, w := range fresh {
			w.Engine.Close()
		}
	}
}

// taken tells whether a fault begins or ends in (from, to], or an operation by hand begins.
func (d *actionWriter) taken(from, to sim.Time) bool {
	in := func(t sim.Time) bool { return from < t && t <= to }
	turns := func(f experiments.Fault) bool {
		return !f.Off() && (in(f.At) || f.Lasts && in(f.At.Add(f.For)) || in(f.Until))
	}
	return d.stepIn(from, to) || slices.ContainsFunc(d.shown(), func(s *experiments.Scenario) bool { return slices.ContainsFunc(s.Faults, turns) })
}

// stepIn tells whether an operation by hand is due in (from, to].
func (d *actionWriter) stepIn(from, to sim.Time) bool {
	asks := func(l experiments.Load) bool {
		return ByHand(l.Name) && slices.ContainsFunc(l.Script, func(s workloads.Step) bool { return from < s.At && s.At <= to })
	}
	return slices.ContainsFunc(d.shown(), func(s *experiments.Scenario) bool { return slices.ContainsFunc(s.Loads, asks) })
}

// busy tells whether a load has an operation without an answer that began at or after some time.
func busy(g *workloads.Group, now, since sim.Time) bool {
	return slices.ContainsFunc(g.Journal().Entries, func(e ask.Entry) bool { return e.Return > now && e.Invoke >= since })
}

func length(d time.Duration) *document.Node { return document.NewText(sim.FormatDuration(d)) }

func instant(t sim.Time) *document.Node { return length(t.Sub(sim.Start)) }
