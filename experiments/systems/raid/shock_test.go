package raid_test

import (
	"fmt"
	"math"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/report"
	"nines/experiments/run"
	"nines/experiments/scenariotest"
	"nines/experiments/stats"
	"nines/experiments/systems"
	"nines/sim/tier"
)

const (
	rs73     = "level: rs, disks: 10, checks: 3"
	seldom   = "wear: {fail: each(disk), life: exponential(1000000h), repair: exponential(24h)}, "
	badBatch = "batch: {fail: disk, hits: 5%, every: exponential(10y), repair: exponential(58h)}"
)

func decodeShocked(t testing.TB, array, faults string, settings ...string) *experiments.File {
	t.Helper()
	text := fmt.Sprintf("systems: {array: {kind: raid, fidelity: counters, capacity: 1TB, %s}}\nfaults: {%s}\n"+
		"measure: {to: 1y, report: [P(loss), mtbf(loss)]}\n", array, faults)
	return scenariotest.Decode(t, systems.Builtin(), text, settings...)
}

// standardError is that of an estimate with a 95% interval.
func standardError(i stats.Interval) float64 { return (i.High - i.Low) / 2 / 1.96 }

// The values come from a separate program, which solves the chain of all arrays by uniformisation.
func TestLossesUnderShocksAreThoseOfTheChain(t *testing.T) {
	rows := []struct {
		array, faults string
		chance        float64
		// The years between losses, in a mission as sampling counts them, and in the long run; 0 if not known.
		years, mttdl float64
	}{
		{rs73, "wear: {fail: each(disk), life: exponential(170900h), repair: exponential(58h)}, " + badBatch, 1.08486778e-4, 9217.21346, 9214.00584},
		{"level: 5, disks: 4, arrays: 3", "wear: {fail: each(disk), life: exponential(20000h), repair: exponential(50h)}, " +
			"batch: {fail: disk, hits: 10%, every: exponential(1y), repair: exponential(300h)}", 0.203841982, 36091.191 / 8760, 0},
		{rs73, seldom + "batch: {fail: disk, hits: 0.03%, every: exponential(10y), repair: exponential(58h)}", 4.98161588e-13, 2.00738078e12, 2.00005418e12},
		{"level: 6", seldom + "small: {fail: disk, hits: 0.1%, every: exponential(720h), repair: exponential(58h)}, " +
			"large: {fail: disk, hits: 1%, life: exponential(200y), repair: exponential(58h)}", 1.49534337e-6, 0, 0},
		{"level: 6, unreadable: 1e-15", "wear: {fail: each(disk), life: exponential(1000000h), repair: {time: exponential(24h), discipline: serial}}, " +
			"batch: {fail: disk, hits: 0.02%, life: exponential(200h), repair: exponential(100h)}", 4.01565619e-6, 0, 0},
	}
	for _, row := range tier.Size(t, rows[:2], rows) {
		for _, method := range []string{"exact", "sampling"} {
			isExact := method == "exact"
			if isExact && strings.Contains(row.array, "arrays") {
				continue
			}
			years := row.years
			if isExact {
				years = row.mttdl
			}
			got := estimated(t, decodeShocked(t, row.array+", estimate: "+method, row.faults), 1)
			for k, want := range []float64{row.chance, years * 8760 * 3600e9} {
				m := got[k]
				tolerance := min(0.05*want, max(1e-7*want, 3*standardError(m.Interval)))
				if want > 0 && (!m.Computed || m.Exact != isExact || math.Abs(m.Interval.Value-want) > tolerance) {
					t.Errorf("%s, %s, %s: %s is %v, want %g", row.array, row.faults, method, m.Expression.Text, m.Interval, want)
				}
			}
		}
	}
}

// Each of ten arrays loses data in 35% of the shocks. Were they independent, the chance would be 3.4%.
func TestOneShockReachesAllArrays(t *testing.T) {
	const q = 0.3503892816
	want := 1 - math.Exp(-(1-math.Pow(1-q, 10))/100)
	got := estimated(t, decodeShocked(t, rs73+", arrays: 10", "batch: {fail: disk, hits: 30%, every: exponential(100y), for: 1h}"), 1)[0].Interval
	if math.Abs(got.Value-want) > min(0.05*want, 3*standardError(got)) {
		t.Errorf("got %v, want %g", got, want)
	}
}

func TestPeriodOfAShockMayExceedTheClock(t *testing.T) {
	const want = 0.3503892816 / 1000
	got := estimated(t, decodeShocked(t, rs73, "batch: {fail: disk, hits: 30%, every: 1000y, for: 1h}"), 1)[0].Interval
	if math.Abs(got.Value-want) > min(0.05*want, 3*standardError(got)) {
		t.Errorf("got %v, want %g", got, want)
	}
}

// Most of these losses need a disk that has worn out in the day before the shock, which few missions have.
func TestShockAtAFixedTimeMeetsWornDisks(t *testing.T) {
	tier.Middle(t)
	const hits, worn = 1e-4, 24 / (1e6 + 24)
	faults := "wear: {fail: each(disk), life: exponential(1000000h), repair: 24h}, batch: {fail: disk, hits: 0.01%, at: 100d, for: 1s}"
	ofWear := 4 * 210 * math.Pow(worn, 4) * 364.25 // the leading term; no loss can come in the first 18 hours, on average
	want := 210*(math.Pow(hits+worn, 4)-math.Pow(worn, 4)) + ofWear
	got := estimated(t, decodeShocked(t, rs73, faults), 1)[0].Interval
	if math.Abs(got.Value/want-1) > 0.03 {
		t.Errorf("got %v, want %g", got, want)
	}
}

