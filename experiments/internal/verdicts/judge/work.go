package judge

import (
	"cmp"
	"slices"

	"nines/experiments"
	"nines/nodes/ask"
	"nines/sim"
)

// Work follows the operations of the loads of one run to their ends. The work of an operation is
// a tree: its calls may leave jobs at Holders, whose calls may leave further jobs. All identities in
// that tree lie between the operation's own and the next one, which is World.Spacing away.
type Work struct {
	world    *experiments.World // nil once the run is over
	scenario *experiments.Scenario
	spacing  uint64
	loads    []loadWork
	holders  []*holder
	harmed   map[job][]Shortfall // see Shortfalls

	// What has been released is used again.
	sparePage  *page
	spareParts *part
}

// loadWork has the operations of a load in pages, so that a long run can drop those it has counted.
type loadWork struct {
	pages  []*page
	count  int
	live   []int  // the numbers of the pages that a long run has not dropped
	stored []int  // and of those that it looks at only when it is over, because a result in them is Stored
	kept   []Fate // of all that a long run has counted, if KeepFates was called
}

const pageSize = 256

type page struct {
	operations [pageSize]operation
	counted    int
}

// operation is what a load has asked for.
type operation struct {
	Invocation
	ended sim.Time
	parts *part
	jobs  *heldJob
	fate  Fate // by its answer
	final bool // its parts have been released, and it takes no more
	// needsParts is set by a job, which can still be lost, and by an optional part, which tells
	// whether a lost write matters.
	needsParts bool
}

// Invocation is what measures choose operations by.
type Invocation struct {
	At       sim.Time
	Verb     *ask.Verb
	Endpoint *ask.Endpoint
}

// holder is a system with Deferring options.
type holder struct {
	Deferring
	system   string
	number   uint32
	instance Holder // nil before the first question, and once the run is over
	indexed  int    // so many of its jobs are known to their operations
}

type heldJob struct {
	job
	next   *heldJob
	number int
}

// Follow has the worlds of a scenario follow their work, whatever is measured.
func Follow(s *experiments.Scenario) { s.NewFollower = NewWork }

// WorkOf returns the work of a world whose scenario was given to Follow.
func WorkOf(w *experiments.World) *Work { return w.Follower().(*Work) }

// NewWork makes the follower of a run.
func NewWork(world *experiments.World) experiments.Follower {
	s := world.Scenario
	w := &Work{world: world, scenario: s, spacing: world.Spacing(), harmed: make(map[job][]Shortfall), loads: make([]loadWork, len(s.Loads))}
	for _, p := range s.Systems {
		if d, ok := p.Options.(Deferring); ok {
			w.holders = append(w.holders, &holder{Deferring: d, system: p.Name, number: uint32(ofLoads + 1 + len(w.holders))})
		}
	}
	return w
}

// NewWorkIfHidden is NewWork if an answer can hide unfinished work, and otherwise nil.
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

// place returns the load of an identity, and the number of its operation there.
func (w *Work) place(id ask.ID) (load int, n uint64) {
	serial, loads := uint64(id.Operation()-1), uint64(len(w.loads))
	if w.spacing > 1 { // each call comes here, and a division costs more than all the rest
		serial /= w.spacing
	}
	if loads == 1 {
		return 0, serial
	}
	return int(serial % loads), serial / loads
}

// find returns the operation for which something with an identity is done, or nil.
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

func (w *Work) begin(o *ask.Operation) {
	load, _ := w.place(o.ID)
	l := &w.loads[load]
	if l.count%pageSize == 0 {
		w.gather(load, false)
		// The page before the last one has had time to end.
		for n := max(0, l.count-2*pageSize); n < l.count-pageSize && w.world.Gathering() == nil; n++ {
			w.finish(load, n)
		}
		if w.sparePage == nil {
			w.sparePage = new(page)
		}
		l.live, l.pages, w.sparePage = append(l.live, len(l.pages)), append(l.pages, w.sparePage), nil
	}
	*l.at(l.count) = operation{Invocation: Invocation{w.now(), o.Verb, o.Endpoint}, fate: Waiting, ended: sim.Never}
	l.count++
}

// finish releases the parts of an operation that is done for good, which only saves memory.
func (w *Work) finish(load, n int) {
	op := w.loads[load].at(n)
	if op.parts == nil || op.needsParts {
		return
	}
	for p := op.parts; p != nil; p = p.next {
		if p.open > 0 {
			return
		}
	}
	if r := w.Of(load, n); r.Fate == Done {
		op.ended = r.At
		w.release(op)
	}
}

// index gives the new jobs of a holder to their operations.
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

// Of returns the present fate of an operation, by the number of its load and its place in that
// load's journal. A Lost job comes back if a new leader has it. Once the run is over, results
// name no system. A run that gathers its measures cannot be asked.
func (w *Work) Of(load, n int) Result {
	op := w.loads[load].at(n)
	r := Result{Fate: op.fate, At: op.ended}
	limit := w.scenario.Loads[load].FulfilWithin
	if w.world == nil || op.parts == nil && limit == 0 {
		return r
	}
	id := ask.ID((uint64(n)*uint64(len(w.loads))+uint64(load))*w.spacing + 1)
	r = w.withParts(op, job{ofLoads, id}, r)
	counts := r.Fate.Fulfilled() || r.Fate == Waiting
	if limit > 0 && counts && min(r.At, w.now()).Sub(op.At) > limit {
		r.Fate = Late
	}
	return r
}

// withParts adds what became of the calls for a job. They count only once the job itself has
// succeeded, because until then another attempt may make them again.
func (w *Work) withParts(op *operation, of job, r Result) Result {
	if !r.Fate.Fulfilled() {
		return r
	}
	for p := op.parts; p != nil; p = p.next {
		if p.parent != of {
			continue
		}
		if result := w.ofPart(op, p); p.optional {
			r.Fate = max(r.Fate, min(result.Fate, Degraded))
		} else {
			r = r.And(result)
		}
	}
	return r
}

func (w *Work) ofPart(op *operation, p *part) Result {
	c, end := p.caller, p.latest
	switch {
	case p.open > 0 && c.crashed == sim.Never:
		end = ending{sim.Never, Waiting, true}
	case p.open > 0:
		end = ending{c.crashed, Lost, true}
	}
	end = p.earlier.or(end)
	r := Result{Fate: end.fate, At: end.at}
	if c.callee != nil && p.handed {
		r = r.And(w.ofJob(op, c.callee, p.id, end.at))
	} else if c.callee != nil && r.Fate == Lost { // only the confirmation may have been lost
		if held := w.ofJob(op, c.callee, p.id, end.at); held.Fate.Fulfilled() {
			r = held
		}
	}
	if r.Fate != Done {
		r.System = cmp.Or(r.System, c.to)
	}
	return r
}

// ofJob returns the fate of the jobs that the attempts of a call have left.
func (w *Work) ofJob(op *operation, h *holder, id ask.ID, confirmed sim.Time) Result {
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

// Close writes the last fates into the operations.
func (w *Work) Close() {
	if w.world == nil {
		return
	}
	for load := range w.loads {
		w.gather(load, true)
		for l, n := &w.loads[load], 0; w.world.Gathering() == nil && n < l.count; n++ {
			r := w.Of(load, n)
			w.noteHarm(l.at(n), r)
			l.at(n).fate, l.at(n).ended = r.Fate, r.At
		}
	}
	for _, h := range w.holders {
		h.instance = nil
	}
	w.world = nil
}
