package monitor

import (
	"slices"
	"time"

	"nines/nodes"
	"nines/sim"
)

// alert is a rule with its series and its state.
type alert struct {
	*Rule
	series []*series
	tell   func(Change)
	state
}

// state is what a crash takes. An alert fires only while it is active, and has an open page only
// while it is grouped. So Fired and Cleared alternate, and so do Paged and Resolved.
type state struct {
	active, firing bool
	since          sim.Time // it is active

	grouped bool     // Alertmanager has a group for it
	flush   sim.Time // when that is looked at next
	open    bool     // it has paged
	paged   sim.Time // last
}

// discover gives each target a series, with a past if its samples are every apart.
func (a *alert) discover(targets []nodes.ID, now sim.Time, every time.Duration) {
	for _, s := range a.series {
		s.gone = !slices.Contains(targets, s.target)
	}
	a.series = slices.DeleteFunc(a.series, func(s *series) bool { return s.gone && s.latest.at < now.Add(-a.Window) })
	for _, id := range targets {
		if a.seriesOf(id) == nil {
			a.series = append(a.series, &series{target: id, past: past{every: every}})
		}
	}
}

func (a *alert) seriesOf(target nodes.ID) *series {
	for _, s := range a.series {
		if s.target == target {
			return s
		}
	}
	return nil
}

// record adds the outcome of a scrape to a series.
func (a *alert) record(s *series, r reading) {
	if r.at < s.latest.at { // time was skipped while the scrape was under way
		return
	}
	s.latest = r
	if !a.Signal.Counted() {
		a.recordUp(s)
		return
	}
	if !r.up {
		s.troubled = s.usual > 0
		return
	}
	added := r.raw.since(s.good.raw)
	if offered := r.offered - s.good.offered; offered > 0 && a.Signal != Events { // a thin load stands for the full one
		added = added.times((r.lived - s.good.lived).Seconds() / offered)
	}
	s.good, s.total = r, s.total.plus(added)
	p := point{r.at, r.raw, s.total}
	if n := len(s.points); n > 0 { // a sample of skipped time may have run ahead
		p.total = counts{max(p.total.all, s.points[n-1].total.all), max(p.total.bad, s.points[n-1].total.bad)}
	}
	s.learn(p, added.bad > float64(a.Above*added.all))
	s.add(p, a.kept())
}

// recordUp adds whether the latest scrape has succeeded.
func (a *alert) recordUp(s *series) {
	raw := counts{all: 1}
	if !s.latest.up {
		raw.bad = 1
	}
	s.total = s.total.plus(raw)
	s.add(point{s.latest.at, raw, s.total}, max(a.Window, lookback))
}

// above tells whether the share of a window is above the threshold. Without samples it is not.
func (a *alert) above(window time.Duration, now sim.Time) bool {
	if a.Signal == Events {
		return a.events(window, now) > a.Above
	}
	var sum counts
	for _, s := range a.series {
		if a.Signal.Counted() {
			sum = sum.plus(s.increase(now.Add(-window), now))
		} else {
			sum = sum.plus(s.failing(window, now))
		}
	}
	return sum.bad/sum.all > a.Above // 0/0 is above nothing
}

// evaluate lets the alert become pending, fire or clear.
func (a *alert) evaluate(now sim.Time) {
	active := a.above(a.Window, now) && (a.Short == 0 || a.above(a.Short, now))
	if active && !a.active {
		a.since = now
	}
	a.active = active
	switch firing := active && now.Sub(a.since) >= a.For; {
	case firing && !a.firing:
		a.firing = true
		a.tell(Fired)
	case !firing && a.firing:
		a.firing = false
		a.tell(Cleared)
	}
}

// notify does what Alertmanager does with the group of one alert. An alert that clears during
// the group wait never pages. One that clears and fires again between two looks pages only once.
func (a *alert) notify(now sim.Time, o *Options) {
	if a.firing && !a.grouped {
		a.grouped, a.flush = true, now.Add(o.GroupWait)
	}
	if !a.grouped || now < a.flush {
		return
	}
	a.flush = now.Add(o.GroupInterval)
	switch {
	case !a.firing:
		a.close()
	case !a.open:
		a.open, a.paged = true, now
		a.tell(Paged)
	case now.Sub(a.paged) >= o.Repeat:
		a.paged = now
		a.tell(Repeated)
	}
}

func (a *alert) close() {
	open := a.open
	if a.grouped, a.open = false, false; open {
		a.tell(Resolved)
	}
}

// drop forgets the state.
func (a *alert) drop() {
	if a.firing {
		a.tell(Cleared)
	}
	a.close()
	a.state = state{}
}
