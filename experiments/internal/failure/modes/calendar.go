package modes

import (
	"container/heap"
	"slices"

	"nines/experiments"
	"nines/sim"
	"nines/sim/dist"
)

// source is one schedule of a risk.
type source struct {
	risk  *Risk
	turn  int64
	next  float64
	draws sim.Stream

	over, gone float64 // its incidents are: without the memory of the system, and with it
	period     int64   // how often it has become idle
}

// calendar lays out the incidents of all risks over the years. It is a heap of their sources.
type calendar struct {
	sources []*source
	recent  []Incident // that the system has not forgotten
	now     float64
	factor  float64 // of the acceleration
	width   int     // of the bands of large meetings, in incidents
	usual   *Risk   // so often in force that it joins many meetings of the others; nil if none is
}

// yearsMax keeps the times of a calendar exact to a few milliseconds.
const yearsMax = 1e6

func (c *calendar) Len() int { return len(c.sources) }

func (c *calendar) Less(i, j int) bool { return c.sources[i].next < c.sources[j].next }

func (c *calendar) Swap(i, j int) { c.sources[i], c.sources[j] = c.sources[j], c.sources[i] }

func (c *calendar) Push(x any) { c.sources = append(c.sources, x.(*source)) }

func (c *calendar) Pop() any { panic("modes: a source never leaves the calendar") }

func (t *Table) openCalendar(factor float64) {
	c, present := &t.calendar, 0.0
	c.factor = factor
	for _, r := range t.Risks {
		r.present = float64(r.PerYear*(float64(r.spans/float64(r.drawn)*(1+r.Growth))+r.Memory)) / Year
		present += r.present
		r.accelerated = c.factor > 1 && r.Random()
		for turn := range r.Sources {
			src := &source{risk: r, turn: turn, draws: t.key("year.calendar", r.Name).At(0, uint64(turn))}
			src.next = r.First(&src.draws)/1e9 + r.Spared(&src.draws)
			if r.accelerated {
				src.next /= c.factor
			}
			heap.Push(c, src)
		}
	}
	if present > crowded {
		c.usual = slices.MaxFunc(t.Risks, byPresence)
	}
	if c.width = 1; c.factor == 1 { // otherwise each size has its own likelihood
		const widthMax = 1e6 // fits into an int everywhere
		c.width += int(dist.Saturate(min(2*present, widthMax)))
	}
}

// layOut adds so many incidents to the calendar.
func (t *Table) layOut(count int64) {
	c := &t.calendar
	for n := int64(0); count > 0 && c.now < yearsMax*Year && !t.stopsDrawing(n); n++ {
		src := c.sources[0]
		r := src.risk
		c.now = src.next
		in := t.Draw(r, src.turn, c.now, &src.draws)
		in.period = src.period
		src.schedule(&in, c.factor)
		heap.Fix(c, 0)
		c.recent = slices.DeleteFunc(c.recent, func(old Incident) bool { return old.gone < c.now })
		r.due++
		if r.If == experiments.Calm && slices.ContainsFunc(c.recent, func(old Incident) bool { return old.To > c.now }) {
			r.skipped++
		} else if c.recent = append(c.recent, in); len(c.recent) > 1 {
			t.meet(c.recent)
		}
		const recentPerIncident = 8 // that cost as much time as drawing one
		count -= 1 + int64(len(c.recent))/recentPerIncident
	}
}

// stopsDrawing tells whether an interruption ends the drawing after n incidents. A shorter calendar
// is a fair sample too, and the first ones are always drawn, so that the study has a result.
func (t *Table) stopsDrawing(n int64) bool {
	const askEvery = 2048
	return n > 0 && n%askEvery == 0 && t.Interrupted != nil && t.Interrupted()
}
