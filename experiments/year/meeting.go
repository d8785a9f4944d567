package year

import (
	"cmp"
	"slices"
	"strings"

	"nines/experiments"
)

// A row gets a few dozen episodes. If one of its incidents in fifty takes a quorum and the others
// are harmless, these would most likely all agree on a wrong value. So incidents go to different
// rows by all that makes them rare: their risks, their number, what has come along by chance, and
// whether they hit the same small system.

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
		named := in.risk == which.first || in.risk == which.second
		if !which.many || which.second == nil || named {
			overlap = max(0, min(overlap, in.whole()-last.from))
		}
		if s.calendar.factor > 1 && (!in.risk.accelerated || slices.ContainsFunc(all[:i], in.continues)) {
			which.unaccelerated++
		}
	}
	s.row(which.with(all)).offer(all, overlap)
}

// continues tells whether an earlier incident is in the same busy period of the same source.
func (in incident) continues(old incident) bool {
	return old.risk == in.risk && old.blows[0].Turn == in.blows[0].Turn && old.period == in.period
}

// whole returns when the incident ends, or the first of two blows with a common cause.
func (in incident) whole() float64 {
	if in.common() {
		return in.from + min(in.blows[0].For, in.blows[1].For).Seconds()
	}
	return in.to
}

// common tells whether the incident takes a second target along.
func (in incident) common() bool {
	return len(in.blows) > 1 && in.risk.Together > 0 && in.blows[1].Fault == in.risk.Fault
}

// rotates tells whether an episode may move the incident to other targets without changing its sort.
func (in incident) rotates() bool {
	return in.risk.Target.Each && (in.risk.parts == nil || !in.common())
}

// along returns the fault that names the incident's row: its own after a common cause, or else the
// least likely one that has followed by chance. It is nil if nothing has come along.
func (in incident) along() (rarest *experiments.Fault) {
	if in.common() {
		return in.risk.Fault
	}
	for _, b := range in.blows[1:] {
		if f := b.Fault; f.Chance != nil && !isRescue(f) && (rarest == nil || *f.Chance < *rarest.Chance) {
			rarest = f
		}
	}
	if rarest == nil && in.errs != nil {
		return mistaken
	}
	return rarest
}

// likely is the chance from which the first episodes of a row meet a follower anyway.
const likely = 0.25

// with adds what chance has made of some incidents.
func (k sort) with(all []incident) sort {
	var followers []string
	for _, in := range all {
		if in.common() {
			k.commons = min(k.commons+1, countedMax)
		}
		for _, b := range in.blows[1:] {
			if f := b.Fault; f.Chance != nil && *f.Chance < likely && !isRescue(f) {
				followers = append(followers, f.Name)
			}
		}
		if in.errs != nil {
			followers = append(followers, mistaken.Name)
		}
	}
	slices.Sort(followers)
	k.followers = strings.Join(followers[:min(len(followers), countedMax)], "\n")
	k.part, k.inPart = sharedPart(all)
	return k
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
