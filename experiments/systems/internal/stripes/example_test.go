package stripes_test

import (
	"fmt"
	"time"

	"nines/experiments/systems/internal/stripes"
	"nines/nodes/storage/hdfs"
	"nines/sim/dist"
)

// Three replicas on twenty machines, each of which is down for four hours a month.
func Example() {
	const day = 24 * time.Hour
	f := stripes.Fleet{Options: hdfs.Default(), Racks: []int{10, 10}, Disks: 1, DiskSpeed: 100e6, CardSpeed: 1250e6, To: 365 * day}
	f.Files = 100
	reboot := stripes.Hazard{Harm: stripes.Silences, Gap: float64(30 * day), Length: dist.Exponential(4 * time.Hour)}
	for dataNode := range 20 {
		reboot.Units = append(reboot.Units, []int{dataNode})
	}
	f.Hazards = []stripes.Hazard{reboot}
	r, err := f.Estimate(1, 0.95, nil)
	if err != nil {
		panic(err)
	}
	fmt.Printf("unreadable %.0e of the time, degraded %.0e, lost %v\n", r.Unreadable.Value, r.Degraded.Value, r.Losses.Value)
	// Output: unreadable 5e-10 of the time, degraded 9e-04, lost 0
}
