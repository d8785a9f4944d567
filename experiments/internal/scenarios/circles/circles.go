package circles

import (
	"math"
	"slices"
)

// Of returns the largest sets of nodes in which each leads to all, itself included.
func Of[N comparable](roots []N, next func(N) []N) (sets [][]N) {
	var stack []N
	places := make(map[N]int) // on the stack; math.MaxInt once a node has left it
	var visit func(n N) int   // returns the lowest place that n leads to
	visit = func(n N) int {
		if place, seen := places[n]; seen {
			return place
		}
		own, lowest := len(stack), math.MaxInt
		places[n], stack = own, append(stack, n)
		for _, m := range next(n) {
			lowest = min(lowest, visit(m))
		}
		if lowest < own {
			return lowest
		}
		if lowest == own {
			sets = append(sets, slices.Clone(stack[own:]))
		}
		for _, m := range stack[own:] {
			places[m] = math.MaxInt
		}
		stack = stack[:own]
		return math.MaxInt
	}
	for _, n := range roots {
		visit(n)
	}
	return sets
}

// Through returns a shortest circle, which begins and ends with a node; nil if there is none.
func Through[N comparable](start N, next func(N) []N) []N {
	before := make(map[N]N)
	for queue := []N{start}; len(queue) > 0; queue = queue[1:] {
		for _, n := range next(queue[0]) {
			if n == start {
				path := []N{start}
				for n = queue[0]; n != start; n = before[n] {
					path = append(path, n)
				}
				slices.Reverse(path[1:])
				return append(path, start)
			}
			if _, seen := before[n]; !seen {
				before[n], queue = queue[0], append(queue, n)
			}
		}
	}
	return nil
}

// Order returns the roots and all nodes that they lead to. Each comes before its successors,
// unless the edge closes a circle.
func Order[N comparable](roots []N, next func(N) []N) (order []N) {
	seen := make(map[N]bool)
	var visit func(nodes []N)
	visit = func(nodes []N) {
		for _, n := range nodes {
			if !seen[n] {
				seen[n] = true
				visit(next(n))
				order = append(order, n)
			}
		}
	}
	visit(roots)
	slices.Reverse(order)
	return order
}
