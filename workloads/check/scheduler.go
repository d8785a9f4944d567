package check

import (
	"cmp"
	"slices"

	"nines/nodes/ask"
	"nines/workloads/history"
)

// scheduler searches for a sequential order of reads, and of writes of unique values.
//
// Each read names its write, so only the order of the writes of each key is open. The scheduler
// guesses that they took effect in the order of their answers, and appends one operation after
// another to an order. Before an operation, it places all that this one must wait for. If the
// waits form a cycle, one of the guesses on the cycle was wrong. It then assumes the opposite of that
// guess, and if that fails the guess itself. A cycle without a guess refutes the assumptions on it.
// This is the DPLL procedure with backjumping, on the pairs of writes that matter.
type scheduler struct {
	nodes   []*node // by the time of their answers
	current []*node // by key: the last write that was placed
	order   []*node // every read in it returns the last write before it
	next    int     // nodes[:next] are placed
	path    []wait  // from nodes[next] to the operation that is being placed

	assumed      map[writePair]int // by the depth of the search at which it was assumed
	steps, limit int64
}

// node is an answered read, a write that took effect, or the initial value of a key.
type node struct {
	*history.Op
	key, number int     // places in scheduler.current and scheduler.nodes
	session     []*node // what its client completed just before
	source      *node   // of a read: the write of its value
	readers     []*node // of a write
	follows     []*node // of a write: those that are assumed to come before it

	state    nodeState
	position int   // in scheduler.order if it is placed, and in scheduler.path if it waits
	replaced *node // of a placed write: the current write before it
}

type nodeState uint8

const (
	untried nodeState = iota
	waiting
	placed
	withdrawn // to try it again costs a step
)

// writePair says that one write of a key comes before another.
type writePair struct{ first, second *node }

// wait says that an operation cannot be placed before another.
type wait struct {
	waiter, awaited *node
	cause           waitCause
}

type waitCause uint8

const (
	forSession    waitCause = iota // its client sent the other one first
	forValue                       // a read waits for its write
	forReader                      // a write waits for a read of the value that it replaces
	forAssumption                  // a write waits for another, by assumption
)

// premise returns the order of two writes on which the wait rests, if there is one.
func (w wait) premise() (pair writePair, rests bool) {
	switch w.cause {
	case forAssumption:
		return writePair{w.awaited, w.waiter}, true
	case forReader:
		return writePair{w.awaited.source, w.waiter}, !isBeginning(w.awaited.source.Op)
	}
	return writePair{}, false
}

// newScheduler leaves out the keys that are no registers with unique values, and takes operations
// on several keys apart. whole reports that it had to do neither. Every read must have a write.
func newScheduler(h history.History) (s *scheduler, whole bool) {
	s = &scheduler{assumed: make(map[writePair]int)}
	whole = !slices.ContainsFunc(h, func(op history.Op) bool { return op.Verb.Each != nil })
	for _, ops := range split(h) {
		r, ok := newRegister(ops)
		if ok {
			s.addKey(r)
		}
		whole = whole && ok
	}
	slices.SortStableFunc(s.nodes, func(a, b *node) int {
		return cmp.Or(cmp.Compare(a.Effective(), b.Effective()), compareOps(a.Op, b.Op))
	})
	ops := make([]*history.Op, len(s.nodes))
	for i, n := range s.nodes {
		n.number, ops[i] = i, n.Op
	}
	for i, before := range sessionOrder(ops) {
		for _, earlier := range before {
			s.nodes[i].session = append(s.nodes[i].session, s.nodes[earlier])
		}
	}
	return s, whole
}

func (s *scheduler) addKey(r *register) {
	key := len(s.current)
	for _, c := range r.clusters {
		write := &node{Op: c.write, key: key}
		for _, read := range c.reads {
			write.readers = append(write.readers, &node{Op: read, key: key, source: write})
		}
		s.nodes = append(s.nodes, write.readers...)
		if isBeginning(c.write) {
			write.state = placed
			s.current = append(s.current, write)
		} else {
			s.nodes = append(s.nodes, write)
		}
	}
}

