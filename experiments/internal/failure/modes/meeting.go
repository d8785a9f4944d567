package modes

import (
	"cmp"
	"slices"
)

// A mode gets a few dozen trials. If one of its incidents in fifty takes a quorum and the others
// are harmless, these would most likely all agree on a wrong value. So incidents go to different
// modes by all that makes them rare: their risks, their number, what has come along by chance, and
// whether they hit the same small system.

// meet notes that the last of some incidents has met the others.
func (t *Table) meet(all []Incident) {
	last := all[len(all)-1]
	overlap := last.To - last.From
	which := Sort{First: all[0].Risk, Second: last.Risk}
	switch {
	case len(all) > 2:
		which = t.rarest(all)
		which.Many, which.Band = true, max((len(all)-3)/t.calendar.width, which.repeats-3)
	case which.First.Name > which.Second.Name:
		which.First, which.Second = which.Second, which.First
	}
	for i, in := range all {
		named := in.Risk == which.First || in.Risk == which.Second
		if !which.Many || which.Second == nil || named {
			overlap = max(0, min(overlap, in.whole()-last.From))
		}
		if t.calendar.factor > 1 && (!in.Risk.accelerated || slices.ContainsFunc(all[:i], in.continues)) {
			which.unaccelerated++
		}
	}
	t.stratum(which.with(all)).offer(all, overlap, exposure(all))
}

// crowded is the mean number of remembered incidents from which a third one often joins two that meet.
const crowded = 0.02

func byPresence(a, b *Risk) int {
	return cmp.Or(cmp.Compare(a.present, b.present), cmp.Compare(a.Name, b.Name))
}

// rarest returns the sort of three or more incidents. It has the risks of the two rarest if the usual
// risk may have merely joined these. Otherwise it has the rarest risk with three or more, or none.
func (t *Table) rarest(all []Incident) (k Sort) {
	var repeated *Risk
	for i := range all {
		r := all[i].Risk
		if k.First == nil || byPresence(r, k.First) < 0 {
			k.First, k.Second = r, k.First
		} else if k.Second == nil || byPresence(r, k.Second) < 0 {
			k.Second = r
		}
		if (repeated == nil || byPresence(r, repeated) < 0) && r.Among(all[i:]) >= 3 {
			repeated = r
		}
	}
	if t.calendar.usual == nil || k.Second == t.calendar.usual {
		k.First, k.Second = repeated, repeated
	}
	k.repeats = min(k.Second.Among(all), countedMax)
	return k
}

// exposure returns for how long the last of some incidents can do more harm than it does alone,
// apart from the recovery. That is while it overlaps another. But a store that has lost two
// machines may need both of them back.
func exposure(all []Incident) float64 {
	last := &all[len(all)-1]
	stores, until := last.stores(), last.From
	for i := range all[:len(all)-1] {
		if in := &all[i]; in.stores()&stores != 0 {
			until = max(until, in.To, last.To)
		} else {
			until = max(until, min(in.To, last.To))
		}
	}
	return until - last.From
}

// hitsTwice tells whether some incidents may hit a store more than once.
func hitsTwice(all []Incident) bool {
	var hit uint64
	for i := range all {
		stores := all[i].stores()
		if hit&stores != 0 || stores != 0 && len(all[i].Blows) > 1 {
			return true
		}
		hit |= stores
	}
	return false
}
