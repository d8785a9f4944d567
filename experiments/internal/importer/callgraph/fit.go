package callgraph

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
)

// Times is a probability distribution of durations. The zero value always takes zero time.
type Times struct {
	shape shape
	parts []part // one, unless the shape is lognormal
}

type shape uint8

const (
	lognormal shape = iota // or a constant, if sigma is 0
	exponential
	uniform
)

// part is one weighted component of a mixture. For a lognormal, a is the median and b is sigma. For an
// exponential, a is the mean. For a uniform distribution, a and b are the bounds. Times are in nanoseconds.
type part struct{ weight, a, b float64 }

const (
	pointsMax = 2000 // a larger sample is reduced to this many quantiles, for speed
	timeLeast = 1000 // in nanoseconds; shorter times are negligible
	sigmaMax  = 2    // keeps outliers from giving a lognormal an extreme tail

	sigmasP10ToP90 = 2.563 // the distance between these percentiles of a normal distribution
	sigmaTypical   = 0.5   // heuristic, for a lognormal whose sigma is not fitted
)

// Heuristics that trade accuracy for a simple distribution.
const (
	samplesToFitShape = 20   // fewer samples do not show the shape of a distribution
	fitTolerance      = 0.05 // the accepted error beyond sampling noise, relative to the mean
	sigmaMaxOfFew     = 1    // replaces sigmaMax below samplesToFitShape
	scaleParts        = 100  // an error below 1/100 of the end-to-end latency is always accepted
	componentsMax     = 3    // in a mixture
	mixtureErrorRatio = 0.7  // another component must reduce the error to less than this fraction
	remainderMin      = 0.05 // fitMinusOverhead ignores a remainder up to this fraction of the mean
	sigmaMin          = 0.02 // a narrower lognormal is written as a constant
)

// The relative errors that are accepted in order to write round numbers.
const (
	valueRounding      = 0.025
	weightRounding     = 0.03
	sigmaRounding      = 0.06
	timeoutRounding    = 0.03
	complementRounding = 0.1  // for the distance of a percentage from 100%
	floatRounding      = 1e-9 // removes only floating-point noise
)

// IsZero reports whether t is the zero value.
func (t Times) IsZero() bool { return t.parts == nil }

// Mean is in nanoseconds.
func (t Times) Mean() (mean float64) {
	for _, p := range t.parts {
		mean += p.weight * [...]float64{p.a * math.Exp(p.b*p.b/2), p.a, (p.a + p.b) / 2}[t.shape]
	}
	return mean
}

// String formats the distribution in scenario syntax, such as lognormal(14ms, 0.3).
func (t Times) String() string {
	var texts []string
	rest := 1.0
	for _, p := range t.parts[min(1, len(t.parts)):] {
		rest -= Round(p.weight, weightRounding)
	}
	for i, p := range t.parts {
		text := Duration(p.a)
		switch sigma := Round(p.b, sigmaRounding); {
		case t.shape == exponential:
			text = "exponential(" + text + ")"
		case t.shape == uniform:
			text = "uniform(" + text + ", " + Duration(p.b) + ")"
		case sigma >= sigmaMin:
			text = fmt.Sprintf("lognormal(%s, %g)", text, sigma)
		}
		if len(t.parts) == 1 {
			return text
		}
		weight := Round(p.weight, weightRounding)
		if i == 0 {
			weight = Round(max(rest, p.weight/2), floatRounding)
		}
		texts = append(texts, strconv.FormatFloat(weight, 'f', -1, 64)+": "+text)
	}
	if texts == nil {
		return "0s"
	}
	return "mixture(" + strings.Join(texts, ", ") + ")"
}

// Round returns x with the fewest significant digits for which the relative error is at most within.
func Round(x, within float64) float64 {
	for digits := 1; ; digits++ {
		rounded, _ := strconv.ParseFloat(strconv.FormatFloat(x, 'g', digits, 64), 64) // printed just now
		if !(math.Abs(rounded-x) > within*math.Abs(x)) {
			return rounded
		}
	}
}

// Duration rounds a number of nanoseconds and formats it in scenario syntax, such as 150ms.
func Duration(ns float64) string {
	ns = Round(math.Round(ns), valueRounding)
	unit, name := 1e9, "s"
	if ns > 0 && ns < 1e6 {
		unit, name = 1e3, "us"
	} else if ns > 0 && ns < 1e9 {
		unit, name = 1e6, "ms"
	}
	return strconv.FormatFloat(ns/unit, 'f', -1, 64) + name
}

