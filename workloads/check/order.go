package check

import (
	"slices"

	"nines/workloads/history"
)

// Order returns an order of the operations that proves that a history obeys the rule: executed one
// by one in this order, they give the results that their clients saw. Operations that failed are left
// out, and so may be those without an answer.
//
// Only linearizable and sequential demand one order for all clients. For other rules, for a history
// that violates the rule, and if the budget is too small, found is false.
func (r Rule) Order(h history.History, budget int64) (order history.History, found bool) {
	if budget <= 0 {
		budget = DefaultBudget
	}
	if r.Name != linearizable && r.Name != sequentialRule || r.Judge(h, budget).Status != NoViolation {
		return nil, false
	}
	h = slices.Clone(h)
	h.Sort()
	var a attempt
	if r.Name == linearizable {
		ops := matter(pointers(h))
		a = interleave(ops, realTimeOrder(ops), forAllKeys(h, budget))
	} else {
		a = orderSequentially(h, forAllKeys(h, budget))
	}
	return values(a.order), a.status == NoViolation
}
