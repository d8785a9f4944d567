package limit_test

import (
	"math/rand/v2"
	"testing"
	"time"

	"golang.org/x/time/rate"

	"nines/nodes/resilience/limit"
	"nines/sim"
)

func TestTokenBucketDecidesAsTheGoLibrary(t *testing.T) {
	for seed := range uint64(300) {
		r := rand.New(rand.NewPCG(seed, 0))
		perSecond := []float64{1.0 / 60, 0.7, 1, 3, 100, 12345.6, 1e6}[r.IntN(7)]
		ours, counter := limit.Rate{PerSecond: perSecond, Burst: 1 + r.Int64N(1<<r.IntN(8))}, limit.Counter{}
		theirs, now := rate.NewLimiter(rate.Limit(perSecond), int(ours.Burst)), sim.Start
		gap := 1e9 / perSecond / (0.5 + 2*r.Float64())
		for i := range 1000 {
			if seed%4 == 0 { // arrivals that meet the tokens exactly, and each other
				now = now.Add(time.Duration(r.IntN(3)) * time.Duration(0.5e9/perSecond))
			} else {
				now = now.Add(time.Duration(gap * r.ExpFloat64()))
			}
			if got, want := counter.Allow(&ours, now), theirs.AllowN(time.Unix(0, int64(now)), 1); got != want {
				t.Fatalf("seed %d, %+v, request %d at %v: allowed %v, the library %v", seed, ours, i, now, got, want)
			}
		}
	}
}

func TestWindowsAllowWhatTheirDefinitionDoes(t *testing.T) {
	const window = 100 * time.Millisecond
	for algorithm, counts := range map[limit.Algorithm]func(then, now sim.Time) bool{
		limit.SlidingWindow: func(then, now sim.Time) bool { return now.Sub(then) < window },
		limit.FixedWindow:   func(then, now sim.Time) bool { return then >= now-now%sim.Time(window) },
	} {
		r, now := rand.New(rand.NewPCG(1, 0)), sim.Start
		ours, counter := limit.Rate{Algorithm: algorithm, PerSecond: 70, Window: window}, limit.Counter{}
		var allowed []sim.Time
		for range 2000 {
			now = now.Add(time.Duration(r.IntN(25)) * time.Millisecond)
			want := len(allowed) < 7 || !counts(allowed[len(allowed)-7], now)
			if counter.Allow(&ours, now) != want {
				t.Fatalf("algorithm %d at %v: want %v", algorithm, now, want)
			}
			if want {
				allowed = append(allowed, now)
			}
		}
	}
}

// saturate keeps a server with some cores as full as the limit allows, for one request.
func saturate(a *limit.Adaptive, cores int64, service time.Duration) {
	in := a.Limit()
	for !a.Allows(in - 1) {
		in--
	}
	a.Observe(sim.Start, limit.Sample{Latency: service * time.Duration(max(in, cores)) / time.Duration(cores), InProgress: in})
}

// Vegas keeps from 3 to 6 times log10 of its limit waiting, through many probes, and after the
// server has become slower for good.
func TestVegasSettlesJustAboveTheCores(t *testing.T) {
	for cores, step := range map[int64]int64{2: 1, 8: 1, 20: 1, 37: 1, 80: 1, 100: 2, 250: 2, 700: 2} {
		a := limit.NewAdaptive(limit.Concurrency{}, sim.Key(1).At(0, 0))
		for _, service := range []time.Duration{25200 * time.Microsecond, 259 * time.Millisecond} {
			for i := range 50_000 {
				saturate(a, cores, service)
				if over := a.Limit() - cores; i > 25_000 && (over < 3*step-1 || over > 6*step) { // rounding up adds one to a queue
					t.Fatalf("%d cores, %v, request %d: the limit is %d", cores, service, i, a.Limit())
				}
			}
		}
	}
}

func TestAIMD(t *testing.T) {
	a := limit.NewAdaptive(limit.Concurrency{AIMD: true, Initial: 30, Most: 31}, sim.Key(1).At(0, 0))
	for _, step := range []struct {
		limit.Sample
		want int64
	}{
		{limit.Sample{InProgress: 14}, 30}, {limit.Sample{InProgress: 15}, 31}, {limit.Sample{InProgress: 31}, 31},
		{limit.Sample{Dropped: true}, 27}, {limit.Sample{Latency: 6 * time.Second}, 24},
		{limit.Sample{Dropped: true}, 21}, {limit.Sample{Dropped: true}, 20},
	} {
		if a.Observe(sim.Start, step.Sample); a.Limit() != step.want {
			t.Fatalf("after %+v the limit is %d, want %d", step.Sample, a.Limit(), step.want)
		}
	}
}
