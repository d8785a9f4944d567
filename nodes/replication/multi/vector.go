package multi

import (
	"cmp"
	"iter"
	"slices"
)

// Dot names an actor's Nth update of a key. N counts from 1.
type Dot struct {
	Actor uint64
	N     int64
}

func (d Dot) compare(other Dot) int {
	return cmp.Or(cmp.Compare(d.Actor, other.Actor), cmp.Compare(d.N, other.N))
}

// vector has a number for each actor, in the order of the actors. It is never changed.
type vector []Dot

func (v vector) at(actor uint64) int64 {
	if i, found := slices.BinarySearchFunc(v, actor, func(d Dot, a uint64) int { return cmp.Compare(d.Actor, a) }); found {
		return v[i].N
	}
	return 0
}

// only returns the entry of one actor, with n added to it.
func (v vector) only(actor uint64, n int64) vector {
	if n += v.at(actor); n != 0 {
		return vector{{actor, n}}
	}
	return nil
}

func (v vector) sum() (n int64) {
	for _, d := range v {
		n += d.N
	}
	return n
}

// merge takes the greater number for each actor.
func (v vector) merge(w vector) vector {
	all := make(vector, 0, len(v)+len(w))
	for len(v) > 0 && len(w) > 0 {
		switch a, b := v[0], w[0]; {
		case a.Actor < b.Actor:
			all, v = append(all, a), v[1:]
		case a.Actor > b.Actor:
			all, w = append(all, b), w[1:]
		default:
			all, v, w = append(all, Dot{a.Actor, max(a.N, b.N)}), v[1:], w[1:]
		}
	}
	return append(append(all, v...), w...)
}

// Updates is a set of updates of one key. It is never changed.
type Updates []span

// span is a run of one actor's updates. Spans are sorted and do not touch.
type span struct {
	Dot  // the first
	last int64
}

// Union returns the updates that are in either set.
func (u Updates) Union(other Updates) Updates {
	all := slices.Concat(u, other)
	slices.SortFunc(all, func(a, b span) int { return a.compare(b.Dot) })
	joined := all[:0]
	for _, s := range all {
		if i := len(joined) - 1; i >= 0 && joined[i].Actor == s.Actor && s.N <= joined[i].last+1 {
			joined[i].last = max(joined[i].last, s.last)
		} else {
			joined = append(joined, s)
		}
	}
	return joined
}

// Has tells whether an update is in the set.
func (u Updates) Has(d Dot) bool { return u.find(d) >= 0 }

func (u Updates) find(d Dot) int {
	return slices.IndexFunc(u, func(s span) bool { return s.Actor == d.Actor && s.N <= d.N && d.N <= s.last })
}

// Without yields the updates that the other set lacks.
func (u Updates) Without(other Updates) iter.Seq[Dot] {
	return func(yield func(Dot) bool) {
		for _, s := range u {
			for d := s.Dot; d.N <= s.last; d.N++ {
				if i := other.find(d); i >= 0 {
					d.N = other[i].last
				} else if !yield(d) {
					return
				}
			}
		}
	}
}
