package stats

import (
	"fmt"
	"math"

	"nines/experiments/internal/verdicts/method"
)

// The lives that were censored are completed only if they are few, and if lives still ended at a good pace.
const (
	censoredShareMax = 0.1
	// endedPerCensored is how many lives must have ended in the second half of the observed time for
	// each that outlasted it. A tail that falls as t^-2 just meets that, and no heavier one does.
	endedPerCensored = 3
	// restFactorMax is by how much an exponential tail underestimates the rest of a life under that tail.
	restFactorMax = 3
)

// Mean estimates the mean of independent lifetimes. If none is censored, it is the function Mean.
// Otherwise it is only a lower bound, that of the mean of what was seen, and the value is +Inf.
func (s *Survival) Mean(confidence float64) Interval {
	seen := Mean(s.completed(0), confidence)
	if s.Censored == 0 {
		return seen
	}
	// All lives lasted as long as the shortest, which says something even if they are few or equal.
	low := float64(s.sorted[0].Span * (1 - AtMost(0, s.N, confidence)))
	if seen.How().Lacks == "" {
		low = max(low, seen.Low)
	}
	how := method.Named("restricted mean").Detailed("a lower end only").Qualified(s.counts())
	return Interval{Value: math.Inf(1), Low: low, High: math.Inf(1), N: s.N}.With(how)
}

// MeanWithTail is Mean for lives that all end some time. If few are censored, they get an exponential
// tail (Brown, Hollander and Korwar, 1974), at the rate of the second half of the observed time. The
// interval reaches from no further life at all to restFactorMax times that of the tail.
func (s *Survival) MeanWithTail(confidence float64) Interval {
	half, exposure, ended := s.Longest()/2, 0.0, int64(0)
	for _, l := range s.sorted {
		if l.Span > half && !l.Censored {
			ended++
		}
		exposure += max(0, l.Span-half)
	}
	areFew := float64(s.Censored) <= censoredShareMax*float64(s.N)
	if s.Censored == 0 || !areFew || ended < endedPerCensored*s.Censored {
		return s.Mean(confidence)
	}
	rest := exposure / float64(ended)
	i := Mean(s.completed(rest), confidence)
	i.Low = min(i.Low, Mean(s.completed(0), confidence).Low)
	i.High = max(i.High, Mean(s.completed(float64(restFactorMax*rest)), confidence).High)
	return i.With(i.How().After("exponential tail").Detailed(s.counts()))
}

// completed returns the lifetimes, of which the censored ones go on for a further time.
func (s *Survival) completed(rest float64) []float64 {
	spans := make([]float64, len(s.sorted))
	for i, l := range s.sorted {
		spans[i] = l.Span
		if l.Censored {
			spans[i] += rest
		}
	}
	return spans
}

func (s *Survival) counts() string {
	return fmt.Sprintf("%d ended, %d censored", s.Ended(), s.Censored)
}

// MeanLives compares two mean lives, second minus first, by their intervals. If one is only a bound,
// there is no difference, and P is that of the log-rank test of the lifetimes.
func MeanLives(a, b Interval, first, second *Survival, confidence float64) Comparison {
	if math.IsInf(a.Value, 1) || math.IsInf(b.Value, 1) {
		c := Comparison{VarianceRatio: 1, isUnpaired: true}.judged(logRank(first, second), confidence)
		c.Difference = unknown(math.NaN(), a.N+b.N, noInterval("a mean is only a bound"))
		return c
	}
	c := Apart(a, b, confidence)
	if !math.IsNaN(c.Difference.Value) {
		c.Difference = c.Difference.With(method.Named("means, unpaired"))
	}
	return c
}
