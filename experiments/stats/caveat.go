package stats

import (
	"math"
	"slices"

	"nines/experiments/internal/verdicts/method"
	"nines/sim/dist"
)

// Doubtful reports whether the method itself says that the interval promises
// too much, or promises nothing: few or skewed samples, correlated batches,
// runs that did not vary, no interval at all. Figures and tables mark it.
func (i Interval) Doubtful() bool {
	return i.How().Doubtful() || math.IsInf(i.Low, -1) && math.IsInf(i.High, 1)
}

const (
	// few is how many events of a survival, or samples of a bootstrap, it takes
	// for the interval to keep its promise.
	few = 50
	// telling is how many samples of a mean it takes before their skewness can be
	// seen. With fewer, skewed ones may look even, and nothing printed can tell
	// them apart: of 30 lognormal(1) samples one set in twelve does, and a third
	// of those miss; of 60 differences of skewed samples one in five, and a fifth.
	telling = 100
	// adjustable is how many samples it takes before an interval is adjusted for
	// their skewness. That of fewer is noise: most sets of five normal samples look
	// skewed by Hall's bound, and adjusted intervals of them are several times as
	// wide to one side.
	adjustable = 10
)

// skewness is the standardized third moment, with n/((n-1)(n-2)) for 1/n: 0 for
// even samples, positive if the tail is to the right, at most sqrt(n). Fewer
// than three samples, or equal ones, have none.
func skewness(samples []float64) float64 {
	n := float64(len(samples))
	mean, squares := moments(samples)
	deviation := math.Sqrt(squares / (n - 1))
	if n < 3 || !(deviation > 0) {
		return 0
	}
	cubes := make([]float64, len(samples))
	for i, x := range samples {
		d := (x - mean) / deviation // scaled first: a cube overflows early
		cubes[i] = float64(d * float64(d*d))
	}
	return Sum(cubes) * (n / float64((n-1)*(n-2)))
}

// isSkewed tells whether Student's interval would lose more than a point. The
// loss is about 0.25·skewness²/n at 95 % (Hall, Annals of Statistics 16, 1988,
// the 1/n term of the studentized mean), so a point is reached at 0.2·sqrt(n).
func isSkewed(skew float64, n int64) bool {
	return math.Abs(skew) > float64(0.2*math.Sqrt(float64(n)))
}

// looksSkewed tells whether the samples may be of a kind that is. A set without
// its tail looks half as skewed as its kind, and is the very one that misses; the
// intervals that do not warn are to keep the promise by themselves.
func looksSkewed(skew float64, n int64) bool { return isSkewed(2*skew, n) }

// studentized puts an interval around an estimate. It is Student's, unless the
// parts are skewed. Then it is the skewness-adjusted one, which gets most of the
// loss back; what is left of it the method admits.
func (e estimate) studentized(confidence float64, name string) Interval {
	if !e.needsAdjusting() {
		return e.symmetric(confidence, name)
	}
	i := student(e.value, e.variance, e.n, confidence, name).warned("adjusted for skewness")
	return adjusted(i, math.Sqrt(e.variance), e.skew, studentT(confidence, e.n-1))
}

// needsAdjusting tells whether there are enough parts to show that they are skewed, and they are.
func (e estimate) needsAdjusting() bool { return e.n >= adjustable && isSkewed(e.skew, e.n) }

// Positive returns the interval of a mean that cannot be 0 or less, such as that of
// times. Fewer than ten samples do not show how skewed they are, and times mostly have
// their tail to the right: so the interval is Student's of the logarithm, by the delta
// method, which reaches farther to that side.
func (i Interval) Positive() Interval {
	half := (i.High - i.Value) / i.Value
	if i.N >= adjustable || !(half > 0) || math.IsInf(half, 1) {
		return i
	}
	i.Low, i.High = float64(i.Value*dist.Exp(-half)), float64(i.Value*dist.Exp(half))
	return i.With(i.How().Qualified("log scale"))
}

// symmetric is Student's interval in any case, with its caveat. Differences keep
// to it: two designs that do not differ have even differences, however skewed
// the designs are, and the interval fits Student's test.
func (e estimate) symmetric(confidence float64, name string) Interval {
	return student(e.value, e.variance, e.n, confidence, name).doubted(e.skew, e.n, telling)
}

// warned says why the interval may cover less than it promises.
func (i Interval) warned(reason string) Interval { return i.With(i.How().Detailed(reason).Doubted()) }

// doubted adds the caveat of too few samples, or of ones that look skewed.
func (i Interval) doubted(skew float64, n, enough int64) Interval {
	switch {
	case n < enough:
		i = i.warned("few samples")
	case looksSkewed(skew, n):
		i = i.warned("skewed")
	}
	return i
}

// between adds the caveat of a difference whose designs look skewed: their tails
// may hide each other in the differences that were seen.
func (i Interval) between(designs ...estimate) Interval {
	isSkew := func(e estimate) bool { return looksSkewed(e.skew, e.n) }
	if !i.Doubtful() && slices.ContainsFunc(designs, isSkew) {
		i = i.warned("skewed designs")
	}
	return i
}

// adjusted replaces ± t by the roots of Hall's cubic (Willink, Communications
// in Statistics: Theory and Methods 34, 2005): the end on the side of the tail
// moves out, the other one in.
func adjusted(i Interval, deviation, skew, t float64) Interval {
	a := skew / float64(6*math.Sqrt(float64(i.N)))
	root := func(t float64) float64 {
		return (cubeRoot(1+float64(6*a*(t-a))) - 1) / (2 * a)
	}
	i.Low = min(i.Value, i.Value-float64(root(t)*deviation))
	i.High = max(i.Value, i.Value-float64(root(-t)*deviation))
	return i
}

// cubeRoot has the same bits everywhere, which math.Cbrt has not.
func cubeRoot(x float64) float64 {
	if x == 0 {
		return 0
	}
	return math.Copysign(dist.Exp(dist.Log(math.Abs(x))/3), x)
}

// Methods says in a phrase how the intervals of a table or a figure were found,
// each method once. That some did not vary, or are none, is to be seen; that
// some promise too much is said. What stands behind a semicolon is no method,
// but what else the numbers depend on: it is said once, at the end.
// It knows the texts of release 1.0.0, and shortens no others.
func Methods(all []string) string {
	methods := make([]method.Method, len(all))
	for i, text := range all {
		methods[i] = method.FromText(text)
	}
	return method.Caption(methods)
}
