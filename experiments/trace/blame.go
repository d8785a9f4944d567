package trace

import (
	"fmt"

	"nines/experiments"
	"nines/sim"
	"nines/sim/words"
)

// Blame accounts for an operation that was no success: it returns the fault to
// which most of its messages fell, the earliest of equals. Where none fell, it
// is the fault that delayed one, and else one that had the machine which was
// asked in its grip. None is returned if there is no such fault: the system
// did it by itself.
//
// This is what the trace shows, and no proof: whether the operation would have
// succeeded without the fault is what a second run, without it, tells (see
// Attribute).
func (x *Index) Blame(op *Operation) (fault int64, lost []*Message) {
	fell, delayed := make(map[int64]int), make(map[int64]int)
	for i := x.first[op.Cause]; i > 0; i = int(x.next[i-1]) {
		m := &x.Messages[i-1]
		if m.Fate.Perished() {
			lost = append(lost, m)
		}
		switch {
		case m.Fault == None:
		case m.Fate.Perished():
			fell[m.Fault]++
		default:
			delayed[m.Fault]++
		}
	}
	for _, numbers := range []map[int64]int{fell, delayed} {
		if f := most(numbers); f != None {
			return f, lost
		}
	}
	for i := range x.Faults {
		if f := &x.Faults[i]; !f.parts() && f.hits(op.Node, op.Invoke, op.Return) {
			return int64(i), lost
		}
	}
	return None, lost
}

// most returns the fault with the greatest number, the earliest of equals.
func most(numbers map[int64]int) int64 {
	best := int64(None)
	for f, n := range numbers { // in any order, because ties are settled
		if n > numbers[best] || n == numbers[best] && f < best {
			best = f
		}
	}
	return best
}

// parts tells whether the fault is between groups of machines: such a one does
// nothing to a machine by itself.
func (f *Fault) parts() bool { return len(f.Targets) != 1 }

// held returns the first message that a fault held back; nil if the trace has none.
func (t *Trace) held(f *Fault) *Message { return t.numbered(f.Held) }

// numbered returns a message by its place, from 1; nil if there is none.
func (t *Trace) numbered(n int64) *Message {
	if n == 0 || n > int64(len(t.Messages)) {
		return nil
	}
	return &t.Messages[n-1]
}

// Attribution is what a fault did to the requests of a run: what became of them
// in the same weather without it. Blame tells what the trace shows; this is the
// proof.
type Attribution struct {
	Fault string
	Lost  uint64 // requests without success, with the fault
	// Spared of them had success without it, and Harmed others only with it: a
	// fault may keep away a load that would have been too much.
	Spared, Harmed uint64
	// Unasked of the lost ones were never asked without it: closed clients ask
	// otherwise when they wait otherwise.
	Unasked uint64
}

// Attribute makes a run again without a fault, and compares what was asked by
// its cause: the same request of the same client.
func Attribute(seen *experiments.Observation, fault string, o sim.Options) (Attribution, error) {
	a := Attribution{Fault: fault}
	without, err := seen.Scenario.Without(fault).Run(o)
	if err != nil {
		return a, err
	}
	type request struct {
		load  string
		cause sim.Cause
	}
	served := make(map[request]bool)
	for _, l := range without.Loads {
		for i := range l.Ops {
			op := &l.Ops[i]
			served[request{op.Group, op.Cause}] = op.Succeeded()
		}
	}
	for _, l := range seen.Loads {
		for i := range l.Ops {
			op := &l.Ops[i]
			otherwise, asked := served[request{op.Group, op.Cause}]
			a.count(op.Succeeded(), otherwise, asked)
		}
	}
	return a, nil
}

// count adds a request by what became of it with the fault and without.
func (a *Attribution) count(with, without, asked bool) {
	switch {
	case with && asked && !without:
		a.Harmed++
	case with:
	case !asked:
		a.Lost, a.Unasked = a.Lost+1, a.Unasked+1
	case without:
		a.Lost, a.Spared = a.Lost+1, a.Spared+1
	default:
		a.Lost++
	}
}

// String says it in a sentence.
func (a Attribution) String() string {
	text := fmt.Sprintf("the same run without fault %q: of %s that had failed, %s served within the deadline",
		a.Fault, words.Count(words.Grouped(a.Lost), "request"), were(a.Spared))
	if a.Unasked > 0 {
		text += ", and " + were(a.Unasked) + " never sent"
	}
	if a.Harmed > 0 {
		text += "; " + words.Grouped(a.Harmed) + " of the other requests failed instead"
	}
	return text
}
