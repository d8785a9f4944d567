package quorum

import (
	"cmp"
	"slices"
	"time"

	"nines/nodes"
	"nines/sim"
)

// Speculation says when a read with RepairBlocking asks one more machine than its level needs.
// The zero value does so after the 99th percentile of the coordinator's recent reads.
type Speculation struct {
	Off        bool          // never; a read fails with the first machine that does not answer
	Fixed      bool          // after the time After, and not after a percentile
	After      time.Duration // with Fixed
	Percentile int64         // from 1 to 100; default: 99
}

const (
	badness      = 2                // a machine loses its place if another is this many times as fast
	paceMemory   = 10 * time.Second // then a slow machine gets another chance
	reviewPeriod = 5 * time.Second  // between two computations of the percentile
)

// pace is how fast a machine has answered queries.
type pace struct {
	mean  time.Duration // a moving average
	until sim.Time      // it is forgotten then
}

func (p *pace) add(took time.Duration, now sim.Time) {
	if now >= p.until {
		p.mean = took
	}
	p.mean, p.until = p.mean+(took-p.mean)/8, now.Add(paceMemory)
}

// rank sorts routes by distance, or by their pace if that order is much better. Owners come
// before stand-ins, which have only the latest writes.
func (m *Member) rank(routes []route) {
	slices.SortStableFunc(routes, func(a, b route) int {
		return cmp.Or(cmp.Compare(m.proximity(a.machine), m.proximity(b.machine)), cmp.Compare(m.roundTrip(a.machine), m.roundTrip(b.machine)))
	})
	fastest := slices.Clone(routes)
	slices.SortStableFunc(fastest, func(a, b route) int { return cmp.Compare(m.score(a), m.score(b)) })
	for i := range routes {
		if m.score(routes[i])/badness > m.score(fastest[i]) {
			copy(routes, fastest)
			break
		}
	}
	standsIn := func(r route) int {
		if r.machine != r.owner {
			return 1
		}
		return 0
	}
	slices.SortStableFunc(routes, func(a, b route) int { return standsIn(a) - standsIn(b) })
}

// proximity is 0 for this machine, 1 for the others at its site, and 2 for the rest.
func (m *Member) proximity(id nodes.ID) int {
	switch {
	case id == m.env.ID():
		return 0
	case m.ring.sites[id] == m.options.Site:
		return 1
	}
	return 2
}

func (m *Member) roundTrip(id nodes.ID) time.Duration {
	if id == m.env.ID() || m.ring.layout.RoundTrip == nil {
		return 0
	}
	return m.ring.layout.RoundTrip(m.options.Site, m.ring.sites[id])
}

// score is how long a query is expected to take.
func (m *Member) score(r route) time.Duration {
	if p := m.peer(r.machine).pace; m.env.Monotonic() < p.until {
		return p.mean
	}
	return m.roundTrip(r.machine)
}

// latencies are those of a coordinator's latest reads.
type latencies struct {
	recent     []time.Duration
	count      uint64
	percentile time.Duration // 0 until it is known
	review     sim.Time      // when it is computed next
}

const latenciesKept = 1000

func (l *latencies) add(began, now sim.Time) {
	d := now.Sub(began)
	if l.recent == nil {
		l.review = now.Add(reviewPeriod)
	}
	if len(l.recent) < latenciesKept {
		l.recent = append(l.recent, d)
	} else {
		l.recent[l.count%latenciesKept] = d
	}
	l.count++
}

// readPatience returns how long a read waits before it asks one more machine.
func (m *Member) readPatience() time.Duration {
	s, l, now := m.options.Speculation, &m.reads, m.env.Monotonic()
	if s.Fixed || s.Off {
		return s.After
	}
	if now >= l.review && l.recent != nil {
		sorted := slices.Sorted(slices.Values(l.recent))
		rank := (int64(len(sorted))*cmp.Or(s.Percentile, 99) + 99) / 100
		// Without the microsecond, all reads would retry where latencies are constant.
		l.percentile, l.review = sorted[rank-1]+time.Microsecond, now.Add(reviewPeriod)
	}
	return cmp.Or(l.percentile, m.options.Timeout/2)
}

// repairPatience is the same for a repair. That waits for a disk, so the latencies of reads
// say nothing about it.
func (m *Member) repairPatience() time.Duration { return m.options.Timeout / 2 }
