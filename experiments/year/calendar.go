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

	lot    uint64 // incidents with the lowest lots get episodes
	period int64  // the busy period of its source
}

// isRescue tells whether a fault stands for a person who steps in when requests fail.
func isRescue(f *experiments.Fault) bool { return f.If == experiments.Failing }

// draw returns an incident of a risk.
func (s *Study) draw(r *risk, turn int64, at float64, draws *sim.Stream) incident {
	in := incident{risk: r, from: at}
	in.blows = s.scenario.Follow([]experiments.Blow{r.Blow(turn, 0, draws)}, r.Fault, turn, r.turns, draws)
	in.errs = s.drawMistakes(in.blows, draws)
	in.lot = draws.Uint64()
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

// stopsDrawing tells whether an interruption ends the drawing after n incidents. A shorter calendar
// is a fair sample too, and the first ones are always drawn, so that the study has a result.
func (s *Study) stopsDrawing(n int64) bool {
	const askEvery = 2048
	return n > 0 && n%askEvery == 0 && s.stopped() != nil
}

// drawAlone draws incidents of a risk for its own rows. What comes along by chance has a row of
// its own, because it is rare and costly.
func (s *Study) drawAlone(r *risk, count int64) {
	key := s.key("year.alone", r.Name)
	for n := int64(0); n < count && !s.stopsDrawing(n); n++ {
		draws := key.At(0, uint64(r.drawn))
		r.drawn++
		var at float64
		if r.planned() {
			at = float64(r.At)/1e9 + float64(float64(r.drawn%1000)*r.Every.Mean()/1e9)
		}
		in := s.draw(r, r.drawn%int64(max(1, len(r.parts))), at, &draws)
		if r.parts != nil && in.rotates() { // so that its episodes go through all targets in order
			in.blows[0].Turn = 0
		}
		r.repairs, r.spans = r.repairs+in.blows[0].For.Seconds(), r.spans+(in.to-at)
		which, length := sort{first: r, along: in.along()}.with([]incident{in}), in.to-at
		if i := slices.IndexFunc(in.blows[1:], func(b experiments.Blow) bool { return b.Fault == which.along }); i >= 0 {
			b := in.blows[1+i]
			length = max(0, min(in.blows[0].For-b.After, b.For).Seconds())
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

	over, gone float64 // its incidents are: without the memory of the system, and with it
	period     int64   // how often it has become idle
}

// calendar lays out the incidents of all risks over the years. It is a heap of their sources.
type calendar struct {
	sources []*source
	recent  []incident // that the system has not forgotten
	now     float64
	factor  float64 // of the acceleration
	width   int     // of the bands of large meetings, in incidents
	usual   *risk   // so often in force that it joins many meetings of the others; nil if none is
}

// yearsMax keeps the times of a calendar exact to a few milliseconds.
const yearsMax = 1e6

func (c *calendar) Len() int           { return len(c.sources) }
func (c *calendar) Less(i, j int) bool { return c.sources[i].next < c.sources[j].next }
func (c *calendar) Swap(i, j int)      { c.sources[i], c.sources[j] = c.sources[j], c.sources[i] }
func (c *calendar) Push(x any)         { c.sources = append(c.sources, x.(*source)) }
func (c *calendar) Pop() any           { panic("year: a source never leaves the calendar") }

func (s *Study) openCalendar(factor float64) {
	c, present := &s.calendar, 0.0
	c.factor = factor
	for _, r := range s.risks {
		r.present = float64(r.perYear*(float64(r.spans/float64(r.drawn)*(1+r.growth))+r.memory)) / seconds
		present += r.present
		r.accelerated = c.factor > 1 && r.random()
		for turn := range r.sources {
			src := &source{risk: r, turn: turn, draws: s.key("year.calendar", r.Name).At(0, uint64(turn))}
			if src.next = r.First(&src.draws) / 1e9; r.accelerated {
				src.next /= c.factor
			}
			heap.Push(c, src)
		}
	}
	if present > crowded {
		c.usual = slices.MaxFunc(s.risks, byPresence)
	}
	if c.width = 1; c.factor == 1 { // otherwise each size has its own likelihood
		c.width += int(dist.Saturate(min(2*present, 1e6)))
	}
}

// layOut adds so many incidents to the calendar.
func (s *Study) layOut(count int64) {
	c := &s.calendar
	for n := int64(0); count > 0 && c.now < yearsMax*seconds && !s.stopsDrawing(n); n++ {
		src := c.sources[0]
		r := src.risk
		c.now = src.next
		in := s.draw(r, src.turn, c.now, &src.draws)
		in.period = src.period
		src.schedule(&in, c.factor)
		heap.Fix(c, 0)
		c.recent = slices.DeleteFunc(c.recent, func(old incident) bool { return old.gone < c.now })
		r.due++
		if r.If == experiments.Calm && slices.ContainsFunc(c.recent, func(old incident) bool { return old.to > c.now }) {
			r.skipped++
		} else if c.recent = append(c.recent, in); len(c.recent) > 1 {
			s.meet(c.recent)
		}
		count -= 1 + int64(len(c.recent))/8
	}
}
