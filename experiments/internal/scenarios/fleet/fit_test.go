package fleet

import (
	"errors"
	"math"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"nines/experiments/internal/scenarios/outages"
	"nines/sim/tier"
)

func mustFit(t testing.TB, log *outages.Log, machines int, longest time.Duration) *Fit {
	t.Helper()
	f, err := Of(log, int64(machines), longest)
	if err != nil {
		t.Fatal(err)
	}
	stored, err := Parse(f.String())
	if err != nil || stored.String() != f.String() {
		t.Fatalf("%s is read as %v: %v", f, stored, err)
	}
	return stored
}

// With shocks in force Poisson(a), j machines are all up with probability (1-q)^j exp(-a(1-(1-p)^j)).
func TestDowntimeOfAModel(t *testing.T) {
	m := Model{Life: 30 * day, Repair: 2 * day, Every: 5 * day, Hits: 0.3}
	up := func(j float64) float64 { return math.Pow(30.0/32, j) * math.Exp(-0.4*(1-math.Pow(0.7, j))) }
	for q, want := range map[Quorum]float64{
		single: 1 - up(1), {1, 5}: 1 - up(5), pair: 1 - 2*up(1) + up(2),
		twoOfThree: 1 - 3*up(2) + 2*up(3), threeOfFive: 1 - 10*up(3) + 15*up(4) - 6*up(5),
	} {
		if got := m.Downtime(q); math.Abs(got/want-1) > 1e-8 {
			t.Errorf("%v: got %v, want %v", q, got, want)
		}
	}
}

func TestAKnownShockIsFound(t *testing.T) {
	for _, hits := range []float64{0.05, 0.3, 0.8, 1} {
		w := weather{100, 10000 * oneDay, 100 * oneDay, 3 * time.Hour, []burst{{every: 20 * oneDay, repair: 3 * time.Hour, hits: hits}}}
		m := mustFit(t, w.log(rand.New(rand.NewPCG(1, 1))), w.machines, 0).Whole
		// 500 shocks of lognormal length know their total length within 7%, and small ones their size no better.
		for _, ratio := range []float64{float64(m.Hits) / hits, float64(m.Every / (20 * day)), float64(m.Life / (100 * day)), float64(m.Repair / (3 * hour))} {
			if math.Abs(ratio-1) > 0.25 {
				t.Errorf("a shock of %v every 20d is fitted as %+v", hits, m)
			}
		}
	}
}

// A fit is within 0.2 nines of its log, or else it says so. With -v, this prints the accuracy that the manual states.
func TestClustersAreMatchedOrSaySo(t *testing.T) {
	logs := 25
	if os.Getenv("NINES_LONG") != "" {
		logs = 500
	}
	quorums := []Quorum{twoOfThree, threeOfFive, pair, triple, {4, 7}, {5, 9}}
	near, seen, r := make([]int, len(quorums)), make([]int, len(quorums)), rand.New(rand.NewPCG(3, 4))
	for range logs {
		w := cluster(r)
		log := w.log(r)
		for _, longest := range []time.Duration{0, time.Hour} {
			f := mustFit(t, log, w.machines, longest)
			for i, truth := range trueDowntimes(log, w.machines, longest, quorums...) {
				q := quorums[i]
				if truth < downtimeMin {
					continue
				}
				if kept := f.overlap.downtime(q); math.Abs(kept/truth-1) > 1e-3 {
					t.Fatalf("%v is down for %v, but the fit keeps %v", q, truth, kept)
				}
				off := ninesOff(f.Whole.Downtime(q), truth)
				misfit, says := f.Misfit(int64(q.Of))
				seen[i]++
				if math.Abs(off) <= 0.201 { // what is kept has four digits
					near[i]++
				} else if !says || off > 0 && !misfit.IsOptimistic() {
					t.Errorf("%v is off by %.2f nines without a word:\n%s", q, off, f)
				}
			}
		}
	}
	for i, q := range quorums {
		t.Logf("%d of %d: %d of %d fits are within 0.2 nines", q.Down, q.Of, near[i], seen[i])
		if isMajority := i < 2; isMajority && 100*near[i] < 95*seen[i] {
			t.Errorf("%v: only %d of %d fits are near", q, near[i], seen[i])
		}
	}
}

