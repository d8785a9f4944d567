package coordinator_test

import (
	"fmt"
	"testing"
	"time"

	"nines/nodes"
	"nines/nodes/consensus/host"
	"nines/nodes/consensus/raft"
	"nines/nodes/coordination/coordinator"
	"nines/nodes/nodestest"
	"nines/sim/dist"
)

type candidate struct{ client *coordinator.Client }

func (c *candidate) Start(env *nodes.Env) {
	c.client = coordinator.Dial(env, []nodes.ID{0}, 4*time.Second)
	coordinator.NewLock(c.client, "/leader", func(token uint64) { fmt.Println(env.Name(), "has token", token) }).Acquire()
}

func (c *candidate) Receive(_ *nodes.Env, _ nodes.ID, m nodes.Message) { c.client.Receive(m) }

// The holder crashes. When its session expires, the next candidate gets a higher token.
func ExampleLock() {
	server := &host.Options{
		Core: host.Raft, Machine: coordinator.Options{Tick: time.Second}.Server, Voters: raft.Set(0).With(1), First: 1,
		Options: raft.Options{MinTimeout: time.Second}, Election: dist.Constant(time.Second), Heartbeat: 100 * time.Millisecond,
	}
	w := nodestest.NewWorld(new(testing.T), nodestest.Options{Nodes: 1, Boot: func() nodes.Protocol { return host.New(server) }})
	boot := func() nodes.Protocol { return new(candidate) }
	a := w.Cluster.Add(nodes.Spec{Name: "a", Boot: boot})
	w.Cluster.Add(nodes.Spec{Name: "b", Boot: boot})
	w.At(time.Second, func() { a.Crash() })
	w.Run(10 * time.Second)
	// Output:
	// a has token 4
	// b has token 5
}
