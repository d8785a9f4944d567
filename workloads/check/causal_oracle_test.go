package check

import (
	"slices"

	"nines/nodes/ask"
	"nines/workloads/history"
)

// relation has bit j in row i if operation i is related to operation j.
type relation [16]uint16

func (r *relation) has(i, j int) bool { return r[i]>>j&1 == 1 }

// causes holds the relations in which the papers define the models. It shares
// no code with the checks.
type causes struct {
	h                         history.History
	reads, writes             []int
	session, readsFrom, order relation
	uncaused                  bool
}

func causesOf(h history.History) *causes {
	c := &causes{h: h}
	for i, a := range h {
		if a.Verb == ask.Write && a.Outcome != ask.Fail {
			c.writes = append(c.writes, i)
		}
		if a.Verb == ask.Read && a.Outcome == ask.OK {
			c.addRead(i)
		}
		for j := range h {
			if a.Client == h[j].Client && a.Outcome == ask.OK && a.Return <= h[j].Invoke && a.Invoke < h[j].Invoke {
				c.session[i] |= 1 << j
			}
		}
	}
	for i := range h {
		c.order[i] = c.session[i] | c.readsFrom[i]
	}
	for k := range h {
		for i := range h {
			if c.order.has(i, k) {
				c.order[i] |= c.order[k]
			}
		}
	}
	return c
}

func (c *causes) addRead(r int) {
	read := &c.h[r]
	w := slices.IndexFunc(c.h, func(op history.Op) bool {
		return op.Verb == ask.Write && op.Outcome != ask.Fail && op.Key == read.Key && op.Arg == read.Result
	})
	switch {
	case read.Result == ask.Nil:
		c.reads = append(c.reads, r)
	case w < 0 || read.Return < c.h[w].Invoke:
		c.uncaused = true
	case read.Return > c.h[w].Invoke:
		c.reads = append(c.reads, r)
		c.readsFrom[w] |= 1 << r
	}
}

// explains tries every sequence of the visible writes that respects an order,
// and reports whether one leaves the value that the read returned.
func (c *causes) explains(r int, visible uint16, order *relation, held ask.Value) bool {
	for _, w := range c.writes {
		waits := func(v int) bool { return visible>>v&1 == 1 && order.has(v, w) }
		if visible>>w&1 == 1 && !slices.ContainsFunc(c.writes, waits) && c.explains(r, visible&^(1<<w), order, c.h[w].Arg) {
			return true
		}
	}
	return visible == 0 && held == c.h[r].Result
}

// allExplained reports whether each read has an explanation with the writes that it must see.
func (c *causes) allExplained(order *relation, mustSee func(w, r int) bool) bool {
	return !slices.ContainsFunc(c.reads, func(r int) bool {
		var visible uint16
		for _, w := range c.writes {
			if c.h[w].Key == c.h[r].Key && (c.readsFrom.has(w, r) || mustSee(w, r)) {
				visible |= 1 << w
			}
		}
		return !c.explains(r, visible, order, ask.Nil)
	})
}

// saw reports whether the client of an operation had read a write before.
func (c *causes) saw(w, op int) bool {
	return slices.ContainsFunc(c.reads, func(r int) bool { return c.readsFrom.has(w, r) && c.session.has(r, op) })
}

// carries is a guarantee for writes, in Terry's two parts: a write is ordered
// after those that it follows, and whoever saw it must see them, too.
func (c *causes) carries(follows func(earlier, w int) bool) bool {
	var order relation
	for _, earlier := range c.writes {
		for _, w := range c.writes {
			if follows(earlier, w) {
				order[earlier] |= 1 << w
			}
		}
	}
	ordered := c.allExplained(&order, func(w, r int) bool { return c.h[r].Result != ask.Nil && c.saw(w, r) })
	return ordered && c.allExplained(&c.order, func(earlier, r int) bool {
		return slices.ContainsFunc(c.writes, func(w int) bool { return order.has(earlier, w) && c.saw(w, r) })
	})
}

// obeys judges a history of the keys 0 and 1 by the definition of a rule.
func (c *causes) obeys(rule string) bool {
	broken := func(key uint64, kind *ask.Verb) bool {
		return sessionBroken(slices.DeleteFunc(slices.Clone(c.h), func(op history.Op) bool { return op.Key != key }), kind)
	}
	switch rule {
	case causal:
		return !c.uncaused && c.allExplained(&c.order, c.order.has)
	case sequentialRule:
		return !c.uncaused && searchAllOrders(c.h, sentBefore) == NoViolation
	case readYourWritesCausal:
		return c.allExplained(&c.order, c.session.has)
	case monotonicReadsCausal:
		return c.allExplained(&c.order, c.saw)
	case monotonicWrites:
		return c.carries(c.session.has)
	case writesFollowReads:
		return c.carries(c.saw)
	case readYourWrites:
		return !broken(0, ask.Write) && !broken(1, ask.Write)
	case monotonicReads:
		return !broken(0, ask.Read) && !broken(1, ask.Read)
	}
	return bruteForce(c.h) == NoViolation
}

// writesAreOrdered reports whether dependencies order all writes of each key.
func (c *causes) writesAreOrdered() bool {
	for i, a := range c.writes {
		for _, b := range c.writes[:i] {
			if c.h[a].Key == c.h[b].Key && !c.order.has(a, b) && !c.order.has(b, a) {
				return false
			}
		}
	}
	return true
}
