package check

import (
	"math"
	"slices"
	"sort"

	"nines/nodes/ask"
	"nines/sim"
	"nines/workloads/history"
)

// register is the history of one read/write register whose writes carry
// unique values. That makes each read name its write, and cuts the history
// into clusters: in any legal order a write and the reads of its value stand
// together, undivided by another write.
type register struct {
	clusters []cluster // clusters[0] is that of the initial value
	byValue  map[ask.Value]int
	orphans  []orphan                 // reads that returned a value of no live write
	deleted  map[*history.Op]*cluster // of deletes, and of the reads that they explain
}

// cluster is one write and the reads that returned its value. Failed
// operations belong to none, for they did nothing; nor do unknown reads, for
// they tell nothing.
type cluster struct {
	write *history.Op
	reads []*history.Op

	// certain is the end of the operation that ended first: from then on the
	// value is known to have been written. An unknown write that nobody read
	// is never certain, so that it binds nothing and needs no special case.
	certain sim.Time
	// latest is the beginning of the operation that began last: up to then
	// the value is known not to have been replaced for good.
	latest sim.Time
}

// newRegister returns false if the operations are more than reads and writes
// of unique values.
func newRegister(ops []*history.Op) (*register, bool) {
	r := &register{byValue: make(map[ask.Value]int, len(ops)+1)}
	// The initial value was written before the beginning of time.
	r.open(&history.Op{
		Verb: ask.Write, Arg: ask.Nil, Outcome: ask.OK,
		Invoke: math.MinInt64, Return: math.MinInt64,
	})
	for _, op := range ops {
		switch {
		case op.Verb != ask.Read && op.Verb != ask.Write, op.List != nil:
			return nil, false
		case op.Verb == ask.Write && op.Outcome != ask.Fail:
			if _, exists := r.byValue[op.Arg]; exists {
				return nil, false
			}
			r.open(op)
		}
	}
	for _, op := range ops {
		if op.Verb == ask.Read && op.Outcome == ask.OK {
			r.join(op)
		}
	}
	return r, true
}

// newDeletable is newRegister for a key that may be deleted, too. The operations are in
// the order of their invocations.
//
// A read of Nil does not name its delete. It is given the one that makes it freshest: the
// last to end of those that began in time. That bounds how old the read is. It does not
// show that this delete took effect, so the read does not join the cluster.
func newDeletable(ops []*history.Op) (*register, bool) {
	r, ok := newRegister(slices.DeleteFunc(slices.Clone(ops), func(op *history.Op) bool { return op.Verb == ask.Delete }))
	if !ok {
		return nil, false
	}
	r.deleted = make(map[*history.Op]*cluster)
	var freshest []*cluster // each began and ended later than the one before
	for _, op := range ops {
		if op.Verb == ask.Delete && op.Outcome != ask.Fail {
			c := &cluster{write: op, certain: op.Effective(), latest: op.Invoke}
			r.clusters, r.deleted[op] = append(r.clusters, *c), c
			if freshest == nil || c.certain > freshest[len(freshest)-1].certain {
				freshest = append(freshest, c)
			}
		}
	}
	for _, read := range r.clusters[0].reads {
		if n := sort.Search(len(freshest), func(i int) bool { return read.Precedes(freshest[i].write) }); n > 0 {
			r.deleted[read] = freshest[n-1]
		}
	}
	return r, true
}

// isBeginning reports whether op stands for the initial value. No other write
// of a register is of Nil.
func isBeginning(op *history.Op) bool {
	return op.Verb == ask.Write && op.Arg == ask.Nil
}

func (r *register) open(write *history.Op) {
	r.byValue[write.Arg] = len(r.clusters)
	r.clusters = append(r.clusters, cluster{
		write: write, certain: write.Effective(), latest: write.Invoke,
	})
}

func (r *register) join(read *history.Op) {
	c := r.of(read)
	if c == nil {
		r.orphans = append(r.orphans, orphan{read, read.Result})
		return
	}
	c.reads = append(c.reads, read)
	// Whatever a read pretends, nothing was there before its write began.
	c.certain = max(c.write.Invoke, min(c.certain, read.Return))
	c.latest = max(c.latest, read.Invoke)
}

// of returns the cluster that a live write or an answered read belongs to, nil
// if there is none.
func (r *register) of(op *history.Op) *cluster {
	if c := r.deleted[op]; c != nil {
		return c
	}
	value := op.Arg
	if op.Verb == ask.Read {
		value = op.Result
	}
	at, found := r.byValue[value]
	if !found {
		return nil
	}
	return &r.clusters[at]
}

// precedes reports whether some operation of c ended before one of d began,
// so that c's value must have been there before d's.
func (c *cluster) precedes(d *cluster) bool { return c.certain < d.latest }

// forward reports whether the value is known to have stood for a while, from
// certain to latest. The others are backward: all their operations share the
// instants from latest to certain.
func (c *cluster) forward() bool { return c.certain < c.latest }
