package primary_test

import (
	"fmt"
	"time"

	"nines/network"
	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/disk"
	"nines/nodes/replication/primary"
	"nines/nodes/replication/register"
	"nines/sim"
	"nines/sim/dist"
)

// A client writes to the primary, which dies; half a second later another
// machine has its place, and the value.
func Example() {
	e := sim.New(sim.Options{Seed: 1})
	net := network.New(e, &network.Topology{Default: network.Link{Latency: dist.Constant(time.Millisecond)}}, nil)
	cluster := nodes.NewCluster(e, net)
	var members []nodes.ID
	boot := func() nodes.Protocol { return primary.New(primary.Options{}) }
	for _, name := range []string{"a", "b", "c"} {
		members = append(members, cluster.Add(nodes.Spec{Name: name, Boot: boot, Disk: new(disk.Options)}).ID())
	}
	cluster.SetMembers(members)
	cluster.Add(nodes.Spec{Name: "client", Boot: nodes.Program("client", func(p *nodes.Process) {
		p.Sleep(time.Second)
		p.Call(members[0], register.Write{Key: 7, Value: 42, ID: 1}, time.Second)
		cluster.Node(members[0]).Crash()
		p.Sleep(time.Second)
		for _, m := range members[1:] {
			answer, _ := p.Call(m, register.Read{Key: 7}, time.Second)
			fmt.Println(cluster.Node(m).Name()+":", answer)
		}
	})})
	if err := e.Run(sim.Time(5 * time.Second)); err != nil {
		fmt.Println(err)
	}
	// Output:
	// b: done 42
	// c: failed, not the primary
}

// Of two comparisons with the same value one succeeds. An attempt of what is done
// already has its answer, and no effect.
func ExampleCodec() {
	e := sim.New(sim.Options{Seed: 1})
	cluster := nodes.NewCluster(e, network.New(e, &network.Topology{Default: network.Link{Latency: dist.Constant(time.Millisecond)}}, nil))
	boot := func() nodes.Protocol { return primary.New(primary.Options{Deduplicate: 1000}) }
	members := []nodes.ID{cluster.Add(nodes.Spec{Name: "a", Boot: boot, Disk: new(disk.Options)}).ID()}
	cluster.SetMembers(members)
	cluster.Add(nodes.Spec{Name: "client", Boot: nodes.Program("client", func(p *nodes.Process) {
		p.Sleep(time.Second)
		codec := primary.Codec{Retryable: true}
		for _, o := range []ask.Operation{
			{ID: 1, Verb: ask.CompareAndSet, Key: 7, Arg: 1},
			{ID: 2, Verb: ask.CompareAndSet, Key: 7, Arg: 2},
			{ID: 3, Verb: ask.Append, Key: 7, Arg: 3},
			ask.Operation{ID: 3, Verb: ask.Append, Key: 7, Arg: 3}.Attempt(1, 2),
			{ID: 4, Verb: ask.Read, Key: 7},
		} {
			message, _ := p.Call(members[0], codec.Request(&o, time.Second), time.Second)
			a := codec.Answer(&o, message)
			fmt.Println(o.ID, o.Verb, a.Outcome, a.Mismatch, a.List)
		}
	})})
	if err := e.Run(sim.Time(5 * time.Second)); err != nil {
		fmt.Println(err)
	}
	// Output:
	// 1 cas ok false []
	// 2 cas ok true []
	// 3 append ok false []
	// 3.1 append ok false []
	// 4 read ok false [1 3]
}

// Whom a candidate must hear follows from who has a copy of what was
// acknowledged: of five members, a write that waits for one backup is at two.
func ExampleOptions_Quorum() {
	for _, ack := range []primary.Ack{primary.AckNone, primary.AckOne, primary.AckAll} {
		o := primary.Options{Ack: ack}
		fmt.Println("waits for", o.Acks(5), "and hears", o.Quorum(5))
	}
	// Output:
	// waits for 0 and hears 3
	// waits for 1 and hears 4
	// waits for 4 and hears 3
}

func ExampleOptions_Validate() {
	fmt.Println(primary.Options{}.Validate())
	fmt.Println(primary.Options{Hear: primary.HearNone, Lease: time.Second}.Validate())
	// Output:
	// <nil>
	// a lease of 1s cannot prevent a second primary unless a candidate needs the votes of a quorum
}

// Of two epochs the one of the later round counts; of two logs, the one whose
// last entry is of the later epoch, and only then the longer one.
func ExamplePosition_Compare() {
	long := primary.Position{Epoch: primary.Epoch{Round: 1}, Index: 9}
	late := primary.Position{Epoch: primary.Epoch{Round: 2, Owner: 1}, Index: 5}
	fmt.Println(long.Compare(late), late.Epoch)
	// Output: -1 2 of node 1
}
