package multi

import (
	"cmp"
	"iter"
	"slices"
)

// changeList has one change for each of some keys, in the order of the keys. It is never changed.
// What a dead peer lacks keeps growing and is sent again in every round, so a list shares with the
// one before it all runs in which nothing is new.
type changeList []run

// run is a part of a list. It is not empty.
type run struct {
	changes []change
	numbers int64 // that they take in a message
}

// runMax is how many changes are copied when one of them is replaced.
const runMax = 32

// with returns the list in which updates replace the changes of their keys. The updates are in the
// order of their keys, and belong to the result.
func (l changeList) with(updates []change) changeList {
	if len(l) == 0 {
		return changeList(nil).extended(updates)
	}
	next := make(changeList, 0, len(l)+1)
	for i, r := range l {
		within := len(updates)
		if i+1 < len(l) {
			within, _ = search(updates, l[i+1].changes[0].key)
		}
		if within == 0 {
			next = append(next, r)
			continue
		}
		next, updates = next.extended(overlay(r.changes, updates[:within])), updates[within:]
	}
	return next
}

// extended appends changes of later keys, in runs of about the same length.
func (l changeList) extended(changes []change) changeList {
	for runs := (len(changes) + runMax - 1) / runMax; runs > 0; runs-- {
		r := run{changes: changes[:len(changes)/runs]}
		for i := range r.changes {
			d := r.changes[i].delta.seal()
			r.changes[i].hash = d.hash
			r.numbers += 1 + d.size
		}
		l, changes = append(l, r), changes[len(r.changes):]
	}
	return l
}

// overlay returns the old changes and the updates in the order of their keys. An update wins.
func overlay(old, updates []change) []change {
	all := make([]change, 0, len(old)+len(updates))
	for _, c := range updates {
		earlier, found := search(old, c.key)
		all, old = append(all, old[:earlier]...), old[earlier:]
		if found {
			old = old[1:]
		}
		all = append(all, c)
	}
	return append(all, old...)
}

func search(sorted []change, key uint64) (earlier int, found bool) {
	return slices.BinarySearchFunc(sorted, key, func(c change, key uint64) int { return cmp.Compare(c.key, key) })
}

// find returns the change of a key.
func (l changeList) find(key uint64) (c change, found bool) {
	i, _ := slices.BinarySearchFunc(l, key, func(r run, key uint64) int { return cmp.Compare(r.changes[len(r.changes)-1].key, key) })
	if i == len(l) {
		return change{}, false
	}
	at, found := search(l[i].changes, key)
	return l[i].changes[at], found
}

// count returns how many changes there are.
func (l changeList) count() (n int) {
	for _, r := range l {
		n += len(r.changes)
	}
	return n
}

// each yields the changes in the order of their keys.
func (l changeList) each() iter.Seq[change] {
	return func(yield func(change) bool) {
		for _, r := range l {
			for _, c := range r.changes {
				if !yield(c) {
					return
				}
			}
		}
	}
}
