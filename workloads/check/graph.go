package check

import (
	"cmp"
	"iter"
	"math"
	"slices"
	"sort"

	"nines/sim"
	"nines/workloads/history"
)

// graph says which operations depend on which. Along every chain of dependencies
// the writes begin later and later, so it has no cycles.
type graph struct {
	keys     [][]*vertex // the writes of each key by invocation, the initial value first
	verdict  Verdict     // undecided if a key had to be left out
	uncaused Verdict     // violated if a read returned what nobody had begun to write
}

// vertex is an answered read, or a write that may have taken effect.
type vertex struct {
	*history.Op
	value   *cluster  // what it wrote or read
	readers []*vertex // of a write: the reads of its value, by invocation
	later   []*vertex // what its client began after its answer, by invocation
	session int       // the same for all operations of its client
	horizon sim.Time  // when the last write began that its client had seen or made before
}

func newGraph(h history.History) *graph {
	g := &graph{}
	var all []*vertex
	for _, ops := range split(h) {
		g.verdict.Steps += int64(len(ops))
		r, ok := newRegister(ops)
		if !ok {
			g.verdict = worse(g.verdict, noRegister(causal, ops[0].Key))
			continue
		}
		if len(r.orphans) > 0 {
			g.uncaused = worse(g.uncaused, orphaned(r.orphans, ops))
		}
		r.clusters[0].write.Key = ops[0].Key
		writes := make([]*vertex, len(r.clusters))
		for i := range writes {
			writes[i] = g.newWrite(&r.clusters[i])
			all = append(all, writes[i].readers...)
		}
		g.keys, all = append(g.keys, writes), append(all, writes[1:]...)
	}
	slices.SortFunc(all, func(a, b *vertex) int {
		return cmp.Or(compareClients(a.Op, b.Op), compareOps(a.Op, b.Op), cmp.Compare(a.Key, b.Key))
	})
	for start, i := 0, 1; i <= len(all); i++ {
		if i == len(all) || compareClients(all[start].Op, all[i].Op) != 0 {
			connectSession(all[start:i], start)
			start = i
		}
	}
	return g
}

// newWrite returns a write with its readers. A read that ended at the instant at
// which the write began is not judged, because it could close a cycle.
func (g *graph) newWrite(c *cluster) *vertex {
	write := &vertex{Op: c.write, value: c, horizon: math.MinInt64}
	for _, read := range c.reads {
		if read.Return > write.Invoke {
			write.readers = append(write.readers, &vertex{Op: read, value: c, horizon: math.MinInt64})
		} else if read.Precedes(c.write) {
			reason := because("%s before %s began", returned(read), name(c.write))
			g.uncaused = worse(g.uncaused, violation(causal, reason, read, c.write))
		}
	}
	return write
}

// connectSession orders the operations of one client, which are sorted by invocation.
func connectSession(session []*vertex, number int) {
	for i, v := range session {
		v.session, v.horizon = number, max(v.horizon, session[max(0, i-1)].horizon)
		v.later = since(session[i:], max(v.Effective(), sessionEnd(v.Op)))
		if len(v.later) > 0 {
			v.later[0].horizon = max(v.later[0].horizon, v.value.write.Invoke)
		}
	}
}

// since returns those that began at t or later.
func since(byInvoke []*vertex, t sim.Time) []*vertex {
	return byInvoke[sort.Search(len(byInvoke), func(i int) bool { return byInvoke[i].Invoke >= t }):]
}

// suspects returns the writes of one key that are worth a search: another write
// fits between the write and one of its reads, and the reader may have heard of it.
func suspects(writes []*vertex) iter.Seq[*vertex] {
	return func(yield func(*vertex) bool) {
		replaced := []sim.Time{sim.Never} // at i: when one of the last i writes was first certain
		for _, write := range slices.Backward(writes) {
			replaced = append(replaced, min(replaced[len(replaced)-1], write.value.certain))
		}
		for i, old := range writes {
			newer := since(writes[i+1:], old.value.certain)
			late := func(read *vertex) bool {
				return replaced[len(newer)] <= read.Invoke && newer[0].Invoke <= read.horizon
			}
			if len(newer) > 0 && slices.ContainsFunc(old.readers, late) && !yield(old) {
				return
			}
		}
	}
}
