package fleet_test

import (
	"fmt"
	"time"

	"nines/experiments/internal/scenarios/fleet"
	"nines/experiments/internal/scenarios/outages"
)

// Each of ten machines is down for an hour by itself, and once all are down together.
func Example() {
	const day = 24 * time.Hour
	log := &outages.Log{Length: 100 * day}
	for machine := range int32(10) {
		at := time.Duration(machine) * day
		log.Outages = append(log.Outages, outages.Outage{Machine: machine, Down: at, Up: at + time.Hour})
	}
	for machine := range int32(10) {
		log.Outages = append(log.Outages, outages.Outage{Machine: machine, Down: 70 * day, Up: 70*day + time.Hour})
	}
	f, _ := fleet.Of(log, 10, 0)
	fmt.Println("life", f.Whole.Life, "repair", f.Whole.Repair)
	fmt.Println("shock every", f.Whole.Every, "hits", f.Whole.Hits)
	fmt.Println("in the first half:", f.Halves[0].HasShock())
	// Output:
	// life 99.8d repair 60m
	// shock every 100d hits 100%
	// in the first half: false
}
