package raft_test

import (
	"fmt"

	"nines/nodes/consensus/raft"
)

// Three servers elect a leader and commit a command. The network is a queue.
func Example() {
	voters := raft.SetOf(1, 2, 3)
	var servers [4]*raft.Node
	var disks [4]raft.Stable
	for id := range voters.All() {
		disks[id] = raft.Bootstrap(voters)
		servers[id] = raft.New(id, disks[id], raft.Options{EagerCommit: true})
	}
	var network []raft.Message
	carryOut := func(id raft.ID) {
		effects := servers[id].Effects()
		network = append(network, effects.Messages...)
		disks[id].Apply(effects.Save)
		network = append(network, effects.Promises...)
		for _, e := range effects.Committed {
			fmt.Printf("S%d applies %v %q\n", id, e.Position, e.Data)
		}
	}
	run := func(id raft.ID) {
		for carryOut(id); len(network) > 0; network = network[1:] {
			servers[network[0].To].Step(network[0])
			carryOut(network[0].To)
		}
	}

	servers[1].Timeout()
	run(1)
	servers[1].Propose([]byte("x = 1"))
	run(1)
	// Output:
	// S1 applies 1@1 ""
	// S2 applies 1@1 ""
	// S3 applies 1@1 ""
	// S1 applies 2@1 "x = 1"
	// S2 applies 2@1 "x = 1"
	// S3 applies 2@1 "x = 1"
}
