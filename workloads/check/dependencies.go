package check

import (
	"cmp"
	"slices"
	"sort"

	"nines/nodes/ask"
	"nines/sim"
)

// edgeKind is why one transaction comes before another.
type edgeKind uint8

const (
	writeWrite edgeKind = iota // the second appended after the first
	writeRead                  // the second read what the first appended
	readWrite                  // the first did not read what the second appended
	earlier                    // the first ended before the second began
	within                     // a transaction takes its snapshot before it commits
)

// level returns the first at which edges of the kind count.
func (k edgeKind) level() level { return [...]level{writeCycles, readCycles, snapshots, realTime}[k] }

// edge joins two vertices. The first vertices are the transactions. The others are
// junctions: n transactions that all precede m others need n+m edges through one.
type edge struct {
	from, to int32
	write    int32 // the append that it is about
	kind     edgeKind
}

// edges returns the dependencies that count at a level, and the number of vertices.
func (vs *versions) edges(l level) (all []edge, vertices int32) {
	all = make([]edge, 0, len(vs.writes)+2*len(vs.reads)+3*len(vs.all))
	add := func(from, to, write int32, kind edgeKind) {
		if from != to && kind.level() <= l {
			all = append(all, edge{from, to, write, kind})
		}
	}
	junction := func(key int32) int32 { return int32(len(vs.all)) + key }
	for i, w := range vs.writes {
		if w.place > 0 {
			add(vs.writes[vs.keys[w.key].order[w.place-1]].by, w.by, int32(i), writeWrite)
		}
	}
	for key := range vs.keys {
		k := &vs.keys[key]
		for _, write := range k.unread {
			add(junction(int32(key)), vs.writes[write].by, write, readWrite)
			if len(k.order) > 0 {
				add(vs.writes[k.order[len(k.order)-1]].by, vs.writes[write].by, write, writeWrite)
			}
		}
	}
	direct := make([]bool, len(vs.keys))
	for i := range vs.reads {
		r := &vs.reads[i]
		k, seen := &vs.keys[r.key], len(r.list)
		if seen > 0 {
			add(vs.writes[k.order[seen-1]].by, r.by, k.order[seen-1], writeRead)
		}
		switch {
		case seen < len(k.order):
			add(r.by, vs.writes[k.order[seen]].by, k.order[seen], readWrite)
		case vs.unreadOf(r.by, k) == absent:
			add(r.by, junction(r.key), absent, readWrite)
		case !direct[r.key]: // The junction would lead back to the reader. A second such reader is a lost update.
			direct[r.key] = true
			for _, write := range k.unread {
				add(r.by, vs.writes[write].by, write, readWrite)
			}
		}
	}
	vertices = junction(int32(len(vs.keys)))
	if l == realTime {
		return vs.timeEdges(all, vertices)
	}
	return all, vertices
}

// unreadOf returns the append of a transaction to a key that nobody read, if there is one.
func (vs *versions) unreadOf(t int32, k *keyOrder) int32 {
	at, found := slices.BinarySearchFunc(k.unread, t, func(write, t int32) int { return cmp.Compare(vs.writes[write].by, t) })
	if !found {
		return absent
	}
	return k.unread[at]
}

// timeEdges adds a chain of junctions, one for each answer.
func (vs *versions) timeEdges(all []edge, first int32) (_ []edge, vertices int32) {
	type answer struct {
		at sim.Time
		to int32
	}
	answers := make([]answer, 0, len(vs.all))
	for t := range vs.all {
		if op := &vs.all[t]; op.committed() && op.Outcome == ask.OK {
			answers = append(answers, answer{max(op.Invoke, op.Return), int32(t)})
		}
	}
	slices.SortFunc(answers, func(a, b answer) int { return cmp.Or(cmp.Compare(a.at, b.at), cmp.Compare(a.to, b.to)) })
	for i, a := range answers {
		all = append(all, edge{a.to, first + int32(i), absent, earlier})
		if i > 0 {
			all = append(all, edge{first + int32(i) - 1, first + int32(i), absent, earlier})
		}
	}
	for t := range vs.all {
		op := &vs.all[t]
		if before := sort.Search(len(answers), func(i int) bool { return answers[i].at >= op.Invoke }); before > 0 && op.committed() {
			all = append(all, edge{first + int32(before) - 1, int32(t), absent, earlier})
		}
	}
	return all, first + int32(len(answers))
}

// lostUpdate finds two transactions that read the same list, and then both appended to
// it. Whichever came second has missed the other, so no read needs to show their order.
func (vs *versions) lostUpdate() anomaly {
	first := make([]int32, len(vs.keys)) // by key: the unread append of a reader of all, plus one
	for i := range vs.reads {
		r := &vs.reads[i]
		k := &vs.keys[r.key]
		if len(r.list) < len(k.order) { // then the order makes a cycle
			continue
		}
		second := vs.unreadOf(r.by, k)
		if other := first[r.key] - 1; second != absent && other != absent && other != second {
			by := vs.writes[other].by
			return vs.report(snapshots, because("lost update (G-single)"), []edge{{by, r.by, second, readWrite}, {r.by, by, other, readWrite}})
		} else if second != absent {
			first[r.key] = second + 1
		}
	}
	return anomaly{}
}

// cycleOf returns a short cycle of transactions, or nil if there is none. If apart is set,
// it has no two rw edges in a row.
func (vs *versions) cycleOf(vertices int32, edges []edge, apart bool) []edge {
	scale := int32(1)
	if apart {
		scale, edges = 2, vs.twoPoints(edges)
	}
	edges = newDigraph(scale*vertices, edges).cyclic()
	if len(edges) == 0 {
		return nil
	}
	isTransaction := func(v int32) bool { return int(v/scale) < len(vs.all) }
	var cycle []edge
	from := int32(absent)
	for _, e := range newDigraph(scale*vertices, edges).shortCycle(isTransaction) {
		if isTransaction(e.from) {
			from = e.from / scale
		}
		if e.kind == within || !isTransaction(e.to) {
			continue
		}
		e.from, e.to = from, e.to/scale
		if last := len(cycle) - 1; last >= 0 && vs.continues(cycle[last], e) {
			cycle[last].to, cycle[last].write = e.to, e.write
		} else {
			cycle = append(cycle, e)
		}
	}
	return cycle
}

// continues tells whether a second edge only leads further down the list of the first.
func (vs *versions) continues(first, second edge) bool {
	return second.kind == writeWrite && first.kind == writeWrite &&
		first.from != second.to && vs.writes[first.write].key == vs.writes[second.write].key
}

// twoPoints gives each transaction v two vertices: 2v for its snapshot and 2v+1 for its
// commit. An rw edge leads from a snapshot to a commit, and the others from a commit to a
// snapshot. So the cycles are those that snapshot isolation forbids.
func (vs *versions) twoPoints(edges []edge) (all []edge) {
	joined := map[int32]bool{}
	for _, e := range edges {
		if int(e.to) < len(vs.all) && !joined[e.to] {
			joined[e.to], all = true, append(all, edge{2 * e.to, 2*e.to + 1, absent, within})
		}
		e.from, e.to = 2*e.from, 2*e.to
		if e.kind != readWrite {
			e.from++
		} else if int(e.to/2) < len(vs.all) {
			e.to++
		}
		all = append(all, e)
	}
	return all
}
