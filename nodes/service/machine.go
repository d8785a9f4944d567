package service

import (
	"fmt"
	"slices"
	"time"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/operations/metrics"
	"nines/nodes/resilience/bulkhead"
	"nines/nodes/routing/balancer"
	"nines/sim"
	"nines/sim/dist"
)

// Machine is the behaviour of one incarnation of a machine. It implements
// nodes.Protocol.
type Machine struct {
	options   Options
	env       *nodes.Env
	ledger    *Ledger
	station   *ask.Gate
	callers   []*ask.Caller // all of them
	handlers  []handler
	draw      func(purpose string) sim.Stream
	free      *visit
	spare     int           // how many are free
	response  nodes.Message // the last one
	sample    metrics.Sample
	present   int64      // requests
	calling   int64      // those of them that have given their core back, and hold no thread
	buffered  int64      // requests of slow clients that are not present yet
	admission *admission // nil: it lets all in

	// meters tells that the turn of a request is not the time for which it keeps a core busy: there
	// is work after the calls, or a quota.
	meters bool
}

// New returns a machine. It panics on options that Validate refuses.
func New(o Options) *Machine {
	if err := o.Validate(); err != nil {
		panic("service: " + err.Error())
	}
	if o.Injected == nil {
		o.Injected = new(Injection)
	}
	return &Machine{options: o, ledger: o.Ledger, draw: o.Draw}
}

// Start opens the machine for requests.
func (m *Machine) Start(env *nodes.Env) {
	m.env = env
	if m.draw == nil {
		m.draw = env.Draw
	}
	m.station = ask.NewGate(env, m.options.station())
	m.admission = newAdmission(m)
	m.prepare()
	m.meters = m.options.Threads == 0 && (m.options.Fraction > 0 || slices.ContainsFunc(m.handlers, func(h handler) bool { return h.After != nil }))
}

// Crashed closes what the ledger has open of this incarnation.
func (m *Machine) Crashed() {
	m.ledger.crashed(m.env.ID())
	for _, c := range m.callers {
		c.Crashed()
	}
}

// Idle tells whether the machine has answered every request that it got.
func (m *Machine) Idle() bool { return m.present+m.buffered == 0 }

// Receive takes a request, a health check or a scrape.
func (m *Machine) Receive(env *nodes.Env, from nodes.ID, message nodes.Message) {
	switch r := message.(type) {
	case ask.Request:
		if r.Sending > 0 && (m.options.Overload.Buffer || m.options.Threads == 0) {
			m.buffer(env.Request(), r)
		} else {
			m.enter(m.visit(env.Request(), r))
		}
	case balancer.Probe:
		m.station.Enter(&probe{m, env.Request()})
	case metrics.Scrape:
		env.Reply(m.sample)
	default:
		panic(fmt.Sprintf("service: unknown message %T from %d", message, from))
	}
}

// enter lets a request wait for its turn, unless a limit turns it away.
func (m *Machine) enter(v *visit) {
	if m.options.HangUp != Ignore && !v.watch() {
		return
	}
	if m.admission == nil || v.asked.Sending > 0 || m.admission.admits(v) {
		m.station.Enter(v)
	}
}

// KeptCauses names the causes of the requests and calls that wait in a queue.
func (m *Machine) KeptCauses(keep func(sim.Cause)) {
	if m.station == nil {
		return
	}
	m.station.KeptCauses(keep)
	for _, c := range m.callers {
		c.KeptCauses(keep)
	}
}

// probe is a health check. It waits for a thread or core as requests do, and then
// takes no time: a machine that is too busy answers late, or not at all.
type probe struct {
	machine *Machine
	request nodes.Request
}

// Entered hears from the station, and says so.
func (p *probe) Entered(verdict bulkhead.Verdict) {
	admitted := verdict == bulkhead.Admitted
	if admitted && p.machine.options.Needs != nil {
		p.machine.checkDeeply(p.request)
	} else {
		p.request.Reply(p.machine.env, balancer.Condition{Serving: admitted})
	}
	if admitted {
		p.machine.station.Leave()
	}
}

// visit is a request on the machine.
type visit struct {
	machine  *Machine
	next     *visit // of the free ones
	request  nodes.Request
	asked    ask.Operation
	handler  *handler
	made     []int64    // how often each dependency before at was called
	answer   ask.Answer // of the dependency that answers
	came     sim.Time   // by the monotonic clock
	deadline sim.Time   // of the sender, by the same
	record   int        // in the ledger
	holds    bool       // a thread or a core
	calling  bool       // see Machine.calling
	declined bool       // by a dependency
	at       int        // the dependency whose turn is next
	open     int        // calls under way
	outcome  Outcome    // so far
	lot      float64    // see isRoutedTo
	lots     []float64  // see lotOf
	work     func()     // the method worked, bound once

	parts  ask.Parts // of the answer
	met    int64     // requests in progress when it had passed the door; 0: it has not
	passed sim.Time  // when that was

	exchange *nodes.Exchange // nil: hang-ups are ignored
	job      nodes.Job       // that a hang-up stops
	busy     time.Duration   // see Machine.meters
}

