package stats

import (
	"fmt"
	"math"

	"nines/experiments/internal/verdicts/method"
)

// Mean estimates the expectation of a measure from one sample per replication,
// ordered by replication. The interval is Student's, exact for normal samples;
// if the samples are so skewed that it would lose a point of coverage, it is the
// skewness-adjusted one of Willink (2005), and the method says so.
func Mean(samples []float64, confidence float64) Interval {
	return meanBy(estimate.studentized, samples, confidence)
}

// meanBy is Mean with one kind of interval or the other.
func meanBy(interval func(e estimate, confidence float64, name string) Interval, samples []float64, confidence float64) Interval {
	demand(confidence)
	n := int64(len(samples))
	switch {
	case n == 0:
		return unknown(math.NaN(), 0, noData("no replications"))
	case n == 1:
		return unknown(samples[0], 1, noInterval("one replication"))
	case constant(samples):
		return unvaried(samples[0], n)
	}
	return interval(sampleMean(samples), confidence, "Student t")
}

// noInterval says why there are too few samples for an interval.
func noInterval(reason string) method.Method {
	return method.None(method.Samples, reason+": no interval")
}

// noVariation says that n runs had the same value.
func noVariation(n int64) method.Method {
	return method.None(method.Variation, fmt.Sprintf("no variation in %d runs", n))
}

// noData says why there is nothing to estimate from.
func noData(reason string) method.Method { return method.None(method.Data, reason) }

// unvaried is the estimate when all replications agree. Nothing in the samples
// tells how far others might lie, and the method says so.
func unvaried(value float64, n int64) Interval {
	return Interval{Value: value, Low: value, High: value, N: n}.With(noVariation(n))
}

// student puts Student's interval around an estimate of that variance.
func student(value, variance float64, n int64, confidence float64, name string) Interval {
	half := float64(studentT(confidence, n-1) * math.Sqrt(variance))
	return Interval{Value: value, Low: value - half, High: value + half, N: n}.With(method.Named(name))
}
