package fates

import (
	"cmp"
	"slices"

	"nines/experiments"
	"nines/nodes/ask"
	"nines/sim"
)

// The fate of an operation is its outcome including asynchronous work, ordered from Done (best) to
// Lost (worst). A holder is a system, such as a queue, that accepts a job and processes it after
// responding. A part is a call whose outcome the response to the user does not show. A detached call
// is one that its caller does not wait for. A gathering run is a long run that aggregates its measures
// as it goes, instead of keeping every operation; World.Gathering is nil in any other run.

// Work tracks each operation of a run to its final outcome. An operation's work is a tree: its
// calls may leave jobs at Holders, whose own calls may leave further jobs. All IDs in that tree lie
// between the operation's ID and the next operation's, which is World.Spacing higher. So any ID
// maps to its operation by arithmetic; see place.
type Work struct {
	world      *experiments.World // nil once the run is over
	scenario   *experiments.Scenario
	spacing    uint64
	loads      []loadWork
	holders    []*holder
	shortfalls map[job][]Shortfall // see Shortfalls

	// Free lists, to avoid allocations.
	sparePage  *page
	spareParts *part
}

// loadWork stores the operations of one workload in pages, so that a gathering run can free those
// that it has counted.
type loadWork struct {
	pages  []*page // nil where a page has been freed
	count  int     // operations begun
	live   []int   // indexes of the pages that gather has yet to count
	stored []int   // pages postponed to the end of the run, because a Stored result may still be lost
	kept   []Fate  // the fate of each counted operation, if KeepFates was called
}

const pageSize = 256

type page struct {
	operations [pageSize]operation
	counted    int // how many leading operations gather has counted
}

// operation is one request of a workload, with linked lists of the parts and jobs that it caused.
type operation struct {
	Invocation
	ended sim.Time
	parts *part
	jobs  *heldJob
	fate  Fate // according to the response alone, until Close writes the final fate
	final bool // its parts have been released, and it takes no more
	// needsParts prevents the early release of parts. It is set for a job, which can still be lost, and
	// for an optional call, which determines whether a lost write matters.
	needsParts bool
}

// Invocation holds the attributes by which measures filter operations.
type Invocation struct {
	At       sim.Time
	Verb     *ask.Verb
	Endpoint *ask.Endpoint
}

// holder is a system that does asynchronous work after it responds, such as a queue.
type holder struct {
	Deferring
	system   string
	number   uint32 // its ask.Origin.Holder; always above workloadHolder
	instance Holder // nil before the first use, and once the run is over
	indexed  int    // how many of its jobs have been linked to their operations
}

// heldJob is an element of an operation's list of jobs. number is the job's index at its Holder.
type heldJob struct {
	job
	next   *heldJob
	number int
}

// Follow makes every run of s track its operations with a Work, even if no measure needs that.
func Follow(s *experiments.Scenario) { s.NewFollower = NewWork }

// WorkOf returns the work of a world whose scenario was given to Follow.
func WorkOf(w *experiments.World) *Work { return w.Follower().(*Work) }

// NewWork returns a Work as the Follower of a run: the observer that the simulation notifies of every
// call.
func NewWork(world *experiments.World) experiments.Follower {
	s := world.Scenario
	w := &Work{world: world, scenario: s, spacing: world.Spacing(), shortfalls: make(map[job][]Shortfall), loads: make([]loadWork, len(s.Loads))}
	for _, p := range s.Systems {
		if d, ok := p.Options.(Deferring); ok {
			w.holders = append(w.holders, &holder{Deferring: d, system: p.Name, number: uint32(workloadHolder + 1 + len(w.holders))})
		}
	}
	return w
}

// NewWorkIfHidden is NewWork if a successful response can hide incomplete work. Otherwise it
// returns nil, which saves the cost of tracking.
func NewWorkIfHidden(world *experiments.World) experiments.Follower {
	if s := world.Scenario; slices.ContainsFunc(s.Loads, func(l experiments.Load) bool { return Differs(s, l.Name) }) {
		return NewWork(world)
	}
	return nil
}

func (w *Work) now() sim.Time { return w.world.Engine.Now() }

func (w *Work) holderOf(system string) *holder {
	for _, h := range w.holders {
		if h.system == system {
			return h
		}
	}
	return nil
}

// place maps an ID to the index of its workload and of its operation in that workload. Workloads
// take blocks of IDs in turn.
func (w *Work) place(id ask.ID) (load int, n uint64) {
	serial, loads := uint64(id.Operation()-1), uint64(len(w.loads)) // Operation strips the attempt number
	if w.spacing > 1 {                                              // hot path: avoid the division if possible
		serial /= w.spacing
	}
	if loads == 1 {
		return 0, serial
	}
	return int(serial % loads), serial / loads
}

// find returns the operation whose tree contains id, or nil if there is none or it has been freed.
func (w *Work) find(id ask.ID) *operation {
	if len(w.loads) == 0 {
		return nil
	}
	load, n := w.place(id)
	if l := &w.loads[load]; n < uint64(l.count) && l.pages[n/pageSize] != nil {
		return l.at(int(n))
	}
	return nil
}

func (l *loadWork) at(n int) *operation { return &l.pages[n/pageSize].operations[n%pageSize] }