// visit returns the visit of a request that has just come.
func (m *Machine) visit(request nodes.Request, r ask.Request) *visit {
	v := m.free
	if v == nil {
		v = &visit{machine: m}
		v.work = v.worked
	} else {
		m.free, v.next, m.spare = v.next, nil, m.spare-1
	}
	v.asked = r.Operation // by itself, or it would be copied twice
	v.answer = ask.Answer{}
	v.request, v.deadline = request, sim.Never
	v.holds, v.declined, v.at, v.open, v.outcome = false, false, 0, 0, Answered
	m.present++
	if v.came = m.env.Monotonic(); r.Remaining > 0 {
		v.deadline = v.came.Add(r.Remaining)
	}
	route := m.route(r.Endpoint)
	v.handler, v.made, v.lots = &m.handlers[route], v.made[:0], v.lots[:0]
	v.parts, v.met = ask.Parts{}, 0
	if v.asked.Priority == 0 {
		v.asked.Priority = v.handler.Priority
	}
	v.record = m.ledger.arrived(m.env.ID(), route)
	m.ledger.report(m.env.ID(), r.ID, nil)
	return v
}

// Entered hears from the station: the visit's turn has come, or never will.
func (v *visit) Entered(verdict bulkhead.Verdict) {
	m := v.machine
	switch {
	case verdict == bulkhead.Refused:
		v.end(Rejected)
	case verdict == bulkhead.Shed:
		v.end(Shed)
	case m.options.Cancel && v.asked.Background == 0 && m.env.Monotonic() >= v.deadline, v.exchange.HungUp():
		v.holds = true
		v.end(Expired)
	default:
		v.holds = true
		m.ledger.began(v.record)
		if m.admission != nil {
			m.admission.began(v)
		}
		if v.asked.Sending > 0 {
			v.read()
		} else {
			v.begin()
		}
	}
}

// begin works for the service time.
func (v *visit) begin() {
	m := v.machine
	if m.injects(true) {
		v.end(Failed)
		return
	}
	if v.handler.Service == nil {
		v.worked()
		return
	}
	draws := m.draw("service")
	v.compute(dist.Delay(v.handler.Service, &draws), v.work)
}

// worked goes on to the calls, or fails. Without threads the core is free now.
func (v *visit) worked() {
	m := v.machine
	if v.calling = m.options.Threads == 0; v.calling {
		m.calling++
		v.release()
	}
	if v.handler.Errors > 0 {
		if draws := m.draw("error"); draws.Float64() < v.handler.Errors {
			v.end(Failed)
			return
		}
	}
	if m.injects(false) {
		v.end(Failed)
		return
	}
	v.proceed()
}

// injects draws whether a fault fails a request.
func (m *Machine) injects(before bool) bool {
	return m.options.Injected.Errors != nil && m.drawInjected(before)
}

func (m *Machine) drawInjected(before bool) bool {
	share := m.options.Injected.Errors(m.env.ID(), before)
	if share == 0 {
		return false
	}
	draws := m.env.Draw("injected error")
	return draws.Float64() < share
}

// finish does the work after the calls, and answers.
func (v *visit) finish() {
	draws := v.machine.draw("service after the calls")
	v.compute(dist.Delay(v.handler.After, &draws), func() { v.end(v.outcome) })
}

// end answers the request and forgets it.
func (v *visit) end(outcome Outcome) {
	m := v.machine
	if m.meters {
		m.ledger.worked(v.record, v.busy)
		v.busy = 0
	}
	m.ledger.left(v.record, outcome)
	if m.present--; v.calling {
		m.calling, v.calling = m.calling-1, false
	}
	told := outcome
	if outcome == Limited && m.admission.RateLimit.Faulty {
		told = Rejected
	}
	m.sample.Observe(m.env.Monotonic().Sub(v.came), told.faulty())
	if outcome >= Rejected {
		m.env.Tell(outcome.event(), 1)
	}
	if m.admission != nil {
		m.admission.left(v, outcome)
	}
	if v.request.Called() {
		response := m.message(Response{told, v.answer.Degraded || v.unasked(), v.answer.Mismatch, v.answer.Result, v.answer.List, v.declined, v.parts.Harvest()})
		m.ledger.report(m.env.ID(), v.asked.ID, response)
		v.request.Reply(m.env, response)
	}
	v.release()
	v.request = nodes.Request{}
	if m.spare < spareMax {
		v.next, m.free, m.spare = m.free, v, m.spare+1
	}
}

// spareMax bounds the free visits, or those of an outage would stay for the rest of a long run.
const spareMax = 32

// message saves an allocation if a response is like the one before. Messages do not change.
func (m *Machine) message(r Response) nodes.Message {
	last, ok := m.response.(Response)
	same := ok && r.Result == last.Result && r.Outcome == last.Outcome && r.List == nil && last.List == nil &&
		r.StandIn == last.StandIn && r.Mismatch == last.Mismatch && r.Declined == last.Declined && r.Harvest == last.Harvest
	if !same {
		m.response = r
	}
	return m.response
}

// release gives back what the visit holds: somebody else has a turn.
func (v *visit) release() {
	if v.holds {
		v.holds = false
		v.machine.ledger.freed(v.record)
		v.machine.station.Leave()
	}
}