// Percent formats a fraction as a rounded percentage. Above 90% it rounds the complement, so that 99.9% does not
// become 100%.
func Percent(share float64) string {
	percent := Round(100*share, valueRounding)
	const complementAbove = 0.9
	if share > complementAbove {
		percent = 100 - Round(100-100*share, complementRounding)
	}
	return strconv.FormatFloat(Round(percent, floatRounding), 'f', -1, 64) + "%"
}

// fit returns the simplest distribution that approximates the samples, which it sorts. It picks the best of
// lognormal, exponential and uniform, and tries lognormal mixtures only if the error is still too large. scale is
// the end-to-end latency: an error below 1% of it is always accepted.
func fit(samples []float64, scale float64) Times {
	slices.Sort(samples)
	if len(samples) == 0 || samples[len(samples)-1] < timeLeast {
		return Times{}
	}
	points := make([]float64, min(len(samples), pointsMax))
	var mean float64
	for i := range points {
		points[i] = max(timeLeast, quantile(samples, (float64(i)+0.5)/float64(len(points))))
		mean += points[i] / float64(len(points))
	}
	mid, low, high := quantile(points, 0.5), quantile(points, 0.1), quantile(points, 0.9)
	byQuantiles := min(sigmaMax, math.Log(high/low)/sigmasP10ToP90)
	if len(points) < samplesToFitShape {
		byQuantiles = min(sigmaMaxOfFew, byQuantiles)
		return single(lognormal, mean/math.Exp(byQuantiles*byQuantiles/2), byQuantiles)
	}
	tenthOfRange := (high - low) / 8 // the p10 and p90 of a uniform distribution are eight tenths apart
	byDistance := func(a, b Times) int { return cmp.Compare(a.distance(points), b.distance(points)) }
	best := slices.MinFunc([]Times{
		single(lognormal, mid, byQuantiles),
		single(lognormal, mid, min(sigmaMax, math.Sqrt(2*math.Log(max(1, mean/mid))))), // matches the median and the mean
		single(exponential, mean, 0),
		single(uniform, max(0, low-tenthOfRange), high+tenthOfRange),
	}, byDistance)
	near := max(scale/scaleParts, mean*(fitTolerance+1/math.Sqrt(float64(len(samples)))))
	for parts := 2; parts <= componentsMax && best.distance(points) > near; parts++ {
		if mixed := mixture(points, parts); mixed.distance(points) < mixtureErrorRatio*best.distance(points) {
			best = mixed
		}
	}
	return best
}

// fitMinusOverhead fits the samples and then scales the distribution so that its mean is lower by added. That is time
// which the simulation adds anyway, such as a network round trip.
func fitMinusOverhead(samples []float64, added, scale float64) Times {
	t := fit(samples, scale)
	share := 1 - added/t.Mean()
	if !(share > remainderMin) {
		return Times{}
	}
	for i := range t.parts {
		if t.parts[i].a *= share; t.shape == uniform {
			t.parts[i].b *= share
		}
	}
	return t
}

func single(s shape, a, b float64) Times { return Times{s, []part{{1, a, b}}} }

// cdf returns the probability of a duration of at most x.
func (t Times) cdf(x float64) (chance float64) {
	const sigmaFloor = 1e-9 // a constant has sigma 0, which cannot be a divisor
	for _, p := range t.parts {
		switch t.shape {
		case exponential:
			chance += 1 - math.Exp(-x/p.a)
		case uniform:
			chance += max(0, min(1, (x-p.a)/max(1, p.b-p.a)))
		default:
			chance += p.weight * math.Erfc(-math.Log(x/p.a)/max(p.b, sigmaFloor)/math.Sqrt2) / 2
		}
	}
	return chance
}

// inverseCDF returns the quantile of t at share, by bisection on a logarithmic scale.
func (t Times) inverseCDF(share float64) float64 {
	const (
		shortest, longest = 1.0, 1e15 // one nanosecond, and about 12 days
		steps             = 40        // leaves a relative error below 1e-10
	)
	low, high := shortest, longest
	for range steps {
		if x := math.Sqrt(low * high); t.cdf(x) < share {
			low = x
		} else {
			high = x
		}
	}
	return low
}

