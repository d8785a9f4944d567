package hdfs

import (
	"embed"
	"slices"

	"nines/experiments"
	"nines/nodes"
	protocol "nines/nodes/storage/hdfs"
)

//go:embed lessons references
var files embed.FS

var loss = &nodes.Event{Name: "loss", Unit: "lost blocks", Fatal: true,
	Doc: "blocks were lost, because too few intact replicas remain or the edit log was destroyed; a replica damaged by bit rot counts once a DataNode detects the damage"}

// Kind is a distributed file system.
func Kind() *experiments.System {
	return &experiments.System{
		Kind: "hdfs",
		Doc: "A distributed file system modelled on HDFS (Shvachko et al., 2010). Files are split into blocks, which " +
			"DataNodes store as replicas or as erasure-coded fragments. A NameNode tracks where the blocks are, and re-replicates them " +
			"after a failure. Use it to study durability, rack placement, repair time and NameNode failover.\n\n" +
			"Each key of a workload is a file, which is read, replaced or deleted as a whole. Each site is a rack. Setting `coordinator` to a ZooKeeper-like system enables high " +
			"availability, with two NameNodes and JournalNodes. The keys `card`, `uplink` and `core` under `links` limit the network bandwidth of each machine, of each rack, and between all racks.\n\n" +
			"Faults can target the roles `datanode`, `namenode`, `journalnode` and `controller` (the failover controller), as in `fs.namenode1`; `fs.leader` is the active NameNode. " +
			"A run begins with all files in place and the first NameNode active.",
		Differences: differences(),
		Exceptions:  exceptions(),
		Verbs:       protocol.Verbs,
		Transfers:   true,
		Usual:       []string{"lost(%s)", "missing(%s)", "intact(%s)", "invariants(%s)"},
		Events:      append(slices.Clip(protocol.Events), loss),
		Measures:    slices.Concat(audits(), rules(), histories(), ofOneBlock(), []*experiments.Measure{capacity()}),
		Component: &experiments.ComponentKind{Name: "disk",
			Doc: "A disk of a DataNode. Disks are numbered consecutively across all DataNodes. A disk that fails loses its replicas."},
		Files: files,
		New:   func() experiments.Options { return new(options) },
	}
}

func exceptions() []experiments.Exception {
	const reason = "The site of the active NameNode matters more than the others. Without a standby, nothing works while it is down. " +
		"With a standby, the failover takes about a minute, because the failover controller first tries for 40 s to reach the unresponsive machine."
	const killed = "If the old NameNode is killed or unreachable, the JournalNodes' epoch checks reject only its edits that are still in " +
		"flight. That is too rare for the test to find, but the key can have an effect, so nines does not warn that it has none."
	return []experiments.Exception{
		{Law: experiments.Effect, Case: "epochs beside fencing: ssh", Reason: killed},
		{Law: experiments.Effect, Case: "epochs beside fencing: ssh-only", Reason: killed},
		{Law: experiments.Symmetry, Case: "of a site in three zones", Reason: reason},
		{Law: experiments.Symmetry, Case: "of a site over regions", Reason: reason},
	}
}

func differences() []experiments.Difference {
	all := []experiments.Difference{
		{
			Product: "HDFS", ID: "namenode-restart", Direction: "optimistic",
			// The restart matters only if the other NameNode does not simply stay active.
			When: "events(namenode-abort) > 0 and events(namenode-abort|activation) > 2 or events(namenode-abort) > 0 and hit(crash|kill|pause:journalnode) > 1",
			Text: "In HDFS, a NameNode that has aborted or was fenced stays down unless something restarts it. In the " +
				"model it comes back after the time set in `restart`. A JournalNode that has lost its disk stays down.",
		},
		{
			Product: "HDFS", ID: "client-retries", Direction: "optimistic",
			When: "shortest(crash|kill:namenode) >= 0s and key(coordinator) = unset",
			Text: "Without a standby, HDFS clients fail quickly if the NameNode is down or in safe mode. In the model they retry 15 times, which takes minutes, as they would with a standby.",
		},
		{
			Product: "HDFS", ID: "failed-volumes", Direction: "optimistic",
			When: "hit(dead-disk:datanode) > 0 and key(disks) > 1",
			Text: "An HDFS DataNode detects a failed disk at the next access, and by default shuts down " +
				"(dfs.datanode.failed.volumes.tolerated). In the model it detects the failure at its next heartbeat, and continues with its " +
				"other disks.",
		},
	}
	for _, text := range []string{
		"HDFS has directories, appends, hflush and range reads. In the model all files of a system have the same size, and are " +
			"read and written whole. A write is like `hdfs dfs -put -f`: the file appears under its name once it is complete.",
		"In HDFS, a crashed writer keeps the lease on its open file, so appends are rejected for at least 60s unless the next " +
			"writer requests lease recovery. In the model no file stays open, and the next write starts immediately.",
		"In HDFS, an append fails if a DataNode in its pipeline fails and no replacement is available, even though " +
			"other replicas survive (dfs.client.block.write.replace-datanode-on-failure). The model has no appends.",
		"A real NameNode needs CPU time, memory and a lock for each request and block report. In the model it responds instantly. The " +
			"key `startup` sets how long it takes to load the namespace image, and `takeover` how long a standby takes to catch up.",
		"An HDFS client avoids a failed DataNode for 10 minutes, and gives up after 5 pipeline recoveries for the same packet. In " +
			"the model it avoids the DataNode until the operation ends, and gives up after 9 recoveries for the same block.",
		"HDFS never places a block on an overloaded DataNode; the model does if no other is available. If both NameNodes claim to be active, " +
			"HDFS DataNodes follow the one with the highest transaction ID (txid). In the model they follow the one with the highest epoch.",
		"HDFS DataNodes send a full block report every 6 hours. In the model they send one only after a restart, a failover or a change to their disks, " +
			"after being declared dead, or when too many changes have piled up.",
		"Real disks seek between concurrent streams, and TCP slows down with distance and packet loss. In the model, streams " +
			"share disks and network without such overhead: set `transfer` (disk) and `links.card` (network card) to speeds that you have measured.",
		"An HDFS reader verifies a checksum for every 512 bytes. In the model the DataNode verifies one checksum per replica before sending " +
			"it. HDFS's block scanner reads slowly and continuously. In the model it checks all replicas at once, and uses no bandwidth.",
		"After a failover, HDFS deletes excess replicas only after the next full block reports, up to 6 hours later. In the model the NameNode " +
			"requests these reports immediately. HDFS never overwrites a corrupt replica; the model does if no other DataNode is available.",
		"In HDFS the data fragments of a block differ in length by up to one cell of 1 MiB, and the parity is as long as the longest. In the model all " +
			"fragments of a block have the mean length of its data fragments. If `block` is below 1 MiB, which HDFS refuses, it is also the cell size.",
		"When a dead rack returns, HDFS checks the placement only of the blocks that its DataNodes report, so others may stay on too few racks. In the " +
			"model the NameNode moves a replica of each of those to the rack. With erasure coding, it first waits ten heartbeats for the rack's other DataNodes.",
		"HDFS has a balancer, maintenance states, observer NameNodes and federation. None of these is " +
			"modelled. A new disk fills only with new blocks, as it does without the balancer.",
	} {
		all = append(all, experiments.Difference{Product: "HDFS", Text: text})
	}
	return all
}
