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
	Doc: "blocks were lost, because too few good replicas are left on any disk, or the edit log is gone; rot counts when a DataNode finds it"}

// Kind is a distributed file system.
func Kind() *experiments.System {
	return &experiments.System{
		Kind: "hdfs",
		Doc: "A distributed file system after HDFS (Shvachko et al., 2010). Each key is a file, which a load reads, replaces or deletes as a whole. Files are cut into blocks. " +
			"DataNodes keep copies or erasure-coded pieces of them, and each site is a rack. A NameNode knows where they are, and repairs what is lost. With a coordinator there are two NameNodes, and JournalNodes. " +
			"Selectors know the roles datanode, namenode, journalnode and controller, as in fs.namenode1; fs.leader is the active NameNode. The keys card, uplink and core of links limit the transfers. " +
			"A run begins with all files in place and the first NameNode active.",
		Differences: differences(),
		Exceptions:  exceptions(),
		Verbs:       protocol.Verbs,
		Transfers:   true,
		Usual:       []string{"lost(%s)", "missing(%s)", "intact(%s)", "invariants(%s)"},
		Events:      append(slices.Clip(protocol.Events), loss),
		Measures:    slices.Concat(audits(), rules(), histories()),
		Component:   &experiments.ComponentKind{Name: "disk", Doc: "A disk of a DataNode. The numbers go on from one DataNode to the next. A disk that fails loses its replicas."},
		Files:       files,
		New:         func() experiments.Options { return new(options) },
	}
}

func exceptions() []experiments.Exception {
	const reason = "The site of the active NameNode matters more than the others. Without a standby, nothing works while it is down. " +
		"With one, the failover takes about a minute, because the controller first tries for 40 s to reach the silent machine."
	const killed = "If the old NameNode is killed, or cannot be reached, epochs refuse only those of its edits that are still under way. That is too rare for the search, but no reason for a warning."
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
			Text: "A NameNode that has aborted or was fenced stays down unless something restarts it. Here it is back after the time in restart. A JournalNode that has lost its disk stays down.",
		},
		{
			Product: "HDFS", ID: "client-retries", Direction: "optimistic",
			When: "shortest(crash|kill:namenode) >= 0s and key(coordinator) = unset",
			Text: "Without a standby, its clients fail soon if the NameNode is down or in safe mode. Here they try again as clients of a pair do, until their deadline.",
		},
		{
			Product: "HDFS", ID: "failed-volumes", Direction: "optimistic",
			When: "hit(dead-disk:datanode) > 0 and key(disks) > 1",
			Text: "It notices a dead disk at the next access, and by default the DataNode then stops (dfs.datanode.failed.volumes.tolerated). Here the DataNode notices at its next heartbeat, and goes on with its other disks.",
		},
	}
	for _, text := range []string{
		"It has directories, appends, hflush and reads of ranges. Here all files of a system have one size, and are read and written whole. A write is like hdfs dfs -put -f: the file gets its name when it is complete.",
		"A dead writer keeps the lease of its open file, so an append is refused for at least 60s, unless the successor asks for recovery. Here no file stays open, and the next write begins at once.",
		"An append fails if a DataNode of its pipeline dies and none is left to replace it, although copies live (dfs.client.block.write.replace-datanode-on-failure). Here nothing is appended.",
		"Its NameNode takes CPU time, memory and a lock for each request and report. Here it answers at once. Loading the image takes the time in startup, and a standby catches up in the time in takeover.",
		"Its client avoids a failed DataNode for 10 minutes, and gives up after 5 recoveries at one packet. Here it avoids one until the operation ends, and gives up after 9 recoveries of a block.",
		"It never places a block on an overloaded DataNode. Here it does if there is no other. Its DataNodes obey the active NameNode with the highest txid. Here they obey that with the highest epoch.",
		"Its DataNodes send a full block report every 6 hours. Here they send one only after a restart, a failover, or a change of their disks.",
		"Its disks seek between streams, and TCP slows down over distance and under loss. Here streams share disks and network without any loss of speed: set transfer and card to what you have measured.",
		"Its reader checks the checksums, of each 512 bytes. Here the DataNode checks one for each replica before it sends. Its scanner reads slowly all the time. Here it checks all replicas at once, and that takes no bandwidth.",
		"After a failover it deletes surplus replicas only after the next full block reports, up to 6 hours later. Here it asks for them at once. It never overwrites a corrupt replica; here it does if there is no other DataNode.",
		"It has a balancer, maintenance states, observer NameNodes and federation. None of these is modelled. A new disk fills only with new blocks, as it does without the balancer.",
	} {
		all = append(all, experiments.Difference{Product: "HDFS", Text: text})
	}
	return all
}
