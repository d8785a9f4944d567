package stats_test

import (
	"math"
	"testing"

	"nines/experiments/stats"
	"nines/sim"
	"nines/sim/dist"
)

// observed returns n lives that are watched until a time.
func observed(life dist.Distribution, until float64, n int, draws *sim.Stream) *stats.Survival {
	lives := make([]stats.Lifetime, n)
	for i := range lives {
		span := dist.Draw(life, draws)
		lives[i] = stats.Lifetime{Span: min(span, until), Censored: span > until}
	}
	return stats.KaplanMeier(lives)
}

// Whether it is an estimate or a bound, the interval holds the true mean.
func TestMeanLifeIsCoveredUnderCensoring(t *testing.T) {
	const trials, coverageMin = 200, 0.9 // three standard errors below 95 %
	key := sim.New(sim.Options{Seed: 1}).Key("lives", 0)
	for i, c := range []struct {
		life      dist.Distribution
		until     float64
		n         int
		estimates bool // in most trials
	}{
		{dist.Exponential(1.0), 6, 400, true},
		{dist.Exponential(1.0), 3.5, 400, true},
		{dist.Exponential(1.0), 4, 20, true},
		{dist.Weibull(3, 1.0), 1.4, 400, true},
		{dist.Weibull(0.5, 1.0), 30, 1000, true},
		{dist.Lognormal(1.0, 1), 10, 1000, true},
		{dist.Pareto(1.0, 2.5), 6, 1000, true},
		{dist.Lognormal(1.0, 2), 100, 1000, false},
		{dist.Exponential(1.0), 1, 400, false},
		{dist.Exponential(1.0), 0.01, 2, false},
	} {
		covered, estimated := 0.0, 0
		for trial := range uint64(trials) {
			draws := key.At(sim.Cause(i), trial)
			mean := observed(c.life, c.until, c.n, &draws).MeanWithTail(stats.Confidence)
			if mean.Low <= c.life.Mean() && c.life.Mean() <= mean.High {
				covered++
			}
			if !math.IsInf(mean.Value, 1) {
				estimated++
			}
		}
		t.Log(c.life, c.until, covered/trials, estimated)
		if covered/trials < coverageMin || (2*estimated > trials) != c.estimates {
			t.Errorf("%d lives of %v until %v: %v covered, %d of %d estimated", c.n, c.life, c.until, covered/trials, estimated, trials)
		}
	}
}

// If none of 30 lives ends by 100, nine in ten last that long, and so the mean is above 90.
func TestMeanOfLivesThatNeverEnd(t *testing.T) {
	mean := observed(dist.Constant(200.0), 100, 30, new(sim.Stream)).Mean(stats.Confidence)
	if want := 100 * math.Pow(0.05, 1./30); math.Abs(mean.Low-want) > 1e-6 || !math.IsInf(mean.Value, 1) {
		t.Errorf("got %v, want only the lower bound %v", mean, want)
	}
}
