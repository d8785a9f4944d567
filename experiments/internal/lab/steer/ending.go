package steer

import (
	"fmt"
	"slices"

	"nines/experiments"
	"nines/experiments/internal/scenarios/faultrate"
	"nines/experiments/internal/scenarios/yamledit"
	"nines/sim"
)

// episode is one in a world.
type episode struct {
	*experiments.Episode
	world *experiments.World
}

// inForce returns some of the episodes that do harm now.
func (d *actionWriter) inForce(meant func(*experiments.World, *experiments.Episode) bool) (found []episode) {
	for _, w := range d.worlds {
		for _, p := range w.Episodes {
			if p.As != nil && !p.Missed && w.InForce(p) && meant(w, p) {
				found = append(found, episode{p, w})
			}
		}
	}
	return found
}

// finish returns the changes that end episodes now. One that began at a drawn time gets a round
// length, and so the time of the action may move by a tick.
func (d *actionWriter) finish(episodes []episode) (changes []change, err error) {
	now := d.at
	for _, e := range episodes {
		f := e.world.Scenario.Fault(e.Fault)
		if err := d.endable(e, f); err != nil {
			return nil, err
		}
		lasted := d.roundUp(now.Sub(d.began(e.Fault)))
		d.at = max(d.at, sim.Start.Add(d.roundUp(e.From.Add(lasted).Sub(sim.Start))))
		path := "faults." + f.Name
		variant := d.sharing(e.world.Scenario, path)
		changes = append(changes, change{variant, path + ".for", length(lasted)})
		if f.Mend != nil {
			changes = append(changes, change{variant, path + ".repair", nil})
		}
		switch _, ends := f.Length(); {
		case f.Life != nil && !ends: // with an end it would come back
			changes = append(changes, change{variant, path + ".until", instant(now)})
		case f.Life != nil || f.Every != nil || f.Target.Rolling:
			d.note = "Fault \"" + f.Name + "\" recurs, and lasts " + length(lasted).Text + " each time."
		}
	}
	return changes, nil
}

// sharing returns the name of a variant, and those of the variants off screen that have a copy of
// its fault because the base cannot hold it.
func (d *actionWriter) sharing(s *experiments.Scenario, fault string) []string {
	names := []string{s.Name}
	for _, other := range d.file.Variants {
		if at(d.root, fault) == nil && !d.isShown(other) && yamledit.Equal(at(s.Resolved, fault), at(other.Resolved, fault)) {
			names = append(names, other.Name)
		}
	}
	return names
}

// began returns when a fault in force struck first in any world. They share its length, and it must
// not end in the past of one.
func (d *actionWriter) began(fault string) sim.Time {
	first := d.at
	for _, e := range d.inForce(func(_ *experiments.World, p *experiments.Episode) bool { return p.Fault == fault }) {
		first = min(first, e.From)
	}
	return first
}

// endable returns an error if no length ends an episode and keeps the past.
func (d *actionWriter) endable(e episode, f *experiments.Fault) error {
	if f == nil {
		return fmt.Errorf("%q is not a fault of the scenario, and cannot be ended", e.Fault)
	}
	if _, wild := f.Harm.(experiments.Monkey); wild {
		return fmt.Errorf("the random fault injector (monkey) %q ends its faults itself: wait, or edit its line", f.Name)
	}
	if faultrate.FitOf(e.world.Scenario, f.Name) != nil {
		return fmt.Errorf("fault %q takes its duration from records: wait, or edit its line", f.Name)
	}
	if f.Replay != nil {
		return fmt.Errorf("fault %q replays a log, which says when it ends: wait, or edit its line", f.Name)
	}
	other := func(p *experiments.Episode) bool { return p.Fault == f.Name && p.From != e.From }
	if slices.ContainsFunc(e.world.Episodes, other) {
		return fmt.Errorf("fault %q has occurred several times, and a new duration would also change its earlier occurrences: wait, or edit its line", f.Name)
	}
	return nil
}
