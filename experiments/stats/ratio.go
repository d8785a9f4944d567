package stats

import "math"

// RatioOfSums estimates a share that each replication holds a part of: what
// succeeded over what was offered. The parts are pooled, for a run in which
// much was offered says more than one in which little was; the mean of the
// runs' own ratios would estimate something else. Denominators are not
// negative; a replication with denominator 0 contributes nothing.
//
// The interval comes from the jackknife: what the pooled ratio becomes when
// each replication in turn is left out (Quenouille; Tukey 1958). If it is adjusted
// for skewness, and no numerator is negative or exceeds its denominator, it reaches no
// farther into the tail than if each replication had been wholly 0 or 1.
func RatioOfSums(numerators, denominators []float64, confidence float64) Interval {
	i, without := ratio(numerators, denominators, confidence)
	if without == nil {
		return i
	}
	e := jackknife(i.Value, without)
	i = e.studentized(confidence, "ratio of sums, jackknife")
	if e.needsAdjusting() && areShares(numerators, denominators) {
		return i.cutToBinomial(e.skew, equalParts(denominators), confidence)
	}
	return i
}

// areShares tells whether each numerator lies between 0 and its denominator.
func areShares(numerators, denominators []float64) bool {
	for i, part := range numerators {
		if part < 0 || part > denominators[i] {
			return false
		}
	}
	return true
}

// equalParts returns how many replications of equal weight say as much as these (Kish's effective
// sample size).
func equalParts(weights []float64) float64 {
	all, squares := Sum(weights), make([]float64, len(weights))
	for i, w := range weights {
		squares[i] = float64((w / all) * (w / all))
	}
	return 1 / Sum(squares)
}

// cutToBinomial limits the end on the side of the tail to that of Clopper and Pearson for n
// replications. The adjustment for skewness allows for samples far larger than any seen, with up to
// eight standard errors. A share has none beyond 0 and 1, and varies most if it has only these two.
func (i Interval) cutToBinomial(skew, n, confidence float64) Interval {
	having, tail, cut := float64(i.Value*n), (1-confidence)/2, i
	switch {
	case skew > 0 && having < n:
		cut.High = min(i.High, max(i.Value, beta(1-tail, having+1, n-having)))
	case skew < 0 && having > 0:
		cut.Low = max(i.Low, min(i.Value, beta(tail, having, n-having+1)))
	}
	if cut == i {
		return i
	}
	return cut.With(i.How().Detailed("cut to the binomial bound"))
}

// ratio pools a share, and lists what it becomes without each of its parts: nil
// if that says nothing, for the reason that the method gives.
func ratio(numerators, denominators []float64, confidence float64) (i Interval, without []float64) {
	demand(confidence)
	pair("a ratio", numerators, denominators)
	above, below := Sum(numerators), Sum(denominators)
	n, contributing := int64(len(numerators)), 0
	for _, d := range denominators {
		if d != 0 {
			contributing++
		}
	}
	switch {
	case n == 0:
		return unknown(math.NaN(), 0, noData("no replications")), nil
	case below == 0:
		return unknown(math.NaN(), n, noData("nothing to divide by")), nil
	case n == 1:
		return unknown(above/below, 1, noInterval("one replication")), nil
	case contributing == 1:
		return unknown(above/below, n, noInterval("one replication holds all")), nil
	}
	without = make([]float64, n)
	for i := range without {
		without[i] = (above - numerators[i]) / (below - denominators[i])
	}
	if constant(without) {
		return unvaried(above/below, n), nil
	}
	return Interval{Value: above / below, N: n}, without
}
