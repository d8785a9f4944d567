package callgraph

import (
	"cmp"
	"math"
	"math/bits"
	"slices"
)

// This file matches traced calls to call sites, the places in the program that make them. A visit is one traced
// request or message that a service handled. A run is a series of consecutive or overlapping calls from one visit to
// one endpoint.

// align assigns call sites to the runs of a visit that skipped some sites, and returns the assigned runs. If a
// program calls A, B, A and a visit calls A only once, that call could come from either site. For each callee,
// align tries every subset of its sites. It prefers the subset that matches the usual call order, then one that
// matches the usual call counts, and then the one that was the unique best for the most visits.
func (s *sequence) align(runs []run) []run {
	for {
		i := slices.IndexFunc(runs, func(r run) bool { return r.site == nil })
		if i < 0 {
			return runs
		}
		var best []run
		to, bestScore, bestVotes, bestMask, tied := runs[i].to, math.MinInt, 0, uint(0), false
		sites := s.sites[to]
		for mask := uint(1); mask < 1<<len(sites); mask++ {
			tried, exact := assignSubset(runs, sites, mask)
			if tried == nil {
				continue
			}
			score, votes := s.orderScore(tried, to), s.votes[siteSet{to, mask}]
			if exact {
				score++
			}
			if score >= bestScore {
				tied = score == bestScore
			}
			if score > bestScore || score == bestScore && votes > bestVotes {
				best, bestScore, bestVotes, bestMask = tried, score, votes, mask
			}
		}
		if runs = best; !tied {
			s.votes[siteSet{to, bestMask}]++
		}
	}
}

// siteSet is a subset of the call sites that call the endpoint to. Bit i of mask stands for the i-th site.
type siteSet struct {
	to   *Endpoint
	mask uint
}

// assignSubset assigns the call sites selected by mask, in order, to the runs that call their endpoint. If there
// are more sites than runs, it splits runs, because two runs look like one when the call between them is skipped.
// It returns nil if no assignment is possible. exact reports whether every site got its usual number of calls.
func assignSubset(runs []run, sites []*callSite, mask uint) (filled []run, exact bool) {
	split := bits.OnesCount(mask) > countRuns(runs)[sites[0].to]
	exact = true
	for _, r := range runs {
		for r.to == sites[0].to && r.count > 0 {
			if mask == 0 {
				return nil, false
			}
			part := r
			part.hasEstimatedTimes = split
			part.site, mask = sites[bits.TrailingZeros(mask)], mask&(mask-1)
			if split && part.site.usualCount < r.count {
				part.count = part.site.usualCount
				part.end, part.summedDurations = r.start+(r.end-r.start)/r.count*part.count, r.summedDurations/r.count*part.count
			}
			exact = exact && part.count == part.site.usualCount
			filled = append(filled, part)
			r.start, r.count, r.summedDurations = part.end, r.count-part.count, r.summedDurations-part.summedDurations
		}
		if r.to != sites[0].to {
			filled = append(filled, r)
		}
	}
	if mask != 0 || split && !exact {
		return nil, false
	}
	slices.SortStableFunc(filled, func(a, b run) int { return cmp.Compare(a.start, b.start) })
	return filled, exact
}

// inversionPenalty makes one pair of calls in the wrong order outweigh the single point that align gives for exact
// counts.
const inversionPenalty = 2

// orderScore returns 0 if the runs that call the endpoint to are in their usual order relative to the other runs,
// and subtracts a penalty for each inverted pair.
func (s *sequence) orderScore(runs []run, to *Endpoint) (score int) {
	// s.pairs[{b, a}] is sequential if, in nearly all visits with both, b ends before a starts.
	for i, a := range runs {
		for _, b := range runs[i+1:] {
			if p := s.pairs[[2]*callSite{b.site, a.site}]; (a.to == to) != (b.to == to) && p.isSequential() {
				score -= inversionPenalty
			}
		}
	}
	return score
}
