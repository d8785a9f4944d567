package dist

import "math"

// Deviation returns the standard deviation of a distribution; NaN if it is not
// known. Closed forms ask.
func Deviation(d Distribution) float64 {
	switch d := d.(type) {
	case *constant:
		return 0
	case *uniform:
		return d.width / math.Sqrt(12)
	case *exponential:
		return d.mean
	case *drive:
		return d.mean
	case *normal:
		return d.deviation
	case *lognormal:
		return d.Mean() * math.Sqrt(Exp(float64(d.sigma*d.sigma))-1)
	case *weibull:
		mean := gammaFunction(1 + 1/d.shape)
		return d.scale * math.Sqrt(gammaFunction(1+2/d.shape)-float64(mean*mean))
	case *pareto:
		if d.alpha <= 2 {
			return math.Inf(1)
		}
		return d.Mean() / math.Sqrt(d.alpha*(d.alpha-2))
	case *gamma:
		return d.scale * math.Sqrt(d.shape)
	case *mixture:
		total, squares := 0.0, 0.0 // how far the parts scatter, and how far they lie apart
		for _, part := range d.parts {
			inner, apart := Deviation(part.Distribution), part.Distribution.Mean()-d.Mean()
			total += part.Weight
			squares += float64(part.Weight * (float64(inner*inner) + float64(apart*apart)))
		}
		return math.Sqrt(squares / total)
	}
	return math.NaN()
}
