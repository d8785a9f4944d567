package fates

import (
	"slices"

	"nines/experiments"
	"nines/experiments/internal/scenarios/traits"
	"nines/nodes/ask"
)

// This file analyses the call graph of a scenario without running it. A verb is a type of operation,
// such as read. A detached call is one that its caller does not wait for, and Policies.Backup names
// the system that a failed call falls back on. A fate is an outcome including asynchronous work. The
// measure yield counts requests that succeed within the deadline; fulfilled also requires their
// asynchronous work to complete.

// Deferring is implemented by the options of a system that does asynchronous work after it
// responds. Its instance must be a Holder.
type Deferring interface {
	// Defers tells whether an operation with this verb leaves it a job.
	Defers(v *ask.Verb) bool
}

// Holder is a system that reports what becomes of its jobs: messages, records or orders. Jobs are
// numbered from 0 and stay. Each attempt of an operation may leave one.
type Holder interface {
	Jobs() int
	// Job returns the identity of the operation that left a job.
	Job(number int) ask.ID
	// Fate returns the present state of the system's own part of a job: Done if its calls for
	// the job have succeeded. What became of those calls later is not its concern.
	Fate(number int) Result
}

// DecliningByResult is implemented by the options of a system that declines through the result of a
// successful response, which its callers do not act on. It must have the trait MayDecline.
type DecliningByResult interface {
	Declines(v *ask.Verb, result ask.Value) bool
}

// Calling is implemented by the options of a stateless system that calls others to serve a request.
type Calling interface {
	CallsFor(s *experiments.Scenario, r Request) []Call
}

// Request identifies a type of request to a system.
type Request struct {
	System   string
	Verb     *ask.Verb
	Endpoint *ask.Endpoint
}

// Call is a request with the way in which it is made.
type Call struct {
	Request
	Policies           ask.Policies
	Optional, Detached bool
}

// toFallback returns the call that goes to the fallback system of c, if there is one that supports
// the verb.
func (c Call) toFallback(s *experiments.Scenario) (backup Call, exists bool) {
	if c.Policies.Backup == "" {
		return c, false
	}
	c.System, c.Verb, c.Policies = c.Policies.Backup, s.StandIn(c.Policies.Backup, c.Verb), ask.Policies{}
	return c, c.Verb != nil
}

// callsFor returns the calls that a system makes before it answers, or without waiting for them.
func callsFor(s *experiments.Scenario, r Request) (calls []Call) {
	switch o := s.System(r.System).Options.(type) {
	case Calling:
		return o.CallsFor(s, r)
	case experiments.Passing: // it forwards requests unchanged
		for _, system := range o.Passes() {
			calls = append(calls, Call{Request: Request{system, r.Verb, r.Endpoint}})
		}
	}
	return calls
}

// Values for the argument optional of leadsTo and changes.
const skipOptional, followOptional = false, true

// leadsTo searches the call graph breadth first, including fallbacks, and reports whether it finds
// a call for which such is true. It follows optional calls only if optional is set.
func leadsTo(s *experiments.Scenario, calls []Call, optional bool, such func(Call) bool) bool {
	seen := make(map[Request]bool)
	for i := 0; i < len(calls); i++ {
		c := calls[i]
		excluded := c.Optional && !optional
		invalid := c.Verb == nil || s.System(c.System) == nil // the decoder calls this before it rejects wrong names
		if excluded || invalid {
			continue
		}
		if such(c) {
			return true
		}
		if backup, exists := c.toFallback(s); exists {
			calls = append(calls, backup)
		}
		if !seen[c.Request] {
			seen[c.Request], calls = true, append(calls, callsFor(s, c.Request)...)
		}
	}
	return false
}

// Changes tells whether a request can change data, at its system or behind it.
func Changes(s *experiments.Scenario, r Request) bool { return changes(s, r, followOptional) }

func changes(s *experiments.Scenario, r Request, optional bool) bool {
	// A kind without Verbs only forwards requests, and stores nothing.
	return leadsTo(s, []Call{{Request: r}}, optional, func(c Call) bool { return c.Verb.Mutates && s.System(c.System).Kind.Verbs != nil })
}

// fallbackFate returns the fate of a call that its fallback handled: Degraded if the call changes no
// data, Done if the fallback stores the write, and otherwise Lost.
func fallbackFate(s *experiments.Scenario, c Call) Fate {
	if !changes(s, c.Request, skipOptional) {
		return Degraded
	}
	if backup, exists := c.toFallback(s); exists && changes(s, backup.Request, skipOptional) {
		return Done
	}
	return Lost
}

func hasFallback(p *ask.Policies) bool { return p.Fallback || p.Backup != "" }

// IsDispensable reports whether a request can complete without call c.
func IsDispensable(s *experiments.Scenario, c Call) bool {
	if c.Optional {
		return true
	}
	fallsBack := c.Verb != nil && hasFallback(&c.Policies)
	return fallsBack && fallbackFate(s, c) != Lost
}

// CallsOf returns the types of call that a workload can make.
func CallsOf(l *experiments.Load) (calls []Call) {
	add := func(v *ask.Verb, e *ask.Endpoint, share float64) {
		if share > 0 {
			calls = append(calls, Call{Request: Request{l.Calls, v, e}, Policies: l.Policies})
		}
	}
	for _, share := range l.Asks { // the request mix, if the workload lists one
		add(share.Verb, share.Endpoint, share.Of)
	}
	for _, step := range l.Script {
		add(step.Verb, nil, 1)
	}
	if calls == nil {
		add(ask.Read, nil, l.Reads)
		add(ask.Write, nil, 1-l.Reads)
	}
	return calls
}

func defers(s *experiments.Scenario, c Call) bool {
	d, ok := s.System(c.System).Options.(Deferring)
	return c.Detached || ok && d.Defers(c.Verb)
}

// Defers reports whether some workload causes asynchronous work that is not optional.
func Defers(s *experiments.Scenario) bool {
	return slices.ContainsFunc(s.Loads, func(l experiments.Load) bool {
		return leadsTo(s, CallsOf(&l), skipOptional, func(c Call) bool { return defers(s, c) })
	})
}

// Differs reports whether fulfilled can differ from yield for a workload, even if no store loses a
// write.
func Differs(s *experiments.Scenario, load string) bool {
	l := s.Load(load)
	declines := func(c Call) bool { return traits.Of(s.System(c.System).Options).MayDecline }
	hides := func(c Call) bool { return defers(s, c) || hasFallback(&c.Policies) && fallbackFate(s, c) == Lost }
	// FulfilWithin is a deadline for a request's asynchronous work.
	return l.FulfilWithin > 0 || leadsTo(s, CallsOf(l), skipOptional, hides) || leadsTo(s, CallsOf(l), followOptional, declines)
}
