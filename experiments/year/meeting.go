package year

import (
	"cmp"
	"slices"

	"nines/experiments"
)

// A row gets a few dozen episodes. If one of its incidents in fifty takes a quorum and the others
// are harmless, these would most likely all agree on a wrong value. So incidents go to different
// rows by all that makes them rare: their risks, their number, and what has come along by chance.

// meet notes that the last of some incidents has met the others.
func (s *Study) meet(all []incident) {
	last := all[len(all)-1]
	overlap := last.to - last.from
	which := sort{first: all[0].risk, second: last.risk}
	switch {
	case len(all) > 2:
		which = s.rarest(all)
		which.many, which.band = true, max((len(all)-3)/s.calendar.width, which.repeats-3)
	case which.first.Name > which.second.Name:
		which.first, which.second = which.second, which.first
	}
	for i, in := range all {
		if !which.many || which.second == nil || in.risk == which.first || in.risk == which.second {
			overlap = max(0, min(overlap, in.whole()-last.from))
		}
		which = which.withChances(in)
		if s.calendar.factor > 1 && (!in.risk.accelerated || slices.ContainsFunc(all[:i], in.continues)) {
			which.unaccelerated++
		}
	}
	s.row(which).offer(all, overlap)
}

// continues tells whether an earlier incident is in the same busy period of the same source.
func (in incident) continues(old incident) bool {
	return old.risk == in.risk && old.blows[0].Turn == in.blows[0].Turn && old.period == in.period
}

// whole returns when the incident ends, or the first of two blows with a common cause.
func (in incident) whole() float64 {
	if len(in.blows) > 1 && in.risk.Together > 0 && in.blows[1].Fault == in.risk.Fault {
		return in.from + min(in.blows[0].For, in.blows[1].For).Seconds()
	}
	return in.to
}

// withChances adds what has come along with an incident by chance.
func (k sort) withChances(in incident) sort {
	for _, b := range in.blows[1:] {
		if f := b.Fault; f == in.risk.Fault && f.Together > 0 || f.Chance != nil && !isRescue(f) {
			if k.chances = min(k.chances+1, countedMax); k.along == nil || chanceOf(f) < chanceOf(k.along) {
				k.along = f
			}
		}
	}
	if in.errs != nil {
		k.along, k.chances = cmp.Or(k.along, mistaken), min(k.chances+1, countedMax)
	}
	return k
}

// chanceOf returns how likely a fault is to come along.
func chanceOf(f *experiments.Fault) float64 {
	if f.Chance != nil {
		return *f.Chance
	}
	return f.Together
}

// crowded is the mean number of remembered incidents from which a third one often joins two that meet.
const crowded = 0.02

func byPresence(a, b *risk) int {
	return cmp.Or(cmp.Compare(a.present, b.present), cmp.Compare(a.Name, b.Name))
}

// rarest returns the sort of three or more incidents. It has the risks of the two rarest if the usual
// risk may have merely joined these. Otherwise it has the rarest risk with three or more, or none.
func (s *Study) rarest(all []incident) (k sort) {
	var repeated *risk
	for i := range all {
		r := all[i].risk
		if k.first == nil || byPresence(r, k.first) < 0 {
			k.first, k.second = r, k.first
		} else if k.second == nil || byPresence(r, k.second) < 0 {
			k.second = r
		}
		if (repeated == nil || byPresence(r, repeated) < 0) && r.among(all[i:]) >= 3 {
			repeated = r
		}
	}
	if s.calendar.usual == nil || k.second == s.calendar.usual {
		k.first, k.second = repeated, repeated
	}
	k.repeats = min(k.second.among(all), countedMax)
	return k
}

// among counts the incidents of the risk.
func (r *risk) among(all []incident) (n int) {
	for i := range all {
		if all[i].risk == r {
			n++
		}
	}
	return n
}
