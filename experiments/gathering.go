package experiments

import (
	"cmp"
	"math/bits"
	"slices"
	"strings"
	"time"

	"nines/nodes/ask"
	"nines/sim"
	"nines/sim/words"
	"nines/workloads/measure"
)

// Gathering is what the measures of a run keep in the place of its operations. Each says what
// it needs in Measure.Gather, before the run begins.
type Gathering struct {
	// SoFar has the scenario and the episodes up to now. What Once makes of it is known to
	// the Observation of the run, too.
	SoFar *Observation

	tallies   []*Tally
	listeners map[string][]func(*ask.Entry) // by the load or system that asks
	streams   []*stream
	kept      []string // loads

	series  Series // that is being prepared; of a measure by itself, only its Expression
	known   int    // episodes that have cut the tallies
	inForce []*Episode
}

// newGathering asks the measures what they need.
func (s *Scenario) newGathering() *Gathering {
	g := &Gathering{SoFar: &Observation{Scenario: s}, listeners: make(map[string][]func(*ask.Entry))}
	g.Bouts()
	looksBack := slices.ContainsFunc(s.Faults, func(f Fault) bool { return f.If == Failing }) // see World.failing
	for i := range s.Loads {
		if g.yields(&s.Loads[i]); looksBack {
			g.Keep(s.Loads[i].Name)
		}
	}
	for _, e := range s.Measures {
		g.series = Series{Expression: e}
		if e.Measure.Follow != nil { // a collapse of work that is followed shows only over time
			g.series.Bucket = (s.Window.Length() + columnsMax - 1) / columnsMax
		}
		e.Measure.Gather(g, e.Args)
	}
	for _, g.series = range s.Series {
		g.series.Expression.Measure.Gather(g, g.series.Expression.Args)
	}
	g.series = Series{}
	for _, t := range g.tallies {
		t.final = t.faults == nil
	}
	return g
}

// Tally returns the tally of a name, and makes it fit for the measure that is being prepared.
// isNew tells that nothing feeds it yet. With spread it will know percentiles. deadline is that of
// operations which count in a part of the run only if they lie in it as a whole; otherwise it is 0.
func (g *Gathering) Tally(name string, spread bool, deadline time.Duration) (t *Tally, isNew bool) {
	t = Once(g.SoFar, "tally of "+name, func(*Observation) *Tally {
		g.tallies, isNew = append(g.tallies, newTally()), true
		return g.tallies[len(g.tallies)-1]
	})
	s := g.SoFar.Scenario
	t.spread, t.lead = t.spread || spread, max(t.lead, deadline)
	for _, at := range g.series.edges(s.Window) {
		t.cut(at)
	}
	if _, fault, named := strings.Cut(g.series.Expression.Args["when"], " "); named && !slices.Contains(t.faults, fault) {
		t.faults = append(t.faults, fault)
		drain := s.Window.End().Sub(s.Window.To)
		for _, w := range s.eachSurge(fault) {
			t.cutAround(w)
			t.cutAround(measure.Window{From: w.From, To: w.To.Add(drain)}) // for a part of the run that ends with it
		}
	}
	return t, isNew
}

// Tally returns what a run has gathered by a name.
func (o *Observation) Tally(name string) *Tally { return Gathered[*Tally](o, "tally of "+name) }

// Gathered returns what Once has made of Gathering.SoFar.
func Gathered[T any](o *Observation, key string) T {
	return Once(o, key, func(*Observation) T { panic("experiments: the run has not gathered the " + key) })
}

// edges returns those of all parts of the run in which the series is evaluated.
func (s Series) edges(w Window) []sim.Time {
	all, beginnings := []sim.Time{w.From, w.To}, []sim.Time{w.From}
	if e := s.Expression; w.FindWarmup && e.Measure != nil && e.followed() {
		for i := range int64(slots) {
			if all = append(all, w.part(w.From, i, slots)); i%warmupStep == 0 && i <= slots/2 {
				beginnings = append(beginnings, all[len(all)-1])
			}
		}
	}
	for _, from := range beginnings {
		for i := range s.Batches {
			all = append(all, w.part(from, i, s.Batches))
		}
	}
	for at := w.From; s.Bucket > 0 && at < w.To; at = at.Add(s.Bucket) {
		all = append(all, at)
	}
	return all
}

// Hear has a function called with each operation of a load, when it has ended or the run has.
func (g *Gathering) Hear(load string, hear func(*ask.Entry)) {
	g.listeners[load] = append(g.listeners[load], hear)
}

// HearCalls is Hear for the calls of a load or a system, without those of fallbacks.
func (g *Gathering) HearCalls(caller string, hear func(*ask.Entry)) { g.Hear(callsOf+caller, hear) }

// HearCallsTo is HearCalls for the calls to one system. An empty callee stands for all.
func (g *Gathering) HearCallsTo(caller, callee string, hear func(*ask.Entry)) {
	g.HearCalls(strings.TrimSpace(caller+" "+callee), hear)
}

// callsOf sets calls apart, because a load may have the name of a system.
const callsOf = "calls of "

// Keep has the run keep LoadHistory.Operations of a load after all. Its memory grows with them.
func (g *Gathering) Keep(load string) {
	g.kept = words.Once(g.kept, load)
}