// One shock can match small majorities, but then misses the outages that take a majority of any size.
func TestOutagesOfTheWholeFleetBesideBursts(t *testing.T) {
	w := weather{200, 2000 * oneDay, 300 * oneDay, time.Hour, []burst{
		{every: 400 * oneDay, repair: time.Hour, hits: 1}, {every: 2 * oneDay, repair: time.Hour, hits: 0.08},
	}}
	log := w.log(rand.New(rand.NewPCG(1, 1)))
	f := mustFit(t, log, w.machines, 0)
	for _, q := range []Quorum{twoOfThree, threeOfFive} {
		if off := ninesOff(f.Whole.Downtime(q), trueDowntimes(log, w.machines, 0, q)[0]); math.Abs(off) > 0.1 {
			t.Errorf("%v is off by %.2f nines", q, off)
		}
	}
	if misfit, says := f.Misfit(15); !says || !misfit.IsOptimistic() {
		t.Errorf("15 machines have the misfit %+v", misfit)
	}
}

func TestNoiseIsNoSilentShock(t *testing.T) {
	r := rand.New(rand.NewPCG(5, 6))
	logs, silent := 0, 0
	for _, machines := range []int{2, 3, 5, 20, 200} {
		for _, rows := range []int{10, 30, 300} {
			for range 20 {
				w := weather{machines: machines, length: 365 * oneDay, life: 365 * oneDay / time.Duration(rows) * time.Duration(machines), repair: 12 * time.Hour}
				f := mustFit(t, w.log(r), machines, 0)
				logs++
				if f.shockMatters() && !f.MayBeChance {
					silent++
				}
			}
		}
	}
	if 100*silent > 2*logs {
		t.Errorf("%d of %d logs of independent machines get a shock that is not doubted", silent, logs)
	}
}

// logOf returns a log of 1,000 hours. Each outage is a machine, its start and its end in hours.
func logOf(rows ...[3]int) *outages.Log {
	log := &outages.Log{Length: 1000 * time.Hour}
	for _, row := range rows {
		log.Outages = append(log.Outages, outages.Outage{Machine: int32(row[0]), Down: time.Duration(row[1]) * time.Hour, Up: time.Duration(row[2]) * time.Hour})
	}
	slices.SortStableFunc(log.Outages, byDown)
	return log
}

