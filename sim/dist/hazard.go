package dist

import (
	"math"
	"slices"
	"sort"
)

// Hazard returns the cumulative hazard of a distribution: H(x) = -ln P(X > x), for
// x above 0. What has reached the age a survives until b with the chance
// exp(H(a) - H(b)). The result is nil if H is not known.
func Hazard(d Distribution) func(x float64) float64 {
	switch d := d.(type) {
	case *exponential:
		return func(x float64) float64 { return x / d.mean }
	case *weibull:
		return func(x float64) float64 { return power(x/d.scale, d.shape) }
	case *pareto:
		return func(x float64) float64 { return float64(d.alpha * Log(max(1, x/d.scale))) }
	case *constant:
		return func(x float64) float64 { return normalHazard(x-d.value, 0) }
	case *uniform:
		return func(x float64) float64 { return HazardOf(max(0, x-d.low) / max(d.width, 0x1p-500)) }
	case *normal:
		return func(x float64) float64 { return normalHazard(x-d.mean, d.deviation) }
	case *lognormal:
		return func(x float64) float64 { return normalHazard(Log(x/d.median), d.sigma) }
	case *gamma:
		return func(x float64) float64 { return gammaHazard(d.shape, x/d.scale) }
	case *empirical:
		return d.hazard()
	case *drive:
		return Hazard(d.exponential)
	case *lifetimes:
		return d.hazard
	case *mixture:
		return d.hazard()
	}
	return nil
}

// ChanceOf returns the chance to fail under a cumulative hazard, 1 - exp(-hazard).
// It keeps the digits of a small one.
func ChanceOf(hazard float64) float64 {
	if hazard < 1e-5 {
		return hazard / (1 + float64(hazard/2))
	}
	return 1 - Exp(-hazard)
}

// HazardOf is the inverse of ChanceOf. It is +Inf from a chance of 1 on.
func HazardOf(chance float64) float64 {
	if chance < 1e-5 {
		return chance / (1 - float64(chance/2))
	}
	return -Log(max(0, 1-chance))
}

// upTo counts the sorted values that are at most x.
func upTo(sorted []float64, x float64) int {
	return sort.Search(len(sorted), func(i int) bool { return sorted[i] > x })
}

func (d *empirical) hazard() func(float64) float64 {
	sorted := slices.Compact(slices.Sorted(slices.Values(d.values)))
	rows, all := make([]int64, len(sorted)+1), int64(0) // rows[i] have one of the i least values
	for i, value := range d.values {
		rows[upTo(sorted, value)] += d.upTo[i] - all
		all = d.upTo[i]
	}
	for i := range sorted {
		rows[i+1] += rows[i]
	}
	return func(x float64) float64 { return HazardOf(float64(rows[upTo(sorted, x)]) / float64(all)) }
}

func (d *lifetimes) hazard(x float64) float64 {
	if x < d.longest {
		return HazardOf(interpolate(d.ages, d.failed, x))
	}
	return HazardOf(1-d.alive) + (x-d.longest)/d.rest
}

func (m *mixture) hazard() func(float64) float64 {
	parts := make([]func(float64) float64, len(m.parts))
	for i, part := range m.parts {
		if parts[i] = Hazard(part.Distribution); parts[i] == nil {
			return nil
		}
	}
	return func(x float64) float64 {
		failed, total := 0.0, 0.0
		for i, part := range m.parts {
			failed += float64(part.Weight * ChanceOf(parts[i](x)))
			total += part.Weight
		}
		return HazardOf(failed / total)
	}
}

// normalHazard is that of a normal distribution around 0, whose square is a gamma
// variable.
func normalHazard(x, deviation float64) float64 {
	beyond := math.Inf(1) // the hazard of the absolute value
	if z := x / deviation; deviation > 0 {
		beyond = gammaHazard(0.5, float64(z*z/2))
	}
	if x < 0 {
		return HazardOf(float64(Exp(-beyond) / 2))
	}
	return beyond + math.Ln2
}

// gammaHazard is that of a gamma distribution of scale 1. It sums the series of the
// incomplete gamma function below the mean, and its continued fraction above
// (Abramowitz and Stegun, 6.5.29 and 6.5.31).
func gammaHazard(shape, x float64) float64 {
	if x == 0 || math.IsInf(x, 1) {
		return x
	}
	front := float64(shape*Log(x)) - x - logGamma(shape)
	if x < shape+2 {
		sum := 0.0
		for term, k := 1/shape, shape+1; term > 1e-16*sum; k++ {
			sum += term
			term = term * x / k
		}
		return HazardOf(float64(sum * Exp(front)))
	}
	tail := 0.0
	for k := 40 + math.Floor(2*math.Sqrt(shape)); k > 0; k-- {
		tail = k * (shape - k) / (x + k + k + 1 - shape + tail)
	}
	return Log(x+1-shape+tail) - front
}

// logGamma returns ln Γ(z), by Stirling's series where Γ(z) is too large.
func logGamma(z float64) float64 {
	if z < 100 {
		return Log(gammaFunction(z))
	}
	return float64((z-0.5)*Log(z)) - z + float64(Log(2*math.Pi)/2) + 1/(12*z) - 1/(360*z*z*z)
}