// Follow has a function called with all operations of some loads, in batches and in the order of
// their invocations. SoFar has the episodes up to their deadlines. Users of two loads have
// different numbers.
func (g *Gathering) Follow(loads []string, follow func([]ask.Entry)) {
	i := slices.IndexFunc(g.streams, func(s *stream) bool { return slices.Equal(s.loads, loads) })
	if i < 0 {
		i, g.streams = len(g.streams), append(g.streams, &stream{loads: loads})
	}
	g.streams[i].followers = append(g.streams[i].followers, follow)
}

// stream puts operations back into the order in which they began.
type stream struct {
	loads     []string
	followers []func([]ask.Entry)
	waiting   []numbered
	batch     []ask.Entry
}

type numbered struct {
	ask.Entry
	load, number int64
}

// release hands on those that began before an instant.
func (s *stream) release(before sim.Time) {
	slices.SortFunc(s.waiting, func(a, b numbered) int {
		if a.Invoke != b.Invoke {
			return cmp.Compare(a.Invoke, b.Invoke)
		}
		return cmp.Or(cmp.Compare(a.load, b.load), cmp.Compare(a.number, b.number))
	})
	s.batch = s.batch[:0]
	for i := 0; i < len(s.waiting) && s.waiting[i].Invoke < before; i++ {
		s.batch = append(s.batch, s.waiting[i].Entry)
	}
	s.waiting = slices.Delete(s.waiting, 0, len(s.batch))
	for _, follow := range s.followers {
		follow(s.batch)
	}
}

// listen has a journal pass its operations on to the measures.
func (g *Gathering) listen(a Asking, ofLoad bool) {
	var hearers []func(*ask.Entry)
	if !a.Journal.OfBackup {
		hearers = slices.Concat(g.listeners[callsOf+a.From], g.listeners[callsOf+a.From+" "+a.To])
	}
	if ofLoad {
		hearers = slices.Concat(hearers, g.listeners[a.From])
	}
	a.Journal.Pass(ofLoad && slices.Contains(g.kept, a.From), func(number int64, e *ask.Entry, _ *ask.Record) {
		for _, hear := range hearers {
			hear(e)
		}
		for i := 0; ofLoad && i < len(g.streams); i++ {
			g.streams[i].add(a.From, number, *e)
		}
	})
}

func (s *stream) add(load string, number int64, e ask.Entry) {
	for i, name := range s.loads {
		if one := e; name == load {
			one.Client = e.Client*uint32(len(s.loads)) + uint32(i)
			s.waiting = append(s.waiting, numbered{one, int64(i), number})
		}
	}
}

// settle counts what is certain by now, which is sim.Never when the run is over. It returns how
// many items still wait.
func (g *Gathering) settle(w *World, now sim.Time) (waiting int) {
	g.SoFar.Episodes = w.Episodes
	g.inForce, g.known = append(g.inForce, w.Episodes[g.known:]...), len(w.Episodes)
	for _, t := range g.tallies {
		for _, p := range g.inForce {
			if slices.Contains(t.faults, p.Fault) {
				t.cutAround(measure.Window{From: p.From, To: p.To})
			}
		}
		t.settle(now)
		waiting += len(t.waiting)
	}
	g.inForce = slices.DeleteFunc(g.inForce, func(p *Episode) bool { return p.To != sim.Never })
	for _, s := range g.streams {
		before := now
		for i, group := range w.Groups {
			if l := &w.Scenario.Loads[i]; now != sim.Never && slices.Contains(s.loads, l.Name) {
				before = min(before, now.Add(-l.Deadline), group.Journal().Oldest())
			}
		}
		s.release(before)
		waiting += len(s.waiting)
	}
	w.thinTallies(g.SoFar.Tally(boutsName), now)
	return waiting
}

const boutsName = "bouts"

// Bouts prepares Observation.AmountWithin for the measure that is being prepared.
func (g *Gathering) Bouts() { g.Tally(boutsName, false, 0) }

// columnsMax is into how many equal parts Observation.Yields can divide any run.
const columnsMax = 60

// yields prepares Observation.Yields.
func (g *Gathering) yields(l *Load) {
	t, _ := g.Tally("columns of "+l.Name, false, 0)
	for columns := int64(1); columns <= columnsMax; columns++ {
		for i := range columns {
			t.cut(g.SoFar.Scenario.Window.column(i, columns))
		}
	}
	g.Hear(l.Name, func(e *ask.Entry) {
		if e.Succeeded() {
			t.Add(e.Invoke, 1)
		} else {
			t.Add(e.Invoke, 0)
		}
	})
}

// column returns the first instant that measure.Series counts in part i of n.
func (w Window) column(i, n int64) sim.Time {
	high, low := bits.Mul64(uint64(w.Length()), uint64(i))
	length, rest := bits.Div64(high, low, uint64(n))
	return w.From.Add(time.Duration(length + min(rest, 1)))
}

// Yields returns the yield of a load in equal parts of the measured window of a whole run, of
// which there are at most 60.
func (o *Observation) Yields(load string, parts int64) []measure.Ratio {
	w := o.Scenario.Window
	if !o.Gathered {
		return measure.Series(o.Load(load).Operations, measure.Window{From: w.From, To: w.To}, parts)
	}
	all := make([]measure.Ratio, parts)
	for i := range parts {
		var sum Sum
		o.Tally("columns of "+load).AddTo(&sum, measure.Window{From: w.column(i, parts), To: w.column(i+1, parts)})
		all[i] = measure.Ratio{Num: sum.Over(1), Den: sum.Count}
	}
	return all
}