// Where losses can be counted, sampling describes the model that runs simulate.
func TestSamplingUnderShocksAgreesWithRuns(t *testing.T) {
	const weibull = `wear: {fail: each(disk), life: "weibull(0.7, 3y)", repair: 10d}, `
	rows := [][2]string{
		{"level: 6, disks: 6, spares: 1, rebuild: 2MB/s", "a: {fail: disk, hits: 10%, at: 10d, every: exponential(40d), for: 30d}"},
		{"level: 6, disks: 6", weibull + "a: {fail: disk, hits: 15%, every: exponential(100d), for: 20d}"},
		{"level: 6, disks: 6, arrays: 3", weibull + `a: {fail: disk, hits: 8%, every: 100d, repair: "lognormal(10d, 1)", until: 300d}`},
		{"level: 6, disks: 6, spares: 1, rebuild: 2MB/s", "wear: {fail: each(disk), life: exponential(2y), repair: {delivery: exponential(20d)}}, " +
			`a: {fail: disk, hits: 15%, life: "weibull(2, 100d)", for: 30d}`},
		{"level: rs, disks: 10, checks: 4, groups: 2, latent: exponential(1y), scrub: 30d, unreadable: 1e-14",
			weibull + "a: {fail: disk, hits: 12%, every: exponential(100d), for: 20d}"},
		{"level: 10, disks: 6, arrays: 2, unreadable: 1e-15", "wear: {fail: each(disk), life: exponential(5y), repair: {time: 5d, discipline: serial}}, " +
			"a: {fail: disk, hits: 20%, every: exponential(2y), for: 20d}, b: {fail: disk, hits: 5%, at: 50d, for: 40d}"},
		{"level: 6, disks: 6", "wear: {fail: each(disk), life: exponential(8y)}, a: {fail: disk1+disk2+array.disk5, hits: 30%, every: exponential(200d), for: 20d}"},
	}
	for _, row := range tier.Size(t, rows[:1], rows) {
		counted, err := run.Execute(decodeShocked(t, row[0]+", estimate: runs", row[1]), run.Options{Seed: 1, Replications: tier.Size[int64](t, 2000, 10_000)})
		if err != nil {
			t.Fatal(err)
		}
		for k, m := range estimated(t, decodeShocked(t, row[0]+", estimate: sampling", row[1]), 1) {
			got, want := m.Interval, counted.Variants[0].Metrics[k].Interval
			if !m.Computed || math.Abs(got.Value-want.Value) > 3*math.Hypot(standardError(got), standardError(want)) {
				t.Errorf("%s: %s is %v, but runs count %v", row, m.Expression.Text, got, want)
			}
		}
	}
}

// The rest of a shock must not strike the new disks of an array that it has destroyed.
func TestShockIsOneBlow(t *testing.T) {
	for _, fidelity := range []string{"counters", "bytes"} {
		o := observe(t, "systems: {array: {kind: raid, level: 5, disks: 8, capacity: 1MiB, fidelity: "+fidelity+"}}\n"+
			"faults: {batch: {fail: disk, hits: 100%, at: 1d, every: 1d, for: 2d}}\n"+
			"measure: {to: 84h, report: [count(loss), count(failure)]}", 1, 0)
		losses, failures := reported(t, o, "count(loss)").Num, reported(t, o, "count(failure)").Num
		if losses != 3 || failures != 3*8 {
			t.Errorf("%s: three shocks give %d losses and %d failures", fidelity, losses, failures)
		}
	}
}

func TestShocksThatCannotBeComputedSayWhy(t *testing.T) {
	for want, row := range map[string][2]string{
		"has no `hits`":           {rs73, seldom + `batch: {fail: "random(2, disk)", every: exponential(10y), for: 58h}`},
		"must not have `if`":      {rs73, "batch: {fail: disk, hits: 5%, every: exponential(10y), for: 58h, if: calm}"},
		"must be all their disks": {rs73 + ", arrays: 2", "batch: {fail: disk1+disk2, hits: 5%, every: exponential(10y), for: 58h}"},
		"must not share disks":    {"level: 10, disks: 5", badBatch},
	} {
		m := estimated(t, decodeShocked(t, row[0], row[1]), 1)[0]
		if m.Computed || !strings.Contains(m.Caveat, want) {
			t.Errorf("%s: got %v and %q, want a reason with %q", row, m.Interval, m.Caveat, want)
		}
	}
}

// nines year refuses a scenario without a workload.
func TestBurstOfDisksIsPointedToHits(t *testing.T) {
	f := decodeShocked(t, rs73, seldom+`batch: {fail: "random(2, disk)", every: exponential(200y), for: 58h}`)
	r, err := run.Execute(f, run.Options{Seed: 1, Replications: 1})
	if err != nil {
		t.Fatal(err)
	}
	said := strings.Join(report.Caveats(r).Strings(), " ")
	if !strings.Contains(said, "with the key hits") || strings.Contains(said, "nines year") {
		t.Errorf("the caveats are %q", said)
	}
}
