package systems_test

import (
	"fmt"
	"math"
	"strings"
	"testing"
	"time"

	"nines/experiments/decode"
	"nines/experiments/run"
	"nines/experiments/systems"
)

// lifeOf runs a scenario, and returns its only variant.
func lifeOf(t *testing.T, text string) *run.Variant {
	t.Helper()
	f, err := decode.File("life.yaml", []byte(text), nil, systems.Builtin())
	if err != nil {
		t.Fatal(err)
	}
	result, err := run.Execute(f, run.Options{Seed: 1, Study: true})
	if err != nil {
		t.Fatal(err)
	}
	if unanswered := result.Unanswered(); unanswered != nil {
		t.Errorf("there is no answer for %v", unanswered)
	}
	return &result.Variants[0]
}

// probed is a machine with a probe. It takes a fault, the keys of measure, and expectations.
const probed = `
systems: {web: {kind: service, machines: 1, service: 1ms}}
load: {probe: {calls: web, open: 1/s, users: 1, arrivals: constant}}
faults: {down: {crash: each(web), %s}}
measure: {%s}
study: {replications: 100}
expect: [%s]
`

func TestVerdictsOnLifetimes(t *testing.T) {
	const once, wears = "at: 20s, for: 10s", "life: exponential(50s)"
	for _, c := range []struct {
		name, fault, measure, expect string
		want                         run.Status
	}{
		{"a scheduled outage", once, "to: 60s", "time-to-outage(probe) = 20.5s ± 1s", run.Met},
		{"a warm-up", once, "from: 15s, to: 60s", "time-to-outage(probe) = 5.5s ± 1s", run.Met},
		{"too brief for an outage", once, "to: 60s", "'time-to-outage(probe, 15s) > 55s'", run.Met},
		{"no outage, so no upper bound", once, "to: 60s", "'time-to-outage(probe, 15s) < 1y'", run.Undecided},
		{"the end may be an outage", "at: 50s", "to: 60s", "'time-to-outage(probe, 15s) > 55s'", run.Undecided},
		{"short runs understate the mean", wears, "to: 30s", "time-to-outage(probe) < 40s", run.Undecided},
		{"and do not refute it", wears, "to: 30s", "time-to-outage(probe) > 40s", run.Undecided},
		{"but bound it", wears, "to: 30s", "time-to-outage(probe) > 15s", run.Met},
		{"and show a low percentile", wears, "to: 30s", "'time-to-outage(probe, p25) = 14.4s ± 12s'", run.Met},
		{"a few censored runs", wears, "to: 180s", "time-to-outage(probe) = 50s ± 25s", run.Met},
		{"survivors of all faults", "life: 'uniform(30s, 52s)', until: 51s", "to: 60s", "time-to-outage(probe) < 1y", run.Undecided},
		{"mtbf without a repair", wears, "to: 300s", "mtbf(probe) = 50s ± 25s", run.Met},
		{"mtbf of one outage", once, "to: 60s, report: [mtbf(probe)]", "mtbf(probe) > 30s", run.Undecided},
		{"mtbf with repairs", wears + ", repair: 10s", "to: 200s", "mtbf(probe) = 60s ± 15s", run.Met},
	} {
		v := lifeOf(t, fmt.Sprintf(probed, c.fault, c.measure, c.expect))
		if x := v.Expectations[0]; x.Status != c.want {
			t.Errorf("%s: %s is %v, want %v: %v", c.name, x.Text, x.Status, c.want, v.Metrics[x.Metric].Interval)
		}
	}
}

// The probe finds an outage half a minute late on average.
func TestASparseProbeWidensTheInterval(t *testing.T) {
	text := strings.Replace(fmt.Sprintf(probed, "at: 10m", "to: 20m", "time-to-outage(probe) > 5m"), "1/s", "1/m", 1)
	m, _ := lifeOf(t, text).Metric("time-to-outage(probe, 1s, 3)")
	if truth := float64(10 * time.Minute); m.Interval.Low > truth || m.Interval.High < truth || !strings.Contains(m.Caveat, "sparse") {
		t.Errorf("got %v with the caveat %q", m.Interval, m.Caveat)
	}
}

// Without repairs, each array loses its data once, after a fifth of a disk's life.
// Twenty of them lose some every 60 hours.
func TestArraysThatAreNotRenewedHaveAMeanLife(t *testing.T) {
	m, _ := lifeOf(t, `
systems: {array: {kind: raid, level: 0, disks: 5, arrays: 20, fidelity: counters, renew: false}}
faults: {wear: {fail: each(disk), mttf: 6000h}}
measure: {to: 10y, report: [mtbf(loss)]}
study: {replications: 50}
`).Metric("mtbf(loss)")
	if hours := m.Interval.Value / float64(time.Hour); math.Abs(hours-60) > 4*60/math.Sqrt(1000) {
		t.Errorf("mtbf(loss) is %v h, want 60", hours)
	}
}

func TestOnlyTheTimeToAFailureMayExceedTheClock(t *testing.T) {
	const year = float64(365 * 24 * time.Hour)
	read := func(fault string) (string, error) {
		f, err := decode.File("life.yaml", fmt.Appendf(nil, probed, fault, "to: 1s", ""), nil, systems.Builtin())
		if err != nil {
			return "", err
		}
		down := f.Variants[0].Faults[0]
		gap := down.Life
		if gap == nil {
			gap = down.Every
		}
		return fmt.Sprintf("%.0f %t", gap.Mean()/year, down.Periodic()), nil
	}
	for fault, want := range map[string]string{
		"mttf: 6000000h":                         "685 false",
		"life: 'weibull(1, 5000y)'":              "5000 false",
		"every: exponential(83286d), for: 1h":    "228 false",
		"every: 1000y, for: 1h":                  "1000 true",
		"mtbf: 100y..900y, mttr: 1h":             "500 false",
		"availability: 99.99999%, mttr: 8760s":   "2778 false",
		"life: 1y, repair: exponential(300y)":    "only the time to a failure",
		"life: 1y, repair: 'mixture(1: 300y)'":   "only the time to a failure",
		"life: 1y, for: 300y":                    "292 years",
		"life: exponential(2000000000y), at: 0s": "a billion years",
	} {
		got, err := read(fault)
		if err != nil {
			got = err.Error()
		}
		if !strings.Contains(got, want) {
			t.Errorf("%s: got %s, want %s", fault, got, want)
		}
	}
}
