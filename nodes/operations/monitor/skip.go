package monitor

import (
	"math"
	"time"

	"nines/sim"
)

// clock is the time of a monitor in a study that skips time and thins the load.
type clock struct {
	skipped time.Duration
	pace    float64 // the share of the load that is offered
	paced   stamp   // when that last changed

	forgot   sim.Time // when Forget was called
	restless bool
}

func (m *Monitor) now() sim.Time { return m.env.Monotonic().Add(m.skipped) }

func (m *Monitor) stamp() stamp {
	s := stamp{at: m.now(), lived: time.Duration(m.env.Monotonic())}
	if s.offered = s.lived.Seconds(); m.pace != 1 || m.paced.lived > 0 {
		s.offered = m.paced.offered + float64(m.pace*(s.lived-m.paced.lived).Seconds())
	}
	return s
}

// Pace says that only a share of the real load is offered from now on. The monitor scales what
// it counts accordingly.
func (m *Monitor) Pace(share float64) {
	if share != m.pace && m.env != nil {
		m.paced = m.stamp()
	}
	m.pace = share
}

// Forget replaces all that the monitor has seen by a past without errors, also if it is Fresh,
// and scrapes at once. Its machine must run.
func (m *Monitor) Forget() {
	for i := range m.alerts {
		m.alerts[i].drop()
		m.alerts[i].series = nil
	}
	m.begun, m.forgot, m.restless = false, m.now(), false
	m.scrapeAll()
}

// Restless tells whether what Forget has replaced was bad enough to come near an alert.
func (m *Monitor) Restless() bool { return m.restless }

// trend is how a series goes on in skipped time.
type trend struct{ perSecond counts }

// Extrapolate prepares Skip. It learns how the series go on from the last span of time, in which
// the system was steady. It returns whether that span is enough to tell when each alert fires.
// mixed says that some requests of users fail, and others do not: a few probes cannot tell how many.
func (m *Monitor) Extrapolate(steady time.Duration, mixed bool) (sure bool) {
	sure = steady >= m.Scrape
	for i := range m.alerts {
		a := &m.alerts[i]
		needsMoreProbes := mixed && a.Signal == Probe
		sure = a.extrapolate(m.now().Add(-steady), m.Scrape) && sure && !needsMoreProbes
	}
	return sure
}

func (a *alert) extrapolate(from sim.Time, scrape time.Duration) (sure bool) {
	var seen, perSecond counts
	sure = true
	for _, s := range a.series {
		in, _ := s.within(from, sim.Never)
		switch s.perSecond = (counts{}); {
		case s.gone:
		case s.latest.at < from:
			sure = false
			s.guess()
		case !a.Signal.Counted():
			sure = sure && in.unanimous()
		case !s.latest.up:
			sure = sure && in.count == 0
		case in.count < 2:
			sure = false
			s.guess()
		default:
			added := in.last.total.minus(in.first.total)
			s.perSecond = added.times(1 / in.last.at.Sub(in.first.at).Seconds())
			seen, perSecond = seen.plus(added), perSecond.plus(s.perSecond)
		}
	}
	if a.Signal == Events {
		return sure && a.eventsAreConclusive(from, seen.bad, perSecond.bad)
	}
	return sure && a.isConclusive(seen, float64(perSecond.all*max(scrape, a.Shortest()-scrape).Seconds()), float64(perSecond.all*a.Window.Seconds()))
}

// unanimous tells whether enough scrapes have all succeeded, or all failed. A target that fails
// only now and then must not pass for a dead one, because its alert would fire too soon.
func (in span) unanimous() bool {
	failed := in.last.total.bad - in.first.total.bad + in.first.raw.bad
	allFailed := failed == float64(in.count) && in.count >= 5
	return failed == 0 && in.count >= 2 || allFailed
}

// guess lets a series go on as between its last two points.
func (s *series) guess() {
	if n := len(s.points); n >= 2 && s.latest.up {
		before, last := s.points[n-2], s.points[n-1]
		s.perSecond = last.total.minus(before.total).times(1 / last.at.Sub(before.at).Seconds())
	}
}

// isConclusive tells whether some requests show so clearly on which side of the threshold the share
// lies that chance plays no part. The two windows of the alert hold so many requests.
func (a *alert) isConclusive(seen counts, short, long float64) bool {
	const enough = 100
	share := seen.bad / seen.all
	deviation := func(p, n float64) float64 { return math.Sqrt(float64(p*(1-p)) / min(n, seen.all)) }
	switch {
	case seen.all == 0:
		return true
	case seen.bad == 0:
		return seen.all >= enough
	case share > a.Above:
		enoughSeen := seen.bad >= enough || share > 0.9 && seen.bad >= enough/5
		return enoughSeen && share-float64(3*deviation(min(1, share), short)) > a.Above
	}
	return share+float64(4*deviation(a.Above, long)) < a.Above
}

// Skip lets time go by in which each series follows its trend. It must not be longer than Due, or
// scrapes and evaluations are left out. running tells whether the machine is. Call Extrapolate
// first, which sets the trends.
func (m *Monitor) Skip(d time.Duration, running bool) {
	if m.skipped += d; !running {
		return
	}
	m.each(func(_ *alert, s *series) { s.total = s.total.plus(s.perSecond.times(d.Seconds())) })
	m.work(func() { m.each(m.addSkippedSample) })
}

func (m *Monitor) each(do func(*alert, *series)) {
	for i := range m.alerts {
		for _, s := range m.alerts[i].series {
			do(&m.alerts[i], s)
		}
	}
}

// addSkippedSample adds the sample that a scrape would bring now.
func (m *Monitor) addSkippedSample(a *alert, s *series) {
	now := m.stamp()
	if s.gone || s.latest.at == 0 || s.latest.at >= now.at {
		return
	}
	switch s.latest.at = now.at; {
	case !a.Signal.Counted():
		a.recordUp(s)
	case s.latest.up:
		p := point{at: now.at, total: s.total.plus(s.perSecond.times((now.lived - s.good.lived).Seconds()))}
		p.raw = p.total
		s.add(p, a.kept())
	}
}
