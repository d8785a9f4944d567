package experiments

import (
	"slices"
	"time"

	"nines/sim/dist"
	"nines/workloads"
)

// What a run keeps, in bytes, as measured by BenchmarkMemoryOfAnOperation in package systems.
const (
	perMachine = 35_000
	perEntry   = 48  // of an operation or a call
	perVisit   = 48  // of a request at a system that passes it on, with the list of times that a measure sorts
	perShelved = 72  // of a packed history, with its place in a part
	perRecord  = 460 // of one that is not packed: the record, and the operation made of it
	perCopy    = 260 // of a whole history while it is judged
	perCell    = 20_000
	perWaiting = 250 // of an operation that a gathering has yet to count
)

// Memory is about how many bytes a run holds at most. Garbage comes on top of that. Operations that
// pile up under a fault or an overload are not foreseen, and closed clients are taken to wait for
// the service times on their way, and at least 10 ms.
func (s *Scenario) Memory() int64 { return s.simulated().footprint().sum() }

// Observed is the part of Memory that stays as long as the Observation of the run does.
func (s *Scenario) Observed() int64 {
	f := s.simulated().footprint()
	f.over = true
	return f.sum()
}

// Work is a rough guess of how many events a run has.
func (s *Scenario) Work() (events float64) {
	const perVisit, perRequest, perWrite, perSecond = 6, 4, 4, 10 // the last two on each replica
	s = s.simulated()
	f := s.footprint()
	for i := range s.Systems {
		p := &s.Systems[i]
		d := f.asked[p.Name]
		if p.Kind.Verbs == nil {
			events += float64(d.all * perVisit)
		} else {
			events += float64(d.all*perRequest) + float64(float64(p.replicas())*(float64(d.writes*perWrite)+float64(s.Window.End().Sub(0).Seconds()*perSecond)))
		}
	}
	return events
}

func (s *Scenario) footprint() *footprint {
	return &footprint{Scenario: s, gathers: s.Gathers(), histories: s.KeepsHistories(), packs: s.packs(), asked: s.demands()}
}

func (f *footprint) sum() int64 {
	s := f.Scenario
	sum, operations := 0.0, 0.0
	for i := range s.Loads {
		operations += s.usualOperations(&s.Loads[i])
	}
	for i := range s.Systems {
		sum += f.ofSystem(&s.Systems[i])
	}
	switch {
	case f.gathers:
		sum += s.newGathering().memory()
	case f.over:
	case f.histories && (!f.packs || slices.ContainsFunc(s.expressions(), func(e Expression) bool { return e.Measure.Histories && !s.byKeys(e) })):
		sum += float64(operations * perCopy)
	}
	return dist.Saturate(sum)
}

// byKeys tells whether a measure reads a history in small parts.
func (s *Scenario) byKeys(e Expression) bool {
	whole := func(l Load) bool {
		several := func(asked workloads.Share) bool { return asked.Verb.Each != nil || asked.Verb.Transaction }
		return l.Keys == nil || slices.ContainsFunc(l.Asks, several)
	}
	return e.Measure.ByKeys && !slices.ContainsFunc(s.Loads, whole)
}

func (s *Scenario) usualOperations(l *Load) float64 {
	const usualWait = 10 * time.Millisecond
	if l.Closed == nil {
		return l.Expected()
	}
	of := s.responseTimes()
	wait := of(l.Calls, "")
	for _, share := range l.Asks {
		if share.Endpoint != nil {
			wait += float64(share.Of * (of(l.Calls, share.Endpoint.Name) - of(l.Calls, "")))
		}
	}
	usual := s.closedOperations(l, min(max(wait, usualWait.Seconds()), l.Deadline.Seconds()))
	if s.Long() {
		return usual
	}
	return min(usual, OperationsMax)
}

// footprint reckons the memory of a scenario.
type footprint struct {
	*Scenario
	gathers, histories, packs bool
	over                      bool              // the world is gone
	asked                     map[string]demand // by system
}

func (f *footprint) perAsking(to string) float64 {
	switch {
	case f.gathers:
		return 0
	case !f.histories || f.Recorded != nil && !slices.Contains(f.Recorded, to):
		return perEntry
	case f.packs:
		return perEntry + perShelved
	}
	return perEntry + perRecord
}

// replicas returns how many machines an operation reaches at most.
func (p *Placed) replicas() int64 {
	if fanned, ok := p.Options.(Fanned); ok {
		return min(p.Options.Places().Machines(), fanned.Fanout())
	}
	return p.Options.Places().Machines()
}

func (f *footprint) ofSystem(p *Placed) (sum float64) {
	d := f.asked[p.Name]
	if !f.over {
		sum = float64(p.Options.Places().Machines()*perMachine) + float64(d.writes*float64(p.replicas()*p.Kind.Keeps))
	}
	if b, ok := p.Options.(Bulky); ok && !f.over {
		sum += float64(b.Memory())
	}
	if p.Kind.Verbs == nil && !f.gathers {
		sum += float64(d.all * perVisit)
	}
	return sum + float64(d.all*f.perAsking(p.Name))
}

// memory returns about how many bytes a gathering will hold.
func (g *Gathering) memory() (sum float64) {
	s := g.SoFar.Scenario
	for _, t := range g.tallies {
		if t.spread {
			sum += float64(len(t.cells) * perCell)
		}
	}
	for i := range s.Loads {
		l := &s.Loads[i]
		n := s.usualOperations(l)
		sum += float64(n * min(1, l.Deadline.Seconds()/s.Window.End().Sub(l.From).Seconds()) * perWaiting)
		if slices.Contains(g.kept, l.Name) {
			sum += float64(n * (perEntry + perCopy/2))
		}
	}
	return sum
}
