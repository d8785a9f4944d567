package network

// sharer finds max-min fair rates by progressive filling (Bertsekas and Gallager, Data
// Networks, section 6.5.2): all rates rise together, and those in a pipe stop when it is full.
//
// Most changes reach only a few flows, so it fills only a region. That begins with the pipes
// where something has changed. A full pipe outside it caps a flow at the rate that it gives its
// others. If a new rate then upsets a pipe outside, that joins the region, which is filled again.
type sharer struct {
	loose  []*Pipe // that have lost a flow while they were full, or have another capacity
	moving []*Flow // that are new, or have another limit

	round  uint64
	region []*Pipe
	inside []*Flow // the moving ones, and all in the region
	stops  []stop  // a heap
}

// stop is the rate at which a pipe is full, or a flow meets its cap.
type stop struct {
	rate int64
	pipe *Pipe
	flow *Flow
}

// share returns the flows whose rate may have changed, with the new one in next.
func (s *sharer) share() []*Flow {
	s.round++
	s.region, s.inside = s.region[:0], s.inside[:0]
	for _, f := range s.moving {
		s.take(f)
	}
	for _, p := range s.loose {
		s.widen(p)
	}
	s.moving, s.loose = s.moving[:0], s.loose[:0]
	for s.fill(); s.widenToAffected(); {
		s.fill()
	}
	return s.inside
}

func (s *sharer) take(f *Flow) {
	if f.round != s.round && f.place >= 0 {
		f.round, f.next, s.inside = s.round, f.rate, append(s.inside, f)
	}
}

func (s *sharer) widen(p *Pipe) {
	if p.round == s.round {
		return
	}
	p.round, s.region = s.round, append(s.region, p)
	for _, c := range p.flows {
		s.take(c.flow)
	}
}

// fill finds the rates inside the region.
func (s *sharer) fill() {
	s.stops = s.stops[:0]
	for _, p := range s.region {
		if p.left, p.open, p.full = p.capacity, int64(len(p.flows)), false; p.open > 0 {
			s.stops = append(s.stops, stop{rate: p.left / p.open, pipe: p})
		}
	}
	for _, f := range s.inside {
		f.frozen = false
		if most, binds := s.ceiling(f); binds {
			s.stops = append(s.stops, stop{rate: most, flow: f})
		}
	}
	for i := len(s.stops)/2 - 1; i >= 0; i-- {
		s.sink(i)
	}
	for open := len(s.inside); open > 0; s.sink(0) {
		first := &s.stops[0]
		switch p := first.pipe; {
		case p == nil:
			open -= s.freeze(first.flow, first.rate)
		case p.open > 0 && p.left/p.open > first.rate: // slower flows have left more for the rest
			first.rate = p.left / p.open
			continue
		case p.open > 0:
			p.full, p.level = true, first.rate
			for _, c := range p.flows {
				open -= s.freeze(c.flow, first.rate)
			}
		}
		last := len(s.stops) - 1
		*first, s.stops = s.stops[last], s.stops[:last]
	}
}

// ceiling returns the most that a flow gets from all but the region. It does not bind if a
// pipe of the region is full before.
func (s *sharer) ceiling(f *Flow) (most int64, binds bool) {
	most, within := f.limit, int64(unlimited)
	for _, p := range f.pipes {
		switch {
		case p.round == s.round:
			within = min(within, p.capacity)
		case p.full:
			most = min(most, p.level)
		default:
			most = min(most, p.capacity)
		}
	}
	return most, most < within
}

// freeze gives a flow its rate, and returns 1 unless it had one.
func (s *sharer) freeze(f *Flow, rate int64) int {
	if f.frozen {
		return 0
	}
	f.frozen, f.next = true, rate
	for _, p := range f.pipes {
		p.left, p.open = p.left-rate, p.open-1
	}
	return 1
}

// widenToAffected widens the region by the pipes that the new rates upset, and tells whether there are any.
func (s *sharer) widenToAffected() bool {
	inside, before := s.inside, len(s.region)
	for _, f := range inside {
		for i := 0; f.next != f.rate && i < len(f.pipes); i++ {
			f.pipes[i].excess += f.next - f.rate
		}
	}
	for _, f := range inside {
		for i := 0; f.next != f.rate && i < len(f.pipes); i++ {
			p := f.pipes[i]
			if p.full || p.load+p.excess > p.capacity {
				s.widen(p)
			}
			p.excess = 0
		}
	}
	return len(s.region) > before
}

func (s *sharer) sink(i int) {
	for h := s.stops; ; {
		child := 2*i + 1
		if child+1 < len(h) && h[child+1].rate < h[child].rate {
			child++
		}
		if child >= len(h) || h[i].rate <= h[child].rate {
			return
		}
		h[i], h[child], i = h[child], h[i], child
	}
}
