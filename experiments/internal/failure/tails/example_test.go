package tails_test

import (
	"fmt"
	"time"

	"nines/experiments/decode"
	"nines/experiments/internal/failure/tails"
	"nines/experiments/systems"
	"nines/sim"
)

func Example() {
	file, err := decode.File("shop.yaml", []byte(`
systems:
  web: {kind: service, service: "mixture(0.9999999: 5ms, 0.0000001: 40m)"}
load: {users: {calls: web, rate: 10/s, deadline: 1s}}
measure: {to: 60s}`), nil, systems.Builtin())
	if err != nil {
		panic(err)
	}
	tapped := tails.Install(file.Variants[0], time.Second)
	world := tapped.Scenario.Start(sim.Options{Seed: 1})
	defer world.Engine.Close()
	for _, tap := range tapped.Taps {
		for _, band := range tap.Withhold(1e-4, 1e-10) {
			tap.ArmAfter(0, band.Length)
			if err := world.Engine.Run(world.Engine.Now().Add(10 * time.Second)); err != nil {
				panic(err)
			}
			fmt.Printf("%s takes %v with a chance of %.2g; forced: %t\n", tap.Path, band.Length, band.Chance, !tap.Armed())
		}
	}
	// Output:
	// systems.web.service takes 40m0s with a chance of 1e-07; forced: true
}
