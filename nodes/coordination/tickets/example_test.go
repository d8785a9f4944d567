package tickets_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/coordination/tickets"
	"nines/nodes/nodestest"
)

// The clerk n1 stands still just before it learns that it has the lock.
func ExampleMember() {
	const ms = time.Millisecond
	for _, fencing := range []bool{false, true} {
		w := nodestest.NewWorld(new(testing.T), nodestest.Options{Nodes: 3, Boot: func() nodes.Protocol {
			return &tickets.Member{Lease: 200 * ms, Fencing: fencing}
		}})
		take := ask.Request{Operation: ask.Operation{Verb: tickets.Take}, Remaining: time.Second}
		w.Ask(100*ms, 1, take)
		w.At(102*ms, func() { w.Node(1).Pause() })
		w.Ask(400*ms, 2, take)
		w.At(500*ms, func() { w.Node(1).Resume() })
		w.Run(time.Second)
		fmt.Printf("fencing: %v\n%s\n", fencing, strings.Join(w.Lines, "\n"))
	}
	// Output:
	// fencing: false
	// 402ms n0 expired
	// 406ms request for a ticket at n2: ok 1
	// 503ms request for a ticket at n1: ok 1
	// fencing: true
	// 402ms n0 expired
	// 406ms request for a ticket at n2: ok 1
	// 503ms request for a ticket at n1: fail, the lease ran out
}
