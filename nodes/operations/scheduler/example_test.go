package scheduler_test

import (
	"fmt"

	"nines/nodes/operations/scheduler"
)

// Four pods are placed on three nodes in two zones, under each rule. -1 is Pending.
func Example() {
	for _, rule := range []scheduler.AntiAffinity{scheduler.Preferred, scheduler.OnePerNode, scheduler.OnePerZone} {
		pool := []*scheduler.Node{{Zone: "a"}, {Zone: "a"}, {Zone: "b"}}
		web := scheduler.NewWorkload(pool, scheduler.Resources{Pods: 1}, rule)
		var pods []int
		for range 4 {
			node := web.Choose(pods, func(int) bool { return true }, nil)
			if node != scheduler.Pending {
				web.Bind(node)
			}
			pods = append(pods, node)
		}
		fmt.Println(pods)
	}
	// Output:
	// [0 2 1 2]
	// [0 2 1 -1]
	// [0 2 -1 -1]
}
