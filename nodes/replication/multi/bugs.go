package multi

import "slices"

// Bug is a well-known mistake, made on purpose so that a check can be seen to catch it.
type Bug uint8

// The bugs.
const (
	NoBug          Bug = iota
	OldIdentity        // a counter's actor is the machine, even after it lost its disk
	TiesByArrival      // of two versions with the same time, the first to arrive wins
	ServerVectors      // a put replaces all earlier puts at its primary
	NoDots             // siblings share one vector, so a put replaces all or none
	ClientVectors      // the actor is the client, which reuses a dot after a stale get
	PrunedVectors      // a context keeps only one entry
	MergeBySum         // counters are added up
	OneVector          // a decrement lowers the entry for increments
	RemoveUnseen       // a remove takes the tags that the receiver has
	BareOperations     // operations are sent once and applied as they arrive
)

// Fits tells whether the bug can occur with a type of data.
func (b Bug) Fits(d Data) bool {
	switch b {
	case OldIdentity, MergeBySum:
		return d.Counts()
	case TiesByArrival:
		return d == LWW
	case ServerVectors, NoDots, ClientVectors, PrunedVectors:
		return d == Siblings
	case OneVector:
		return d == PNCounter
	case RemoveUnseen:
		return d == ORSet
	case BareOperations:
		return d.Counts() || d == ORSet
	}
	return true
}

// accept spoils an update of a state.
func (b Bug) accept(s State, u update, machine, client uint64) update {
	switch seen := u.context.replaced; {
	case b == OldIdentity:
		u.Actor = machine
	case b == ServerVectors:
		u.context.replaced = seen.merge(vector{{u.Actor, u.N - 1}})
	case b == NoDots && !slices.Equal(seen, seen.merge(s.context().replaced)):
		u.context.replaced = nil
	case b == ClientVectors:
		u.Dot = Dot{client, seen.at(client) + 1}
	case b == PrunedVectors:
		u.context.replaced = seen[:min(1, len(seen))]
	}
	return u
}

// send spoils the delta of an update on its way out.
func (b Bug) send(d State, u update) State {
	switch b {
	case OneVector:
		d.up, d.down = vector{{u.Actor, d.Total()}}, nil
	case BareOperations:
		d.Updates = Updates{{u.id, u.id.N}}
		if up, down := u.steps(); len(d.up)+len(d.down) > 0 {
			d.up, d.down = vector{}.only(u.Actor, up), vector{}.only(u.Actor, down)
		}
	}
	return d
}

// receive spoils a delta that arrives for a state.
func (b Bug) receive(s, d State) State {
	switch {
	case b == MergeBySum, b == BareOperations:
		d.up, d.down = added(s.up, d.up), added(s.down, d.down)
	case b == RemoveUnseen && len(d.Versions) == 0:
		d.replaced = d.replaced.merge(s.context().replaced)
	case b == TiesByArrival && len(s.Versions) > 0 && len(d.Versions) > 0 && s.Versions[0].Time == d.Versions[0].Time:
		d.Versions = nil
	}
	return d
}

// merged spoils the result of a merge.
func (b Bug) merged(s State) State {
	if b == BareOperations {
		s.replaced = nil // it relies on causal delivery instead
	}
	return s
}

func added(have, more vector) (sums vector) {
	for _, d := range more {
		sums = append(sums, have.only(d.Actor, d.N)...)
	}
	return sums
}
