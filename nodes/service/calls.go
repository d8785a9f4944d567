package service

import (
	"slices"
	"time"

	"nines/nodes/ask"
	"nines/sim"
)

// handler is what a machine does for the requests of one endpoint, or for all.
type handler struct {
	Endpoint
	callers []*ask.Caller // of the dependencies, in their order
}

// dial returns the callers of dependencies.
func (m *Machine) dial(calls []Dependency) (callers []*ask.Caller) {
	for _, d := range calls {
		callers = append(callers, d.Dial(m.env))
	}
	m.callers = append(m.callers, callers...)
	return callers
}

// prepare makes the handlers. Endpoints without calls of their own share the callers of the
// machine, and so its breakers and bulkheads.
func (m *Machine) prepare() {
	o := &m.options
	shared := m.dial(o.Calls)
	for _, e := range o.Endpoints {
		h := handler{e, shared}
		if h.Calls == nil {
			h.Calls = o.Calls
		} else {
			h.callers = m.dial(e.Calls)
		}
		m.handlers = append(m.handlers, h)
	}
	if m.handlers == nil {
		m.handlers = []handler{{Endpoint{Service: o.Service, After: o.After, Errors: o.Errors, Calls: o.Calls, Parallel: o.Parallel}, shared}}
	}
}

// route returns the number of the handler of a request: the first, unless it names another.
func (m *Machine) route(e *ask.Endpoint) int {
	return max(0, slices.IndexFunc(m.handlers, func(h handler) bool { return e.Is(h.Name) }))
}

// proceed begins the next calls, all that go together, or answers.
func (v *visit) proceed() {
	h := v.handler
	if v.exchange.HungUp() && (v.at < len(h.Calls) || h.After != nil) {
		v.end(Expired)
		return
	}
	if v.at == len(h.Calls) {
		if h.After == nil {
			v.end(v.outcome)
		} else {
			v.finish()
		}
		return
	}
	v.open = 1 // a call that ends at once must not end the visit before the others have begun
	for first := v.at; v.at < len(h.Calls) && (v.at == first || h.Parallel || h.Calls[v.at].WithPrevious); v.at++ {
		d := &h.Calls[v.at]
		if v.made = append(v.made, 0); v.skips(d) || d.Optional && v.leavesOut(d) {
			continue
		}
		v.call(v.at)
		together := h.Parallel || d.AtOnce || d.Detached
		for together && v.made[v.at] < d.Times {
			v.call(v.at)
		}
	}
	v.settle()
}

// skips draws whether a call is left out for this request.
func (v *visit) skips(d *Dependency) bool {
	if d.Exclusive {
		return !v.isRoutedTo(d)
	}
	if d.When != nil && !v.takesAny(d.When) {
		return true
	}
	if d.Skipped == 0 {
		return false
	}
	draws := v.machine.draw("chance")
	return draws.Float64() < d.Skipped
}

// isRoutedTo tells whether the exclusive dependency whose turn it is gets the request. The first of
// them draws a lot. Each takes its share off the lot, and the one that uses it up is asked.
func (v *visit) isRoutedTo(d *Dependency) bool {
	if isFirst := !slices.ContainsFunc(v.handler.Calls[:v.at], func(d Dependency) bool { return d.Exclusive }); isFirst {
		draws := v.machine.draw("share")
		v.lot = draws.Float64()
	}
	before := v.lot
	v.lot -= 1 - d.Skipped
	return before >= 0 && v.lot < 0
}

// leavesOut tells whether an optional call is switched off, and notes what the answer then lacks.
func (v *visit) leavesOut(d *Dependency) bool {
	m, times := v.machine, max(d.Times, 1)
	if !m.admission.degrades() {
		return false
	}
	m.env.Tell(leftOut, times)
	m.ledger.strained()
	if d.Answers {
		v.answer = fallbackAnswer()
	}
	if !d.Detached {
		v.parts.Miss(times)
		v.outcome = max(v.outcome, Degraded)
	}
	return true
}

// fallbackAnswer takes the place of the answer to an optional call.
func fallbackAnswer() ask.Answer { return ask.Answer{Outcome: ask.OK, Degraded: true} }

// call asks a dependency for what the machine was asked for, or for an operation
// of its own.
func (v *visit) call(dependency int) {
	d, caller := &v.handler.Calls[dependency], v.handler.callers[dependency]
	o := v.asked.Beside(d.Beside + uint64(v.made[dependency])*d.Apart)
	v.made[dependency]++
	o.Origin.Optional = o.Origin.Optional || d.Optional
	if d.Verb != nil {
		o.Verb, o.Endpoint, o.Arg, o.More, o.Level, o.Body = d.Verb, d.Endpoint, ask.Nil, nil, nil, nil
		if o.Verb.Takes("NEW") {
			o.Arg = ask.Value(o.ID)
		}
		if d.ByClient {
			o.Key = o.Client
		}
	}
	if d.Detached {
		o.Background = max(o.Background, lookAfter)
		caller.Do(o, sim.Never, ask.Nobody{})
		return
	}
	deadline := v.deadline
	if v.machine.options.KeepsDeadline {
		deadline = sim.Never
	}
	v.open++
	caller.Do(o, deadline, v)
}

// lookAfter is how often a detached call without a time-out looks whether it is still worked on.
const lookAfter = time.Second

// Answered hears how a call ended. The first one that came to nothing, or was declined, ends the
// visit, as soon as no other is under way.
func (v *visit) Answered(by *ask.Caller, _ *ask.Operation, a *ask.Answer) {
	i := slices.Index(v.handler.callers, by)
	d := &v.handler.Calls[i]
	if d.Optional && a.Outcome != ask.OK {
		a = new(fallbackAnswer())
	}
	if d.Answers {
		v.answer = *a
	}
	v.parts.Add(a)
	outcome := Uncalled
	switch {
	case a.Degraded:
		outcome = Degraded
	case a.Outcome == ask.OK:
		outcome = Answered
	}
	v.declined = v.declined || a.Declined
	if v.outcome = max(v.outcome, outcome); v.outcome.OK() && !v.declined && v.made[i] < d.Times {
		if v.exchange.HungUp() {
			v.outcome = Expired
		} else {
			v.call(i)
		}
	}
	v.settle()
}

// unasked tells whether a no came before the call that has the answer. Then the response says
// nothing of the store.
func (v *visit) unasked() bool {
	return v.declined && slices.ContainsFunc(v.handler.Calls[v.at:], func(d Dependency) bool { return d.Answers })
}

// settle notes that a call is over, and goes on if it was the last one under way. open counts the
// calls that the visit waits for, and one more while proceed is starting them. Each of these must
// settle exactly once. So a visit never answers while such a call is under way.
func (v *visit) settle() {
	v.open--
	switch {
	case v.open > 0:
	case v.outcome.OK() && !v.declined:
		v.proceed()
	default:
		v.end(v.outcome)
	}
}
