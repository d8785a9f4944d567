package hunt

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"nines/experiments/document"
	"nines/experiments/internal/scenarios/yamledit"
	"nines/sim"
	"nines/sim/dist"
	"nines/sim/words"
)

// insistence is how often a change is tried that only makes a scenario easier to read.
const insistence = 25

// simpler makes a small scenario easy to read, and less dependent on luck.
func (s *shrinker) simpler() {
	s.plainFaults()
	s.harms = nil
	s.prune()
	s.insist(insistence, steadyLinks)
	s.insist(insistence, rename)
	s.insist(insistence, renumber)
	s.insist(insistence, func(p *plan) {
		for i := range p.steps {
			p.steps[i].Number = 0
		}
	})
	s.earlier(insistence / 5)
	s.insist(insistence, func(p *plan) { p.seed = 1 })
	leaveOut(s, faultsOf)
	leaveOut(s, stepsOf)
	s.fewerTargets()
	s.spareMachines()
	for i := range s.plan.faults {
		if s.longest == 0 {
			s.try(func(p *plan) { p.faults[i].length = 0 })
		}
	}
	s.earlier(1)
	s.round()
	s.rounder(func(p *plan) *sim.Time { return &p.end })
	s.try(rename)
	s.try(renumber)
	for i := range s.plan.steps {
		s.try(func(p *plan) { p.steps[i].Number = 0 })
	}
}

// plainFaults puts the plainest fault that will do in the place of each one. The plainest has the
// shortest text: a pause of one machine, and not a link that loses a fifth of its messages.
func (s *shrinker) plainFaults() {
	order := func(a, b *document.Node) int {
		x, y := a.String(), b.String()
		return 2*(len(x)-len(y)) + strings.Compare(x, y)
	}
	harms := slices.CompactFunc(slices.SortedFunc(slices.Values(s.harms), order), func(a, b *document.Node) bool { return order(a, b) == 0 })
	for i := range s.plan.faults {
		for _, harm := range harms[:min(len(harms), 100)] {
			if order(harm, s.plan.faults[i].harm) >= 0 || s.try(func(p *plan) { p.faults[i].harm = harm }) {
				break
			}
		}
	}
}

// spareMachines takes machines away that the story does not need. A system that has several keeps
// a few, because with fewer it may not promise the same.
func (s *shrinker) spareMachines() {
	for _, system := range s.world.scenario.Systems {
		path := []string{"systems", system.Name, placementKey(system)}
		for n := int64(few); n < min(system.Options.Places().Machines(), 10); n++ {
			if s.try(func(p *plan) { p.rest = yamledit.With(p.rest, path, text(n)) }) {
				break
			}
		}
	}
}

// prune leaves out each part of the scenario that is not needed. The parameters of a system stay,
// because they are what is tested. So do links with sessions, on whose order a protocol may rely.
func (s *shrinker) prune() {
	for _, path := range paths(without(s.plan.rest, "expect", "products")) {
		n := yamledit.At(s.plan.rest, path...)
		if n != nil && !slices.Contains(path, "session") && !strings.Contains(n.String(), "session:") && (path[0] != "systems" || len(path) <= 2) {
			s.try(func(p *plan) { p.rest = yamledit.With(p.rest, path, nil) })
		}
	}
}

// steadyLinks lets every message take the same time.
func steadyLinks(p *plan) {
	if p.rest.Get("links") == nil {
		p.rest = yamledit.With(p.rest, []string{"links", "default"}, duration(time.Millisecond))
	}
	for _, path := range paths(only(p.rest, "links")) {
		if drawn, err := dist.ParseDuration(yamledit.At(p.rest, path...).Text); err == nil {
			mean := time.Duration(dist.Saturate(drawn.Mean()))
			p.rest = yamledit.With(p.rest, path, duration(mean.Round(magnitude(mean))))
		}
	}
}

// rename calls each fault what it is.
func rename(p *plan) {
	counts := make(map[string]int)
	for i := range p.faults {
		f := &p.faults[i]
		f.name = f.kind()
		if counts[f.name]++; counts[f.name] > 1 {
			f.name = fmt.Sprintf("%s-%d", f.name, counts[f.name])
		}
	}
}

// renumber counts users from 1 and keys from 0, as they appear.
func renumber(p *plan) {
	var users, keys []uint64
	number := func(seen *[]uint64, one uint64) uint64 {
		*seen = words.Once(*seen, one)
		return uint64(slices.Index(*seen, one))
	}
	for i := range p.steps {
		one := &p.steps[i]
		one.User, one.Key, one.More = 1+int64(number(&users, uint64(one.User))), number(&keys, one.Key), slices.Clone(one.More)
		for k := range one.More {
			one.More[k] = number(&keys, one.More[k])
		}
	}
}

// round makes times round and faults short. Things that must happen close together are moved together.
func (s *shrinker) round() {
	for i := range s.plan.moments() {
		from := s.plan.moments()[i]
		for _, to := range roundings(from) {
			if (i == 0 || to > s.plan.moments()[i-1]) && s.world.safety() && s.try(func(p *plan) { p.shift(from, to.Sub(from)) }) {
				break
			}
		}
	}
	for range 2 {
		for i := range s.plan.times() {
			s.rounder(func(p *plan) *sim.Time { return p.times()[i] })
		}
		for i := range s.plan.faults {
			for s.plan.faults[i].length > 10*time.Millisecond && s.try(func(p *plan) { p.faults[i].length /= 2 }) {
			}
			s.rounder(func(p *plan) *sim.Time { return (*sim.Time)(&p.faults[i].length) })
		}
	}
}

// rounder gives a time as few digits as it can have.
func (s *shrinker) rounder(which func(*plan) *sim.Time) {
	for _, t := range roundings(*which(&s.plan)) {
		if s.try(func(p *plan) { *which(p) = t }) {
			return
		}
	}
}

// roundings returns the times with fewer digits that are next to one, the roundest first.
func roundings(t sim.Time) (all []sim.Time) {
	for unit := sim.Time(magnitude(time.Duration(t))); t%unit != 0; unit /= 10 {
		all = append(all, t-t%unit, t-t%unit+unit)
	}
	return all
}

// magnitude returns the highest power of ten that is not above a time; at least 1.
func magnitude(d time.Duration) time.Duration {
	unit := time.Duration(1)
	for unit <= d/10 {
		unit *= 10
	}
	return unit
}
