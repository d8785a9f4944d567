package raid_test

import (
	"math"
	"os"
	"strings"
	"testing"
	"time"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/systems"
	"nines/sim"
	"nines/sim/tier"
)

// mean runs a scenario of testdata, and returns the mean of a count or a duration.
func mean(t *testing.T, name, measure string, runs uint64, settings ...string) (value float64, f *experiments.File) {
	t.Helper()
	raw, err := os.ReadFile("testdata/" + name)
	if err == nil {
		f, err = decode.FileIn(os.DirFS("testdata"), name, raw, append(settings, `measure.report=["`+measure+`"]`), systems.Builtin())
	}
	if err != nil {
		t.Fatal(err)
	}
	for i := range runs {
		o, err := f.Variants[0].Run(sim.Options{Seed: 1, Replication: i})
		if err != nil {
			t.Fatal(err)
		}
		value += float64(reported(t, o, measure).Num)
	}
	return value / float64(runs), f
}

// Disks that are still alive count. The file has 18 failures in 787 years of use,
// but few of them are early: the fourth is at 16,293 h, when 1.478 % have failed.
func TestCaseOfCensoredLifetimes(t *testing.T) {
	tier.Middle(t)
	const runs, want = 1000, 20 * 0.01478 * 8760 / 16293
	got, f := mean(t, "lifetimes.yaml", "count(failure)", runs)
	if math.Abs(got-want) > 3*math.Sqrt(want/runs) {
		t.Errorf("%v of 20 new disks fail in a year, want %.3f", got, want)
	}
	// Four of 20 must be missing at once: 4 C(20, 4) λ⁴ repair³ in a year.
	loss := 4 * 4845 * math.Pow(want/20, 4) * math.Pow(3.0/365, 3)
	if _, f := mean(t, "lifetimes.yaml", "P(loss)", 0); math.Abs(estimated(t, f, 1)[0].Interval.Value/loss-1) > 0.05 {
		t.Errorf("P(loss) is %v, want %.3g", estimated(t, f, 1)[0].Interval, loss)
	}
	if told := strings.Join(f.Remarks, "\n"); !strings.Contains(told, "18 of 400 records failed, 2.3% for each year") {
		t.Errorf("the remarks are %q", told)
	}
}

// The output of hey is in seconds, and its one refused request took 5 ms.
func TestCaseOfMeasuredLatencies(t *testing.T) {
	const p50 = "latency(users, p50)"
	all, _ := mean(t, "latencies.yaml", p50, 1)
	refused, _ := mean(t, "latencies.yaml", p50, 1, `links.default=empirical("data/hey.csv", "response-time", s, where("status-code", 429))`)
	if want, _ := mean(t, "latencies.yaml", p50, 1, "links.default=5ms"); refused != want || all <= want || all > 4*want {
		t.Errorf("%v ns with all rows, %v with the refused one, %v with 5ms", all, refused, want)
	}
}

// 8 TB at half of 150 MB/s take 29.6 h. Read errors lose data only if a second
// disk is missing.
func TestCaseOfARebuildAtHalfSpeed(t *testing.T) {
	for _, fidelity := range []string{"systems.md0.fidelity=bytes", "systems.md0.fidelity=counters"} {
		if got, _ := mean(t, "mdadm.yaml", "duration(repair, p50)", 1, fidelity); math.Abs(time.Duration(got).Hours()-29.63) > 0.01 {
			t.Errorf("%s: %v", fidelity, time.Duration(got))
		}
		one, _ := mean(t, "mdadm.yaml", "count(loss)", 1, fidelity, "systems.md0.unreadable=1e-14")
		two, _ := mean(t, "mdadm.yaml", "count(loss)", 1, fidelity, "systems.md0.unreadable=1e-14", "faults.dead.fail=disk1+disk2")
		if one > 0 || two == 0 {
			t.Errorf("%s: %v losses without one disk, %v without two", fidelity, one, two)
		}
	}
}
