package primary

import (
	"cmp"
	"slices"
	"time"

	"nines/nodes"
	protocol "nines/nodes/replication/primary"
	"nines/sim"
	"nines/workloads/measure"
)

// term is one period of a machine as the primary, from its promotion until it steps down or crashes.
type term struct {
	machine nodes.ID
	idle    []measure.Window // in which it was paused, and from its end on

	challenges []sim.Time // when a failover away from it was seen to be under way
	erasures   []erasure  // of replicas that had data, until it was replaced

	// When another term took over. The times differ if this one has outlived a successor in a split brain.
	firstReplaced, replaced sim.Time
	successor               nodes.ID // its own machine if the run has ended first

	lastShared uint64   // the ID of the last write that its successor began with too; 0 is none
	dropped    []uint64 // the IDs of its writes after that one
}

// idleSince returns when the primary stopped running, if it is not running at a time.
func (t *term) idleSince(at sim.Time) (since sim.Time, isIdle bool) {
	for _, w := range slices.Backward(t.idle) {
		if w.From <= at {
			return w.From, at <= w.To
		}
	}
	return at, false
}

// runningTime returns how much of a period the primary was running.
func (t *term) runningTime(from, to sim.Time) time.Duration {
	length := max(0, to.Sub(from))
	for _, w := range t.idle {
		length -= max(0, min(to, w.To).Sub(max(from, w.From)))
	}
	return length
}

// openTerm is a term whose dropped writes are not final: it has not ended, or has no successor yet.
type openTerm struct {
	term
	member *protocol.Member // nil once the term has ended
	log    []uint64         // at its end; a former primary soon overwrites its own
	shared int              // how many of its writes its successor began with
}

func (t *openTerm) writes() []uint64 {
	if t.member == nil {
		return t.log
	}
	return t.member.Writes()
}

func (t *openTerm) isRunning() bool { return len(t.idle) == 0 || t.idle[len(t.idle)-1].To != sim.Never }

func (t *openTerm) halt(now sim.Time) {
	if t.isRunning() {
		t.idle = append(t.idle, measure.Window{From: now, To: sim.Never})
	}
}

func (t *openTerm) end(now sim.Time) {
	t.halt(now)
	t.log, t.member = t.writes(), nil
}

// replace records where the log of a successor forks from that of this term.
func (t *openTerm) replace(successor []uint64, now sim.Time) {
	own := t.writes()
	t.firstReplaced, t.replaced = cmp.Or(t.firstReplaced, now), now
	t.shared, t.lastShared = 0, 0
	for t.shared < min(len(own), len(successor)) && own[t.shared] == successor[t.shared] {
		t.lastShared = own[t.shared]
		t.shared++
	}
}

func (t *openTerm) closed() term {
	closed := t.term
	closed.dropped = slices.Clone(t.writes()[t.shared:])
	return closed
}

// termRecorder records which writes each change of the primary drops. It only observes.
//
// One term is the current one: of those that serve, the one promoted last. Every acknowledged write is
// in the log of the current term, or among the dropped writes of another.
type termRecorder struct {
	current *openTerm   // nil before the first promotion
	open    []*openTerm // in the order of promotion; more than one in a split brain
	closed  []term
}

func (r *termRecorder) promote(id nodes.ID, m *protocol.Member, now sim.Time) {
	t := &openTerm{term: term{machine: id, successor: id}, member: m}
	r.open = append(r.open, t)
	r.makeCurrent(t, now)
}

func (r *termRecorder) makeCurrent(t *openTerm, now sim.Time) {
	if r.current != nil {
		r.current.replace(t.writes(), now)
		r.current.successor = t.machine
	}
	r.current = t
}

// challenge notes that a failover away from the current primary is under way.
func (r *termRecorder) challenge(now sim.Time) {
	if r.current != nil && r.current.member != nil {
		r.current.challenges = append(r.current.challenges, now)
	}
}

// erase notes that a replica has lost its data.
func (r *termRecorder) erase(e erasure) {
	if r.current != nil {
		r.current.erasures = append(r.current.erasures, e)
	}
}

// watch follows the machines of primaries that crash, pause or resume.
func (r *termRecorder) watch(i nodes.Incident) {
	for _, t := range r.open {
		switch {
		case t.machine != i.Node.ID() || t.member == nil:
		case i.What == nodes.Crashed:
			t.end(i.At)
		case i.What == nodes.Paused:
			t.halt(i.At)
		case i.What == nodes.Resumed && !t.isRunning():
			t.idle[len(t.idle)-1].To = i.At
		}
	}
}

// update must be called whenever a primary has acted. One that steps down does so before it changes its log.
func (r *termRecorder) update(now sim.Time) {
	for _, t := range r.open {
		if t.member != nil && !t.member.Reigns() {
			t.end(now)
		}
	}
	if len(r.open) < 2 {
		return
	}
	for _, t := range slices.Backward(r.open) {
		if t.isRunning() && t == r.current {
			break
		}
		if t.isRunning() && t.member.Leader() {
			r.makeCurrent(t, now)
			break
		}
	}
	r.open = slices.DeleteFunc(r.open, func(t *openTerm) bool {
		isFinal := t.member == nil && t != r.current
		if isFinal {
			r.closed = append(r.closed, t.closed())
		}
		return isFinal
	})
}

// all returns the terms as if the run ended now, with the log of a survivor, which may be nil. It changes
// nothing, so the run can go on.
func (r *termRecorder) all(survivor *protocol.Member, now sim.Time) []term {
	terms := slices.Clone(r.closed)
	for _, open := range r.open {
		if open == r.current && open.member != nil && open.member == survivor {
			continue
		}
		t := *open
		t.idle = slices.Clone(t.idle)
		t.end(now)
		if open == r.current {
			var surviving []uint64
			if survivor != nil {
				surviving = survivor.Writes()
			}
			t.replace(surviving, now)
		}
		terms = append(terms, t.closed())
	}
	return terms
}
