package stripes

import (
	"math"
	"math/bits"
	"slices"
	"testing"
	"time"

	"nines/nodes/storage/hdfs"
	"nines/sim/dist"
)

// sixMachines is a fleet of three racks in which a write needs four DataNodes.
func sixMachines(disks int64, hazards ...Hazard) *model {
	f := &Fleet{Options: hdfs.Default(), Racks: []int{2, 2, 2}, Disks: disks, DiskSpeed: 100e6, CardSpeed: 1250e6, To: time.Hour, Hazards: hazards}
	f.Files, f.Copies, f.Minimum = 1, 4, 4
	return newModel(f)
}

func hazardOf(harm Harm, hours time.Duration, units ...[]int) Hazard {
	return Hazard{Harm: harm, Units: units, Gap: float64(hours * time.Hour), Length: dist.Constant(time.Hour)}
}

// downSets has the chance of each set of DataNodes to be down, by its bits.
type downSets [1 << 6]float64

// or returns the chances after one of some sets, all equally likely, goes down with some chance.
func (d downSets) or(chance float64, sets ...int) (after downSets) {
	for down, before := range d {
		after[down] += before * (1 - chance)
		for _, set := range sets {
			after[down|set] += before * chance / float64(len(sets))
		}
	}
	return after
}

func TestUnwritableEqualsTheSumOverAllSetsOfDataNodes(t *testing.T) {
	each := slices.Collect(slices.Chunk([]int{0, 1, 2, 3, 4, 5}, 1))
	pair := hazardOf(Silences, 19, []int{0, 1, 2, 3}) // a burst among the first four and a NameNode
	pair.Picks, pair.Pool = 2, 5
	zone := hazardOf(Wipes, 50, []int{0, 1, 2, 3})
	zone.Overlaps = true
	got := sixMachines(2, hazardOf(Silences, 9, each...), hazardOf(FailsDisk, 3, each...),
		hazardOf(Silences, 99, []int{0, 1}, []int{4, 5}), pair, zone).unwritable()

	sets := downSets{0: 1}
	for node := range 6 {
		sets = sets.or(1.0/10, 1<<node).or(1.0/4/4, 1<<node)
	}
	sets = sets.or(1.0/100, 0b11).or(1.0/100, 0b110000).or(1-math.Exp(-1.0/50), 0b1111)
	sets = sets.or(1.0/20, 0b11, 0b101, 0b1001, 0b110, 0b1010, 0b1100, 0b1, 0b10, 0b100, 0b1000)
	want := 0.0
	for down, chance := range sets {
		if bits.OnesCount(uint(down)) > 2 {
			want += chance
		}
	}
	if !got.Exact || math.Abs(got.Value/want-1) > 1e-12 {
		t.Errorf("got %+v, want exactly %v", got, want)
	}
}

func TestBurstsThatOverlapArePoisson(t *testing.T) {
	burst := hazardOf(Silences, 2, []int{0, 1, 2, 3, 4, 5})
	burst.Picks, burst.Pool, burst.Overlaps = 1, 6, true
	// Single picks split the Poisson count, so the DataNodes are down independently.
	down := 1 - math.Exp(-0.5/6)
	want := 1 - math.Pow(1-down, 6) - 6*down*math.Pow(1-down, 5) - 15*down*down*math.Pow(1-down, 4)
	got := sixMachines(1, burst).unwritable()
	if math.Abs(got.Value/want-1) > 1e-9 {
		t.Errorf("got %v, want %v", got.Value, want)
	}
}

func TestUnwritableUnderShocksEqualsTheSumOverAllSets(t *testing.T) {
	each := slices.Collect(slices.Chunk([]int{0, 1, 2, 3, 4, 5}, 1))
	racks, disks := hazardOf(Silences, 9, []int{0, 1}, []int{2, 3}), hazardOf(FailsDisk, 4, each...)
	racks.Hits, disks.Hits = 0.3, 0.5
	got := sixMachines(2, racks, disks).unwritable()

	want := 0.0
	for _, ofRacks := range [][2]float64{{0.9, 0}, {0.1, 0.3}} { // the share of the time, and the chance of a unit
		for _, ofDisks := range [][2]float64{{0.8, 0}, {0.2, 0.5 * 0.5}} {
			sets := downSets{0: 1}.or(ofRacks[1], 0b11).or(ofRacks[1], 0b1100)
			for node := range 6 {
				sets = sets.or(ofDisks[1], 1<<node)
			}
			for down, chance := range sets {
				if bits.OnesCount(uint(down)) > 2 {
					want += ofRacks[0] * ofDisks[0] * chance
				}
			}
		}
	}
	if !got.Exact || math.Abs(got.Value/want-1) > 1e-12 {
		t.Errorf("got %+v, want exactly %v", got, want)
	}
}

func TestUnitsThatCrossGiveNoUnwritable(t *testing.T) {
	got := sixMachines(1, hazardOf(Silences, 9, []int{0, 1}), hazardOf(Silences, 9, []int{1, 2})).unwritable()
	if got.Withheld == "" {
		t.Errorf("got %+v, want no estimate", got)
	}
}
