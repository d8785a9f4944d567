package check

import (
	"slices"

	"nines/workloads/history"
)

// refutation proves that the scheduler's operations have no order under some assumptions. It is
// a cycle of waits, or two refutations for the two orders of a pair of writes.
type refutation struct {
	depths []int // of the assumptions that it uses, ascending
	cycle  []wait
	cases  []*refutation
}

// refutationBy needs a cycle whose premises are all assumed.
func (s *scheduler) refutationBy(cycle []wait) *refutation {
	r := &refutation{cycle: cycle}
	for _, w := range cycle {
		pair, rests := w.premise()
		if rests {
			r.depths = append(r.depths, s.assumed[pair])
		}
	}
	slices.Sort(r.depths)
	return r
}

func (r *refutation) restsOn(depth int) bool { return slices.Contains(r.depths, depth) }

// bothCases joins the refutations of the two opposite assumptions of a depth.
func bothCases(a, b *refutation, depth int) *refutation {
	depths := slices.DeleteFunc(slices.Concat(a.depths, b.depths), func(d int) bool { return d == depth })
	slices.Sort(depths)
	return &refutation{depths: slices.Compact(depths), cases: []*refutation{a, b}}
}

// operations returns those on the cycles, and the writes that their reads returned.
func (r *refutation) operations() (ops []*history.Op) {
	seen := make(map[*node]bool)
	add := func(n *node) {
		if n != nil && !seen[n] && !isBeginning(n.Op) {
			seen[n], ops = true, append(ops, n.Op)
		}
	}
	for open := []*refutation{r}; len(open) > 0; open = append(open[1:], open[0].cases...) {
		for _, w := range open[0].cycle {
			add(w.waiter)
			add(w.waiter.source)
		}
	}
	return ops
}
