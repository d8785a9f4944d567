package experiments

import (
	"cmp"
	"time"

	"nines/experiments/internal/scenarios/circles"
)

// calling are options of a system that does not make each of its calls once for a request.
type calling interface {
	// MeanCalls names the calls for a request to an endpoint, which may be empty: what each asks
	// for (empty: the same), how often it is made on average, and how many calls of the request
	// follow one another within its deadline.
	MeanCalls(endpoint string, each func(system, asked string, times, serial float64))
}

// delaying are options of a system that knows how long it takes to answer.
type delaying interface {
	// MeanSeconds is the time for a request to an endpoint, without queues and links, given that of its calls.
	MeanSeconds(endpoint string, of func(system, asked string) float64) float64
}

// responseTimes returns MeanSeconds for any system, or 0 where it is unknown. Slow answers limit
// closed clients and repeated calls. Without them, a run that fits could be refused.
func (s *Scenario) responseTimes() (of func(system, asked string) float64) {
	known := make(map[[2]string]float64)
	return func(system, asked string) float64 {
		key := [2]string{system, asked}
		if _, is := known[key]; !is && s.System(system) != nil {
			known[key] = 0
			if o, ok := s.System(system).Options.(delaying); ok {
				if seconds := o.MeanSeconds(asked, of); seconds > 0 && seconds < finite { // a heavy tail has no mean
					known[key] = seconds
				}
			}
		}
		return known[key]
	}
}

const (
	shortestCall = time.Millisecond
	finite       = 1e30 // repetitions of repetitions would overflow
)

// demand is how many operations a system is asked for, and how many of them mutate.
type demand struct {
	all, writes float64
	most        float64 // that deadlines leave time for
}

func (d demand) plus(e demand) demand {
	return demand{d.all + e.all, d.writes + e.writes, d.most + e.most}
}

// demands are what the loads of a scenario lead to while nothing fails.
type demands struct {
	of         map[string]demand            // by system
	byEndpoint map[string]map[string]demand // by system, and then by the name that is asked for
	seconds    func(system, asked string) float64
}

func (all demands) add(system, endpoint string, d demand) {
	if all.byEndpoint[system] == nil {
		all.byEndpoint[system] = make(map[string]demand)
	}
	all.of[system] = all.of[system].plus(d)
	all.byEndpoint[system][endpoint] = all.byEndpoint[system][endpoint].plus(d)
}

// demands follows the operations of the loads down the calls.
func (s *Scenario) demands() map[string]demand {
	all := demands{make(map[string]demand), make(map[string]map[string]demand), s.responseTimes()}
	for i := range s.Loads {
		l := &s.Loads[i]
		n, serial := s.usualOperations(l), float64(max(1, l.Deadline/shortestCall))
		if len(l.Asks) == 0 {
			all.add(l.Calls, "", demand{n, float64(n * (1 - l.Reads)), float64(n * serial)})
		}
		for _, share := range l.Asks {
			d, endpoint := demand{all: float64(n * share.Of), most: float64(n * share.Of * serial)}, ""
			if share.Verb.Mutates {
				d.writes = d.all
			}
			if share.Endpoint != nil {
				endpoint = share.Endpoint.Name
			}
			all.add(l.Calls, endpoint, d)
		}
	}
	for _, r := range circles.Order(s.entrances(), s.meanOnward) {
		if p := s.System(r.system); p != nil {
			s.passOn(all, p, r.endpoint)
		}
	}
	return all.of
}

// passOn adds the calls that a system makes for the requests to one endpoint.
func (s *Scenario) passOn(all demands, p *Placed, endpoint string) {
	from := all.byEndpoint[p.Name][endpoint]
	if from.all == 0 {
		return
	}
	p.meanCalls(endpoint, func(system, asked string, times, serial float64) {
		d := demand{most: min(finite, from.most*times/serial)}
		// The first round of calls is made however slow they are.
		slowness := max(1, all.seconds(system, cmp.Or(asked, endpoint))/shortestCall.Seconds())
		d.all = min(d.most, float64(from.all*times), max(from.all*times/serial, d.most/slowness))
		verb := s.Verb(system, asked)
		if e := s.Endpoint(system, asked); e != nil {
			verb = e.Verb
		}
		switch {
		case verb == nil && s.Verb(system, "read") != nil:
			d.writes = d.all * from.writes / from.all
		case verb == nil || verb.Mutates: // a queue takes even a read as a message
			d.writes = d.all
		}
		all.add(system, s.passed(p, endpoint, system, asked), d)
	})
}

// meanCalls is MeanCalls for any system. A cache is taken to miss each time.
func (p *Placed) meanCalls(endpoint string, each func(system, asked string, times, serial float64)) {
	switch o := p.Options.(type) {
	case calling:
		o.MeanCalls(endpoint, each)
	case Ordering:
		o.Orders(func(system, asked string) { each(system, asked, 1, 1) })
	default:
		if _, passes := o.(Passing); passes || !p.Kind.Judgeable() { // a store does not ask its coordinator each time
			for _, system := range p.Uses() {
				each(system, "", 1, 1)
			}
		}
	}
}

// passed returns the name that a call carries, given that of the request and what the call asks for.
func (s *Scenario) passed(p *Placed, endpoint, system, asked string) string {
	_, names := p.Options.(calling)
	switch {
	case asked == "" && p.Kind.Verbs == nil:
		return endpoint
	case names && s.Endpoint(system, asked) != nil:
		return asked
	}
	return ""
}

// meanOnward returns the requests that meanCalls leads to.
func (s *Scenario) meanOnward(r request) (next []request) {
	if p := s.System(r.system); p != nil {
		p.meanCalls(r.endpoint, func(system, asked string, _, _ float64) {
			next = append(next, request{system, s.passed(p, r.endpoint, system, asked)})
		})
	}
	return next
}
