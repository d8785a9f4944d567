package year

import (
	"container/heap"
	"slices"

	"nines/experiments"
	"nines/sim"
	"nines/sim/dist"
)

// incident is one strike of a risk, with all that it brings along.
type incident struct {
	risk  *risk
	blows []experiments.Blow
	errs  []int // the blows at which the operator errs
	from  float64
	to    float64 // its last blow ends, apart from rescues
	gone  float64 // the system has forgotten it
}

// isRescue tells whether a fault stands for a person who steps in when requests fail.
func isRescue(f *experiments.Fault) bool { return f.If == experiments.Failing }

// draw returns an incident of a risk.
func (s *Study) draw(r *risk, turn int64, at float64, draws *sim.Stream) incident {
	in := incident{risk: r, from: at}
	in.blows = s.scenario.Follow([]experiments.Blow{r.Blow(turn, 0, draws)}, r.Fault, turn, r.turns, draws)
	in.errs = s.drawMistakes(in.blows, draws)
	for _, b := range in.blows {
		end := at + b.After.Seconds() + b.For.Seconds()
		if s.canEnd(b.Fault) {
			in.gone = max(in.gone, end+s.paging.Seconds())
		}
		if in.gone = max(in.gone, end+r.memory+float64(r.growth*b.For.Seconds())); !isRescue(b.Fault) {
			in.to = max(in.to, end)
		}
	}
	return in
}

// drawAlone draws incidents of a risk for its own rows. What comes along by chance has a row of
// its own, because it is rare and costly.
func (s *Study) drawAlone(r *risk, count int64) {
	key := s.key("year.alone", r.Name)
	for range count {
		draws := key.At(0, uint64(r.drawn))
		r.drawn++
		var at float64
		if r.planned() {
			at = float64(r.At)/1e9 + float64(float64(r.drawn%1000)*r.Every.Mean()/1e9)
		}
		in := s.draw(r, 0, at, &draws)
		r.repairs += in.blows[0].For.Seconds()
		which, length := sort{first: r}, in.to-at
		for _, b := range in.blows[1:] {
			if b.Fault == r.Fault && r.Together > 0 || b.Fault.Chance != nil && !isRescue(b.Fault) {
				which.along, length = b.Fault, max(0, min(in.blows[0].For-b.After, b.For).Seconds())
			}
		}
		if which.along == nil && in.errs != nil {
			which.along = mistaken
		} else if which.along == nil {
			which.band = s.band(r, in.blows[0].For.Seconds())
			r.longest = max(r.longest, which.band)
		}
		s.row(which).offer([]incident{in}, length)
	}
}

// band returns the class of a fault's length. Each has a row, so that rare long repairs get their
// episodes. Classes are narrow where harm can still begin, and wide where it grows in proportion.
func (s *Study) band(r *risk, length float64) (band int) {
	mean, _ := r.Length()
	hidden := 2 * (s.horizon + s.lag + 10*s.shortest).Seconds()
	if s.ripens.Seconds() < 100*mean/1e9 {
		hidden = max(hidden, 2*s.ripens.Seconds())
	}
	edge := 1.5 * mean / 1e9
	if edge > hidden {
		edge *= 6
	}
	for ; length > edge && edge > 0; band++ {
		if edge *= 2; edge > 2*hidden {
			edge *= 8
		}
	}
	return band
}

// source is one schedule of a risk.
type source struct {
	risk  *risk
	turn  int64
	next  float64
	draws sim.Stream
}

// calendar lays out the incidents of all risks over the years. It is a heap of their sources.
type calendar struct {
	sources []*source
	recent  []incident // that the system has not forgotten
	now     float64
}

// yearsMax keeps the times of a calendar exact to a few milliseconds.
const yearsMax = 1e6

func (c *calendar) Len() int           { return len(c.sources) }
func (c *calendar) Less(i, j int) bool { return c.sources[i].next < c.sources[j].next }
func (c *calendar) Swap(i, j int)      { c.sources[i], c.sources[j] = c.sources[j], c.sources[i] }
func (c *calendar) Push(x any)         { c.sources = append(c.sources, x.(*source)) }
func (c *calendar) Pop() any           { panic("year: a source never leaves the calendar") }

func (s *Study) openCalendar() {
	for _, r := range s.risks {
		for turn := range r.sources {
			src := &source{risk: r, turn: turn, draws: s.key("year.calendar", r.Name).At(0, uint64(turn))}
			src.next = r.First(&src.draws) / 1e9
			heap.Push(&s.calendar, src)
		}
	}
}

// layOut adds so many incidents to the calendar.
func (s *Study) layOut(count int64) {
	c := &s.calendar
	for ; count > 0 && c.now < yearsMax*seconds; count -= 1 + int64(len(c.recent))/8 {
		src := c.sources[0]
		r := src.risk
		c.now = src.next
		in := s.draw(r, src.turn, c.now, &src.draws)
		if r.Life != nil {
			src.next += in.blows[0].For.Seconds() + max(0, dist.Draw(r.Life, &src.draws))/1e9
		} else {
			src.next += max(0, dist.Draw(r.Every, &src.draws)) / 1e9
		}
		heap.Fix(c, 0)
		c.recent = slices.DeleteFunc(c.recent, func(old incident) bool { return old.gone < c.now })
		r.due++
		if r.If == experiments.Calm && slices.ContainsFunc(c.recent, func(old incident) bool { return old.to > c.now }) {
			r.skipped++
		} else if c.recent = append(c.recent, in); len(c.recent) > 1 {
			s.meet(c.recent)
		}
	}
}

// meet notes that the last of some incidents has met the others.
func (s *Study) meet(all []incident) {
	last := all[len(all)-1]
	overlap := last.to - last.from
	for _, in := range all {
		overlap = max(0, min(overlap, in.to-last.from))
	}
	which := sort{first: all[0].risk, second: last.risk}
	switch {
	case len(all) > 2:
		which = sort{many: true}
	case which.first.Name > which.second.Name:
		which.first, which.second = which.second, which.first
	}
	s.row(which).offer(all, overlap)
}
