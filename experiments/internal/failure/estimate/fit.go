package estimate

import (
	"cmp"
	"math"
	"slices"
)

// point is a sample as the estimator sees it.
type point struct {
	Reading
	weight  float64
	group   int
	held    held
	length  float64 // of its incident
	longer  float64 // than the mode's mean, weighed by the load; over all incidents that is 0
	heavier float64 // the part of that which is due to the load of its hours; its mean is 0, too
}

// share returns that of the requests which fail in its lasting state.
func (r *Reading) share() float64 {
	if r.Steady == 0 {
		return 0
	}
	return r.Lasting / r.Steady
}

// fit is the mean harm of a mode's incidents, in seconds. The mean length of these is known, so
// the samples need not have it.
type fit struct {
	mean, slope float64
	errors      []float64 // what each sample adds to the error of the mean
	freedom     float64   // degrees of it
	measured    bool      // the slope is the lasting share, and no regression
}

// sums are weighted over samples, of how much longer they are (x) and of their harm (y).
type sums struct{ weight, x, y, xx, xy float64 }

func (m sums) with(x, y, weight float64) sums {
	add := func(sum, term float64) float64 { return sum + float64(weight*term) }
	return sums{m.weight + weight, add(m.x, x), add(m.y, y), add(m.xx, x*x), add(m.xy, x*y)}
}

// regress returns y where x is 0, and its slope.
func (m sums) regress() (mean, slope float64) {
	const (
		varianceMin = 1e-3 // of the lengths; less is rounding
		relativeMin = 1e-9 // the same, by their squares
		slopeMax    = 3    // an outage, and twice as long to catch up; more is noise
	)
	if xx := m.xx - float64(m.x*m.x)/m.weight; xx > max(varianceMin*m.weight, relativeMin*m.xx) {
		slope = max(-slopeMax, min((m.xy-float64(m.x*m.y)/m.weight)/xx, slopeMax))
	}
	return (m.y - float64(slope*m.x)) / m.weight, slope
}

// fitOf moves each sample to the mean length by its own lasting share, if most have one. Otherwise
// it uses a regression estimator. The errors are those of the jackknife (Cochran, Sampling
// Techniques, chapters 5 and 7).
func fitOf(points []point, groups int, length float64) (f fit) {
	var linear sums
	byGroup := make([]sums, groups)
	for i := range points {
		if p := &points[i]; p.Linear {
			linear, byGroup[p.group] = linear.with(0, p.share(), p.weight), byGroup[p.group].with(0, p.share(), p.weight)
		}
	}
	f.measured = 2*linear.weight >= 1
	place := func(p *point) (x, y float64) {
		if !f.measured {
			return p.longer, p.Seconds
		}
		share := p.share()
		if !p.Linear {
			share, _ = cmp.Or(byGroup[p.group], linear).regress()
		}
		// The share may depend on the load, so only a regression over all samples can allow for that.
		return p.heavier, p.Seconds - float64(share*(p.longer-p.heavier))
	}
	var all sums
	for i := range points {
		x, y := place(&points[i])
		all = all.with(x, y, points[i].weight)
	}
	f.mean, f.slope = all.regress()
	if f.measured {
		f.slope, _ = linear.regress()
	} else if len(points) <= 2 {
		f.slope = max(0, min(all.y/max(1, length+all.x), 1))
	}
	if len(points) <= 2 { // a line through these has no error to warn of a wild slope
		f.mean = all.y - float64(f.slope*all.x)
	}
	f.errors, f.freedom = make([]float64, len(points)), float64(len(points)-1)-oneIf(all.xx > 0)
	for i := 0; i < len(points) && len(points) > 1; i++ {
		x, y := place(&points[i])
		without, _ := all.with(x, y, -points[i].weight).regress()
		f.errors[i] = f.mean - without
	}
	f.stratify(points, groups)
	return f
}

// stratify takes the differences between the groups out of the errors, once each can tell its own.
func (f *fit) stratify(points []point, groups int) {
	counts, sums := make([]float64, groups), make([]float64, groups)
	for i := range points {
		counts[points[i].group]++
		sums[points[i].group] += f.errors[i]
	}
	if groups == 1 || slices.Min(counts) < 2 {
		return
	}
	variances := make([]float64, groups)
	for i := range points {
		n := counts[points[i].group]
		f.errors[i] = float64((f.errors[i] - sums[points[i].group]/n) * math.Sqrt(n/(n-1)))
		variances[points[i].group] += float64(f.errors[i] * f.errors[i])
	}
	f.freedom = min(f.freedom-float64(groups-1), effectiveFreedom(variances, counts))
}

// effectiveFreedom returns the degrees of freedom of a sum of the groups' variances (Welch–Satterthwaite).
// Samples of a group that never causes downtime say nothing about the variance of one that does.
func effectiveFreedom(variances, counts []float64) float64 {
	var sum, squares float64
	for g, v := range variances {
		sum, squares = sum+v, squares+float64(v*v)/(counts[g]-1)
	}
	if squares == 0 {
		return math.Inf(1)
	}
	return float64(sum*sum) / squares
}