// begin records a new operation. Whenever it starts a page, it first frees what it can of older
// ones.
func (w *Work) begin(o *ask.Operation) {
	load, _ := w.place(o.ID)
	l := &w.loads[load]
	if l.count%pageSize == 0 {
		w.gather(load, duringRun) // a gathering run counts and frees finished pages
		// The page before the last one has had time to end.
		for n := max(0, l.count-2*pageSize); n < l.count-pageSize && w.world.Gathering() == nil; n++ {
			w.finish(load, n)
		}
		if w.sparePage == nil {
			w.sparePage = new(page)
		}
		l.live = append(l.live, len(l.pages))
		l.pages = append(l.pages, w.sparePage)
		w.sparePage = nil
	}
	*l.at(l.count) = operation{Invocation: Invocation{w.now(), o.Verb, o.Endpoint}, fate: Waiting, ended: sim.Never}
	l.count++
}

// finish releases the parts of an operation whose fate is Done and can no longer change. This only
// saves memory.
func (w *Work) finish(load, n int) {
	op := w.loads[load].at(n)
	if op.parts == nil || op.needsParts {
		return
	}
	for p := op.parts; p != nil; p = p.next {
		if p.inFlight > 0 {
			return
		}
	}
	if r := w.Of(load, n); r.Fate == Done {
		op.ended = r.At
		w.release(op)
	}
}

// index links the jobs that h has accepted since the last call to their operations.
func (w *Work) index(h *holder) {
	if h.instance == nil {
		h.instance = w.world.System(h.system).(Holder)
	}
	for jobs := h.instance.Jobs(); h.indexed < jobs; h.indexed++ {
		id := h.instance.Job(h.indexed).Operation()
		if op := w.find(id); op != nil {
			op.jobs = &heldJob{job{h.number, id}, op.jobs, h.indexed}
		}
	}
}

// Count returns how many operations a workload has begun.
func (w *Work) Count(load int) int { return w.loads[load].count }

// Began returns when the n-th operation of a workload began. Like Of, it is not for a gathering run.
func (w *Work) Began(load, n int) sim.Time { return w.loads[load].at(n).At }

// Of returns the current fate of the n-th operation of a workload. Even Lost can change, if a new
// leader turns out to have the job. Once the run is over, results name no system. Callers outside
// this package must not use it in a gathering run, which frees operations.
func (w *Work) Of(load, n int) Result {
	op := w.loads[load].at(n)
	r := Result{Fate: op.fate, At: op.ended}
	limit := w.scenario.Loads[load].FulfilWithin // the deadline for all its work; 0: none
	responseDecides := op.parts == nil && limit == 0
	if w.world == nil || responseDecides {
		return r
	}
	id := ask.ID((uint64(n)*uint64(len(w.loads))+uint64(load))*w.spacing + 1)
	r = w.withParts(op, job{workloadHolder, id}, r) // the root of the tree, which the workload itself holds
	canBeLate := limit > 0 && (r.Fate.Fulfilled() || r.Fate == Waiting)
	if canBeLate && min(r.At, w.now()).Sub(op.At) > limit {
		r.Fate = Late
	}
	return r
}

// withParts combines r, the result of a job itself, with the results of the calls made for it.
// These count only once the job has succeeded, because until then a retry may repeat them. An
// optional call can at worst degrade the job.
func (w *Work) withParts(op *operation, of job, r Result) Result {
	if !r.Fate.Fulfilled() {
		return r
	}
	for p := op.parts; p != nil; p = p.next {
		if p.parent != of {
			continue
		}
		if result := w.partResult(op, p); p.optional {
			r.Fate = max(r.Fate, min(result.Fate, Degraded))
		} else {
			r = r.And(result) // the worse of the two
		}
	}
	return r
}

// partResult returns the result of a call's best attempt, including the job that it left at the callee.
// A detached call in flight is Waiting, or Lost if its caller has crashed.
func (w *Work) partResult(op *operation, p *part) Result {
	c, end := p.caller, p.latest
	switch {
	case p.inFlight > 0 && c.crashed == sim.Never:
		end = ending{at: sim.Never, fate: Waiting, known: true}
	case p.inFlight > 0:
		end = ending{at: c.crashed, fate: Lost, known: true}
	}
	end = p.earlier.or(end) // the better of the earlier attempts and the latest
	r := Result{Fate: end.fate, At: end.at}
	if c.callee != nil && p.jobAccepted { // callee is nil unless the called system is a holder
		r = r.And(w.jobResult(op, c.callee, p.id, end.at))
	} else if c.callee != nil && r.Fate == Lost { // only the acknowledgement may have been lost
		if held := w.jobResult(op, c.callee, p.id, end.at); held.Fate.Fulfilled() {
			r = held
		}
	}
	if r.Fate != Done {
		r.System = cmp.Or(r.System, c.to)
	}
	return r
}

// jobResult returns the best fate among the jobs that the attempts of a call left at h. If there is
// none, the work counts as lost at the time it was acknowledged.
func (w *Work) jobResult(op *operation, h *holder, id ask.ID, confirmed sim.Time) Result {
	w.index(h)
	wanted, r := job{h.number, id}, Result{Fate: Lost, At: sim.Never}
	for held := op.jobs; held != nil; held = held.next {
		if held.job == wanted {
			r = r.or(h.instance.Fate(held.number))
		}
	}
	if r.Fate == Lost && r.At == sim.Never { // it has never arrived
		r.At = confirmed
	}
	return w.withParts(op, wanted, r)
}

// Close stores each operation's final fate and drops the references to the simulation. It is
// idempotent.
func (w *Work) Close() {
	if w.world == nil {
		return
	}
	for load := range w.loads {
		w.gather(load, afterRun)
		for l, n := &w.loads[load], 0; w.world.Gathering() == nil && n < l.count; n++ {
			r := w.Of(load, n)
			w.noteShortfalls(l.at(n), r) // calls of its jobs that went wrong without their holders knowing
			l.at(n).fate, l.at(n).ended = r.Fate, r.At
		}
	}
	for _, h := range w.holders {
		h.instance = nil
	}
	w.world = nil
}
