package cache

import (
	"sort"

	"nines/experiments"
	"nines/nodes/ask"
	"nines/nodes/resilience/guard"
	"nines/sim"
)

// Outlook tells when values expire, and whether the memory still fills.
func (t *tier) Outlook(changed sim.Time) experiments.Outlook {
	w, s := t.World, &t.options.Options
	if len(t.options.calls) == 0 {
		return experiments.Outlook{} // without a store, a miss is served like a hit
	}
	now, below := w.Engine.Now(), w.Settled(changed, t.options.calls[0].Name)
	lasts := s.TTL + max(s.StaleIfError, s.StaleWhileRevalidate)
	o := experiments.Outlook{InStep: s.TTL}
	if s.TTL == 0 || now < changed.Add(lasts) {
		o.Cold = t.cold(changed)
	}
	// A cache learns how its store does only when it asks. So it takes the store for well after
	// many good answers, or when it has had to fetch each value again. A revalidation that hangs
	// is no failure yet, and its readers are served until its time is over.
	const convincing = 300
	fetched, failed := t.fetches(changed.Add(now.Sub(changed) / 2))
	unproven := fetched < convincing && now < below.Add(s.TTL+s.TTL/8+s.StaleWhileRevalidate)
	if s.TTL > 0 && (failed > 0 || unproven) {
		o.ExpiresFrom, o.ExpiresTo = changed, below.Add(lasts)
	}
	// Writes decide how old the values are, and a write without an answer expires one.
	starting := s.TTL > 0 && len(t.reads) > 0 && changed <= t.reads[0].at
	holdsOldValues := s.TTL == 0 || now < changed.Add(s.TTL)
	if (failed > 0 || starting) && holdsOldValues {
		o.Counting = w.Counting(changed, 3*t.held, t.writes)
	}
	return o
}

// cold returns the share of the latest reads that have added to the keys in memory. It is 0
// when the second half of the reads has added none.
func (t *tier) cold(changed sim.Time) float64 {
	const enough = 30 // reads, to show that no key is added
	reads := t.reads[sort.Search(len(t.reads), func(i int) bool { return t.reads[i].at >= changed }):]
	if len(reads) < enough {
		return 0
	}
	half, latest := reads[len(reads)/2:], reads[len(reads)*4/5:]
	if t.held <= int64(half[0].held) {
		return 0
	}
	return max(0.5, float64(t.held-int64(latest[0].held))) / float64(len(latest))
}

// fetches counts the calls of the store that have begun since an instant, and are over.
func (t *tier) fetches(from sim.Time) (answered, failed int64) {
	for _, e := range t.journal.Since(from) {
		switch {
		case e.Ended == guard.Succeeded && e.Outcome == ask.OK:
			answered++
		case e.Ended != guard.UnderWay:
			failed++
		}
	}
	return answered, failed
}

func (t *tier) writes(from sim.Time) (n int64) {
	for _, e := range t.journal.Since(from) {
		if e.Verb.Mutates {
			n++
		}
	}
	return n
}
