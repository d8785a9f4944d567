package backup

import (
	"cmp"
	"time"

	"nines/nodes"
	"nines/nodes/replication/primary"
)

// fetcher gets copies from whichever member is the primary.
type fetcher struct {
	env     *nodes.Env
	store   Store
	next    int // the member that it asks
	waiting []func(primary.Copy)
}

func (s Store) pause() time.Duration { return cmp.Or(s.Pause, time.Second) }

// fetch calls done with the next copy, however long there is no primary.
func (f *fetcher) fetch(done func(primary.Copy)) {
	if f.waiting = append(f.waiting, done); len(f.waiting) == 1 {
		f.ask(len(f.store.Members))
	}
}

// ask tries so many members in turn before it pauses.
func (f *fetcher) ask(left int) {
	if left == 0 {
		f.env.After(f.store.pause(), func() { f.ask(len(f.store.Members)) })
		return
	}
	f.env.Call(f.store.Members[f.next], primary.Fetch{}, timeout, func(reply nodes.Message, _ bool) {
		c, ok := reply.(primary.Copy)
		if !ok {
			f.next = (f.next + 1) % len(f.store.Members)
			f.ask(left - 1)
			return
		}
		waiting := f.waiting
		f.waiting = nil
		for _, done := range waiting {
			done(c)
		}
	})
}

// follow fetches a copy in each period. Periods in which there is no primary are left out.
func (f *fetcher) follow(period time.Duration, take func(primary.Copy)) {
	busy := false
	done := func(c primary.Copy) { busy = false; take(c) }
	f.env.Every("log", period, func() {
		if !busy {
			busy = true
			f.fetch(done)
		}
	})
}
