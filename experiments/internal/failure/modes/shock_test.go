package modes

import (
	"math"
	"math/bits"
	"testing"

	"nines/sim"
)

// threeParts are the targets of a shock on a cache, three replicas, and three web servers.
var threeParts = func() []Part {
	cache, db, web := Part{"cache", "", 1}, Part{"db", "", 3}, Part{"web", "", 3}
	return []Part{db, web, cache, db, web, db, web}
}()

// Each set of targets must belong to one pattern, and come up there with its binomial chance.
func TestThePatternsOfAShockDivideAllOutcomes(t *testing.T) {
	const drawsEach = 20_000
	n := len(threeParts)
	for _, hits := range []float64{1e-4, 0.03, 0.5, 0.81, 1} {
		s := newShock(hits, int64(n), threeParts, Part{})
		if want := -math.Expm1(float64(n) * math.Log1p(-hits)); math.Abs(s.chance/want-1) > 1e-12 {
			t.Errorf("hits %v: the patterns have a chance of %v, want %v", hits, s.chance, want)
		}
		owners, draws := make(map[uint]*pattern), sim.NewKey(1, 0, "test", 0).At(0, 0)
		for _, p := range s.patterns {
			counts := make(map[uint]float64) // by the set of turns
			for range drawsEach {
				var set uint
				for _, turn := range s.drawTurns(p, int64(n), &draws) {
					set |= 1 << turn
				}
				counts[set]++
			}
			for set, count := range counts {
				if owners[set] != nil {
					t.Fatalf("hits %v: the targets %b are in two patterns", hits, set)
				}
				owners[set] = p
				k := float64(bits.OnesCount(set))
				want := drawsEach * math.Pow(hits, k) * math.Pow(1-hits, float64(n)-k) / p.chance
				if math.Abs(count-want) > 5*math.Sqrt(want)+2 {
					t.Errorf("hits %v: the targets %b came up %v times, want %.1f", hits, set, count, want)
				}
			}
		}
	}
}

// All five are struck in one of 10^15 occurrences, which no draw would show.
func TestAShockHasTheBinomialRateOfEachSize(t *testing.T) {
	const hits, perYear = 0.001, Year / (24 * 3600)
	table := tableOf("shock: {crash: db, hits: 0.1%, every: exponential(1d), repair: exponential(1h)}")
	bySize := make(map[int]Frequency)
	for _, m := range table.Modes[1:] {
		size := len(m.example.Incidents[0].Blows)
		bySize[size] = bySize[size].Plus(m.Frequency())
	}
	for size, ways := range map[int]float64{1: 5, 2: 10, 3: 10, 4: 5, 5: 1} {
		want := perYear * ways * math.Pow(hits, float64(size)) * math.Pow(1-hits, float64(5-size))
		if got := bySize[size]; math.Abs(got.PerYear/want-1) > 1e-9 || math.Abs(got.Length/3600-1) > 1e-9 {
			t.Errorf("%d at once: %+v, want %v a year for an hour", size, got, want)
		}
	}
}

func TestOccurrencesThatStrikeNothingDelayTheNextIncident(t *testing.T) {
	const incidents = 200_000
	for _, schedule := range []string{"every: exponential(10h)", "every: 10h", "life: exponential(9h)", `life: "uniform(8h, 10h)"`} {
		table := tableOf("shock: {crash: db, hits: 2%, repair: 1h, " + schedule + "}")
		table.openCalendar(1)
		table.layOut(incidents)
		got := float64(table.Risks[0].due) / (table.calendar.now / 3600)
		if want := (1 - math.Pow(0.98, 5)) / 10; math.Abs(got/want-1) > 5/math.Sqrt(incidents) {
			t.Errorf("%s: %v incidents an hour, want %v", schedule, got, want)
		}
	}
}
