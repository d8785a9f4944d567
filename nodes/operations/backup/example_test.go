package backup_test

import (
	"fmt"
	"time"

	"nines/network"
	"nines/nodes"
	"nines/nodes/disk"
	"nines/nodes/operations/backup"
	"nines/nodes/replication/primary"
	"nines/sim"
)

// A store loses its data after an hour, and has it back when the download is over.
func Example() {
	engine := sim.New(sim.Options{Seed: 1})
	defer engine.Close()
	cluster := nodes.NewCluster(engine, network.New(engine, new(network.Topology), nil))
	add := func(name string, boot func() nodes.Protocol) nodes.ID {
		return cluster.Add(nodes.Spec{Name: name, Boot: boot, Disk: new(disk.Options)}).ID()
	}
	var operator nodes.ID
	options := primary.Options{Interval: time.Minute, Operator: func() nodes.ID { return operator }}
	members := []nodes.ID{add("db", func() nodes.Protocol { return primary.New(options) })}
	cluster.SetMembers(members)
	archive := add("archive", backup.Archive(backup.ArchiveOptions{Store: backup.Store{Members: members}}))
	operator = add("operator", func() nodes.Protocol {
		return backup.NewOperator(backup.OperatorOptions{Sources: []nodes.ID{archive}, Download: 20 * time.Minute})
	})

	runTo := func(at time.Duration) *primary.Member {
		if err := engine.Run(sim.Time(at)); err != nil {
			panic(err)
		}
		return cluster.Node(members[0]).Protocol().(*primary.Member)
	}
	runTo(time.Hour).Delete(1, false)
	for _, at := range []time.Duration{79 * time.Minute, 81 * time.Minute} {
		fmt.Println(at, "damaged:", runTo(at).Damaged())
	}
	// Output:
	// 1h19m0s damaged: true
	// 1h21m0s damaged: false
}
