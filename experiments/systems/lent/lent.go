package lent

import (
	"embed"
	"slices"

	"nines/experiments"
	"nines/nodes"
	protocol "nines/nodes/storage/lent"
)

//go:embed lessons references
var files embed.FS

var (
	departure = &nodes.Event{Name: "departure", Unit: "departed devices",
		Doc: "an owner left the storage network permanently; new, empty devices replace all of that owner's devices"}
	loss = &nodes.Event{Name: "loss", Unit: "lost files", Fatal: true,
		Doc: "a file was lost, because too few intact fragments remain or the broker's database was destroyed; the broker may not know of the loss"}
)

// Kind is storage on devices that strangers lend.
func Kind() *experiments.System {
	return &experiments.System{
		Kind: "lent",
		Doc: "A decentralised storage network that pays people for their spare disk space, modelled on Storj and Tahoe-LAFS. " +
			"Each file is erasure-coded into fragments (`pieces`), which are stored on devices of different owners. " +
			"Devices may go offline at night, leave permanently, or cheat by discarding data. A central broker tracks the fragments, audits " +
			"the devices (checks that they still hold their fragments), repairs files and pays the owners. Use it to study durability, repair traffic and cost under churn.\n\n" +
			"Each key of a workload is a file, which is read, replaced or deleted as a whole. A workload is optional. A " +
			"run begins with all fragments of the initial files distributed, including to cheating devices.\n\n" +
			"Faults can target the roles `device` and `broker`, as in `fs.device3` and `fs.broker` for a system named `fs`. A device that loses its disk rejoins as a new device.",
		Differences: differences(),
		Exceptions:  exceptions(),
		Verbs:       protocol.Verbs,
		Transfers:   true,
		Usual:       []string{"readable(%s)", "lost(%s)", "price(%s)", "repair-traffic(%s)", "intact(%s)"},
		Events:      append(slices.Clip(protocol.Events), departure, loss),
		Measures:    slices.Concat(ofFiles(), ofMoney(), rules()),
		Files:       files,
		New:         func() experiments.Options { return new(options) },
	}
}

func exceptions() []experiments.Exception {
	const broker = "There is one broker, and nothing can be read or written while its site is down."
	const money = "Prices affect only the measures `price` and `earnings`. No device reacts to prices, so they do not change the simulation."
	return []experiments.Exception{
		{Law: experiments.Effect, Case: "prices.storage", Reason: money},
		{Law: experiments.Effect, Case: "prices.repair", Reason: money},
		{Law: experiments.Effect, Case: "prices.margin", Reason: money},
		{Law: experiments.Symmetry, Case: "of a site in three zones", Reason: broker},
		{Law: experiments.Symmetry, Case: "of a site over regions", Reason: broker},
	}
}

func differences() []experiments.Difference {
	all := []experiments.Difference{
		{
			Product: "Storj", ID: "single-broker", Direction: "pessimistic",
			When: "hit(crash|kill|pause|amnesia:broker) > 0",
			Text: "Storj's satellite consists of many machines and a replicated database. In the model the broker is one machine, whose " +
				"network card carries all repair traffic. The broker's database survives every fault except `amnesia` (disk loss), and has no bit rot.",
		},
	}
	for _, text := range []string{
		"Storj splits files into encrypted segments, and erasure-codes each segment separately. In the model a file is one segment, and all files have the same size.",
		"Storj repairs a segment when its number of healthy fragments is at or below the repair threshold. " +
			"The model repairs only below `threshold`, so Storj's 35 corresponds to `threshold: 36`.",
		"Storj audits one stripe of a segment on all nodes that store it, and uses the erasure code to identify wrong " +
			"responses. A node with more data is therefore audited more often. In the model every device is audited equally often " +
			"(`audit.every`), by checking one fragment against its hash. Audits use no bandwidth.",
		"In Storj, a node that accepts an audit but does not respond is audited again for the same fragment, and fails after " +
			"several attempts. In the model a missing response never fails an audit, and cheating devices do not exploit that.",
		"Storj has a setting, off in its source code, that counts repair reads as audits. In the model they always count, unless audits are disabled.",
		"Storj suspends a node that is online for less than 60% of its audits, and gives a new node little " +
			"data until it is vetted. In the model all online devices are equally eligible for fragments.",
		"Storj also pays for client downloads, withholds part of a node's pay in its first months, and lets a node hand " +
			"over its fragments before it leaves. None of that is modelled, and owners do not react to prices.",
		"Storj nodes offer limited space, and usually upload more slowly than they download. In the " +
			"model space is unlimited, and reads and writes share the bandwidth of the device's internet connection (`line`).",
	} {
		all = append(all, experiments.Difference{Product: "Storj", Text: text})
	}
	for _, text := range []string{
		"Tahoe-LAFS has no broker, audits or payments. Its clients locate fragments (shares) by querying the servers, and a file is repaired only when a " +
			"client checks it. The closest setting is no audits (`audit: 0s`) with periodic repair (`repair.every`), but the model's broker remains a single point of failure.",
		"If there are too few servers, Tahoe-LAFS puts several fragments (shares) on one server, provided that " +
			"at least shares.happy servers hold distinct ones. In the model a device never holds two fragments of a file, " +
			"so there must be at least as many devices as fragments (`pieces`). shares.happy corresponds to the key `write`.",
		"Tahoe-LAFS servers may delete fragments (shares) whose lease was not renewed. In the model a fragment stays until the broker orders its deletion.",
	} {
		all = append(all, experiments.Difference{Product: "Tahoe-LAFS", Text: text})
	}
	return all
}
