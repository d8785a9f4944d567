package cache

import (
	"slices"

	"nines/sim"
)

// unconfirmed are the purges that one peer has not confirmed. Those of a dead peer keep growing and
// are repeated every second, so a repeat looks only at the keys that have changed since the last.
type unconfirmed struct {
	sent    map[uint64]sim.Time // by key: when it was last written
	overdue []uint64            // at the last repeat, sorted; messages share it, so it never changes
	changed []uint64            // written or confirmed since, or too recent then
}

func (u *unconfirmed) add(key uint64, now sim.Time) {
	if u.sent == nil {
		u.sent = make(map[uint64]sim.Time)
	}
	u.sent[key], u.changed = now, append(u.changed, key)
}

// confirm forgets a key, unless it was written again after the purge that is confirmed.
func (u *unconfirmed) confirm(key uint64, purged sim.Time) {
	sent, open := u.sent[key]
	if open && sent <= purged {
		delete(u.sent, key)
		u.changed = append(u.changed, key)
	}
}

// repeat returns the keys that have been unconfirmed for purgeInterval, sorted.
func (u *unconfirmed) repeat(now sim.Time) []uint64 {
	if len(u.changed) == 0 {
		return u.overdue
	}
	slices.Sort(u.changed)
	changed, old := slices.Compact(u.changed), u.overdue
	u.overdue, u.changed = make([]uint64, 0, len(u.sent)), nil
	for _, key := range changed {
		earlier, found := slices.BinarySearch(old, key)
		u.overdue, old = append(u.overdue, old[:earlier]...), old[earlier:]
		if found {
			old = old[1:]
		}
		sent, open := u.sent[key]
		switch {
		case !open:
		case now.Sub(sent) < purgeInterval:
			u.changed = append(u.changed, key)
		default:
			u.overdue = append(u.overdue, key)
		}
	}
	u.overdue = append(u.overdue, old...)
	return u.overdue
}
