package check

import (
	"cmp"
	"maps"
	"slices"
)

// Under snapshot isolation two transactions that append to one key do not overlap. If no
// read shows their order, both orders may have to be tried. Transactions that lie on no
// common cycle can run one after the other, so each component is searched by itself.

// component is a strongly connected component, with its vertices numbered anew.
type component struct {
	members []int32         // its transactions
	numbers map[int32]int32 // by vertex of twoPoints
	back    []edge          // its edges, reversed, and the orders that are being tried
	commits []int32         // in the order of the answers, which is the best guess
	rivals  [][]int32       // unread writes, by key
	budget  int64
}

// orderUnread looks for an order of the unread appends that snapshot isolation allows.
func (vs *versions) orderUnread(vertices int32, edges []edge, budget int64) (open anomaly) {
	component := newDigraph(vertices, edges).components(nil)
	rivals := map[int32][][]int32{}
	for key := range vs.keys {
		unread := slices.Clone(vs.keys[key].unread)
		of := func(write int32) int32 { return component[vs.writes[write].by] }
		slices.SortStableFunc(unread, func(a, b int32) int { return cmp.Compare(of(a), of(b)) })
		for start, i := 0, 1; i <= len(unread); i++ {
			if i < len(unread) && of(unread[i]) == of(unread[start]) {
				continue
			}
			if i-start > 1 {
				rivals[of(unread[start])] = append(rivals[of(unread[start])], unread[start:i])
			}
			start = i
		}
	}
	inside := map[int32][]edge{}
	for _, e := range edges {
		if c := component[e.from]; c == component[e.to] && rivals[c] != nil {
			inside[c] = append(inside[c], e)
		}
	}
	for _, c := range slices.Sorted(maps.Keys(inside)) {
		t := vs.newComponent(inside[c], rivals[c], budget)
		status := vs.serialize(t)
		vs.steps += budget - t.budget
		switch status {
		case Violated:
			return vs.reportComponent(t, vertices, inside[c])
		case Undecided:
			open = anomaly{status: Undecided, hasRemedy: true, reason: because("the step limit was reached in the search for an order of the appends to %v that nobody read; read each key at the end",
				keyName(vs.keys[vs.writes[t.rivals[0][0]].key].key))}
		}
	}
	return open
}

func (vs *versions) newComponent(edges []edge, rivals [][]int32, budget int64) *component {
	t := &component{numbers: map[int32]int32{}, rivals: rivals, budget: budget}
	number := func(v int32) int32 {
		if _, known := t.numbers[v]; !known {
			t.numbers[v] = int32(len(t.numbers))
		}
		return t.numbers[v]
	}
	for _, e := range vs.twoPoints(edges) {
		if e.kind == within {
			t.members = append(t.members, e.from/2)
		}
		t.back = append(t.back, edge{from: number(e.to), to: number(e.from)})
	}
	slices.SortFunc(t.members, func(a, b int32) int {
		return cmp.Or(cmp.Compare(vs.all[a].Return, vs.all[b].Return), cmp.Compare(a, b))
	})
	for _, member := range t.members {
		t.commits = append(t.commits, t.numbers[2*member+1])
	}
	return t
}

// serialize lays the transactions out in time, each snapshot as late as it can be. Where two
// rivals overlap, it tries one before the other, and then the reverse.
func (vs *versions) serialize(t *component) Status {
	if t.budget <= 0 {
		return Undecided
	}
	t.budget -= int64(len(t.members))
	instant := newDigraph(int32(len(t.numbers)), t.back).components(t.commits)
	if int(slices.Max(instant)) < len(instant) { // two vertices share a component
		return Violated
	}
	snapshot := func(write int32) int32 { return t.numbers[2*vs.writes[write].by] }
	commit := func(write int32) int32 { return t.numbers[2*vs.writes[write].by+1] }
	for _, writes := range t.rivals {
		slices.SortFunc(writes, func(a, b int32) int { return cmp.Compare(instant[commit(a)], instant[commit(b)]) })
		for i := 1; i < len(writes); i++ {
			a, b := writes[i-1], writes[i]
			if instant[commit(a)] < instant[snapshot(b)] {
				continue
			}
			fixed := len(t.back)
			t.back = append(t.back, edge{from: snapshot(b), to: commit(a)})
			if status := vs.serialize(t); status != Violated {
				return status
			}
			t.back = append(t.back[:fixed], edge{from: snapshot(a), to: commit(b)})
			return vs.serialize(t)
		}
	}
	return NoViolation
}

// reportComponent shows the cycle of one order, as an example for all.
func (vs *versions) reportComponent(t *component, vertices int32, edges []edge) anomaly {
	for _, writes := range t.rivals {
		slices.Sort(writes)
		for i := 1; i < len(writes); i++ {
			edges = append(edges, edge{vs.writes[writes[i-1]].by, vs.writes[writes[i]].by, writes[i], writeWrite})
		}
	}
	cycle := vs.cycleOf(vertices, edges, true)
	a := anomaly{status: Violated, level: snapshots, cycle: cycle}
	a.name = "write conflict (every order of the unread appends closes a cycle)"
	a.reason = because("%s", a.name)
	for _, member := range t.members {
		a.parties = append(a.parties, member)
		vs.addProof(&a, member)
	}
	for _, e := range edges {
		if e.write != absent {
			a.keys = append(a.keys, vs.writes[e.write].key)
			vs.addLongest(&a, vs.writes[e.write].key)
		}
	}
	return a
}
