package raid_test

import (
	"fmt"
	"math"
	"os"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/run"
	"nines/sim/tier"
)

const (
	realDisks = "life: exponential(1000000h), repair: {time: exponential(24h), discipline: %s}"
	tenYears  = "to: 10y, report: [P(loss), mtbf(loss)]"
)

// estimated returns the metrics after a single run.
func estimated(t *testing.T, f *experiments.File, seed uint64) []run.Metric {
	t.Helper()
	r, err := run.Execute(f, run.Options{Seed: seed, Replications: 1})
	if err != nil {
		t.Fatal(err)
	}
	return r.Variants[0].Metrics
}

func TestSamplingFindsWhatTheChainSays(t *testing.T) {
	rows := [][2]string{{`level: "6", arrays: 50, unreadable: 1e-16`, "serial"}}
	if os.Getenv("NINES_LONG") != "" {
		rows = append(rows, [][2]string{
			{`level: "0"`, "parallel"}, {`level: "5", unreadable: 1e-14`, "parallel"}, {`level: "6"`, "serial"}, {`level: "1", disks: 4`, "parallel"},
			{`level: "10", disks: 60, copies: 3`, "parallel"}, {`level: rs, disks: 20, checks: 3`, "serial"},
			{`level: rs, disks: 14, checks: 4`, "parallel"}, {`level: rs, disks: 14, checks: 4`, "serial"},
			{`level: rs, disks: 18, checks: 6`, "parallel"}, {`level: rs, disks: 200, checks: 4`, "parallel"},
		}...)
	}
	for _, row := range rows {
		by := func(method string) []run.Metric {
			return estimated(t, decodeArray(t, row[0]+", estimate: "+method, fmt.Sprintf(realDisks, row[1]), tenYears), 1)
		}
		exact := by("exact")
		for k, m := range by("sampling") {
			i, want := m.Interval, exact[k].Interval.Value
			t.Logf("%s: %.4f of %.4g; n = %d, %s", row, i.Value/want, want, i.N, i.Method)
			if !m.Computed || m.Exact || !exact[k].Exact || math.Abs(i.Value-want) > min(0.05*want, 3*(i.High-i.Value)/1.96) {
				t.Errorf("%s: %s is %v, want %g", row, m.Expression.Text, i, want)
			}
		}
	}
}

// Nine failures in a row give the most uneven weights. Over several seeds, the mean is within
// three standard errors, and the errors are as large as the sampler says.
func TestSamplingKnowsItsError(t *testing.T) {
	if os.Getenv("NINES_LONG") == "" {
		t.Skip("set NINES_LONG=1")
	}
	const seeds, squaresMax = 10, 26.9 // χ² is above that as rarely as an error is above three standard errors
	array, wear := "level: rs, disks: 16, checks: 8, estimate: ", fmt.Sprintf(realDisks, "serial")
	want := estimated(t, decodeArray(t, array+"exact", wear, tenYears), 1)[0].Interval.Value
	var sum, squares float64
	for seed := uint64(1); seed <= seeds; seed++ {
		i := estimated(t, decodeArray(t, array+"sampling", wear, tenYears), seed)[0].Interval
		z := 1.96 * math.Log(i.Value/want) / math.Log(i.High/i.Value)
		sum, squares = sum+z, squares+z*z
		if t.Logf("seed %d: %.4f of %.4g, %.2f standard errors", seed, i.Value/want, want, z); math.Abs(i.Value/want-1) > 0.05 {
			t.Fail()
		}
	}
	if math.Abs(sum) > 3*math.Sqrt(seeds) || squares > squaresMax {
		t.Errorf("the errors add up to %.1f, and their squares to %.1f", sum, squares)
	}
}

func TestIntervalsOfSamplingCover(t *testing.T) {
	if os.Getenv("NINES_LONG") == "" {
		t.Skip("set NINES_LONG=1")
	}
	for _, row := range []struct {
		array, discipline string
		want              float64
	}{{`level: "6"`, "parallel", 8.4712e-9}, {`level: rs, disks: 9, checks: 3`, "serial", 3.6577e-12}} {
		f, covered := decodeArray(t, row.array+", estimate: sampling", fmt.Sprintf(realDisks, row.discipline), tenYears), 0
		for seed := uint64(1); seed <= 300; seed++ {
			if i := estimated(t, f, seed)[0].Interval; i.Low <= row.want && row.want <= i.High {
				covered++
			}
			if seed%100 == 0 {
				t.Logf("%s: %d of %d", row.array, covered, seed)
			}
		}
		if covered < 276 || covered > 294 {
			t.Errorf("%s: %d of 300 intervals cover, want 92 to 98 %%", row.array, covered)
		}
	}
}

// The chance comes from the birth–death chain with the repair rate min(i, 2)/MTTR, solved apart.
func TestTwoRepairers(t *testing.T) {
	const want = 0.0507582
	wear := "life: exponential(2000h), repair: {time: exponential(100h), repairers: 2}"
	for _, method := range tier.Size(t, []string{"exact", "runs"}, []string{"exact", "runs", "sampling"}) {
		f := decodeArray(t, "level: rs, disks: 10, checks: 4, estimate: "+method, wear, "to: 1y, report: [P(loss)]")
		r, err := run.Execute(f, run.Options{Seed: 1, Replications: 1000})
		if err != nil {
			t.Fatal(err)
		}
		got := r.Variants[0].Metrics[0].Interval
		if math.Abs(got.Value-want) > max(1e-6, 3*standardError(got)) {
			t.Errorf("%s: got %v, want %v", method, got, want)
		}
	}
}

func TestMethodFollowsTheModel(t *testing.T) {
	chain := fmt.Sprintf(realDisks, "parallel")
	for _, c := range [][3]string{
		{`level: "6"`, chain, "exact Markov chain"},
		{`level: "6", estimate: runs`, chain, "none in 1"},
		{`level: "6", fidelity: bytes, capacity: 1MiB`, chain, "needs fidelity: counters"},
		{`level: "5"`, "life: exponential(100h), repair: exponential(1d)", "all of 1"},
		{`level: "5"`, "life: weibull(1.12, 461386h), repair: 1d", "importance sampling"},
	} {
		if i := estimated(t, decodeArray(t, c[0], c[1], tenYears), 1)[0].Interval; !strings.Contains(i.Method, c[2]) {
			t.Errorf("%s, %s: %v, want %s", c[0], c[1], i, c[2])
		}
	}
}
