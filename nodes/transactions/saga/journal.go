package saga

import (
	"nines/nodes/ask"
	"nines/sim"
)

// Journal is what has become of the orders of an orchestrator in all its incarnations, in true time.
type Journal struct {
	Orders []*Order        // in order of their beginnings
	Now    func() sim.Time // the true time

	// Changed is told when an order has begun, or has reached another phase. It may be nil, and must
	// not act on the world.
	Changed func(*Order)

	byID     map[ask.ID]*Order
	versions map[orderIncarnation]uint64 // how many records of each were applied
}

type orderIncarnation struct {
	id          ask.ID
	incarnation uint64
}

// Order is one of them. If the orchestrator has forgotten it and is asked again, it begins anew.
type Order struct {
	ID       ask.ID
	Key      uint64
	Phase    Phase
	Declined bool // by a step
	Began    sim.Time
	Ended    sim.Time // it was Completed or Undone; sim.Never: it is not
	Events   []Event
}

// Event is something that has happened to an order.
type Event struct {
	At    sim.Time
	What  What
	Phase Phase // that it has Reached
	Call  *Call // that was Asked or Answered

	Outcome  ask.Outcome
	Declined bool
	Strays   bool // an attempt without an answer may have taken effect, or may still
	Reason   string
}

// What is the sort of an event.
type What uint8

const (
	Reached What = iota
	Asked
	Answered
	TakenOver
)

// Order returns the order that an operation has begun; nil if there is none.
func (j *Journal) Order(id ask.ID) *Order { return j.byID[id.Operation()] }

// reached notes a change of phase, unless another member or incarnation has applied its record before.
func (j *Journal) reached(s *order) {
	if j == nil || j.versions[orderIncarnation{s.id, s.incarnation}] >= s.version {
		return
	}
	if j.byID == nil {
		j.byID, j.versions = make(map[ask.ID]*Order), make(map[orderIncarnation]uint64)
	}
	j.versions[orderIncarnation{s.id, s.incarnation}] = s.version
	o := j.byID[s.id]
	if o == nil {
		o = &Order{ID: s.id, Key: s.key, Began: j.Now()}
		j.byID[s.id], j.Orders = o, append(j.Orders, o)
	}
	if s.version > 1 && o.Phase == s.phase {
		return
	}
	if o.Phase, o.Declined, o.Ended = s.phase, s.declined, sim.Never; s.phase >= Completed {
		o.Ended = j.Now()
	}
	j.note(s, Event{What: Reached, Phase: s.phase})
	if j.Changed != nil {
		j.Changed(o)
	}
}

func (j *Journal) note(s *order, e Event) {
	if j != nil {
		o := j.byID[s.id]
		e.At = j.Now()
		o.Events = append(o.Events, e)
	}
}