func TestOddLogs(t *testing.T) {
	for name, c := range map[string]struct {
		log      *outages.Log
		machines int
		longest  time.Duration
		want     string // the whole, and its halves
	}{
		"one row":           {logOf([3]int{0, 10, 20}), 1, 0, "41.2d 10h 0s 0%; 20.4d 10h 0s 0%; 0s 0s 0s 0%"},
		"no overlap":        {logOf([3]int{0, 10, 20}, [3]int{1, 600, 610}), 4, 0, "82.9d 10h 0s 0%; 82.9d 10h 0s 0%; 82.9d 10h 0s 0%"},
		"across the middle": {logOf([3]int{0, 490, 510}), 10, 0, "416d 20h 0s 0%; 208d 10h 0s 0%; 208d 10h 0s 0%"},
		"replaced":          {logOf([3]int{0, 490, 510}), 10, 2 * time.Hour, "417d 2h 0s 0%; 208d 2h 0s 0%; 0s 0s 0s 0%"},
		"without a length":  {logOf([3]int{0, 10, 10}, [3]int{1, 10, 14}), 10, 0, "208d 2h 0s 0%; 104d 2h 0s 0%; 0s 0s 0s 0%"},
		"always down":       {logOf([3]int{0, 0, 1000}, [3]int{1, 0, 1000}), 2, 0, "60.1m 41.7d 0s 0%; 30m 20.8d 0s 0%; 60.1m 41.7d 0s 0%"},
		"only together":     {logOf([3]int{0, 10, 11}, [3]int{1, 10, 11}), 2, 0, "114y 60m 41.7d 100%; 57y 60m 20.8d 100%; 0s 0s 0s 0%"},
	} {
		f := mustFit(t, c.log, c.machines, c.longest)
		if got := strings.Join([]string{f.Whole.text(), f.Halves[0].text(), f.Halves[1].text()}, "; "); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
	if _, err := Of(logOf([3]int{0, 10, 10}), 5, 0); !errors.Is(err, ErrNoDowntime) {
		t.Errorf("a log without downtime gives %v", err)
	}
}

func TestDamagedTextsAreRefused(t *testing.T) {
	const log = "log: 4 machines, 2 outages, 9d\n"
	for _, text := range []string{
		"", log, "whole: 1d 1h 0s 0%", log + "whole: 1d 1h", log + "whole: 1d 0s 0s 0%", log + "whole: 1d 1h 1ns 5%", log + "whole: 1d 1h 1d 101%",
		log + "whole: NaNd 1h 0s 0%", log + "whole: 1d 1h 0s 0%\nhalf: 1d 1h 0s 0%", log + "whole: 1d 1h 0s 0%\noverlap: 1 -1", log + "whole: 1d 1h 0s 0%\nmore",
	} {
		if f, err := Parse(text); err == nil {
			t.Errorf("%q is read as %v", text, f)
		}
	}
}

// The logs belong to others, so they are not in the repository. Published.Source says where they are from.
func TestPublishedFits(t *testing.T) {
	tier.Middle(t)
	folder := os.Getenv("NINES_OUTAGES")
	if folder == "" {
		t.Skip("set NINES_OUTAGES to a folder with google-2011.csv and gpu-2024.csv, whose columns are machine, start_s and end_s")
	}
	for _, p := range All() {
		if p.Replaced == nil {
			continue
		}
		text, err := os.ReadFile(filepath.Join(folder, p.Name+".csv"))
		if err != nil {
			t.Fatal(err)
		}
		log, err := outages.Read(strings.NewReader(string(text)), outages.Options{File: p.Name, Fleet: p.Fit.Machines})
		if err != nil {
			t.Fatal(err)
		}
		for longest, stored := range map[time.Duration]*Fit{0: p.Fit, ReplacedAfter: p.Replaced} {
			if fresh := mustFit(t, log, int(p.Fit.Machines), longest); fresh.String() != stored.String() {
				t.Errorf("%s with longest %v is stored as\n%sbut fitted as\n%s", p.Name, longest, stored, fresh)
			}
			quorums := []Quorum{twoOfThree, threeOfFive}
			for i, truth := range trueDowntimes(log, int(p.Fit.Machines), longest, quorums...) {
				estimate := stored.Whole.Downtime(quorums[i])
				t.Logf("%s, longest %v, %v: %.4g minutes a year in the log, %.4g in the fit", p.Name, longest, quorums[i], truth*525_960, estimate*525_960)
				if math.Abs(ninesOff(estimate, truth)) > 0.05 {
					t.Errorf("%s is off by more than 0.05 nines", p.Name)
				}
			}
		}
	}
}

func BenchmarkMillionOutages(b *testing.B) {
	w := weather{100_000, 365 * oneDay, 37 * oneDay, 6 * time.Hour, []burst{{every: 100 * oneDay, repair: time.Hour, hits: 0.05}}}
	log := w.log(rand.New(rand.NewPCG(1, 1)))
	b.ReportAllocs()
	for b.Loop() {
		mustFit(b, log, w.machines, 0)
	}
}
