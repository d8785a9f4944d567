package convergence_test

import (
	"fmt"
	"time"

	"nines/experiments/systems/convergence"
	"nines/network"
	"nines/nodes"
	"nines/sim"
)

// One copy is written twice before the other catches up.
func ExampleLedger() {
	e := sim.New(sim.Options{})
	cluster := nodes.NewCluster(e, network.New(e, new(network.Topology), nil))
	l := convergence.NewLedger(cluster, func(uint64) []nodes.ID { return []nodes.ID{0, 1} })
	e.At(sim.Time(1*time.Second), func() { l.Holds(0, 7, 41) })
	e.At(sim.Time(2*time.Second), func() { l.Holds(0, 7, 42) })
	e.At(sim.Time(5*time.Second), func() { l.Holds(1, 7, 42) })
	if err := e.Run(sim.Never); err != nil {
		fmt.Println(err)
	}
	fmt.Printf("%+v\n", l.Spells)
	// Output: [{Key:7 From:1.000 s To:5.000 s Written:2.000 s}]
}
