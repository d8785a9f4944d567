package monitor

import (
	"sort"
	"time"

	"nines/nodes"
	"nines/sim"
)

// counts are requests, or scrapes, and the bad ones among them.
type counts struct{ all, bad float64 }

func (c counts) plus(d counts) counts  { return counts{c.all + d.all, c.bad + d.bad} }
func (c counts) minus(d counts) counts { return counts{c.all - d.all, c.bad - d.bad} }
func (c counts) times(f float64) counts {
	return counts{float64(c.all * f), float64(c.bad * f)}
}

// since returns what two counters have added to earlier values. One that has fallen was reset.
func (c counts) since(earlier counts) counts {
	if c.all >= earlier.all {
		c.all -= earlier.all
	}
	if c.bad >= earlier.bad {
		c.bad -= earlier.bad
	}
	return c
}

// point is one sample.
type point struct {
	at    sim.Time // the scrape began
	raw   counts   // as it was read
	total counts   // since the series began, across resets
}

// series is what a rule has of one target. Of requests it has a point for each scrape that
// succeeded. Of scrapes it has one for each. The points are in the order of time.
type series struct {
	target nodes.ID
	points []point
	gone   bool // service discovery lists it no longer

	latest reading // of the last scrape, whether it succeeded or not
	good   reading // of the last one that has a point
	total  counts  // up to good, and in the time that was skipped since

	past
	trend
}

// reading is the outcome of a scrape.
type reading struct {
	stamp
	raw counts
	up  bool
}

// stamp is an instant by the clocks of a monitor.
type stamp struct {
	at      sim.Time      // with skipped time
	lived   time.Duration // without it
	offered float64       // the same in seconds, each weighted by the share of the load that was offered
}

// past describes the samples before the first one.
type past struct {
	every    time.Duration // between them; 0: there are none
	first    point
	usual    float64 // requests a second
	basis    float64 // from how many requests that is known
	troubled bool    // usual is final
}

// learn estimates the usual rate of requests. Retries change it once something fails, so the
// estimate stays as it is then, unless it is still too rough.
func (s *series) learn(p point, trouble bool) {
	const enough = 200 // requests
	s.troubled = s.troubled || trouble && s.basis >= enough
	if !s.troubled && p.at > 0 {
		s.usual, s.basis = p.total.all/time.Duration(p.at).Seconds(), p.total.all
	}
}

// add appends a point, and drops those that no window reaches. The point must not be older than the
// last, because within searches them by time.
func (s *series) add(p point, window time.Duration) {
	if s.first == (point{}) {
		s.first = p
	}
	for len(s.points) > 0 && s.points[0].at < p.at.Add(-window) {
		s.points = s.points[1:]
	}
	s.points = append(s.points, p)
}

// span is the points of a window.
type span struct {
	first, last point
	count       int64
}

// within returns the points from an instant up to another, and how many of them are of the past.
func (s *series) within(from, to sim.Time) (in span, earlier int64) {
	points := s.points[sort.Search(len(s.points), func(i int) bool { return s.points[i].at >= from }):]
	for len(points) > 0 && points[len(points)-1].at > to {
		points = points[:len(points)-1]
	}
	if len(points) == 0 {
		return in, 0
	}
	if s.every > 0 && from < s.first.at {
		earlier = int64(s.first.at.Sub(from) / s.every)
	}
	return span{points[0], points[len(points)-1], int64(len(points))}, earlier
}

// increase is the function of that name in PromQL, for both counters. The ratio of two increases
// is that of the rates.
func (s *series) increase(from, to sim.Time) counts {
	in, earlier := s.within(from, to)
	if earlier > 0 {
		const old = 1e18 // the counter has been running for long
		back := time.Duration(earlier) * s.every
		in.first = point{s.first.at.Add(-back), counts{all: old}, counts{all: s.first.total.all - float64(s.usual*back.Seconds())}}
	}
	if in.count += earlier; in.count < 2 {
		return counts{}
	}
	added := in.last.total.minus(in.first.total)
	return counts{in.extrapolate(added.all, in.first.raw.all, from, to), in.extrapolate(added.bad, in.first.raw.bad, from, to)}
}

// extrapolate stretches what a counter has added between its first and last point over the
// window. Where a sample is missing at an edge, it adds only half an interval. It never goes
// back beyond the instant at which the counter would have been zero.
func (in span) extrapolate(added, began float64, from, to sim.Time) float64 {
	if added <= 0 {
		return 0
	}
	covered := in.last.at.Sub(in.first.at).Seconds()
	interval := covered / float64(in.count-1)
	edge := func(gap float64) float64 {
		if gap < float64(1.1*interval) {
			return gap
		}
		return float64(interval / 2)
	}
	before := min(in.first.at.Sub(from).Seconds(), float64(covered*(began/added)))
	return float64(added * ((covered + edge(before) + edge(to.Sub(in.last.at).Seconds())) / covered))
}

// lookback is for how long the latest sample stands for the present.
const lookback = 5 * time.Minute

// failing returns the share of the scrapes that failed in a window, as one target's part of an
// average. With no window that is the latest scrape.
func (s *series) failing(window time.Duration, now sim.Time) counts {
	if window == 0 {
		if in, _ := s.within(now.Add(-lookback), now); in.count > 0 && !s.gone {
			return in.last.raw
		}
		return counts{}
	}
	in, earlier := s.within(now.Add(-window), now)
	if in.count == 0 {
		return counts{}
	}
	return counts{1, (in.last.total.bad - in.first.total.bad + in.first.raw.bad) / float64(in.count+earlier)}
}