// search may try so many operations a second time.
func (s *scheduler) search(budget int64) attempt {
	s.limit = budget
	r := s.solve(0)
	switch {
	case r != nil:
		return attempt{status: Violated, steps: s.steps, guilty: r.operations(), cycle: r.cycle}
	case s.next < len(s.nodes):
		return attempt{status: Undecided, steps: s.steps}
	}
	found := attempt{steps: s.steps}
	for _, n := range s.order {
		found.order = append(found.order, n.Op)
	}
	return found
}

// solve returns why there is no order under the present assumptions. It returns nil if it has
// found one, or if the budget is spent.
func (s *scheduler) solve(depth int) *refutation {
	if s.steps > s.limit {
		return nil
	}
	cycle := s.placeAll()
	if cycle == nil {
		return nil
	}
	guess, found := s.weakestGuess(cycle)
	if !found {
		return s.refutationBy(cycle)
	}
	// A refutation that does not use the assumption holds without it, so the other case is spared.
	opposite := s.assume(writePair{guess.second, guess.first}, depth)
	if opposite == nil || !opposite.restsOn(depth) {
		return opposite
	}
	same := s.assume(guess, depth)
	if same == nil || !same.restsOn(depth) {
		return same
	}
	return bothCases(opposite, same, depth)
}

// assume is solve with one more assumption.
func (s *scheduler) assume(pair writePair, depth int) *refutation {
	first, second := pair.first, pair.second
	inOrder := first.state == placed && first.position < second.position
	if second.state == placed && !inOrder {
		s.withdraw(second.position)
	}
	s.assumed[pair], second.follows = depth, append(second.follows, first)
	r := s.solve(depth + 1)
	delete(s.assumed, pair)
	second.follows = second.follows[:len(second.follows)-1]
	return r
}

// weakestGuess returns the order of two writes on a cycle that is not assumed, and for which real
// time speaks least.
func (s *scheduler) weakestGuess(cycle []wait) (guess writePair, found bool) {
	overlap := func(p writePair) int64 { return int64(p.first.Return - p.second.Invoke) }
	for _, w := range cycle {
		pair, rests := w.premise()
		_, assumed := s.assumed[pair]
		if rests && !assumed && (!found || overlap(pair) > overlap(guess)) {
			guess, found = pair, true
		}
	}
	return guess, found
}

// placeAll extends the order to all operations, or returns the cycle that prevents it.
func (s *scheduler) placeAll() (cycle []wait) {
	for ; s.next < len(s.nodes); s.next++ {
		if s.place(s.nodes[s.next]) {
			continue
		}
		cycle = slices.Clone(s.path[s.path[len(s.path)-1].awaited.position:])
		for _, w := range s.path {
			w.waiter.state = withdrawn
		}
		s.path = s.path[:0]
		return cycle
	}
	return nil
}

// place appends an operation to the order, after all that it waits for. If it fails, the path ends in a cycle.
func (s *scheduler) place(n *node) bool {
	switch n.state {
	case placed:
		return true
	case waiting:
		return false
	case withdrawn:
		s.steps++
	}
	n.state, n.position = waiting, len(s.path)
	if !s.await(n, forAssumption, n.follows...) || !s.await(n, forSession, n.session...) {
		return false
	}
	// A value is not replaced before all its reads are placed. So a read finds its write current,
	// and the current write stays the same while a write waits for these reads.
	if n.Verb == ask.Read {
		if !s.await(n, forValue, n.source) {
			return false
		}
	} else {
		if !s.await(n, forReader, s.current[n.key].readers...) {
			return false
		}
		n.replaced, s.current[n.key] = s.current[n.key], n
	}
	n.state, n.position = placed, len(s.order)
	s.order = append(s.order, n)
	return true
}

func (s *scheduler) await(waiter *node, cause waitCause, awaited ...*node) bool {
	for _, n := range awaited {
		s.path = append(s.path, wait{waiter, n, cause})
		if !s.place(n) {
			return false
		}
		s.path = s.path[:len(s.path)-1]
	}
	return true
}

// withdraw cuts the order off before a position.
func (s *scheduler) withdraw(position int) {
	for _, n := range slices.Backward(s.order[position:]) {
		n.state, s.next = withdrawn, min(s.next, n.number)
		if n.Verb == ask.Write {
			s.current[n.key] = n.replaced
		}
	}
	s.order = s.order[:position]
}