// distance returns a weighted mean of the absolute differences between the quantiles of t and those of the sorted
// points. The compared quantiles are denser in the tail, which determines the p99.
func (t Times) distance(points []float64) (sum float64) {
	// Heuristic: the weight of a quantile falls from 1 at about the p80 towards tailWeightMin.
	const tailWeightMin, tailWeightSlope = 0.1, 2
	shares := []float64{0.05, 0.15, 0.25, 0.35, 0.45, 0.55, 0.65, 0.75, 0.85, 0.92, 0.96, 0.99, 0.998}
	for _, share := range shares {
		sum += math.Abs(t.inverseCDF(share)-quantile(points, share)) * min(1, tailWeightMin+tailWeightSlope*math.Sqrt(1-share))
	}
	return sum / float64(len(shares))
}

// Heuristics of the EM algorithm in mixture.
const (
	// The components start at evenly spaced quantiles, from the p25 to the p95.
	firstStart, startRange = 0.25, 0.7
	// The logarithm of a component's median, plus tailSigmas sigmas, may exceed that of the largest sample by
	// tailMargin. A wider component would have a tail far beyond all samples.
	tailSigmas, tailMargin = 3.5, 0.5

	componentSigmaMin = 0.05   // keeps a component from collapsing onto one value
	responsibilityMin = 1e-6   // a component that explains no more points than this is not updated
	likelihoodFloor   = 1e-300 // prevents a division by zero for a point far from all components
)

// mixture fits a mixture of count lognormals to sorted points with the expectation-maximization (EM) algorithm.
// The components are returned fastest first.
func mixture(points []float64, count int) Times {
	logs, parts := make([]float64, len(points)), make([]part, count) // until the end, a is the mean of the logarithms
	for i, x := range points {
		logs[i] = math.Log(x)
	}
	for k := range parts {
		parts[k] = part{1 / float64(count), quantile(logs, firstStart+startRange*float64(k)/float64(count-1)), sigmaTypical}
	}
	likelihoods := make([]float64, count)
	const iterations = 60 // heuristic; the caller rejects a poor fit
	for range iterations {
		// E step: accumulate each component's responsibility (weight), and its first (a) and second (b) moments.
		sums := make([]part, count)
		for _, x := range logs {
			total := likelihoodFloor
			for k, p := range parts {
				likelihoods[k] = p.weight / p.b * math.Exp(-(x-p.a)*(x-p.a)/(2*p.b*p.b))
				total += likelihoods[k]
			}
			for k, l := range likelihoods {
				sums[k] = part{sums[k].weight + l/total, sums[k].a + l/total*x, sums[k].b + l/total*x*x}
			}
		}
		// M step: re-estimate the components from these sums.
		for k, s := range sums {
			if s.weight > responsibilityMin {
				mean := s.a / s.weight
				widest := (logs[len(logs)-1] + tailMargin - mean) / tailSigmas
				sigma := math.Sqrt(max(0, s.b/s.weight-mean*mean))
				parts[k] = part{s.weight / float64(len(logs)), mean, max(componentSigmaMin, min(widest, sigma))}
			}
		}
	}
	for k := range parts {
		parts[k].a = math.Exp(parts[k].a)
	}
	slices.SortFunc(parts, func(p, q part) int { return cmp.Compare(p.a, q.a) })
	return Times{lognormal, parts}
}

// oneWay converts a distribution of round-trip times to one-way latencies: the sum of two draws approximates t.
// The first, fastest component gets half its mean and variance. A slower component is treated as a delay of only
// one of the two messages, so it gets half its weight.
func (t Times) oneWay() Times {
	if t.IsZero() {
		return t
	}
	parts := slices.Clone(t.parts)
	if t.shape != lognormal {
		parts[0] = part{1, t.Mean() / math.Exp(sigmaTypical*sigmaTypical/2), sigmaTypical} // a lognormal with the same mean
	}
	usual := &parts[0]
	half := usual.a * math.Exp(usual.b*usual.b/2) / 2
	usual.b = math.Sqrt(math.Log(1 + 2*(math.Exp(usual.b*usual.b)-1)))
	usual.a = half / math.Exp(usual.b*usual.b/2)
	for k := 1; k < len(parts); k++ {
		p := &parts[k]
		mean := p.a * math.Exp(p.b*p.b/2)
		p.a *= max(0.5, 1-half/mean) // subtract the other message's latency, but at most half
		p.weight /= 2
		usual.weight += p.weight
	}
	return Times{lognormal, parts}
}
